workspace-name = Espaço sempre ligado
publisher-name = Máquina sempre ligada
moved = Seu espaço de trabalho agora está na máquina
moved-what = Abra-o pelo menu no topo da barra lateral.
sent-before-restore = Pode ter sido publicado antes da restauração do servidor da equipe. Confira a conta antes de tentar de novo.
