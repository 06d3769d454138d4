workspace-name = Espacio siempre activo
publisher-name = Máquina siempre activa
moved = Tu espacio de trabajo ya está en la máquina
moved-what = Ábrelo desde el menú superior de la barra lateral.
sent-before-restore = Puede que se publicara antes de restaurar el servidor del equipo. Comprueba la cuenta antes de reintentarlo.
