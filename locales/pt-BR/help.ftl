title = Ajuda
contents = Sumário
nothing-found = Nada encontrado. Tente com menos palavras.
english-only = O manual só está disponível em inglês.
search-the-manual = Buscar no manual
help-and-user-guide = Ajuda e guia do usuário
