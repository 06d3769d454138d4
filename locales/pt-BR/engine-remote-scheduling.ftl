this-computer = Este computador
other-computer = Outro computador
manual = Manual
by-this-computer = Este computador faz o envio, então o Sendoff precisa estar aberto.
by-other-computer = O computador que conectou esta conta faz o envio, então o Sendoff precisa estar aberto nele.
by-publisher = { $name } faz o envio, mesmo com este computador desligado.
by-manual = A publicação é manual, após um lembrete do Sendoff.
by-scheduler = O { $scheduler } faz o envio, mesmo com este computador desligado.
in-sample = Com uma conta real, o { $scheduler } faria o envio, mesmo com este computador desligado.
not-yet = Ainda não foi repassado ao { $scheduler }.
has-replies = O { $scheduler } não agenda threads, respostas nem primeiros comentários.
unsupported = O { $scheduler } não pode agendá-lo: o servidor, uma opção ou um arquivo não é compatível.
too-soon = O repasse ao { $scheduler } exige pelo menos { $minutes } minutos de antecedência.
too-far = Será repassado ao { $scheduler } { $days } dias antes da data.
declined = O { $scheduler } não o aceitou: { $detail }
no-bucket = Para repassar posts com arquivos ao { $scheduler }, adicione um bucket S3 em Configurações.
not-ready = Será repassado ao { $scheduler } quando estiver pronto para sair.
unconfirmed = O { $scheduler } não confirmou o recebimento deste post. Mantenha o Sendoff aberto até a confirmação.
awaiting-link = O { $scheduler } já deveria tê-lo enviado. O Sendoff ainda não recebeu o link.
outdated = O { $scheduler } ainda tem a versão antiga. Ela sairá no horário original, a menos que o Sendoff consiga retirá-la ou você a exclua por lá.
outdated-elsewhere = O { $scheduler } ainda tem a versão antiga. Ela sairá no horário original, a menos que o computador que publica nesta conta a retire ou você a exclua no { $scheduler }.
outdated-past = A versão antiga não foi retirada a tempo. O { $scheduler } provavelmente a publicou.
withdrawing = O Sendoff está retirando este post do agendador. Até a confirmação, o { $scheduler } ainda pode publicá-lo.
overdue = O { $scheduler } não confirmou a publicação deste post. Confira por lá.
overdue-title = Um post pode não ter sido publicado
not-withdrawn-title = Um post não foi retirado do agendador
old-published-title = Uma versão antiga foi publicada
old-published = O { $scheduler } publicou o post antes que o Sendoff pudesse retirá-lo. Você pode tirá-lo do ar.
published-early-title = Um post saiu antes da hora
published-early = O { $scheduler } ignorou o horário agendado. O próprio Sendoff enviará os outros posts desta conta.
untraceable = O Sendoff repassou o post e não sabe o que houve com ele. Confira também os posts agendados por lá.
no-scheduler = Esta conta não tem um agendador ao qual o Sendoff possa repassar posts.
server-too-old = O servidor da equipe precisa ser atualizado para permitir o repasse de posts.
still-has-posts =
    { $count ->
        [1] O { $scheduler } ainda tem um post desta conta. O Sendoff parou os repasses e está fazendo a retirada. Tente de novo depois.
       *[other] O { $scheduler } ainda tem { $count } posts desta conta. O Sendoff parou os repasses e está fazendo a retirada. Tente de novo depois.
    }
log-begin = Liberação e conta verificadas; repassando o post ao agendador.
log-accepted = O agendador recebeu o post.
log-not-sent = Não foi possível repassar o post. O Sendoff vai tentar de novo.
log-declined = O agendador não aceitou o post, então o Sendoff vai enviá-lo.
log-withdraw = Retirando o post do agendador.
log-withdrawn = Retirado do agendador.
log-published = O agendador publicou o post.
log-failed = O post foi aceito, mas a publicação falhou.
log-absent = Agendador verificado: o post não está agendado nem publicado.
log-abandoned = Você escolheu verificar o agendador por conta própria.
