title = Importar do { $service }
introduction = Copie seus posts agendados e rascunhos do { $service }. Você verá uma prévia antes.
key-hint = Usada só nesta importação e não fica salva.
key-known = Deixe em branco para usar a chave das contas conectadas.
show-posts = Ver posts
nothing = Não há posts agendados nem rascunhos no { $service }.
originals-stay = Tudo é importado como rascunho. O { $service } continuará publicando os originais agendados até você excluí-los por lá.
what-comes = O título de cada rascunho mostra o horário original. Opções da rede, como story, visibilidade ou pasta do Pinterest, não são importadas: defina-as de novo.
no-account = Ainda sem conta
account-for = Conta para { $channel }
already-imported = Já importado
sent-by-sendoff = Agendado pelo Sendoff
empty = Vazio
too-long = Longo demais
file-failed = Falha ao carregar um arquivo
text-only = Podem faltar arquivos e respostas
recurring = Recorrente
files =
    { $count ->
        [1] { $count } arquivo
       *[other] { $count } arquivos
    }
go =
    { $count ->
        [1] Importar { $count } rascunho
       *[other] Importar { $count } rascunhos
    }
imported =
    { $count ->
        [1] { $count } rascunho importado com a etiqueta “{ $service }”.
       *[other] { $count } rascunhos importados com a etiqueta “{ $service }”.
    }
still-scheduled =
    { $count ->
        [1] { $count } original continua agendado no { $service }. Exclua-o por lá antes de agendar o rascunho, para não publicar duas vezes.
       *[other] { $count } originais continuam agendados no { $service }. Exclua-os por lá antes de agendar os rascunhos, para não publicar duas vezes.
    }
not-imported = Não importados
without-files = Importar sem os arquivos que falharam
