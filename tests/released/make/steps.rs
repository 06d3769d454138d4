//! Runs `steps.txt`, whose first lines explain its form.

use std::collections::BTreeMap;
use std::net::TcpListener;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use testkit::process::Process;
use testkit::scripted::{Response, answer_once};
use testkit::{BlueskyPerson, Pds, picture};

use crate::release::{Release, fixtures, output};
use crate::team::Person;

const DAY_S: i64 = 24 * 60 * 60;

/// Fills the release's folders and facts. Returns the requests whose replies are to be recorded, by the kind of their file.
pub fn run(release: &mut Release, pds: &Pds, script: &str) -> BTreeMap<String, Vec<Value>> {
    let mut known = given(release, pds);
    let mut server: Option<Process> = None;
    let (mut profile, mut without, mut questions) = (String::new(), Value::Null, BTreeMap::<_, Vec<_>>::new());
    let script = script.replace("\n ", " ");
    for line in script.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (words, body) = line.split_at(line.find(['{', '[', '"']).unwrap_or(line.len()));
        let body = serde_json::from_str(if body.is_empty() { "{}" } else { body });
        let mut body = fill(body.unwrap_or_else(|error| panic!("{line}: {error}")), &known);
        if words.contains("import_week_plan") && body["text"].is_object() {
            body["text"] = Value::from(body["text"].to_string());
        }
        let passphrase = known["passphrase"].clone();
        let call = |command: &str| call(release, &profile, passphrase.as_str().unwrap(), command, &body);
        match words.split_whitespace().collect::<Vec<_>>()[..] {
            ["as", name] => {
                name.clone_into(&mut profile);
                known["passphrase"] = json!(format!("{profile} keeps the vault shut"));
            }
            ["fact", name] => release.facts[name] = body,
            ["without"] => without = body,
            ["ask", "rest", by] => {
                let path: String = body.as_array().unwrap().iter().map(|part| part.as_str().unwrap()).collect();
                let one = json!({ "command": format!("GET {path}"), "request": {}, "by": by, "without": without });
                questions.entry("rest".to_owned()).or_default().push(one);
            }
            ["ask", kinds, command] => {
                for kind in kinds.split(',') {
                    let passphrase = (kind != "team").then_some(&release.facts["passphrase"]);
                    let one =
                        json!({ "command": command, "request": body, "passphrase": passphrase, "without": without });
                    questions.entry(kind.to_owned()).or_default().push(one);
                }
            }
            ["sign_in"] => sign_in(release, &profile, body, &passphrase),
            ["start_server"] => server = Some(release.serve(release.port())),
            ["stop_server"] => assert!(server.take().unwrap().end().success()),
            ["stand_in"] => {
                let socket = TcpListener::bind(("127.0.0.1", release.port())).unwrap();
                let response = match body {
                    Value::String(text) => Response::file(text.into_bytes()),
                    json => Response::new(200, json),
                };
                std::thread::spawn(move || answer_once(&socket, response));
            }
            [name, "=", command] => known[name] = call(command),
            [command] => drop(call(command)),
            _ => panic!("{line}: not a step"),
        }
    }
    questions
}

/// The names that the script has from the start.
fn given(release: &Release, pds: &Pds) -> Value {
    let (port, now) = (release.port(), testkit::scripted::now().as_second());
    let person = BlueskyPerson::new(pds, "harbour");
    let own = format!("127.0.0.1/32:{port}");
    let images = [1, 2, 3, 6, 7].map(|seed| STANDARD.encode(picture::png(160, 120, seed)));
    let date_in = |days: i64| jiff::Timestamp::from_second(now + days * DAY_S).unwrap().strftime("%F").to_string();
    let photos = release.path("home/Photos");
    std::fs::create_dir_all(&photos).unwrap();
    for (seed, name) in [(4, "IMG_20260301_090000.png"), (5, "IMG_20260308_090000.png")] {
        std::fs::write(photos.join(name), picture::png(160, 120, seed)).unwrap();
    }
    json!({
        "server": format!("http://127.0.0.1:{port}"),
        "topic": format!("http://127.0.0.1:{port}/harbour-7kq2m9xw4tzr8vbn3hd6"),
        "photo_folder": photos,
        "private_servers": { "team": [own], "bluesky": pds.exceptions() },
        "bluesky": { "url": pds.url, "plc": pds.plc, "handle": person.handle, "password": person.app_password("sendoff") },
        "backup_folder": release.path("backup"),
        "images": images,
        "video": fixtures("../support/testkit/films/bread.mp4"),
        "date_in": { "4_days": date_in(4), "18_days": date_in(18) },
        "in_13_days": now + 13 * DAY_S,
        "in_364_days": now + 364 * DAY_S,
    })
}

/// Replaces each text `$name/field` with that value.
fn fill(value: Value, known: &Value) -> Value {
    match value {
        Value::String(text) => match text.strip_prefix('$') {
            Some(path) => known.pointer(&format!("/{path}")).cloned().unwrap_or_else(|| {
                panic!("there is no {text} in {}", known[path.split('/').next().unwrap()]);
            }),
            None => Value::String(text),
        },
        Value::Array(items) => items.into_iter().map(|item| fill(item, known)).collect(),
        Value::Object(fields) => {
            Value::Object(fields.into_iter().map(|(name, field)| (name, fill(field, known))).collect())
        }
        other => other,
    }
}

fn call(release: &Release, profile: &str, passphrase: &str, command: &str, request: &Value) -> Value {
    let has_vault = release.path(profile).join("vault.json").exists();
    let mut sendoff = release.sendoff(profile, has_vault.then_some(passphrase));
    sendoff.envs(std::env::var_os("SENDOFF_PLUGINS").map(|folder| ("SENDOFF_PLUGINS", folder)));
    // the vault is cheap to open until `protect_vault` gives it the real cost
    sendoff.envs((command == "create_vault").then_some(("SENDOFF_TEST_CHEAP_VAULT", "1")));
    let reply = output(match command {
        "add_file" => sendoff.args(["media", "add", request.as_str().unwrap()]),
        _ => sendoff.args(["call", command, &request.to_string()]),
    });
    serde_json::from_str(&reply.unwrap_or_else(|error| panic!("{command} {:.500}: {error}", request.to_string())))
        .unwrap()
}

/// Adds a person to the server and to the facts, and signs them in.
fn sign_in(release: &mut Release, role: &str, mut person: Value, passphrase: &Value) {
    let mut add = release.program("sendoff-server");
    add.arg("--data").arg(release.path("server")).args(["person", "add", person["email"].as_str().unwrap()]);
    let added = output(add.args(["--name", person["name"].as_str().unwrap()])).unwrap();
    person["password"] = serde_json::from_str::<Value>(&added).unwrap()["password"].take();
    person["passphrase"] = passphrase.clone();
    release.facts[role] = person;
    Person { release, role, profile: role, server: format!("http://127.0.0.1:{}", release.port()) }.sign_in();
}
