title = Modelos para comprobaciones y búsqueda
hint = Descargas opcionales de Hugging Face. Se ejecutan dentro de Sendoff y no envían nada.
entailment = Avisos de contradicción
entailment-hint = Avisa si una sugerencia parece contradecir tu texto. Solo en inglés.
embedding = Búsqueda por significado
embedding-hint = Encuentra publicaciones y datos clave que usan otras palabras u otro idioma.
details = { $name } · { $megabytes } MB · { $licence }
installed = Instalado
ready = Ya puedes usar «{ $feature }».
related = Publicaciones relacionadas
indexing =
    { $count ->
        [one] La búsqueda por significado aún está leyendo { $count } publicación.
       *[other] La búsqueda por significado aún está leyendo { $count } publicaciones.
    }
