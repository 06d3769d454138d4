title = Aus { $service } importieren
introduction = Kopieren Sie Ihre geplanten Beiträge und Entwürfe aus { $service }. Sie sehen zuerst eine Vorschau.
key-hint = Wird nur für diesen Import verwendet und nicht gespeichert.
key-known = Leer lassen, um den Schlüssel Ihrer verbundenen Konten zu verwenden.
show-posts = Beiträge zeigen
nothing = In { $service } gibt es keine geplanten Beiträge oder Entwürfe.
originals-stay = Alles wird als Entwurf importiert. { $service } veröffentlicht die geplanten Originale weiterhin, bis Sie sie dort löschen.
what-comes = Der Titel jedes Entwurfs nennt den ursprünglichen Zeitpunkt. Netzwerkoptionen wie Story, Sichtbarkeit oder Pinterest-Pinnwand werden nicht importiert. Legen Sie sie neu fest.
no-account = Noch kein Konto
account-for = Konto für { $channel }
already-imported = Bereits importiert
sent-by-sendoff = Von Sendoff geplant
empty = Leer
too-long = Zu lang
file-failed = Datei nicht ladbar
text-only = Dateien und Antworten fehlen eventuell
recurring = Wiederkehrend
files =
    { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
go =
    { $count ->
        [one] { $count } Entwurf importieren
       *[other] { $count } Entwürfe importieren
    }
imported =
    { $count ->
        [one] { $count } Entwurf mit dem Label „{ $service }“ importiert.
       *[other] { $count } Entwürfe mit dem Label „{ $service }“ importiert.
    }
still-scheduled =
    { $count ->
        [one] { $count } Original ist in { $service } weiterhin geplant. Löschen Sie es dort, bevor Sie den Entwurf planen, sonst erscheint es doppelt.
       *[other] { $count } Originale sind in { $service } weiterhin geplant. Löschen Sie sie dort, bevor Sie die Entwürfe planen, sonst erscheinen sie doppelt.
    }
not-imported = Nicht importiert
without-files = Ohne die fehlenden Dateien importieren
