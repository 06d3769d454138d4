command = Persona wechseln
all = Alle Personas
show-all = Alle Personas anzeigen
switch-to = Zu { $name } wechseln
search = Personas suchen
no-match = Keine Persona hat diesen Namen.
current = Aktuell
switched = Jetzt angezeigt: { $name }
post-stays = Der zuvor geöffnete Beitrag bleibt unter „{ $name }“.
failed-elsewhere =
    { $count ->
        [one] { $count } Beitrag außerhalb dieser Persona braucht Aufmerksamkeit
       *[other] { $count } Beiträge außerhalb dieser Persona brauchen Aufmerksamkeit
    }
failed = { $count } fehlgeschlagen
in-review = { $count } in Prüfung
to-post = { $count } manuell zu posten
in-inbox = { $count } im Posteingang
nothing-waits = Nichts wartet
days-planned =
    { $count ->
        [one] { $count } Tag geplant
       *[other] { $count } Tage geplant
    }
nothing-planned = Nichts eingeplant
report-for = Bericht für { $name }
belongs-to = Gehört zu
move-to = Zu einer Persona verschieben
moved = Zu { $name } verschoben
shared = Mit allen Personas geteilt
filter = Filter
remove-filter = Filter „{ $name }“ entfernen
matching-drafts =
    { $count ->
        [one] { $count } Entwurf
       *[other] { $count } Entwürfe
    }
