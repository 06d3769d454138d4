unauthenticated = Connectez-vous d’abord.
forbidden = Vous n’avez pas l’autorisation nécessaire.
not-found = Introuvable.
method-not-allowed = Cette URL n’accepte pas cette méthode.
conflict = Action impossible dans l’état actuel.
precondition-failed = Cet élément a changé depuis que vous l’avez lu.
malformed = La requête est mal formée.
too-large = La requête est trop volumineuse.
unsupported-media-type = Cette URL n’accepte pas ce type de contenu.
too-many-requests = Trop de tentatives. Patientez un instant, puis réessayez.
busy = Le serveur est occupé. Réessayez dans un instant.
timeout = La requête a pris trop de temps.
internal = Une erreur s’est produite sur le serveur.
invalid-request = Cette demande de connexion n’est pas valide.
invalid-grant = Cette connexion n’est plus valide.
sign-in-over = Cette connexion a expiré. Recommencez.
weak-password = Ce mot de passe est trop facile à deviner.
no-password = Cette personne se connecte sans mot de passe.
factor-needed = Confirmez avec votre second facteur.
factor-required = Cette organisation exige un second facteur. Configurez-le dans votre compte, puis réessayez.
session-too-old = Cette organisation limite la durée des sessions. Reconnectez-vous.
sso-required = Cette organisation exige l’authentification unique. Identifiez-vous dans Paramètres > Équipe > Authentification unique.
plan-limit = Le forfait de votre organisation ne le permet pas.
plan-limit-detail = Le forfait de votre organisation ne le permet pas. Un propriétaire peut consulter les limites dans Équipe → Forfait et utilisation.
storage-full = Votre organisation n’a pas assez de stockage pour ce fichier.
wrong-content = Le contenu ne correspond pas à ce qui a été déclaré.
provider-refused = Votre fournisseur n’a pas confirmé votre identité.
failed-title = L’opération a échoué
wait-title = Un instant
not-found-title = Page introuvable
error-title = Une erreur s’est produite
retry-in =
    { $seconds ->
        [one] Réessayez dans { $seconds } seconde.
       *[other] Réessayez dans { $seconds } secondes.
    }
wrong-password = Le mot de passe est incorrect.
