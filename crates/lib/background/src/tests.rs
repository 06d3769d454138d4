use std::sync::atomic::{AtomicU32, Ordering};

use tokio::task::JoinHandle;

use super::*;

const HOUR: Duration = Duration::from_secs(60 * 60);

/// Starts a job whose first `panics` runs panic `after` their start. The next one runs forever.
fn flaky(runner: &Runner, panics: u32, after: Duration) -> JoinHandle<()> {
    let mut runs = 0;
    tokio::spawn(runner.supervise("flaky", move || {
        runs += 1;
        Box::pin(async move {
            sleep(after).await;
            assert!(runs > panics, "injected");
            std::future::pending().await
        })
    }))
}

fn state(runner: &Runner) -> (u64, bool) {
    let health = runner.health()["flaky"];
    (health.panics, health.is_failing())
}

#[tokio::test(start_paused = true)]
async fn restarts_back_off_up_to_a_minute_and_end_when_the_job_returns() {
    let (begun, (send, starts)) = (Instant::now(), std::sync::mpsc::channel());
    let job = Runner::default().supervise("flaky", move || {
        send.send(begun.elapsed().as_secs()).unwrap();
        assert!(begun.elapsed().as_secs() > 150, "injected");
        Box::pin(async {})
    });
    job.await;
    assert_eq!(starts.try_iter().collect::<Vec<_>>(), [0, 1, 3, 7, 15, 31, 63, 123, 183]);
}

#[tokio::test(start_paused = true)]
async fn a_job_is_failing_from_its_third_panic_until_it_recovers() {
    static CHANGES: AtomicU32 = AtomicU32::new(0);
    let runner = Runner::new(|| _ = CHANGES.fetch_add(1, Ordering::Relaxed));
    flaky(&runner, 3, Duration::ZERO);
    for (seconds, expected, changes) in [(2, (2, false), 0), (2, (3, true), 1), (300, (3, true), 1), (5, (3, false), 2)]
    {
        sleep(Duration::from_secs(seconds)).await;
        assert_eq!((state(&runner), CHANGES.load(Ordering::Relaxed)), (expected, changes));
    }
}

#[tokio::test(start_paused = true)]
async fn a_job_that_panics_every_hour_does_not_recover_in_between() {
    let runner = Runner::default();
    flaky(&runner, u32::MAX, HOUR);
    sleep(HOUR * 4).await;
    assert_eq!(state(&runner), (3, true));
}

#[tokio::test(start_paused = true)]
async fn a_name_is_failing_until_all_its_failing_jobs_have_ended() {
    let runner = Runner::default();
    let jobs = [0, u32::MAX, u32::MAX].map(|panics| flaky(&runner, panics, Duration::ZERO));
    sleep(Duration::from_secs(5)).await;
    for job in jobs {
        assert_eq!(state(&runner), (6, true));
        job.abort();
        job.await.unwrap_err();
    }
    assert_eq!(state(&runner), (6, false));
}
