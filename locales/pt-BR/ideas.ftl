title = Ideias
count =
    { $count ->
        [1] { $count } ideia
       *[other] { $count } ideias
    }
first-collected = Anotadas
first-next = Próximas
first-in-progress = Em andamento
filter = Filtrar ideias
empty = Guarde ideias para os próximos posts
empty-what = Uma linha basta. Adicione nota, link e tags depois e transforme em rascunho com uma tecla.
nothing-found = Nenhuma ideia com “{ $text }”.
add-to = Nova ideia em “{ $name }”
example = Uma ideia ou um link
column =
    { $count ->
        [1] { $name }, { $count } ideia
       *[other] { $name }, { $count } ideias
    }
add-column = Nova coluna
new-column = Nova coluna
rename = Renomear
rename-named = Renomear “{ $name }”
column-name = Nome da coluna
to-left = Mover para a esquerda
to-right = Mover para a direita
delete-column = Excluir coluna
column-deleted = Coluna “{ $name }” excluída. As ideias foram para a primeira coluna
column-menu = Coluna “{ $name }”
idea = Ideia
note = Nota
note-hint = Vira o texto do rascunho.
link = Link
tags = Tags
tags-hint = Separe com vírgulas.
tags-example = receitas, inverno
in-column = Coluna
write = Criar post
open-post = Abrir post
deleted = Ideia “{ $title }” excluída
moved = Ideia “{ $title }” movida para “{ $column }”
written = Rascunho criado a partir da ideia
saved-by-itself = Salva automaticamente
fault-title = A ideia precisa de um título. O anterior foi mantido.
fault-note = As notas podem ter até 8.000 caracteres. A anterior foi mantida.
from-idea = Da ideia
