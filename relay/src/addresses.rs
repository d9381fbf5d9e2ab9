//! How many connections come from one address.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::sync::{Arc, Mutex};

use axum::http::HeaderMap;
use ipnet::IpNet;

use crate::queue::lock;

/// The connections of each address.
#[derive(Default)]
pub(crate) struct Addresses(Mutex<HashMap<IpAddr, usize>>);

/// One connection of an address. Dropping it ends that.
pub(crate) struct Place {
    addresses: Arc<Addresses>,
    address: IpAddr,
}

impl Addresses {
    /// Counts a connection. `None` if the address has `max` already.
    pub(crate) fn take(self: &Arc<Self>, address: IpAddr, max: usize) -> Option<Place> {
        let address = network(address);
        let mut counts = lock(&self.0);
        let count = counts.entry(address).or_default();
        if *count >= max {
            return None;
        }
        *count += 1;
        Some(Place { addresses: self.clone(), address })
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut counts = lock(&self.addresses.0);
        if let Some(count) = counts.get_mut(&self.address) {
            *count -= 1;
            if *count == 0 {
                counts.remove(&self.address);
            }
        }
    }
}

/// What counts as one address. With IPv6 everybody has a whole network (/64).
fn network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => {
            let [a, b, c, d, ..] = address.segments();
            Ipv6Addr::new(a, b, c, d, 0, 0, 0, 0).into()
        }
        address @ IpAddr::V4(_) => address,
    }
}

/// The client's address. A proxy, that is a program on this machine or at one of these addresses,
/// says for whom it connects. `None` if it does not: then it is a client itself, which is trusted.
pub(crate) fn client(peer: IpAddr, headers: &HeaderMap, proxies: &[IpNet]) -> Option<IpAddr> {
    let is_proxy = |it: &IpAddr| it.is_loopback() || proxies.iter().any(|net| net.contains(it));
    let peer = peer.to_canonical();
    if !is_proxy(&peer) {
        return Some(peer);
    }
    // Each proxy appends its peer. Everything before the last untrusted address can be forged.
    let lines = headers.get_all("x-forwarded-for").iter();
    let hops = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b','));
    let hops: Vec<_> = hops.rev().map_while(parse_hop).collect();
    hops.iter().find(|hop| !is_proxy(hop)).or(hops.last()).copied()
}

fn parse_hop(hop: &[u8]) -> Option<IpAddr> {
    let hop = str::from_utf8(hop).ok()?.trim();
    // Some proxies add the port.
    let with_port = || hop.parse().ok().map(|address: SocketAddr| address.ip());
    Some(hop.trim_matches(['[', ']']).parse().ok().or_else(with_port)?.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ip(text: &str) -> IpAddr {
        text.parse().expect("an address")
    }

    #[test]
    fn an_address_has_a_limit_until_a_connection_ends() {
        let addresses = Arc::new(Addresses::default());
        let take = |address| addresses.take(ip(address), 2);
        let (first, _second) = (take("2001:db8::1"), take("2001:db8::2"));
        assert!(first.is_some() && take("2001:db8::3").is_none());
        assert!(take("2001:db8:0:1::1").is_some() && take("192.0.2.1").is_some());
        drop(first);
        assert!(take("2001:db8::3").is_some());
    }

    #[test]
    fn only_a_proxy_can_name_another_address() {
        let mut headers = HeaderMap::new();
        let (proxies, proxy) = ([ip("10.0.0.1").into()], ip("::ffff:10.0.0.1"));
        assert_eq!(client(ip("127.0.0.1"), &headers, &proxies), None);
        headers.insert("x-forwarded-for", "192.0.2.66, 192.0.2.1".parse().expect("a header"));
        assert_eq!(client(ip("127.0.0.1"), &headers, &proxies), Some(ip("192.0.2.1")));
        assert_eq!(client(proxy, &headers, &proxies), Some(ip("192.0.2.1")));
        for (value, address) in [
            ("192.0.2.1:4711", "192.0.2.1"),
            ("2001:db8::1", "2001:db8::1"),
            ("[2001:db8::1]", "2001:db8::1"),
            ("[2001:db8::1]:4711", "2001:db8::1"),
        ] {
            headers.insert("x-forwarded-for", value.parse().expect("a header"));
            assert_eq!(client(proxy, &headers, &proxies), Some(ip(address)), "{value}");
        }
        assert_eq!(client(ip("10.0.0.2"), &headers, &proxies), Some(ip("10.0.0.2")));
    }
}
