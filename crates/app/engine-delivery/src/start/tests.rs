//! The publisher's lock and its watch on the clock.

use contract::Tag;
use contract::program::Publishing;
use contract::status::GetProgram;
use engine_core::locks;
use engine_fixtures::Laptop;

use super::start_publishing;
use crate::publisher::{self, pause};

// On this single-threaded runtime the publisher's task cannot run before the test awaits something.
#[tokio::test]
async fn a_process_that_reports_running_holds_the_publisher_lock() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    start_publishing(&host, host.teams().own()).detach();
    assert_eq!(host.publishing(), Publishing::Running);
    assert!(locks::is_held(&laptop.place().profile.join(locks::PUBLISHER)));
    host.shutdown().await;
}

#[tokio::test]
async fn a_clock_jump_before_the_publishers_first_tick_pauses_publishing() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    let mut state = host.teams().own().pause.state.subscribe();
    start_publishing(&host, host.teams().own()).detach();
    *laptop.world.now.lock().unwrap() += jiff::SignedDuration::from_hours(1);
    let changed = tokio::time::timeout(std::time::Duration::from_secs(30), state.changed()).await;
    assert!(changed.is_ok(), "the jump went unnoticed");
    assert_eq!(host.publishing(), Publishing::ClockJumped { by_s: 3_600 });
    host.shutdown().await;
}

#[tokio::test]
async fn a_restarted_publisher_notices_each_clock_jump_once() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    let (own, mut state) = (host.teams().own(), publisher::State::new(host.teams().own()));
    for by_s in [3_600, 7_200] {
        *laptop.world.now.lock().unwrap() += jiff::SignedDuration::from_secs(by_s);
        let mut pause = own.pause.state.subscribe();
        tokio::select! {
            () = publisher::run(own, &mut state) => {}
            _ = tokio::time::timeout(std::time::Duration::from_secs(30), pause.changed()) => {}
        }
        assert_eq!(host.publishing(), Publishing::ClockJumped { by_s });
        pause::pause(&host, false).await.unwrap();
    }
    host.shutdown().await;
}

#[tokio::test]
async fn a_failing_job_is_announced_and_the_lock_is_held_until_the_jobs_have_ended() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    let (mut events, lock) = (host.events(), laptop.place().profile.join(locks::PUBLISHER));
    let mut jobs = start_publishing(&host, host.teams().own());
    jobs.start(&host, host.teams().own(), "broken", |_, _| panic!("injected"));
    let announced = engine_core::events::changed(&mut events, &[Tag::Program]);
    tokio::time::timeout(std::time::Duration::from_secs(30), announced).await.unwrap();
    assert_eq!(host.open_call(0).run(GetProgram {}).await.unwrap().failing_jobs, ["broken"]);
    assert!(locks::is_held(&lock));
    jobs.end().await;
    assert!(!locks::is_held(&lock));
    host.shutdown().await;
}
