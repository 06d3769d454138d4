not-written = { $days } · noch nicht geschrieben
days = Freie Tage
follow-steps = Nach den zwei Schritten unten erscheinen hier Ihre Beiträge.
has-drafts =
    { $count ->
        [one] Sie haben schon { $count } Entwurf.
       *[other] Sie haben schon { $count } Entwürfe.
    }
replaces-drafts = Eine neue Antwort ersetzt Entwürfe, die Sie nicht behalten, bearbeitet oder an Kunden gesendet haben.
back = Zurück zu den Beiträgen
add = Hinzufügen
stuck = Keine Idee? Versuchen Sie es damit:
photos = Gibt es neue Fotos?
drop-photos = Fotos hier ablegen
choose-photos = oder auswählen
add-photos = Fotos hinzufügen
photos-hint = Neue Fotos werden zuerst angeboten, danach die älteren.
ask = Von einem KI-Chat schreiben lassen
copy-and-open = Kopieren und { $chat } öffnen
copy = Anfrage kopieren
request = Was der Chat bekommt
ask-hint = Fügen Sie es dort ein. Der Chat bekommt Ihre Fakten, Neuigkeiten und letzten Beiträge.
copied-for = Kopiert. In { $chat } einfügen
copied = Kopiert. In Ihren Chat einfügen
paste-becomes-file = Hängt ChatGPT es als Datei an, wählen Sie „Im Textfeld anzeigen“.
copy-again = Erneut kopieren
copy-failed = Kopieren fehlgeschlagen. Markieren Sie den Text und kopieren Sie ihn.
changed = Sie haben inzwischen etwas ergänzt. Kopieren Sie erneut, damit der Chat es auch bekommt.
paste-photos = Dort auch die Fotos einfügen
copy-photos = Fotos kopieren
sheet-hint = Er bekommt kleine Kopien und kann so über die Motive schreiben.
answer = Die ganze Antwort, unverändert
answer-hint = Sendoff erstellt die Bilder und gleicht Preise und Daten mit Ihren Fakten ab.
ask-missing = Fehlende anfordern ({ $count })
without-ai = Ohne KI schreiben
without-ai-hint = Sendoff entwirft Beiträge aus Ihren eigenen Worten.
needs-line = Ohne KI braucht ein Beitrag Ihre eigenen Worte. Schreiben Sie eine Zeile zu Ihren Fotos, oder posten Sie eine Neuigkeit wörtlich.
needs-news = Ohne KI braucht ein Beitrag Ihre eigenen Worte. Posten Sie eine Neuigkeit wörtlich, oder fügen Sie ein Foto mit einer Zeile hinzu.
add-news = Neuigkeit schreiben
another-chat = Anderen Chat verwenden
another-chat-hint = Jeder KI-Chat eignet sich. Kopieren Sie dies, fügen Sie es dort ein und bringen Sie die Antwort zurück.
short = Kürzer, für Chats, die lange Nachrichten ablehnen
use-chat = Stattdessen einen Chat verwenden
use-model = Stattdessen mein KI-Modell verwenden
write = Meine Woche schreiben
local-only = Hier sind nur KI-Modelle auf diesem Computer erlaubt. Für eine gute Woche braucht es ein großes.
reopen = Neuigkeiten, Fotos und KI-Chat
write-hint = Eine KI schreibt die Beiträge, und Sie entscheiden, was erscheint.
correcting = Beanstandete Beiträge werden korrigiert …
last-look = Letzte Durchsicht läuft …
stopped =
    { $count ->
        [one] Das Schreiben wurde abgebrochen, und 1 Beitrag fehlt. Was fertig ist, bleibt erhalten.
       *[other] Das Schreiben wurde abgebrochen, und { $count } Beiträge fehlen. Was fertig ist, bleibt erhalten.
    }
stopped-early = Das Schreiben endete, bevor ein neuer Beitrag ankam.
write-rest = Fehlende Beiträge schreiben
write-missing = Fehlende schreiben ({ $count })
retry-writes-missing = Ein neuer Versuch schreibt nur die fehlenden Beiträge.
weekly-offer = Sollen jeden Montag Entwürfe bereitliegen? { $writer } kann sie ab Donnerstag im Hintergrund schreiben. Ohne Sie wird nichts eingeplant.
weekly-raises = Diese Regeln haben dieselbe Automatisierungsstufe und schreiben dann ebenfalls Entwürfe: { $rules }.
weekly-yes = Jede Woche schreiben
weekly-no = Nein, danke
weekly-on = Die Entwürfe für nächste Woche erscheinen unter „Heute“. In den Einstellungen unter „KI“ können Sie das abschalten.
weekly = Jede Woche die Entwürfe für die nächste schreiben
weekly-for = Jede Woche die nächsten Entwürfe für { $persona } schreiben
weekly-hint = Die KI arbeitet im Hintergrund und holt es nach, wenn dieser Computer aus war. Ohne Sie wird nichts eingeplant.
