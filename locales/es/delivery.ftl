late = Con retraso
late-note = las atrasadas salen cada cinco minutos en cada cuenta
late-why = Esta publicación lleva retraso y aún no ha salido. Las atrasadas salen cada cinco minutos en cada cuenta.
retrying-until = Sendoff seguirá intentándolo hasta: { $time }.
send-now = Enviar ahora
sending-now = Enviando
server-says = Motivo: { $words }
account-refused = { $host } rechaza esta cuenta: «{ $words }». No se publicará nada hasta que se resuelva. Abre la cuenta en el navegador para ver por qué. Sendoff seguirá comprobándolo.
browser-sign-in-ends = Bluesky cierra este tipo de sesión a los 14 días y tendrás que reconectar la cuenta. Para programar a más largo plazo, usa una contraseña de aplicación.
sign-in-ends-first = La sesión de { $handle } termina el { $when }, antes de esta publicación. Reconecta la cuenta a tiempo o no saldrá.
email-unverified = Bluesky no aceptará videos de { $handle } hasta que se verifique su correo en la app de Bluesky.

similar-one = Sendoff encontró una publicación parecida. ¿Es esta?
similar-several = Sendoff encontró publicaciones parecidas. ¿Es alguna de ellas?
similar-is-it = Es esta
similar-send-anyway = No es esta, enviar igualmente
similar-send-despite-all = Ninguna, enviar igualmente
similar-no-text = (Sin texto)
