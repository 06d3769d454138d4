workspace-name = Espace 24 h/24
publisher-name = Machine 24 h/24
moved = Votre espace de travail est maintenant sur la machine
moved-what = Ouvrez-le depuis le menu en haut de la barre latérale.
sent-before-restore = Il a peut-être été publié avant la restauration du serveur d’équipe. Vérifiez le compte avant de réessayer.
