less = Moins
more = Plus
percent = { $number } %
date = Date
show-table = Afficher en tableau
keyboard-hint = Utilisez les flèches pour lire les valeurs.
role = graphique
no-data = Pas encore de chiffres
