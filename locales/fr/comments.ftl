title = Commentaires
open =
    { $count ->
        [one] { $count } commentaire ouvert
       *[other] { $count } commentaires ouverts
    }
add = Commenter
add-what = Sélectionnez un passage ou commentez tout le post. Les commentaires ne sont jamais publiés.
placeholder = Que faut-il changer, et pourquoi ?
on-post = Sur tout le post
drop-passage = Commenter tout le post
send = Commenter
reply = Répondre
reply-placeholder = Votre réponse
guest-reads = Ce commentaire vient d’un invité, qui voit vos réponses.
edit = Modifier
save = Enregistrer
resolve = Résoudre
reopen = Rouvrir
resolved =
    { $count ->
        [one] { $count } résolu
       *[other] { $count } résolus
    }
edited = modifié
deleted-comment = Ce commentaire a été supprimé.
changed = Ce passage a changé
gone = Ce passage n’est plus dans le post
go-there = Voir dans le post
nobody = Personne
said-added = Commentaire ajouté
said-deleted = Commentaire supprimé
said-resolved = Commentaire résolu
said-reopened = Commentaire rouvert
too-long = Un commentaire est limité à 4 000 caractères.
