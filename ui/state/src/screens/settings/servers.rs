use std::net::{IpAddr, SocketAddr};

/// `address:port` or `address/size:port`, as the program reads it; it decides, this only helps while typing.
pub fn looks_right(text: &str) -> bool {
    if let Ok(host) = text.parse::<SocketAddr>() {
        return host.port() > 0;
    }
    let Some((network, port)) = text.rsplit_once(':') else { return false };
    let Some((address, size)) = network.split_once('/') else { return false };
    let address = address.trim_start_matches('[').trim_end_matches(']');
    let Ok(ip) = address.parse::<IpAddr>() else { return false };
    let most = if ip.is_ipv4() { 32 } else { 128 };
    size.parse::<u8>().is_ok_and(|size| size <= most) && port.parse::<u16>().is_ok_and(|port| port > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_a_port_and_may_have_a_size() {
        for right in [
            "127.0.0.1:4320",
            "[::1]:4320",
            "192.168.1.20/32:443",
            "10.0.0.0/8:3000",
            "fd00::/8:443",
            "[fd00::1]/128:443",
        ] {
            assert!(looks_right(right), "{right}");
        }
        for wrong in [
            "",
            "192.168.1.20",
            "192.168.1.20:0",
            "192.168.1.20/33:443",
            "example.org/32:443",
            "10.0.0.0/8:0",
            "10.0.0.0/8:70000",
        ] {
            assert!(!looks_right(wrong), "{wrong}");
        }
    }
}
