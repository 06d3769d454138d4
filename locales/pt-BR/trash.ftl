title = Lixeira
search = Buscar posts excluídos
empty = A lixeira está vazia
empty-what = Os posts excluídos aparecem aqui e podem ser restaurados.
no-match = Nenhum post excluído encontrado
count =
    { $posts ->
        [1] { $posts } post excluído
       *[other] { $posts } posts excluídos
    }
older = Ver anteriores
newest = Voltar aos mais recentes
deleted-at = Excluído: { $when }
live-on = Ainda no ar: { $places }
restore = Restaurar
restored = Post restaurado
restored-as-draft = Post restaurado como rascunho
take-down = Tirar do ar
take-down-title = Tirar este post do ar?
delete-title = Excluir este post?
goes-to-trash = O post vai para a lixeira, de onde você pode restaurá-lo.
no-sign-in = Este computador não tem um login que possa excluí-lo. Reconecte a conta ou use o computador que publica nela.
choose = Escolha onde tirar este post do ar.
take-down-from = Tirar do { $network } ({ $handle })
delete-it-there = O Sendoff não pode tirá-lo do { $network } ({ $handle }). Exclua-o por lá.
unconfirmed = O post não foi confirmado no { $network } ({ $handle }) e pode estar no ar. Confira o perfil.
stop-and-take-down = Interromper e tirar do { $network } ({ $handle })
may-be-live-on = Pode estar no ar: { $places }.
part-may-be-live = Uma parte não foi confirmada e ainda pode estar no ar no { $network }. Confira o perfil.
cannot-undo = Tirar um post do ar é irreversível. As curtidas e os reposts se perdem.
stays-live = Continua no ar: { $places }.
delete-here = Excluir só no Sendoff
take-down-and-delete = Tirar do ar e excluir
delete = Excluir
not-taken-down = O post não foi tirado do { $network }. { $why }
said-deleted = Post movido para a lixeira.
said-taken-down = Post tirado do ar.
published-stay-live = Os posts publicados continuam nas redes. Você pode tirá-los do ar pela lixeira.
taken-down-at = Tirado do ar: { $when }
