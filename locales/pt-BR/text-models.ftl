title = Modelos para verificação e busca
hint = Downloads opcionais do Hugging Face. Rodam dentro do Sendoff e não enviam nada.
entailment = Avisos de contradição
entailment-hint = Avisa quando uma sugestão parece contradizer seu texto. Só em inglês.
embedding = Busca por significado
embedding-hint = Encontra posts e fatos escritos com outras palavras ou em outro idioma.
details = { $name } · { $megabytes } MB · { $licence }
installed = Instalado
ready = Você já pode usar “{ $feature }”.
related = Posts relacionados
indexing =
    { $count ->
        [1] A busca por significado ainda está lendo { $count } post.
       *[other] A busca por significado ainda está lendo { $count } posts.
    }
