//! `sendoff licences`: prints the notices that were installed with the program.

use crate::browser::interface::{Interface, beside_the_program};
use crate::outcome::Outcome;

const FILE: &str = "NOTICES.txt";
/// From the executable. Archives and images have no interface.
const IN_ARCHIVES: &str = "../share/doc/sendoff";
const WITHOUT_NOTICES: &str = concat!(
    include_str!("../../../../LICENSE"),
    "\nThis copy was installed without third-party notices. `cargo xtask notices` writes them from Sendoff's source."
);

pub fn run() -> Outcome {
    let interface = Interface::find().map(|interface| interface.folder);
    let mut folders = interface.into_iter().chain(beside_the_program([IN_ARCHIVES]));
    let installed = folders.find_map(|folder| std::fs::read_to_string(folder.join(FILE)).ok());
    Outcome::Reply(installed.unwrap_or_else(|| WITHOUT_NOTICES.to_owned()))
}
