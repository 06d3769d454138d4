model-missing = La búsqueda por significado necesita su modelo. Descárgalo en Ajustes → IA.
model-failed = No se pudo cargar el modelo de búsqueda por significado. Elimínalo en Ajustes → IA y vuelve a descargarlo.
