posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
change-look = Changer de style
add-post = Ajouter un post
add-post-hint = à partir d’une photo, d’un article ou d’une idée
schedule =
    { $count ->
        [one] Programmer { $count } post
       *[other] Programmer { $count } posts
    }
automatic-on = Automatique sur { $networks }
by-themselves =
    { $count ->
        [one] { $count } post part tout seul
       *[other] { $count } posts partent tout seuls
    }
while-running =
    { $count ->
        [one] { $count } post part si Sendoff est ouvert
       *[other] { $count } posts partent si Sendoff est ouvert
    }
you-post-on = Vous publiez sur { $networks }
with-reminders =
    { $count ->
        [one] { $count } post, avec un rappel
       *[other] { $count } posts, avec des rappels
    }
you-post-all =
    { $count ->
        [one] Vous en publiez { $count } vous-même
       *[other] Vous publiez les { $count } vous-même
    }
needs-fix = À corriger : { $day }
awaits-change = Modification attendue : { $day }
send-again = À vérifier et à renvoyer : { $day }
need-fixes =
    { $count ->
        [one] { $count } post à corriger
       *[other] { $count } posts à corriger
    }
new-account =
    { $count ->
        [one] Votre brouillon prévu ne va pas encore sur { $network }.
       *[other] Aucun de vos { $count } brouillons prévus ne va encore sur { $network }.
    }
add-account = Ajouter { $network }
account-added =
    { $count ->
        [one] { $network } ajouté à { $count } brouillon.
       *[other] { $network } ajouté à { $count } brouillons.
    }
too-far =
    { $count ->
        [one] { $count } post est trop lointain pour { $service }
       *[other] { $count } posts sont trop lointains pour { $service }
    }
unanswered =
    { $count ->
        [one] Dont { $count } post sans réponse du client
       *[other] Dont { $count } posts sans réponse du client
    }
confirm =
    { $count ->
        [one] Confirmer les modifications de { $count } post
       *[other] Confirmer les modifications de { $count } posts
    }
confirmed =
    { $count ->
        [one] Modifications de { $count } post confirmées
       *[other] Modifications de { $count } posts confirmées
    }
side = Idées
starting-points =
    { $count ->
        [one] { $count } brouillon à garder ou à modifier
       *[other] { $count } brouillons à garder ou à modifier
    }
posts-a-week =
    { $count ->
        [one] { $count } post par semaine
       *[other] { $count } posts par semaine
    }
two-languages = { $first } et { $second }
change-setting = { $setting } : modifier
other-language = Une autre langue
second-language = Ajouter une deuxième langue
setting-saved = Nouveau réglage : { $setting }.
setting-removed-drafts =
    { $count ->
        [one] Nouveau réglage : { $setting }. { $count } brouillon retiré.
       *[other] Nouveau réglage : { $setting }. { $count } brouillons retirés.
    }
instruction-sets = Réglé : { $settings }
no-instructions = Saisissez une consigne comme « jamais d’émojis » sous « Dites tout à Sendoff », et elle apparaîtra ici.
