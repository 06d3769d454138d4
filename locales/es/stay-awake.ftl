title = Evitar la suspensión para publicar
hint = Evita que este equipo se suspenda antes de una publicación que debe enviar. Sendoff no puede despertarlo, y al cerrar la tapa se suspende igualmente.
never = Nunca
before = { $span } antes de publicar
holding = Sin suspensión hasta publicar
refused = Este equipo puede suspenderse antes de publicar
refused-hint = El sistema no dejó que Sendoff mantuviera activo este equipo. Desactiva la suspensión automática en los ajustes del sistema.
