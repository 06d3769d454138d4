this-computer = Cet ordinateur
other-computer = Un autre ordinateur
manual = Manuel
by-this-computer = Cet ordinateur l’envoie : Sendoff doit être ouvert.
by-other-computer = L’ordinateur qui a connecté ce compte l’envoie : Sendoff doit y être ouvert.
by-publisher = { $name } l’envoie, même si cet ordinateur est éteint.
by-manual = Il se publie manuellement, après un rappel de Sendoff.
by-scheduler = { $scheduler } l’envoie, même si cet ordinateur est éteint.
in-sample = Avec un vrai compte, { $scheduler } l’enverrait, même si cet ordinateur était éteint.
not-yet = Il n’a pas encore été confié à { $scheduler }.
has-replies = { $scheduler } ne peut programmer ni fils, ni réponses, ni premiers commentaires.
unsupported = { $scheduler } ne peut pas le programmer : le serveur, une option ou un fichier n’est pas pris en charge.
too-soon = Il faut le confier à { $scheduler } au moins { $minutes } minutes à l’avance.
too-far = Il sera confié à { $scheduler } { $days } jours avant la date prévue.
declined = { $scheduler } l’a refusé : { $detail }
no-bucket = Pour confier à { $scheduler } des posts avec fichiers, ajoutez un bucket S3 dans les paramètres.
not-ready = Il sera confié à { $scheduler } dès qu’il sera prêt à partir.
unconfirmed = { $scheduler } n’a pas encore confirmé avoir reçu ce post. Laissez Sendoff ouvert d’ici là.
awaiting-link = { $scheduler } devait l’envoyer. Sendoff n’a pas encore reçu le lien.
outdated = { $scheduler } a toujours l’ancienne version. Elle partira à l’heure initiale, sauf si Sendoff la récupère ou si vous l’y supprimez.
outdated-elsewhere = { $scheduler } a toujours l’ancienne version. Elle partira à l’heure initiale, sauf si l’ordinateur qui publie pour ce compte la récupère ou si vous la supprimez sur { $scheduler }.
outdated-past = L’ancienne version n’a pas été récupérée à temps. { $scheduler } l’a sans doute publiée.
withdrawing = Sendoff récupère ce post. Jusqu’à confirmation, { $scheduler } peut encore le publier.
overdue = { $scheduler } n’a pas confirmé la publication de ce post. Vérifiez de son côté.
overdue-title = Un post n’est peut-être pas parti
not-withdrawn-title = Un post n’a pas été récupéré
old-published-title = Une ancienne version a été publiée
old-published = { $scheduler } a publié le post avant que Sendoff puisse le récupérer. Vous pouvez le dépublier.
published-early-title = Un post est parti en avance
published-early = { $scheduler } a ignoré l’heure prévue. Sendoff enverra lui-même les autres posts de ce compte.
untraceable = Sendoff l’a confié au planificateur et ignore ce qu’il est devenu. Vérifiez-y aussi les posts programmés.
no-scheduler = Ce compte n’a aucun planificateur auquel confier des posts.
server-too-old = Votre serveur d’équipe doit être mis à jour pour confier des posts à un planificateur.
still-has-posts =
    { $count ->
        [one] { $scheduler } a encore { $count } post pour ce compte. Sendoff ne lui en confie plus et le récupère. Réessayez ensuite.
       *[other] { $scheduler } a encore { $count } posts pour ce compte. Sendoff ne lui en confie plus et les récupère. Réessayez ensuite.
    }
log-begin = Validation et compte vérifiés ; transmission du post au planificateur.
log-accepted = Le planificateur a reçu le post.
log-not-sent = Le post n’a pas pu être transmis. Sendoff réessaiera.
log-declined = Le planificateur a refusé le post : Sendoff l’enverra.
log-withdraw = Récupération du post auprès du planificateur.
log-withdrawn = Récupéré auprès du planificateur.
log-published = Le planificateur a publié le post.
log-failed = Le post a été accepté, mais sa publication a échoué.
log-absent = Planificateur vérifié : le post n’est ni programmé ni publié.
log-abandoned = Vous avez choisi de vérifier vous-même le planificateur.
