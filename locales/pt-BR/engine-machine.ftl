workspace-name = Espaço sempre ligado
publisher-name = Máquina sempre ligada
moved = Seu espaço de trabalho agora está na máquina
moved-what = Abra-o pelo menu no topo da barra lateral.
