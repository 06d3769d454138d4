close-page = Puedes cerrar esta página y volver a Sendoff.
not-found = Aquí no hay nada.
