//! How each cause is stored. These are 0.5.0's sentences, which it recognises letter for letter, so never edit one. The texts that
//! users read are in `locales/`.

use contract::vault::VaultState;
use locale::Language;

use super::Unsent;

/// The columns of [`FORMS`]. Any other language stores the first.
pub(super) const LANGUAGES: [Language; 5] =
    [Language::English, Language::German, Language::Spanish, Language::French, Language::Portuguese];

pub(super) static FORMS: [(Unsent, [&str; LANGUAGES.len()]); 12] = [
    (
        Unsent::Asleep,
        [
            "this computer was asleep or too busy at the time",
            "Dieser Computer war im Ruhezustand oder ausgelastet",
            "este dispositivo estaba suspendido o demasiado ocupado en ese momento",
            "cet ordinateur était alors en veille ou surchargé",
            "este computador estava em repouso ou sobrecarregado no horário",
        ],
    ),
    (
        Unsent::TeamServerAbsent,
        [
            "the team server could not be reached",
            "Der Team-Server war nicht erreichbar",
            "no se pudo conectar con el servidor del equipo",
            "le serveur d’équipe était injoignable",
            "não foi possível acessar o servidor da equipe",
        ],
    ),
    (
        Unsent::TeamServerSlow,
        [
            "the team server was too slow to respond",
            "Der Team-Server hat zu langsam geantwortet",
            "el servidor del equipo tardó demasiado en responder",
            "le serveur d’équipe a répondu trop lentement",
            "o servidor da equipe demorou demais para responder",
        ],
    ),
    (
        Unsent::AccountRefused,
        [
            "the network refuses this account",
            "Das Netzwerk lehnt dieses Konto ab",
            "la red rechaza esta cuenta",
            "le réseau refuse ce compte",
            "a rede recusa esta conta",
        ],
    ),
    (
        Unsent::Vault(VaultState::Missing),
        [
            "Create the vault first to keep your logins safe.",
            "Legen Sie zuerst den Tresor an, damit Ihre Anmeldungen sicher sind.",
            "Crea primero la bóveda para proteger tus credenciales.",
            "Créez d’abord le coffre pour protéger vos identifiants.",
            "Crie o cofre primeiro para proteger seus logins.",
        ],
    ),
    (
        Unsent::Vault(VaultState::NeedsPassphrase),
        [
            "The vault is locked. Enter its passphrase.",
            "Der Tresor ist gesperrt. Geben Sie seine Passphrase ein.",
            "La bóveda está bloqueada. Introduce su frase de contraseña.",
            "Le coffre est verrouillé. Saisissez sa phrase secrète.",
            "O cofre está bloqueado. Digite a frase secreta.",
        ],
    ),
    (
        Unsent::Vault(VaultState::Asking),
        [
            "Waiting for this computer's keyring. Unlock it if prompted, then try again.",
            "Sendoff wartet auf den Schlüsselbund dieses Computers. Entsperren Sie ihn, wenn Sie gefragt werden, und versuchen Sie es erneut.",
            "Esperando al llavero de este dispositivo. Desbloquéalo si te lo pide e inténtalo de nuevo.",
            "En attente du trousseau de cet ordinateur. Déverrouillez-le s’il le demande, puis réessayez.",
            "Aguardando o chaveiro deste computador. Desbloqueie-o, se solicitado, e tente de novo.",
        ],
    ),
    (
        Unsent::Vault(VaultState::KeyringLocked),
        [
            "This computer's keyring is locked. Unlock it, then try again.",
            "Der Schlüsselbund dieses Computers ist gesperrt. Entsperren Sie ihn und versuchen Sie es erneut.",
            "El llavero de este dispositivo está bloqueado. Desbloquéalo e inténtalo de nuevo.",
            "Le trousseau de cet ordinateur est verrouillé. Déverrouillez-le, puis réessayez.",
            "O chaveiro deste computador está bloqueado. Desbloqueie-o e tente de novo.",
        ],
    ),
    (
        Unsent::Vault(VaultState::KeyringDenied),
        [
            "The keyring denied Sendoff access to its key. Allow it, then try again.",
            "Der Schlüsselbund verweigert Sendoff den Zugriff. Erlauben Sie ihn und versuchen Sie es erneut.",
            "El llavero negó a Sendoff el acceso a su clave. Permítelo e inténtalo de nuevo.",
            "Le trousseau a refusé à Sendoff l’accès à sa clé. Autorisez-le, puis réessayez.",
            "O chaveiro negou ao Sendoff o acesso à chave. Permita o acesso e tente de novo.",
        ],
    ),
    (
        Unsent::Vault(VaultState::KeyringUnavailable),
        [
            "This computer's keyring is not responding. Start it and try again, or use your recovery key.",
            "Der Schlüsselbund dieses Computers antwortet nicht. Starten Sie ihn und versuchen Sie es erneut, oder nutzen Sie Ihren Wiederherstellungsschlüssel.",
            "El llavero de este dispositivo no responde. Inícialo e inténtalo de nuevo, o usa tu clave de recuperación.",
            "Le trousseau de cet ordinateur ne répond pas. Lancez-le et réessayez, ou utilisez votre clé de récupération.",
            "O chaveiro deste computador não responde. Inicie-o e tente de novo, ou use sua chave de recuperação.",
        ],
    ),
    (
        Unsent::Vault(VaultState::KeyringEntryMissing),
        [
            "This computer's keyring has no key for this vault. Unlock the vault with your recovery key.",
            "Der Schlüsselbund dieses Computers hat keinen Schlüssel für diesen Tresor. Entsperren Sie ihn mit Ihrem Wiederherstellungsschlüssel.",
            "El llavero de este dispositivo no tiene la clave de esta bóveda. Desbloquéala con tu clave de recuperación.",
            "Le trousseau de cet ordinateur n’a pas la clé de ce coffre. Utilisez votre clé de récupération.",
            "O chaveiro deste computador não tem a chave deste cofre. Use sua chave de recuperação para desbloqueá-lo.",
        ],
    ),
    (
        Unsent::Vault(VaultState::WrongKey),
        [
            "The key in the keyring belongs to another vault. Unlock this one with your recovery key.",
            "Der Schlüssel im Schlüsselbund gehört zu einem anderen Tresor. Entsperren Sie diesen mit Ihrem Wiederherstellungsschlüssel.",
            "La clave del llavero es de otra bóveda. Desbloquea esta con tu clave de recuperación.",
            "La clé du trousseau est celle d’un autre coffre. Déverrouillez celui-ci avec votre clé de récupération.",
            "A chave no chaveiro é de outro cofre. Desbloqueie este com sua chave de recuperação.",
        ],
    ),
];
