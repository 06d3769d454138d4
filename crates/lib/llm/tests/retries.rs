//! A busy provider, played by a scripted server. The waits are noted instead of waited for.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by them")]

use std::sync::{Arc, Mutex};
use std::time::Duration;

use llm::{Connections, Endpoint, Error};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
use tokio::sync::Notify;

type Requests = Arc<Mutex<Vec<Value>>>;

fn reply(status: u16, headers: &str, body: &str) -> String {
    format!("HTTP/1.1 {status} x\r\nconnection: close\r\n{headers}\r\n{body}")
}

fn stream(events: &[Value]) -> String {
    let events: Vec<_> = events.iter().map(|event| format!("data: {event}\n\n")).collect();
    reply(200, "content-type: text/event-stream\r\n", &(events.concat() + "data: [DONE]\n\n"))
}

fn text(text: &str) -> Value {
    json!({ "choices": [{ "delta": { "role": "assistant", "content": text } }] })
}

fn overloaded() -> Value {
    json!({ "type": "error", "error": { "type": "overloaded_error", "message": "Overloaded" } })
}

fn gemini_quota(quota: &str) -> String {
    let details = json!([{ "violations": [{ "quotaId": quota }] }, { "retryDelay": "38s" }]);
    let message = format!("Quota exceeded. Check your plan and billing details. {}", "More help. ".repeat(60));
    reply(429, "", &format!("{:#}", json!([{ "error": { "code": 429, "message": message, "details": details } }])))
}

/// Gives these replies in order, and then the answer "Rye".
async fn server(replies: &[String]) -> (Endpoint, Requests) {
    let (listener, requests) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), Requests::default());
    let endpoint = Connections::default().endpoint(&format!("http://{}", listener.local_addr().unwrap()), &[]).unwrap();
    let (replies, seen) = ([replies, &[stream(&[text("Rye")])]].concat(), Arc::clone(&requests));
    tokio::spawn(async move {
        for reply in replies {
            let (mut connection, mut request) = (listener.accept().await.unwrap().0, String::new());
            let body = loop {
                request.push(connection.read_u8().await.unwrap().into());
                if let Some(Ok(body)) = request.split_once("\r\n\r\n").map(|(_, body)| serde_json::from_str(body)) {
                    break body;
                }
            };
            seen.lock().unwrap().push(body);
            connection.write_all(reply.as_bytes()).await.unwrap();
        }
    });
    (endpoint, requests)
}

async fn chat(endpoint: &Endpoint) -> Result<String, Error> {
    Ok(endpoint.chat("m", &[], 100, Duration::from_secs(30), |_| ()).await?.text)
}

/// The result, the waits in seconds, and the requests.
async fn run(replies: &[String]) -> (Result<String, Error>, Vec<u64>, Vec<Value>) {
    let ((endpoint, requests), (note, waits)) = (server(replies).await, std::sync::mpsc::channel());
    let endpoint = endpoint.with_retries(move |wait| {
        note.send(wait.as_secs()).unwrap();
        async {}
    });
    let result = chat(&endpoint).await;
    (result, waits.try_iter().collect(), requests.lock().unwrap().clone())
}

#[tokio::test]
async fn a_busy_provider_is_asked_three_more_times_with_growing_waits() {
    let mut replies = [429, 503, 529].map(|status| reply(status, "", "busy")).to_vec();
    let (result, waits, requests) = run(&replies).await;
    assert_eq!((result.unwrap().as_str(), waits), ("Rye", vec![2, 6, 18]));
    assert_eq!(requests, vec![requests[0].clone(); 4]);

    replies.push(reply(429, "", "the last one"));
    let (result, _, requests) = run(&replies).await;
    assert!(matches!(result, Err(Error::RateLimited(detail)) if detail.ends_with("the last one")));
    assert_eq!(requests.len(), 4);
}

#[tokio::test]
async fn a_plan_is_asked_again_while_it_is_unavailable_but_not_once_it_is_used_up() {
    // without a content type
    let events = |events: &[Value]| {
        reply(200, "", &events.iter().map(|event| format!("data: {event}\n\n")).collect::<Vec<_>>().concat())
    };
    let failed = |code: &str| {
        let error = json!({ "code": format!("subscription_sharing_{code}") });
        events(&[json!({ "type": "response.failed", "response": { "error": error } })])
    };
    let rye =
        [json!({ "type": "response.output_text.delta", "delta": "Rye" }), json!({ "type": "response.completed" })];
    let (endpoint, requests) =
        server(&[failed("usage_unavailable"), events(&rye), failed("usage_limit_exceeded")]).await;
    let endpoint = endpoint.with_plan_token("token").with_retries(|_| async {});
    assert_eq!(chat(&endpoint).await.unwrap(), "Rye");
    assert!(matches!(chat(&endpoint).await, Err(Error::PlanUsedUp(_))));
    assert_eq!(
        *requests.lock().unwrap(),
        vec![json!({ "model": "m", "input": [], "store": false, "stream": true }); 3]
    );
}

#[tokio::test]
async fn the_wait_is_as_long_as_the_provider_asks() {
    let after =
        |value: &str| reply(429, &format!("date: Fri, 01 Jan 2027 12:00:00 GMT\r\nretry-after: {value}\r\n"), "");
    for (busy, wait) in [
        (after("60"), 60),
        (after("7.5"), 7),
        (after("Fri, 01 Jan 2027 12:00:25 GMT"), 25),
        (gemini_quota("GenerateRequestsPerMinutePerProjectPerModel-FreeTier"), 38),
        (after("0"), 2),
        (after("-5"), 2),
        (after("NaN"), 2),
        (after("soon"), 2),
        (after("Fri, 01 Jan 2027 11:00:00 GMT"), 2),
    ] {
        let (result, waits, _) = run(std::slice::from_ref(&busy)).await;
        assert_eq!((result.unwrap().as_str(), waits), ("Rye", vec![wait]), "{busy}");
    }
}

#[tokio::test]
async fn an_overload_after_the_status_200_is_retried_before_any_text() {
    let unavailable = json!({ "error": { "code": 503, "message": "No provider is available" } });
    for busy in [
        stream(&[overloaded()]),
        stream(&[text(""), json!({ "error": { "code": "server_is_overloaded" } })]),
        reply(200, "", &unavailable.to_string()),
        stream(&[unavailable]),
    ] {
        let (result, waits, _) = run(std::slice::from_ref(&busy)).await;
        assert_eq!((result.unwrap().as_str(), waits), ("Rye", vec![2]), "{busy}");
    }
}

#[tokio::test]
async fn what_a_short_wait_cannot_fix_fails_at_once() {
    let limited = |error: Value| reply(429, "", &json!({ "error": error }).to_string());
    for refusal in [
        limited(json!({ "type": "insufficient_quota" })),
        limited(json!({ "code": "credit_balance_exhausted" })),
        limited(json!({ "code": "organization_usage_limit_exceeded" })),
        limited(json!({ "type": "rate_limit_error", "details": { "error_code": "enforced_spend_limit_reached" } })),
        limited(json!({ "message": "Rate limit exceeded: free-models-per-day" })),
        limited(json!({ "message": "Request too large for m on tokens per min" })),
        limited(json!({ "message": "Quota exceeded for metric: requests, limit: 0, model: m" })),
        gemini_quota("GenerateRequestsPerDayPerProjectPerModel-FreeTier"),
        reply(429, "retry-after: 61\r\n", ""),
        reply(503, "retry-after: 3600\r\n", ""),
        reply(402, "", ""),
        reply(401, "", "overloaded"),
        reply(500, "", ""),
        stream(&[text("Ry"), overloaded()]),
        stream(&[json!({ "error": { "message": "The model crashed" } })]),
    ] {
        let (result, waits, requests) = run(std::slice::from_ref(&refusal)).await;
        assert_eq!((result.is_err(), waits.len(), requests.len()), (true, 0, 1), "{refusal}");
    }
}

#[tokio::test]
async fn a_retry_leaves_out_the_options_that_were_refused() {
    let (result, waits, requests) = run(&[reply(422, "", "unknown field"), reply(503, "", "")]).await;
    assert_eq!((result.unwrap().as_str(), waits), ("Rye", vec![2]));
    assert!(requests[0] != requests[1] && requests[1] == requests[2], "{requests:?}");
}

#[tokio::test]
async fn dropping_the_chat_ends_its_wait() {
    let ((endpoint, requests), waiting) = (server(&[reply(529, "", "")]).await, Arc::new(Notify::new()));
    let begun = Arc::clone(&waiting);
    let endpoint = endpoint.with_retries(move |_| {
        begun.notify_one();
        std::future::pending()
    });
    tokio::select! {
        result = chat(&endpoint) => panic!("it didn't wait: {result:?}"),
        () = waiting.notified() => assert_eq!(requests.lock().unwrap().len(), 1),
    }
}

#[tokio::test]
async fn nothing_is_retried_unless_the_caller_asks() {
    let (endpoint, _) = server(&[reply(529, "", "")]).await;
    assert!(matches!(chat(&endpoint).await, Err(Error::RateLimited(_))));
}
