posts =
    { $count ->
        [one] { $count } Beitrag
       *[other] { $count } Beiträge
    }
side = Ideen
change-look = Look ändern
add-post = Beitrag hinzufügen
add-post-hint = aus einem Foto, einem Artikel oder einer Idee
schedule =
    { $count ->
        [one] { $count } Beitrag einplanen
       *[other] { $count } Beiträge einplanen
    }
automatic-on = Automatisch auf { $networks }
by-themselves =
    { $count ->
        [one] { $count } Beitrag erscheint von selbst
       *[other] { $count } Beiträge erscheinen von selbst
    }
while-running =
    { $count ->
        [one] { $count } Beitrag erscheint, wenn Sendoff läuft
       *[other] { $count } Beiträge erscheinen, wenn Sendoff läuft
    }
you-post-on = Sie posten auf { $networks }
with-reminders =
    { $count ->
        [one] { $count } Beitrag, mit Erinnerung
       *[other] { $count } Beiträge, mit Erinnerungen
    }
you-post-all =
    { $count ->
        [2] Sie posten beide selbst
        [one] Sie posten { $count } Beitrag selbst
       *[other] Sie posten alle { $count } selbst
    }
needs-fix = { $day } braucht eine Korrektur
awaits-change = { $day } wartet auf eine Änderung
send-again = { $day } prüfen und erneut senden
need-fixes =
    { $count ->
        [one] { $count } Beitrag braucht eine Korrektur
       *[other] { $count } Beiträge brauchen eine Korrektur
    }
new-account =
    { $count ->
        [one] Ihr geplanter Entwurf geht noch nicht an { $network }.
       *[other] Keiner Ihrer { $count } geplanten Entwürfe geht bisher an { $network }.
    }
add-account = { $network } hinzufügen
account-added =
    { $count ->
        [one] { $network } zu { $count } Entwurf hinzugefügt.
       *[other] { $network } zu { $count } Entwürfen hinzugefügt.
    }
too-far =
    { $count ->
        [one] { $count } Beitrag liegt für { $service } zu weit in der Zukunft
       *[other] { $count } Beiträge liegen für { $service } zu weit in der Zukunft
    }
unanswered =
    { $count ->
        [one] Darunter { $count } Beitrag ohne Antwort des Kunden
       *[other] Darunter { $count } Beiträge ohne Antwort des Kunden
    }
confirm =
    { $count ->
        [one] Änderungen an { $count } Beitrag bestätigen
       *[other] Änderungen an { $count } Beiträgen bestätigen
    }
confirmed =
    { $count ->
        [one] Änderungen an { $count } Beitrag bestätigt
       *[other] Änderungen an { $count } Beiträgen bestätigt
    }
starting-points =
    { $count ->
        [one] { $count } Entwurf erst behalten oder bearbeiten
       *[other] { $count } Entwürfe erst behalten oder bearbeiten
    }
posts-a-week =
    { $count ->
        [one] { $count } Beitrag pro Woche
       *[other] { $count } Beiträge pro Woche
    }
two-languages = { $first } und { $second }
change-setting = { $setting }: ändern
other-language = Andere Sprache
second-language = Zweite Sprache hinzufügen
setting-saved = Eingestellt: { $setting }.
setting-removed-drafts =
    { $count ->
        [one] Eingestellt: { $setting }. { $count } Entwurf wurde entfernt.
       *[other] Eingestellt: { $setting }. { $count } Entwürfe wurden entfernt.
    }
instruction-sets = Eingestellt: { $settings }
no-instructions = Schreiben Sie eine Anweisung wie „nie Emojis verwenden“ in das Feld unter Ihrer Woche. Sie erscheint dann hier.
