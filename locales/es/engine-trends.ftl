multiple =
    { $times ->
        [2] El doble de lo habitual
        [3] El triple de lo habitual
        [4] Cuatro veces lo habitual
        [5] Cinco veces lo habitual
        [6] Seis veces lo habitual
        [7] Siete veces lo habitual
        [8] Ocho veces lo habitual
        [9] Nueve veces lo habitual
        [10] Diez veces lo habitual
       *[other] { $times } veces lo habitual
    }
exact-multiple = { $ratio } veces lo habitual
no-history = Aún no hay historial suficiente.
idea-tag = tendencia

accounts =
    { $count ->
        [one] { $count } cuenta
       *[other] { $count } cuentas
    }
posts =
    { $count ->
        [one] { $count } publicación
       *[other] { $count } publicaciones
    }
articles =
    { $count ->
        [one] { $count } artículo
       *[other] { $count } artículos
    }
submitters =
    { $count ->
        [one] { $count } usuario
       *[other] { $count } usuarios
    }
views =
    { $count ->
        [one] { $count } vista
       *[other] { $count } vistas
    }

today = { $amount } en lo que va del día
last-day = { $amount } el último día completo
in-hours =
    { $hours ->
        [one] { $amount } en una hora
       *[other] { $amount } en { $hours } horas
    }

on-bluesky = Tendencia en Bluesky: { $amount }.
usual-unknown = { $activity }.
usually-none = { $activity }; lo normal es casi cero.
usually = { $activity }; lo normal es { $usual }.
with-multiple = { $multiple }: { $sentence }
