//! What a process sets for itself when it starts.

/// Makes new files private to the user, turns off core dumps, and raises the limit of open files.
///
/// Windows needs none of that: a profile inherits the access list of the user's folder, and only an administrator turns on dumps.
pub fn protect_process() {
    #[cfg(unix)]
    {
        use rustix::process::{Resource, Rlimit, setrlimit, umask};

        umask(rustix::fs::Mode::from_raw_mode(0o077));
        if let Err(error) = setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) }) {
            tracing::warn!(error.message = %error, "core dumps could not be switched off");
        }
        // macOS allows an app 256, which about 20 organisations use up, and Linux usually 1,024
        if let Err(error) = rlimit::increase_nofile_limit(10_240) {
            tracing::warn!(error.message = %error, "the limit of open files was not raised");
        }
    }
}
