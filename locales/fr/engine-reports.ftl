title = Rapport réseaux sociaux
all-accounts = Tous les comptes
compared-with = { $period } (comparaison : { $previous })
sample = Données de démo : ces chiffres sont fictifs
empty = Aucun chiffre pour cette période.
before = contre { $value }
in-period = { $change } sur la période
summary = Synthèse
written-by = Rédigée par le modèle d’IA { $model }. Chaque nombre cité figure dans ce rapport.
over-time = Évolution
by-day = Par jour
by-week = Par semaine
dashed = pointillés : période précédente
grey = gris : période précédente
activity = { $figure }, anciens posts compris
total-for = Total pour { $period }, anciens posts compris
went-out =
    { $count ->
        [one] { $count } post a été publié sur cette période.
       *[other] { $count } posts ont été publiés sur cette période.
    }
went-out-with =
    { $count ->
        [one] { $count } post a été publié sur cette période, avec { $result }.
       *[other] { $count } posts ont été publiés sur cette période, avec { $result }.
    }
view-count =
    { $count ->
        [one] { $count } vue
       *[other] { $count } vues
    }
engagement-count =
    { $count ->
        [one] { $count } interaction
       *[other] { $count } interactions
    }
best-post = Meilleur post
latest-post = Dernier post
best-posts = Meilleurs posts
latest-posts = Dernières publications
no-text = (sans texte)
breakdowns = En détail
audience = Audience
share = Part
definitions = Définitions
dash = Un tiret signifie que le chiffre n’est pas disponible. Il ne signifie pas zéro.
totals = Totaux
figure = Indicateur
days = Jours
accounts = Comptes
post = Post
published = Publié le
date = Date
network = Réseau
account = Compte
persona = Établissement
format = Format
label = Étiquette
text = Texte
link = Lien
source = Source
no-summary = Le rapport n’a pas de synthèse. { $reason }
unchecked-summary = Le texte du modèle a échoué aux vérifications.
no-brand-font = La police { $font } n’est pas installée sur cet ordinateur ou ne peut pas être intégrée. Le rapport utilise la police par défaut.
no-logo = Le logo, illisible ou absent de cet ordinateur, ne figure pas dans le rapport.
no-font = Ces caractères, absents des polices de cet ordinateur, s’affichent comme des carrés : { $characters }
too-many = Seuls les { $limit } derniers posts sont listés. Choisissez une période plus courte pour voir les autres.
country = Pays
location = Lieu
age = Âge
gender = Genre
industry = Secteur
job-title = Poste
seniority = Niveau hiérarchique
company-size = Taille de l’entreprise
company = Entreprise
percentage = { $number } %
day-and-month =
    { $month ->
        [1] { $day } janv.
        [2] { $day } févr.
        [3] { $day } mars
        [4] { $day } avr.
        [5] { $day } mai
        [6] { $day } juin
        [7] { $day } juil.
        [8] { $day } août
        [9] { $day } sept.
        [10] { $day } oct.
        [11] { $day } nov.
       *[12] { $day } déc.
    }
with-year = { $date } { $year }
inbox = Messagerie
inbox-days = Messagerie par jour
inbox-received = Messages reçus
inbox-sent = Réponses envoyées
inbox-rate = Taux de réponse
inbox-median = Délai de réponse
inbox-median-seconds = Délai de réponse médian (secondes)
inbox-mean-seconds = Délai de réponse moyen (secondes)
inbox-slowest-seconds = Délai de réponse maximal (secondes)
inbox-minutes = { $minutes } min
inbox-hours = { $hours } h { $minutes } min
inbox-note = Le délai de réponse est le temps médian entre le premier message en attente d’une conversation et la réponse suivante, nuits et week-ends compris. Le taux de réponse est la part des messages suivis d’une réponse.
column-rate-by-views = Taux d’engagement (vues)
column-rate-by-followers = Taux d’engagement (abonnés)
in-month = { $value } en { $month }
same-days-before = { $value } sur les mêmes jours précédents
on-days = Auparavant : { $value } ({ $days })
days-until = { $first }–{ $last }
your-best-post = Votre meilleur post
your-best-posts = Vos meilleurs posts
best-and-latest-posts = Vos meilleurs et derniers posts
click-count =
    { $count ->
        [one] { $count } clic
       *[other] { $count } clics
    }
rating =
    { $count ->
        [0] sur 5 étoiles sur Google
        [one] étoiles sur Google · { $count } nouvel avis
       *[other] étoiles sur Google · { $count } nouveaux avis
    }
quotation = « { $text } »
from-inbox = Les { $figures } proviennent de vos messages.
from-person = Les chiffres des { $figures } ont été saisis manuellement.
from-inbox-and-person = Les chiffres des { $figures } proviennent de vos messages ou ont été saisis manuellement.
from-google = Google a compté les { $figures } sur votre fiche d’établissement.
from-posts = Les clics vers le site incluent ceux sur les liens de vos posts.
credited = Un résultat n’est attribué à un post que si un client y a répondu, l’a cité ou a cliqué sur son lien.
reach-incomplete = Les vues et les interactions peuvent être plus élevées, car certains chiffres manquaient.
one-enquiry = Demande
one-booking = Réservation
one-call = Appel
one-direction-request = Itinéraire
one-website-click = Clic vers le site
one-post = Post
one-view = Vue
one-engagement = Interaction
one-follower = Abonné
what-went-out = Ce qui a été publié
story = Story
post-count =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
with-stories =
    { $count ->
        [one] { $posts } et { $count } story
       *[other] { $posts } et { $count } stories
    }
on-networks = { $posts }, sur { $networks }
some-shown = { $posts }, dont { $count } ci-dessous
none-went-out = Aucun post n’a été publié sur cette période.
posts-unknown = Les chiffres de cette période sont quotidiens et ne détaillent pas les posts.
next-month = En { $month }
coming-up = À venir
none-ready = Aucun post n’est encore programmé.
ready-count =
    { $count ->
        [one] Au moins { $count } post
       *[other] Au moins { $count } posts
    }
note-title = Un mot pour vous
short-weekday =
    { $day ->
        [1] lun.
        [2] mar.
        [3] mer.
        [4] jeu.
        [5] ven.
        [6] sam.
       *[7] dim.
    }
