date =
    { $month ->
        [1] { $day } de enero de { $year }
        [2] { $day } de febrero de { $year }
        [3] { $day } de marzo de { $year }
        [4] { $day } de abril de { $year }
        [5] { $day } de mayo de { $year }
        [6] { $day } de junio de { $year }
        [7] { $day } de julio de { $year }
        [8] { $day } de agosto de { $year }
        [9] { $day } de septiembre de { $year }
        [10] { $day } de octubre de { $year }
        [11] { $day } de noviembre de { $year }
       *[12] { $day } de diciembre de { $year }
    }
date-and-time = { $date } a las { $time }
with-weekday =
    { $weekday ->
        [1] lunes, { $date }
        [2] martes, { $date }
        [3] miércoles, { $date }
        [4] jueves, { $date }
        [5] viernes, { $date }
        [6] sábado, { $date }
       *[7] domingo, { $date }
    }
