title = Evitar a suspensão para publicar
hint = Impede que este computador entre em suspensão antes de um post que ele precisa enviar. O Sendoff não consegue acordá-lo, e fechar a tampa ainda o suspende.
never = Nunca
before = { $span } antes de um post
holding = Sem suspensão até publicar
refused = Este computador pode suspender antes de um post
refused-hint = O sistema não deixou o Sendoff manter este computador ativo. Desative a suspensão automática nas configurações do sistema.
