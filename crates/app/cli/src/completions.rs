//! `sendoff completions`: a completion script for a shell.

use clap::CommandFactory;
use clap::builder::PossibleValuesParser;
use clap_complete::Shell;
use contract::TABLE;

use crate::arguments::Arguments;
use crate::outcome::Outcome;

pub fn run(shell: Shell) -> Outcome {
    // only here: in the real parser, these values would fill the help text and every error message
    let with_names = |task: clap::Command| {
        let names = PossibleValuesParser::new(TABLE.iter().map(|row| row.name));
        task.mut_args(
            |argument| if argument.get_id() == "command" { argument.value_parser(names.clone()) } else { argument },
        )
    };
    let mut program = Arguments::command().mut_subcommand("call", with_names).mut_subcommand("describe", with_names);
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "sendoff", &mut script);
    Outcome::Reply(String::from_utf8_lossy(&script).into_owned())
}
