title = Informe de redes sociales
all-accounts = Todas las cuentas
compared-with = { $period }, frente a { $previous }
sample = Datos de ejemplo: estas métricas son ficticias
empty = No hay métricas de este periodo.
before = antes { $value }
in-period = { $change } en este periodo
summary = Resumen
written-by = Escrito por el modelo de IA { $model }. Todas sus cifras aparecen en este informe.
over-time = Evolución
by-day = Por día
by-week = Por semana
dashed = línea discontinua: periodo anterior
grey = gris: periodo anterior
activity = { $figure } en publicaciones de cualquier fecha
total-for = Total de { $period }, en publicaciones de cualquier fecha
went-out =
    { $count ->
        [one] En este periodo salió { $count } publicación.
       *[other] En este periodo salieron { $count } publicaciones.
    }
went-out-with =
    { $count ->
        [one] En este periodo salió { $count } publicación, con { $result }.
       *[other] En este periodo salieron { $count } publicaciones, con { $result }.
    }
view-count =
    { $count ->
        [one] { $count } visualización
       *[other] { $count } visualizaciones
    }
engagement-count =
    { $count ->
        [one] { $count } interacción
       *[other] { $count } interacciones
    }
best-post = Mejor publicación
latest-post = Última publicación
best-posts = Mejores publicaciones
latest-posts = Últimas publicaciones
no-text = (sin texto)
breakdowns = En detalle
audience = Audiencia
share = Porcentaje
definitions = Definiciones
dash = Un guion significa que la métrica no está disponible. No significa cero.
totals = Totales
figure = Métrica
days = Días
accounts = Cuentas
post = Publicación
published = Publicada
date = Fecha
network = Red
account = Cuenta
persona = Empresa
format = Formato
label = Etiqueta
text = Texto
link = Enlace
source = Fuente
no-summary = El informe no tiene resumen. { $reason }
unchecked-summary = El texto del modelo no pasó las comprobaciones.
no-brand-font = La fuente { $font } no está instalada en este dispositivo o no se puede incrustar, así que el informe usa la fuente predeterminada.
no-logo = El logo no está en este dispositivo o no se puede leer, así que el informe no lo incluye.
no-font = Ninguna fuente de este dispositivo tiene estos caracteres, así que aparecen como recuadros: { $characters }
too-many = Solo se incluyen las { $limit } publicaciones más recientes. Elige un periodo más corto para ver las demás.

country = País
location = Ubicación
age = Edad
gender = Género
industry = Sector
job-title = Cargo
seniority = Nivel profesional
company-size = Tamaño de la empresa
company = Empresa

percentage = { $number } %
day-and-month =
    { $month ->
        [1] { $day } ene
        [2] { $day } feb
        [3] { $day } mar
        [4] { $day } abr
        [5] { $day } may
        [6] { $day } jun
        [7] { $day } jul
        [8] { $day } ago
        [9] { $day } sep
        [10] { $day } oct
        [11] { $day } nov
       *[12] { $day } dic
    }
with-year = { $date } { $year }
inbox = Bandeja
inbox-days = Bandeja por día
inbox-received = Mensajes recibidos
inbox-sent = Respuestas enviadas
inbox-rate = Tasa de respuesta
inbox-median = Tiempo de respuesta
inbox-median-seconds = Mediana del tiempo de respuesta (segundos)
inbox-mean-seconds = Tiempo medio de respuesta (segundos)
inbox-slowest-seconds = Respuesta más lenta (segundos)
inbox-minutes = { $minutes } min
inbox-hours = { $hours } h { $minutes } min
inbox-note = El tiempo de respuesta es la mediana del tiempo entre el primer mensaje sin contestar de una conversación y la siguiente respuesta, incluidos noches y fines de semana. La tasa de respuesta es el porcentaje de mensajes seguidos de una respuesta.
column-rate-by-views = Tasa de interacción por vistas
column-rate-by-followers = Tasa de interacción por seguidores
in-month = { $value } en { $month }
same-days-before = { $value } en los mismos días anteriores
on-days = Antes: { $value } ({ $days })
days-until = { $first }–{ $last }
your-best-post = Tu mejor publicación
your-best-posts = Tus mejores publicaciones
best-and-latest-posts = Tus mejores y últimas publicaciones
click-count =
    { $count ->
        [one] { $count } clic
       *[other] { $count } clics
    }
rating =
    { $count ->
        [0] de 5 estrellas en Google
        [one] estrellas en Google · { $count } reseña nueva
       *[other] estrellas en Google · { $count } reseñas nuevas
    }
quotation = «{ $text }»
from-inbox = Las cifras de { $figures } proceden de tus mensajes.
from-person = Las cifras de { $figures } se registraron manualmente.
from-inbox-and-person = Las cifras de { $figures } proceden de tus mensajes o se registraron manualmente.
from-google = Google contó { $figures } en tu Perfil de Empresa.
from-posts = Los clics al sitio web incluyen los de los enlaces de tus publicaciones.
credited = Un resultado solo se atribuye a una publicación si un cliente la respondió, la mencionó o hizo clic en su enlace.
reach-incomplete = Las visualizaciones y las interacciones pueden ser más, porque faltaban algunas cifras.
one-enquiry = Consulta
one-booking = Reserva
one-call = Llamada
one-direction-request = Solicitud de ruta
one-website-click = Clic al sitio web
one-post = Publicación
one-view = Visualización
one-engagement = Interacción
one-follower = Seguidor
what-went-out = Lo que se publicó
story = Historia
post-count =
    { $count ->
        [one] { $count } publicación
       *[other] { $count } publicaciones
    }
with-stories =
    { $count ->
        [one] { $posts } y { $count } historia
       *[other] { $posts } y { $count } historias
    }
on-networks = { $posts }, en { $networks }
some-shown = { $posts }, de las que se muestran { $count }
none-went-out = No salió ninguna publicación en este periodo.
posts-unknown = Las cifras de este periodo son diarias y no detallan sus publicaciones.
next-month = En { $month }
coming-up = Próximamente
none-ready = Aún no hay publicaciones programadas.
ready-count =
    { $count ->
        [one] Al menos { $count } publicación
       *[other] Al menos { $count } publicaciones
    }
note-title = Una nota para ti
short-weekday =
    { $day ->
        [1] lun
        [2] mar
        [3] mié
        [4] jue
        [5] vie
        [6] sáb
       *[7] dom
    }
