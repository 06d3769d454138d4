count =
    { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }
add = Nouveau persona
new-persona = Nouveau persona
empty-title = Ajoutez votre premier persona
empty-text = Un persona réunit un style, une audience et des comptes. Choisissez-le dans un post pour sélectionner ses comptes et voir son guide de style.
line =
    { $posts ->
        [0]
            { $accounts ->
                [0] aucun compte
                [one] { $accounts } compte
               *[other] { $accounts } comptes
            }
        [one]
            { $accounts ->
                [0] aucun compte · { $posts } post en cours
                [one] { $accounts } compte · { $posts } post en cours
               *[other] { $accounts } comptes · { $posts } post en cours
            }
       *[other]
            { $accounts ->
                [0] aucun compte · { $posts } posts en cours
                [one] { $accounts } compte · { $posts } posts en cours
               *[other] { $accounts } comptes · { $posts } posts en cours
            }
    }
name = Nom
name-example = Boulangerie du Port
color = Couleur
color-name-clay = Argile
color-name-fern = Fougère
color-name-iris = Iris
color-name-sea = Océan
color-name-sun = Soleil
color-name-rose = Rose
color-name-slate = Ardoise
color-name-plum = Prune
voice = Style
voice-hint = La façon dont ce persona s’exprime. Affiché à côté de chacun de ses posts.
voice-example = Chaleureux et concis. Dit « nous ». Ne crie jamais, pas de point d’exclamation, un émoji au plus.
audience = À qui il s’adresse
audience-hint = Avec vos mots. Pour suivre des sujets et des tendances, choisissez aussi une audience enregistrée.
audience-example = Les voisins et les visiteurs du week-end qui aiment le bon pain.
accounts = Comptes
accounts-hint = Choisir le persona dans un post sélectionne ces comptes.
accounts-none = Aucun compte connecté.
accounts-connect = Connecter un compte
link-tags = Suivi des liens (UTM)
link-tags-hint = Ajouté à chaque lien des posts de ce persona, pour voir d’où viennent vos visiteurs. Les paramètres existants sont conservés.
link-source-hint = { "{network}" } est remplacé par le nom du réseau
link-example = https://example.com/actualites
saved = Enregistré
unsaved = Non enregistré
said-deleted = Persona { $name } supprimé
delete-named = Supprimer « { $name } »
fault-name = Saisissez un nom pour enregistrer ce persona.
fault-long-name = 80 caractères maximum.
fault-long = 8 000 caractères maximum.
