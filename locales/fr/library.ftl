title = Médiathèque
count =
    { $count ->
        [one] { $count } fichier
       *[other] { $count } fichiers
    }
files = Fichiers
inspector = Détails du fichier
filter = Rechercher un fichier
folder = Dossier
no-folder = Sans dossier
choose-folder = Choisir un dossier
tag = Tag
unused = Non utilisé
videos = Vidéos
sorted = Trier par
sort-newest = Plus récents
sort-oldest = Plus anciens
sort-name = Par nom
sort-largest = Plus volumineux
sort-most-used = Les plus utilisés
empty = Rangez ici vos images et vidéos
empty-what = Ajoutez, déposez ou collez vos fichiers. Écrivez leur texte alternatif une seule fois, retrouvez-les vite et voyez où ils servent.
nothing-found = Aucun fichier trouvé.
choose-one = Sélectionnez un fichier pour voir ses détails et ses utilisations.
uses =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
no-alt = sans texte alt.
alt = Texte alternatif
alt-hint = Utilisé par défaut partout où vous ajoutez ce fichier. Modifiable dans chaque post.
name = Nom
fault-name = Un fichier doit avoir un nom. Le précédent est conservé.
tags = Tags
tags-hint = Séparés par des virgules.
frames = { " " }· { $frames } images
added-at = Ajout : { $when }
share = Créer un lien public
address = Lien public
address-until = Toute personne ayant le lien peut télécharger ce fichier jusqu’à { $time }. Utilisez-le pour un réseau ou votre téléphone.
has-place = Ce fichier contient encore ses métadonnées et sa localisation, qui seront publiées avec lui.
used-in = Utilisé dans
used-nowhere = Aucun post ne l’utilise.
deleted-unused =
    { $count ->
        [one] Fichier « { $name } » supprimé
       *[other] { $count } fichiers supprimés
    }
deleted-used = Fichier « { $name } » supprimé. Les posts qui l’utilisent le conservent
deleted-some-used =
    { $used ->
        [one] { $count } fichiers supprimés. Des posts en utilisent un et le conservent
       *[other] { $count } fichiers supprimés. Des posts en utilisent { $used } et les conservent
    }
chosen =
    { $count ->
        [one] { $count } fichier sélectionné
       *[other] { $count } fichiers sélectionnés
    }
put-in = Déplacer vers « { $folder } »
take-out = Retirer du dossier
moved-to-folder =
    { $count ->
        [one] { $count } fichier déplacé vers « { $folder } »
       *[other] { $count } fichiers déplacés vers « { $folder } »
    }
add-tag = Ajouter un tag
tagged =
    { $count ->
        [one] Tag « { $tag } » ajouté à { $count } fichier
       *[other] Tag « { $tag } » ajouté à { $count } fichiers
    }
delete-count =
    { $count ->
        [one] Supprimer { $count } fichier
       *[other] Supprimer { $count } fichiers
    }
add = Ajouter des fichiers
add-count =
    { $count ->
        [0] Ajouter
        [one] Ajouter { $count } fichier
       *[other] Ajouter { $count } fichiers
    }
drop-here = Déposez vos fichiers ici
drop-or-choose = Déposez ici des images et des vidéos, collez des images ou choisissez des fichiers.
what-happens = Les images (JPEG, PNG, WebP, GIF, HEIC ou AVIF, 30 Mo max.) sont redressées et redimensionnées pour les réseaux. Les vidéos (MP4, MOV, WebM ou Matroska, 1 Go max.) ne sont pas réencodées. La localisation et les métadonnées sont supprimées.
choose-files = Choisir des fichiers
more-files = Autres fichiers
too-many =
    { $count ->
        [one] { $count } fichier ignoré : vous pouvez en ajouter 1 000 à la fois.
       *[other] { $count } fichiers ignorés : vous pouvez en ajouter 1 000 à la fois.
    }
files-to-add = Fichiers à ajouter
keep-all = Garder les métadonnées de tous les fichiers
keep-hint = L’appareil, la date et le lieu de prise de vue restent dans le fichier et sont publiés avec lui.
keep-short = Garder les métadonnées
keep-of = Garder les métadonnées du fichier { $name }
keeps = Garde ses métadonnées et sa localisation
leave-out = Ignorer { $name }
adding = { $done } sur { $all }
reading = Lecture, { $percent } %
storing = Vérification et enregistrement…
was-added = Ajouté
first-only = Ajouté. Pour ce type d’animation, seule la première image est conservée
known = Déjà dans la médiathèque sous le nom « { $name } »
left-out = Ignoré
added =
    { $count ->
        [one] { $count } fichier ajouté à la médiathèque
       *[other] { $count } fichiers ajoutés à la médiathèque
    }
sum-added =
    { $count ->
        [one] { $count } ajouté
       *[other] { $count } ajoutés
    }
sum-known = { $count } déjà dans la médiathèque
sum-not =
    { $count ->
        [one] { $count } non ajouté
       *[other] { $count } non ajoutés
    }
from-library-hint = Choisir des fichiers dans la médiathèque
pick = Fichiers de la médiathèque
pick-hint = Le texte alternatif de chaque fichier est inclus.
pick-empty = La médiathèque est vide. Les images ajoutées à vos posts y apparaîtront aussi.
insert =
    { $count ->
        [0] Insérer
        [one] Insérer { $count } fichier
       *[other] Insérer { $count } fichiers
    }
removed-from-folder =
    { $count ->
        [one] { $count } fichier retiré du dossier
       *[other] { $count } fichiers retirés du dossier
    }
size-bytes = { $size } o
size-kilobytes = { $size } ko
size-megabytes = { $size } Mo
frame-rate = { $rate } i/s
unknown-video-codec = codec vidéo inconnu
audio-codec = audio : { $codec }
unknown-audio-codec = audio : codec inconnu
no-audio = sans son
