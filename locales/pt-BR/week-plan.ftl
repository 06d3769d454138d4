title = Plano da semana
go-to = Ir para o plano da semana
review = Revisar plano
drafts =
    { $count ->
        [one] { $count } rascunho
       *[other] { $count } rascunhos
    }
waiting =
    { $count ->
        [one] { $count } rascunho planejado espera por você.
       *[other] { $count } rascunhos planejados esperam por você.
    }
first-due = Primeiro horário: { $when }.
planned = Rascunho planejado
planned-meaning = Proposto por “Planejar semana”. Só é publicado depois que você o agendar.
schedule-all = Agendar tudo
fill-slots = Preencher horários livres
plan-following = Planejar a semana seguinte
discard-all = Descartar tudo
keep = Manter
kept = Mantido
edit = Editar
edited = Editado
rewrite = Reescrever
another = Outro assunto
discard = Descartar
next = Próximo rascunho
previous = Rascunho anterior
below = Rascunho abaixo
above = Rascunho acima
to-left = Rascunho à esquerda
to-right = Rascunho à direita
discarded = “{ $title }” foi descartado.
discarded-all =
    { $count ->
        [one] { $count } rascunho descartado.
       *[other] { $count } rascunhos descartados.
    }
replaced = Rascunho substituído.
needs-writing = Por enquanto é só um assunto. Edite antes de agendar.
needs-review = Mantenha ou edite para agendá-lo com os outros.
passed = O horário já passou. Edite para escolher outro.
kind-fact = Fatos
kind-idea = Ideia
kind-campaign = Campanha
kind-article = Artigo
kind-trend = Tendência
kind-top-post = Post de destaque
choosing = Preparando seu plano…
progress = Escrevendo o post { $number } de { $total }…
writing = Escrevendo…
queued = Na espera
stop = Parar
unwritten =
    { $count ->
        [one] { $count } rascunho ainda tem o texto da fonte.
       *[other] { $count } rascunhos ainda têm o texto das fontes.
    }
write-them = Escrever com o assistente
scheduled =
    { $count ->
        [one] { $count } post agendado.
       *[other] { $count } posts agendados.
    }
in-review =
    { $count ->
        [one] { $count } post enviado para aprovação.
       *[other] { $count } posts enviados para aprovação.
    }
left =
    { $count ->
        [one] Não foi possível agendar { $count } rascunho.
       *[other] Não foi possível agendar { $count } rascunhos.
    }
done = Sua semana está planejada
done-text = Você ainda pode alterar ou mover cada post no calendário.
open-calendar = Abrir o calendário
empty = Uma semana de posts, pronta para revisar
empty-text = O Sendoff preenche seus horários livres com rascunhos a partir de fatos, ideias, campanhas e melhores posts. Nada é publicado até você agendar.
no-persona = Conte ao Sendoff sobre seu negócio
no-persona-text = A semana é planejada para uma persona, com os fatos e a voz dela.
create-persona = Criar uma persona
no-account = Onde os posts serão publicados?
no-account-text = Esta persona ainda não tem conta. Adicione uma para que cada post se ajuste à rede.
choose-accounts = Usar uma conta existente
no-slots = Esta semana está cheia
no-slots-text = Todos os horários estão ocupados. Planeje mais adiante ou adicione horários a uma fila.
no-more-slots = Essa semana não tem outro horário livre.
no-topics = Nenhum assunto novo
no-topics-text = Adicione seu site, um cardápio ou uma lista de preços aos fatos, ou salve algumas ideias. O Sendoff não repete assuntos recentes.
few-topics = Alguns horários continuam livres por falta de assuntos novos. Adicione fatos ou ideias para preenchê-los.
add-facts = Adicionar fatos
add-ideas = Adicionar ideias
learned = O que o Sendoff aprendeu
decisions = Mantidos sem mudanças: { $kept }. Editados: { $edited }. Descartados: { $discarded }.
forget = Esquecer
forget-all = Esquecer tudo
forgotten = Esquecido.
step = Planejar a próxima semana
then = planejar a próxima semana com rascunhos
versions =
    { $count ->
        [one] Versão para { $networks }
       *[other] Versões para { $networks }
    }
offer = Receba um rascunho com imagem para cada dia, pronto para revisar.
kind-audience = Tema
nothing-learned = Ainda não há um padrão. O que você mantém, edita e descarta molda os próximos planos.
refused =
    { $count ->
        [one] O texto do modelo para { $count } rascunho não passou nas verificações, então fica o da fonte.
       *[other] Os textos do modelo para { $count } rascunhos não passaram nas verificações, então ficam os das fontes.
    }
planning = O modelo está planejando sua semana. Isso pode levar um ou dois minutos.
support = A fonte diz:
missed =
    { $count ->
        [one] { $networks } tem outro texto. Edite-o também ou mantenha o rascunho como está.
       *[other] { $networks } têm outros textos. Edite-os também ou mantenha o rascunho como está.
    }
