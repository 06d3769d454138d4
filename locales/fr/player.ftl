play = Lire la vidéo
video = Vidéo
loading = Chargement…
converting = Préparation de l’aperçu…
reduced = Aperçu en qualité réduite, { $seconds } secondes au plus
unsupported = Cet ordinateur ne peut pas lire cette vidéo. Cela n’empêche pas sa publication.
needs-ffmpeg = Installez ffmpeg pour voir une vidéo de cette taille ou de ce format. La publication fonctionne sans lui.
missing = Cette vidéo n’est pas encore sur cet ordinateur.
