title = Recomendaciones
sample = con datos de ejemplo
dismiss = Descartar
dismissed = Descartada.
undo = Deshacer
drafted = Borrador creado.
