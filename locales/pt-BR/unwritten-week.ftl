not-written = { $days } · ainda não escrita
days = Dias a preencher
follow-steps = Siga os dois passos abaixo e suas publicações aparecerão aqui.
has-drafts =
    { $count ->
        [1] Você já tem { $count } rascunho.
       *[other] Você já tem { $count } rascunhos.
    }
replaces-drafts = Uma nova resposta substitui os rascunhos que você não manteve, editou nem enviou a um cliente.
back = Voltar às publicações
add = Adicionar
stuck = Sem ideias? Tente isto:
photos = Tem fotos novas?
drop-photos = Solte as fotos aqui
choose-photos = ou escolha-as
add-photos = Adicionar fotos
photos-hint = As fotos novas são oferecidas primeiro, depois as antigas.
ask = Peça a um chat de IA para escrever
copy-and-open = Copiar e abrir o { $chat }
copy = Copiar o pedido
request = O que o chat recebe
ask-hint = Cole lá. O chat recebe seus fatos, novidades e publicações recentes.
copied-for = Copiado. Cole no { $chat }
copied = Copiado. Cole no seu chat
copy-again = Copiar de novo
copy-failed = Não foi possível copiar. Selecione o texto e copie.
changed = Você acrescentou algo depois. Copie de novo para o chat receber também.
paste-photos = Cole lá também suas fotos
copy-photos = Copiar fotos
sheet-hint = Ele recebe cópias pequenas para escrever sobre o que elas mostram.
answer = A resposta inteira, como está
answer-hint = O Sendoff cria as imagens e confere preços e datas com seus fatos.
ask-missing = Pedir as que faltam ({ $count })
without-ai = Escrever sem IA
without-ai-hint = O Sendoff cria rascunhos com suas próprias palavras.
needs-line = Sem IA, uma publicação precisa das suas próprias palavras. Escreva uma linha sobre suas fotos ou adicione uma novidade.
needs-news = Sem IA, uma publicação precisa das suas próprias palavras. Adicione uma novidade, ou uma foto com uma linha sobre ela.
add-news = Escrever uma novidade
another-chat = Usar outro chat
another-chat-hint = Qualquer chat de IA serve. Copie isto, cole lá e traga a resposta.
short = Mais curto, para um chat que recusa mensagens longas
use-chat = Usar um chat em vez disso
use-model = Usar meu modelo de IA em vez disso
write = Escrever minha semana
local-only = Aqui só são permitidos modelos de IA deste computador. É preciso um grande para escrever uma boa semana.
reopen = Novidades, fotos e chat de IA
