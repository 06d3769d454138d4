title = Recommandations
sample = d’après les données de démo
dismiss = Ignorer
dismissed = Recommandation ignorée.
undo = Annuler
drafted = Brouillon créé.
