use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use plugin_host::{Failure, PackageError, Plugin, Violation, pack, parse_manifest, permissions, unpack};
use testkit::wat_plugins::{Misbehaviour, destination, manifest};
use testkit::{block_on, suite};

use super::{Connected, Site};

#[test]
fn a_mistake_in_a_manifest_is_named() {
    for (from, to, named) in [
        ("id = \"notes\"", "id = '../notes'", "`id`"),
        ("name = \"notes\"", "name = \"a\\u202eb\"", "`name`"),
        ("1.0.0", "one", "`version`"),
        ("interface = 1", "interface = 2\nnew = true", "interface version 2"),
        ("[requests]", "files = true\n[requests]", "files"),
        ("[requests]", "hosts = ['*.example.com']\n[requests]", "host name"),
        ("[requests]", "hosts = ['127.0.0.1']\n[requests]", "host name"),
        ("POST /posts", "GET /posts", "must be POST"),
        ("POST /posts", "POST https://other.example/posts", "one of `hosts`"),
        ("publish =", "prepare =", "`requests.publish`"),
        ("kind = \"secret\"", "kind = 'text'", "of kind \"secret\""),
    ] {
        let error = parse_manifest(&manifest("notes").replace(from, to)).unwrap_err().to_string();
        assert!(error.contains(named), "{to}: {error}");
    }
}

#[test]
fn a_new_host_request_or_recipient_of_the_login_is_a_new_permission() {
    let old = format!("hosts = ['a.example']\n{}", manifest("notes"));
    let of = |text: &str| permissions(&parse_manifest(text).unwrap());
    let wants_more = |from: &str, to: &str| !of(&old.replace(from, to)).is_subset(&of(&old));
    assert!(!wants_more("1.0.0", "1.1.0"));
    assert!(wants_more("a.example", "b.example"));
    assert!(wants_more("[requests]", "[requests]\nread = ['POST /search']"));
    assert!(wants_more("site = { label = \"Site\" }", "api = 'https://a.example'"));
}

#[test]
fn a_module_that_needs_more_than_the_sandbox_offers_is_refused() {
    let load = |more: &str, pages: u32| {
        let module =
            format!(r#"(module {more} (memory (export "memory") {pages}) (func (export "sendoff_v1") (param i32)))"#);
        Plugin::new(&manifest("notes"), &wat::parse_str(module).unwrap())
    };
    load("", 1).unwrap();
    for (more, pages) in [
        (r#"(import "wasi_snapshot_preview1" "path_open" (func))"#, 1),
        (r#"(import "sendoff" "secret" (func))"#, 1),
        ("(func $start) (start $start)", 1),
        ("(table 1000000 funcref)", 1),
        ("(memory 1)", 1),
        ("", 2000),
    ] {
        assert!(matches!(load(more, pages), Err(PackageError::Module(_))), "{more} {pages}");
    }
}

#[test]
fn a_plugin_is_loaded_once_on_first_use_and_only_with_the_manifest_that_was_allowed() {
    let (site, loads) = (Site::responding(200), Arc::new(AtomicUsize::new(0)));
    let lazy = |id: &'static str| {
        let loads = Arc::clone(&loads);
        let load = move || {
            loads.fetch_add(1, Ordering::SeqCst);
            Ok(destination(id, &Misbehaviour::None))
        };
        Connected::new(Plugin::lazy(parse_manifest(&manifest("notes")).unwrap(), Box::new(load)), &[&site])
    };
    let connected = lazy("notes");
    for expected in [0, 1, 1] {
        assert_eq!(loads.load(Ordering::SeqCst), expected);
        block_on(connected.session().connect()).unwrap();
    }
    assert!(matches!(block_on(lazy("other").session().connect()), Err(Failure::Stopped(Violation::Unloadable(_)))));
}

#[test]
fn damaged_packages_manifests_and_modules_never_panic() {
    let (package, text) = (destination("notes", &Misbehaviour::None), manifest("notes"));
    let whole = unpack(&package).unwrap();
    assert_eq!(pack(&text, &whole.1).unwrap(), package);
    let mut seed = 1_u64;
    let mut damage = |bytes: &[u8]| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        let mut damaged = bytes.to_vec();
        damaged[(seed >> 40) as usize % bytes.len()] = (seed >> 32) as u8;
        damaged
    };
    for _ in 0..suite::size(100, 5000) {
        assert!(unpack(&damage(&package)).ok().is_none_or(|read| read == whole));
        let _ = parse_manifest(&String::from_utf8_lossy(&damage(text.as_bytes())));
        let _ = Plugin::new(&text, &damage(&whole.1));
    }
}
