guide = Guide de style
edit = Modifier le guide de style
empty = Ajoutez des consignes, des exemples de posts et des expressions interdites.
saved = Guide de style enregistré.
dos = À faire
donts = À éviter
per-line = Une consigne par ligne.
banned = Expressions interdites
banned-hint = Une par ligne. Elles sont signalées pendant la rédaction.
examples = Exemples de posts
examples-hint = Des posts typiques de ce persona. Videz un champ pour le retirer.
example = Exemple { $number }
example-count =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
