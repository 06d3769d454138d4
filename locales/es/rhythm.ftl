once = No se repite
daily = Todos los días
workdays = De lunes a viernes
weekly =
    { $interval ->
        [one] Cada { $days }
       *[other] Cada { $interval } semanas, el { $days }
    }
every-days = Cada { $count } días
monthly =
    { $interval ->
        [one] Cada mes, { $on }
       *[other] Cada { $interval } meses, { $on }
    }
on-day = el día { $day }
on-last-day = el último día
on-nth =
    { $nth ->
        [1] el primer { $weekday }
        [2] el segundo { $weekday }
        [3] el tercer { $weekday }
        [4] el cuarto { $weekday }
       *[other] el último { $weekday }
    }
yearly =
    { $interval ->
        [one] Cada año, el { $day }
       *[other] Cada { $interval } años, el { $day }
    }
by-rule = Regla personalizada: { $rule }
own-rule = Regla personalizada
until = hasta el { $day }
count =
    { $count ->
        [one] una vez
       *[other] { $count } veces
    }
and = y
