make = Reel erstellen
edit = Reel bearbeiten
reel = Reel
make-again = Neu erstellen
back-to-pictures = Zurück zu den Bildern
pictures-are-back = Der Beitrag hat wieder seine Bilder.
reel-stays = Der Beitrag hat wieder seine Bilder. Konten, die nur Videos annehmen, bekommen weiterhin das Reel.
needs-line = Schreiben Sie zuerst eine Zeile zu diesen Fotos. Sie wird zum Text des Beitrags.

scenes = Szenen
scenes-hint = Drei bis sechs Fotos oder Clips. Die erste Zeile soll neugierig machen.
line = Zeile für Szene { $number }
change-footage = Foto oder Clip von Szene { $number } ändern
move-up = Szene { $number } nach oben
move-down = Szene { $number } nach unten
remove-scene = Szene { $number } entfernen
add-scene = Foto oder Clip hinzufügen
choose-footage = Foto oder Clip wählen
clip-start = Start
clip-end = Ende
clip-length = von { $seconds } Sekunden
left-out = Für diese Wörter der Folien ist kein Platz: { $words }
unused =
    { $count ->
        [one] Ein Reel hat höchstens sechs Szenen, daher fehlt { $count } Foto oder Clip.
       *[other] Ein Reel hat höchstens sechs Szenen, daher fehlen { $count } Fotos oder Clips.
    }
closing = Schlusskarte
closing-line = Was die Leute tun sollen
closing-detail = Website oder Öffnungszeiten
closing-photo = Foto der Schlusskarte ändern
no-closing = Ohne diese Texte endet das Reel mit seiner letzten Szene.
closing-not-photo = Die Schlusskarte braucht ein Foto. Wählen Sie eines statt dieser Datei.
sound = Ton
sound-clips = Originalton der Clips
sound-none = Kein Ton
is-silent = Dieses Reel hat keinen Ton.
add-sound = Ton hinzufügen
silent-without-clips = Ohne Clip oder Audiodatei bleibt das Reel stumm.
sound-file = Ihre Audiodatei
choose-sound = Audiodatei verwenden
music-when-manual = Wenn Sie es manuell posten, können Sie in der App des Netzwerks Musik hinzufügen.
music-in-app = Musik für dieses Reel wählen Sie vor dem Posten in der { $network }-App.

not-made-yet = Hier läuft gleich Ihr Reel.
making = Reel wird erstellt …
goes-on = Sie können das schließen. Sendoff arbeitet weiter daran.
in-post = Das Reel ist im Beitrag. Jede Änderung erstellt es neu.
in-library = Das Reel ist in Ihrer Mediathek. Jede Änderung erstellt es neu.
post-changed = Dieser Beitrag wurde geändert, während sein Reel entstand, und bleibt daher, wie er ist. Das Reel ist in Ihrer Mediathek.
failed = Das Reel konnte nicht erstellt werden.
line-cut = Die Zeile für Szene { $number } ist zu lang und wurde gekürzt.
closing-cut = Der Text der Schlusskarte ist zu lang und wurde gekürzt.
needs-ffmpeg = Sendoff erstellt Reels mit dem kostenlosen Programm ffmpeg, das auf diesem Computer fehlt.
dismiss = Ausblenden

lines = Text im Reel
waits = { $day } lässt sich einplanen, sobald das Reel fertig ist
could-be-reel = Einer dieser Beiträge könnte ein Reel sein.
settings = Einstellungen für { $networks }
asked-once = Ihre Antworten gelten auch für später geplante Beiträge.
answer-saved = Für dieses und spätere Reels gespeichert.

few-scenes = Ein Reel braucht mindestens drei Fotos oder Clips. Fügen Sie welche hinzu und versuchen Sie es erneut.
empty-scene = Jede Szene braucht ein Foto oder einen Clip. Wählen Sie etwas aus oder entfernen Sie die Szene.
not-footage = Die Datei einer Szene ist weder Foto noch Video. Wählen Sie eine andere.
missing-file = Ein Foto, Clip oder Ton dieses Reels fehlt auf diesem Computer. Prüfen Sie die Verbindung oder wählen Sie die Datei erneut.
past-end = Ein Clip beginnt nach seinem Ende. Wählen Sie einen früheren Start.
no-sound = Diese Datei hat keinen Ton, den Sendoff lesen kann. Wählen Sie eine MP3-, M4A-, WAV-, FLAC- oder Ogg-Datei mit bis zu 30 MB.
not-draft = Nur ein Entwurf kann ein neues Reel bekommen. Machen Sie den Beitrag zuerst wieder zum Entwurf.
rendering = Das Reel dieses Beitrags wird noch erstellt. Warten Sie darauf oder brechen Sie es ab.
no-reel = Dieser Beitrag hat kein Reel.
