//! The link that a notification carries on Windows and macOS, where it can be clicked days later, even after a restart.
//!
//! Any program can send such a link. It only shows something, unless it has the random key of a notification with a button.

use engine::ports::Opens;

const START: &str = "sendoff://notification/";
/// Appended to a notification's link, it stands for the button.
pub const BUTTON: &str = "?button";

/// A click on a notification or its button.
#[derive(Debug, PartialEq, Eq)]
pub struct Click {
    pub id: i32,
    pub key: u128,
    pub button: bool,
    /// What to open if this process doesn't know the notification.
    pub otherwise: Opens,
}

/// `sendoff://notification/ID/KEY`, and `/POST` if it is about one.
pub fn write(id: i32, key: u128, opens: &Opens) -> String {
    match opens {
        Opens::Post { post, .. } => format!("{START}{id}/{key:x}/{post}"),
        _ => format!("{START}{id}/{key:x}"),
    }
}

pub fn read(link: &str) -> Option<Click> {
    let path = link.strip_prefix(START)?;
    let (path, button) = path.strip_suffix(BUTTON).map_or((path, false), |path| (path, true));
    let mut parts = path.splitn(3, '/');
    let (id, key) = (parts.next()?.parse().ok()?, u128::from_str_radix(parts.next()?, 16).ok()?);
    let otherwise = match parts.next() {
        Some(post) => Opens::Post { post: post.parse().ok()?, job: None, seen: None },
        None => Opens::Window,
    };
    Some(Click { id, key, button, otherwise })
}

#[cfg(test)]
mod tests {
    use super::*;

    const POST: &str = "0190b4f6-0000-7000-8000-000000000001";

    #[test]
    fn a_link_names_its_notification_and_its_post() {
        let post = Opens::Post { post: POST.parse().unwrap(), job: None, seen: None };
        let link = write(7, u128::MAX, &post);
        assert_eq!(read(&link), Some(Click { id: 7, key: u128::MAX, button: false, otherwise: post }));
        assert!(read(&format!("{link}{BUTTON}")).unwrap().button);
        assert_eq!(read(&write(8, 1, &Opens::Vault)).unwrap().otherwise, Opens::Window);
        // it arrives as an argument
        assert_eq!(adapters::links::link_among([link.as_str()]), Some(link.as_str()));
    }

    #[test]
    fn a_damaged_link_is_refused() {
        assert_eq!(read(&format!("sendoff://post/{POST}")), None);
        let link = format!("{START}7/abc/{POST}");
        for at in 0..=link.len() {
            for extra in ["/", "?", "#", "\"", "é", "\0", "/../"] {
                let (before, after) = link.split_at(at);
                assert_eq!(read(&format!("{before}{extra}{after}")), None, "{before}{extra}{after}");
            }
        }
    }
}
