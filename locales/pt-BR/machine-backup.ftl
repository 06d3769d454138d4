title = Backups da máquina
what = Só a máquina tem os logins que você atribuiu a ela. Ela pode fazer o próprio backup todos os dias, mesmo com este computador desligado.
asking = Consultando a máquina…
off = A máquina está sem backups ativos.
none-yet = Ainda não há um backup válido da máquina. O primeiro começa em até um minuto após a configuração.
folder-hint = Uma pasta na máquina, de preferência em uma unidade USB ou de rede.
key-text = Guarde a chave de recuperação da máquina em um lugar seguro. Você precisa dela para restaurar a máquina. Ela substitui a chave anterior da máquina, mas não a deste computador.
restored = A máquina foi restaurada e ainda não envia nada. Quando a antiga estiver desligada de vez, execute “sendoff-server machine call confirm_restore” na nova.
