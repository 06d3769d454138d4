use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

/// One item of a response.
#[derive(Debug, Clone)]
enum Said {
    Final(String),
    Commentary(String),
    Reasoning,
    Call(String),
}

fn said() -> impl Strategy<Value = Said> {
    let words = "[{}\"ä\\n a🙂]{1,12}";
    prop_oneof![
        words.prop_map(Said::Final),
        words.prop_map(Said::Commentary),
        Just(Said::Reasoning),
        words.prop_map(Said::Call),
    ]
}

/// `size` is the length of a delta. `early` says whether a message's phase comes with its start.
fn events(place: usize, said: &Said, size: usize, early: bool) -> Vec<Value> {
    let event = |kind: &str, item: Value| json!({ "type": format!("response.output_item.{kind}"), "output_index": place, "item": item });
    let (phase, words) = match said {
        Said::Final(words) => ("final_answer", words),
        Said::Commentary(words) => ("commentary", words),
        Said::Reasoning => {
            return vec![event("done", json!({ "type": "reasoning", "content": [{ "text": "Let me think." }] }))];
        }
        Said::Call(words) => {
            let call = |arguments: String| json!({ "type": "function_call", "call_id": format!("c{place}"), "name": "find", "arguments": arguments });
            return vec![
                event("added", call(String::new())),
                event("done", call(json!({ "text": words }).to_string())),
            ];
        }
    };
    let letters: Vec<char> = words.chars().collect();
    let deltas = letters.chunks(size).map(|piece| {
        json!({ "type": "response.output_text.delta", "output_index": place, "delta": String::from_iter(piece) })
    });
    let start = event("added", json!({ "type": "message", "phase": early.then_some(phase), "content": [] }));
    let end = event("done", json!({ "type": "message", "phase": phase, "content": [{ "text": words }] }));
    [start, json!({ "type": "response.metadata" })].into_iter().chain(deltas).chain([end]).collect()
}

fn any_json() -> impl Strategy<Value = Value> {
    let kinds =
        "response\\.(output_text\\.delta|output_item\\.done|failed|incomplete)|error|message|function_call|.{0,4}";
    let fields = "type|output_index|delta|item|content|text|phase|response|output|error|code|name|arguments";
    let leaf = prop_oneof![Just(Value::Null), any::<u64>().prop_map(Value::from), kinds.prop_map(Value::from)];
    leaf.prop_recursive(3, 30, 6, move |inner| {
        prop_oneof![
            vec(inner.clone(), 0..3).prop_map(Value::from),
            vec((fields, inner), 0..6).prop_map(Value::from_iter)
        ]
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 100, ..ProptestConfig::default() })]

    #[test]
    fn the_final_text_and_the_calls_remain_however_they_are_split(
        items in vec(said(), 0..5), size in 1..8_usize, early: bool,
    ) {
        let texts = items.iter().filter_map(|item| if let Said::Final(words) = item { Some(words.as_str()) } else { None });
        let expected = texts.collect::<Vec<_>>().join("\n\n");
        let mut output = Output::default();
        let mut answer = Answer::default();
        for event in items.iter().enumerate().flat_map(|(place, item)| events(place, item, size, early)) {
            prop_assert!(matches!(output.step(&event.to_string(), &mut answer), Step::More));
            prop_assert!(!early || expected.starts_with(&answer.text));
        }
        prop_assert_eq!(&answer.text, &expected);

        let usage = json!({ "input_tokens": 7, "output_tokens": 2 });
        let end = json!({ "type": "response.completed", "response": { "output": [], "usage": usage } });
        prop_assert!(matches!(output.step(&end.to_string(), &mut answer), Step::Done));
        let calls = items.iter().filter_map(|item| if let Said::Call(words) = item { Some(json!({ "text": words })) } else { None });
        let read: Vec<Value> = answer.tool_calls.calls.iter().map(|call| json!(call.arguments())).collect();
        prop_assert_eq!((answer.text, read, answer.tokens), (expected, calls.collect(), Some(9)));
    }

    #[test]
    fn nothing_but_a_completed_response_is_a_success(events in vec(any_json(), 0..8), other in "\\[DONE\\]|.{0,12}") {
        let mut output = Output::default();
        let mut answer = Answer::default();
        for data in events.iter().map(Value::to_string).chain([other]) {
            prop_assert!(!matches!(output.step(&data, &mut answer), Step::Done));
        }
    }
}

fn last_step(event: &Value) -> (Step, Answer) {
    let mut answer = Answer::default();
    (Output::default().step(&event.to_string(), &mut answer), answer)
}

#[test]
fn an_error_in_any_shape_is_passed_on_without_the_users_text() {
    let error = json!({ "type": "error", "code": "subscription_sharing_user_unavailable", "message": "Later." });
    let failed = json!({ "type": "response.failed", "response": { "instructions": "A secret", "error": error } });
    for event in [failed, json!({ "type": "error", "error": error }), error] {
        let (Step::Refused { status, body }, _) = last_step(&event) else { panic!("{event}") };
        assert!(status == 503 && body.contains("Later.") && !body.contains("secret"), "{body}");
    }
}

#[test]
fn an_answer_that_only_the_last_event_has_is_read_and_a_refusal_is_none() {
    let completed = |part: Value| json!({ "type": "response.completed", "response": { "output": [{ "type": "message", "content": [part] }] } });
    let (step, answer) = last_step(&completed(json!({ "type": "output_text", "text": "Rye." })));
    assert!(matches!(step, Step::Done) && answer.text == "Rye.");
    let (step, _) = last_step(&completed(json!({ "type": "refusal", "refusal": "No." })));
    assert!(matches!(step, Step::Failed(Error::Blocked(_))));
}
