//! `sendoff` as an executable of its own.

fn main() -> std::process::ExitCode {
    let code = sendoff_cli::execute(std::env::args_os().skip(1));
    adapters::skip_exit_handlers(code);
    code.into()
}
