title = Comentários
open =
    { $count ->
        [1] { $count } comentário em aberto
       *[other] { $count } comentários em aberto
    }
add = Comentar
add-what = Selecione um trecho para comentar, ou comente o post inteiro. Os comentários nunca são publicados.
placeholder = O que deve mudar e por quê?
on-post = Sobre o post inteiro
drop-passage = Comentar o post inteiro
send = Comentar
reply = Responder
reply-placeholder = Sua resposta
guest-reads = Este comentário é de um convidado, que pode ver suas respostas.
edit = Editar
save = Salvar
resolve = Resolver
reopen = Reabrir
resolved =
    { $count ->
        [1] { $count } resolvido
       *[other] { $count } resolvidos
    }
edited = editado
deleted-comment = Este comentário foi excluído.
changed = Este trecho mudou
gone = Este trecho não está mais no post
go-there = Ver no post
nobody = Ninguém
said-added = Comentário adicionado
said-deleted = Comentário excluído
said-resolved = Comentário resolvido
said-reopened = Comentário reaberto
too-long = Os comentários podem ter até 4.000 caracteres.
