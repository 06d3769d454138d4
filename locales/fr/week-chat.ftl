title = Planifier avec un chat IA
week = Semaine à planifier
this-week = 7 prochains jours
following-week = La semaine suivante
copy-step = Donnez le brief à n’importe quel chat
copy-hint = Il contient vos faits, votre ton et les créneaux libres. Collez-le dans ChatGPT, Claude, Gemini ou un autre chat. Aucune clé n’est nécessaire.
copy-brief = Copier le brief
read-brief = Le lire d’abord
brief = Le brief
brief-copied = Copié. Collez-le dans votre chat.
brief-failed = Impossible de copier le brief. Sélectionnez son texte et copiez-le.
add-photos = Photos (facultatif)
photos = Vos photos, numérotées
photos-hint = Collez cette image dans le même message que le brief. Le chat voit alors vos photos et les choisit mieux.
copy-photos = Copier l’image
photos-copied = Image copiée. Collez-la dans votre chat.
photos-failed = Impossible de copier l’image. Le brief fonctionne sans elle.
paste-step = Collez sa réponse ici
paste-hint = Copiez toute la réponse. Sendoff vérifie chaque post et ajoute son image.
import = Importer
importing = Vérification des posts et ajout des images…
added =
    { $count ->
        [one] { $count } brouillon importé.
       *[other] { $count } brouillons importés.
    }
unchanged = Ces posts sont déjà dans votre plan.
follow-up = Des posts manquent ou sont à corriger. Envoyez la relance au même chat, puis collez aussi sa réponse.
copy-follow-up = Copier la relance
other-way = Utiliser une clé API ou un modèle sur cet ordinateur
local-only = Ce persona n’autorise que les modèles de cet ordinateur. Il en faut un grand pour bien planifier une semaine.
without = Planifier sans chat
replaces = Les brouillons ci-dessous reprennent les mots de vos sources. La réponse remplace ceux que vous n’avez ni gardés ni modifiés.
