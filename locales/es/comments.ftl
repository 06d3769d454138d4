title = Comentarios
open =
    { $count ->
        [one] { $count } comentario abierto
       *[other] { $count } comentarios abiertos
    }
add = Comentar
add-what = Selecciona un texto para comentarlo o comenta toda la publicación. Los comentarios nunca se publican.
placeholder = ¿Qué habría que cambiar y por qué?
on-post = Sobre toda la publicación
drop-passage = Comentar toda la publicación
send = Comentar
reply = Responder
reply-placeholder = Tu respuesta
guest-reads = Este comentario es de un invitado, que puede ver tus respuestas.
edit = Editar
save = Guardar
resolve = Resolver
reopen = Reabrir
resolved =
    { $count ->
        [one] { $count } resuelto
       *[other] { $count } resueltos
    }
edited = editado
deleted-comment = Este comentario se eliminó.
changed = Este texto cambió
gone = Este texto ya no está en la publicación
go-there = Ver en la publicación
nobody = Nadie
said-added = Comentario añadido
said-deleted = Comentario eliminado
said-resolved = Comentario resuelto
said-reopened = Comentario reabierto
too-long = Los comentarios admiten hasta 4000 caracteres.
