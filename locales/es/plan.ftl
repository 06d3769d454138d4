title = Plan y uso
group = Plan y marca
explained = Qué incluye este espacio de trabajo y cuánto has usado.
offline = No se puede conectar con el servidor. Este es tu plan según la última sincronización.
current = Plan actual
everything = Todo incluido
everything-team = Ningún plan limita a esta organización. Tiene todas las funciones.
everything-alone = Tu espacio personal tiene todas las funciones, sin límites. Los planes solo se aplican a las organizaciones.
trial = Prueba
trial-of = Prueba de { $days } días
renews = Próximo pago: { $day }
trial-ends = Tu prueba termina el { $day }. No se eliminará nada y las publicaciones programadas seguirán saliendo.
cancelled = Tu plan está cancelado y termina el { $day }. Las publicaciones programadas seguirán saliendo después.
past-due = El último pago falló. Para conservar este plan, un propietario debe actualizar el método de pago antes del { $day }.
lapsed = Un pago falló, así que tienes el plan gratuito hasta que se complete. No se eliminó nada y las publicaciones programadas siguen saliendo.
portal = Gestionar facturación
portal-opened = Tus facturas y métodos de pago están abiertos en el navegador.
usage = Uso
usage-note = Los límites mensuales se reinician el día 1 (UTC).
limit-members = Miembros
limit-accounts = Cuentas
limit-scheduled-posts = Publicaciones programadas al mes
limit-storage = Almacenamiento
limit-automations = Automatizaciones
limit-ai-requests = Solicitudes de IA al mes
feature-assistant = Asistente
feature-trends = Tendencias
feature-automations = Automatizaciones
feature-approval-chains = Cadenas de aprobación
feature-reports = Informes de estadísticas
feature-single-sign-on = Inicio de sesión único
feature-api = API
feature-branding = Marca propia
of = de { $allowed }
used-of = { $what }: has usado { $used } de { $allowed }.
unlimited = Sin límite
not-included = No incluido
near = Cerca del límite
reached = Límite alcanzado
exceeded = Límite superado
plans = Planes
owners-only = Solo un propietario puede cambiar el plan.
billed = Periodo de facturación
monthly = Mensual
yearly = Anual
a-month = al mes
a-year = al año
per-member = por miembro
for-members =
    { $count ->
        [one] { $price } por { $count } miembro
       *[other] { $price } por { $count } miembros
    }
free = Gratis
upgrade = Subir de plan
downgrade = Bajar de plan
choose = Elegir
subscribe = Suscribirse
resume = Reanudar
switch = Cambiar periodo de pago
change-title = Cambiar a { $plan }
gained = Obtienes
lost = Pierdes
columns-limit = Límite
columns-now = Ahora
columns-after = Después
columns-in-use = En uso
nothing-lost = No se elimina nada. Las publicaciones programadas siguen saliendo y las cadenas de aprobación existentes siguen aplicándose.
over-after = Donde superes un límite, no podrás añadir más hasta quedar por debajo.
pay-nothing = Este plan es gratuito y empieza ahora.
pay-cancel = Tu suscripción termina ahora. El tiempo no usado se descuenta de futuras facturas.
pay-trial = Gratis durante { $days } días, sin tarjeta. Después pasas al plan gratuito.
pay-after-trial = Gratis durante { $days } días; después, { $price }. Introduces tus datos de pago en Stripe, en el navegador.
pay-checkout = { $price }. Pagas en Stripe, en el navegador.
pay-prorated = { $price }. La diferencia del periodo actual se cobra o queda a tu favor ahora.
pay-operator = { $price }. Pide al operador del servidor que te asigne este plan.
to-checkout = Continuar al pago
start-trial = Iniciar prueba
change = Cambiar de plan
close = Cerrar
refused = El plan no cambió. El servidor indica: { $sentence }
copy-link = Copiar enlace de pago
waiting = Completa el pago en el navegador. Tu plan cambiará en cuanto Stripe lo confirme.
changed = Ahora tienes el plan { $plan }.
billing = Facturación
try-again = Reintentar
brand = Marca
brand-explained = El nombre, el logo y el color de este espacio de trabajo en las páginas para invitados, los correos y los informes.
brand-read-only = Solo los propietarios y administradores pueden cambiar la marca.
brand-saved = Marca guardada.
brand-preview = Vista previa del encabezado
brand-name = Nombre visible
colour = Color
colour-hint = Un código hexadecimal, como #2b55d9.
pick-colour = Elegir un color
logo = Logo
logo-hint = Usa un PNG, JPEG o WebP de hasta 2 MB. En una organización, cualquiera puede verlo.
choose-logo = Elegir imagen
remove-logo = Quitar
price-with-symbol = { $number } { $symbol }
megabytes = { $size } MB
gigabytes = { $size } GB

lacks-assistant = El plan { $plan } no incluye el asistente.
lacks-trends = El plan { $plan } no incluye tendencias.
lacks-automations = El plan { $plan } no incluye automatizaciones.
lacks-approval-chains = El plan { $plan } no incluye cadenas de aprobación.
lacks-reports = El plan { $plan } no incluye informes de estadísticas.
lacks-single-sign-on = El plan { $plan } no incluye el inicio de sesión único.
lacks-api = El plan { $plan } no incluye la API.
lacks-branding = El plan { $plan } no incluye marca propia.
allows-members =
    { $count ->
        [one] El plan { $plan } permite { $count } miembro.
       *[other] El plan { $plan } permite { $count } miembros.
    }
allows-accounts =
    { $count ->
        [one] El plan { $plan } permite { $count } cuenta.
       *[other] El plan { $plan } permite { $count } cuentas.
    }
allows-scheduled-posts =
    { $count ->
        [one] El plan { $plan } permite { $count } publicación programada al mes.
       *[other] El plan { $plan } permite { $count } publicaciones programadas al mes.
    }
allows-storage = El plan { $plan } permite { $size } de almacenamiento.
allows-automations =
    { $count ->
        [one] El plan { $plan } permite { $count } automatización.
       *[other] El plan { $plan } permite { $count } automatizaciones.
    }
allows-ai-requests =
    { $count ->
        [one] El plan { $plan } permite { $count } solicitud de IA al mes.
       *[other] El plan { $plan } permite { $count } solicitudes de IA al mes.
    }
upgrade-for-feature = Cambia a { $plan } para usar esta función.
upgrade-for-more = Cambia a { $plan } para tener más.
ask-for-larger-plan = Pide un plan superior al operador del servidor.
