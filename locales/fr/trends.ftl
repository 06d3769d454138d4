empty = Aucune source de tendances
empty-text = Ajoutez un flux, un serveur Mastodon, un hashtag, Bluesky, Hacker News ou un article Wikipédia. Sendoff en apprend l’activité habituelle et vous signale les sujets en hausse. Sans source, il ne contacte personne.
read-only = Votre rôle ne permet pas de modifier les sources.
sample = Données de démo : ces chiffres sont fictifs, et aucune source n’est contactée.
rising = En hausse
others = Autres sujets
nothing-rising = Rien ne dépasse nettement son niveau habituel.
not-checked = Aucune source n’a encore été lue.
no-fit = Ne correspond à aucun sujet de vos audiences.
audience = Audience
drafted = Brouillon créé.
sources = Sources
paused = En pause
never-read = pas encore lue
muted = Sujets masqués
unmute = Réafficher
mute-word = Tapez un mot, puis Entrée
retention = Durée de l’historique
retention-hint = Il n’est conservé que sur cet ordinateur.
new-title = Ajouter une source
edit-title = Modifier la source
kind-label = Type
feed-url = URL du flux
server = Serveur
api-url = URL de l’API
api-url-hint = Laissez vide pour le service public.
hashtag = Hashtag
search = Mots du titre
article = Article
article-hint = Son titre exact.
edition = Langue de l’édition
contact = E-mail ou URL de contact
contact-hint = Facultatif. Wikipédia le demande et peut sinon limiter les requêtes.
for-audiences = Audiences (toutes par défaut)
privacy = Le serveur voit votre adresse IP et vos requêtes. Dans une organisation, l’ordinateur de chaque membre consulte la source.
kind-feed = Flux
kind-mastodon = Tendances Mastodon
kind-hashtag = Hashtag Mastodon
kind-bluesky = Tendances Bluesky
kind-hacker-news = Hacker News
kind-wikipedia = Vues sur Wikipédia
kind-hint-feed = RSS, Atom ou JSON. Compte toutes les heures les sujets de vos audiences et les mots des titres.
kind-hint-mastodon = Les hashtags et liens en tendance d’un serveur, toutes les 30 minutes.
kind-hint-hashtag = Le nombre de comptes utilisant un hashtag, toutes les 30 minutes.
kind-hint-bluesky = Les tendances selon Bluesky, toutes les 30 minutes.
kind-hint-hacker-news = Les nouveaux articles sur un sujet, toutes les heures.
kind-hint-wikipedia = Le nombre de lectures d’un article. Les chiffres arrivent le lendemain.
checked =
    { $failed ->
        [0] Les sources sont à jour.
        [one] Impossible de lire { $failed } source.
       *[other] Impossible de lire { $failed } sources.
    }
more = En voir { $count } de plus
days = { $days } jours
span =
    { $in_hours ->
        [true] { $count } heures
       *[false] { $count } jours
    }
curve = { $span } : entre { $low } et { $high }
fits = Adapté à « { $audience } » : { $topics }
avoided = À éviter pour « { $audience } » : { $words }
as-of = relevé : { $time }
next-try = Prochain essai : { $time }.
saved = Source « { $name } » enregistrée.
deleted = Source « { $name } » supprimée.
idea-saved = Sujet « { $topic } » ajouté aux idées.
was-muted = Sujet « { $topic } » masqué.
was-unmuted = Sujet « { $topic } » réaffiché.
title = Tendances
next-trend = Tendance suivante
previous-trend = Tendance précédente
save-as-idea = Ajouter aux idées
draft-a-post = Rédiger un post
draft-with-ai = Rédiger avec l’IA
mute-topic = Masquer le sujet
add-source = Ajouter une source
check-now = Actualiser
go-to-trends = Aller aux tendances
