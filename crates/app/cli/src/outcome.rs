use std::io::Write;

use contract::ApiError;

/// How a task ended; each way has its own exit code, see `sendoff --help`.
#[derive(Debug)]
pub enum Outcome {
    Done,
    /// JSON text.
    Reply(String),
    /// JSON text about a post that was saved, but is not published on every account.
    Unpublished(String),
    /// The report of a test that failed or left a post behind.
    Unverified(String),
    /// The command answered an error.
    Refused(ApiError),
    /// The call itself was wrong.
    Usage(String),
    /// The profile could not be opened.
    NotOpened(ApiError),
    /// This machine lacks what any task needs.
    Unusable(String),
}

impl Outcome {
    /// Says it, and names the exit code.
    pub fn report(self) -> u8 {
        let (code, said) = match self {
            Self::Done => return 0,
            Self::Reply(reply) => return print(&reply, 0),
            Self::Unpublished(reply) => return print(&reply, 4),
            Self::Unverified(reply) => return print(&reply, 5),
            Self::Refused(error) => (1, json(&error)),
            Self::Usage(sentence) => (2, sentence),
            Self::NotOpened(error) => (3, json(&error)),
            Self::Unusable(sentence) => (3, sentence),
        };
        // with nobody to read it, the exit code says it
        let _ = writeln!(std::io::stderr(), "{said}");
        code
    }
}

/// Tells the user something that the reply alone would hide. It is one line of JSON on standard error.
pub fn warn(message: &str) {
    let _ = writeln!(std::io::stderr(), "{}", serde_json::json!({ "warning": message }));
}

fn print(reply: &str, code: u8) -> u8 {
    match writeln!(std::io::stdout(), "{reply}") {
        Ok(()) => code,
        // the command ran; whoever asked stopped reading
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => code,
        Err(error) => {
            let _ = writeln!(std::io::stderr(), "The command ran, but its reply couldn't be written: {error}");
            1
        }
    }
}

fn json(error: &ApiError) -> String {
    serde_json::to_string(error).unwrap_or_else(|_| error.to_string())
}
