login-failed = Não foi possível alterar o início automático
kept-title = O Sendoff continua em execução
kept = Seus posts continuam saindo no horário. Para parar, escolha “Encerrar o Sendoff” em Configurações > Sobre.
update-title = O Sendoff { $version } está disponível
update = Instale em Configurações > Sobre.
locked-title = Seu espaço de trabalho está bloqueado
locked = Este computador só publicará os posts agendados depois que você abrir e desbloquear o Sendoff.
