//! Test plug-ins in the WebAssembly text format, which need no compiler.

use plugin_host::sdk::Request;
use serde_json::{Value, json};

/// What a [`destination`] does when it prepares a post.
#[derive(Debug, Clone)]
pub enum Misbehaviour {
    None,
    Loops,
    Allocates,
    Recurses,
    Traps,
    Rubbish,
    Floods,
    Calls(String),
    AsksForSecret,
    SendsWithoutTicket,
}

/// Where the input and replies are read to. Constants lie below it.
const BUFFER: usize = 0x10000;

/// A module under construction. Its methods return instructions.
#[derive(Default)]
struct Module {
    data: Vec<u8>,
}

impl Module {
    /// Pushes the address and length of a constant.
    fn text(&mut self, text: &str) -> String {
        self.data.extend(text.bytes());
        format!("(i32.const {}) (i32.const {})", self.data.len() - text.len(), text.len())
    }

    fn call(&mut self, call: &Value) -> String {
        format!("(local.set $len (call $call {}))", self.text(&call.to_string()))
    }

    fn send(&mut self, request: &Request) -> String {
        self.call(&json!({ "http": request }))
    }

    fn finish(&mut self, result: &Value) -> String {
        format!("(call $finish {})", self.text(&result.to_string()))
    }

    fn build(&self, body: &str) -> Vec<u8> {
        let data: Vec<String> = self.data.iter().map(|byte| format!("\\{byte:02x}")).collect();
        let data = data.concat();
        let module = format!(
            r#"(module
                (import "sendoff" "read" (func $read (param i32)))
                (import "sendoff" "call" (func $call (param i32 i32) (result i32)))
                (import "sendoff" "finish" (func $finish (param i32 i32)))
                (memory (export "memory") 20)
                (data (i32.const 0) "{data}")
                (func $recurse (call $recurse))
                (func (export "sendoff_v1") (param $len i32) (local $at i32) {body}))"#
        );
        wat::parse_str(module).unwrap()
    }
}

/// Runs `body` for each `$at` below `$len`.
fn for_each_byte(body: &str) -> String {
    format!(
        "(local.set $at (i32.const 0))
        (loop $next {body}
            (br_if $next (i32.lt_u (local.tee $at (i32.add (local.get $at) (i32.const 1))) (local.get $len))))"
    )
}

/// Runs `body` and returns if the input names this call.
fn on(call: &str, body: &str) -> String {
    let start = i64::from_le_bytes(format!("\"{call}").as_bytes()[..8].try_into().unwrap());
    for_each_byte(&format!(
        "(if (i64.eq (i64.load offset={BUFFER} (local.get $at)) (i64.const {start})) (then {body} return))"
    ))
}

/// Makes the host calls and returns `result`, whatever it is asked.
pub fn module(host_calls: &[Value], result: &Value) -> Vec<u8> {
    let mut module = Module::default();
    let body = host_calls.iter().map(|call| module.call(call)).collect::<String>() + &module.finish(result);
    module.build(&body)
}

/// An automation step whose text is the reply to its host call, or its input without one. Quotes, backslashes and line breaks
/// become `'`.
pub fn echo(host_call: Option<&Value>) -> Vec<u8> {
    let mut module = Module::default();
    let call = host_call.map(|call| module.call(call)).unwrap_or_default();
    let byte = format!("(i32.load8_u offset={BUFFER} (local.get $at))");
    let unquote = for_each_byte(&format!(
        "(if (i32.or (i32.eq {byte} (i32.const 10))
                (i32.or (i32.eq {byte} (i32.const 34)) (i32.eq {byte} (i32.const 92))))
            (then (i32.store8 offset={BUFFER} (local.get $at) (i32.const 39))))"
    ));
    let (before, after) = (r#"{"Ok":{"text":""#, r#""}}"#);
    let (start, added) = (BUFFER - before.len(), before.len() + after.len());
    let (before, after) = (module.text(before), module.text(after));
    module.build(&format!(
        "{call} (call $read (i32.const {BUFFER})) {unquote}
        (memory.copy (i32.const {start}) {before})
        (memory.copy (i32.add (i32.const {BUFFER}) (local.get $len)) {after})
        (call $finish (i32.const {start}) (i32.add (local.get $len) (i32.const {added})))"
    ))
}

/// A destination on the user's site with the bearer setting `token`. It ends in `[requests]`.
pub fn manifest(id: &str) -> String {
    format!(
        r#"interface = 1
id = "{id}"
name = "{id}"
version = "1.0.0"
kind = "destination"
description = "A test plug-in."
site = {{ label = "Site" }}
settings = [{{ key = "token", label = "Token", kind = "secret", required = true }}]
auth = {{ kind = "bearer", secret = "token" }}
[requests]
publish = ["POST /posts"]
"#
    )
}

/// The package of a destination that connects as `ada` without a request, and publishes a fixed text with `POST /posts`.
pub fn destination(id: &str, misbehaviour: &Misbehaviour) -> Vec<u8> {
    let mut module = Module::default();
    let publish = Request::post("/posts").json(json!({ "text": "Rye is back" }));
    let misbehave = match misbehaviour {
        Misbehaviour::None => String::new(),
        // the constants cost fuel but no time, which keeps the tests short
        Misbehaviour::Loops => format!("(loop $again {} (br $again))", "(drop (i32.const 0))".repeat(2000)),
        Misbehaviour::Allocates => "(loop $again (drop (memory.grow (i32.const 400))) (br $again))".into(),
        Misbehaviour::Recurses => "(call $recurse)".into(),
        Misbehaviour::Traps => "unreachable".into(),
        Misbehaviour::Rubbish => format!("(call $finish {}) return", module.text("<rubbish>")),
        Misbehaviour::Floods => "(call $finish (i32.const 0) (i32.const 1200000)) return".into(),
        Misbehaviour::Calls(url) => module.send(&Request::get(url)),
        Misbehaviour::AsksForSecret => module.send(&Request::get("/me").header("Authorization", "Bearer {token}")),
        Misbehaviour::SendsWithoutTicket => module.send(&publish),
    };
    let body = [
        format!("(call $read (i32.const {BUFFER}))"),
        on("prepare", &(misbehave + &module.finish(&json!({ "Ok": publish })))),
        on("published", &module.finish(&json!({ "Ok": { "id": "1" } }))),
        on("connect", &module.finish(&json!({ "Ok": [{ "id": "1", "handle": "ada", "name": "Ada" }] }))),
        module.finish(&json!({ "Err": "unsupported" })),
    ];
    plugin_host::pack(&manifest(id), &module.build(&body.concat())).unwrap()
}
