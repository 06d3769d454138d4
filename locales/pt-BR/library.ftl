title = Biblioteca
count =
    { $count ->
        [1] { $count } arquivo
       *[other] { $count } arquivos
    }
files = Arquivos
inspector = Detalhes do arquivo
filter = Buscar na biblioteca
folder = Pasta
no-folder = Sem pasta
choose-folder = Escolha uma pasta
tag = Tag
unused = Sem uso
videos = Vídeos
sorted = Ordenar por
sort-newest = Mais recentes
sort-oldest = Mais antigos
sort-name = Nome
sort-largest = Maiores
sort-most-used = Mais usados
empty = Guarde suas imagens e vídeos aqui
empty-what = Adicione, solte ou cole arquivos aqui. Escreva o texto alternativo uma vez só, encontre tudo rápido e veja onde cada arquivo é usado.
nothing-found = Nenhum arquivo encontrado.
choose-one = Selecione um arquivo para ver os detalhes e onde ele é usado.
uses =
    { $count ->
        [1] { $count } post
       *[other] { $count } posts
    }
no-alt = sem texto alt
alt = Texto alternativo
alt-hint = Usado por padrão sempre que você adiciona este arquivo. Pode ser alterado em cada post.
name = Nome
fault-name = O arquivo precisa de um nome. O anterior foi mantido.
tags = Tags
tags-hint = Separe com vírgulas.
frames = { " " }· { $frames } quadros
added-at = Adicionado: { $when }
share = Criar link público
address = Link público
address-until = Qualquer pessoa com o link pode baixar este arquivo até { $time }. Use em uma rede ou no celular.
has-place = Este arquivo ainda contém dados da câmera e de localização, que serão publicados com ele.
used-in = Usado em
used-nowhere = Ainda não foi usado em nenhum post.
deleted-unused =
    { $count ->
        [1] Arquivo “{ $name }” excluído
       *[other] { $count } arquivos excluídos
    }
deleted-used = Arquivo “{ $name }” excluído. Ele continua nos posts que o usam
deleted-some-used =
    { $used ->
        [1] { $count } arquivos excluídos. Um continua nos posts que o usam
       *[other] { $count } arquivos excluídos. { $used } continuam nos posts que os usam
    }
chosen =
    { $count ->
        [1] { $count } arquivo selecionado
       *[other] { $count } arquivos selecionados
    }
put-in = Mover para “{ $folder }”
take-out = Remover da pasta
moved-to-folder =
    { $count ->
        [1] { $count } arquivo movido para “{ $folder }”
       *[other] { $count } arquivos movidos para “{ $folder }”
    }
add-tag = Adicionar tag
tagged =
    { $count ->
        [1] Tag “{ $tag }” adicionada a { $count } arquivo
       *[other] Tag “{ $tag }” adicionada a { $count } arquivos
    }
delete-count =
    { $count ->
        [1] Excluir { $count } arquivo
       *[other] Excluir { $count } arquivos
    }
add = Adicionar arquivos
add-count =
    { $count ->
        [0] Adicionar
        [1] Adicionar { $count } arquivo
       *[other] Adicionar { $count } arquivos
    }
drop-here = Solte arquivos aqui
drop-or-choose = Solte imagens e vídeos aqui, cole imagens ou escolha arquivos.
what-happens = Imagens (JPEG, PNG, WebP, GIF, HEIC ou AVIF, até 30 MB) têm a orientação corrigida e são redimensionadas para as redes. Vídeos (MP4, MOV, WebM ou Matroska, até 1 GB) não são convertidos. Os dados de localização e da câmera são removidos.
choose-files = Escolher arquivos
more-files = Mais arquivos
too-many =
    { $count ->
        [1] { $count } arquivo ignorado: o limite é de 1.000 por vez.
       *[other] { $count } arquivos ignorados: o limite é de 1.000 por vez.
    }
files-to-add = Arquivos a adicionar
keep-all = Manter dados da câmera em todos os arquivos
keep-hint = Os dados de câmera, hora e localização ficam no arquivo e são publicados com ele.
keep-short = Manter dados da câmera
keep-of = Manter dados da câmera em { $name }
keeps = Mantém dados da câmera e de localização
leave-out = Ignorar { $name }
adding = { $done } de { $all }
reading = Lendo, { $percent }%
storing = Verificando e salvando…
was-added = Adicionado
first-only = Adicionado. Neste tipo de animação, só o primeiro quadro é mantido
known = Já está na biblioteca como “{ $name }”
left-out = Ignorado
added =
    { $count ->
        [1] { $count } arquivo adicionado à biblioteca
       *[other] { $count } arquivos adicionados à biblioteca
    }
sum-added =
    { $count ->
        [1] { $count } adicionado
       *[other] { $count } adicionados
    }
sum-known = { $count } já na biblioteca
sum-not =
    { $count ->
        [1] { $count } não adicionado
       *[other] { $count } não adicionados
    }
from-library-hint = Escolher arquivos da biblioteca
pick = Arquivos da biblioteca
pick-hint = O texto alternativo de cada arquivo vai junto.
pick-empty = A biblioteca está vazia. As imagens que você adiciona aos posts também aparecem aqui.
insert =
    { $count ->
        [0] Inserir
        [1] Inserir { $count } arquivo
       *[other] Inserir { $count } arquivos
    }
removed-from-folder =
    { $count ->
        [1] { $count } arquivo removido da pasta
       *[other] { $count } arquivos removidos da pasta
    }
size-bytes = { $size } B
size-kilobytes = { $size } KB
size-megabytes = { $size } MB
frame-rate = { $rate } fps
unknown-video-codec = codec de vídeo desconhecido
audio-codec = áudio: { $codec }
unknown-audio-codec = áudio: codec desconhecido
no-audio = sem áudio
