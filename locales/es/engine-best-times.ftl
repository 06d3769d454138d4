unclear = Aún no hay una diferencia clara: en { $all } publicaciones, ninguna franja horaria destacó.
too-few-distinct = Aún no hay una diferencia clara: para comparar hacen falta { $minimum } publicaciones en una franja horaria y { $minimum } en otras. Una publicación en varias cuentas se cuenta una vez.
too-few = Aún no hay una diferencia clara: para comparar hacen falta { $minimum } publicaciones en una franja horaria y { $minimum } en otras.
best = Las publicaciones de { $from } a { $to } tuvieron cerca de un { $percent } % más de interacciones de lo habitual ({ $posts } de { $all } publicaciones).
