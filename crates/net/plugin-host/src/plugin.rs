//! A plug-in, which is loaded when it is first called.

use std::fmt;
use std::sync::Arc;

use egress::Egress;
use jiff::Timestamp;
use tokio::sync::OnceCell;

use crate::http::Transport;
use crate::sandbox::Program;
use crate::{Connection, Manifest, PackageError, Session, Violation, parse_manifest, unpack};

type Load = dyn Fn() -> Result<Vec<u8>, String> + Send + Sync;

/// Cheap to clone.
#[derive(Clone)]
pub struct Plugin {
    manifest: Arc<Manifest>,
    code: Code,
}

#[derive(Clone)]
enum Code {
    Loaded(Program),
    Lazy(Arc<Load>, Arc<OnceCell<Program>>),
}

impl Plugin {
    pub fn new(manifest: &str, module: &[u8]) -> Result<Self, PackageError> {
        Ok(Self { manifest: Arc::new(parse_manifest(manifest)?), code: Code::Loaded(Program::new(module)?) })
    }

    pub fn from_package(package: &[u8]) -> Result<Self, PackageError> {
        let (manifest, module) = unpack(package)?;
        Ok(Self { manifest: Arc::new(manifest), code: Code::Loaded(Program::new(&module)?) })
    }

    /// `load` returns the package, and may block. If it fails, the next call tries again.
    pub fn lazy(manifest: Manifest, load: Box<Load>) -> Self {
        Self { manifest: Arc::new(manifest), code: Code::Lazy(load.into(), Arc::default()) }
    }

    pub fn manifest(&self) -> &Manifest {
        &self.manifest
    }

    pub fn session<'a>(&'a self, egress: &'a Egress, connection: &'a Connection, now: Timestamp) -> Session<'a> {
        Session { plugin: self, transport: Transport::Egress(egress), connection, now }
    }

    pub(crate) async fn program(&self) -> Result<Program, Violation> {
        let (load, cell) = match &self.code {
            Code::Loaded(program) => return Ok(program.clone()),
            Code::Lazy(load, cell) => (Arc::clone(load), cell),
        };
        let allowed = Arc::clone(&self.manifest);
        let compile = move || {
            let (manifest, module) = unpack(&load()?).map_err(|error| error.to_string())?;
            if manifest != *allowed {
                return Err("Its manifest has changed since it was installed.".to_owned());
            }
            Program::new(&module).map_err(|error| error.to_string())
        };
        let compiled = || async { tokio::task::spawn_blocking(compile).await.map_err(|error| error.to_string())? };
        cell.get_or_try_init(compiled).await.cloned().map_err(Violation::Unloadable)
    }
}

impl fmt::Debug for Plugin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Plugin({} {})", self.manifest.id, self.manifest.version)
    }
}
