//! `sendoff mcp`: a Model Context Protocol server on standard input and output.

use std::str::FromStr;

use contract::ApiError;
use contract::ask::Tool;
use domain::id::OrganisationId;
use engine::Host;
use engine::ports::Place;
use engine::tools::{INSTRUCTIONS, SHARED, WeekReply, WeekTool, definition, writes};
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, Implementation, ListToolsResult,
    PaginatedRequestParams, ServerCapabilities, ServerConfig, ToolAnnotations,
};
use rmcp::service::RequestContext;
use rmcp::{ErrorData, RoleServer, ServerHandler, ServiceExt};
use serde_json::Value;

use crate::outcome::Outcome;
use crate::{announce, describe, session, unlock};

/// An organisation, or the personal workspace.
#[derive(Debug, Clone, Copy)]
pub struct Workspace(Option<OrganisationId>);

impl FromStr for Workspace {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "personal" => Ok(Self(None)),
            id => id.parse().map(|id| Self(Some(id))).map_err(|_| "expected `personal` or an organisation's id"),
        }
    }
}

/// Serves until the client closes standard input.
pub async fn run(place: Place, workspace: Option<Workspace>) -> Outcome {
    let opened = match workspace {
        Some(Workspace(organisation)) => session::open_in(place, organisation).await,
        None => session::open(place, false).await,
    };
    let host = match opened {
        Ok(host) => host,
        Err(error) => return Outcome::NotOpened(error),
    };
    let outcome = serve(&host).await;
    session::close(&host).await;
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
            .with_instructions(format!("{INSTRUCTIONS} {}", WeekTool::INSTRUCTIONS))
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        let week = WeekTool::ALL.iter().copied().map(week_listing);
        Ok(ListToolsResult::with_all_items(SHARED.into_iter().map(listing).chain(week).collect()))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        if let Err(error) = self.host.require_workspace_of_scripts().await {
            return Ok(failure(error).into());
        }
        let arguments = Value::Object(request.arguments.unwrap_or_default());
        if let Some(tool) = WeekTool::ALL.iter().find(|tool| tool.definition().name == request.name) {
            return Ok(call_week(&self.host, *tool, arguments).await.unwrap_or_else(failure).into());
        }
        let tool = SHARED.into_iter().find(|tool| definition(*tool).name == request.name);
        let tool = tool.ok_or_else(|| ErrorData::invalid_params("Sendoff has no tool of this name.", None))?;
        Ok(call(&self.host, tool, arguments).await.unwrap_or_else(failure).into())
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

fn week_listing(tool: WeekTool) -> rmcp::model::Tool {
    let definition = tool.definition();
    let schema = definition.parameters.as_object().cloned().unwrap_or_default();
    // an import replaces the planned drafts that nobody has kept or edited
    let hints = ToolAnnotations::new().read_only(!tool.writes()).destructive(tool.writes()).open_world(false);
    rmcp::model::Tool::new(definition.name, definition.description, schema).with_annotations(hints)
}

async fn call(host: &Host, tool: Tool, arguments: Value) -> Result<CallToolResult, ApiError> {
    structured(host, host.use_tool(tool, arguments).await?, writes(tool)).await
}

async fn call_week(host: &Host, tool: WeekTool, arguments: Value) -> Result<CallToolResult, ApiError> {
    let WeekReply { content, jpeg, .. } = host.use_week_tool(tool, arguments).await?;
    let Value::String(text) = content else { return structured(host, content, tool.writes()).await };
    let picture = jpeg.map(|jpeg| ContentBlock::image(jpeg, "image/jpeg"));
    Ok(CallToolResult::success(std::iter::once(ContentBlock::text(text)).chain(picture).collect()))
}

/// An agent's new drafts are synced too, because it runs for long and its user waits for them elsewhere.
async fn structured(host: &Host, mut reply: Value, has_written: bool) -> Result<CallToolResult, ApiError> {
    if let Some(fields) = reply.as_object_mut().filter(|_| has_written) {
        let warnings = announce::everything(host).await;
        fields.insert("warning".to_owned(), (!warnings.is_empty()).then(|| warnings.join(" ")).into());
    }
    Ok(CallToolResult::structured(reply))
}

/// A failure is a result too, so that the model can read it and try again.
fn failure(error: ApiError) -> CallToolResult {
    CallToolResult::error(vec![ContentBlock::text(error.message)])
}
