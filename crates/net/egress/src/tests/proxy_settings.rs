//! Reading a proxy's address, the direct hosts and the system's settings. Nothing here opens a socket.

use proptest::prelude::*;

use crate::{Proxy, ProxyProblem, Routing};

fn proxy(routing: Routing) -> Proxy {
    let Routing::Through(proxy) = routing else { panic!("{routing:?}") };
    proxy
}

#[test]
fn an_address_is_read_as_people_write_it() {
    for (typed, shown) in [
        ("proxy.test:8080", "proxy.test:8080"),
        (" HTTP://Proxy.Test:8080/ ", "proxy.test:8080"),
        ("proxy", "proxy:80"),
        ("[::1]:3128", "[::1]:3128"),
    ] {
        assert_eq!(Proxy::parse(typed).unwrap().to_string(), shown);
    }
    for (typed, problem) in [
        ("", ProxyProblem::BadAddress),
        ("proxy.test:0", ProxyProblem::BadAddress),
        ("proxy.test:99999", ProxyProblem::BadAddress),
        ("pro{xy.test:80", ProxyProblem::BadAddress),
        ("socks5://proxy.test:1080", ProxyProblem::UnsupportedScheme),
        ("https://proxy.test", ProxyProblem::UnsupportedScheme),
        ("http://wpad.test/proxy.pac", ProxyProblem::Script),
    ] {
        assert_eq!(Proxy::parse(typed), Err(problem), "{typed}");
    }
}

#[test]
fn a_login_in_the_address_is_read_and_never_shown() {
    let proxy = Proxy::parse("http://OFFICE%5Cada:p@ss#/:word@proxy.test:8080").unwrap();
    assert_eq!(proxy.login(), Some(("OFFICE\\ada", "p@ss#/:word")));
    assert_eq!(format!("{proxy} {proxy:?}"), "proxy.test:8080 Proxy(proxy.test:8080)");
}

#[test]
fn direct_hosts_follow_the_common_forms() {
    let with = |list: &str| Proxy::parse("proxy.test:8080").unwrap().with_direct_hosts(list);
    for (list, direct, proxied) in [
        ("", "localhost", "localhost.test"),
        ("", "[::1]", "10.0.0.1"),
        ("", "127.0.0.2", "notlocalhost"),
        ("<-loopback>, a.test", "a.test", "127.0.0.1"),
        ("Office.test", "wiki.office.test.", "backoffice.test"),
        (".office.test", "office.test", "office.test.other.test"),
        ("*.office.test; other.test", "a.b.office.test", "test"),
        ("wiki*", "wiki2.test", "a.wiki.test"),
        ("10.0.0.0/8", "10.1.2.3", "11.0.0.1"),
        ("10.*", "10.1.2.3", "10.other.test"),
        ("192.168.*.*", "192.168.1.1", "192.169.1.1"),
        ("172.16/12", "172.17.0.1", "172.32.0.1"),
        ("fd00::/8", "[fd00::1]", "[fe00::1]"),
        ("<local>", "wiki", "wiki.test"),
        ("a.test:443 b.test:8443", "a.test", "b.test"),
        ("https://a.test/", "a.test", "b.test"),
    ] {
        let proxy = with(list).unwrap();
        assert!(proxy.is_direct(direct, 443), "{list}: {direct}");
        assert!(!proxy.is_direct(proxied, 443), "{list}: {proxied}");
    }
    assert!(with("*").unwrap().is_direct("a.test", 443));
    for list in ["10.0.0.0/33", "a.test:port", "a.test/path", "<other>"] {
        assert_eq!(with(list), Err(ProxyProblem::BadDirectHosts), "{list}");
    }
}

#[test]
fn the_standard_variables_count_only_when_ours_asks_for_them() {
    let read = |ours: Option<&str>| {
        Routing::of_variable(&|name| match name {
            "SENDOFF_PROXY" => ours.map(str::to_owned),
            "SENDOFF_NO_PROXY" => Some("ours.test".to_owned()),
            "HTTPS_PROXY" => Some("http://standard.test:3128".to_owned()),
            "no_proxy" => Some("theirs.test,<unknown>".to_owned()),
            _ => None,
        })
    };
    assert_eq!(read(None), None);
    assert_eq!(read(Some("off")), Some(Routing::Direct));
    assert_eq!(read(Some("a b")), Some(Routing::Blocked(ProxyProblem::BadAddress)));
    let system = proxy(read(Some("system")).unwrap());
    assert_eq!(system.to_string(), "standard.test:3128");
    assert!(system.is_direct("ours.test", 443) && system.is_direct("theirs.test", 443));
    let named = proxy(read(Some("named.test:8080")).unwrap());
    assert!(named.is_direct("ours.test", 443) && !named.is_direct("theirs.test", 443));
}

#[test]
fn the_settings_of_windows_are_read() {
    let one = proxy(Routing::of_windows("proxy.test:8080", "*.office.test;10.*;<local>", ""));
    assert!(one.is_direct("wiki", 443) && one.is_direct("10.0.0.1", 443) && !one.is_direct("a.test", 443));
    let each = proxy(Routing::of_windows("ftp=f.test:21;http=a.test:80;https=b.test:8080", "", ""));
    assert_eq!(each.to_string(), "b.test:8080");
    assert_eq!(Routing::of_windows("", "<local>", ""), Routing::Direct);
    assert_eq!(Routing::of_windows("", "", "http://wpad.test/a.pac"), Routing::Blocked(ProxyProblem::Script));
    assert_eq!(Routing::of_windows("socks=s.test:1080", "", ""), Routing::Blocked(ProxyProblem::UnsupportedScheme));
}

#[test]
fn the_settings_of_macos_are_read() {
    let read = |lines: &str| {
        let exceptions = "  ExceptionsList : <array> {\n    0 : *.local\n    1 : 172.16/12\n  }\n  FTPPassive : 1";
        Routing::of_macos(&format!("<dictionary> {{\n{exceptions}\n{lines}\n}}\n"))
    };
    let on = proxy(read("  HTTPEnable : 0\n  HTTPSEnable : 1\n  HTTPSPort : 3128\n  HTTPSProxy : proxy.test"));
    assert_eq!(on.to_string(), "proxy.test:3128");
    assert!(on.is_direct("nas.local", 443) && on.is_direct("172.17.0.1", 443) && !on.is_direct("wiki", 443));
    assert_eq!(read("  HTTPSEnable : 0\n  HTTPSProxy : proxy.test"), Routing::Direct);
    assert_eq!(read("  ProxyAutoConfigEnable : 1"), Routing::Blocked(ProxyProblem::Script));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(198), ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_read_or_refused(text in "[a-c0-9:/@*.,;<>=%\\[\\] é\n-]{0,24}") {
        let _ = (Proxy::are_direct_hosts(&text), Routing::of_windows(&text, &text, ""), Routing::of_macos(&text));
        if let Ok(proxy) = Proxy::parse(&text) {
            prop_assert_eq!(Proxy::parse(&proxy.secret_url()), Ok(proxy));
        }
    }

    #[test]
    fn any_login_survives_in_a_url(user in "\\PC{1,12}", password in "\\PC{0,12}") {
        let proxy = Proxy::parse("proxy.test:8080").unwrap().with_login(&user, Ok(password.as_str()));
        prop_assert_eq!(Proxy::parse(&proxy.secret_url()), Ok(proxy));
    }
}
