not-written = { $days } · pas encore écrite
days = Jours à remplir
follow-steps = Suivez les deux étapes ci-dessous, et vos posts apparaîtront ici.
has-drafts =
    { $count ->
        [one] Vous avez déjà { $count } brouillon.
       *[other] Vous avez déjà { $count } brouillons.
    }
replaces-drafts = Une nouvelle réponse remplace les brouillons que vous n’avez ni gardés, ni modifiés, ni envoyés à un client.
back = Retour aux posts
add = Ajouter
stuck = En panne d’idées ? Essayez ceci :
photos = De nouvelles photos ?
drop-photos = Déposez vos photos ici
choose-photos = ou choisissez-les
add-photos = Ajouter des photos
photos-hint = Les nouvelles photos sont proposées d’abord, puis les anciennes.
ask = Demandez à un chat IA de l’écrire
copy-and-open = Copier et ouvrir { $chat }
copy = Copier la demande
request = Ce que reçoit le chat
ask-hint = Collez-la là-bas. Le chat reçoit vos faits, vos actualités et vos posts récents.
copied-for = Copié. Collez-le dans { $chat }
copied = Copié. Collez-le dans votre chat
copy-again = Copier à nouveau
copy-failed = Copie impossible. Sélectionnez le texte et copiez-le.
changed = Vous avez ajouté quelque chose depuis. Copiez à nouveau pour que le chat le reçoive aussi.
paste-photos = Collez-y aussi vos photos
copy-photos = Copier les photos
sheet-hint = Il reçoit des miniatures, pour écrire sur ce qu’elles montrent.
answer = Toute la réponse, telle quelle
answer-hint = Sendoff crée les images et compare les prix et les dates à vos faits.
ask-missing = Demander celles qui manquent ({ $count })
without-ai = L’écrire sans IA
without-ai-hint = Sendoff rédige des brouillons avec vos propres mots.
needs-line = Sans IA, un post a besoin de vos propres mots. Écrivez une ligne sur vos photos ou ajoutez une actualité.
needs-news = Sans IA, un post a besoin de vos propres mots. Ajoutez une actualité, ou une photo avec une ligne à son sujet.
add-news = Écrire une actualité
another-chat = Utiliser un autre chat
another-chat-hint = Tout chat IA convient. Copiez ceci, collez-le là-bas et rapportez sa réponse.
short = Plus courte, pour un chat qui refuse les longs messages
use-chat = Utiliser plutôt un chat
use-model = Utiliser plutôt mon modèle d’IA
write = Écrire ma semaine
local-only = Seuls les modèles d’IA de cet ordinateur sont autorisés ici. Il en faut un grand pour écrire une bonne semaine.
reopen = Actualités, photos et chat IA
