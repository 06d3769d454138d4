title = Ayuda
contents = Índice
nothing-found = Sin resultados. Prueba con menos palabras.
english-only = El manual solo está disponible en inglés.
search-the-manual = Buscar en el manual
help-and-user-guide = Ayuda y guía de uso
