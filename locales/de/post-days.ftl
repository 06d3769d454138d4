title = Tage, an denen er stimmt
limit = Stimmt nur an bestimmten Tagen…
first-day = Erster Tag
last-day = Letzter Tag
change = Tage ändern
clear = Jeden Tag erlauben
save = Speichern
changed = Tage geändert.
only-from = Dieser Beitrag stimmt erst ab dem { $day }.
only-until = Dieser Beitrag stimmt nur bis zum { $day }.
only-on = Dieser Beitrag stimmt nur am { $day }.
only-between = Dieser Beitrag stimmt nur vom { $first } bis zum { $last }.
on-no-day = Der erste Tag dieses Beitrags liegt nach seinem letzten.
outside = { $days } An einem anderen Tag kann er nicht erscheinen. Ändern Sie seine Zeit oder seine Tage.
over = Die Tage dieses Beitrags sind vorbei. Posten Sie ihn nicht mehr. Falls er schon erschienen ist, bestätigen Sie das. Andernfalls überspringen Sie ihn.
stopped = Gestoppt: stimmt an diesem Tag nicht
not-sent = Der Beitrag stimmt an dem Tag nicht, an dem er erscheinen würde. Deshalb wurde nichts gesendet. Korrigieren Sie ihn und ändern Sie seine Tage, oder überspringen Sie ihn.
move-title =
    { $count ->
        [one] Beitrag verschieben, der einen Tag nennt?
       *[other] Beiträge verschieben, die einen Tag nennen?
    }
quoted = „{ $words }“
move-says = Darin steht { $words }. Das stimmt am { $day } womöglich nicht.
move-anyway = Trotzdem verschieben
edit = Bearbeiten
