unclear = Pas encore d’écart net : sur { $all } posts, aucun moment de la journée ne se démarque.
too-few-distinct = Pas encore d’écart net : il faut { $minimum } posts à un même moment de la journée et { $minimum } à d’autres pour comparer. Un post sur plusieurs comptes n’est compté qu’une fois.
too-few = Pas encore d’écart net : il faut { $minimum } posts à un même moment de la journée et { $minimum } à d’autres pour comparer.
best = Les posts publiés entre { $from } et { $to } ont obtenu environ { $percent } % d’interactions de plus que d’habitude ({ $posts } posts sur { $all }).
