title = Ideas
count =
    { $count ->
        [one] { $count } idea
       *[other] { $count } ideas
    }
first-collected = Recopiladas
first-next = Próximas
first-in-progress = En curso
filter = Filtrar ideas
empty = Reúne ideas para futuras publicaciones
empty-what = Basta con una línea. Añade después una nota, un enlace y etiquetas, y conviértela en borrador con una tecla.
nothing-found = Ninguna idea coincide con «{ $text }».
add-to = Nueva idea en «{ $name }»
example = Una idea o un enlace
column =
    { $count ->
        [one] { $name }, { $count } idea
       *[other] { $name }, { $count } ideas
    }
add-column = Nueva columna
new-column = Nueva columna
rename = Renombrar
rename-named = Renombrar «{ $name }»
column-name = Nombre de la columna
to-left = Mover a la izquierda
to-right = Mover a la derecha
delete-column = Eliminar columna
column-deleted = Columna «{ $name }» eliminada. Sus ideas pasaron a la primera columna
column-menu = Columna «{ $name }»
idea = Idea
note = Nota
note-hint = Será el texto del borrador.
link = Enlace
tags = Etiquetas
tags-hint = Sepáralas con comas.
tags-example = recetas, invierno
in-column = Columna
write = Crear publicación
open-post = Abrir publicación
deleted = Se eliminó «{ $title }»
moved = «{ $title }» pasó a «{ $column }»
written = Borrador creado con la idea
saved-by-itself = Se guarda automáticamente
fault-title = Una idea necesita un título. Se conservó el anterior.
fault-note = Las notas admiten hasta 8000 caracteres. Se conservó la anterior.
from-idea = De la idea
