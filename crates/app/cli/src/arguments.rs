use std::path::PathBuf;

use clap::{Parser, Subcommand};

use crate::{media, post};

const AFTER: &str = "\
Exit codes:
  0  Success. The reply is JSON on standard output.
  1  The command failed. The error is JSON on standard error: code, message, retry.
  2  Usage error, such as an unknown command or a request that isn't JSON.
  3  The profile couldn't be opened. The reason is JSON on standard error.
  4  `post` saved the post, but it isn't published on every account yet. The reply says why.
  5  `verify` or `plugin test` found a problem, or a test post is left for you to delete. The reply says which.

Environment:
  SENDOFF_PASSPHRASE  The vault's passphrase, if it has one
  SENDOFF_BROWSER     A program to open URLs with instead of the default browser
  SENDOFF_INTERFACE   The interface's folder for `serve --browser`, if it isn't installed beside this program
  SENDOFF_LOG         Log level for the log in the profile's folder: error, warn, info (default), debug, trace

Examples:
  sendoff post \"Rye is back\" --to bluesky --at \"tomorrow 09:30\" --media rye.jpg
  sendoff describe create_post
  sendoff call get_today
  sendoff --profile ~/work serve
  sendoff serve --browser";

/// Draft, schedule and publish social media posts from the command line.
#[derive(Debug, Parser)]
#[command(name = "sendoff", version, after_help = AFTER)]
pub struct Arguments {
    /// Use this profile folder instead of the default one
    ///
    /// Sendoff may create two more folders next to it: DIR-sample for the sample workspace, and DIR-replicas once you join an
    /// organisation.
    #[arg(long, value_name = "DIR", global = true)]
    pub profile: Option<PathBuf>,
    /// Prompt for the vault's passphrase, if it has one
    #[arg(long, global = true)]
    pub ask_passphrase: bool,
    #[command(subcommand)]
    pub task: Task,
}

#[derive(Debug, Subcommand)]
pub enum Task {
    /// Publish a post now, or schedule it
    Post(post::Arguments),
    /// Manage the media library
    #[command(subcommand)]
    Media(media::Task),
    /// Import posts from a CSV, Excel or ODS file
    Import(crate::import::Import),
    /// Test an account with real posts, and write a report
    ///
    /// Asks first. Then it publishes, looks up, measures and deletes one test post of each kind. The report has no secrets, so you
    /// can attach it to a bug report.
    Verify(crate::verify::Arguments),
    /// Run one command and print its reply as JSON
    Call {
        /// The command's name, as listed by `sendoff commands`
        command: String,
        /// The request as JSON, or `-` to read it from standard input (use this for secrets) [default: {}]
        request: Option<String>,
        /// List only this persona's data, and make new data for it: its name or id
        #[arg(long, value_name = "NAME")]
        persona: Option<String>,
    },
    /// Publish scheduled posts and sync organisations until stopped
    ///
    /// Prints one line of JSON for each event, including each post that is published or fails. If another Sendoff process already
    /// publishes for this profile, this one waits and takes over when that one exits.
    Serve(crate::serve::Arguments),
    /// Serve the Model Context Protocol on standard input and output, for AI agents
    ///
    /// An agent can read the calendar, personas, trends and insights, check a text, and save ideas and drafts. It can't sign off,
    /// approve or send posts, or change automations or settings.
    Mcp {
        /// Work in this workspace instead of the commands' own: `personal`, or an organisation's id
        #[arg(long)]
        workspace: Option<crate::mcp::Workspace>,
    },
    /// Create, test and package a plug-in
    #[command(subcommand)]
    Plugin(crate::plugin::Task),
    /// List all commands and what they read or change, as JSON
    Commands {
        /// Print them by topic as Markdown, with what each does and its fields
        #[arg(long)]
        markdown: bool,
    },
    /// Print the JSON Schema of a command's request
    Describe {
        /// The command's name, as listed by `sendoff commands`
        command: String,
    },
    /// Print a completion script for your shell
    Completions {
        /// The shell to write the script for
        shell: clap_complete::Shell,
    },
    /// Print Sendoff's licence and the third-party notices
    #[command(alias = "licenses")]
    Licences,
    /// Fill an empty profile with sample posts, which are never published
    Demo {
        /// How many posts to create
        #[arg(long, default_value_t = 400, value_name = "N")]
        posts: usize,
        /// Create the sample that the window shows instead: a small business with a team and posts to approve
        #[arg(long, conflicts_with = "posts")]
        business: bool,
    },
}
