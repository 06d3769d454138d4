//! A real S3 server (`s3s`) over a temporary folder. It checks signatures, and stops when it is dropped.

use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto::Builder;
use serde_json::{Value, json};

pub struct S3 {
    pub port: u16,
    _runtime: tokio::runtime::Runtime,
    pub folder: tempfile::TempDir,
}

impl S3 {
    pub fn start() -> Self {
        let (runtime, folder) = (tokio::runtime::Runtime::new().unwrap(), tempfile::tempdir().unwrap());
        std::fs::create_dir(folder.path().join("media")).unwrap();
        let mut service = s3s::service::S3ServiceBuilder::new(s3s_fs::FileSystem::new(folder.path()).unwrap());
        service.set_auth(s3s::auth::SimpleAuth::from_single("test-key", "test-secret"));
        let (service, socket) =
            (service.build(), runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).unwrap());
        let port = socket.local_addr().unwrap().port();
        runtime.spawn(async move {
            while let Ok((stream, _)) = socket.accept().await {
                let (server, service) = (Builder::new(TokioExecutor::new()), service.clone());
                tokio::spawn(async move { server.serve_connection(TokioIo::new(stream), service).await.is_ok() });
            }
        });
        Self { port, _runtime: runtime, folder }
    }

    /// For `change_settings`.
    pub fn exception(&self) -> Value {
        json!({ "settings": { "private_servers": [format!("127.0.0.1/32:{}", self.port)] } })
    }

    pub fn bucket(&self, secret: &str) -> Value {
        let endpoint = format!("http://127.0.0.1:{}", self.port);
        json!({ "endpoint": endpoint, "region": "us-east-1", "name": "media", "key_id": "test-key", "secret": secret })
    }
}
