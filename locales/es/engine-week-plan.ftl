reason-fresh = Ninguna publicación de las últimas tres semanas trata de esto.
reason-mentioned = Las publicaciones recientes solo lo han mencionado.
reason-soon =
    { $days ->
        [0] Su fecha es el día de esta publicación.
        [one] Su fecha es el día después de esta publicación.
       *[other] Su fecha es { $days } días después de esta publicación.
    }
reason-audience = «{ $topic }» es uno de los temas de tu audiencia.
reason-idea = Es una de tus ideas y aún no tiene publicación.
reason-dated-idea = Planificaste esta idea para este día.
reason-campaign = La campaña «{ $name }» está en curso.
reason-article = Es un artículo nuevo de tu sitio web.
reason-trend = Está en alza y encaja con tu audiencia. { $evidence }
reason-top-post = Ya funcionó bien antes. { $evidence }
reason-like-top-post = Una publicación sobre esto funcionó bien. { $evidence }
kind-fact = temas de tus datos clave
kind-audience = temas de tu audiencia
kind-idea = tus ideas
kind-campaign = campañas
kind-article = artículos nuevos
kind-trend = tendencias
kind-top-post = temas que funcionaron bien
more-of = Más a menudo: { $kind }. Conservaste { $seen } de { $of }.
less-of = Menos a menudo: { $kind }. Descartaste { $seen } de { $of }.
shorter = Publicaciones más cortas, de unos { $characters } caracteres. Acortaste { $seen } de { $of } publicaciones editadas.
longer = Publicaciones más largas, de unos { $characters } caracteres. Alargaste { $seen } de { $of } publicaciones editadas.
with-emoji = Con emojis. Los añadiste a { $seen } de { $of } publicaciones.
without-emoji = Sin emojis. Los quitaste de { $seen } de { $of } publicaciones.
with-hashtags = Con hashtags. Los añadiste a { $seen } de { $of } publicaciones.
without-hashtags = Sin hashtags. Los quitaste de { $seen } de { $of } publicaciones.
without-word = Sin «{ $word }». Quitaste la palabra de { $seen } de { $of } publicaciones.
without-photos = Sin fotos de la biblioteca. Quitaste la foto de { $seen } de { $of } publicaciones.
without-cards = Tarjetas solo si una red exige una imagen. Quitaste la tarjeta de { $seen } de { $of } publicaciones.
