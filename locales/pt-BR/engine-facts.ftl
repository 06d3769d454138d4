recognised = Este texto foi reconhecido em uma imagem. Confira os nomes e os preços.
unread-pages =
    { $count ->
        [one] A página { $pages } é uma imagem ou não pôde ser lida, então os fatos dela podem estar faltando.
       *[other] As páginas { $pages } são imagens ou não puderam ser lidas, então os fatos delas podem estar faltando.
    }
lost-characters = Alguns caracteres não puderam ser lidos. Eles aparecem como �.
