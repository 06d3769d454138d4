title = Biblioteca
count =
    { $count ->
        [one] { $count } archivo
       *[other] { $count } archivos
    }
files = Archivos
inspector = Detalles del archivo
filter = Buscar archivos
folder = Carpeta
no-folder = Sin carpeta
choose-folder = Elige una carpeta
tag = Etiqueta
unused = Sin usar
videos = Videos
sorted = Ordenar por
sort-newest = Más recientes
sort-oldest = Más antiguos
sort-name = Nombre
sort-largest = Más grandes
sort-most-used = Más usados
empty = Guarda aquí tus imágenes y videos
empty-what = Añade, suelta o pega archivos aquí. Escribe el texto alternativo una sola vez, encuéntralos rápido y mira dónde se usa cada uno.
nothing-found = Ningún archivo coincide.
choose-one = Selecciona un archivo para ver sus detalles y dónde se usa.
uses =
    { $count ->
        [one] { $count } publicación
       *[other] { $count } publicaciones
    }
no-alt = sin texto alt.

alt = Texto alternativo
alt-hint = Se usa por defecto donde añadas este archivo. Puedes cambiarlo en cada publicación.
name = Nombre
fault-name = Un archivo necesita un nombre. Se conservó el anterior.
tags = Etiquetas
tags-hint = Sepáralas con comas.
frames = { " " }· { $frames } fotogramas
added-at = Añadido: { $when }
share = Crear enlace público
address = Enlace público
address-until = Cualquiera con el enlace puede descargar este archivo hasta que caduque ({ $time }). Úsalo para una red o tu teléfono.
has-place = Este archivo aún contiene datos de la cámara y de ubicación, que se publicarán con él.
used-in = Se usa en
used-nowhere = Aún no se usa en ninguna publicación.
deleted-unused =
    { $count ->
        [one] Se eliminó «{ $name }»
       *[other] Se eliminaron { $count } archivos
    }
deleted-used = Se eliminó «{ $name }». Las publicaciones que lo usan lo conservan
deleted-some-used =
    { $used ->
        [one] Se eliminaron { $count } archivos. Uno se usa en publicaciones, que lo conservan
       *[other] Se eliminaron { $count } archivos. { $used } se usan en publicaciones, que los conservan
    }

chosen =
    { $count ->
        [one] { $count } archivo seleccionado
       *[other] { $count } archivos seleccionados
    }
put-in = Mover a «{ $folder }»
take-out = Quitar de la carpeta
moved-to-folder =
    { $count ->
        [one] { $count } archivo movido a «{ $folder }»
       *[other] { $count } archivos movidos a «{ $folder }»
    }
add-tag = Añadir etiqueta
tagged =
    { $count ->
        [one] Se añadió la etiqueta «{ $tag }» a { $count } archivo
       *[other] Se añadió la etiqueta «{ $tag }» a { $count } archivos
    }
delete-count =
    { $count ->
        [one] Eliminar { $count } archivo
       *[other] Eliminar { $count } archivos
    }

add = Añadir archivos
add-count =
    { $count ->
        [0] Añadir
        [one] Añadir { $count } archivo
       *[other] Añadir { $count } archivos
    }
drop-here = Suelta aquí los archivos
drop-or-choose = Suelta aquí imágenes y videos, pega imágenes o elige archivos.
what-happens = Las imágenes (JPEG, PNG, WebP, GIF, HEIC o AVIF, hasta 30 MB) se orientan y se ajustan para las redes. Los videos (MP4, MOV, WebM o Matroska, hasta 1 GB) no se recodifican. Se eliminan los datos de ubicación y de la cámara.
choose-files = Elegir archivos
more-files = Más archivos
too-many =
    { $count ->
        [one] Se omitió { $count } archivo: puedes añadir hasta 1000 a la vez.
       *[other] Se omitieron { $count } archivos: puedes añadir hasta 1000 a la vez.
    }
files-to-add = Archivos por añadir
keep-all = Conservar los datos de la cámara en todos
keep-hint = Los datos de cámara, hora y ubicación se quedan en el archivo y se publican con él.
keep-short = Conservar datos de la cámara
keep-of = Conservar los datos de la cámara en { $name }
keeps = Conserva los datos de cámara y ubicación
leave-out = Omitir { $name }
adding = { $done } de { $all }
reading = Leyendo, { $percent } %
storing = Comprobando y guardando…
was-added = Añadido
first-only = Añadido. De este tipo de animación solo se conserva el primer fotograma
known = Ya está en la biblioteca como «{ $name }»
left-out = Omitido
added =
    { $count ->
        [one] { $count } archivo añadido a la biblioteca
       *[other] { $count } archivos añadidos a la biblioteca
    }
sum-added =
    { $count ->
        [one] { $count } añadido
       *[other] { $count } añadidos
    }
sum-known = { $count } ya en la biblioteca
sum-not = { $count } sin añadir

from-library-hint = Elegir archivos de la biblioteca
pick = Archivos de la biblioteca
pick-hint = Se incluye el texto alternativo de cada archivo.
pick-empty = La biblioteca está vacía. Las imágenes que añadas a las publicaciones también aparecen aquí.
insert =
    { $count ->
        [0] Insertar
        [one] Insertar { $count } archivo
       *[other] Insertar { $count } archivos
    }
removed-from-folder =
    { $count ->
        [one] Se quitó { $count } archivo de la carpeta
       *[other] Se quitaron { $count } archivos de la carpeta
    }

size-bytes = { $size } B
size-kilobytes = { $size } KB
size-megabytes = { $size } MB
frame-rate = { $rate } fps
unknown-video-codec = códec de video desconocido
audio-codec = audio: { $codec }
unknown-audio-codec = audio: códec desconocido
no-audio = sin audio
