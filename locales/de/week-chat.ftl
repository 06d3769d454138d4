title = Mit einem KI-Chat planen
week = Zu planende Woche
this-week = Nächste 7 Tage
following-week = Die Woche danach
copy-step = Briefing in einen Chat einfügen
copy-hint = Es enthält Ihre Fakten, Ihren Ton und die freien Plätze. Fügen Sie es in ChatGPT, Claude, Gemini oder einen anderen Chat ein. Sie brauchen keinen Schlüssel.
copy-brief = Briefing kopieren
read-brief = Erst lesen
brief = Das Briefing
brief-copied = Kopiert. Fügen Sie es in Ihren Chat ein.
brief-failed = Das Briefing ließ sich nicht kopieren. Markieren und kopieren Sie den Text selbst.
add-photos = Fotos (optional)
photos = Ihre Fotos mit Nummern
photos-hint = Fügen Sie dieses Bild in dieselbe Nachricht wie das Briefing ein. Dann sieht der Chat Ihre Fotos und wählt sie besser aus.
copy-photos = Bild kopieren
photos-copied = Bild kopiert. Fügen Sie es in Ihren Chat ein.
photos-failed = Das Bild ließ sich nicht kopieren. Das Briefing funktioniert auch ohne.
paste-step = Antwort hier einfügen
paste-hint = Kopieren Sie die ganze Antwort. Sendoff prüft jeden Beitrag und ergänzt das Bild.
import = Importieren
importing = Beiträge werden geprüft und bebildert …
added =
    { $count ->
        [one] { $count } Entwurf importiert.
       *[other] { $count } Entwürfe importiert.
    }
unchanged = Diese Beiträge sind schon in Ihrem Plan.
follow-up = Einige Beiträge fehlen oder brauchen eine Korrektur. Senden Sie die Nachfrage an denselben Chat, und fügen Sie auch diese Antwort ein.
copy-follow-up = Nachfrage kopieren
other-way = API-Schlüssel oder ein Modell auf diesem Computer verwenden
local-only = Diese Persona erlaubt nur Modelle auf diesem Computer. Für eine gute Woche braucht es ein großes.
without = Ohne Chat planen
replaces = Die Entwürfe unten übernehmen den Wortlaut Ihrer Quellen. Die Antwort ersetzt alle, die Sie nicht behalten oder bearbeiten.
