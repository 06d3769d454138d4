unauthenticated = Primero inicia sesión.
forbidden = No tienes permiso para hacer esto.
not-found = No se encontró.
method-not-allowed = Esta URL no admite ese método.
conflict = No es posible en el estado actual.
precondition-failed = Esto cambió desde que lo leíste.
malformed = La solicitud tiene un formato incorrecto.
too-large = La solicitud es demasiado grande.
unsupported-media-type = Esta URL no acepta ese tipo de contenido.
too-many-requests = Demasiados intentos. Espera un momento e inténtalo de nuevo.
busy = El servidor está ocupado. Inténtalo en un momento.
timeout = La solicitud tardó demasiado.
internal = Algo salió mal en el servidor.
invalid-request = Esta solicitud de inicio de sesión no es válida.
invalid-grant = Este inicio de sesión ya no es válido.
sign-in-over = Este inicio de sesión caducó. Empieza de nuevo.
weak-password = Esta contraseña es demasiado fácil de adivinar.
no-password = Esta persona inicia sesión sin contraseña.
factor-needed = Confírmalo con tu segundo factor.
factor-required = Esta organización exige un segundo factor. Configúralo en tu cuenta e inténtalo de nuevo.
session-too-old = Esta organización limita la duración de las sesiones. Vuelve a iniciar sesión.
sso-required = Esta organización exige el inicio de sesión único. Confírmalo en Ajustes > Equipo > Inicio de sesión único.
plan-limit = El plan de tu organización no lo permite.
plan-limit-detail = El plan de tu organización no lo permite. Un propietario puede ver los límites en Equipo → Plan y uso.
storage-full = Tu organización no tiene espacio suficiente para este archivo.
wrong-content = El contenido no coincide con lo declarado.
provider-refused = Tu proveedor de inicio de sesión no confirmó tu identidad.
failed-title = No funcionó
wait-title = Un momento
not-found-title = Página no encontrada
error-title = Algo salió mal
retry-in =
    { $seconds ->
        [one] Inténtalo de nuevo en { $seconds } segundo.
       *[other] Inténtalo de nuevo en { $seconds } segundos.
    }
wrong-password = La contraseña es incorrecta.
