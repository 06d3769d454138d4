login-failed = Impossible de modifier le lancement au démarrage
kept-title = Sendoff reste actif
kept = Vos posts partiront à l’heure. Pour l’arrêter, choisissez « Quitter Sendoff » dans Paramètres > À propos.
update-title = Sendoff { $version } est disponible
update = Vous pouvez l’installer dans Paramètres > À propos.
locked-title = Votre espace de travail est verrouillé
locked = Ouvrez Sendoff et déverrouillez-le pour que cet ordinateur puisse envoyer les posts programmés.
