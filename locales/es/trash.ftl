title = Papelera
search = Buscar en la papelera
empty = La papelera está vacía
empty-what = Las publicaciones que eliminas aparecen aquí y puedes restaurarlas.
no-match = Ninguna publicación eliminada coincide
count =
    { $posts ->
        [one] { $posts } publicación eliminada
       *[other] { $posts } publicaciones eliminadas
    }
older = Ver anteriores
newest = Volver a las más recientes
deleted-at = Eliminada: { $when }
live-on = Sigue visible en { $places }
restore = Restaurar
restored = Publicación restaurada
restored-as-draft = Publicación restaurada como borrador
take-down = Retirar
take-down-title = ¿Retirar esta publicación?
delete-title = ¿Eliminar esta publicación?
goes-to-trash = La publicación pasa a la papelera, donde puedes restaurarla.
no-sign-in = Este dispositivo no tiene credenciales para eliminarla. Reconecta la cuenta o usa el dispositivo que publica en ella.
choose = Elige de dónde retirar esta publicación.
take-down-from = Retirarla de { $network } ({ $handle })
delete-it-there = Sendoff no puede retirarla de { $network } ({ $handle }). Elimínala allí.
unconfirmed = Está sin confirmar en { $network } ({ $handle }) y puede estar visible. Revisa ese perfil.
stop-and-take-down = Detenerla y retirarla de { $network } ({ $handle })
may-be-live-on = Puede estar visible en { $places }.
part-may-be-live = Una parte está sin confirmar y puede seguir visible en { $network }. Revisa ese perfil.
cannot-undo = Retirar una publicación no se puede deshacer. Se pierden sus me gusta y reposts.
stays-live = Seguirá visible en { $places }.
delete-here = Eliminar solo en Sendoff
take-down-and-delete = Retirar y eliminar
delete = Eliminar
not-taken-down = La publicación no se retiró de { $network }. { $why }
said-deleted = La publicación pasó a la papelera.
said-taken-down = Publicación retirada.
published-stay-live = Lo ya publicado sigue visible en sus redes. Puedes retirarlo desde la papelera.
taken-down-at = Retirada: { $when }
