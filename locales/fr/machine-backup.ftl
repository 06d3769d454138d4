title = Sauvegardes de la machine
what = Seule la machine détient les identifiants que vous lui avez attribués. Elle peut se sauvegarder chaque jour, même quand cet ordinateur est éteint.
asking = Interrogation de la machine…
off = La machine n’est pas sauvegardée.
none-yet = Il n’y a pas encore de sauvegarde valide de la machine. La première commence dans la minute qui suit la configuration.
folder-hint = Un dossier de la machine, de préférence sur un disque USB ou un lecteur réseau.
key-text = Conservez la clé de récupération de la machine en lieu sûr. Elle est nécessaire pour la restaurer. Elle remplace l’ancienne clé de la machine, mais pas celle de cet ordinateur.
restored = La machine a été restaurée et n’envoie encore rien. Une fois l’ancienne définitivement éteinte, exécutez "sendoff-server machine call confirm_restore" sur la nouvelle.
