title = Importer depuis { $service }
introduction = Copiez vos posts programmés et vos brouillons depuis { $service }. Vous verrez d’abord un aperçu.
key-hint = Utilisée pour ce seul import, sans être conservée.
key-known = Laissez vide pour utiliser la clé de vos comptes connectés.
show-posts = Afficher les posts
nothing = Aucun post programmé ni brouillon dans { $service }.
originals-stay = Tout est importé en brouillon. { $service } publiera les originaux programmés si vous ne les y supprimez pas.
what-comes = Le titre de chaque brouillon indique son horaire d’origine. Les options des réseaux (story, visibilité, tableau Pinterest…) ne sont pas importées : redéfinissez-les.
no-account = Pas encore de compte
account-for = Compte pour { $channel }
already-imported = Déjà importé
sent-by-sendoff = Programmé par Sendoff
empty = Vide
too-long = Trop long
file-failed = Fichier impossible à charger
text-only = Des fichiers et des réponses peuvent manquer
recurring = Récurrent
files =
    { $count ->
        [one] { $count } fichier
       *[other] { $count } fichiers
    }
go =
    { $count ->
        [one] Importer { $count } brouillon
       *[other] Importer { $count } brouillons
    }
imported =
    { $count ->
        [one] { $count } brouillon importé avec l’étiquette « { $service } ».
       *[other] { $count } brouillons importés avec l’étiquette « { $service } ».
    }
still-scheduled =
    { $count ->
        [one] { $count } original reste programmé dans { $service }. Pour éviter les doublons, supprimez-le avant de programmer le brouillon.
       *[other] { $count } originaux restent programmés dans { $service }. Pour éviter les doublons, supprimez-les avant de programmer les brouillons.
    }
not-imported = Non importé
without-files = Importer sans les fichiers en échec
