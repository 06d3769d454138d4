date =
    { $month ->
        [1] { $day } de janeiro de { $year }
        [2] { $day } de fevereiro de { $year }
        [3] { $day } de março de { $year }
        [4] { $day } de abril de { $year }
        [5] { $day } de maio de { $year }
        [6] { $day } de junho de { $year }
        [7] { $day } de julho de { $year }
        [8] { $day } de agosto de { $year }
        [9] { $day } de setembro de { $year }
        [10] { $day } de outubro de { $year }
        [11] { $day } de novembro de { $year }
       *[12] { $day } de dezembro de { $year }
    }
date-and-time = { $date } às { $time }
with-weekday =
    { $weekday ->
        [1] segunda-feira, { $date }
        [2] terça-feira, { $date }
        [3] quarta-feira, { $date }
        [4] quinta-feira, { $date }
        [5] sexta-feira, { $date }
        [6] sábado, { $date }
       *[7] domingo, { $date }
    }
