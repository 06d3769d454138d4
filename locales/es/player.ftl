play = Reproducir video
video = Video
loading = Cargando…
converting = Preparando la vista previa…
reduced = Vista previa en menor calidad, hasta { $seconds } segundos
unsupported = Este dispositivo no puede reproducir el video. Eso no afecta a su publicación.
needs-ffmpeg = Instala ffmpeg para previsualizar un video de este tamaño o formato. Puedes publicar sin él.
missing = Este video aún no está en este dispositivo.
