reason-fresh = Nenhum post das últimas três semanas fala disso.
reason-mentioned = Os posts recentes só mencionaram isso.
reason-soon =
    { $days ->
        [0] A data é o dia deste post.
        [one] A data é o dia seguinte a este post.
       *[other] A data é { $days } dias depois deste post.
    }
reason-audience = “{ $topic }” é um dos temas do seu público.
reason-idea = É uma das suas ideias e ainda não tem post.
reason-dated-idea = Você planejou esta ideia para este dia.
reason-campaign = A campanha “{ $name }” está em andamento.
reason-article = É um artigo novo do seu site.
reason-trend = Está em alta e combina com o seu público. { $evidence }
reason-top-post = Isto já teve bom desempenho. { $evidence }
reason-like-top-post = Um post sobre isto teve bom desempenho. { $evidence }
kind-fact = temas dos seus fatos
kind-audience = temas do seu público
kind-idea = suas ideias
kind-campaign = campanhas
kind-article = artigos novos
kind-trend = tendências
kind-top-post = temas com bom desempenho
more-of = Mais vezes: { $kind }. Você manteve { $seen } de { $of }.
less-of = Menos vezes: { $kind }. Você descartou { $seen } de { $of }.
shorter = Posts mais curtos, com cerca de { $characters } caracteres. Você encurtou { $seen } de { $of } posts editados.
longer = Posts mais longos, com cerca de { $characters } caracteres. Você alongou { $seen } de { $of } posts editados.
with-emoji = Com emojis. Você os adicionou a { $seen } de { $of } posts.
without-emoji = Sem emojis. Você os removeu de { $seen } de { $of } posts.
with-hashtags = Com hashtags. Você as adicionou a { $seen } de { $of } posts.
without-hashtags = Sem hashtags. Você as removeu de { $seen } de { $of } posts.
without-word = Sem “{ $word }”. Você removeu a palavra de { $seen } de { $of } posts.
without-photos = Sem fotos da biblioteca. Você removeu a foto de { $seen } de { $of } posts.
without-cards = Cartões só quando uma rede exige imagem. Você removeu o cartão de { $seen } de { $of } posts.
