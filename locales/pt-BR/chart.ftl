less = Menos
more = Mais
percent = { $number }%
date = Data
show-table = Ver como tabela
keyboard-hint = Use as setas para ler os valores.
role = gráfico
no-data = Ainda sem métricas
