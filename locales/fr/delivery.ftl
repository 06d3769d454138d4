late = En retard
late-note = sur chaque compte, les posts en retard partent à cinq minutes d’intervalle
late-why = Ce post n’est pas encore parti. Sur chaque compte, les posts en retard partent à cinq minutes d’intervalle.
retrying-until = Sendoff réessaie jusqu’à { $time }.
send-now = Envoyer maintenant
sending-now = Envoi en cours
server-says = Motif : { $words }
account-refused = { $host } refuse ce compte : « { $words } ». Rien n’est publié tant que le problème persiste. Ouvrez le compte dans votre navigateur pour en voir la cause. Sendoff continue de vérifier.
browser-sign-in-ends = Bluesky met fin à ce type de connexion après 14 jours : il faudra alors vous reconnecter. Pour programmer au-delà, utilisez un mot de passe d’application.
sign-in-ends-first = La connexion du compte { $handle } expire le { $when }, avant ce post. Reconnectez-le à temps, sinon le post ne partira pas.
email-unverified = Bluesky refuse les vidéos du compte { $handle } tant que son adresse e-mail n’est pas confirmée dans l’application Bluesky.

similar-one = Sendoff a trouvé un post similaire. Est-ce le bon ?
similar-several = Sendoff a trouvé des posts similaires. L’un d’eux est-il le bon ?
similar-is-it = C’est le bon
similar-send-anyway = Non, envoyer quand même
similar-send-despite-all = Aucun, envoyer quand même
similar-no-text = (Aucun texte)
