empty = Aún no hay fuentes de tendencias
empty-text = Añade un feed, un servidor de Mastodon, un hashtag, Bluesky, Hacker News o un artículo de Wikipedia. Sendoff aprende qué es lo habitual allí y te avisa cuando un tema sube. No consulta nada hasta que añadas una fuente.
read-only = Tu rol no permite cambiar las fuentes.
sample = Datos de ejemplo: estas cifras son ficticias y no se consulta ninguna fuente.
rising = En alza
others = Otros temas
nothing-rising = Ahora nada está muy por encima de su nivel habitual.
not-checked = Aún no se ha leído ninguna fuente.
no-fit = No coincide con los temas de tus audiencias.
audience = Audiencia
drafted = Borrador creado.
sources = Fuentes
paused = En pausa
never-read = aún sin leer
muted = Temas silenciados
unmute = Dejar de silenciar
mute-word = Escribe una palabra y pulsa Enter
retention = Conservar el historial
retention-hint = Solo se guarda en este dispositivo.
new-title = Añadir fuente
edit-title = Editar fuente
kind-label = Tipo
feed-url = URL del feed
server = Servidor
api-url = URL de la API
api-url-hint = Déjala vacía para usar el servicio público.
hashtag = Hashtag
search = Palabras del título
article = Artículo
article-hint = Su título exacto.
edition = Idioma de la edición
contact = Correo o URL de contacto
contact-hint = Opcional. Wikipedia lo pide y puede limitar las solicitudes si falta.
for-audiences = Audiencias (todas, si no eliges ninguna)
privacy = El servidor ve tu dirección IP y lo que consultas. En una organización, el dispositivo de cada miembro consulta la fuente.
kind-feed = Feed
kind-mastodon = Tendencias de Mastodon
kind-hashtag = Hashtag de Mastodon
kind-bluesky = Tendencias de Bluesky
kind-hacker-news = Hacker News
kind-wikipedia = Visitas en Wikipedia
kind-hint-feed = RSS, Atom o JSON. Cuenta cada hora los temas de tus audiencias y las palabras de los titulares.
kind-hint-mastodon = Los hashtags y enlaces en tendencia de un servidor, cada 30 minutos.
kind-hint-hashtag = Cuántas cuentas usan un hashtag, cada 30 minutos.
kind-hint-bluesky = Lo que Bluesky señala como tendencia, cada 30 minutos.
kind-hint-hacker-news = Noticias nuevas sobre un tema, cada hora.
kind-hint-wikipedia = Cuánto se lee un artículo. Las cifras llegan un día después.
checked =
    { $failed ->
        [0] Las fuentes están al día.
        [one] No se pudo leer { $failed } fuente.
       *[other] No se pudieron leer { $failed } fuentes.
    }
more = Ver { $count } más
days = { $days } días
span =
    { $in_hours ->
        [true] { $count } horas
       *[false] { $count } días
    }
curve = { $span }: entre { $low } y { $high }
fits = Encaja con «{ $audience }»: { $topics }
avoided = Evitar con «{ $audience }»: { $words }
as-of = actualizado: { $time }
next-try = Próximo intento: { $time }.
saved = Se guardó «{ $name }».
deleted = Se eliminó «{ $name }».
idea-saved = Se guardó «{ $topic }» como idea.
was-muted = Se silenció «{ $topic }».
was-unmuted = Se dejó de silenciar «{ $topic }».
title = Tendencias
next-trend = Tendencia siguiente
previous-trend = Tendencia anterior
save-as-idea = Guardar como idea
draft-a-post = Crear borrador
draft-with-ai = Redactar con IA
mute-topic = Silenciar tema
add-source = Añadir fuente
check-now = Consultar ahora
go-to-trends = Ir a Tendencias
