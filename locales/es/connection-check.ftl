title = Probar conexión
testing = Probando la conexión. No se publica nada.
again = Repetir prueba

summary-ok = No se encontraron problemas
summary-warning = Hay conexión, pero algo requiere tu atención
summary-failed = Ahora no se puede publicar
summary-unknown = No hay nada que probar

token = Acceso
permissions = Permisos
app-mode = Modo de la app
quota = Cuota
media = Multimedia

ok = Correcto
warning = Advertencia
failed = Error
unknown = Sin comprobar
