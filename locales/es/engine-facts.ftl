recognised = Este texto se reconoció a partir de una imagen. Revisa los nombres y los precios.
unread-pages =
    { $count ->
        [one] La página { $pages } es una imagen o no se pudo leer, así que pueden faltar sus datos.
       *[other] Las páginas { $pages } son imágenes o no se pudieron leer, así que pueden faltar sus datos.
    }
lost-characters = Algunos caracteres no se pudieron leer. Aparecen como �.
