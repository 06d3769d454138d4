title = Forfait et utilisation
group = Forfait et marque
explained = Ce que comprend cet espace de travail et ce que vous en utilisez.
offline = Le serveur est injoignable. Voici votre forfait à la dernière synchronisation.
current = Forfait actuel
everything = Tout inclus
everything-team = Aucun forfait ne limite cette organisation. Elle a toutes les fonctionnalités.
everything-alone = Votre espace personnel a toutes les fonctionnalités, sans limite. Les forfaits ne concernent que les organisations.
trial = Essai
trial-of = Essai de { $days } jours
renews = Prochain paiement : { $day }
trial-ends = Votre essai prend fin le { $day }. Rien ne sera supprimé, et les posts programmés partiront.
cancelled = Votre forfait est résilié et prend fin le { $day }. Les posts programmés partiront même après.
past-due = Le dernier paiement a échoué. Pour garder ce forfait, un propriétaire doit actualiser le moyen de paiement d’ici le { $day }.
lapsed = Un paiement a échoué : vous avez le forfait gratuit jusqu’à son règlement. Rien n’a été supprimé, et les posts programmés partiront.
portal = Gérer la facturation
portal-opened = Vos factures et moyens de paiement sont ouverts dans le navigateur.
usage = Utilisation
usage-note = Les limites mensuelles suivent le mois civil (UTC).
limit-members = Membres
limit-accounts = Comptes
limit-scheduled-posts = Posts programmés par mois
limit-storage = Stockage
limit-automations = Automatisations
limit-ai-requests = Requêtes IA par mois
feature-assistant = Assistant
feature-trends = Tendances
feature-automations = Automatisations
feature-approval-chains = Circuits d’approbation
feature-reports = Rapports statistiques
feature-single-sign-on = Authentification unique
feature-api = API
feature-branding = Identité visuelle
of = sur { $allowed }
used-of = { $what } : { $used } sur { $allowed }.
unlimited = Illimité
not-included = Non inclus
near = Limite proche
reached = Limite atteinte
exceeded = Limite dépassée
plans = Forfaits
owners-only = Seul un propriétaire peut changer de forfait.
billed = Facturation
monthly = Mensuelle
yearly = Annuelle
a-month = par mois
a-year = par an
per-member = par membre
for-members =
    { $count ->
        [one] { $price } pour { $count } membre
       *[other] { $price } pour { $count } membres
    }
free = Sans frais
upgrade = Monter en gamme
downgrade = Rétrograder
choose = Choisir
subscribe = S’abonner
resume = Reprendre
switch = Changer de périodicité
change-title = Passer au forfait { $plan }
gained = Vous gagnez
lost = Vous perdez
columns-limit = Limite
columns-now = Avant
columns-after = Après
columns-in-use = Utilisé
nothing-lost = Rien n’est supprimé. Les posts programmés partiront, et les circuits d’approbation existants restent en vigueur.
over-after = Si vous dépassez une limite, il faudra repasser en dessous pour faire des ajouts.
pay-nothing = Ce forfait est gratuit et commence maintenant.
pay-cancel = Votre abonnement prend fin maintenant. Le temps restant sera déduit de vos prochaines factures.
pay-trial = Gratuit pendant { $days } jours, sans carte bancaire. Vous passez ensuite au forfait gratuit.
pay-after-trial = Gratuit pendant { $days } jours, puis { $price }. Vous saisissez vos informations de paiement chez Stripe, dans votre navigateur.
pay-checkout = { $price }. Vous payez chez Stripe, dans votre navigateur.
pay-prorated = { $price }. La différence pour la période en cours est facturée ou créditée maintenant.
pay-operator = { $price }. Demandez ce forfait à l’exploitant du serveur.
to-checkout = Passer au paiement
start-trial = Commencer l’essai
change = Changer de forfait
close = Fermer
refused = Le forfait n’a pas changé. Message du serveur : { $sentence }
copy-link = Copier le lien de paiement
waiting = Finalisez le paiement dans votre navigateur. Le forfait changera dès la confirmation de Stripe.
changed = Vous avez maintenant le forfait { $plan }.
billing = Facturation
try-again = Réessayer
brand = Identité visuelle
brand-explained = Le nom, le logo et la couleur de cet espace sur les pages des invités, les e-mails et les rapports.
brand-read-only = Seuls les propriétaires et les administrateurs peuvent modifier l’identité visuelle.
brand-saved = Identité visuelle enregistrée.
brand-preview = Aperçu de la bannière
brand-name = Nom affiché
colour = Couleur
colour-hint = Un code hexadécimal, comme #2b55d9.
pick-colour = Choisir une couleur
logo = Logo
logo-hint = PNG, JPEG ou WebP de 2 Mo maximum. Le logo d’une organisation est public.
choose-logo = Choisir une image
remove-logo = Retirer
price-with-symbol = { $number } { $symbol }
megabytes = { $size } Mo
gigabytes = { $size } Go
lacks-assistant = Le forfait { $plan } n’inclut pas l’assistant.
lacks-trends = Le forfait { $plan } n’inclut pas les tendances.
lacks-automations = Le forfait { $plan } n’inclut pas les automatisations.
lacks-approval-chains = Le forfait { $plan } n’inclut pas les circuits d’approbation.
lacks-reports = Le forfait { $plan } n’inclut pas les rapports statistiques.
lacks-single-sign-on = Le forfait { $plan } n’inclut pas l’authentification unique.
lacks-api = Le forfait { $plan } n’inclut pas l’API.
lacks-branding = Le forfait { $plan } n’inclut pas l’identité visuelle.
allows-members =
    { $count ->
        [one] Le forfait { $plan } est limité à { $count } membre.
       *[other] Le forfait { $plan } est limité à { $count } membres.
    }
allows-accounts =
    { $count ->
        [one] Le forfait { $plan } est limité à { $count } compte.
       *[other] Le forfait { $plan } est limité à { $count } comptes.
    }
allows-scheduled-posts =
    { $count ->
        [one] Le forfait { $plan } est limité à { $count } post programmé par mois.
       *[other] Le forfait { $plan } est limité à { $count } posts programmés par mois.
    }
allows-storage = Le forfait { $plan } est limité à { $size } de stockage.
allows-automations =
    { $count ->
        [one] Le forfait { $plan } est limité à { $count } automatisation.
       *[other] Le forfait { $plan } est limité à { $count } automatisations.
    }
allows-ai-requests =
    { $count ->
        [one] Le forfait { $plan } est limité à { $count } requête IA par mois.
       *[other] Le forfait { $plan } est limité à { $count } requêtes IA par mois.
    }
upgrade-for-feature = Passez au forfait { $plan } pour en profiter.
upgrade-for-more = Passez au forfait { $plan } pour aller au-delà.
ask-for-larger-plan = Demandez un forfait supérieur à l’exploitant du serveur.
