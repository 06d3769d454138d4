title = Planificar con un chat de IA
week = Semana que planificar
this-week = Próximos 7 días
following-week = La semana siguiente
copy-step = Pasa el briefing a cualquier chat
copy-hint = Contiene tus datos, tu voz y los horarios libres. Pégalo en ChatGPT, Claude, Gemini u otro chat. No necesitas ninguna clave.
copy-brief = Copiar el briefing
read-brief = Leerlo antes
brief = El briefing
brief-copied = Copiado. Pégalo en tu chat.
brief-failed = No se pudo copiar el briefing. Selecciona su texto y cópialo.
add-photos = Fotos (opcional)
photos = Tus fotos, numeradas
photos-hint = Pega esta imagen en el mismo mensaje que el briefing. Así el chat ve tus fotos y las elige mejor.
copy-photos = Copiar imagen
photos-copied = Imagen copiada. Pégala en tu chat.
photos-failed = No se pudo copiar la imagen. El briefing funciona sin ella.
paste-step = Pega aquí su respuesta
paste-hint = Copia la respuesta entera. Sendoff revisa cada publicación y le añade su imagen.
import = Importar
importing = Revisando las publicaciones y añadiendo imágenes…
added =
    { $count ->
        [one] Se importó { $count } borrador.
       *[other] Se importaron { $count } borradores.
    }
unchanged = Estas publicaciones ya están en tu plan.
follow-up = Faltan publicaciones o hay que corregirlas. Envía el mensaje de seguimiento al mismo chat y pega también su respuesta.
copy-follow-up = Copiar seguimiento
other-way = Usar una clave de API o un modelo de este equipo
local-only = Esta identidad solo permite modelos de este equipo. Para planificar una buena semana hace falta uno grande.
without = Planificar sin chat
replaces = Los borradores de abajo usan las palabras de tus fuentes. La respuesta sustituye los que no conserves ni edites.
