//! Presence in whole hosts: who hears of whom, and when a node is gone.

use crate::common::host_cluster::{Hosts, forge, size, three};
use conflux::host::transport::Message;
use conflux::host::types::{Input, Notice};
use conflux::presence::{self, Person};
use conflux::raft::Time;
use conflux::wire::{FrameWriter, Header, hash64};

/// Sets what a node says about itself.
fn set(hosts: &mut Hosts, id: &str, value: &str) {
    let now = hosts.now;
    let host = hosts.hosts.get_mut(id).expect("a host");
    host.core.present(now, value.into());
    hosts.handle(id, Input::Tick);
}

/// What a node has reported since the last call, as `id value` or `id` alone.
fn news(hosts: &mut Hosts, id: &str) -> Vec<String> {
    let news = std::mem::take(&mut hosts.hosts.get_mut(id).expect("a host").news);
    let show = |Person { id, value, .. }: Person| {
        let text = format!("{id} {}", String::from_utf8_lossy(value.as_slice()));
        text.trim_end().to_string()
    };
    news.into_iter().map(show).collect()
}

/// The nodes a, b and c, of which a and b have a value.
fn present() -> Hosts {
    let mut hosts = three();
    for (id, value) in [("a", "1"), ("b", "2"), ("c", "")] {
        set(&mut hosts, id, value);
    }
    hosts.run(100);
    let mut known = news(&mut hosts, "c");
    known.sort();
    assert_eq!(known, ["a 1", "b 2"]);
    assert_eq!(news(&mut hosts, "a"), ["a 1", "b 2"]);
    hosts
}

fn milliseconds_until_gone(hosts: &mut Hosts, id: &str) -> Time {
    let start = hosts.now;
    while !news(hosts, "c").contains(&id.to_string()) {
        hosts.run(100);
        assert!(hosts.now < start + 60_000, "{id} stays for ever");
    }
    hosts.now - start
}

#[test]
fn a_node_that_closes_is_gone_at_once_and_one_that_dies_after_30_s() {
    let mut hosts = present();
    hosts.handle("a", Input::Close);
    assert!(milliseconds_until_gone(&mut hosts, "a") <= 100);
    hosts.kill("b");
    let ms = milliseconds_until_gone(&mut hosts, "b");
    assert!((20_000..=31_000).contains(&ms), "{ms}");
}

#[test]
fn a_node_that_loses_the_connection_forgets_the_others_and_finds_them_again() {
    let mut hosts = present();
    hosts.handle("a", Input::Connected(false));
    assert_eq!(news(&mut hosts, "a"), ["b"]);
    hosts.run(5000);
    assert!(news(&mut hosts, "a").is_empty());
    hosts.handle("a", Input::Connected(true));
    hosts.run(100);
    assert_eq!(news(&mut hosts, "a"), ["b 2"]);
}

#[test]
fn a_node_that_starts_again_is_heard_at_once() {
    let mut hosts = present();
    hosts.kill("b");
    hosts.start("b", size(3));
    set(&mut hosts, "b", "3");
    hosts.run(5000);
    assert_eq!(news(&mut hosts, "c"), ["b 3"]);
}

#[test]
fn only_members_are_heard() {
    let mut hosts = present();
    let message = |value: &str| {
        let (id, value) = ("b".into(), value.into());
        Message::Presence(presence::Message { id, count: 1, asks: true, value })
    };
    forge(&mut hosts, "b", "a", &[message("forged")]);
    hosts.run(100);
    assert_eq!(news(&mut hosts, "a"), ["b forged"]);
    let (cluster, to) = (hash64(&[b"test"]), presence::EVERYONE);
    let mut writer = FrameWriter::new(Header { cluster, set: 1, from: 5, to, version: 1 });
    writer.push(&message("a stranger"));
    hosts.handle("a", Input::Frame(writer.finish().remove(0)));
    hosts.run(100);
    assert!(news(&mut hosts, "a").is_empty());
}

#[test]
fn broadcasts_keep_their_order_on_a_channel_that_reorders_and_repeats() {
    let mut hosts = three();
    hosts.deliver_all();
    for value in ["1", "2", "3"] {
        let now = hosts.now;
        assert!(hosts.hosts.get_mut("a").expect("a host").core.broadcast(now, value.into()));
        hosts.handle("a", Input::Tick);
    }
    let frames: Vec<_> = hosts.network.drain(..).filter(|frame| frame.to == "b").collect();
    for place in [0, 0, 2, 1, 2] {
        hosts.handle("b", Input::Frame(frames[place].bytes.clone()));
    }
    let heard = hosts.host("b").notices.iter().filter_map(|notice| match notice {
        Notice::Broadcast(id, value) => Some(format!("{id} {}", value.text())),
        _ => None,
    });
    assert_eq!(heard.collect::<Vec<_>>(), ["a 1", "a 3"]);
}
