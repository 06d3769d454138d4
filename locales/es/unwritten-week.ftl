not-written = { $days } · aún sin escribir
days = Días por llenar
follow-steps = Sigue los dos pasos de abajo y tus publicaciones aparecerán aquí.
has-drafts =
    { $count ->
        [one] Ya tienes { $count } borrador.
       *[other] Ya tienes { $count } borradores.
    }
replaces-drafts = Una respuesta nueva sustituye los borradores que no hayas conservado, editado ni enviado a un cliente.
back = Volver a las publicaciones
add = Añadir
stuck = ¿Sin ideas? Prueba con esto:
photos = ¿Hay fotos nuevas?
drop-photos = Suelta aquí las fotos
choose-photos = o elígelas
add-photos = Añadir fotos
photos-hint = Primero se ofrecen las fotos nuevas y luego las anteriores.
ask = Pide a un chat de IA que la escriba
copy-and-open = Copiar y abrir { $chat }
copy = Copiar la petición
request = Lo que recibe el chat
ask-hint = Pégalo allí. El chat recibe tus datos, novedades y publicaciones recientes.
copied-for = Copiado. Pégalo en { $chat }
copied = Copiado. Pégalo en tu chat
copy-again = Copiar de nuevo
copy-failed = No se pudo copiar. Selecciona el texto y cópialo.
changed = Has añadido algo después. Copia de nuevo para que el chat también lo reciba.
paste-photos = Pega allí también tus fotos
copy-photos = Copiar fotos
sheet-hint = Recibe copias pequeñas para escribir sobre lo que muestran.
answer = La respuesta completa, tal cual
answer-hint = Sendoff crea las imágenes y coteja precios y fechas con tus datos.
ask-missing = Pedir las que faltan ({ $count })
without-ai = Escribirla sin IA
without-ai-hint = Sendoff redacta borradores con tus propias palabras.
needs-line = Sin IA, una publicación necesita tus propias palabras. Escribe una línea sobre tus fotos o añade una novedad.
needs-news = Sin IA, una publicación necesita tus propias palabras. Añade una novedad, o una foto con una línea sobre ella.
add-news = Escribir una novedad
another-chat = Usar otro chat
another-chat-hint = Sirve cualquier chat de IA. Copia esto, pégalo allí y trae su respuesta.
short = Más corta, para un chat que rechaza mensajes largos
use-chat = Usar un chat en su lugar
use-model = Usar mi modelo de IA en su lugar
write = Escribir mi semana
local-only = Aquí solo se permiten modelos de IA de este equipo. Hace falta uno grande para escribir una buena semana.
reopen = Novedades, fotos y chat de IA
