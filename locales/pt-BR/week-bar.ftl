posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
side = Ideias
change-look = Mudar o estilo
add-post = Adicionar um post
add-post-hint = a partir de uma foto, um artigo ou uma ideia
schedule =
    { $count ->
        [one] Agendar { $count } post
       *[other] Agendar { $count } posts
    }
automatic-on = Automático em { $networks }
by-themselves =
    { $count ->
        [one] { $count } post sai sozinho
       *[other] { $count } posts saem sozinhos
    }
while-running =
    { $count ->
        [one] { $count } post sai com o Sendoff aberto
       *[other] { $count } posts saem com o Sendoff aberto
    }
you-post-on = Você publica em { $networks }
with-reminders =
    { $count ->
        [one] { $count } post, com lembrete
       *[other] { $count } posts, com lembretes
    }
you-post-all =
    { $count ->
        [one] Você publica { $count } por conta própria
       *[other] Você publica os { $count } por conta própria
    }
needs-fix = Falta corrigir: { $day }
awaits-change = Aguarda uma alteração: { $day }
send-again = Falta revisar e reenviar: { $day }
need-fixes =
    { $count ->
        [one] Falta corrigir { $count } post
       *[other] Falta corrigir { $count } posts
    }
new-account =
    { $count ->
        [one] Seu rascunho planejado ainda não vai para { $network }.
       *[other] Nenhum dos seus { $count } rascunhos planejados vai para { $network } ainda.
    }
add-account = Adicionar { $network }
account-added =
    { $count ->
        [one] { $network } adicionado a { $count } rascunho.
       *[other] { $network } adicionado a { $count } rascunhos.
    }
too-far =
    { $count ->
        [one] { $count } post está distante demais para { $service }
       *[other] { $count } posts estão distantes demais para { $service }
    }
unanswered =
    { $count ->
        [one] Inclui { $count } post sem resposta do cliente
       *[other] Inclui { $count } posts sem resposta do cliente
    }
confirm =
    { $count ->
        [one] Confirmar alterações em { $count } post
       *[other] Confirmar alterações em { $count } posts
    }
confirmed =
    { $count ->
        [one] Alterações em { $count } post confirmadas
       *[other] Alterações em { $count } posts confirmadas
    }
starting-points =
    { $count ->
        [1] { $count } rascunho aguarda que você o mantenha ou edite
       *[other] { $count } rascunhos aguardam que você os mantenha ou edite
    }
posts-a-week =
    { $count ->
        [1] { $count } post por semana
       *[other] { $count } posts por semana
    }
two-languages = { $first } e { $second }
change-setting = { $setting }: alterar
other-language = Outro idioma
second-language = Adicionar um segundo idioma
setting-saved = Definido: { $setting }.
setting-removed-drafts =
    { $count ->
        [1] Definido: { $setting }. { $count } rascunho removido.
       *[other] Definido: { $setting }. { $count } rascunhos removidos.
    }
instruction-sets = Definido: { $settings }
no-instructions = Escreva uma instrução como “nunca use emojis” em “Conte qualquer coisa ao Sendoff”, e ela aparece aqui.
