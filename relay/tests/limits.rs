//! Tests of the relay's limits, and of what it says about itself.
#![allow(missing_docs)]

mod common;

use std::time::Instant;

use conflux::room::{FromRelay, ToGuest, ToKeeper, ToRelay};
use tokio_tungstenite::tungstenite::Error;

use self::common::guest::{Guest, Heard};
use self::common::{Relay, next};

#[tokio::test]
async fn a_full_room_takes_nobody_but_its_own_guests_again() {
    let relay = Relay::start(&["--memory", "--max-guests", "2"]);
    let (_a, b) = (Guest::join(&relay, "r", "a").await, Guest::join(&relay, "r", "b").await);
    let (code, reason) = Guest::connect(&relay, "r", "c").await.closed().await;
    assert!(code == 4503 && reason.contains("--max-guests"), "{code} {reason}");
    let again = Guest::join(&relay, "r", "b").await;
    assert_eq!(again.id, b.id);
    Guest::join(&relay, "another", "c").await;
}

#[tokio::test]
async fn only_so_many_rooms_are_in_use() {
    let relay = Relay::start(&["--memory", "--max-rooms", "1"]);
    let _one = Guest::join(&relay, "one", "a").await;
    let (code, reason) = Guest::connect(&relay, "two", "a").await.closed().await;
    assert!(code == 4503 && reason.contains("--max-rooms"), "{code} {reason}");
    Guest::join(&relay, "one", "b").await;
}

#[tokio::test]
async fn a_room_whose_judge_ignores_its_size_stops_and_can_be_opened_again() {
    let relay = Relay::start(&["--memory", "--max-room", "1000"]);
    let mut judge = Guest::judge(&relay, "large", "a").await;
    judge.append(&["x".repeat(1_000).as_str()]).await;
    judge.propose(&["x".repeat(1_000).as_str()]).await;
    let (code, reason) = judge.closed().await;
    assert!(code == 4500 && reason.contains("--max-room"), "{code} {reason}");
    Guest::judge(&relay, "small", "a").await.append(&["one"]).await;
    Guest::join(&relay, "large", "b").await.until(|it| it.entries.len() == 2).await;
    Guest::judge(&relay, "large", "c").await.append(&["a deletion"]).await;
}

#[tokio::test]
async fn an_address_behind_a_proxy_has_a_limit_and_this_machine_has_none() {
    let relay = Relay::start(&["--memory", "--max-per-address", "1"]);
    let join =
        async |query, address| relay.try_join_with(query, Some(("x-forwarded-for", address))).await;
    let _first = join("room=r&id=a", "192.0.2.1").await.expect("a socket");
    let Err(Error::Http(response)) = join("room=r&id=b", "192.0.2.1").await else {
        panic!("a second one came in")
    };
    assert_eq!(response.status(), 429);
    let mut guest = join("room=r", "192.0.2.1").await.expect("a socket");
    assert_eq!(next(&mut guest).await.expect_err("closed").0, 4503);
    join("room=r&id=c", "192.0.2.2").await.expect("a socket");
    let _two = (Guest::join(&relay, "r", "a").await, Guest::join(&relay, "r", "b").await);
}

#[tokio::test]
async fn a_guest_that_sends_too_much_waits_and_loses_nothing() {
    for limit in [["--message-rate", "100"], ["--byte-rate", "1600"]] {
        let relay = Relay::start(&["--memory", limit[0], limit[1]]);
        let mut guest = Guest::join(&relay, "r", "a").await;
        let mut other = Guest::join(&relay, "r", "b").await;
        // Each takes 16 or 17 bytes.
        for number in 0..200 {
            guest.say(ToRelay::Keeper(ToKeeper::Confirm { number })).await;
        }
        other.say(ToRelay::Keeper(ToKeeper::Confirm { number: 1 })).await;
        let others = async {
            other.next().await;
            Instant::now()
        };
        let its_own = async {
            for number in 0..200 {
                let confirmed = FromRelay::Keeper(ToGuest::Confirmed { number, end: guest.end });
                assert_eq!(guest.next().await, Heard::Relay(confirmed));
            }
            Instant::now()
        };
        let (others, its_own) = tokio::join!(biased; others, its_own);
        assert!(others < its_own, "the other one does not wait");
    }
}

#[tokio::test]
async fn a_version_that_is_too_new_does_not_judge() {
    let relay = Relay::start(&["--memory", "--max-version", "2"]);
    let mut new = Guest::join(&relay, "r", "a").await;
    new.say_fit_with(3).await;
    let mut old = Guest::join(&relay, "r", "b").await;
    old.say_fit_with(2).await;
    old.until(|it| it.judging == it.connection).await;
    new.until(|it| it.judging == old.connection).await;
}

#[tokio::test]
async fn the_relay_says_whether_it_works_and_what_it_has_counted() {
    let relay = Relay::start(&["--memory"]);
    assert!(relay.get("/healthz").await.starts_with("HTTP/1.1 200"));
    let mut judge = Guest::judge(&relay, "r", "a").await;
    judge.append(&["one", "two"]).await;
    assert_eq!(Guest::connect_with(&relay, "r", "bad").await.closed().await.0, 4400);
    let health = relay.get("/healthz").await;
    assert!(health.starts_with("HTTP/1.1 200") && health.ends_with("ok\n"), "{health}");
    let metrics = relay.get("/metrics").await;
    for line in [
        "conflux_rooms 1",
        "conflux_entries_total 3",
        "conflux_append_seconds_count 2",
        "conflux_append_seconds_bucket{le=\"+Inf\"} 2",
        "conflux_closed_total{code=\"4400\"} 1",
    ] {
        assert!(metrics.lines().any(|it| it == line), "{line} in {metrics}");
    }
}
