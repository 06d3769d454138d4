why = Envoyer en un seul post sur { $networks } ? Les autres réseaux gardent le fil.
too-much = Ce fil a trop de texte ou de fichiers pour un seul post.
