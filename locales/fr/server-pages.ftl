back = Retour
confirm = Confirmer
proceed = Continuer
open-sendoff =
    { $branded ->
        [true] Ouvrir l’application
       *[false] Ouvrir Sendoff
    }
close = Vous pouvez fermer cette page.
close-and-return = Vous pouvez fermer cette page et revenir à l’application.
code-label = Code reçu par e-mail
code-sent = Nous vous avons envoyé un code par e-mail. Saisissez-le ci-dessous.
wrong-code = Ce code est incorrect ou a expiré. Un code est valable 30 minutes, pour cinq essais. Revenez en arrière pour en obtenir un autre.
join-title = Rejoindre une organisation
join-invited = Une organisation vous invite sur { $server }.
join-copy-code =
    { $branded ->
        [true] L’application ne s’ouvre pas ? Demandez à votre équipe comment l’installer, ou copiez ce code et choisissez « Rejoindre une organisation » dans l’application :
       *[false] Sendoff ne s’ouvre pas ? Installez-le d’abord, ou copiez ce code et choisissez « Rejoindre une organisation » dans Sendoff :
    }
join-copy-link = Copiez le lien de l’e-mail, puis choisissez « Rejoindre une organisation » dans l’application.
connect-title = Connectez votre compte
connect-copy-url = Sendoff ne s’ouvre pas ? Copiez l’URL de cette page dans la barre d’adresse et collez-la dans Sendoff.
connect-start = Cette page finalise la connexion d’un compte social. Commencez dans Sendoff, sous Comptes.
paid-title = Merci
paid = Votre nouveau forfait apparaîtra dans Sendoff dès que Stripe aura confirmé le paiement.
billing-title = Retour à Sendoff
billing = Toute modification de votre abonnement apparaîtra sous peu dans Sendoff.
source = Code source
licence = Ce service utilise Sendoff { $version }, un logiciel libre sous licence GNU Affero General Public License, version 3 ou ultérieure, fourni sans aucune garantie.
get-source = Obtenir le code source
ask-for-source = Demandez une copie du code source à l’exploitant de ce serveur.
