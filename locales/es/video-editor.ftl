edit = Editar video
edit-number = Editar el video { $number }
original-stays = El original se queda en tu biblioteca.
save = Guardar video
saved = Se guardó «{ $name }».
edited = Video editado.
saving = Guardando el video
close-warning = ¿Cerrar sin guardar el video? Los subtítulos se conservan.
pause = Pausar
playhead = Posición de reproducción
start = Inicio
end = Fin
length = Duración: { $time }
shape = Formato
original = Original
frame = Posición del encuadre
frame-hint = Arrastra el encuadre o muévelo con las flechas.

subtitles = Subtítulos
no-subtitles-yet = Transcribe la voz en este dispositivo, importa un archivo SRT o WebVTT, o escribe los subtítulos.
choose-hint = Selecciona frases para conservar solo esas.
transcribe = Transcribir
transcribing = Transcribiendo
language = Idioma hablado
detect = Detectar idioma
import = Importar archivo
replaced = Se reemplazaron los subtítulos.
page = Subtítulos mostrados
after-end =
    { $count ->
        [one] { $count } subtítulo empieza después del final del video y no se mostrará.
       *[other] { $count } subtítulos empiezan después del final del video y no se mostrarán.
    }
add = Añadir una frase en la posición de reproducción
sentence = Frase { $number }
keep-sentence = Conservar la frase { $number }
from-second = Desde (s)
to-second = Hasta (s)
burn = Incrustar los subtítulos en el video
already-burned = Este video ya muestra sus subtítulos. Para cambiarlos, edita el original.
attach = Adjuntar un archivo de subtítulos para { $networks }
save-file = Guardar un archivo de subtítulos (SRT)
stale-file = El archivo de subtítulos de la publicación no coincidirá con el video recortado. Impórtalo aquí y vuelve a adjuntarlo.

speech = Subtítulos a partir de la voz
speech-hint = whisper.cpp transcribe tus videos en este dispositivo. No se sube nada.
download-model = Descargar ({ $megabytes } MB)
needs-model = Para transcribir hace falta el modelo de voz. Se descarga una sola vez.
paths = Usar tu propio programa o modelo
program-path = Ruta de whisper-cli
model-path = Ruta de un modelo Whisper (ggml)

no-ffmpeg = Para editar y transcribir videos hace falta ffmpeg. Instálalo (Linux: el paquete ffmpeg; macOS: brew install ffmpeg; Windows: winget install ffmpeg) y vuelve a intentarlo.
no-libass = Tu ffmpeg no puede dibujar subtítulos. Instala una versión con libass o guarda el video sin incrustarlos.
no-whisper = Para transcribir hace falta whisper.cpp. Instálalo o indica la ruta de whisper-cli en Ajustes, en IA. También puedes importar un archivo SRT o WebVTT.
no-speech-model = Para transcribir hace falta el modelo de voz. Descárgalo en Ajustes, en IA.
whisper-failed = whisper.cpp no pudo transcribir este video. Comprueba que haya memoria suficiente o instala un whisper.cpp actual.
not-whisper = Indica la ruta completa de un programa llamado whisper-cli.
not-speech-model = Esto no es un modelo de whisper.cpp. Indica la ruta completa de un archivo como ggml-small.bin.
unknown-language = Whisper no conoce este idioma. Elige otro o deja que lo detecte.
no-audio = Este video no tiene sonido. Importa un archivo SRT o WebVTT, o escribe los subtítulos.
no-speech = No se encontró voz en este video. Importa un archivo SRT o WebVTT, o escribe los subtítulos.
too-long = Sendoff transcribe videos de hasta dos horas. Recorta este primero.
no-subtitles = Este video aún no tiene subtítulos. Transcríbelo o importa un archivo SRT o WebVTT.
unknown-sentence = Una frase elegida ya no está en los subtítulos. Vuelve a elegir las frases.
nothing-left = No quedaría nada de este video. Mueve el inicio o el fin, o elige otras frases.
many-parts = Un clip puede tener hasta 100 partes separadas. Elige menos frases, o frases contiguas.
not-downloaded = Este video aún no está en este dispositivo. Comprueba tu conexión y vuelve a intentarlo.

videos = Videos
ffmpeg-path = Ruta de ffmpeg
ffmpeg-hint = Sendoff usa ffmpeg para los videos y las fotos HEIC. Deja el campo vacío para buscarlo automáticamente.
ffmpeg-checking = Comprobando ffmpeg…
ffmpeg-used = Se usa ffmpeg { $version } en { $path }
ffmpeg-gone = ffmpeg ya no está en esta ruta.
not-ffmpeg = Escribe la ruta completa de un programa llamado ffmpeg que funcione.
no-encoder = Tu ffmpeg no tiene un codificador H.264 que funcione, así que no puede guardar videos.
ffmpeg-incomplete = A tu ffmpeg le falta un códec o filtro que este video necesita.
install-full = Instala una versión completa (Debian, Ubuntu: apt install ffmpeg; Fedora: ffmpeg de RPM Fusion; macOS: brew install ffmpeg-full; Windows: winget install Gyan.FFmpeg) o escribe su ruta en Ajustes, en Avanzado.
hdr-converted = El HDR se convirtió a colores estándar.
tracks-mixed = Las pistas de audio se mezclaron en una.
tracks-dropped = Se omitieron las pistas de audio en otro idioma o formato.
dolby-vision = Este tipo de Dolby Vision no se puede convertir, así que los colores son incorrectos. Exporta el original sin él.
source-damaged = Parte del original está dañada. Revisa el nuevo video antes de publicarlo.
sound-lost = El nuevo video no tiene sonido, aunque el original sí.
other-length = El nuevo video no tiene la duración esperada.
other-size = El nuevo video no tiene el tamaño esperado.
other-rate = El nuevo video no tiene la frecuencia de fotogramas esperada.
