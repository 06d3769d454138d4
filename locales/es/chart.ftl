less = Menos
more = Más
percent = { $number } %
date = Fecha
show-table = Ver como tabla
keyboard-hint = Usa las flechas para leer los valores.
role = gráfico
no-data = Aún no hay métricas
