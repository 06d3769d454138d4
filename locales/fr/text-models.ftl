title = Modèles de vérification et de recherche
hint = Téléchargements facultatifs depuis Hugging Face. Ils s’exécutent dans Sendoff et n’envoient rien.
entailment = Alertes de contradiction
entailment-hint = Vous prévient si une suggestion semble contredire votre texte. En anglais uniquement.
embedding = Recherche sémantique
embedding-hint = Trouve les posts et les faits formulés autrement ou dans une autre langue.
details = { $name } · { $megabytes } Mo · { $licence }
installed = Installé
ready = La fonction « { $feature } » est prête.
related = Posts similaires
indexing =
    { $count ->
        [one] La recherche sémantique doit encore lire { $count } post.
       *[other] La recherche sémantique doit encore lire { $count } posts.
    }
