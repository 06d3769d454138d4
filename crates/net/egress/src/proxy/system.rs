//! Reads the proxy from environment variables and from the settings of Windows and macOS.
//!
//! One proxy serves all requests: the one for HTTPS, which nearly all of them use.

use super::{Proxy, ProxyProblem, Routing};

/// A proxy's address, `system` for the one in `HTTPS_PROXY`, or `off`. Every new client follows it.
pub const PROXY_VARIABLE: &str = "SENDOFF_PROXY";
const DIRECT_VARIABLE: &str = "SENDOFF_NO_PROXY";
const STANDARD_VARIABLES: [&str; 6] =
    ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "http_proxy", "HTTP_PROXY"];

fn variable(name: &str) -> Option<String> {
    let value = std::env::var_os(name)?.to_string_lossy().trim().to_owned();
    (!value.is_empty()).then_some(value)
}

impl Routing {
    /// What [`PROXY_VARIABLE`] asks for, if it is set.
    #[must_use]
    pub fn from_variable() -> Option<Self> {
        Self::of_variable(&variable)
    }

    /// What `HTTPS_PROXY` and its relatives ask for, if one is set.
    #[must_use]
    pub fn from_standard_variables() -> Option<Self> {
        Self::of_standard_variables(&variable)
    }

    pub(crate) fn of_variable(variable: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        let value = variable(PROXY_VARIABLE)?;
        let routing = match value.to_ascii_lowercase().as_str() {
            "off" => Self::Direct,
            "system" => Self::of_standard_variables(variable).unwrap_or_default(),
            _ => Proxy::parse(&value).into(),
        };
        Some(match routing {
            Self::Through(proxy) => proxy.with_direct_hosts(&variable(DIRECT_VARIABLE).unwrap_or_default()).into(),
            other => other,
        })
    }

    fn of_standard_variables(variable: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        let address = STANDARD_VARIABLES.into_iter().find_map(variable)?;
        Some(Self::of_system(&address, &["no_proxy", "NO_PROXY"].into_iter().find_map(variable).unwrap_or_default()))
    }

    /// From Windows' `Internet Settings`: `ProxyServer` (empty unless `ProxyEnable` is set), `ProxyOverride` and `AutoConfigURL`.
    #[must_use]
    pub fn of_windows(server: &str, overrides: &str, script: &str) -> Self {
        // `host:port`, or `http=host:port;https=host:port;socks=host:port`
        let entries = || server.split([';', ' ']).filter(|entry| !entry.is_empty());
        let of = |scheme: &str| entries().find_map(|entry| entry.strip_prefix(scheme));
        match of("https=").or_else(|| entries().find(|entry| !entry.contains('='))).or_else(|| of("http=")) {
            Some(address) => Self::of_system(address, overrides),
            None => Self::without_proxy(!script.trim().is_empty(), of("socks=").is_some()),
        }
    }

    /// From the output of `scutil --proxy`.
    #[must_use]
    pub fn of_macos(output: &str) -> Self {
        // the settings of single interfaces follow under `__SCOPED__`
        let lines = output.lines().map(str::trim).take_while(|line| !line.starts_with("__"));
        let pairs: Vec<_> = lines.filter_map(|line| line.split_once(" : ")).collect();
        let value = |key: &str| pairs.iter().find(|(name, _)| *name == key).map(|(_, value)| *value);
        let is_on = |key: &str| value(key) == Some("1");
        let Some(scheme) = ["HTTPS", "HTTP"].into_iter().find(|scheme| is_on(&format!("{scheme}Enable"))) else {
            return Self::without_proxy(is_on("ProxyAutoConfigEnable"), is_on("SOCKSEnable"));
        };
        let host = value(&format!("{scheme}Proxy")).unwrap_or_default();
        let port = value(&format!("{scheme}Port")).unwrap_or("80");
        // the only array is `ExceptionsList`
        let exceptions = pairs.iter().filter(|(name, _)| name.parse::<usize>().is_ok()).map(|(_, host)| *host);
        let direct: Vec<_> = exceptions.chain(is_on("ExcludeSimpleHostnames").then_some("<local>")).collect();
        Self::of_system(&format!("{host}:{port}"), &direct.join(","))
    }

    /// A host that the list names in a form unknown to us goes through the proxy.
    fn of_system(address: &str, direct: &str) -> Self {
        let proxy = Proxy::parse(address).map(|mut proxy| {
            proxy.direct.add(direct);
            proxy
        });
        proxy.into()
    }

    fn without_proxy(has_script: bool, has_socks: bool) -> Self {
        match (has_script, has_socks) {
            (true, _) => Self::Blocked(ProxyProblem::Script),
            (false, true) => Self::Blocked(ProxyProblem::UnsupportedScheme),
            (false, false) => Self::Direct,
        }
    }
}
