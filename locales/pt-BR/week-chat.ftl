title = Planejar com um chat de IA
week = Semana a planejar
this-week = Próximos 7 dias
following-week = A semana seguinte
copy-step = Envie o briefing a qualquer chat
copy-hint = Ele tem seus fatos, sua voz e os horários livres. Cole no ChatGPT, Claude, Gemini ou em outro chat. Não precisa de chave.
copy-brief = Copiar o briefing
read-brief = Ler antes
brief = O briefing
brief-copied = Copiado. Cole no seu chat.
brief-failed = Não foi possível copiar o briefing. Selecione o texto e copie.
add-photos = Fotos (opcional)
photos = Suas fotos, numeradas
photos-hint = Cole esta imagem na mesma mensagem do briefing. Assim o chat vê suas fotos e escolhe melhor.
copy-photos = Copiar imagem
photos-copied = Imagem copiada. Cole no seu chat.
photos-failed = Não foi possível copiar a imagem. O briefing funciona sem ela.
paste-step = Cole a resposta aqui
paste-hint = Copie a resposta inteira. O Sendoff verifica cada post e adiciona a imagem.
import = Importar
importing = Verificando os posts e adicionando imagens…
added =
    { $count ->
        [one] { $count } rascunho importado.
       *[other] { $count } rascunhos importados.
    }
unchanged = Esses posts já estão no seu plano.
follow-up = Alguns posts estão faltando ou precisam de correção. Envie a mensagem de acompanhamento ao mesmo chat e cole a resposta também.
copy-follow-up = Copiar acompanhamento
other-way = Usar uma chave de API ou um modelo deste computador
local-only = Esta persona só permite modelos deste computador. Para planejar uma boa semana, é preciso um modelo grande.
without = Planejar sem chat
replaces = Os rascunhos abaixo usam as palavras das suas fontes. A resposta substitui os que você não mantiver nem editar.
