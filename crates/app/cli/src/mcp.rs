//! `sendoff mcp`: a Model Context Protocol server on standard input and output.

use contract::ApiError;
use contract::ask::Tool;
use engine::Host;
use engine::ports::Place;
use engine::tools::{INSTRUCTIONS, SHARED, definition, writes};
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, Implementation, ListToolsResult,
    PaginatedRequestParams, ServerCapabilities, ServerConfig, ToolAnnotations,
};
use rmcp::service::RequestContext;
use rmcp::{ErrorData, RoleServer, ServerHandler, ServiceExt};
use serde_json::Value;

use crate::outcome::Outcome;
use crate::{describe, publish, session, unlock};

/// Serves until the client closes standard input.
pub async fn run(place: Place) -> Outcome {
    let host = match session::open(place, false).await {
        Ok(host) => host,
        Err(error) => return Outcome::NotOpened(error),
    };
    let outcome = serve(&host).await;
    host.shutdown().await;
    outcome
}

async fn serve(host: &Host) -> Outcome {
    // syncing with a team needs the vault, and standard input can't be used to ask for a passphrase
    if let Err(error) = unlock::vault(host, false).await {
        return Outcome::Refused(error);
    }
    match (Server { host: host.clone() }).serve(rmcp::transport::stdio()).await {
        Ok(running) => match running.waiting().await {
            Ok(_) => Outcome::Done,
            Err(error) => Outcome::Unusable(format!("The MCP server stopped: {error}")),
        },
        Err(error) => Outcome::Usage(format!("`sendoff mcp` expects an MCP client on standard input: {error}")),
    }
}

struct Server {
    host: Host,
}

impl ServerHandler for Server {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(Implementation::new("sendoff", env!("CARGO_PKG_VERSION")))
            .with_instructions(INSTRUCTIONS)
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(SHARED.into_iter().map(listing).collect()))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let tool = SHARED.into_iter().find(|tool| definition(*tool).name == request.name);
        let tool = tool.ok_or_else(|| ErrorData::invalid_params("Sendoff has no tool of this name.", None))?;
        let arguments = Value::Object(request.arguments.unwrap_or_default());
        Ok(result(call(&self.host, tool, arguments).await).into())
    }
}

fn listing(tool: Tool) -> rmcp::model::Tool {
    let definition = definition(tool);
    let schema = match tool {
        Tool::ListTrends | Tool::GetInsights | Tool::GetBestTimes => {
            describe::schema(definition.name).unwrap_or_default()
        }
        _ => definition.parameters,
    };
    let schema = schema.as_object().cloned().unwrap_or_default();
    let hints = ToolAnnotations::new().read_only(!writes(tool)).destructive(false).open_world(false);
    rmcp::model::Tool::new(definition.name, definition.description, schema).with_annotations(hints)
}

async fn call(host: &Host, tool: Tool, arguments: Value) -> Result<Value, ApiError> {
    let mut reply = host.use_tool(tool, arguments).await?;
    if let Some(fields) = reply.as_object_mut().filter(|_| writes(tool)) {
        fields.insert("warning".to_owned(), publish::sync(host).await?.into());
    }
    Ok(reply)
}

/// A failure is a result too, so that the model can read it and try again.
fn result(reply: Result<Value, ApiError>) -> CallToolResult {
    match reply {
        Ok(reply) => CallToolResult::structured(reply),
        Err(error) => CallToolResult::error(vec![ContentBlock::text(error.message)]),
    }
}
