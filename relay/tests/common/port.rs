//! Ports for servers that want to know theirs beforehand.

use std::net::TcpListener;
use std::sync::atomic::{AtomicU16, Ordering};

/// A port on which nobody listens. It is none of those that systems give to outgoing connections, so it is
/// still free when the server comes to use it.
pub fn free_port() -> u16 {
    static NEXT: AtomicU16 = AtomicU16::new(0);
    // Processes that start together have consecutive ids, and each needs several ports.
    let first = 25_000 + (std::process::id() % 250) as u16 * 20;
    loop {
        let port = first + NEXT.fetch_add(1, Ordering::Relaxed);
        if TcpListener::bind(("127.0.0.1", port)).is_ok() {
            return port;
        }
    }
}
