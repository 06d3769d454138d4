title = Copias de la máquina
what = Solo la máquina tiene las credenciales que le asignaste. Puede hacer su propia copia cada día, aunque este equipo esté apagado.
asking = Consultando la máquina…
off = La máquina no tiene copias de seguridad activas.
none-yet = Aún no hay una copia válida de la máquina. La primera empieza como mucho un minuto después de configurarlas.
folder-hint = Una carpeta de la máquina, mejor en una unidad USB o de red.
key-text = Guarda la clave de recuperación de la máquina en un lugar seguro. La necesitas para restaurarla. Sustituye a la clave anterior de la máquina, pero no a la de este equipo.
restored = La máquina se restauró y aún no envía nada. Cuando la anterior esté apagada definitivamente, ejecuta «sendoff-server machine call confirm_restore» en la nueva.
