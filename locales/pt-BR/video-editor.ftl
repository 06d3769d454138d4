edit = Editar vídeo
edit-number = Editar o vídeo { $number }
original-stays = O original continua na sua biblioteca.
save = Salvar vídeo
saved = “{ $name }” foi salvo.
edited = Vídeo editado.
saving = Salvando o vídeo
close-warning = Fechar sem salvar o vídeo? As legendas serão mantidas.
pause = Pausar
playhead = Posição de reprodução
start = Início
end = Fim
length = Duração: { $time }
shape = Formato
original = Original
frame = Posição do enquadramento
frame-hint = Arraste o enquadramento ou mova-o com as setas.

subtitles = Legendas
no-subtitles-yet = Transcreva a fala neste computador, importe um arquivo SRT ou WebVTT ou digite as legendas.
choose-hint = Selecione frases para manter apenas elas.
transcribe = Transcrever
transcribing = Transcrevendo
language = Idioma falado
detect = Detectar idioma
import = Importar arquivo
replaced = As legendas foram substituídas.
page = Legendas exibidas
after-end =
    { $count ->
        [one] { $count } legenda começa depois do fim do vídeo e não será exibida.
       *[other] { $count } legendas começam depois do fim do vídeo e não serão exibidas.
    }
add = Adicionar uma frase na posição de reprodução
sentence = Frase { $number }
keep-sentence = Manter a frase { $number }
from-second = De (s)
to-second = Até (s)
burn = Gravar as legendas no vídeo
already-burned = Este vídeo já mostra as legendas. Para alterá-las, edite o original.
attach = Anexar um arquivo de legendas para { $networks }
save-file = Salvar um arquivo de legendas (SRT)
stale-file = O arquivo de legendas da publicação não vai corresponder ao vídeo cortado. Importe-o aqui e anexe-o de novo.

speech = Legendas a partir da fala
speech-hint = O whisper.cpp transcreve seus vídeos neste computador. Nada é enviado.
download-model = Baixar ({ $megabytes } MB)
needs-model = A transcrição precisa do modelo de fala. Ele é baixado uma única vez.
paths = Usar seu próprio programa ou modelo
program-path = Caminho do whisper-cli
model-path = Caminho de um modelo Whisper (ggml)

no-ffmpeg = Para editar e transcrever vídeos, é preciso o ffmpeg. Instale-o (Linux: o pacote ffmpeg; macOS: brew install ffmpeg; Windows: winget install ffmpeg) e tente de novo.
no-libass = Seu ffmpeg não desenha legendas. Instale uma versão com libass ou salve o vídeo sem gravá-las.
no-whisper = A transcrição precisa do whisper.cpp. Instale-o ou informe o caminho do whisper-cli em Configurações, em IA. Você também pode importar um arquivo SRT ou WebVTT.
no-speech-model = A transcrição precisa do modelo de fala. Baixe-o em Configurações, em IA.
whisper-failed = O whisper.cpp não conseguiu transcrever este vídeo. Verifique se há memória suficiente ou instale um whisper.cpp atual.
not-whisper = Informe o caminho completo de um programa chamado whisper-cli.
not-speech-model = Isto não é um modelo do whisper.cpp. Informe o caminho completo de um arquivo como ggml-small.bin.
unknown-language = O Whisper não conhece este idioma. Escolha outro ou deixe que ele o detecte.
no-audio = Este vídeo não tem som. Importe um arquivo SRT ou WebVTT ou digite as legendas.
no-speech = Nenhuma fala foi encontrada neste vídeo. Importe um arquivo SRT ou WebVTT ou digite as legendas.
too-long = O Sendoff transcreve vídeos de até duas horas. Corte este primeiro.
no-subtitles = Este vídeo ainda não tem legendas. Transcreva-o ou importe um arquivo SRT ou WebVTT.
unknown-sentence = Uma frase escolhida não está mais nas legendas. Escolha as frases de novo.
nothing-left = Não sobraria nada deste vídeo. Mova o início ou o fim, ou escolha outras frases.
many-parts = Um clipe pode ter até 100 partes separadas. Escolha menos frases, ou frases vizinhas.
not-downloaded = Este vídeo ainda não está neste computador. Verifique sua conexão e tente de novo.

videos = Vídeos
ffmpeg-path = Caminho do ffmpeg
ffmpeg-hint = O Sendoff usa o ffmpeg para vídeos e fotos HEIC. Deixe em branco para encontrá-lo automaticamente.
ffmpeg-checking = Verificando o ffmpeg…
ffmpeg-used = Usando o ffmpeg { $version } em { $path }
ffmpeg-gone = O ffmpeg não está mais neste caminho.
not-ffmpeg = Digite o caminho completo de um programa chamado ffmpeg que funcione.
no-encoder = Seu ffmpeg não tem um codificador H.264 que funcione, por isso não salva vídeos.
ffmpeg-incomplete = Falta ao seu ffmpeg um codec ou filtro de que este vídeo precisa.
install-full = Instale uma versão completa (Debian, Ubuntu: apt install ffmpeg; Fedora: ffmpeg do RPM Fusion; macOS: brew install ffmpeg-full; Windows: winget install Gyan.FFmpeg) ou digite o caminho dela em Configurações, em Avançado.
hdr-converted = O HDR foi convertido para cores padrão.
tracks-mixed = As faixas de áudio foram mixadas em uma só.
tracks-dropped = As faixas de áudio em outro idioma ou formato ficaram de fora.
dolby-vision = Este tipo de Dolby Vision não pode ser convertido, por isso as cores estão erradas. Exporte o original sem ele.
source-damaged = Parte do original está danificada. Assista ao novo vídeo antes de publicar.
sound-lost = O novo vídeo está sem som, embora o original tenha.
other-length = O novo vídeo não tem a duração esperada.
other-size = O novo vídeo não tem o tamanho esperado.
other-rate = O novo vídeo não tem a taxa de quadros esperada.
