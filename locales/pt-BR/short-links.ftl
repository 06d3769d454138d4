title = Links curtos
shorten-with = Encurtar com { $service }
use-full = Usar links completos
remaining =
    { $count ->
        [0] Todos os links foram encurtados.
        [1] { $count } link sairá sem encurtar.
       *[other] { $count } links sairão sem encurtar.
    }
