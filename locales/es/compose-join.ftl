why = ¿Enviar a { $networks } como una sola publicación? Las demás redes mantienen el hilo.
too-much = Este hilo tiene demasiado texto o demasiados archivos para una sola publicación.
