once = Une seule fois
daily = Tous les jours
workdays = Du lundi au vendredi
weekly =
    { $interval ->
        [one] Chaque { $days }
       *[other] Toutes les { $interval } semaines, le { $days }
    }
every-days = Tous les { $count } jours
monthly =
    { $interval ->
        [one] Tous les mois, { $on }
       *[other] Tous les { $interval } mois, { $on }
    }
on-day =
    { $day ->
        [one] le { $day }er
       *[other] le { $day }
    }
on-last-day = le dernier jour
on-nth =
    { $nth ->
        [1] le premier { $weekday }
        [2] le deuxième { $weekday }
        [3] le troisième { $weekday }
        [4] le quatrième { $weekday }
       *[other] le dernier { $weekday }
    }
yearly =
    { $interval ->
        [one] Tous les ans, le { $day }
       *[other] Tous les { $interval } ans, le { $day }
    }
by-rule = Règle personnalisée : { $rule }
own-rule = Règle personnalisée
until = jusqu’au { $day }
count = { $count } fois
and = et
