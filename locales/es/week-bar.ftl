posts =
    { $count ->
        [one] { $count } publicación
       *[other] { $count } publicaciones
    }
side = Ideas
change-look = Cambiar el estilo
add-post = Añadir una publicación
add-post-hint = a partir de una foto, un artículo o una idea
schedule =
    { $count ->
        [one] Programar { $count } publicación
       *[other] Programar { $count } publicaciones
    }
automatic-on = Automático en { $networks }
by-themselves =
    { $count ->
        [one] { $count } publicación sale sola
       *[other] { $count } publicaciones salen solas
    }
while-running =
    { $count ->
        [one] { $count } publicación sale si Sendoff está abierto
       *[other] { $count } publicaciones salen si Sendoff está abierto
    }
you-post-on = Tú publicas en { $networks }
with-reminders =
    { $count ->
        [one] { $count } publicación, con recordatorio
       *[other] { $count } publicaciones, con recordatorios
    }
you-post-all =
    { $count ->
        [one] Publicas { $count } tú
       *[other] Publicas las { $count } tú
    }
needs-fix = Hay que corregir: { $day }
awaits-change = Espera un cambio: { $day }
send-again = Hay que revisar y reenviar: { $day }
need-fixes =
    { $count ->
        [one] Hay que corregir { $count } publicación
       *[other] Hay que corregir { $count } publicaciones
    }
new-account =
    { $count ->
        [one] Tu borrador planificado aún no va a { $network }.
       *[other] Ninguno de tus { $count } borradores planificados va aún a { $network }.
    }
add-account = Añadir { $network }
account-added =
    { $count ->
        [one] Se añadió { $network } a { $count } borrador.
       *[other] Se añadió { $network } a { $count } borradores.
    }
too-far =
    { $count ->
        [one] { $count } publicación queda demasiado lejos para { $service }
       *[other] { $count } publicaciones quedan demasiado lejos para { $service }
    }
unanswered =
    { $count ->
        [one] Incluye { $count } publicación sin respuesta del cliente
       *[other] Incluye { $count } publicaciones sin respuesta del cliente
    }
confirm =
    { $count ->
        [one] Confirmar cambios de { $count } publicación
       *[other] Confirmar cambios de { $count } publicaciones
    }
confirmed =
    { $count ->
        [one] Cambios de { $count } publicación confirmados
       *[other] Cambios de { $count } publicaciones confirmados
    }
starting-points =
    { $count ->
        [one] { $count } borrador espera a que lo conserves o lo edites
       *[other] { $count } borradores esperan a que los conserves o los edites
    }
posts-a-week =
    { $count ->
        [one] { $count } publicación por semana
       *[other] { $count } publicaciones por semana
    }
two-languages = { $first } + { $second }
change-setting = { $setting }: cambiar
other-language = Otro idioma
second-language = Añadir un segundo idioma
setting-saved = Nuevo ajuste: { $setting }.
setting-removed-drafts =
    { $count ->
        [one] Nuevo ajuste: { $setting }. Se quitó { $count } borrador.
       *[other] Nuevo ajuste: { $setting }. Se quitaron { $count } borradores.
    }
instruction-sets = Ajuste: { $settings }
no-instructions = Escribe una instrucción como «no uses nunca emojis» en «Cuéntale lo que sea a Sendoff» y aparecerá aquí.
