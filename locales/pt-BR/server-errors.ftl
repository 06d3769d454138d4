unauthenticated = Faça login primeiro.
forbidden = Você não tem permissão para isso.
not-found = Não encontrado.
method-not-allowed = Esta URL não aceita esse método.
conflict = Isso não é possível no estado atual.
precondition-failed = Houve alterações desde a sua última leitura.
malformed = A solicitação tem formato inválido.
too-large = A solicitação é grande demais.
unsupported-media-type = Esta URL não aceita esse tipo de conteúdo.
too-many-requests = Muitas tentativas. Aguarde um pouco e tente de novo.
busy = O servidor está ocupado. Tente de novo em instantes.
timeout = A solicitação demorou demais.
internal = Algo deu errado no servidor.
invalid-request = Esta solicitação de login é inválida.
invalid-grant = Este login não é mais válido.
sign-in-over = Este login expirou. Comece de novo.
weak-password = Esta senha é muito fácil de adivinhar.
no-password = Esta pessoa entra sem senha.
factor-needed = Confirme com seu segundo fator.
factor-required = Esta organização exige um segundo fator. Configure um na sua conta e tente de novo.
session-too-old = Esta organização limita a duração das sessões. Entre de novo.
sso-required = Esta organização exige login único. Confirme em Configurações > Equipe > Login único.
plan-limit = O plano da sua organização não permite isso.
plan-limit-detail = O plano da sua organização não permite isso. Os limites estão em Equipe → Plano e uso.
storage-full = Sua organização não tem armazenamento suficiente para este arquivo.
wrong-content = O conteúdo não corresponde ao declarado.
provider-refused = Seu provedor de login não confirmou sua identidade.
failed-title = Não deu certo
wait-title = Um momento
not-found-title = Página não encontrada
error-title = Algo deu errado
retry-in =
    { $seconds ->
        [1] Tente de novo em { $seconds } segundo.
       *[other] Tente de novo em { $seconds } segundos.
    }
wrong-password = A senha está incorreta.
