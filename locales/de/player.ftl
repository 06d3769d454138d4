play = Video abspielen
video = Video
loading = Wird geladen …
converting = Vorschau wird erstellt …
reduced = Vorschau in geringerer Qualität, bis { $seconds } Sekunden
unsupported = Dieser Computer kann das Video nicht abspielen. Das Veröffentlichen betrifft das nicht.
needs-ffmpeg = Für die Vorschau dieser Größe oder dieses Formats brauchen Sie ffmpeg. Das Veröffentlichen geht auch ohne.
missing = Dieses Video ist noch nicht auf diesem Computer.
