use std::path::Path;
use std::sync::Arc;

use contract::vault::{
    ConfirmRecoveryKey, CreateVault, ProtectVault, Protected, Protection, RecoverVault, RecoveryKey, RecoveryKeySaved,
    RenewRecoveryKey, ReplaceVault, SaveRecoveryKey, Secret, UnlockVault,
};
use contract::{ApiError, Code};
use zeroize::Zeroizing;

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors;
use crate::sessions;
use crate::vault::{Protect, Vault, VaultError};

pub(crate) fn protect(protection: Protection) -> Protect {
    match protection {
        Protection::Keyring => Protect::Keyring,
        Protection::Passphrase { passphrase } => Protect::Passphrase(Zeroizing::new(passphrase.0)),
    }
}

/// The vault blocks: on the keyring, or on a slow hash. It must not hold a worker of the runtime.
pub(crate) async fn blocking<R: Send + 'static>(
    engine: &Arc<Engine>,
    work: impl FnOnce(&Vault) -> Result<R, VaultError> + Send + 'static,
) -> Result<R, ApiError> {
    if engine.sample {
        return Err(ApiError::new(Code::SampleOnly, "The sample workspace has no vault."));
    }
    let engine = Arc::clone(engine);
    let done = tokio::task::spawn_blocking(move || work(&engine.vault)).await;
    done.map_err(|error| errors::internal(&error))?.map_err(errors::vault)
}

impl Handle<CreateVault> for Call {
    async fn handle(&self, command: CreateVault) -> Result<RecoveryKey, ApiError> {
        let protect = protect(command.protection);
        let key = blocking(&self.engine, move |vault| vault.create(&protect)).await?;
        Ok(RecoveryKey { key: Secret(key.to_string()) })
    }
}

impl Handle<RenewRecoveryKey> for Call {
    async fn handle(&self, _: RenewRecoveryKey) -> Result<RecoveryKey, ApiError> {
        let key = blocking(&self.engine, Vault::renew_recovery_key).await?;
        Ok(RecoveryKey { key: Secret(key.to_string()) })
    }
}

impl Handle<ProtectVault> for Call {
    async fn handle(&self, command: ProtectVault) -> Result<Protected, ApiError> {
        let protect = protect(command.protection);
        let alone = blocking(&self.engine, move |vault| vault.protect_anew(&protect)).await?;
        Ok(Protected { alone })
    }
}

impl Handle<ConfirmRecoveryKey> for Call {
    async fn handle(&self, command: ConfirmRecoveryKey) -> Result<(), ApiError> {
        let typed = Zeroizing::new(command.key.0);
        blocking(&self.engine, move |vault| vault.confirm(&typed)).await
    }
}

impl Handle<SaveRecoveryKey> for Call {
    async fn handle(&self, command: SaveRecoveryKey) -> Result<RecoveryKeySaved, ApiError> {
        let typed = Zeroizing::new(command.key.0);
        let name = format!("sendoff-recovery-key-{}.txt", self.engine.now().strftime("%Y-%m-%d-%H%M%S"));
        let folder = outside_of(&self.engine.keeper().folder, self.host.documents()).to_owned();
        let advice = self.engine.texts().vault.recovery_key_file();
        blocking(&self.engine, move |vault| {
            let text = Zeroizing::new(format!("{}\n\n{advice}\n", vault.check_recovery_key(&typed)?.as_str()));
            let path = folder.join(name);
            std::fs::create_dir_all(&folder)?;
            crate::files::replace(&path, text.as_bytes())?;
            vault.confirm(&typed)?;
            Ok(RecoveryKeySaved { path: path.display().to_string() })
        })
        .await
    }
}

/// With `--profile`, exports go into the profile. The recovery key must not: a copy of that folder would unlock itself.
fn outside_of<'a>(profile: &'a Path, documents: &'a Path) -> &'a Path {
    profile.parent().filter(|_| documents.starts_with(profile)).unwrap_or(documents)
}

impl Handle<UnlockVault> for Call {
    async fn handle(&self, command: UnlockVault) -> Result<(), ApiError> {
        let passphrase = command.passphrase.map(|secret| Zeroizing::new(secret.0));
        let opened =
            blocking(&self.engine, move |vault| vault.unlock(passphrase.as_ref().map(|text| text.as_str()))).await;
        self.engine.wake.notify_one();
        opened
    }
}

impl Handle<RecoverVault> for Call {
    async fn handle(&self, command: RecoverVault) -> Result<(), ApiError> {
        let typed = Zeroizing::new(command.key.0);
        let protect = protect(command.protection);
        blocking(&self.engine, move |vault| vault.recover(&typed, &protect)).await?;
        self.engine.wake.notify_one();
        Ok(())
    }
}

impl Handle<ReplaceVault> for Call {
    async fn handle(&self, command: ReplaceVault) -> Result<RecoveryKey, ApiError> {
        let (protect, now) = (protect(command.protection), self.engine.now());
        let key = blocking(&self.engine, move |vault| vault.replace(&protect, now)).await?;
        let teams = self.host.teams();
        for engine in teams.engines().iter().chain([teams.own()]) {
            // the key is told this one time, whatever fails now: who uses a sign-in later finds out as well
            if let Err(error) = sessions::lose_all(engine).await {
                tracing::warn!(error.code = ?error.code, "an account is not marked as one to reconnect yet");
            }
        }
        Ok(RecoveryKey { key: Secret(key.to_string()) })
    }
}
