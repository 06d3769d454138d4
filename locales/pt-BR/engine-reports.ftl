title = Relatório de redes sociais
all-accounts = Todas as contas
compared-with = { $period }, comparado com { $previous }
sample = Demonstração: estes números são fictícios
empty = Não há métricas neste período.
before = antes: { $value }
in-period = { $change } no período
summary = Resumo
written-by = Escrito pelo modelo de IA { $model }. Todos os números citados constam neste relatório.
over-time = Evolução
by-day = Por dia
by-week = Por semana
dashed = tracejado: período anterior
grey = cinza: período anterior
activity = { $figure } em posts de qualquer data
total-for = Total de { $period }, em posts de qualquer data
went-out =
    { $count ->
        [one] { $count } post saiu neste período.
       *[other] { $count } posts saíram neste período.
    }
went-out-with =
    { $count ->
        [one] { $count } post saiu neste período, com { $result }.
       *[other] { $count } posts saíram neste período, com { $result }.
    }
view-count =
    { $count ->
        [one] { $count } visualização
       *[other] { $count } visualizações
    }
engagement-count =
    { $count ->
        [one] { $count } interação
       *[other] { $count } interações
    }
best-post = Melhor post
latest-post = Post mais recente
best-posts = Melhores posts
latest-posts = Posts mais recentes
no-text = (sem texto)
breakdowns = Em detalhes
audience = Público
share = Proporção
definitions = Definições
dash = Um traço significa que a métrica não está disponível. Não significa zero.
totals = Totais
figure = Métrica
days = Dias
accounts = Contas
post = Post
published = Publicado
date = Data
network = Rede
account = Conta
persona = Empresa
format = Formato
label = Etiqueta
text = Texto
link = Link
source = Fonte
no-summary = O relatório ficou sem resumo. { $reason }
unchecked-summary = O texto do modelo não passou nas verificações.
no-brand-font = A fonte { $font } não está instalada neste computador ou não pode ser incorporada, então o relatório usa a fonte padrão.
no-logo = O logo não está neste computador ou não pôde ser lido, então ficou fora do relatório.
no-font = Nenhuma fonte deste computador tem estes caracteres, por isso eles aparecem como quadrados: { $characters }
too-many = Só os { $limit } posts mais recentes são listados. Escolha um período menor para ver os outros.
country = País
location = Localização
age = Idade
gender = Gênero
industry = Setor
job-title = Cargo
seniority = Senioridade
company-size = Porte da empresa
company = Empresa
percentage = { $number }%
day-and-month =
    { $month ->
        [1] { $day } jan
        [2] { $day } fev
        [3] { $day } mar
        [4] { $day } abr
        [5] { $day } mai
        [6] { $day } jun
        [7] { $day } jul
        [8] { $day } ago
        [9] { $day } set
        [10] { $day } out
        [11] { $day } nov
       *[12] { $day } dez
    }
with-year = { $date } { $year }
inbox = Caixa de entrada
inbox-days = Caixa de entrada por dia
inbox-received = Mensagens recebidas
inbox-sent = Respostas enviadas
inbox-rate = Taxa de resposta
inbox-median = Tempo de resposta
inbox-median-seconds = Tempo mediano de resposta (segundos)
inbox-mean-seconds = Tempo médio de resposta (segundos)
inbox-slowest-seconds = Resposta mais lenta (segundos)
inbox-minutes = { $minutes } min
inbox-hours = { $hours } h { $minutes } min
inbox-note = O tempo de resposta é a mediana do intervalo entre a primeira mensagem não respondida de uma conversa e a resposta seguinte, incluindo noites e fins de semana. A taxa de resposta é a proporção de mensagens seguidas de uma resposta.
column-rate-by-views = Engajamento por visualizações
column-rate-by-followers = Engajamento por seguidores
in-month = { $value } em { $month }
same-days-before = { $value } nos mesmos dias anteriores
on-days = Antes: { $value } ({ $days })
days-until = { $first }–{ $last }
your-best-post = Seu melhor post
your-best-posts = Seus melhores posts
best-and-latest-posts = Seus melhores e últimos posts
click-count =
    { $count ->
        [one] { $count } clique
       *[other] { $count } cliques
    }
rating =
    { $count ->
        [0] de 5 estrelas no Google
        [one] estrelas no Google · { $count } nova avaliação
       *[other] estrelas no Google · { $count } novas avaliações
    }
quotation = “{ $text }”
from-inbox = Os números de { $figures } vêm das suas mensagens.
from-person = Os números de { $figures } foram registrados manualmente.
from-inbox-and-person = Os números de { $figures } vêm das suas mensagens ou foram registrados manualmente.
from-google = O Google contou { $figures } no seu Perfil da Empresa.
from-posts = Os cliques no site incluem os dos links dos seus posts.
credited = Um resultado só é atribuído a um post se um cliente respondeu a ele, o citou ou clicou no link.
reach-incomplete = As visualizações e interações podem ser maiores, porque faltavam alguns números.
one-enquiry = Consulta
one-booking = Reserva
one-call = Ligação
one-direction-request = Solicitação de rota
one-website-click = Clique no site
one-post = Post
one-view = Visualização
one-engagement = Interação
one-follower = Seguidor
what-went-out = O que foi publicado
story = Story
post-count =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
with-stories =
    { $count ->
        [one] { $posts } e { $count } story
       *[other] { $posts } e { $count } stories
    }
on-networks = { $posts }, em { $networks }
some-shown = { $posts }, dos quais { $count } aparecem aqui
none-went-out = Nenhum post saiu neste período.
posts-unknown = Os números deste período são diários e não listam os posts.
next-month = Em { $month }
coming-up = Em breve
none-ready = Ainda não há posts agendados.
ready-count =
    { $count ->
        [one] Pelo menos { $count } post
       *[other] Pelo menos { $count } posts
    }
note-title = Um recado para você
short-weekday =
    { $day ->
        [1] seg.
        [2] ter.
        [3] qua.
        [4] qui.
        [5] sex.
        [6] sáb.
       *[7] dom.
    }
