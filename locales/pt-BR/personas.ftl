count =
    { $count ->
        [1] { $count } persona
       *[other] { $count } personas
    }
add = Nova persona
new-persona = Nova persona
empty-title = Adicione sua primeira persona
empty-text = Uma persona reúne um tom de voz, um público e um conjunto de contas. Escolha uma no post para selecionar as contas e ver o guia de tom de voz.
line =
    { $posts ->
        [0]
            { $accounts ->
                [1] { $accounts } conta
               *[other] { $accounts } contas
            }
        [1]
            { $accounts ->
                [1] { $accounts } conta · { $posts } post em aberto
               *[other] { $accounts } contas · { $posts } post em aberto
            }
       *[other]
            { $accounts ->
                [1] { $accounts } conta · { $posts } posts em aberto
               *[other] { $accounts } contas · { $posts } posts em aberto
            }
    }
name = Nome
name-example = Padaria do Porto
color = Cor
color-name-clay = Argila
color-name-fern = Musgo
color-name-iris = Íris
color-name-sea = Mar
color-name-sun = Sol
color-name-rose = Rosa
color-name-slate = Ardósia
color-name-plum = Ameixa
voice = Tom de voz
voice-hint = Como esta persona fala. Aparece ao lado de cada post dela.
voice-example = Acolhedor e direto. Diz “a gente”. Nunca grita, sem exclamações, no máximo um emoji.
audience = Com quem ela fala
audience-hint = Com suas palavras. Para acompanhar assuntos e tendências, escolha também um público salvo.
audience-example = Vizinhos e visitantes de fim de semana que gostam de um bom pão.
accounts = Contas
accounts-hint = Ao escolher a persona em um post, estas contas são selecionadas.
accounts-none = Nenhuma conta conectada ainda.
accounts-connect = Conectar conta
link-tags = Rastreamento de links (UTM)
link-tags-hint = Vai em todos os links dos posts desta persona, para você saber de onde vêm as visitas. Os parâmetros existentes são mantidos.
link-source-hint = { "{network}" } é substituído pelo nome da rede
link-example = https://example.com/novidades
saved = Salva
unsaved = Não salva
said-deleted = Persona { $name } excluída
delete-named = Excluir “{ $name }”
fault-name = Informe um nome para salvar a persona.
fault-long-name = Use até 80 caracteres.
fault-long = Use até 8.000 caracteres.
