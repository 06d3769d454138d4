//! The command table, the commands' requests and the flags of both programs.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::release::{self, output};

/// Reads a request as the engine does, without running it.
pub fn parse(name: &str, request: Value) -> Result<(), String> {
    macro_rules! parse {
        ($($module:ident :: $command:ident => $reply:ty, $name:literal, $access:ident $tags:tt;)+) => {
            match name {
                $($name => serde_json::from_value::<contract::$module::$command>(request).map(drop).map_err(|error| error.to_string()),)+
                _ => Err("there is no such command".to_owned()),
            }
        };
    }
    contract::commands!(parse)
}

/// The options that a help text lists, not those that it only mentions.
fn flags(help: &str) -> BTreeSet<&str> {
    let listed = help.lines().filter(|line| (2..=6).contains(&(line.len() - line.trim_start().len())));
    let words = listed.flat_map(|line| line.split_whitespace().take(2).take_while(|word| word.starts_with('-')));
    let flags = words.filter_map(|word| word.split([',', '=', '[', '.']).next());
    flags.filter(|flag| flag.len() > 1).collect()
}

#[test]
fn every_command_is_still_listed_with_its_access_and_tags() {
    for release in release::all() {
        let today = output(release.program("sendoff").arg("commands")).unwrap();
        let today: Vec<Value> = serde_json::from_str(&today).unwrap();
        let old: Vec<Value> = serde_json::from_value(release.json("commands.json")).unwrap();
        assert!(!old.is_empty());
        for row in old {
            let name = &row["name"];
            let now = today.iter().find(|now| now["name"] == *name).unwrap_or_else(|| panic!("{name} is gone"));
            for (access, tags) in row["access"].as_object().unwrap() {
                let has = |tag| now["access"][access].as_array().is_some_and(|now| now.contains(tag));
                let kept = now["access"][access].is_array() && tags.as_array().unwrap().iter().all(has);
                assert!(kept, "{name} had {} in {}, and has {}", row["access"], release.name, now["access"]);
            }
        }
    }
}

#[test]
fn every_command_still_reads_its_old_request() {
    for release in release::all() {
        let requests = release.text("requests.jsonl");
        assert_eq!(requests.lines().count(), release.json("commands.json").as_array().unwrap().len());
        for line in requests.lines() {
            let mut call: Value = serde_json::from_str(line).unwrap();
            let request = call["request"].take();
            assert_eq!(parse(call["command"].as_str().unwrap(), request), Ok(()), "{}: {line}", release.name);
        }
    }
}

#[test]
fn every_subcommand_still_has_its_flags() {
    for release in release::all() {
        let help = format!("\n{}", release.text("help.txt"));
        let sections: Vec<(&str, &str)> = help.split("\n$ ").filter_map(|section| section.split_once('\n')).collect();
        assert!(!sections.is_empty());
        for (line, old) in sections {
            let words: Vec<&str> = line.split(' ').collect();
            let today =
                output(release.program(words[0]).args(&words[1..])).unwrap_or_else(|error| panic!("{line}: {error}"));
            let (old, today) = (flags(old), flags(&today));
            assert!(old.contains("--help") && old.contains("-h"), "no flags were read from `{line}`");
            let gone: Vec<_> = old.difference(&today).collect();
            assert!(gone.is_empty(), "gone from `{line}` since {}: {gone:?}", release.name);
        }
    }
}
