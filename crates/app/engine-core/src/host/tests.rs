//! The whole program, on a machine of paper.

use contract::accounts::ListAccounts;
use contract::program::{GetProgram, Misplaced, OpenLink};
use contract::vault::{CreateVault, Protection, ReplaceVault, UnlockVault};
use domain::account::Health;
use domain::network::Network;
use tempfile::TempDir;

use super::*;
use crate::locks;
use crate::sessions::NoSession;
use crate::sessions::tests::{World, signed_in};

struct Laptop {
    world: Arc<World>,
    folder: TempDir,
}

impl Laptop {
    fn new() -> Self {
        Self { world: World::begin().0, folder: TempDir::new().unwrap() }
    }

    fn place(&self) -> Place {
        let [profile, sample, documents] = ["Dropbox", "sample", "documents"].map(|name| self.folder.path().join(name));
        Place { profile, sample, documents }
    }

    async fn start(&self) -> Host {
        let options = Options { place: self.place(), publish: false, version: "test", computer: "Laptop".to_owned() };
        Launcher::new(&self.place(), self.world.ports()).start(options, Features::default()).await.unwrap()
    }
}

async fn end(host: Host) {
    host.shutdown().await;
}

#[tokio::test]
async fn a_vault_that_nothing_opens_gives_way_to_a_new_one_and_its_accounts_ask_to_be_reconnected() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    let create = || CreateVault { protection: Protection::Keyring };
    let replace = || ReplaceVault { protection: Protection::Keyring };
    host.open_call(0).run(create()).await.unwrap();
    let id = host.0.own.keep_account(Network::Bluesky, signed_in("ada", "of ada"), None).await.unwrap();
    assert_eq!(host.open_call(0).run(replace()).await.unwrap_err().code, Code::VaultExists, "it is open");
    end(host).await;

    // the system was installed anew, and nobody wrote the recovery key down
    *laptop.world.key.lock().unwrap() = None;
    let host = laptop.start().await;
    assert_eq!(host.open_call(0).run(UnlockVault { passphrase: None }).await.unwrap_err().code, Code::WrongKey);
    assert_eq!(host.open_call(0).run(create()).await.unwrap_err().code, Code::VaultExists, "it holds a sign-in");
    host.open_call(0).run(replace()).await.unwrap();
    let account = host.open_call(0).run(ListAccounts {}).await.unwrap().remove(0).account;
    assert!(matches!(account.health, Health::ReconnectNeeded { .. }));
    let own = &host.0.own;
    assert!(matches!(own.credential(&account).await, Err(NoSession::Reconnect)));
    let names = std::fs::read_dir(&own.folder).unwrap().flatten().map(|entry| entry.file_name());
    assert_eq!(names.filter(|name| name.to_string_lossy().starts_with("vault-")).count(), 1, "the old one is kept");

    own.keep_account(Network::Bluesky, signed_in("ada", "anew"), Some(id)).await.unwrap();
    assert_eq!(own.credential(&account).await.unwrap().as_bytes(), b"anew");
    end(host).await;
}

#[tokio::test]
async fn a_profile_in_a_folder_that_is_synced_says_so() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    let program = host.open_call(0).run(GetProgram {}).await.unwrap();
    assert_eq!(program.misplaced, Some(Misplaced::Synced { by: "Dropbox".to_owned() }));
    end(host).await;
}

#[tokio::test]
async fn a_command_that_panics_is_answered_with_an_error_and_the_next_one_works() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    // the browser of this machine panics
    let error = host.open_call(0).run(OpenLink { url: "https://example.org/".to_owned() }).await.unwrap_err();
    assert_eq!(error.code, Code::Internal);
    assert!(!format!("{error:?}").contains("nobody opens"), "what a panic says is for the log alone");
    host.open_call(0).run(GetProgram {}).await.unwrap();
    end(host).await;
}

// On this single-threaded runtime the publisher's task cannot run before the test awaits something.
#[tokio::test]
async fn a_process_that_reports_running_holds_the_publisher_lock() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    host.start_publishing(&host.0.own).detach();
    assert_eq!(host.publishing(), Publishing::Running);
    assert!(locks::is_held(&laptop.place().profile.join(locks::PUBLISHER)));
    end(host).await;
}

#[tokio::test]
async fn a_clock_jump_before_the_publishers_first_tick_pauses_publishing() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    let mut state = host.0.own.pause.state.subscribe();
    host.start_publishing(&host.0.own).detach();
    *laptop.world.now.lock().unwrap() += jiff::SignedDuration::from_hours(1);
    let changed = tokio::time::timeout(std::time::Duration::from_secs(30), state.changed()).await;
    assert!(changed.is_ok(), "the jump went unnoticed");
    assert_eq!(host.publishing(), Publishing::ClockJumped { by_s: 3_600 });
    end(host).await;
}

#[tokio::test]
async fn a_restarted_publisher_notices_each_clock_jump_once() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    let (own, mut state) = (&host.0.own, publisher::State::new(&host.0.own));
    for by_s in [3_600, 7_200] {
        *laptop.world.now.lock().unwrap() += jiff::SignedDuration::from_secs(by_s);
        let mut pause = own.pause.state.subscribe();
        tokio::select! {
            () = publisher::run(own, &mut state) => {}
            _ = tokio::time::timeout(std::time::Duration::from_secs(30), pause.changed()) => {}
        }
        assert_eq!(host.publishing(), Publishing::ClockJumped { by_s });
        host.pause(false).await.unwrap();
    }
    end(host).await;
}

#[tokio::test]
async fn a_failing_job_is_announced_and_the_lock_is_held_until_the_jobs_have_ended() {
    let laptop = Laptop::new();
    let host = laptop.start().await;
    let (mut events, lock) = (host.events(), laptop.place().profile.join(locks::PUBLISHER));
    let mut jobs = host.start_publishing(&host.0.own);
    jobs.start(&host, &host.0.own, "broken", |_, _| panic!("injected"));
    let announced = crate::events::changed(&mut events, &[Tag::Program]);
    tokio::time::timeout(std::time::Duration::from_secs(30), announced).await.unwrap();
    assert_eq!(host.open_call(0).run(GetProgram {}).await.unwrap().failing_jobs, ["broken"]);
    assert!(locks::is_held(&lock));
    jobs.end().await;
    assert!(!locks::is_held(&lock));
    end(host).await;
}
