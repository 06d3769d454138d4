//! Sends a plug-in's requests with the login, and returns the responses without it.

use egress::{Egress, Multipart, Upload};
use url::Url;

use crate::conformance::Server;
use crate::output::name;
use crate::redact::redact;
use crate::sdk::manifest::Auth;
use crate::sdk::{Body, Media, Method, Part, Request, Response, Values};
use crate::session::Grant;
use crate::{Failure, Session, Violation, limits};

/// Prefixes of headers that change what a request means to the server, or that could fetch a secret in pieces.
const FORBIDDEN_HEADERS: &[&str] =
    &["x-http-method", "x-method", "x-original-", "x-rewrite-", "x-forwarded-", "forwarded", "range"];

pub(crate) type File = (Media, Upload);

#[derive(Clone, Copy)]
pub(crate) enum Transport<'a> {
    Egress(&'a Egress),
    Scripted(&'a Server),
}

impl Session<'_> {
    /// A request of the module. Each redirect is judged like a new request; one that isn't allowed is returned instead of followed.
    pub(crate) async fn fetch(&self, request: Request, grant: Grant<'_>) -> Result<Response, Failure> {
        let admit = |url: &str| self.scope().admit(request.method, url, Some(grant.writes));
        let mut url = admit(&request.url)?;
        self.check_request(&request)?;
        let mut response = self.exchange(&request, &url, grant.files).await?;
        for _ in 0..egress::MAX_REDIRECTS {
            let redirected = request.method == Method::Get && matches!(response.status, 301..=303 | 307 | 308);
            let location = response.headers.0.get("location").filter(|_| redirected);
            let Some(next) = location.and_then(|to| admit(url.join(to).ok()?.as_str()).ok()) else { break };
            url = next;
            response = self.exchange(&request, &url, grant.files).await?;
        }
        Ok(response)
    }

    pub(crate) fn check_request(&self, request: &Request) -> Result<(), Violation> {
        for header in request.headers.0.keys() {
            // CGI reads `_` and `-` alike
            let header = header.to_ascii_lowercase().replace('_', "-");
            let is_key =
                matches!(&self.plugin.manifest().auth, Auth::Header { name, .. } if name.eq_ignore_ascii_case(&header));
            if is_key || header == "authorization" || header == "cookie" {
                return Err(Violation::Secret);
            }
            if FORBIDDEN_HEADERS.iter().any(|prefix| header.starts_with(prefix)) {
                return Err(Violation::Request(name(&header)));
            }
        }
        if request.method == Method::Get && request.body != Body::Empty {
            return Err(Violation::Request("GET with a body".into()));
        }
        Ok(())
    }

    /// Sends one request that was already judged, and returns what the module may see of the response.
    pub(crate) async fn exchange(&self, request: &Request, url: &Url, files: &[File]) -> Result<Response, Failure> {
        Ok(self.redacted(&self.transmit(request, url, files).await?))
    }

    pub(crate) fn redacted(&self, response: &Response) -> Response {
        let secrets = self.secrets();
        let headers = response.headers.0.iter().filter(|(name, _)| *name != "set-cookie");
        Response {
            status: response.status,
            headers: Values(headers.map(|(name, value)| (name.clone(), redact(value, &secrets))).collect()),
            body: redact(&response.body, &secrets),
        }
    }

    #[boxed::boxed]
    pub(crate) async fn transmit(&self, request: &Request, url: &Url, files: &[File]) -> Result<Response, Failure> {
        let outgoing = self.build(request, url, files)?;
        let response = match self.transport {
            Transport::Egress(egress) => egress.send(outgoing).await?,
            Transport::Scripted(server) => return server.respond(self, request.method, url),
        };
        let headers = response.headers.iter();
        let headers = headers.filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.into())));
        Ok(Response { status: response.status, headers: Values(headers.collect()), body: response.text().into() })
    }

    fn build(&self, request: &Request, url: &Url, files: &[File]) -> Result<egress::Request, Failure> {
        let scope = self.scope();
        let target = scope.target(url);
        let outgoing = egress::Request::new(method(request.method), &target)
            .timeout(if uploads(&request.body) { limits::UPLOAD_TIME } else { limits::REQUEST_TIME })
            .max_response_bytes(limits::RESPONSE_BYTES)
            .header("accept", "application/json, */*;q=0.8");
        let mut outgoing = with_body(outgoing, request, files)?;
        for (name, value) in &request.headers.0 {
            outgoing = outgoing.header(name, value);
        }
        if !request.anonymous
            && scope.gets_login(url)
            && let Some(login) = self.login_header()?
        {
            outgoing = outgoing.header(login.name, login.prefix + &login.token);
        }
        if request.method != Method::Get {
            outgoing = outgoing.fresh_connection();
        }
        Ok(if scope.is_entered(&target) { outgoing } else { outgoing.public_only() })
    }
}

fn with_body(outgoing: egress::Request, request: &Request, files: &[File]) -> Result<egress::Request, Violation> {
    let file = |handle: &usize| files.get(*handle).ok_or(Violation::Rubbish);
    Ok(match &request.body {
        Body::Empty if matches!(request.method, Method::Get | Method::Delete) => outgoing,
        // some servers insist on a length
        Body::Empty => outgoing.body("application/x-www-form-urlencoded", ""),
        Body::Json(value) => outgoing.json(value),
        Body::Form(pairs) => outgoing.form(pairs.clone()),
        Body::Text(text) => outgoing.body("text/plain; charset=utf-8", text.clone()),
        Body::File(handle) => {
            let (media, bytes) = file(handle)?;
            outgoing.body(&media.mime, bytes.clone())
        }
        // each file part opens its file
        Body::Multipart(parts) if parts.len() > 100 => return Err(Violation::Output),
        Body::Multipart(parts) => {
            outgoing.multipart(parts.iter().try_fold(Multipart::new(), |form, part| match part {
                Part::Text(name, value) => Ok(form.text(name, value)),
                Part::File(name, handle) => {
                    file(handle).map(|(media, bytes)| form.file(name, &media.file_name, &media.mime, bytes.clone()))
                }
            })?)
        }
    })
}

pub(crate) fn uploads(body: &Body) -> bool {
    match body {
        Body::File(_) => true,
        Body::Multipart(parts) => parts.iter().any(|part| matches!(part, Part::File(..))),
        _ => false,
    }
}

pub(crate) fn method(method: Method) -> egress::Method {
    match method {
        Method::Get => egress::Method::GET,
        Method::Post => egress::Method::POST,
        Method::Put => egress::Method::PUT,
        Method::Patch => egress::Method::PATCH,
        Method::Delete => egress::Method::DELETE,
    }
}
