once = Não se repete
daily = Todo dia
workdays = De segunda a sexta
weekly =
    { $interval ->
        [1] Toda semana ({ $days })
       *[other] A cada { $interval } semanas ({ $days })
    }
every-days = A cada { $count } dias
monthly =
    { $interval ->
        [1] Todo mês, { $on }
       *[other] A cada { $interval } meses, { $on }
    }
on-day = no dia { $day }
on-last-day = no último dia
on-nth =
    { $nth ->
        [1] na 1ª ocorrência de { $weekday }
        [2] na 2ª ocorrência de { $weekday }
        [3] na 3ª ocorrência de { $weekday }
        [4] na 4ª ocorrência de { $weekday }
       *[other] na última ocorrência de { $weekday }
    }
yearly =
    { $interval ->
        [1] Todo ano, em { $day }
       *[other] A cada { $interval } anos, em { $day }
    }
by-rule = Regra personalizada: { $rule }
own-rule = Regra personalizada
until = até { $day }
count =
    { $count ->
        [1] uma vez
       *[other] { $count } vezes
    }
and = e
