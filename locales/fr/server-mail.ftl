footer = Sendoff sur { $server }
register-subject =
    { $branded ->
        [true] Votre code de vérification
       *[false] Votre code de vérification Sendoff
    }
register = Saisissez ce code pour finaliser la création de votre compte :
register-advice = Le code est valable 30 minutes. Si cette inscription ne vient pas de vous, ignorez cet e-mail : aucun compte ne sera créé.
registered-subject =
    { $branded ->
        [true] Vous avez déjà un compte
       *[false] Vous avez déjà un compte Sendoff
    }
registered = Quelqu’un, peut-être vous, a voulu créer un compte avec cette adresse. Vous en avez déjà un : connectez-vous, ou choisissez « Mot de passe oublié ? » sur la page de connexion.
registered-advice = Si ce n’était pas vous, ignorez cet e-mail. Votre compte est inchangé.
reset-subject =
    { $branded ->
        [true] Code de réinitialisation de votre mot de passe
       *[false] Code de réinitialisation de votre mot de passe Sendoff
    }
reset = Saisissez ce code pour réinitialiser votre mot de passe :
reset-advice = Le code est valable 30 minutes. Ne le communiquez à personne. Si vous ne l’avez pas demandé, ignorez cet e-mail : votre mot de passe ne changera pas.
invitation-subject =
    { $branded ->
        [true] Invitation à rejoindre une organisation
       *[false] Invitation à rejoindre une organisation sur Sendoff
    }
invitation-from = { $inviter } vous invite à rejoindre « { $organisation } » sur Sendoff. { invitation-steps }
invitation = Une équipe vous invite à la rejoindre sur Sendoff. { invitation-steps }
invitation-steps = Ouvrez ce lien sur votre téléphone ou votre ordinateur :
invitation-for-anyone = Ce lien à usage unique est valable une semaine. Quiconque le détient peut l’utiliser : ne le partagez pas. Si vous n’attendiez pas cet e-mail, ignorez-le.
invitation-for-you = Le lien est valable une semaine, pour cette adresse uniquement. Si vous n’attendiez pas cet e-mail, ignorez-le.
review-subject = Des posts attendent votre approbation
review = Une équipe vous demande de relire des posts. Chaque lien en ouvre un :
review-advice = Aucun compte n’est nécessaire. Nous enverrons un code à cette adresse pour confirmer votre identité. Les liens sont valables deux semaines. Si vous n’attendiez pas cet e-mail, ignorez-le.
reminder-subject = Rappel : des posts attendent votre approbation
reminder = Ces posts attendent toujours votre approbation, et l’échéance approche. Chaque lien en ouvre un :
reminder-advice = Aucun compte n’est nécessaire. Si vous n’attendiez pas cet e-mail, ignorez-le.
report-subject = Votre rapport réseaux sociaux
report = Vous trouverez votre rapport réseaux sociaux en pièce jointe.
report-advice = Une organisation avec laquelle vous travaillez l’envoie automatiquement. Contactez-la pour ne plus le recevoir.
guest-code-subject = Votre code pour relire un post
guest-code = Saisissez ce code sur la page de relecture :
guest-code-advice = Le code est valable 30 minutes. Si vous n’avez pas ouvert de page de relecture, quelqu’un d’autre détient votre lien. Ne communiquez pas ce code.
password-changed-subject =
    { $branded ->
        [true] Votre mot de passe a été modifié
       *[false] Votre mot de passe Sendoff a été modifié
    }
password-changed = Votre mot de passe a été modifié, et vos autres appareils ont été déconnectés.
not-you = Si ce n’était pas vous, choisissez sans attendre « Mot de passe oublié ? » sur la page de connexion.
factor-on-subject =
    { $branded ->
        [true] Second facteur activé sur votre compte
       *[false] Second facteur activé sur votre compte Sendoff
    }
factor-on = La connexion exige désormais une clé d’accès ou un code de votre application d’authentification. Vos autres appareils ont été déconnectés.
factor-off-subject =
    { $branded ->
        [true] Second facteur désactivé sur votre compte
       *[false] Second facteur désactivé sur votre compte Sendoff
    }
factor-off = Votre mot de passe suffit désormais pour vous connecter. Vos autres appareils ont été déconnectés.
factors-changed-subject =
    { $branded ->
        [true] Seconds facteurs modifiés sur votre compte
       *[false] Seconds facteurs modifiés sur votre compte Sendoff
    }
factors-changed = Une clé d’accès ou une application d’authentification a été ajoutée ou supprimée, ou de nouveaux codes de récupération ont été créés. Vos autres appareils ont été déconnectés.
codes-renewed-subject =
    { $branded ->
        [true] Votre compte a de nouveaux codes de récupération
       *[false] Votre compte Sendoff a de nouveaux codes de récupération
    }
codes-renewed = Votre dernier code de récupération a servi : de nouveaux codes ont été créés. Gardez-les ailleurs que sur vos appareils.
guessing-subject =
    { $branded ->
        [true] Quelqu’un tente de deviner vos codes
       *[false] Quelqu’un tente de deviner vos codes Sendoff
    }
guessing = Une personne connaissant votre mot de passe a saisi plusieurs codes erronés. Les codes d’authentification sont bloqués jusqu’à ce que vous vous connectiez avec une clé d’accès ou un code de récupération.
guessing-advice = Si ce n’était pas vous, choisissez sans attendre « Mot de passe oublié ? » sur la page de connexion. La réinitialisation du mot de passe débloque vos codes.
deletion-subject = Une de vos organisations sera supprimée dans 30 jours
deletion = Un propriétaire a demandé la suppression d’une organisation qui vous appartient. Dans 30 jours, ses posts, ses fichiers et son journal d’audit seront définitivement supprimés.
deletion-advice = Pour la conserver ou l’exporter, ouvrez-la dans l’application, puis allez dans Paramètres → Équipe → Confidentialité.
session-ended-subject = Un de vos appareils a été déconnecté de Sendoff
session-ended = Une de vos sessions semblait avoir été copiée : nous y avons mis fin. Cela peut arriver quand un ordinateur est restauré à partir d’une sauvegarde.
session-ended-advice = Reconnectez-vous sur cet appareil. Si vous ignorez la cause de l’incident, changez de mot de passe.
branded-invitation = { $inviter } vous invite à rejoindre « { $organisation } ». Ouvrez ce lien sur votre téléphone ou votre ordinateur :
