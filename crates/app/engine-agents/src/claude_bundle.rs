//! An MCP bundle for Claude Desktop: a ZIP file with a manifest (github.com/modelcontextprotocol/mcpb).
//!
//! It names the installed program instead of carrying a copy, so an update of Sendoff needs no new bundle.

use std::env::consts::OS;
use std::io::{self, Write as _};
use std::path::Path;
use std::sync::Arc;

use contract::claude_bundle::{ClaudeBundleSaved, SaveClaudeBundle};
use contract::status::{GetProgram, Program};
use contract::{ApiError, Code};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage_io;
use engine_core::files;
use engine_core::host::Host;
use engine_core::ports::CommandLine;
use serde_json::{Value, json};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const ICON: &[u8] = include_bytes!("../../../../icons/128x128@2x.png");

#[handler]
async fn save_claude_bundle(call: &Call, _: SaveClaudeBundle) -> Result<ClaudeBundleSaved, ApiError> {
    let server = server(&call.host).await?;
    // the sample has no vault
    let own = Call { engine: Arc::clone(call.host.teams().own()), ..call.clone() };
    let manifest = manifest(call.host.version(), &server, &own.run(GetProgram {}).await?);
    let folder = call.host.documents().to_owned();
    let saved = blocking(move || {
        let path = folder.join("sendoff.mcpb");
        std::fs::create_dir_all(&folder)?;
        files::replace(&path, &archive(&manifest)?).map(|()| path)
    });
    let path = saved.await?.map_err(|error| storage_io(&error))?;
    Ok(ClaudeBundleSaved { path: path.display().to_string() })
}

/// What starts `sendoff mcp` in the workspace that is shown. From the sample, that is the workspace behind it.
async fn server(host: &Host) -> Result<CommandLine, ApiError> {
    let teams = host.teams();
    let not_installed = || {
        let sentence = "Claude Desktop couldn’t start Sendoff from where it is now. Install Sendoff, and try again.";
        ApiError::new(Code::NotFound, sentence)
    };
    let mut server = teams.own().ports.programs.command_line().ok_or_else(not_installed)?;
    if let Some(profile) = host.named_profile() {
        server.arguments.extend(["--profile".to_owned(), unicode(profile)?]);
    }
    server.arguments.push("mcp".to_owned());
    let shown = teams.shown().and_then(|engine| engine.team.as_ref().map(|team| team.organisation));
    // without the option, the agent follows its workspace to an always-on machine and back
    if shown != teams.workspace_of_scripts().await? {
        let workspace = shown.map_or_else(|| "personal".to_owned(), |organisation| organisation.to_string());
        server.arguments.extend(["--workspace".to_owned(), workspace]);
    }
    Ok(server)
}

fn unicode(path: &Path) -> Result<String, ApiError> {
    let sentence = "The workspace folder’s name has characters that Claude Desktop can’t read.";
    path.to_str().map(str::to_owned).ok_or_else(|| ApiError::new(Code::BadRequest, sentence))
}

fn manifest(version: &str, server: &CommandLine, program: &Program) -> Value {
    let platform = match OS {
        "macos" => "darwin",
        "windows" => "win32",
        _ => "linux",
    };
    // Claude Desktop asks for the passphrase, and keeps a sensitive setting in the system's keyring
    let (settings, environment) = if program.passphrase {
        let description = if program.encrypted {
            "Your workspace is encrypted, and opens only with its passphrase."
        } else {
            "Optional. With it, drafts sync to your team even while Sendoff is closed."
        };
        let setting = json!({
            "type": "string",
            "title": "Sendoff passphrase",
            "description": description,
            "sensitive": true,
            "required": program.encrypted,
            // without one, the placeholder itself would be passed on
            "default": "",
        });
        (json!({ "passphrase": setting }), json!({ "SENDOFF_PASSPHRASE": "${user_config.passphrase}" }))
    } else {
        (json!({}), json!({}))
    };
    json!({
        "manifest_version": "0.3",
        "name": "sendoff",
        "display_name": "Sendoff",
        "version": version,
        "description": "Plan a week and save drafts in Sendoff. Claude can read your posts, but can’t schedule or send them.",
        "author": { "name": "Sendoff" },
        "license": env!("CARGO_PKG_LICENSE"),
        "icon": "icon.png",
        "server": {
            "type": "binary",
            "entry_point": server.program,
            "mcp_config": { "command": server.program, "args": server.arguments, "env": environment },
        },
        "tools_generated": true,
        "compatibility": { "platforms": [platform] },
        "user_config": settings,
    })
}

fn archive(manifest: &Value) -> io::Result<Vec<u8>> {
    let mut archive = ZipWriter::new(io::Cursor::new(Vec::new()));
    for (name, bytes) in [("manifest.json", format!("{manifest:#}").as_bytes()), ("icon.png", ICON)] {
        archive.start_file(name, SimpleFileOptions::default())?;
        archive.write_all(bytes)?;
    }
    Ok(archive.finish()?.into_inner())
}
