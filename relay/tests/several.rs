//! Several relays on one PostgreSQL database, with Redis between them.
#![cfg(unix)]
#![allow(missing_docs)]

mod common;

use std::collections::BTreeSet;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use conflux::presence::EVERYONE;
use rand::{RngExt as _, SeedableRng as _};
use rand_xoshiro::Xoshiro256PlusPlus;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use self::common::Relay;
use self::common::guest::{Guest, Heard};
use self::common::postgres::Postgres;
use self::common::redis::Redis;

/// Relays that share a database and a bus.
struct Servers {
    postgres: Postgres,
    redis: Redis,
    database: String,
}

impl Servers {
    fn start() -> Self {
        let postgres = Postgres::start();
        let database = postgres.database();
        Self { postgres, redis: Redis::start(), database }
    }

    /// Starts a relay and waits until it is ready: before that it misses what others send it.
    async fn relay(&self) -> Relay {
        let relay = Relay::start(&["--database", &self.database, "--bus", &self.redis.address()]);
        let ready = async {
            while !relay.get("/readyz").await.starts_with("HTTP/1.1 200") {
                sleep(Duration::from_millis(10)).await;
            }
        };
        timeout(Duration::from_secs(30), ready).await.expect("the relay becomes ready");
        relay
    }
}

fn said(from: u64, text: &str) -> Heard {
    Heard::Guest { from, text: text.into() }
}

fn signal(relay: &Relay, name: &str) {
    let sent = Command::new("kill").args([name, &relay.id().to_string()]).status().expect("kill");
    assert!(sent.success());
}

#[tokio::test]
async fn guests_of_one_room_are_at_different_relays() {
    let servers = Servers::start();
    let relays = [servers.relay().await, servers.relay().await, servers.relay().await];
    let mut judge = Guest::judge(&relays[0], "r", "judge").await;
    judge.append(&["one", "two"]).await;
    let mut here = Guest::join(&relays[0], "r", "here").await;
    let mut there = Guest::join(&relays[1], "r", "there").await;
    let mut other = Guest::join(&relays[2], "r", "other").await;
    judge.append(&["three"]).await;
    for guest in [&mut here, &mut there, &mut other] {
        guest.until(|it| it.entries.len() == 3).await;
        assert_eq!(guest.entries, judge.entries);
    }
    // Frames for one and for all.
    there.send(0, judge.id, &"to one").await;
    judge.hear(|heard| *heard == said(there.id, "to one")).await;
    there.send(0, EVERYONE, &"to all").await;
    for guest in [&mut judge, &mut here, &mut other] {
        guest.hear(|heard| *heard == said(there.id, "to all")).await;
    }
    // Of two connections of a guest the later one stays.
    let again = Guest::join(&relays[2], "r", "there").await;
    assert_eq!((again.id, there.closed().await.0), (there.id, 1001));
}

#[tokio::test]
async fn a_guest_at_another_relay_can_judge() {
    let servers = Servers::start();
    let relays = [servers.relay().await, servers.relay().await];
    let mut first = Guest::join(&relays[0], "r", "a").await;
    let mut judge = Guest::judge(&relays[1], "r", "b").await;
    judge.append(&["one"]).await;
    judge.send_snapshot(3).await;
    judge.append(&["two"]).await;
    first.until(|it| it.entries.len() == 2).await;
    let new = Guest::join(&relays[0], "r", "c").await;
    assert!(new.entries == judge.entries);
}

#[tokio::test]
async fn when_a_standby_takes_over_everything_acknowledged_is_there() {
    let mut servers = Servers::start();
    let standby = servers.postgres.standby();
    servers.database = servers.postgres.address_with(&standby, "test0");
    let relay = Arc::new(servers.relay().await);
    let mut judge = Guest::judge(&relay, "r", "a").await;
    for number in 0..200 {
        judge.append(&[&number.to_string()]).await;
    }
    servers.postgres.kill();
    standby.promote();
    // Either it is still connected, or it comes back. In both cases it goes on.
    let before = judge.entries.clone();
    judge.propose(&["and on"]).await;
    while !judge.entries.values().any(|text| text == "and on") {
        if matches!(judge.next().await, Heard::Closed(..)) {
            judge = judge.come_back(|| relay.clone(), "r", "a").await;
            judge.say_fit().await;
            judge.until(|it| it.judging == it.connection).await;
            judge.append(&["and on"]).await;
        }
    }
    assert!(before.iter().all(|(index, text)| judge.entries.get(index) == Some(text)));
}

#[tokio::test]
async fn rooms_go_from_a_folder_into_a_database() {
    let servers = Servers::start();
    let folder = tempfile::tempdir().expect("a folder");
    let [data, archive] = ["data", "archive"].map(|name| folder.path().join(name));
    let [data, archive] = [&data, &archive].map(|path| path.to_str().expect("text"));
    let old = Relay::start(&["--data", data]);
    Guest::judge(&old, "r", "a").await.append(&["one"]).await;
    let run = |args: &[&str]| {
        let output = Command::new(env!("CARGO_BIN_EXE_conflux-relay")).args(args).output();
        output.expect("it runs")
    };
    assert!(run(&["room", "export", "r", archive, "--data", data]).status.success());
    let database = ["--database", &servers.database];
    let imported = run(&[&["room", "import", archive], &database[..]].concat());
    assert_eq!(imported.stdout, b"r\n", "{imported:?}");
    let list = run(&[&["room", "list"], &database[..]].concat());
    assert!(list.stdout.ends_with(b"\tr\n"), "{list:?}");
    let backup = run(&[&["backup", archive], &database[..]].concat());
    assert!(String::from_utf8_lossy(&backup.stderr).contains("pg_dump"), "{backup:?}");
    assert_eq!(Guest::join(&servers.relay().await, "r", "b").await.texts(), ["one"]);
}

/// The relays, each of which another one can replace.
type Relays = Mutex<Vec<Arc<Relay>>>;

fn lock(relays: &Relays) -> MutexGuard<'_, Vec<Arc<Relay>>> {
    relays.lock().expect("no panic in here")
}

fn name(number: u64) -> String {
    format!("guest {number}")
}

/// Lives until all is over: proposes while it judges, and comes back when its connection has ended. Returns
/// the guest with everything that was acknowledged to it.
async fn live(
    mut guest: Guest,
    number: u64,
    relays: Arc<Relays>,
    is_over: Arc<AtomicBool>,
) -> Guest {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(number);
    let mut proposed = 0;
    while !is_over.load(Ordering::Relaxed) {
        if guest.judging == guest.connection && guest.tail.len() < 50 {
            proposed += 1;
            guest.propose(&[&format!("{number}.{proposed}")]).await;
        }
        let heard = timeout(Duration::from_millis(5), guest.next()).await;
        if matches!(heard, Ok(Heard::Closed(..))) {
            let choose = || {
                let relays = lock(&relays);
                relays[rng.random_range(0..relays.len())].clone()
            };
            guest = guest.come_back(choose, "r", &name(number)).await;
            guest.say_fit().await;
        }
    }
    guest
}

/// Listens until the guest has `count` entries, and reconnects to `relay` when it is disconnected.
async fn follow(mut guest: Guest, name: &str, relay: &Arc<Relay>, count: usize) -> Guest {
    while guest.entries.len() < count {
        if matches!(guest.next().await, Heard::Closed(..)) {
            guest = guest.come_back(|| relay.clone(), "r", name).await;
        }
    }
    guest
}

/// What was acknowledged is there once, at the same place, whatever ends and comes back. With
/// `$CONFLUX_ROUNDS` more of it does.
#[tokio::test(flavor = "multi_thread")]
async fn relays_database_and_bus_fail_in_turn_and_nothing_is_lost() {
    let rounds = std::env::var("CONFLUX_ROUNDS").map_or(1, |all| all.parse().expect("a number"));
    let mut servers = Servers::start();
    let relays = Vec::from(
        [servers.relay().await, servers.relay().await, servers.relay().await].map(Arc::new),
    );
    let (relays, is_over) = (Arc::new(Mutex::new(relays)), Arc::new(AtomicBool::new(false)));
    let mut living = JoinSet::new();
    let relay = |which: usize| lock(&relays)[which % 3].clone();
    let first = relay(0);
    for number in 0..6 {
        let guest = Guest::join_fit(&first, "r", &name(number)).await;
        living.spawn(live(guest, number, relays.clone(), is_over.clone()));
    }
    let second = relay(1);
    let mut watcher = Guest::join(&second, "r", "watcher").await;
    let mut visitor = Guest::join(&second, "r", "visitor").await;
    for fault in 0..4 * rounds {
        let which = fault % 3;
        let victim = relay(which);
        match fault % 4 {
            0 => {
                signal(&victim, "-KILL");
                let next = Arc::new(servers.relay().await);
                lock(&relays)[which] = next;
            }
            1 => {
                signal(&victim, "-STOP");
                sleep(Duration::from_secs(5)).await;
                signal(&victim, "-CONT");
            }
            2 => {
                servers.postgres.kill();
                servers.postgres.restart();
            }
            _ => {
                servers.redis.kill();
                servers.redis.restart();
            }
        }
        let since = Instant::now();
        // The watcher may have a backlog, or sit at the room's owner and never need the bus. So a
        // visitor goes to every relay, and counts only the actions that follow its arrival.
        for relay in [0, 1, 2].map(relay) {
            visitor = visitor.come_back(|| relay.clone(), "r", "visitor").await;
            let count = visitor.entries.len() + 100;
            visitor = follow(visitor, "visitor", &relay, count).await;
        }
        watcher = follow(watcher, "watcher", &relay(which + 1), visitor.entries.len()).await;
        println!("fault {fault}: {:?} until every relay had delivered actions", since.elapsed());
    }
    is_over.store(true, Ordering::Relaxed);
    let guests = living.join_all().await;
    let new = Guest::join_after_fault(&relay(0), "r", "new").await;
    let texts = new.texts();
    assert_eq!(texts.iter().collect::<BTreeSet<_>>().len(), texts.len(), "nothing is there twice");
    for guest in guests {
        for (index, text) in &guest.entries {
            assert_eq!(new.entries.get(index), Some(text), "index {index}");
        }
    }
}
