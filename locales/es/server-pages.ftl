back = Atrás
confirm = Confirmar
proceed = Continuar
open-sendoff =
    { $branded ->
        [true] Abrir la app
       *[false] Abrir Sendoff
    }
close = Puedes cerrar esta página.
close-and-return = Puedes cerrar esta página y volver a la app.
code-label = Código del correo
code-sent = Te enviamos un código por correo. Introdúcelo abajo.
wrong-code = Ese código es incorrecto o caducó. Cada código vale para 30 minutos y cinco intentos. Vuelve atrás para pedir otro.
join-title = Unirse a una organización
join-invited = Te invitaron a una organización en { $server }.
join-copy-code =
    { $branded ->
        [true] ¿No se abrió la app? Pregunta a tu equipo cómo instalarla, o copia este código y elige «Unirse a una organización» en la app:
       *[false] ¿No se abrió Sendoff? Instálalo primero, o copia este código y elige «Unirse a una organización» en Sendoff:
    }
join-copy-link = Copia el enlace del correo y elige «Unirse a una organización» en la app.
connect-title = Conecta tu cuenta
connect-copy-url = ¿No se abrió Sendoff? Copia la URL de esta página de la barra de direcciones y pégala en Sendoff.
connect-start = Esta página termina de conectar una cuenta de red social. Empieza en Sendoff, en Cuentas.
paid-title = Gracias
paid = Tu nuevo plan aparecerá en Sendoff en cuanto Stripe confirme el pago.
billing-title = Volver a Sendoff
billing = Los cambios de tu suscripción aparecerán en Sendoff en un momento.
source = Código fuente
licence = Este servicio usa Sendoff { $version }, software libre bajo la GNU Affero General Public License, versión 3 o posterior. Se ofrece sin ninguna garantía.
get-source = Obtener el código fuente
ask-for-source = Pide una copia del código fuente al operador de este servidor.
