title = Aprovações
step-state-later = a seguir
step-state-open = pendente
step-state-met = aprovado
step-state-stuck = bloqueado
asks-you = aguarda você
approved-by = Aprovado por { $names }
waits = Aguardando { $who }
so-many = Aprovações: { $done } de { $needed }
some-of = { $count } pessoas ({ $who })
of-role-owner = um proprietário
of-role-administrator = um administrador
of-role-approver = um aprovador
of-role-creator = um criador
of-role-viewer = um leitor
of-role-own = uma função excluída
of-role-guest = um convidado
or = ou
and = e
deadline = Prazo: { $when }
overdue-since = Prazo vencido: { $when }
stuck = Não restam aprovadores nesta etapa. Quem gerencia os fluxos de aprovação precisa adicionar um.
panel = Aprovação
will-need = Depois de agendado, este post precisa da aprovação de { $steps }.
needed-step = { $who } ({ $name })
then = { " " }e, em seguida, de{ " " }
beside-that = ; e também de{ " " }
waiting = Aguardando aprovação
waits-for = Aguardando { $steps }
changes-requested = Há um pedido de ajustes. Edite o post e confirme as alterações para reenviá-lo à aprovação.
held = Suspenso por { $names }. Não será publicado enquanto durar a suspensão.
rejected = Este post foi reprovado e não será publicado. Edite e reenvie à aprovação, ou desagende.
approved-unnamed = Aprovado
overridden = { $name } dispensou o fluxo de aprovação
own-work = Você não pode aprovar seu próprio post.
reads-only = Seu acesso é só de leitura. Você pode revisar este post quando pedirem, mas não editá-lo.
offline = Você está offline. Sua decisão será enviada quando a conexão voltar e só valerá se o post não tiver mudado.
said = Decisões
earlier = em uma versão anterior
guests = E-mails a convidados
guest-mailed = E-mail enviado a { $name } { $when }
guest-opened = aberto { $when }
guest-not-opened = ainda não aberto
guest-without-link = { $name } não pode responder: o link foi revogado.
guest-without-email = Não é possível consultar { $name }: este servidor não envia e-mails. Tire o convidado do fluxo e use “Enviar ao cliente”.
ask-again = Reenviar
said-asked-again = Enviando outro e-mail a { $name }
revoke-link = Revogar o link de { $name }
said-link-revoked = O link de { $name } foi revogado
approve = Aprovar
request = Pedir ajustes
hold = Suspender…
reject = Reprovar…
override- = Dispensar o fluxo…
withdraw-approve = Retirar minha aprovação
withdraw-hold = Retirar minha suspensão
withdraw-decision = Retirar minha decisão
more = Outras decisões
ask-title-approve = Aprovar
ask-title-request-changes = Pedir ajustes
ask-title-reject = Reprovar
ask-title-hold = Suspender
ask-title-override = Dispensar o fluxo
ask-what-request-changes = O post volta ao autor com a sua observação.
ask-what-reject = O post não será publicado. O autor pode editá-lo e reenviá-lo à aprovação.
ask-what-hold = O post só será publicado quando você retirar a suspensão. Não é preciso ajustar nada, e as aprovações são mantidas.
ask-what-override = O post será publicado sem todas as aprovações. Seu nome e o motivo ficam registrados.
note-request-changes = O que precisa mudar?
note-override = Motivo
note-optional = Observação
note-missing = Escreva uma breve observação para explicar o motivo.
note-long = Use até 2.000 caracteres.
done-offline = A decisão será enviada quando a conexão voltar e só valerá se o post não tiver mudado.
left =
    { $count ->
        [1] O post “{ $title }” foi ignorado: { $why }
       *[other] { $count } posts foram ignorados, incluindo “{ $title }”: { $why }
    }
withdrawn = Sua decisão foi retirada
not-saved = Suas alterações ainda estão sendo salvas. Tente de novo em instantes.
mine = Aguardando você
others = Aguardando outros
on-hold = Suspensos
sent-back = Devolvidos
to-approve = Para você aprovar
list = Posts aguardando aprovação
waits-for-me =
    { $count ->
        [0] Nada para você aprovar
        [1] { $count } post aguarda você
       *[other] { $count } posts aguardam você
    }
nothing = Nada para você aprovar
nothing-what = Os posts que precisam da sua aprovação aparecem aqui, por ordem de prazo.
no-chains = Nenhuma aprovação exigida
no-chains-what = Com um fluxo de aprovação, os posts só saem depois de aprovados pelas pessoas certas. Crie um na tela Configurações > Equipe.
signed-by = De { $name }
signed-when = Enviado por { $name }, { $when }
due = até { $when }
overdue = atrasado
changed = alterado
time-field = Publicação
goes-out = Publicação: { $when }
open = Abrir no Editor
own-text = texto personalizado
enlarge-images =
    { $count ->
        [one] Ampliar imagem
       *[other] Ampliar { $count } imagens
    }
shrink-images = Reduzir
choose-one = Selecione um post à esquerda para revisar.
picked =
    { $count ->
        [1] { $count } post selecionado
       *[other] { $count } posts selecionados
    }
picked-label = Ações para os posts selecionados
pick-none = Limpar seleção
approve-many =
    { $count ->
        [1] Aprovar { $count } post?
       *[other] Aprovar { $count } posts?
    }
approve-many-what = Você aprova cada post como ele está agora. Para desfazer, será preciso retirar as aprovações uma a uma.
verdict-approve =
    { $mine ->
        [true] Você aprovou
       *[false] { $who } aprovou
    }
verdict-request-changes =
    { $mine ->
        [true] Você pediu ajustes
       *[false] { $who } pediu ajustes
    }
verdict-reject =
    { $mine ->
        [true] Você reprovou
       *[false] { $who } reprovou
    }
verdict-hold =
    { $mine ->
        [true] Você suspendeu
       *[false] { $who } suspendeu
    }
verdict-override =
    { $mine ->
        [true] Você dispensou o fluxo
       *[false] { $who } dispensou o fluxo
    }
changed-since-approve =
    { $mine ->
        [true] Alterado depois que você aprovou
       *[false] Alterado depois que { $who } aprovou
    }
changed-since-request-changes =
    { $mine ->
        [true] Alterado depois que você pediu ajustes
       *[false] Alterado depois que { $who } pediu ajustes
    }
changed-since-reject =
    { $mine ->
        [true] Alterado depois que você reprovou
       *[false] Alterado depois que { $who } reprovou
    }
changed-since-hold =
    { $mine ->
        [true] Alterado depois que você suspendeu
       *[false] Alterado depois que { $who } suspendeu
    }
changed-since-override =
    { $mine ->
        [true] Alterado depois que você dispensou o fluxo
       *[false] Alterado depois que { $who } dispensou o fluxo
    }
changed-since-review = Alterado desde a última revisão
subject-untitled = um post
subject-title = “{ $title }”
subject-posts =
    { $count ->
        [1] { $count } post
       *[other] { $count } posts
    }
done-approve = Você aprovou { $what }
done-request-changes = Você devolveu { $what } para ajustes
done-reject = Você reprovou { $what }
done-hold = Você suspendeu { $what }
done-override = Você aprovou { $what }, dispensando o fluxo
