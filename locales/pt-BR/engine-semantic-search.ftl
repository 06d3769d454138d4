model-missing = A busca por significado precisa de um modelo. Baixe-o em Configurações → IA.
model-failed = Não foi possível carregar o modelo da busca por significado. Exclua-o em Configurações → IA e baixe de novo.
