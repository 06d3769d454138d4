//! Gives axum every handler as one type. It would otherwise compile its stack of services again for each (ADR 150).

use std::sync::Arc;

use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use futures::future::BoxFuture;
use utoipa::openapi::HttpMethod;
use utoipa::openapi::path::Operation;
use utoipa_axum::PathItemExt as _;
use utoipa_axum::router::UtoipaMethodRouter;

use crate::app::App;

/// As [`utoipa_axum::routes`], with each handler in a [`BoxedHandler`].
macro_rules! routes {
    ($($handler:path),+ $(,)?) => {{
        let mut routes = utoipa_axum::router::UtoipaMethodRouter::default();
        $(
            let operation = utoipa_axum::routes!(@resolve_types $handler : (routes.0));
            $crate::handler::BoxedHandler::new($handler).mount(&mut routes, operation);
        )+
        routes
    }};
}
pub(crate) use routes;

type Responding = BoxFuture<'static, Response>;

#[derive(Clone)]
pub(crate) struct BoxedHandler(Arc<dyn Fn(Request, App) -> Responding + Send + Sync>);

impl BoxedHandler {
    pub(crate) fn new<T>(handler: impl Handler<T, App, Future = Responding>) -> Self {
        Self(Arc::new(move |request, app| handler.clone().call(request, app)))
    }

    pub(crate) fn mount(
        self,
        (_, paths, router): &mut UtoipaMethodRouter<App>,
        (path, operation, methods): (String, Operation, Vec<HttpMethod>),
    ) {
        for method in &methods {
            *router = std::mem::take(router).on(method.to_method_filter(), self.clone());
        }
        paths.add_path_operation(path, methods, operation);
    }
}

impl Handler<(), App> for BoxedHandler {
    type Future = Responding;

    fn call(self, request: Request, app: App) -> Responding {
        self.0(request, app)
    }
}
