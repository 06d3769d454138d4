//! A persona's screens against the same screens for all, at 100,000 posts and 50 personas.

use std::time::Instant;

use serde_json::{Value, json};

use super::{ALL, ask_for, client};
use crate::ada::start;

#[test]
#[ignore = "a benchmark"]
fn a_persona_costs_at_most_a_fifth_more_than_all() {
    let (_folder, _ground, _clock, app) = start();
    let tomorrow = super::today(&app).tomorrow().unwrap();
    let day = |ahead: i32| tomorrow + jiff::Span::new().days(ahead);
    let clients: Vec<_> = (0..50).map(|number| client(&app, &format!("client{number}"))).collect();
    for (number, (persona, account)) in clients.iter().enumerate() {
        let time = |row: i32| if row % 10 == 0 { format!("{} 12:00", day(1 + row / 10)) } else { String::new() };
        let rows: Vec<_> =
            (0..2_000).map(|row| format!("Bread {number} loaf{row},{},label{}", time(row), row % 7)).collect();
        let table = format!("Text,Date,Labels\n{}", rows.join("\n"));
        // half of the posts belong to their persona only through their account
        let named = if number % 2 == 0 { persona } else { &ALL };
        let request = json!({ "table": table, "accounts": [account], "zone": "UTC", "repeats": true });
        assert_eq!(ask_for(&app, named, "import_posts", request)["posts"], 2_000);
    }
    let requests = [
        ("get_today", json!({})),
        ("get_calendar", json!({ "from": day(0), "to": day(34), "filter": {} })),
        ("list_posts", json!({ "filter": {}, "limit": 50 })),
        ("find_posts", json!({ "text": "bread", "limit": 20 })),
        ("find_posts", json!({ "text": "loaf1711", "limit": 20 })),
        ("count_posts", json!({})),
        ("list_labels", json!({})),
        ("get_upcoming", json!({})),
        ("list_recommendations", json!({})),
        ("list_accounts", json!({})),
        ("list_zone_changes", json!({})),
        ("list_persona_summaries", json!({})),
    ];
    let mut slow = Vec::new();
    for (command, body) in requests {
        let time = |persona: &Value| {
            let began = Instant::now();
            ask_for(&app, persona, command, body.clone());
            began.elapsed().as_secs_f64() * 1e3
        };
        let rounds: Vec<_> = (0..9).map(|_| [&ALL, &clients[24].0, &clients[25].0].map(time)).collect();
        let [all, named, inherited] = [0, 1, 2].map(|at| rounds.iter().map(|round| round[at]).fold(f64::MAX, f64::min));
        println!("{command:<24} all {all:>7.1} ms, named {named:>7.1} ms, through accounts {inherited:>7.1} ms");
        slow.extend((named.max(inherited) > 1.2 * all).then_some(command));
    }
    assert!(slow.is_empty(), "{slow:?}");
}
