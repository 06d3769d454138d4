//! Linux has no proxy setting that all desktops share. Programs read `HTTPS_PROXY`.

use egress::Routing;

pub(crate) fn read() -> Routing {
    Routing::Direct
}
