title = Enlaces cortos
shorten-with = Acortar con { $service }
use-full = Usar enlaces completos
remaining =
    { $count ->
        [0] Todos los enlaces están acortados.
        [one] { $count } enlace se enviará completo.
       *[other] { $count } enlaces se enviarán completos.
    }
