late = Em atraso
late-note = posts atrasados saem a cada cinco minutos em cada conta
late-why = Este post está atrasado e ainda não saiu. Posts atrasados saem a cada cinco minutos em cada conta.
retrying-until = O Sendoff continua tentando até { $time }.
send-now = Enviar agora
sending-now = Enviando agora
server-says = Motivo: { $words }
account-refused = { $host } recusa esta conta: “{ $words }”. Nada será publicado até isso ser resolvido. Abra a conta no navegador para ver o motivo. O Sendoff continua verificando.
browser-sign-in-ends = O Bluesky encerra este tipo de login após 14 dias, e aí é preciso reconectar. Para agendar com mais antecedência, use uma senha de app.
sign-in-ends-first = O login de { $handle } vale até { $when }, antes do horário deste post. Reconecte a tempo, ou ele não será publicado.
email-unverified = O Bluesky só aceitará vídeos de { $handle } depois que o e-mail for verificado no app do Bluesky.

similar-one = O Sendoff encontrou um post parecido. É este?
similar-several = O Sendoff encontrou posts parecidos. É algum deles?
similar-is-it = É este
similar-send-anyway = Não é este, enviar mesmo assim
similar-send-despite-all = Nenhum deles, enviar mesmo assim
similar-no-text = (Sem texto)
