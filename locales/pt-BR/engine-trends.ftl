multiple =
    { $times ->
        [2] O dobro do normal
        [3] O triplo do normal
       *[other] { $times } vezes o normal
    }
exact-multiple = { $ratio }× o normal
no-history = Ainda não há histórico suficiente.
idea-tag = tendência
accounts =
    { $count ->
        [1] { $count } conta
       *[other] { $count } contas
    }
posts =
    { $count ->
        [1] { $count } post
       *[other] { $count } posts
    }
articles =
    { $count ->
        [1] { $count } artigo
       *[other] { $count } artigos
    }
submitters =
    { $count ->
        [1] { $count } autor
       *[other] { $count } autores
    }
views =
    { $count ->
        [1] { $count } visualização
       *[other] { $count } visualizações
    }
today = { $amount } hoje até agora
last-day = { $amount } no último dia completo
in-hours =
    { $hours ->
        [1] { $amount } em uma hora
       *[other] { $amount } em { $hours } horas
    }
on-bluesky = Em alta no Bluesky: { $amount }.
usual-unknown = { $activity }.
usually-none = { $activity }; em geral, quase zero.
usually = { $activity }; em geral, { $usual }.
with-multiple = { $multiple }: { $sentence }
