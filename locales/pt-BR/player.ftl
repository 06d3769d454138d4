play = Reproduzir vídeo
video = Vídeo
loading = Carregando…
converting = Preparando a prévia…
reduced = Prévia em qualidade reduzida, até { $seconds } segundos
unsupported = Este computador não reproduz este vídeo. Isso não afeta a publicação.
needs-ffmpeg = Instale o ffmpeg para ver a prévia de vídeos deste tamanho ou formato. A publicação funciona sem ele.
missing = Este vídeo ainda não está neste computador.
