date =
    { $month ->
        [1]
            { $day ->
                [one] { $day }er janvier { $year }
               *[other] { $day } janvier { $year }
            }
        [2]
            { $day ->
                [one] { $day }er février { $year }
               *[other] { $day } février { $year }
            }
        [3]
            { $day ->
                [one] { $day }er mars { $year }
               *[other] { $day } mars { $year }
            }
        [4]
            { $day ->
                [one] { $day }er avril { $year }
               *[other] { $day } avril { $year }
            }
        [5]
            { $day ->
                [one] { $day }er mai { $year }
               *[other] { $day } mai { $year }
            }
        [6]
            { $day ->
                [one] { $day }er juin { $year }
               *[other] { $day } juin { $year }
            }
        [7]
            { $day ->
                [one] { $day }er juillet { $year }
               *[other] { $day } juillet { $year }
            }
        [8]
            { $day ->
                [one] { $day }er août { $year }
               *[other] { $day } août { $year }
            }
        [9]
            { $day ->
                [one] { $day }er septembre { $year }
               *[other] { $day } septembre { $year }
            }
        [10]
            { $day ->
                [one] { $day }er octobre { $year }
               *[other] { $day } octobre { $year }
            }
        [11]
            { $day ->
                [one] { $day }er novembre { $year }
               *[other] { $day } novembre { $year }
            }
       *[12]
            { $day ->
                [one] { $day }er décembre { $year }
               *[other] { $day } décembre { $year }
            }
    }
date-and-time = { $date } à { $time }
with-weekday =
    { $weekday ->
        [1] lundi { $date }
        [2] mardi { $date }
        [3] mercredi { $date }
        [4] jeudi { $date }
        [5] vendredi { $date }
        [6] samedi { $date }
       *[7] dimanche { $date }
    }
