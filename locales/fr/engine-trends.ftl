multiple = { $times } fois plus que la normale
exact-multiple = { $ratio } fois la normale
no-history = Pas encore assez d’historique.
idea-tag = tendance
accounts =
    { $count ->
        [one] { $count } compte
       *[other] { $count } comptes
    }
posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
articles =
    { $count ->
        [one] { $count } article
       *[other] { $count } articles
    }
submitters =
    { $count ->
        [one] { $count } contributeur
       *[other] { $count } contributeurs
    }
views =
    { $count ->
        [one] { $count } vue
       *[other] { $count } vues
    }
today = { $amount } depuis le début de la journée
last-day = { $amount } sur la dernière journée complète
in-hours =
    { $hours ->
        [one] { $amount } en une heure
       *[other] { $amount } en { $hours } heures
    }
on-bluesky = Tendance sur Bluesky : { $amount }.
usual-unknown = { $activity }.
usually-none = { $activity }, contre presque rien d’habitude.
usually = { $activity }, contre { $usual } d’habitude.
with-multiple = { $multiple } : { $sentence }
