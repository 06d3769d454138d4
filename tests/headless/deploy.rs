//! The programs start with the user, variables and folders that the files in `deploy/` give them.
//!
//! A folder stands in for each container. As root, the test switches to the container's user and the kernel enforces ownership.
//! Other users can't make a folder that root owns, so [`Container::check`] also looks for what the kernel would have refused.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use fakes::mailbox::{self, Mailbox};
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::postgres::Cluster;
use testkit::process::Process;
use testkit::s3::S3;
use testkit::servers::{free_port, installed};
use testkit::{http, programs, until};

use crate::ada::PASSPHRASE;

const REPOSITORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
const REGISTRY: &str = "registry.invalid/ada";
/// The mode of an `emptyDir` or a `tmpfs`, both of which root owns.
const SHARED: u32 = 0o777;

type Pairs<'a> = &'a [(&'a str, &'a str)];

fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// The YAML documents of a file, as a release ships it.
fn released(file: &str) -> Option<Vec<Value>> {
    let (python, folder) = (installed("venv/bin/python")?, TempDir::new().unwrap());
    run(Command::new(format!("{REPOSITORY}/.github/scripts/pack-deploy")).arg(REGISTRY).arg(folder.path()));
    run(Command::new("tar").args(["-xf", "sendoff-deploy.tar.gz"]).current_dir(&folder));
    let script = "import json, sys, yaml; print(json.dumps(list(yaml.safe_load_all(open(sys.argv[1], 'rb')))))";
    let documents = run(Command::new(python).args(["-c", script]).arg(folder.path().join("deploy").join(file)));
    Some(serde_json::from_str(&documents).unwrap())
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn look_up<'a>(pairs: Pairs<'a>, name: &str) -> Option<&'a str> {
    pairs.iter().find(|pair| pair.0 == name).map(|pair| pair.1)
}

/// Compose's `${NAME:-default}`, `${NAME:+replacement}` and `${NAME:?error}`.
fn interpolate(template: &str, given: Pairs) -> String {
    let Some((before, rest)) = template.split_once("${") else { return template.to_owned() };
    let (inner, after) = rest.split_once('}').unwrap();
    let (name, rule) = inner.split_once(':').unwrap();
    let value = match (rule.split_at(1), look_up(given, name)) {
        (("-", word), None) | (("+", word), Some(_)) => word,
        (("+", _), None) => "",
        (_, value) => value.expect(name),
    };
    format!("{before}{value}{}", interpolate(after, given))
}

fn set_mode(path: &Path, mode: u32) {
    fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
}

struct Container {
    root: TempDir,
    /// `None` unless the test runs as root.
    user: Option<u32>,
    program: String,
    arguments: Value,
    variables: BTreeMap<String, String>,
    /// The image's `VOLUME`.
    volume: String,
    /// Each mount, and whether root owns it.
    mounts: Vec<(PathBuf, bool)>,
    /// Stands in for the image's port.
    port: u16,
}

impl Container {
    /// Reads the last stage of the image's Dockerfile.
    fn of(image: &str) -> Self {
        let name = image.strip_prefix(REGISTRY).and_then(|rest| rest.strip_suffix(env!("CARGO_PKG_VERSION")));
        let file = match name {
            Some("/sendoff-server:") => "Dockerfile",
            Some("/sendoff-publisher:") => "publisher.Dockerfile",
            Some("/sendoff-machine:") => "machine.Dockerfile",
            _ => panic!("a release of this version has no image {image}"),
        };
        let file = fs::read_to_string(format!("{REPOSITORY}/deploy/{file}")).unwrap();
        let stage = file.rsplit("\nFROM ").next().unwrap();
        let line = |instruction: &str| stage.lines().find_map(|line| line.strip_prefix(instruction));
        let list = |instruction| serde_json::from_str::<Value>(line(instruction).unwrap_or("[]")).unwrap();
        let user = line("USER ").unwrap().split(':').next().unwrap().parse().unwrap();
        assert_ne!(user, 0);
        let mut container = Self {
            root: TempDir::new().unwrap(),
            user: rustix::process::geteuid().is_root().then_some(user),
            program: text(&list("ENTRYPOINT ")[0]).to_owned(),
            arguments: list("CMD "),
            variables: BTreeMap::new(),
            volume: line("VOLUME ").unwrap().to_owned(),
            mounts: Vec::new(),
            port: free_port(),
        };
        set_mode(container.root.path(), 0o755);
        container.set("TMPDIR", "/tmp");
        for (name, value) in line("ENV ").unwrap().split(' ').map(|pair| pair.split_once('=').unwrap()) {
            container.set(name, value);
        }
        // copies, because the build folder may be closed to the container's user
        for (name, program) in [("sendoff", programs::sendoff()), ("sendoff-server", programs::server())] {
            if let Some(prefix) = line(&format!("COPY --from=programs /{name} ")) {
                run(Command::new("install").arg("-D").arg(program).arg(container.path(prefix).join("bin").join(name)));
            }
        }
        container
    }

    fn from_compose(file: &Value, service: &str, given: Pairs) -> Self {
        let service = &file["services"][service];
        assert!(service["build"].is_null(), "a release's file compiles nothing");
        let mut container = Self::of(&interpolate(text(&service["image"]), given));
        let list = items(&service["environment"]).map(|entry| text(entry).to_owned());
        let map = service["environment"].as_object().into_iter().flatten();
        for entry in list.chain(map.map(|(name, value)| format!("{name}={}", text(value)))) {
            if let Some((name, value)) = interpolate(&entry, given).split_once('=') {
                container.set(name, value);
            }
        }
        for mount in items(&service["volumes"]).chain(items(&service["tmpfs"])) {
            // a new volume takes its owner from the image's folder
            let path = text(mount).rsplit(':').next().unwrap();
            container.mount(path, path != container.volume);
        }
        for name in items(&service["secrets"]).map(text) {
            let content = fs::read_to_string(interpolate(text(&file["secrets"][name]["file"]), given)).unwrap();
            container.mount("/run/secrets", true);
            container.write(&format!("/run/secrets/{name}"), &content, 0o600);
        }
        container
    }

    /// The pod of the object of this kind, after its init containers have run.
    fn from_kubernetes(objects: &[Value], kind: &str, secret: Pairs) -> Self {
        let object = |kind: &str| objects.iter().find(|object| object["kind"] == kind).unwrap();
        let secret = |reference: &Value| look_up(secret, text(&reference["key"])).unwrap();
        let pod = &object(kind)["spec"]["template"]["spec"];
        let main = &pod["containers"][0];
        let mut container = Self::of(text(&main["image"]));
        container.user =
            container.user.and(serde_json::from_value(pod["securityContext"]["runAsUser"].clone()).unwrap());
        if main["args"].is_array() {
            container.arguments = main["args"].clone();
        }
        for source in items(&main["envFrom"]) {
            assert_eq!(source["configMapRef"]["name"], object("ConfigMap")["metadata"]["name"]);
            for (name, value) in object("ConfigMap")["data"].as_object().unwrap() {
                container.set(name, text(value));
            }
        }
        for entry in items(&main["env"]).filter(|entry| entry["name"] != "POD_IP") {
            let value = entry["value"].as_str().unwrap_or_else(|| secret(&entry["valueFrom"]["secretKeyRef"]));
            container.set(text(&entry["name"]), &value.replace("$(POD_IP):9100", "127.0.0.1:0"));
        }
        for mount in items(&pod["initContainers"]).chain([main]).flat_map(|one| items(&one["volumeMounts"])) {
            let path = text(&mount["mountPath"]);
            container.mount(path, true);
            let Some(volume) = items(&pod["volumes"]).find(|volume| volume["name"] == mount["name"]) else { continue };
            for item in items(&volume["secret"]["items"]) {
                let mode = serde_json::from_value(volume["secret"]["defaultMode"].clone()).unwrap();
                container.write(&format!("{path}/{}", text(&item["path"])), secret(item), mode);
            }
        }
        // twice, because a pod that restarts keeps its volumes
        for init in items(&pod["initContainers"]).flat_map(|init| [init, init]) {
            let mut words = items(&init["command"]).map(|word| text(word).replace(" /", " ./"));
            run(container.command(Path::new(&words.next().unwrap())).args(words));
        }
        container
    }

    fn path(&self, inside: &str) -> PathBuf {
        self.root.path().join(inside.trim_start_matches('/'))
    }

    fn set(&mut self, name: &str, value: &str) {
        let value = match name {
            "SENDOFF_LISTEN" => format!("{}:{}", value.rsplit_once(':').unwrap().0, self.port),
            _ if value.starts_with('/') => self.path(value).display().to_string(),
            _ => value.to_owned(),
        };
        self.variables.insert(name.to_owned(), value);
    }

    fn mount(&mut self, path: &str, root_owns: bool) {
        let path = self.path(path);
        run(Command::new("install").arg("-d").arg(&path));
        if root_owns {
            set_mode(&path, SHARED);
        } else {
            chown(&path, self.user, self.user).unwrap();
        }
        self.mounts.push((path, root_owns));
    }

    fn write(&self, path: &str, content: &str, mode: u32) {
        let path = self.path(path);
        fs::write(&path, content).unwrap();
        set_mode(&path, mode);
        chown(&path, self.user, self.user).unwrap();
    }

    fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).env_clear().envs(&self.variables).env("SENDOFF_TEST_CHEAP_VAULT", "1");
        if let Some(user) = self.user {
            command.uid(user).gid(user);
        }
        command
    }

    fn entrypoint(&self) -> Command {
        let mut command = self.command(&self.path(&self.program));
        command.args(items(&self.arguments).map(text));
        command
    }

    /// Like `docker exec`.
    fn exec(&self, arguments: &[&str]) -> String {
        run(self.command(&self.path(&self.program)).args(arguments))
    }

    /// Starts it, runs `meanwhile` once it has printed `ready`, and stops it.
    fn serve(&self, ready: &str, meanwhile: impl FnOnce()) {
        let mut process = Process::start(self.entrypoint());
        until(&format!("it prints {ready}"), Duration::from_secs(60), || {
            assert!(process.ended().is_none(), "{}", process.said());
            process.said().contains(ready).then_some(())
        });
        meanwhile();
        assert!(process.end().success());
        self.check();
    }

    fn check(&self) {
        for (path, _) in self.mounts.iter().filter(|(_, root_owns)| *root_owns) {
            let mode = fs::metadata(path).unwrap().permissions().mode() & 0o777;
            assert!(mode == SHARED, "only root may change the mode of {}", path.display());
        }
        for file in run(Command::new("find").arg(self.root.path()).args(["-type", "f"])).lines().map(Path::new) {
            let mounted = self.mounts.iter().any(|(path, _)| file.starts_with(path));
            assert!(mounted || file.starts_with(self.path("/usr/local/bin")), "{} is on no volume", file.display());
        }
    }

    fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.port)
    }

    fn is_ready(&self) {
        assert_eq!(http::answer(http::client().get(self.url("/readyz"))).0, 204);
    }

    /// The mailbox takes email only after a login.
    fn sends_email(&self, mailbox: &Mailbox) {
        let email = mailbox::address("ben");
        let request = json!({ "email": email, "password": "nine walnut ferries at dusk" });
        http::json(http::client().post(self.url("/auth/register")).json(&request));
        mailbox.newest(&email, |mail| Some(mail.to_owned()));
    }
}

fn smtp_url(mailbox: &Mailbox) -> String {
    format!("smtp://{}@127.0.0.1:{}", Mailbox::USER, mailbox.port)
}

#[test]
fn the_compose_server_starts_for_a_trial_and_with_a_mail_login() {
    let (Some(file), Some(cluster), Some(mailbox)) = (released("compose.yaml"), Cluster::shared(), Mailbox::shared())
    else {
        return;
    };
    let server = |mail: Pairs| {
        let given = [("SENDOFF_HOST", "sendoff.localhost"), ("OWNER_PASSWORD", "o"), ("SERVING_PASSWORD", "s")];
        let mut server = Container::from_compose(&file[0], "server", &[&given, mail].concat());
        let database = cluster.database();
        for (name, login, url) in [
            ("SENDOFF_DATABASE_URL", "sendoff:s", database.serving),
            ("SENDOFF_DATABASE_OWNER_URL", "sendoff_owner:o", database.owner),
        ] {
            assert_eq!(server.variables[name], format!("postgres://{login}@database/sendoff"));
            server.set(name, &url);
        }
        server.set("SENDOFF_REGISTRATION", "open");
        server
    };
    let password = tempfile::NamedTempFile::new().unwrap();
    fs::write(&password, Mailbox::PASSWORD).unwrap();
    let real =
        server(&[("SENDOFF_SMTP_URL", &smtp_url(mailbox)), ("SMTP_PASSWORD_FILE", password.path().to_str().unwrap())]);
    real.serve("\"serving\"", || real.sends_email(mailbox));

    let trial = server(&[("SENDOFF_SMTP_URL", &format!("smtp://127.0.0.1:{}", mailbox.port))]);
    trial.serve("\"serving\"", || {
        trial.is_ready();
        assert!(trial.exec(&["person", "add", "ada@example.org", "--name", "Ada"]).contains("\"password\""));
    });
    // the trial mailbox shows sign-in codes, so other computers must not reach it
    assert_eq!(interpolate(text(&file[0]["services"]["server"]["ports"][0]), &[]), "127.0.0.1:8025:8025");
}

#[test]
#[ignore = "full suite"]
fn the_kubernetes_server_starts_after_its_migration_job() {
    let (Some(objects), Some(cluster), Some(mailbox)) =
        (released("kubernetes/server.yaml"), Cluster::shared(), Mailbox::shared())
    else {
        return;
    };
    let (database, s3) = (cluster.database(), S3::start());
    let key = run(Command::new(programs::server()).args(["key", "generate"]));
    let secret = [
        ("server.key", key.as_str()),
        ("database-url", &database.serving),
        ("database-owner-url", &database.owner),
        ("s3-secret", S3::SECRET),
        ("smtp-password", Mailbox::PASSWORD),
    ];
    let job = Container::from_kubernetes(&objects, "Job", &secret);
    run(&mut job.entrypoint());
    job.check();

    let mut server = Container::from_kubernetes(&objects, "Deployment", &secret);
    server.set("SENDOFF_SMTP_URL", &smtp_url(mailbox));
    server.set("SENDOFF_REGISTRATION", "open");
    server.set("SENDOFF_S3_ENDPOINT", &s3.url());
    server.set("SENDOFF_S3_BUCKET", S3::BUCKET);
    server.set("SENDOFF_S3_ACCESS_KEY_ID", S3::KEY);
    server.serve("\"serving\"", || {
        server.is_ready();
        server.sends_email(mailbox);
    });
}

#[test]
#[ignore = "full suite"]
fn a_publisher_is_set_up_in_its_container_and_unlocks_after_a_restart() {
    let (Some(file), Some(objects)) = (released("compose.yaml"), released("kubernetes/publisher.yaml")) else { return };
    let vault = json!({ "protection": { "protection": "passphrase", "passphrase": PASSPHRASE } }).to_string();
    for publisher in [
        Container::from_compose(&file[0], "publisher", &[("PUBLISHER_PASSPHRASE", PASSPHRASE)]),
        Container::from_kubernetes(&objects, "StatefulSet", &[("passphrase", PASSPHRASE)]),
    ] {
        publisher.serve("\"serving\"", || {
            let key = publisher.exec(&["call", "create_vault", &vault]);
            publisher.exec(&["call", "confirm_recovery_key", &key]);
        });
        publisher.serve(r#""vault":"open""#, || ());
    }
}

#[test]
fn the_machine_prints_a_code_and_runs_its_publisher() {
    let Some(file) = released("machine.yaml") else { return };
    let mut machine = Container::from_compose(&file[0], "machine", &[("SENDOFF_ADDRESS", "localhost")]);
    machine.set("SENDOFF_LISTEN", "127.0.0.1:8443");
    machine.serve(&format!("localhost:{}/", machine.port), || {
        assert!(machine.exec(&["machine", "call", "get_program"]).contains("/var/lib/sendoff/publisher"));
    });
}
