title = Aprobaciones

step-state-later = después
step-state-open = pendiente
step-state-met = aprobado
step-state-stuck = bloqueado
asks-you = te toca
approved-by = Aprobada por { $names }
waits = Esperando a { $who }
so-many = Aprobaciones: { $done } de { $needed }
some-of = { $count } de entre { $who }
of-role-owner = un propietario
of-role-administrator = un administrador
of-role-approver = un aprobador
of-role-creator = un creador
of-role-viewer = un lector
of-role-own = un rol eliminado
of-role-guest = un invitado
or = o
and = y
deadline = Plazo: { $when }
overdue-since = Plazo vencido: { $when }
stuck = No quedan aprobadores para este paso. Alguien que gestione las cadenas de aprobación debe añadir uno.

panel = Aprobación
will-need = Cuando la programes, esta publicación necesitará la aprobación de { $steps }.
needed-step = { $who } ({ $name })
then = , luego de{ " " }
beside-that = ; también de{ " " }
waiting = Pendiente de aprobación
waits-for = Pendiente: { $steps }
changes-requested = Se pidieron cambios. Edita la publicación y confirma los cambios para que vuelva a revisión.
held = Retenida por { $names }. No saldrá mientras siga retenida.
rejected = Esta publicación se rechazó y no saldrá. Edítala y envíala de nuevo a revisión, o desprográmala.
approved-unnamed = Aprobada
overridden = { $name } forzó la aprobación
own-work = No puedes aprobar tu propia publicación.
reads-only = Tienes acceso de solo lectura. Puedes revisar esta publicación cuando te lo pidan, pero no editarla.
offline = Estás sin conexión. Tu decisión se enviará al reconectar y solo valdrá si la publicación no ha cambiado.

said = Decisiones
earlier = sobre una versión anterior

guests = Correos a invitados
guest-mailed = Se envió un correo a { $name } { $when }
guest-opened = abierto { $when }
guest-not-opened = aún sin abrir
guest-without-link = { $name } no puede responder: su enlace se revocó.
guest-without-email = No se puede consultar a { $name }: este servidor no envía correos. Quita al invitado de la cadena y usa «Enviar al cliente».
ask-again = Reenviar
said-asked-again = Enviando otro correo a { $name }
revoke-link = Revocar el enlace de { $name }
said-link-revoked = Se revocó el enlace de { $name }

approve = Aprobar
request = Pedir cambios
hold = Retener por ahora…
reject = Rechazar…
override- = Forzar aprobación…
withdraw-approve = Retirar mi aprobación
withdraw-hold = Dejar de retener
withdraw-decision = Retirar mi decisión
more = Más decisiones
ask-title-approve = Aprobar
ask-title-request-changes = Pedir cambios
ask-title-reject = Rechazar
ask-title-hold = Retener por ahora
ask-title-override = Forzar aprobación
ask-what-request-changes = La publicación vuelve a su autor con tu nota.
ask-what-reject = La publicación no saldrá. Su autor puede editarla y enviarla de nuevo a revisión.
ask-what-hold = La publicación no saldrá hasta que dejes de retenerla. No hacen falta cambios y las aprobaciones se conservan.
ask-what-override = La publicación saldrá sin todas sus aprobaciones. Quedan registrados tu nombre y el motivo.
note-request-changes = ¿Qué hay que cambiar?
note-override = Motivo
note-optional = Nota
note-missing = Añade una nota breve para que los demás sepan por qué.
note-long = Usa 2000 caracteres como máximo.
done-offline = Se enviará cuando recuperes la conexión y solo valdrá si la publicación no ha cambiado.
left =
    { $count ->
        [one] Se omitió «{ $title }»: { $why }
       *[other] Se omitieron { $count } publicaciones, entre ellas «{ $title }»: { $why }
    }
withdrawn = Se retiró tu decisión
not-saved = Tus cambios aún se están guardando. Inténtalo en un momento.

mine = Te esperan
others = Esperan a otros
on-hold = Retenidas
sent-back = Devueltas
to-approve = Necesita tu aprobación
list = Publicaciones pendientes de aprobación
waits-for-me =
    { $count ->
        [0] No tienes nada pendiente
        [one] Te espera { $count } publicación
       *[other] Te esperan { $count } publicaciones
    }
nothing = No tienes nada pendiente
nothing-what = Aquí aparecen las publicaciones que necesitan tu aprobación, con las más urgentes primero.
no-chains = No se requieren aprobaciones
no-chains-what = Con una cadena de aprobación, las publicaciones solo salen cuando las aprueban las personas indicadas. Crea una en Ajustes > Equipo.
signed-by = De { $name }
signed-when = Enviada por { $name }, { $when }
due = plazo: { $when }
overdue = vencida
changed = modificada
time-field = Sale
goes-out = Sale: { $when }
open = Abrir en el Editor
own-text = texto propio
enlarge-images =
    { $count ->
        [one] Ampliar imagen
       *[other] Ampliar { $count } imágenes
    }
shrink-images = Reducir
choose-one = Selecciona una publicación a la izquierda para revisarla.
picked =
    { $count ->
        [one] { $count } seleccionada
       *[other] { $count } seleccionadas
    }
picked-label = Acciones para las publicaciones seleccionadas
pick-none = Deseleccionar
approve-many =
    { $count ->
        [one] ¿Aprobar { $count } publicación?
       *[other] ¿Aprobar { $count } publicaciones?
    }
approve-many-what = Apruebas cada publicación tal como está ahora. Para deshacerlo, tendrás que retirar cada aprobación por separado.

verdict-approve =
    { $mine ->
        [true] La aprobaste
       *[false] { $who } la aprobó
    }
verdict-request-changes =
    { $mine ->
        [true] Pediste cambios
       *[false] { $who } pidió cambios
    }
verdict-reject =
    { $mine ->
        [true] La rechazaste
       *[false] { $who } la rechazó
    }
verdict-hold =
    { $mine ->
        [true] La retuviste
       *[false] { $who } la retuvo
    }
verdict-override =
    { $mine ->
        [true] Forzaste la aprobación
       *[false] { $who } forzó la aprobación
    }
changed-since-approve =
    { $mine ->
        [true] Modificada desde que la aprobaste
       *[false] Modificada desde que { $who } la aprobó
    }
changed-since-request-changes =
    { $mine ->
        [true] Modificada desde que pediste cambios
       *[false] Modificada desde que { $who } pidió cambios
    }
changed-since-reject =
    { $mine ->
        [true] Modificada desde que la rechazaste
       *[false] Modificada desde que { $who } la rechazó
    }
changed-since-hold =
    { $mine ->
        [true] Modificada desde que la retuviste
       *[false] Modificada desde que { $who } la retuvo
    }
changed-since-override =
    { $mine ->
        [true] Modificada desde que forzaste la aprobación
       *[false] Modificada desde que { $who } forzó la aprobación
    }
changed-since-review = Modificada desde la última revisión

subject-untitled = la publicación
subject-title = «{ $title }»
subject-posts =
    { $count ->
        [one] { $count } publicación
       *[other] { $count } publicaciones
    }
done-approve = Aprobaste { $what }
done-request-changes = Pediste cambios en { $what }
done-reject = Rechazaste { $what }
done-hold = Retuviste { $what }
done-override = Forzaste la aprobación de { $what }
