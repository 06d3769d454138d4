no-answer = No basta para una publicación. Añade un detalle u omite la pregunta.
already-answered = Esta pregunta ya tiene respuesta. Edita su borrador.
none-found = No se encontraron respuestas nuevas. Empieza cada una en otra línea con el número de su pregunta, como «1.»
origin = Tu respuesta
bio = Biografía
too-long = Este texto tiene más de { $limit } caracteres. Pega solo la parte con las respuestas.
other-business = Este texto cita las preguntas para { $name }. Elige esa identidad y pégalo allí.
