//! Tests of rooms as their guests meet them: the real program and real sockets.
#![allow(missing_docs)]

mod common;

use std::path::Path;

use conflux::raft::Blob;
use conflux::room::{Chunk, FromRelay, Position, ToGuest, ToKeeper, ToRelay};
use futures_util::SinkExt as _;
use rand::distr::Alphanumeric;
use rand::{RngExt as _, SeedableRng as _};
use rand_xoshiro::Xoshiro256PlusPlus;
use tokio_tungstenite::tungstenite::Message;

use self::common::Relay;
use self::common::guest::{Guest, Heard, secret};

fn in_memory() -> Relay {
    Relay::start(&["--memory"])
}

fn on_disk(folder: &Path) -> Relay {
    Relay::start(&["--data", folder.to_str().expect("text")])
}

#[tokio::test]
async fn the_first_guest_judges_and_all_get_every_record_in_one_order() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut others = [Guest::join_fit(&relay, "r", "b").await, Guest::join(&relay, "r", "c").await];
    assert!(others.iter().all(|it| it.judge.1 == Some(judge.id)));
    for round in 0..50 {
        judge.propose(&[&format!("{round}a"), &format!("{round}b")]).await;
    }
    judge.until(|it| it.tail.is_empty()).await;
    assert_eq!(judge.entries.len(), 100);
    for other in &mut others {
        other.until(|it| it.end == judge.end).await;
        assert_eq!(other.entries, judge.entries);
        assert!(!other.anew && other.may_write);
    }
    let mut elsewhere = Guest::judge(&relay, "another", "a").await;
    elsewhere.append(&["x"]).await;
    assert_eq!(elsewhere.texts(), ["x"], "rooms do not hear of one another");
}

#[tokio::test]
async fn a_newcomer_gets_what_it_lacks_even_while_records_are_appended() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    // More than the relay keeps at hand, so it has to read the log.
    let text = "x".repeat(100_000);
    for _ in 0..30 {
        judge.propose(&[&text]).await;
    }
    judge.until(|it| it.entries.len() >= 15).await;
    let middle = judge.end;
    let proposing = tokio::spawn(async move {
        judge.until(|it| it.tail.is_empty()).await;
        for round in 0..200 {
            judge.append(&[&format!("{round}")]).await;
        }
        judge
    });
    let mut new = Guest::join(&relay, "r", "b").await;
    let mut back = Guest::connect(&relay, "r", "c").await;
    back.enter(middle).await;
    let judge = proposing.await.expect("it proposes");
    new.until(|it| it.end == judge.end).await;
    assert_eq!(new.entries, judge.entries);
    back.until(|it| it.end == judge.end).await;
    assert!(!back.anew && back.entries.keys().next() > Some(&middle.index));
    assert!(back.entries.iter().all(|(index, text)| judge.entries[index] == *text));
}

#[tokio::test]
async fn what_was_acknowledged_survives_a_kill_of_the_relay() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut known = Vec::new();
    for life in 0..3 {
        let relay = on_disk(folder.path());
        let mut judge = Guest::judge(&relay, "r", "a").await;
        assert!(judge.texts().starts_with(&known.iter().map(String::as_str).collect::<Vec<_>>()));
        for round in 0..50 {
            judge.propose(&[&format!("{life}.{round}")]).await;
        }
        judge.until(|it| it.tail.len() < 25).await;
        drop(relay);
        while !matches!(judge.next().await, Heard::Closed(..)) {}
        known = judge.entries.into_values().collect();
        assert!(known.len() >= 25 * (life + 1));
    }
}

#[tokio::test]
async fn when_the_judge_leaves_another_guest_judges_or_all_hear_that_nobody_does() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    judge.append(&["one"]).await;
    let mut fit = Guest::join_fit(&relay, "r", "b").await;
    let mut unfit = Guest::join(&relay, "r", "c").await;
    drop(judge);
    fit.until(|it| it.judging == it.connection).await;
    fit.append(&["two"]).await;
    unfit.until(|it| it.entries.len() == 2).await;
    assert_eq!(unfit.judge, (fit.end.epoch, Some(fit.id)));
    drop(fit);
    unfit.until(|it| it.judge.1.is_none()).await;
    let mut next = Guest::judge(&relay, "r", "d").await;
    next.append(&["three"]).await;
    assert_eq!(next.texts(), ["one", "two", "three"]);
}

#[tokio::test]
async fn a_snapshot_of_the_judge_is_what_newcomers_begin_with() {
    let folder = tempfile::tempdir().expect("a folder");
    let relay = on_disk(folder.path());
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut other = Guest::join_fit(&relay, "r", "b").await;
    judge.append(&["one", "two"]).await;
    // Nobody but the judge can store a snapshot.
    let bad = Chunk { at: judge.end, number: 0, count: 1, data: Blob::from("bad") };
    other.say(ToRelay::Chunk(bad)).await;
    other.say(ToRelay::Keeper(ToKeeper::Confirm { number: 1 })).await;
    let stored = |heard: &Heard| *heard == Heard::Relay(FromRelay::ChunkStored);
    let confirmed = |heard: &Heard| {
        matches!(heard, Heard::Relay(FromRelay::Keeper(ToGuest::Confirmed { number: 1, .. })))
    };
    assert!(!stored(&other.hear(|it| stored(it) || confirmed(it)).await));
    judge.send_snapshot(4).await;
    let present = judge.hear(|it| matches!(it, Heard::Relay(FromRelay::Present(_)))).await;
    let Heard::Relay(FromRelay::Present(present)) = present else { panic!("{present:?}") };
    assert!(present.len() == 2 && present.contains(&judge.id) && present.contains(&other.id));
    judge.append(&["three"]).await;
    let join = async |relay: &Relay| {
        let mut new = Guest::join(relay, "r", "c").await;
        new.until(|it| it.entries.len() == 3).await;
        assert!(new.chunks > 1 && !new.anew);
        assert_eq!(new.entries, judge.entries);
    };
    join(&relay).await;
    drop(relay);
    join(&on_disk(folder.path())).await;
}

#[tokio::test]
async fn a_guest_can_enter_again_and_has_a_new_connection_then() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    judge.append(&["one"]).await;
    let old = judge.connection;
    judge.enter(Position::default()).await;
    assert!(judge.connection != old && judge.judge.1.is_none());
    judge.say_fit().await;
    judge.until(|it| it.judging == it.connection).await;
    judge.append(&["two"]).await;
    assert_eq!(judge.texts(), ["one", "two"]);
    drop(judge);
    let mut next = Guest::judge(&relay, "r", "b").await;
    next.append(&["three"]).await;
}

#[tokio::test]
async fn a_guest_with_another_history_begins_anew() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    judge.append(&["one", "two"]).await;
    let Position { index, epoch } = judge.end;
    for foreign in [Position::new(index + 1, epoch), Position::new(index, epoch + 1)] {
        let mut guest = Guest::connect(&relay, "r", "b").await;
        guest.enter(foreign).await;
        assert!(guest.anew);
        assert_eq!(guest.texts(), ["one", "two"]);
    }
}

#[tokio::test]
async fn frames_between_guests_have_the_right_sender_and_the_judge_learns_who_that_is() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut other = Guest::join(&relay, "r", "b").await;
    let mut third = Guest::join(&relay, "r", "c").await;
    let forged = third.id;
    for text in ["one", "two"] {
        other.send(forged, judge.id, &text).await;
    }
    let Heard::Relay(FromRelay::Guest { id, .. }) = judge.next().await else { panic!("who?") };
    assert_eq!(id, other.id);
    for text in ["one", "two"] {
        assert_eq!(judge.next().await, Heard::Guest { from: other.id, text: text.into() });
    }
    judge.send(0, third.id, &"answer").await;
    assert_eq!(third.next().await, Heard::Guest { from: judge.id, text: "answer".into() });
    // Nobody has this id.
    judge.send(0, 12345, &"lost").await;
    judge.append(&["still here"]).await;
}

#[tokio::test]
async fn frames_for_everyone_reach_all_others_who_also_hear_when_the_sender_leaves() {
    let relay = in_memory();
    let mut first = Guest::join(&relay, "r", "a").await;
    let mut second = Guest::join(&relay, "r", "b").await;
    let mut third = Guest::join(&relay, "r", "c").await;
    let quiet = Guest::join(&relay, "r", "d").await;
    let (from, to) = (third.id, conflux::presence::EVERYONE);
    third.send(0, to, &"hello").await;
    for guest in [&mut first, &mut second] {
        assert_eq!(guest.next().await, Heard::Guest { from, text: "hello".into() });
    }
    // Nobody knows of this one.
    drop(quiet);
    drop(third);
    for guest in [&mut first, &mut second] {
        assert_eq!(guest.next().await, Heard::Relay(FromRelay::Left { guest: from }));
    }
}

#[tokio::test]
async fn a_guest_that_breaks_the_protocol_is_closed_and_disturbs_nobody() {
    let relay = Relay::start(&["--memory", "--max-message", "100000"]);
    let mut judge = Guest::judge(&relay, "r", "a").await;
    for hello in ["", "hello", "{}", "{\"secret\": \"short\"}"] {
        let mut guest = Guest::connect_with(&relay, "r", hello).await;
        let (code, reason) = guest.closed().await;
        assert!(code == 4400 && reason.contains("secret"), "{code} {reason}");
    }
    let large = Message::binary(vec![0; 100_001]);
    for (message, code, why) in [
        (Message::text("hello"), 4400, "text"),
        (Message::binary(vec![1, 2, 3]), 4400, "not a frame"),
        (large, 1009, "100000 bytes"),
    ] {
        let mut guest = Guest::join(&relay, "r", "b").await;
        guest.socket.send(message).await.expect("sent");
        let (got, reason) = guest.closed().await;
        assert!(got == code && reason.contains(why), "{got} {reason}");
    }
    let mut guest = Guest::connect(&relay, "r", "b").await;
    guest.say(ToRelay::Keeper(ToKeeper::Pong)).await;
    assert_eq!(guest.closed().await.0, 4400, "it has not entered");
    judge.append(&["still here"]).await;
}

#[tokio::test]
async fn a_guest_without_flow_control_or_an_epoch_is_told_to_update() {
    let relay = in_memory();
    for rest in ["", r#", "flow": true"#, r#", "flow": false, "epoch": 0"#] {
        let hello = format!(r#"{{"secret": "{}"{rest}}}"#, secret("a"));
        let (code, reason) = Guest::connect_with(&relay, "r", &hello).await.closed().await;
        assert!(code == 4400 && reason.contains("version of Conflux"), "{code} {reason}");
    }
}

#[tokio::test]
async fn a_connection_that_says_nothing_is_closed() {
    let relay = Relay::start(&["--memory", "--idle-timeout", "3"]);
    let mut silent = relay.try_join("room=r", None).await.expect("a socket");
    let (code, reason) = common::next(&mut silent).await.expect_err("closed");
    assert!(code == 4400 && reason.contains("in time"), "{code} {reason}");
    // Its client does not answer pings, because it does not read.
    let mut frozen = Guest::join(&relay, "r", "a").await;
    while !relay.get("/metrics").await.contains("conflux_closed_total{code=\"4410\"} 1") {
        tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    }
    assert_eq!(frozen.closed().await.0, 4410);
}

#[tokio::test]
async fn of_two_connections_with_one_secret_the_newer_one_stays() {
    let relay = in_memory();
    let mut old = Guest::judge(&relay, "r", "a").await;
    old.append(&["one"]).await;
    let mut new = Guest::judge(&relay, "r", "a").await;
    assert_eq!(old.closed().await, (1001, "this client has a newer connection".into()));
    assert!(new.id == old.id && new.connection != old.connection);
    assert!(new.end.epoch > old.end.epoch, "a new connection needs a new epoch");
    new.append(&["two"]).await;
    assert_eq!(new.texts(), ["one", "two"]);
    let other = Guest::join(&relay, "r", "b").await;
    assert_ne!(other.id, new.id);
    assert_eq!(secret("a").len(), 16);
}

#[tokio::test]
async fn a_guest_that_reads_slowly_holds_nobody_up_and_still_gets_everything() {
    let relay = in_memory();
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let text = "x".repeat(200_000);
    for _ in 0..100 {
        judge.append(&[&text]).await;
    }
    judge.send_snapshot(200_000).await;
    let mut slow = Guest::connect(&relay, "r", "slow").await;
    slow.say(ToRelay::Enter { from: Position::default() }).await;
    // The slow guest has begun to read the first snapshot, which the third one would delete.
    slow.hear(|heard| matches!(heard, Heard::Relay(FromRelay::Chunk(_)))).await;
    for round in 0..3 {
        judge.append(&[&format!("{round}")]).await;
        judge.send_snapshot(200_000).await;
    }
    let mut fast = Guest::join(&relay, "r", "fast").await;
    fast.until(|it| it.end == judge.end).await;
    slow.until(|it| it.end == judge.end).await;
    assert_eq!(slow.entries, judge.entries);
    assert!(slow.chunks <= 102, "{} chunks: it has read one snapshot", slow.chunks);
}

#[tokio::test]
async fn a_guest_that_does_not_keep_up_is_disconnected_and_can_go_on_later() {
    let relay = Relay::start(&["--memory", "--max-queue", "1000000"]);
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut slow = Guest::join(&relay, "r", "slow").await;
    // Random text, because the relay compresses for a guest whose round trip was slow.
    let letters = Xoshiro256PlusPlus::seed_from_u64(1).sample_iter(Alphanumeric);
    let text: String = letters.take(200_000).map(char::from).collect();
    // First the sockets' buffers fill up, then the queue.
    for _ in 0..200 {
        judge.append(&[&text]).await;
    }
    let (code, reason) = slow.closed().await;
    // Because the buffers are full, the close frame may not arrive.
    assert!(code == 4408 || code == 0, "{code} {reason}");
    let (from, before) = (slow.end, slow.entries.len());
    assert!(before < 200);
    let mut back = Guest::connect(&relay, "r", "slow").await;
    back.enter(from).await;
    back.until(|it| it.end == judge.end).await;
    assert_eq!(before + back.entries.len(), 200);
}

#[tokio::test]
async fn a_judge_that_proposes_faster_than_the_log_is_disconnected() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().to_str().expect("text");
    let relay = Relay::start(&["--data", data, "--max-ahead", "10000"]);
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let text = "x".repeat(5_000);
    for _ in 0..1_000 {
        judge.propose(&[&text]).await;
    }
    let (code, reason) = judge.closed().await;
    assert!(code == 4429 || code == 0, "{code} {reason}");
    Guest::judge(&relay, "r", "a").await.append(&["and goes on"]).await;
}

#[tokio::test]
async fn an_entry_can_be_larger_than_other_frames() {
    let folder = tempfile::tempdir().expect("a folder");
    let relay = on_disk(folder.path());
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut other = Guest::join(&relay, "r", "b").await;
    judge.append(&[&"x".repeat(9 << 20)]).await;
    judge.append(&["small"]).await;
    other.until(|it| it.end == judge.end).await;
    let new = Guest::join(&relay, "r", "c").await;
    assert!(new.entries == judge.entries && other.entries == judge.entries);
}

#[tokio::test]
async fn a_room_whose_log_does_not_open_says_what_to_do_and_opens_later() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().join("data");
    std::fs::write(&data, "a file where the folder should be").expect("written");
    let relay = on_disk(&data);
    let mut guest = Guest::connect(&relay, "r", "a").await;
    let (code, reason) = guest.closed().await;
    assert!(code == 4500 && reason.contains("relay.lock"), "{code} {reason}");
    std::fs::remove_file(&data).expect("removed");
    Guest::judge(&relay, "r", "a").await.append(&["one"]).await;
}

#[cfg(unix)]
#[tokio::test]
async fn on_sigterm_what_was_proposed_is_kept_and_every_guest_gets_a_close_frame() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut relay = on_disk(folder.path());
    assert!(!folder.path().join("rooms.sqlite").exists(), "nobody has used a room yet");
    let mut judge = Guest::judge(&relay, "r", "a").await;
    let mut others = Vec::new();
    for name in ["b", "c", "d"] {
        others.push(Guest::join_fit(&relay, "r", name).await);
    }
    judge.propose(&["one", "two"]).await;
    // The relay has got the proposal when it answers what was sent behind it.
    judge.append(&["three"]).await;
    let status = tokio::task::spawn_blocking(move || relay.terminate());
    let end = judge.end;
    others.push(judge);
    for mut guest in others {
        assert_eq!(guest.closed().await.0, 1001);
    }
    assert!(status.await.expect("it ends").success());
    let relay = on_disk(folder.path());
    let new = Guest::join(&relay, "r", "e").await;
    assert_eq!(new.texts(), ["one", "two", "three"]);
    assert_eq!(new.end, end, "nobody was appointed while all were leaving");
}
