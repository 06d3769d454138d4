edit = Modifier la vidéo
edit-number = Modifier la vidéo { $number }
original-stays = L’original reste dans votre bibliothèque.
save = Enregistrer la vidéo
saved = « { $name } » a été enregistré.
edited = Vidéo modifiée.
saving = Enregistrement de la vidéo
close-warning = Fermer sans enregistrer la vidéo ? Ses sous-titres sont conservés.
pause = Pause
playhead = Position de lecture
start = Début
end = Fin
length = Durée : { $time }
shape = Format
original = Original
frame = Position du cadre
frame-hint = Faites glisser le cadre ou déplacez-le avec les flèches.

subtitles = Sous-titres
no-subtitles-yet = Transcrivez la parole sur cet ordinateur, importez un fichier SRT ou WebVTT, ou saisissez les sous-titres.
choose-hint = Sélectionnez des phrases pour ne garder qu’elles.
transcribe = Transcrire
transcribing = Transcription en cours
language = Langue parlée
detect = Détecter la langue
import = Importer un fichier
replaced = Les sous-titres ont été remplacés.
page = Sous-titres affichés
after-end =
    { $count ->
        [one] { $count } sous-titre commence après la fin de la vidéo et ne sera pas affiché.
       *[other] { $count } sous-titres commencent après la fin de la vidéo et ne seront pas affichés.
    }
add = Ajouter une phrase à la position de lecture
sentence = Phrase { $number }
keep-sentence = Garder la phrase { $number }
from-second = De (s)
to-second = À (s)
burn = Incruster les sous-titres dans la vidéo
already-burned = Cette vidéo affiche déjà ses sous-titres. Pour les changer, modifiez l’original.
attach = Joindre un fichier de sous-titres pour { $networks }
save-file = Enregistrer un fichier de sous-titres (SRT)
stale-file = Le fichier de sous-titres de la publication ne correspondra plus à la vidéo raccourcie. Importez-le ici et joignez-le à nouveau.

speech = Sous-titres à partir de la parole
speech-hint = whisper.cpp transcrit vos vidéos sur cet ordinateur. Rien n’est envoyé.
download-model = Télécharger ({ $megabytes } Mo)
needs-model = La transcription nécessite le modèle vocal. Il est téléchargé une seule fois.
paths = Utiliser votre propre programme ou modèle
program-path = Chemin de whisper-cli
model-path = Chemin d’un modèle Whisper (ggml)

no-ffmpeg = La modification et la transcription de vidéos nécessitent ffmpeg. Installez-le (Linux : le paquet ffmpeg ; macOS : brew install ffmpeg ; Windows : winget install ffmpeg) et réessayez.
no-libass = Votre ffmpeg ne sait pas dessiner de sous-titres. Installez une version avec libass, ou enregistrez la vidéo sans les incruster.
no-whisper = La transcription nécessite whisper.cpp. Installez-le, ou indiquez le chemin de whisper-cli dans les paramètres, sous IA. Vous pouvez aussi importer un fichier SRT ou WebVTT.
no-speech-model = La transcription nécessite le modèle vocal. Téléchargez-le dans les paramètres, sous IA.
whisper-failed = whisper.cpp n’a pas pu transcrire cette vidéo. Vérifiez qu’il y a assez de mémoire, ou installez un whisper.cpp récent.
not-whisper = Indiquez le chemin complet d’un programme nommé whisper-cli.
not-speech-model = Ce n’est pas un modèle whisper.cpp. Indiquez le chemin complet d’un fichier comme ggml-small.bin.
unknown-language = Whisper ne connaît pas cette langue. Choisissez-en une autre, ou laissez-le la détecter.
no-audio = Cette vidéo n’a pas de son. Importez un fichier SRT ou WebVTT, ou saisissez les sous-titres.
no-speech = Aucune parole n’a été trouvée dans cette vidéo. Importez un fichier SRT ou WebVTT, ou saisissez les sous-titres.
too-long = Sendoff transcrit des vidéos de deux heures au plus. Raccourcissez d’abord celle-ci.
no-subtitles = Cette vidéo n’a pas encore de sous-titres. Transcrivez-la, ou importez un fichier SRT ou WebVTT.
unknown-sentence = Une phrase choisie n’est plus dans les sous-titres. Choisissez à nouveau les phrases.
nothing-left = Il ne resterait rien de cette vidéo. Déplacez son début ou sa fin, ou choisissez d’autres phrases.
many-parts = Un extrait peut avoir jusqu’à 100 parties distinctes. Choisissez moins de phrases, ou des phrases voisines.
not-downloaded = Cette vidéo n’est pas encore sur cet ordinateur. Vérifiez votre connexion et réessayez.

videos = Vidéos
ffmpeg-path = Chemin de ffmpeg
ffmpeg-hint = Sendoff utilise ffmpeg pour les vidéos et les photos HEIC. Laissez ce champ vide pour le trouver automatiquement.
ffmpeg-checking = Vérification de ffmpeg…
ffmpeg-used = ffmpeg { $version } est utilisé depuis { $path }
ffmpeg-gone = ffmpeg ne se trouve plus à cet emplacement.
not-ffmpeg = Saisissez le chemin complet d’un programme fonctionnel nommé ffmpeg.
no-encoder = Votre ffmpeg n’a pas d’encodeur H.264 fonctionnel et ne peut donc pas enregistrer de vidéos.
ffmpeg-incomplete = Il manque à votre ffmpeg un codec ou un filtre nécessaire à cette vidéo.
install-full = Installez une version complète (Debian, Ubuntu : apt install ffmpeg ; Fedora : ffmpeg de RPM Fusion ; macOS : brew install ffmpeg-full ; Windows : winget install Gyan.FFmpeg) ou saisissez son chemin dans Paramètres, sous Avancé.
hdr-converted = Le HDR a été converti en couleurs standard.
tracks-mixed = Les pistes audio ont été mixées en une seule.
tracks-dropped = Les pistes audio dans une autre langue ou un autre format ont été omises.
dolby-vision = Ce type de Dolby Vision ne peut pas être converti, les couleurs sont donc fausses. Exportez l’original sans Dolby Vision.
source-damaged = Une partie de l’original est endommagée. Regardez la nouvelle vidéo avant de la publier.
sound-lost = La nouvelle vidéo n’a pas de son, contrairement à l’original.
other-length = La nouvelle vidéo n’a pas la durée prévue.
other-size = La nouvelle vidéo n’a pas la taille prévue.
other-rate = La nouvelle vidéo n’a pas la fréquence d’images prévue.
