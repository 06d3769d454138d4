unclear = Ainda sem diferença clara: em { $all } posts, nenhum horário se destacou.
too-few-distinct = Ainda sem diferença clara: a comparação exige { $minimum } posts em uma faixa de horário e { $minimum } em outras. Um post em várias contas só conta uma vez.
too-few = Ainda sem diferença clara: a comparação exige { $minimum } posts em uma faixa de horário e { $minimum } em outras.
best = Posts entre { $from } e { $to } tiveram cerca de { $percent }% mais interações que o normal ({ $posts } de { $all } posts).
