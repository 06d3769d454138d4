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
own-key = Eigenen KI-Schlüssel verwenden
use-chat = Stattdessen einen Chat verwenden
use-model = Stattdessen mein KI-Modell verwenden
write = Meine Woche schreiben
local-only = Hier sind nur KI-Modelle auf diesem Computer erlaubt. Für eine gute Woche braucht es ein großes.
reopen = Neuigkeiten, Fotos und KI-Chat
