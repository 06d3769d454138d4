footer = Sendoff em { $server }
register-subject =
    { $branded ->
        [true] Seu código de verificação
       *[false] Seu código de verificação do Sendoff
    }
register = Digite este código para terminar de criar sua conta:
register-advice = O código vale por 30 minutos. Se você não se cadastrou, ignore este e-mail, e nenhuma conta será criada.
registered-subject =
    { $branded ->
        [true] Você já tem uma conta
       *[false] Você já tem uma conta do Sendoff
    }
registered = Alguém, talvez você, tentou criar uma conta com este e-mail. Você já tem uma: entre nela ou escolha “Esqueceu a senha?” na página de login.
registered-advice = Se não foi você, ignore este e-mail. Sua conta não foi alterada.
reset-subject =
    { $branded ->
        [true] Seu código para redefinir a senha
       *[false] Seu código para redefinir a senha do Sendoff
    }
reset = Digite este código para redefinir sua senha:
reset-advice = O código vale por 30 minutos. Não o compartilhe com ninguém. Se você não o pediu, ignore este e-mail, e sua senha não mudará.
invitation-subject =
    { $branded ->
        [true] Convite para uma organização
       *[false] Convite para uma organização no Sendoff
    }
invitation-from = { $inviter } convidou você para participar de “{ $organisation }” no Sendoff. { invitation-steps }
invitation = Você recebeu um convite para uma equipe no Sendoff. { invitation-steps }
invitation-steps = Abra este link no celular ou no computador:
invitation-for-anyone = O link vale por uma semana e funciona uma vez, para qualquer pessoa, então não o compartilhe. Se você não esperava este e-mail, ignore-o.
invitation-for-you = O link vale por uma semana, só para este endereço. Se você não esperava este e-mail, ignore-o.
review-subject = Há posts aguardando sua aprovação
review = Uma equipe pediu que você revise posts. Cada link abre um post:
review-advice = Você não precisa de conta. Enviaremos um código a este endereço para confirmar sua identidade. Os links valem por duas semanas. Se você não esperava este e-mail, ignore-o.
reminder-subject = Lembrete: há posts aguardando sua aprovação
reminder = Estes posts ainda precisam da sua aprovação, e o prazo está acabando. Cada link abre um post:
reminder-advice = Você não precisa de conta. Se você não esperava este e-mail, ignore-o.
report-subject = Seu relatório de redes sociais
report = Seu relatório de redes sociais está em anexo.
report-advice = Ele é enviado automaticamente por uma organização com que você trabalha. Fale com ela se não quiser mais recebê-lo.
guest-code-subject = Seu código para revisar um post
guest-code = Digite este código na página de revisão:
guest-code-advice = O código vale por 30 minutos. Se você não abriu uma página de revisão, outra pessoa tem o seu link. Não compartilhe este código.
password-changed-subject =
    { $branded ->
        [true] Sua senha foi alterada
       *[false] Sua senha do Sendoff foi alterada
    }
password-changed = Sua senha foi alterada, e seus outros dispositivos foram desconectados.
not-you = Se não foi você, escolha “Esqueceu a senha?” na página de login agora mesmo.
factor-on-subject =
    { $branded ->
        [true] Sua conta agora tem um segundo fator
       *[false] Sua conta do Sendoff agora tem um segundo fator
    }
factor-on = A partir de agora, o login exige uma chave de acesso ou um código do app autenticador. Seus outros dispositivos foram desconectados.
factor-off-subject =
    { $branded ->
        [true] O segundo fator da sua conta foi desativado
       *[false] O segundo fator da sua conta do Sendoff foi desativado
    }
factor-off = A partir de agora, basta a senha para entrar. Seus outros dispositivos foram desconectados.
factors-changed-subject =
    { $branded ->
        [true] Os fatores de autenticação da sua conta mudaram
       *[false] Os fatores de autenticação da sua conta do Sendoff mudaram
    }
factors-changed = Uma chave de acesso ou um app autenticador foi adicionado ou removido, ou novos códigos de recuperação foram criados. Seus outros dispositivos foram desconectados.
codes-renewed-subject =
    { $branded ->
        [true] Sua conta tem novos códigos de recuperação
       *[false] Sua conta do Sendoff tem novos códigos de recuperação
    }
codes-renewed = Seu último código de recuperação foi usado, então outros foram criados. Guarde-os longe dos seus dispositivos.
guessing-subject =
    { $branded ->
        [true] Alguém está tentando adivinhar seus códigos
       *[false] Alguém está tentando adivinhar seus códigos do Sendoff
    }
guessing = Alguém que sabe sua senha digitou códigos errados várias vezes. Os códigos do autenticador ficam bloqueados até você entrar com uma chave de acesso ou um código de recuperação.
guessing-advice = Se não foi você, escolha “Esqueceu a senha?” na página de login agora mesmo. Redefinir a senha desbloqueia os códigos.
deletion-subject = Uma das suas organizações será excluída em 30 dias
deletion = Um proprietário pediu a exclusão de uma organização sua. Em 30 dias, os posts, os arquivos e o log de auditoria serão excluídos definitivamente.
deletion-advice = Para mantê-la ou exportá-la antes, abra a organização no app e acesse Configurações → Equipe → Privacidade.
session-ended-subject = Um dos seus dispositivos foi desconectado do Sendoff
session-ended = Uma das suas sessões parecia ter sido copiada, por isso a encerramos. Isso pode acontecer quando um computador é restaurado de um backup.
session-ended-advice = Entre de novo nesse dispositivo. Se não souber por que isso aconteceu, troque sua senha.
branded-invitation = { $inviter } convidou você para participar de “{ $organisation }”. Abra este link no celular ou no computador:
