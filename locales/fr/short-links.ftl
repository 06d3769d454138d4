title = Liens courts
shorten-with = Raccourcir avec { $service }
use-full = Utiliser les liens complets
remaining =
    { $count ->
        [0] Tous les liens sont raccourcis.
        [one] { $count } lien ne sera pas raccourci.
       *[other] { $count } liens ne seront pas raccourcis.
    }
