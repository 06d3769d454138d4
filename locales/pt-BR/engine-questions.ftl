no-answer = Isso não basta para um post. Acrescente um detalhe ou pule a pergunta.
already-answered = Esta pergunta já tem resposta. Edite o rascunho dela.
none-found = Nenhuma resposta nova foi encontrada. Comece cada uma em outra linha com o número da pergunta, como “1.”
origin = Sua resposta
bio = Bio
too-long = Este texto tem mais de { $limit } caracteres. Cole só a parte com as respostas.
other-business = Este texto cita as perguntas para { $name }. Escolha essa persona e cole o texto lá.
