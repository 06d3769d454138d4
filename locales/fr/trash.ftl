title = Corbeille
search = Rechercher un post supprimé
empty = La corbeille est vide
empty-what = Les posts supprimés s’affichent ici, où vous pouvez les restaurer.
no-match = Aucun post supprimé ne correspond
count =
    { $posts ->
        [one] { $posts } post supprimé
       *[other] { $posts } posts supprimés
    }
older = Voir les plus anciens
newest = Revenir aux plus récents
deleted-at = Suppression : { $when }
live-on = Toujours en ligne sur { $places }
restore = Restaurer
restored = Post restauré
restored-as-draft = Post restauré en brouillon
take-down = Dépublier
take-down-title = Dépublier ce post ?
delete-title = Supprimer ce post ?
goes-to-trash = Le post ira dans la corbeille, où vous pourrez le restaurer.
no-sign-in = Cet ordinateur n’a pas d’identifiants permettant de le supprimer. Reconnectez le compte ou utilisez l’ordinateur qui y publie.
choose = Choisissez où dépublier ce post.
take-down-from = Le dépublier sur { $network } ({ $handle })
delete-it-there = Sendoff ne peut pas le dépublier sur { $network } ({ $handle }). Supprimez-le sur le réseau.
unconfirmed = Non confirmé sur { $network } ({ $handle }), il est peut-être en ligne. Vérifiez ce profil.
stop-and-take-down = L’arrêter et le dépublier sur { $network } ({ $handle })
may-be-live-on = Il est peut-être en ligne sur { $places }.
part-may-be-live = Une partie non confirmée est peut-être encore en ligne sur { $network }. Vérifiez ce profil.
cannot-undo = Dépublier un post est irréversible. Ses J’aime et ses partages sont perdus.
stays-live = Il reste en ligne sur { $places }.
delete-here = Supprimer de Sendoff seulement
take-down-and-delete = Dépublier et supprimer
delete = Supprimer
not-taken-down = Le post n’a pas été dépublié sur { $network }. { $why }
said-deleted = Post mis à la corbeille.
said-taken-down = Post dépublié.
published-stay-live = Les posts publiés restent en ligne. Vous pouvez les dépublier depuis la corbeille.
taken-down-at = Dépublié : { $when }
