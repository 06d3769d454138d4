edit = Video bearbeiten
edit-number = Video { $number } bearbeiten
original-stays = Das Original bleibt in Ihrer Mediathek.
save = Video speichern
saved = „{ $name }“ gespeichert.
edited = Video bearbeitet.
saving = Video wird gespeichert
close-warning = Schließen, ohne das Video zu speichern? Die Untertitel bleiben erhalten.
pause = Pause
playhead = Wiedergabeposition
start = Anfang
end = Ende
length = Länge: { $time }
shape = Format
original = Original
frame = Position des Ausschnitts
frame-hint = Ziehen Sie den Ausschnitt oder verschieben Sie ihn mit den Pfeiltasten.

subtitles = Untertitel
no-subtitles-yet = Transkribieren Sie das Gesprochene auf diesem Computer, importieren Sie eine SRT- oder WebVTT-Datei oder tippen Sie die Untertitel.
choose-hint = Wählen Sie Sätze aus, um nur diese zu behalten.
transcribe = Transkribieren
transcribing = Wird transkribiert
language = Gesprochene Sprache
detect = Sprache erkennen
import = Datei importieren
replaced = Die Untertitel wurden ersetzt.
page = Angezeigte Untertitel
after-end =
    { $count ->
        [one] { $count } Untertitel beginnt nach dem Ende des Videos und wird nicht angezeigt.
       *[other] { $count } Untertitel beginnen nach dem Ende des Videos und werden nicht angezeigt.
    }
add = Satz an der Wiedergabeposition hinzufügen
sentence = Satz { $number }
keep-sentence = Satz { $number } behalten
from-second = Von (s)
to-second = Bis (s)
burn = Untertitel ins Video einbrennen
already-burned = Dieses Video zeigt seine Untertitel schon. Um sie zu ändern, bearbeiten Sie das Original.
attach = Untertiteldatei für { $networks } anhängen
save-file = Untertiteldatei (SRT) speichern
stale-file = Die Untertiteldatei des Beitrags passt nicht zum gekürzten Video. Importieren Sie sie hier und hängen Sie sie neu an.

speech = Untertitel aus Sprache
speech-hint = whisper.cpp transkribiert Ihre Videos auf diesem Computer. Nichts wird hochgeladen.
download-model = Herunterladen ({ $megabytes } MB)
needs-model = Zum Transkribieren wird das Spracherkennungsmodell gebraucht. Es wird einmal heruntergeladen.
paths = Eigenes Programm oder Modell verwenden
program-path = Pfad von whisper-cli
model-path = Pfad eines Whisper-Modells (ggml)

no-ffmpeg = Zum Bearbeiten und Transkribieren von Videos wird ffmpeg gebraucht. Installieren Sie es (Linux: das Paket ffmpeg; macOS: brew install ffmpeg; Windows: winget install ffmpeg) und versuchen Sie es noch einmal.
no-libass = Ihr ffmpeg kann keine Untertitel zeichnen. Installieren Sie eine Version mit libass oder speichern Sie das Video, ohne sie einzubrennen.
no-whisper = Zum Transkribieren wird whisper.cpp gebraucht. Installieren Sie es oder geben Sie den Pfad von whisper-cli in den Einstellungen unter KI an. Sie können auch eine SRT- oder WebVTT-Datei importieren.
no-speech-model = Zum Transkribieren wird das Spracherkennungsmodell gebraucht. Laden Sie es in den Einstellungen unter KI herunter.
whisper-failed = whisper.cpp konnte dieses Video nicht transkribieren. Prüfen Sie, ob genug Arbeitsspeicher frei ist, oder installieren Sie ein aktuelles whisper.cpp.
not-whisper = Geben Sie den vollständigen Pfad eines Programms namens whisper-cli an.
not-speech-model = Das ist kein Modell für whisper.cpp. Geben Sie den vollständigen Pfad einer Datei wie ggml-small.bin an.
unknown-language = Whisper kennt diese Sprache nicht. Wählen Sie eine andere oder lassen Sie die Sprache erkennen.
no-audio = Dieses Video hat keinen Ton. Importieren Sie eine SRT- oder WebVTT-Datei oder tippen Sie die Untertitel.
no-speech = In diesem Video wurde keine Sprache gefunden. Importieren Sie eine SRT- oder WebVTT-Datei oder tippen Sie die Untertitel.
too-long = Sendoff transkribiert Videos von bis zu zwei Stunden. Kürzen Sie dieses zuerst.
no-subtitles = Dieses Video hat noch keine Untertitel. Transkribieren Sie es oder importieren Sie eine SRT- oder WebVTT-Datei.
unknown-sentence = Ein gewählter Satz steht nicht mehr in den Untertiteln. Wählen Sie die Sätze neu aus.
nothing-left = Von diesem Video bliebe nichts übrig. Verschieben Sie den Anfang oder das Ende oder wählen Sie andere Sätze.
many-parts = Ein Clip kann bis zu 100 getrennte Teile haben. Wählen Sie weniger oder benachbarte Sätze.
not-downloaded = Dieses Video ist noch nicht auf diesem Computer. Prüfen Sie Ihre Verbindung und versuchen Sie es noch einmal.

videos = Videos
ffmpeg-path = Pfad zu ffmpeg
ffmpeg-hint = Sendoff nutzt ffmpeg für Videos und HEIC-Fotos. Lassen Sie das Feld leer, damit es automatisch gesucht wird.
ffmpeg-checking = ffmpeg wird geprüft …
ffmpeg-used = Verwendet wird ffmpeg { $version } unter { $path }
ffmpeg-gone = Unter diesem Pfad gibt es kein ffmpeg mehr.
not-ffmpeg = Geben Sie den vollständigen Pfad eines lauffähigen Programms namens ffmpeg ein.
no-encoder = Ihr ffmpeg hat keinen funktionierenden H.264-Encoder und kann daher keine Videos speichern.
ffmpeg-incomplete = Ihrem ffmpeg fehlt ein Codec oder Filter für dieses Video.
install-full = Installieren Sie eine vollständige Version (Debian, Ubuntu: apt install ffmpeg; Fedora: ffmpeg von RPM Fusion; macOS: brew install ffmpeg-full; Windows: winget install Gyan.FFmpeg) oder geben Sie ihren Pfad in den Einstellungen unter „Erweitert“ ein.
hdr-converted = HDR wurde in Standardfarben umgewandelt.
tracks-mixed = Die Tonspuren wurden zu einer gemischt.
tracks-dropped = Tonspuren in einer anderen Sprache oder einem anderen Format wurden weggelassen.
dolby-vision = Diese Art von Dolby Vision lässt sich nicht umwandeln, daher stimmen die Farben nicht. Exportieren Sie das Original ohne Dolby Vision.
source-damaged = Ein Teil des Originals ist beschädigt. Sehen Sie sich das neue Video vor dem Veröffentlichen an.
sound-lost = Anders als das Original hat das neue Video keinen Ton.
other-length = Das neue Video hat nicht die erwartete Länge.
other-size = Das neue Video hat nicht die erwartete Größe.
other-rate = Das neue Video hat nicht die erwartete Bildrate.
