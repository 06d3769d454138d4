login-failed = No se pudo cambiar el inicio automático
kept-title = Sendoff sigue en marcha
kept = Tus publicaciones saldrán a su hora. Para detenerlo, elige «Salir de Sendoff» en Ajustes > Acerca de.
update-title = Sendoff { $version } está disponible
update = Puedes instalarlo en Ajustes > Acerca de.
locked-title = Tu espacio de trabajo está bloqueado
locked = Las publicaciones programadas no saldrán de este dispositivo hasta que abras Sendoff y lo desbloquees.
