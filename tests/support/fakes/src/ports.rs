//! Ports for servers that can't listen on port 0, because their address must be known first or must survive a restart.

use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::ops::Range;
use std::sync::{Mutex, PoisonError};

/// Below the ephemeral ports, so that no outgoing connection takes one while its server is down.
const PORTS: Range<u16> = 10_240..32_768;
const BLOCK: u16 = 64;

/// A TCP port that nobody listens on, and that no other test gets while this process lives.
///
/// # Panics
/// The machine has none.
pub fn free_port() -> u16 {
    static UNUSED: Mutex<Range<u16>> = Mutex::new(0..0);
    let mut unused = UNUSED.lock().unwrap_or_else(PoisonError::into_inner);
    loop {
        if let Some(port) = unused.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok()) {
            return port;
        }
        *unused = reserve_block();
    }
}

/// A process owns a block of TCP ports while it holds the UDP port with the block's first number.
fn reserve_block() -> Range<u16> {
    let blocks: Vec<u16> = PORTS.step_by(BLOCK.into()).collect();
    // not always the first block: the servers of a test program that just ended may still be stopping
    let blocks = blocks.iter().cycle().skip(std::process::id() as usize % blocks.len()).take(blocks.len());
    let mut reserved = blocks.filter_map(|first| Some((*first, UdpSocket::bind((Ipv4Addr::LOCALHOST, *first)).ok()?)));
    let (first, lock) = reserved.next().expect("a free block of ports");
    std::mem::forget(lock);
    first..first + BLOCK
}
