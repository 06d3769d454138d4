title = Kurzlinks
shorten-with = Mit { $service } kürzen
use-full = Vollständige Links verwenden
remaining =
    { $count ->
        [0] Alle Links sind gekürzt.
        [one] { $count } Link wird ungekürzt gesendet.
       *[other] { $count } Links werden ungekürzt gesendet.
    }
