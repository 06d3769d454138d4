back = Voltar
confirm = Confirmar
proceed = Continuar
open-sendoff =
    { $branded ->
        [true] Abrir o app
       *[false] Abrir o Sendoff
    }
close = Você já pode fechar esta página.
close-and-return = Você já pode fechar esta página e voltar ao app.
code-label = Código recebido por e-mail
code-sent = Enviamos um código para o seu e-mail. Digite-o abaixo.
wrong-code = O código está incorreto ou expirou. Cada código vale por 30 minutos e cinco tentativas. Volte para pedir outro.
join-title = Participar de uma organização
join-invited = Você tem um convite para uma organização em { $server }.
join-copy-code =
    { $branded ->
        [true] O app não abriu? Pergunte à sua equipe como instalá-lo, ou copie este código e escolha “Participar de uma organização” no app:
       *[false] O Sendoff não abriu? Instale-o primeiro, ou copie este código e escolha “Participar de uma organização” no Sendoff:
    }
join-copy-link = Copie o link do convite e escolha “Participar de uma organização” no app.
join-in-browser = Participar neste navegador
join-in-browser-hint = Aprove posts e veja a agenda, no celular ou no computador. Não é preciso instalar nada.
join-with-app = Para escrever, use o app para computador
join-named = Participar de { $organisation }
join-sent-to = Este convite é para { $email }.
join-signed-in-as = Você entrou como { $name }.
join-other-account = Usar outra conta
join-link = Link do convite
join-go = Participar
join-invalid = Este convite não é mais válido. Peça um novo.
join-not-a-link = Este não é um link de convite. Copie o link completo e tente de novo.
join-other-address = Este convite foi enviado para outro endereço de e-mail. Se você usa login único, peça um convite que valha para qualquer pessoa com o link.
join-inviter-gone = Quem convidou você não pode mais convidar membros. Peça um novo convite.
home-title = Servidor de equipe
home-what = Aqui as equipes planejam e aprovam seus posts para redes sociais.
home-invited = Tenho um convite
home-app = No Sendoff, acesse Configurações → Equipe, escolha “Entrar em um servidor” e digite { $server }.
home-api = Referência da API REST
guests-without-email = Este servidor não envia e-mails, então os convidados não recebem o código. Use “Enviar ao cliente”.
code-without-email = Este servidor não envia e-mails, então não pode enviar um código. Peça à equipe que envie o post de outra forma.
connect-title = Conecte sua conta
connect-copy-url = O Sendoff não abriu? Copie a URL desta página na barra de endereços e cole no Sendoff.
connect-start = Esta página conclui a conexão de uma conta de rede social. Comece no Sendoff, em Contas.
paid-title = Obrigado
paid = Seu novo plano aparecerá no Sendoff assim que a Stripe confirmar o pagamento.
billing-title = Voltar ao Sendoff
billing = Qualquer alteração na assinatura aparecerá no Sendoff em instantes.
source = Código-fonte
licence = Este serviço usa o Sendoff { $version }, software livre sob a GNU Affero General Public License, versão 3 ou posterior, fornecido sem nenhuma garantia.
get-source = Obter o código-fonte
ask-for-source = Peça uma cópia do código-fonte ao operador deste servidor.
