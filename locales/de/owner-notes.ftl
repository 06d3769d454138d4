title = Sagen Sie Sendoff alles
placeholder = Neuigkeiten, eine Bewertung, „nur 3 Beiträge pro Woche“, „Donnerstag lustiger“
hint = Wörtlich veröffentlicht wird es nur, wenn Sie das wählen.
send = Nachricht speichern
added = Nachricht gespeichert.
list = Was Sie Sendoff gesagt haben
unread = Ihre Nachricht · noch nicht gelesen
reading = Ihre Nachricht · wird gelesen …
unused = Ihre Nachricht · nicht verwendet
post-as-typed = Wörtlich posten
all-public = Ihre Kundschaft sieht den ganzen Text. Entfernen Sie alles, was privat oder für Sendoff gedacht ist.
replaces-message = Der Entwurf ersetzt Ihre Nachricht. Was Sie entfernen, wird nicht gespeichert.
add-draft = Entwurf hinzufügen
posted = Entwurf mit Ihren Worten hinzugefügt.
remove = „{ $words }“ entfernen
removed = Entfernt.
removed-post-stays = Entfernt. Der Beitrag dazu bleibt und wartet als Entwurf auf Sie, falls er nicht schon veröffentlicht ist.
removed-setting-stays = Entfernt. Die Einstellung bleibt. Sie können sie oben in Ihrer Woche ändern.
offer = Angebot
closure = Geschlossen
event = Veranstaltung
news = Neuigkeit
review = Bewertung
instruction = Anweisung
any-time = Jederzeit
from-now-on = Ab sofort
from-day = Ab { $day }
until-day = Bis { $day }
not-a-post = Kein Beitrag
no-post = Noch kein Beitrag
which-days = Welche Tage sind gemeint?
which-closed = An welchen Tagen haben Sie geschlossen?
another-day = Anderer Tag
choose-days = Tage wählen
correct = Korrigieren
corrected = Korrigiert.
corrected-stopped =
    { $count ->
        [one] Korrigiert. { $count } geplanter Beitrag wartet, bis Sie ihn angesehen haben.
       *[other] Korrigiert. { $count } geplante Beiträge warten, bis Sie sie angesehen haben.
    }
corrected-removed =
    { $count ->
        [one] { $count } Entwurf passt nicht mehr und liegt im Papierkorb.
       *[other] { $count } Entwürfe passen nicht mehr und liegen im Papierkorb.
    }
kind = Art
words = Wortlaut
closed-days = Schließtage
closed-follow = Wenn Sie nur den ersten oder letzten Tag ändern, passen sich die Schließtage an.
closed-day = Ein Schließtag
add-closed = Schließtag hinzufügen
closed-weekly = Jede Woche geschlossen am
needs-words = Geben Sie einen Text ein, oder entfernen Sie den Eintrag.
days-reversed = Der letzte Tag liegt vor dem ersten.
saved =
    { $count ->
        [one] { $count } Eintrag gespeichert
       *[other] { $count } Einträge gespeichert
    }
fold = Liste ausblenden
click-to-correct = Klicken Sie auf einen Eintrag, um ihn zu korrigieren.
questions =
    { $count ->
        [one] { $count } Frage zu Ihren Neuigkeiten
       *[other] { $count } Fragen zu Ihren Neuigkeiten
    }
parts-to-come = Folgt noch: { $parts }
part-announce = Ankündigung
part-start = Start
part-remind = Erinnerung
part-last-call = letzter Aufruf
gift-day-in-weeks =
    { $count ->
        [one] In einer Woche. Planen Sie etwas?
       *[other] In { $count } Wochen. Planen Sie etwas?
    }
gift-day-soon = In weniger als einer Woche. Planen Sie etwas?
plan-for-it = Etwas planen
not-this-year = Dieses Jahr nicht
gift-day-dismissed = { $name } wird nächstes Jahr wieder vorgeschlagen.
gift-day-message = { $name } am { $day }:
promotion-hint = Sie planen ein Angebot oder eine Veranstaltung? Sagen Sie es Sendoff, dann folgen die Beiträge an den passenden Tagen.
