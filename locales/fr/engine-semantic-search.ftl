model-missing = La recherche sémantique a besoin de son modèle. Téléchargez-le dans Paramètres → IA.
model-failed = Impossible de charger le modèle de recherche sémantique. Supprimez-le dans Paramètres → IA, puis téléchargez-le de nouveau.
