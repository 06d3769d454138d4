wrong-key = O { $service } não aceitou esta chave de API. Copie-a de novo e confira se ela não expirou e se seu plano está ativo.
unreachable = O { $service } não está respondendo. Verifique a conexão e a URL, se você informou uma, e tente de novo.
out-of-quota = Esta chave esgotou a cota de solicitações no { $service }. Tente de novo mais tarde.
blocked = Esta não é uma URL https pública. Se você hospeda o { $service }, permita-o como servidor privado em Configurações.
wrong-url = O { $service } não foi encontrado nesta URL. Informe a que você abre no navegador.
choose-one = Escolha exatamente um canal para esta conta.
choose-listed = Escolha entre os canais que o { $service } lista para esta chave.
channel-disabled = O canal { $channel } está desconectado ou bloqueado no { $service }. Resolva por lá primeiro.
channel-unsupported = O Sendoff não pode publicar em { $channel } pelo { $service }.
other-name = Você escolheu “{ $new }”, mas esta conta se chama “{ $old }”. Se for a mesma, mude para publicação manual, renomeie e conecte de novo.
not-carried =
    { $count ->
        [1] O { $service } não pode publicar o post agendado “{ $first }” por causa de uma thread, um primeiro comentário, uma opção ou um arquivo. Edite ou desagende antes de mudar.
       *[other] O { $service } não pode publicar { $count } posts agendados, como “{ $first }”, por causa de uma thread, um primeiro comentário, uma opção ou um arquivo. Edite ou desagende antes de mudar.
    }
login-elsewhere = O login desta conta está no computador de um colega. Faça a mudança por lá.
still-sending = Um post está sendo enviado a esta conta. Aguarde a publicação antes de mudar.
single-posts-only = O Sendoff não envia threads nem primeiros comentários pelo { $service }.
no-media-host = O { $service } baixa os arquivos de uma URL pública. Adicione um bucket S3 em Configurações ou use um servidor de equipe com endereço https.
cannot-delete = O { $service } não exclui posts publicados. Exclua este no { $network }.
accepted = O { $service } aceitou o post e ainda não o publicou.
key-needed = Informe sua chave de API do { $service }.
