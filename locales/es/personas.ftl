count =
    { $count ->
        [one] { $count } identidad
       *[other] { $count } identidades
    }
add = Nueva identidad
new-persona = Nueva identidad
empty-title = Añade tu primera identidad
empty-text = Una identidad es una voz con una audiencia y un grupo de cuentas. Elígela en una publicación para seleccionar sus cuentas y ver su guía de voz.
line =
    { $accounts ->
        [0]
            { $posts ->
                [0] sin cuentas
               *[other] sin cuentas · { $posts } por publicar
            }
        [one]
            { $posts ->
                [0] { $accounts } cuenta
               *[other] { $accounts } cuenta · { $posts } por publicar
            }
       *[other]
            { $posts ->
                [0] { $accounts } cuentas
               *[other] { $accounts } cuentas · { $posts } por publicar
            }
    }
name = Nombre
name-example = Panadería del Puerto
color = Color
color-name-clay = Arcilla
color-name-fern = Helecho
color-name-iris = Lirio
color-name-sea = Mar
color-name-sun = Sol
color-name-rose = Rosa
color-name-slate = Pizarra
color-name-plum = Ciruela
voice = Voz
voice-hint = Cómo habla esta identidad. Aparece junto a cada una de sus publicaciones.
voice-example = Cálida y breve. Dice «nosotros». Nunca grita, sin exclamaciones, un emoji como mucho.
audience = A quién se dirige
audience-hint = Con tus palabras. Para seguir temas y tendencias, elige además una audiencia guardada.
audience-example = Vecinos y visitantes de fin de semana que aprecian el buen pan.
accounts = Cuentas
accounts-hint = Al elegir la identidad en una publicación se seleccionan estas cuentas.
accounts-none = Aún no hay cuentas conectadas.
accounts-connect = Conectar una cuenta
link-tags = Seguimiento de enlaces (UTM)
link-tags-hint = Se añade a todos los enlaces que publica esta identidad, para que tu analítica muestre de dónde vienen las visitas. Los parámetros existentes se conservan.
link-source-hint = { "{" }network{ "}" } se reemplaza por el nombre de la red
link-example = https://example.com/noticias
saved = Guardada
unsaved = Sin guardar
said-deleted = Se eliminó { $name }
delete-named = Eliminar «{ $name }»
fault-name = Escribe un nombre para guardar esta identidad.
fault-long-name = Usa 80 caracteres como máximo.
fault-long = Usa 8000 caracteres como máximo.
