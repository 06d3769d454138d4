empty = Nenhuma fonte de tendências ainda
empty-text = Adicione um feed, um servidor do Mastodon, uma hashtag, o Bluesky, o Hacker News ou um artigo da Wikipédia. O Sendoff aprende o que é normal ali e avisa quando um assunto entra em alta. Nada é acessado até você adicionar uma fonte.
read-only = Sua função não permite alterar fontes.
sample = Dados de exemplo: os números são fictícios, e nenhuma fonte é consultada.
rising = Em alta agora
others = Outros assuntos
nothing-rising = Nada está muito acima do normal no momento.
not-checked = Nenhuma fonte foi lida ainda.
no-fit = Não combina com os assuntos dos seus públicos.
audience = Público
drafted = Rascunho criado.
sources = Fontes
paused = Pausada
never-read = ainda não lida
muted = Assuntos silenciados
unmute = Reativar
mute-word = Digite uma palavra e tecle Enter
retention = Manter histórico por
retention-hint = Ele fica só neste computador.
new-title = Adicionar fonte
edit-title = Editar fonte
kind-label = Tipo
feed-url = URL do feed
server = Servidor
api-url = URL da API
api-url-hint = Deixe em branco para usar o serviço público.
hashtag = Hashtag
search = Palavras no título
article = Artigo
article-hint = O título exato.
edition = Idioma da edição
contact = E-mail ou URL de contato
contact-hint = Opcional. A Wikipédia pede um contato e pode limitar as solicitações sem ele.
for-audiences = Públicos (sem seleção, todos)
privacy = O servidor vê seu endereço IP e o que você consulta. Em uma organização, o computador de cada membro verifica a fonte.
kind-feed = Feed
kind-mastodon = Em alta no Mastodon
kind-hashtag = Hashtag do Mastodon
kind-bluesky = Em alta no Bluesky
kind-hacker-news = Hacker News
kind-wikipedia = Acessos na Wikipédia
kind-hint-feed = RSS, Atom ou JSON. Conta os assuntos dos seus públicos e as palavras dos títulos, a cada hora.
kind-hint-mastodon = Hashtags e links em alta em um servidor, a cada 30 minutos.
kind-hint-hashtag = Quantas contas usam uma hashtag, a cada 30 minutos.
kind-hint-bluesky = O que o Bluesky lista como em alta, a cada 30 minutos.
kind-hint-hacker-news = Novas publicações sobre um assunto, a cada hora.
kind-hint-wikipedia = Quantas vezes um artigo é lido. Os números chegam no dia seguinte.
checked =
    { $failed ->
        [0] As fontes estão atualizadas.
        [1] Não foi possível ler { $failed } fonte.
       *[other] Não foi possível ler { $failed } fontes.
    }
more = Ver mais { $count }
days = { $days } dias
span =
    { $in_hours ->
        [true] { $count } horas
       *[false] { $count } dias
    }
curve = { $span }: entre { $low } e { $high }
fits = Combina com “{ $audience }”: { $topics }
avoided = Evitar para “{ $audience }”: { $words }
as-of = atualização: { $time }
next-try = Próxima tentativa: { $time }.
saved = Fonte “{ $name }” salva.
deleted = Fonte “{ $name }” excluída.
idea-saved = Assunto “{ $topic }” salvo como ideia.
was-muted = Assunto “{ $topic }” silenciado.
was-unmuted = Assunto “{ $topic }” reativado.
title = Tendências
next-trend = Próxima tendência
previous-trend = Tendência anterior
save-as-idea = Salvar como ideia
draft-a-post = Criar rascunho
draft-with-ai = Redigir com IA
mute-topic = Silenciar assunto
add-source = Adicionar fonte
check-now = Verificar agora
go-to-trends = Ir para Tendências
