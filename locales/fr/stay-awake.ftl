title = Empêcher la veille pour les posts
hint = Empêche cet ordinateur de se mettre en veille avant un post qu’il doit envoyer. Sendoff ne peut pas le réveiller, et fermer le capot le met toujours en veille.
never = Jamais
before = { $span } avant un post
holding = Veille suspendue pour un post
refused = Cet ordinateur risque de se mettre en veille avant un post
refused-hint = Le système n’a pas laissé Sendoff empêcher la veille. Désactivez la mise en veille automatique dans les réglages du système.
