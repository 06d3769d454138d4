no-answer = Cela ne suffit pas pour une publication. Ajoutez un détail ou passez la question.
already-answered = Cette question a déjà une réponse. Modifiez plutôt son brouillon.
none-found = Aucune nouvelle réponse trouvée. Commencez chaque réponse à la ligne par le numéro de sa question, comme « 1. »
origin = Votre réponse
bio = Bio
too-long = Ce texte dépasse { $limit } caractères. Ne collez que la partie qui contient les réponses.
other-business = Ce texte cite les questions destinées à { $name }. Choisissez ce persona et collez-le là.
