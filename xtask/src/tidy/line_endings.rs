//! Every checkout has the same bytes, also with Git's default on Windows, which turns LF into CRLF.

use crate::process::{output, root};
use anyhow::Result;
use std::process::Command;

pub fn check() -> Result<Vec<String>> {
    let arguments = ["ls-files", "-z", "--eol", "--cached", "--others", "--exclude-standard"];
    let listing = output(Command::new("git").current_dir(root()).args(arguments))?;
    Ok(listing.split('\0').filter_map(fault).collect())
}

/// `entry` has a file's line endings in the index and on the disk, its attributes, and after a tab its path.
fn fault(entry: &str) -> Option<String> {
    let (facts, path) = entry.split_once('\t')?;
    let has = |wanted: &[&str]| facts.split_whitespace().any(|fact| wanted.contains(&fact));
    if has(&["attr/-text"]) {
        None
    } else if !has(&["eol=lf"]) {
        Some(format!("{path}: .gitattributes must give it `eol=lf` or `-text`"))
    } else {
        has(&["i/crlf", "i/mixed", "w/crlf", "w/mixed"])
            .then(|| format!("{path} has CRLF: convert it, or give a fixture `-text` in .gitattributes"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_passes_only_if_git_never_changes_its_bytes() {
        for (facts, passes) in [
            ("i/lf    w/lf    attr/text=auto eol=lf ", true),
            ("i/-text w/-text attr/text=auto eol=lf ", true),
            ("i/crlf  w/crlf  attr/-text            ", true),
            ("i/lf    w/lf    attr/                 ", false),
            ("i/lf    w/crlf  attr/text=auto eol=lf ", false),
            ("i/      w/mixed attr/text=auto eol=lf ", false),
        ] {
            assert_eq!(fault(&format!("{facts}\ttlds.txt")).is_none(), passes, "{facts}");
        }
    }
}
