//! The rules and examples of RFC 9309.

use website::Robots;

use crate::url;

fn allows(file: &str, path: &str) -> bool {
    Robots::parse(file.as_bytes()).allows(&url(path))
}

#[test]
fn the_groups_that_name_sendoff_are_merged_and_replace_the_general_one() {
    let file = "Disallow: /early\nUser-agent: *\nDisallow: /\n\nUser-agent: other\nSitemap: /map\nuser-agent: SENDOFF/2\n\
        Disallow: /a # no\n\nUser-agent: sendoffer\nDisallow: /b\nUser-agent: Sendoff\nDisallow: /c";
    assert_eq!(["/", "/early", "/a", "/b", "/c"].map(|path| allows(file, path)), [true, true, false, true, false]);
    assert!(!allows("User-agent: other\nAllow: /\nUser-agent: *\nDisallow: /", "/"));
    assert!(allows("User-agent: *\nDisallow: /\nUser-agent: sendoff\nDisallow:", "/"));
    assert!(allows("User-agent: *\nDisallow: /\nUser-agent: sendoff", "/"));
    assert!(!allows("\u{feff}User-agent: *\rDisallow: /\r", "/"));
    assert!(allows("<!doctype html><p>Not found", "/"));
}

#[test]
fn the_longest_match_wins_and_allow_wins_a_tie() {
    let file = "User-agent: *\nAllow: /shop/\nDisallow: /shop/cart\nDisallow: /same\nAllow: /same\nDisallow: /shop";
    assert_eq!(
        ["/shop/bread", "/shop/cart", "/same", "/shop", "/Shop"].map(|path| allows(file, path)),
        [true, false, true, false, true]
    );
}

#[test]
fn patterns_match_with_wildcards_and_in_any_encoding() {
    for (pattern, path, matches) in [
        ("*.gif$", "/a/b.gif", true),
        ("*.gif$", "/a/b.gif?x", false),
        ("/*?*sort_by*", "/all?a=1&sort_by=price", true),
        ("/a*a$", "/a", false),
        ("/$", "/a", false),
        ("/foo/bar/ツ", "/foo/bar/%e3%83%84", true),
        ("/foo/bar/%62%61%7A", "/foo/bar/baz", true),
        ("/a%2Fb", "/a/b", false),
        ("/file-with-a-%2A.html", "/file-with-a-*.html", true),
        ("/foo-%24", "/foo-$", true),
    ] {
        assert_eq!(!allows(&format!("User-agent: *\nDisallow: {pattern}"), path), matches, "{pattern} {path}");
    }
}
