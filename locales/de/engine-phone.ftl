no-network = Dieser Computer ist in keinem privaten Netzwerk, daher erreicht ihn kein Handy. Verbinden Sie beide mit demselben WLAN oder mit dem Hotspot Ihres Handys.
not-our-address = Wählen Sie eine der privaten IPv4-Adressen dieses Computers.
cannot-listen = Sendoff kann in diesem Netzwerk keinen Port öffnen. Prüfen Sie, ob Ihre Firewall das erlaubt.
replaced = Dieser Code funktioniert nicht mehr. Lassen Sie einen neuen anzeigen.
not-manual = Dieser Beitrag wird automatisch veröffentlicht. Posten Sie ihn nicht selbst.
paused = Das Veröffentlichen ist pausiert. Setzen Sie es zuerst fort.
already-posted = Das wurde schon gepostet.
no-posts = Für diese Tage sind keine manuellen Beiträge geplant.
none-ready = Keiner dieser Beiträge darf schon raus. Sie brauchen eine Bestätigung oder Freigabe, sind angehalten, oder das Veröffentlichen ist pausiert.
too-many-posts = Wählen Sie höchstens { $count } Beiträge.
bad-period = Wählen Sie einen Zeitraum von 1 bis { $count } Tagen.
short-day =
    { $weekday ->
        [1] { $date } Mo
        [2] { $date } Di
        [3] { $date } Mi
        [4] { $date } Do
        [5] { $date } Fr
        [6] { $date } Sa
       *[7] { $date } So
    }
details-file = Details
part = Teil { $number }
first-comment = Erster Kommentar
alt-text = Alternativtext { $number }
content-warning = Inhaltswarnung
keep-open = Diese Seite funktioniert, solange Ihr Computer den Code zeigt, höchstens 15 Minuten.
closed = Ihr Computer antwortet nicht. Lassen Sie dort den Code anzeigen und scannen Sie ihn erneut.
incomplete-link = Dieser Link ist unvollständig. Scannen Sie den Code auf Ihrem Computer erneut.
posts-title =
    { $count ->
        [one] Bereit zum Posten
       *[other] { $count } Beiträge zum Posten
    }
steps = Speichern Sie Bilder und Text jetzt: Diese Seite schließt nach spätestens 15 Minuten. Um danach einen Beitrag als gepostet zu markieren, scannen Sie einen neuen Code.
save = Speichern
save-numbered = { $number } von { $count } speichern
save-all = Alle { $count } speichern
apple-pictures = Halten Sie ein Bild gedrückt und wählen Sie „In Fotos sichern“. „Speichern“ legt es in „Dateien“ ab.
apple-videos = So kommt ein Video in „Fotos“: Speichern Sie es, öffnen Sie den Download und wählen Sie „Teilen“, dann „Video sichern“.
keep-download = Dateien landen in „Downloads“. Wenn Ihr Browser warnt, wählen Sie „Behalten“.
copy-text = Text kopieren
post-title = Titel
copy-title = Titel kopieren
save-text = Text speichern
save-captions = Alle Texte in einer Datei speichern
copy = Kopieren
copy-named = Kopieren: { $label }
copied = Kopiert
not-copied = Halten Sie den Text gedrückt, um ihn zu kopieren.
more-to-copy = Mehr zum Kopieren ({ $count })
open-network = { $network } öffnen
mark-as-posted = Als gepostet markieren
posted = Gepostet
undo = Rückgängig
not-marked = Dieser Beitrag ließ sich nicht markieren. Prüfen Sie ihn am Computer.
days-over = Die Tage dieses Beitrags sind vorbei. Posten Sie ihn nicht mehr. Falls er schon erschienen ist, bestätigen Sie das am Computer. Andernfalls überspringen Sie ihn.
withdrawn = Posten Sie das nicht. Der Beitrag wurde am Computer geändert oder gestoppt.
try-on-computer = Diese Beiträge lassen sich nicht anzeigen. Prüfen Sie sie am Computer.
upload-title = Fotos und Clips senden
upload-for = Sie kommen ohne Standortdaten in die Mediathek von { $persona }.
choose = Fotos und Clips auswählen
limits = Bis zu { $files } Dateien und { $gigabytes } GB. Lassen Sie den Bildschirm an, bis sie gesendet sind.
full = Ein Code nimmt bis zu { $files } Dateien und { $gigabytes } GB an. Lassen Sie für weitere einen neuen anzeigen.
large-video = Dieses Video ist größer als { $gigabytes } GB. Kürzen Sie es und senden Sie es erneut.
large-photo = Dieses Foto ist größer als { $megabytes } MB.
sent = Gesendet:
waiting = Wartet
added = Hinzugefügt
known = Schon in der Mediathek
cancel = Abbrechen
cancelled = Abgebrochen
retry = Erneut versuchen
interrupted = Der Upload wurde unterbrochen. Versuchen Sie es erneut, solange der Code angezeigt wird.
unreadable = Sendoff kann diese Datei nicht verwenden. Ihr Computer zeigt den Grund.
