close-page = Você já pode fechar esta página e voltar ao Sendoff.
not-found = Não há nada aqui.
