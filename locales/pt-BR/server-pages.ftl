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
join-copy-link = Copie o link do e-mail e escolha “Participar de uma organização” no app.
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
