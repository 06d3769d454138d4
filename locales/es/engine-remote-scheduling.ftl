this-computer = Este dispositivo
other-computer = Otro dispositivo
manual = Manual
by-this-computer = La envía este dispositivo, así que Sendoff debe estar en marcha.
by-other-computer = La envía el dispositivo que conectó esta cuenta, así que Sendoff debe estar en marcha allí.
by-publisher = La envía { $name }, aunque este dispositivo esté apagado.
by-manual = Se publica manualmente, tras un recordatorio de Sendoff.
by-scheduler = La envía { $scheduler }, aunque este dispositivo esté apagado.
in-sample = Con una cuenta real, la enviaría { $scheduler }, aunque este dispositivo estuviera apagado.
not-yet = Aún no se ha entregado a { $scheduler }.
has-replies = { $scheduler } no puede programar hilos, respuestas ni primeros comentarios.
unsupported = { $scheduler } no puede programarla: el servidor, una opción o un archivo no es compatible.
too-soon = Entregarla a { $scheduler } requiere al menos { $minutes } minutos de margen.
too-far = Se entregará a { $scheduler } { $days } días antes de su fecha.
declined = { $scheduler } no la aceptó: { $detail }
no-bucket = Para entregar a { $scheduler } publicaciones con archivos, añade un bucket S3 en Ajustes.
not-ready = Se entregará a { $scheduler } cuando esté lista para salir.
unconfirmed = { $scheduler } no ha confirmado que tiene esta publicación. Mantén Sendoff en marcha hasta que lo haga.
awaiting-link = { $scheduler } ya debía enviarla. Sendoff aún no ha recibido el enlace.
outdated = { $scheduler } aún tiene la versión anterior. Saldrá a su hora original, salvo que Sendoff logre recuperarla o la elimines allí.
outdated-elsewhere = { $scheduler } aún tiene la versión anterior. Saldrá a su hora original, salvo que la recupere el dispositivo que publica en esta cuenta o la elimines en { $scheduler }.
outdated-past = La versión anterior no se recuperó a tiempo. Es probable que { $scheduler } la haya publicado.
withdrawing = Sendoff está recuperando esta publicación. Hasta que se confirme, { $scheduler } aún puede publicarla.
overdue = { $scheduler } no ha confirmado que esta publicación salió. Compruébalo allí.
overdue-title = Puede que una publicación no haya salido
not-withdrawn-title = No se ha recuperado una publicación
old-published-title = Salió una versión anterior
old-published = { $scheduler } la publicó antes de que Sendoff pudiera recuperarla. Puedes retirarla.
published-early-title = Una publicación salió antes de tiempo
published-early = { $scheduler } ignoró la hora programada. Sendoff enviará directamente las demás publicaciones de esta cuenta.
untraceable = Sendoff la entregó y no sabe qué pasó con ella. Revisa allí también las publicaciones programadas.
no-scheduler = Esta cuenta no tiene un planificador al que Sendoff pueda entregar publicaciones.
server-too-old = Hay que actualizar el servidor de tu equipo para poder entregar publicaciones.
still-has-posts =
    { $count ->
        [one] { $scheduler } aún tiene una publicación de esta cuenta. Sendoff detuvo las entregas y la está recuperando. Inténtalo después.
       *[other] { $scheduler } aún tiene { $count } publicaciones de esta cuenta. Sendoff detuvo las entregas y las está recuperando. Inténtalo después.
    }
log-begin = Validación y cuenta comprobadas; entregando la publicación al planificador.
log-accepted = El planificador tiene la publicación.
log-not-sent = No se pudo entregar la publicación. Sendoff volverá a intentarlo.
log-declined = El planificador no aceptó la publicación, así que la enviará Sendoff.
log-withdraw = Recuperando la publicación del planificador.
log-withdrawn = Recuperada del planificador.
log-published = El planificador la publicó.
log-failed = Se aceptó, pero no se pudo publicar.
log-absent = Se consultó el planificador: no está programada ni publicada.
log-abandoned = Elegiste revisar tú el planificador.
