title = Plano e uso
group = Plano e identidade visual
explained = O que este espaço de trabalho inclui e quanto você já usou.
offline = Não foi possível acessar o servidor. Estes são os dados do plano na última sincronização.
current = Plano atual
everything = Tudo incluído
everything-team = Nenhum plano limita esta organização. Ela tem todos os recursos.
everything-alone = Seu espaço pessoal tem todos os recursos, sem limites. Os planos só valem para organizações.
trial = Teste grátis
trial-of = Teste de { $days } dias
renews = Próximo pagamento: { $day }
trial-ends = Seu teste vai até { $day }. Nada será excluído, e os posts agendados continuarão saindo.
cancelled = Seu plano foi cancelado e vale até { $day }. Os posts agendados continuarão saindo depois.
past-due = O último pagamento falhou. Para manter o plano, um proprietário precisa atualizar a forma de pagamento até { $day }.
lapsed = Um pagamento falhou, então você está no plano gratuito até regularizá-lo. Nada foi excluído, e os posts agendados continuam saindo.
portal = Gerenciar cobrança
portal-opened = Suas faturas e formas de pagamento estão abertas no navegador.
usage = Uso
usage-note = Os limites mensais seguem o mês do calendário (UTC).
limit-members = Membros
limit-accounts = Contas
limit-scheduled-posts = Posts agendados por mês
limit-storage = Armazenamento
limit-automations = Automações
limit-ai-requests = Pedidos à IA por mês
feature-assistant = Assistente
feature-trends = Tendências
feature-automations = Automações
feature-approval-chains = Fluxos de aprovação
feature-reports = Relatórios de métricas
feature-single-sign-on = Login único
feature-api = API
feature-branding = Identidade visual
of = de { $allowed }
used-of = { $what }: { $used } de { $allowed } em uso.
unlimited = Sem limite
not-included = Não incluído
near = Perto do limite
reached = Limite atingido
exceeded = Acima do limite
plans = Planos
owners-only = Só proprietários podem mudar o plano.
billed = Ciclo de cobrança
monthly = Mensal
yearly = Anual
a-month = por mês
a-year = por ano
per-member = por membro
for-members =
    { $count ->
        [1] { $price } para { $count } membro
       *[other] { $price } para { $count } membros
    }
free = Grátis
upgrade = Fazer upgrade
downgrade = Fazer downgrade
choose = Escolher
subscribe = Assinar
resume = Reativar
switch = Mudar ciclo de cobrança
change-title = Mudar para o plano { $plan }
gained = Você ganha
lost = Você perde
columns-limit = Limite
columns-now = Agora
columns-after = Depois
columns-in-use = Em uso
nothing-lost = Nada é excluído. Os posts agendados continuam saindo, e os fluxos de aprovação existentes continuam valendo.
over-after = Se você estiver acima de um limite, só poderá adicionar mais quando ficar abaixo dele.
pay-nothing = Este plano é gratuito e começa agora.
pay-cancel = Sua assinatura termina agora. O tempo não usado vira crédito em faturas futuras.
pay-trial = Grátis por { $days } dias, sem cartão. Depois, você passa para o plano gratuito.
pay-after-trial = Grátis por { $days } dias; depois, { $price }. Você informa os dados de pagamento na Stripe, pelo navegador.
pay-checkout = { $price }. O pagamento é feito na Stripe, pelo navegador.
pay-prorated = { $price }. A diferença do ciclo atual é cobrada ou creditada agora.
pay-operator = { $price }. Peça ao operador do servidor que ative este plano.
to-checkout = Ir para o pagamento
start-trial = Iniciar teste
change = Mudar de plano
close = Fechar
refused = O plano não foi alterado. O servidor informa: { $sentence }
copy-link = Copiar link de pagamento
waiting = Conclua o pagamento no navegador. O plano muda assim que a Stripe confirmar.
changed = Agora você está no plano { $plan }.
billing = Cobrança
try-again = Tentar de novo
brand = Identidade visual
brand-explained = Nome, logo e cor deste espaço de trabalho em páginas de convidados, e-mails e relatórios.
brand-read-only = Só proprietários e administradores podem alterar a identidade visual.
brand-saved = Identidade visual salva.
brand-preview = Prévia do banner
brand-name = Nome de exibição
colour = Cor
colour-hint = Um código hexadecimal, como #2b55d9.
pick-colour = Escolher cor
logo = Logo
logo-hint = Use um PNG, JPEG ou WebP de até 2 MB. Em uma organização, qualquer pessoa pode vê-lo.
choose-logo = Escolher imagem
remove-logo = Remover
price-with-symbol = { $symbol } { $number }
megabytes = { $size } MB
gigabytes = { $size } GB
lacks-assistant = O plano { $plan } não inclui o assistente.
lacks-trends = O plano { $plan } não inclui tendências.
lacks-automations = O plano { $plan } não inclui automações.
lacks-approval-chains = O plano { $plan } não inclui fluxos de aprovação.
lacks-reports = O plano { $plan } não inclui relatórios de métricas.
lacks-single-sign-on = O plano { $plan } não inclui login único.
lacks-api = O plano { $plan } não inclui a API.
lacks-branding = O plano { $plan } não inclui identidade visual própria.
allows-members =
    { $count ->
        [1] O plano { $plan } permite { $count } membro.
       *[other] O plano { $plan } permite { $count } membros.
    }
allows-accounts =
    { $count ->
        [1] O plano { $plan } permite { $count } conta.
       *[other] O plano { $plan } permite { $count } contas.
    }
allows-scheduled-posts =
    { $count ->
        [1] O plano { $plan } permite { $count } post agendado por mês.
       *[other] O plano { $plan } permite { $count } posts agendados por mês.
    }
allows-storage = O plano { $plan } permite { $size } de armazenamento.
allows-automations =
    { $count ->
        [1] O plano { $plan } permite { $count } automação.
       *[other] O plano { $plan } permite { $count } automações.
    }
allows-ai-requests =
    { $count ->
        [1] O plano { $plan } permite { $count } pedido à IA por mês.
       *[other] O plano { $plan } permite { $count } pedidos à IA por mês.
    }
upgrade-for-feature = Mude para o plano { $plan } para usar este recurso.
upgrade-for-more = Mude para o plano { $plan } para ter mais.
ask-for-larger-plan = Peça um plano maior ao operador do servidor.
