//! The file that adds Sendoff to Claude Desktop.

use serde::{Deserialize, Serialize};

/// Saves an extension for Claude Desktop in the documents folder. It starts this installation's `sendoff mcp`, and holds no secret.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveClaudeBundle {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaudeBundleSaved {
    /// A `.mcpb` file. Opening it makes Claude Desktop offer to install it.
    pub path: String,
}
