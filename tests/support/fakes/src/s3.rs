//! A real S3 server (`s3s`) over a temporary folder. It checks signatures.

use std::path::PathBuf;

use hyper::server::conn::http1::Builder;
use hyper_util::rt::TokioIo;
use s3s::auth::SimpleAuth;
use s3s::service::S3ServiceBuilder;
use s3s_fs::FileSystem;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::task::{JoinHandle, JoinSet};

/// Has one empty bucket, and stops when it is dropped.
#[derive(Debug)]
pub struct S3 {
    pub port: u16,
    pub folder: TempDir,
    served: JoinHandle<()>,
}

impl Drop for S3 {
    fn drop(&mut self) {
        self.served.abort();
    }
}

impl S3 {
    pub const BUCKET: &str = "media";
    pub const KEY: &str = "test-key";
    pub const SECRET: &str = "test-secret";

    pub fn start() -> Self {
        let folder = TempDir::new().unwrap();
        std::fs::create_dir(folder.path().join(Self::BUCKET)).unwrap();
        let mut service = S3ServiceBuilder::new(FileSystem::new(folder.path()).unwrap());
        service.set_auth(SimpleAuth::from_single(Self::KEY, Self::SECRET));
        let (service, socket) = (service.build(), std::net::TcpListener::bind("127.0.0.1:0").unwrap());
        let port = socket.local_addr().unwrap().port();
        socket.set_nonblocking(true).unwrap();
        let served = crate::http::runtime().spawn(async move {
            let (socket, mut connections) = (TcpListener::from_std(socket).unwrap(), JoinSet::new());
            while let Ok((stream, _)) = socket.accept().await {
                connections.spawn(Builder::new().serve_connection(TokioIo::new(stream), service.clone()));
            }
        });
        Self { port, folder, served }
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// The request of `change_settings` that lets the app reach it.
    pub fn exception(&self) -> Value {
        json!({ "settings": { "private_servers": [format!("127.0.0.1/32:{}", self.port)] } })
    }

    /// The request of `save_bucket`.
    pub fn bucket(&self, secret: &str) -> Value {
        json!({ "endpoint": self.url(), "region": "us-east-1", "name": Self::BUCKET, "key_id": Self::KEY, "secret": secret })
    }

    /// The folder that holds its objects.
    pub fn path(&self) -> PathBuf {
        self.folder.path().join(Self::BUCKET)
    }

    /// Files that lie in it.
    pub fn files(&self) -> usize {
        let mut folders: Vec<PathBuf> = vec![self.path()];
        let mut files = 0;
        while let Some(folder) = folders.pop() {
            for entry in std::fs::read_dir(folder).unwrap().map(Result::unwrap) {
                match entry.file_type().unwrap().is_dir() {
                    true => folders.push(entry.path()),
                    false => files += 1,
                }
            }
        }
        files
    }
}
