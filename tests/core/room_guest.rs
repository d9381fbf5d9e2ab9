//! A guest of a room: what its node does when the relay says something.

use std::rc::Rc;

use crate::common::node_rig::{action, encode};
use crate::common::room_rig::{Guest, ME, MINE, founded};
use conflux::client::Outcome;
use conflux::node::{Durability, Input, Node, Packet};
use conflux::order::Order;
use conflux::raft::{Blob, Saved, Time};
use conflux::room::{Chunk, Content, FromRelay, Position, ToGuest, ToKeeper, ToRelay};
use conflux::store::{self, Command, Performer, Sessions, session_nonce};

#[test]
fn a_guest_that_judges_does_not_wait_for_a_snapshot_that_it_wanted_from_the_judge_before_it() {
    let mut guest = Guest::new(2);
    guest.begin(1, false);
    guest.append(founded());
    guest.append((0..20).map(|_| action(1, "a command that has no effect, but takes some space")));
    let asks = |(to, packet): &(u64, Packet)| {
        let Packet::Store(message) = packet else { return false };
        *to == 9 && matches!(message.body, store::Body::Fetch { snapshot: true, .. })
    };
    assert!(guest.sent.iter().any(asks), "its code is newer, so it has no state of its own");
    let state = 0u64.to_le_bytes().to_vec().into();
    guest.append([encode(&Command::Upgrade { version: 2, state })]);
    guest.begin(2, true);
    assert!(guest.node.order().is_some_and(Order::is_leader));
    guest.now += 1_000;
    guest.handle(Input::Tick);
    let deadline = guest.node.deadline();
    assert!(deadline.is_none_or(|at| at > guest.now), "{deadline:?} is over");
}

#[test]
fn the_judge_closes_the_sessions_of_guests_that_have_been_gone_for_long() {
    let mut judge = Guest::new(1);
    judge.begin(1, true);
    let open =
        |nonce, id| encode(&Command::Open { nonce, by: Performer { id, name: Blob::default() } });
    let [found, _] = founded();
    // The performs of 6 outlive its page.
    let returns = open(session_nonce(2, true), 6);
    let nonce = |id| session_nonce(id, false);
    judge.append([found, open(nonce(8), 8), open(nonce(10), 9), open(nonce(12), ME), returns]);
    let minutes = |minutes: Time| minutes * 60_000;
    let closed = |judge: &mut Guest, at, present: &[u64]| {
        judge.now = at;
        judge.requests.clear();
        judge.hear(FromRelay::Present(present.to_vec()));
        let proposed = judge.requests.iter().filter_map(|request| match request {
            ToRelay::Keeper(ToKeeper::Propose { entries, .. }) => Some(entries.clone()),
            _ => None,
        });
        proposed.flatten().collect::<Vec<_>>()
    };
    assert_eq!(closed(&mut judge, minutes(1), &[ME]), []);
    assert_eq!(closed(&mut judge, minutes(5), &[ME, 9]), [], "9 is back");
    assert_eq!(closed(&mut judge, minutes(11) - 1, &[ME]), []);
    let close = |session| Blob::from(encode(&Command::Close { session }));
    let at = minutes(11);
    assert_eq!(closed(&mut judge, at, &[ME]), [close(3)], "8 has been gone since minute 1");
    judge.append([encode(&Command::Close { session: 3 })]);
    let week = minutes(7 * 24 * 60);
    assert_eq!(closed(&mut judge, minutes(1) + week - 1, &[ME, 9]), []);
    assert_eq!(closed(&mut judge, minutes(1) + week, &[ME, 9]), [close(6)], "6 had a week");
}

#[test]
fn a_wanted_snapshot_precedes_the_judges_first_action_and_follows_an_earlier_upload() {
    // Confirms what the judge proposes. Returns the indexes of the snapshots that it has sent.
    let uploads = |judge: &mut Guest| {
        for _ in 0..10 {
            let end = judge.node.order().expect("joined").log().last().into();
            judge.hear(FromRelay::Durable(end));
        }
        let chunks = judge.requests.drain(..).filter_map(|request| match request {
            ToRelay::Chunk(chunk) => Some(chunk.at.index),
            _ => None,
        });
        chunks.collect::<Vec<_>>()
    };
    let mut judge = Guest::new(1);
    judge.handle(Input::SnapshotWanted);
    judge.perform(1);
    judge.record(1, Content::Begin { judge: 9, connection: 90 });
    let [found, _] = founded();
    judge.append([found]);
    judge.begin(2, true);
    assert_eq!((uploads(&mut judge), judge.settled.len()), (vec![4], 1), "right behind `Begin`");

    judge.handle(Input::SnapshotWanted);
    assert_eq!(uploads(&mut judge), [], "the first one is on its way");
    judge.hear(FromRelay::ChunkStored);
    assert!(matches!(uploads(&mut judge)[..], [index] if index > 4));
    judge.hear(FromRelay::ChunkStored);
    assert_eq!(uploads(&mut judge), []);
}

#[test]
fn a_guest_has_one_session() {
    let mut judge = Guest::new(1);
    judge.begin(1, true);
    let [found, _] = founded();
    let by = Performer { id: 9, name: Blob::default() };
    judge.append([found, encode(&Command::Open { nonce: 5, by: by.clone() })]);
    let mut opens = |nonce| {
        judge.requests.clear();
        let message = store::Message { term: 1, body: store::Body::Open { nonce } };
        judge.handle(Input::Receive { from: 9, version: 1, packet: Packet::Store(message) });
        let proposed = judge.requests.iter().filter_map(|request| match request {
            ToRelay::Keeper(ToKeeper::Propose { entries, .. }) => Some(entries.clone()),
            _ => None,
        });
        proposed.flatten().collect::<Vec<_>>()
    };
    assert_eq!(opens(5), [], "it is open already");
    let expected = [Command::Close { session: 3 }, Command::Open { nonce: 6, by }];
    assert_eq!(opens(6), expected.map(|command| Blob::from(encode(&command))));
}

#[test]
fn nobody_performs_in_the_session_of_another_guest() {
    let mut judge = Guest::new(1);
    judge.begin(1, true);
    let [found, _] = founded();
    let by = Performer { id: 9, name: Blob::default() };
    judge.append([found, encode(&Command::Open { nonce: 5, by })]);
    let mut performs = |from| {
        judge.requests.clear();
        let request = store::Request { method: Some("add".into()), args: "x".into() };
        let session = store::SessionRef { id: 3, nonce: 5 };
        let body = store::Body::Perform { session, ack: 1, first: 1, requests: vec![request] };
        let packet = Packet::Store(store::Message { term: 1, body });
        judge.handle(Input::Receive { from, version: 1, packet });
        let is_proposal = |it: &ToRelay| matches!(it, ToRelay::Keeper(ToKeeper::Propose { .. }));
        judge.requests.iter().any(is_proposal)
    };
    assert!(!performs(8), "it knows the session's number and nonce from the log");
    assert!(performs(9));
}

#[test]
fn a_service_omits_only_the_receipt_of_a_single_small_perform() {
    let receipts = |is_service, bytes, numbers: [u64; 3]| {
        let config = store::Config { version: 1, is_service, ..store::Config::default() };
        let mut judge = Guest::with(config, 2);
        judge.begin(1, true);
        let [found, _] = founded();
        let by = Performer { id: 9, name: Blob::default() };
        judge.append([found, encode(&Command::Open { nonce: 5, by })]);
        numbers.map(|first| {
            judge.sent.clear();
            let args = "x".repeat(bytes).as_str().into();
            let requests = vec![store::Request { method: Some("add".into()), args }];
            let session = store::SessionRef { id: 3, nonce: 5 };
            let body = store::Body::Perform { session, ack: 1, first, requests };
            let packet = Packet::Store(store::Message { term: 1, body });
            judge.handle(Input::Receive { from: 9, version: 1, packet });
            judge.sent.iter().any(|(_, packet)| {
                matches!(packet, Packet::Store(it) if matches!(it.body, store::Body::Received { .. }))
            })
        })
    };
    assert_eq!(receipts(true, 1, [1, 1, 1]), [false, true, true], "a repeat");
    assert_eq!(receipts(true, 1, [1, 2, 3]), [false, false, true], "more than a journal's lag");
    assert_eq!(receipts(true, 5_000, [1, 2, 3]), [true; 3], "large arguments");
    assert_eq!(receipts(false, 1, [1, 2, 3]), [true; 3], "a page judges");
}

#[test]
fn a_guest_asks_a_slow_judge_no_sooner_than_twice_the_time_of_its_last_answer() {
    let mut guest = Guest::new(1);
    guest.open_session();
    guest.confirm_all();
    let mut seq = 0;
    // Commits the pending perform after so many ms, and returns when the guest has asked about it.
    let mut answer_after = |took: Time| {
        let (began, mut asked) = (guest.now, Vec::new());
        while guest.now < began + took {
            guest.sent.clear();
            guest.now += 100;
            guest.handle(Input::Tick);
            asked.extend((!guest.sent.is_empty()).then_some(guest.now - began));
        }
        seq += 1;
        let (verdicts, action) = (Vec::new(), "x".into());
        let command = Command::Action { version: 1, session: 3, seq, ack: seq, verdicts, action };
        guest.append([encode(&command)]);
        guest.perform(seq + 1);
        asked
    };
    assert_eq!(answer_after(700), [300, 600], "the first answer");
    assert_eq!(answer_after(700), [], "as slow as before");
    assert_eq!(answer_after(1_500), [1_400], "slower");
    assert_eq!(answer_after(100), []);
    assert_eq!(answer_after(400), [300], "the judge has recovered");
}

#[test]
fn one_question_to_the_relay_serves_all_reads_that_were_made_before_it() {
    let mut guest = Guest::new(1);
    guest.begin(1, false);
    guest.append(founded());
    guest.confirm_all();
    (1..=3).for_each(|ticket| guest.client.read(ticket));
    guest.handle(Input::Tick);
    let asked = std::mem::take(&mut guest.requests);
    let is_question = |it: &&ToRelay| matches!(it, ToRelay::Keeper(ToKeeper::Confirm { .. }));
    assert_eq!(asked.iter().filter(is_question).count(), 1);
    guest.read(4);
    guest.requests = asked;
    guest.confirm_all();
    assert_eq!(guest.outcomes(), [1, 2, 3].map(|ticket| (ticket, "settled".into())));
}

#[test]
fn a_judge_promises_to_reduce_only_what_has_room() {
    let config = store::Config { version: 1, ..store::Config::default() };
    let mut judge = Guest::with(config, 2);
    judge.begin(1, true);
    let [found, _] = founded();
    let by = Performer { id: 9, name: Blob::default() };
    judge.append([found, encode(&Command::Open { nonce: 5, by })]);
    let mut first = 0;
    // Nothing becomes durable. Returns what the store has promised while the method ran.
    let mut promise = |args: usize, action: usize| {
        first += 1;
        let args = "x".repeat(args).as_str().into();
        let requests = vec![store::Request { method: Some("add".into()), args }];
        let session = store::SessionRef { id: 3, nonce: 5 };
        let body = store::Body::Perform { session, ack: first, first, requests };
        let packet = Packet::Store(store::Message { term: 1, body });
        let output = judge.node.handle(0, Input::Receive { from: 9, version: 1, packet }, None);
        assert!(matches!(output.call, Some(store::Call::Judge { .. })));
        let promised = judge.node.store().accepted_bytes(judge.node.order().expect("it runs"));
        let judged = store::Return::Judged(Ok(Some(vec![b'x'; action].into())));
        let next = judge.node.handle(0, Input::Returned(judged), None).call;
        let is_reduced = next.is_some();
        if let Some(call) = next {
            let returned = call.run(&mut judge.machine);
            judge.handle(Input::Returned(returned));
        }
        (promised, is_reduced)
    };
    let max = config.max_action_bytes;
    assert_eq!(promise(5_000, 1), (0, true), "large arguments");
    assert_eq!(promise(1, max + 1), (max, false));
    let filling: Vec<_> = (0..3).map(|_| promise(1, max)).collect();
    assert_eq!(filling[..2], [(max, true); 2]);
    assert_eq!(filling[2], (0, false), "too much is not durable");
}

/// What a page has stored that has sent a perform, and the nonce of its session.
fn left_by_a_page() -> (Vec<u8>, u64) {
    let mut page = Guest::new(1);
    page.client.keep();
    page.open_session();
    let stored = page.keep_all();
    assert_eq!(page.performs(), 1);
    (stored, page.client.session_ref().expect("a session").nonce)
}

/// The next page goes on when it has read the room already, in which this guest has opened the session.
fn next_page(guest: u64) -> Guest {
    let (stored, nonce) = left_by_a_page();
    let mut page = Guest::of_user(1, 3);
    page.client.keep();
    page.begin(1, false);
    let [found, _] = founded();
    let by = Performer { id: guest, name: Blob::default() };
    page.append([found, encode(&Command::Open { nonce, by })]);
    let journal = conflux::client::Journal::read(&stored, &[]).expect("it is readable");
    page.client.resume(0, (1, journal), 1_000, [8]);
    page.handle(Input::Tick);
    page.confirm_all();
    page.keep_all();
    page
}

#[test]
fn a_page_that_reads_the_room_before_it_reads_what_waits_finds_the_session_of_the_earlier_page() {
    let page = next_page(ME);
    assert_eq!((page.outcomes(), page.performs()), (vec![], 1), "it asks for the outcome");
}

#[test]
fn a_page_whose_user_is_another_one_than_that_of_the_earlier_page_has_a_session_of_its_own() {
    let mut page = next_page(8);
    assert_eq!(page.outcomes(), [(8, "OUTCOME_UNKNOWN".to_string())]);
    page.perform(9);
    page.keep_all();
    let opens = |(_, packet): &(u64, Packet)| {
        matches!(packet, Packet::Store(store::Message { body: store::Body::Open { .. }, .. }))
    };
    assert!(page.sent.iter().any(opens));
}

#[test]
fn a_guest_does_not_take_another_ones_session_for_its_own_after_a_backup_was_restored() {
    let mut guest = Guest::new(1);
    guest.open_session();
    // The relay has another history now, and nobody can tell: it was cut off behind the guest.
    guest.handle(Input::Connected(false));
    guest.connect();
    let mut sessions = Sessions::default();
    sessions.apply(3, &Command::Open { nonce: 99, by: Performer::default() });
    let data = store::encode_snapshot(1, &sessions, &5u64.to_le_bytes());
    let at = Position::new(50, 4);
    guest.hear(FromRelay::Chunk(Chunk { at, number: 0, count: 1, data }));
    assert_eq!(guest.outcomes(), [(1, "OUTCOME_UNKNOWN".to_string())]);
    assert_eq!(guest.client.session(), None);
}

#[test]
fn a_rejection_in_the_log_gets_the_message_that_its_judge_has_sent_ahead() {
    let failed = |code, message| store::Verdict::Failed(store::Failure::new(code, message));
    let message_after = |from, code| {
        let mut guest = Guest::new(1);
        guest.open_session();
        guest.perform(2);
        let session = store::SessionRef { id: 0, ..guest.client.session_ref().expect("open") };
        let body = store::Body::Verdicts { session, verdicts: vec![(1, 0, failed(code, "why"))] };
        let packet = Packet::Store(store::Message { term: 1, body });
        guest.handle(Input::Receive { from, version: 1, packet });
        assert_eq!(guest.outcomes(), [], "the rejection is not certain yet");
        let (verdicts, action) = (vec![(1, failed("NO", store::Failure::WITHHELD))], "x".into());
        let command = Command::Action { version: 1, session: 3, seq: 2, ack: 1, verdicts, action };
        guest.append([encode(&command)]);
        assert_eq!(guest.outcomes(), [(1, "NO".into()), (2, "settled".into())]);
        let Outcome::Failed(failure) = &guest.settled[0].outcome else { unreachable!() };
        failure.message.clone()
    };
    assert_eq!(message_after(9, "NO"), "why");
    assert_eq!(message_after(8, "NO"), store::Failure::WITHHELD, "8 is not the judge");
    assert_eq!(message_after(9, "OTHER"), store::Failure::WITHHELD, "another rejection");
}

#[test]
fn what_a_guest_was_told_of_entries_that_a_restored_log_lacks_settles_nothing() {
    let mut guest = Guest::new(1);
    guest.open_session();
    guest.read(8);
    let performs = |(_, packet): &(u64, Packet)| match packet {
        Packet::Store(store::Message { term, body: store::Body::Perform { session, .. } }) => {
            Some((*term, *session))
        }
        _ => None,
    };
    let (_, session) = guest.sent.iter().find_map(performs).expect("the judge is asked");
    let failed = store::Verdict::Failed(store::Failure::new("LOST", "judged in the lost log"));
    let body = store::Body::Verdicts { session, verdicts: vec![(1, 9, failed)] };
    let packet = Packet::Store(store::Message { term: 1, body });
    guest.handle(Input::Receive { from: 9, version: 1, packet });
    let asked = |guest: &Guest| {
        let number = |request: &ToRelay| match request {
            ToRelay::Keeper(ToKeeper::Confirm { number }) => Some(*number),
            _ => None,
        };
        guest.requests.iter().filter_map(number).collect::<Vec<_>>()
    };
    for number in asked(&guest) {
        let end = Position::new(9, 1);
        guest.hear(FromRelay::Keeper(ToGuest::Confirmed { number, end }));
    }
    // The copy that is restored goes up to the end of what the guest has.
    guest.handle(Input::Connected(false));
    guest.connect();
    guest.requests.clear();
    guest.sent.clear();
    guest.begin(2, false);
    guest.append((0..10).map(|_| action(1, "")));
    assert_eq!(guest.outcomes(), []);
    assert_eq!(guest.sent.iter().find_map(performs), Some((2, session)), "the next judge is asked");
    guest.confirm_all();
    assert_eq!(guest.outcomes().len(), 1, "the read was asked for again");
    assert!(guest.client.is_current(), "and so was the node's own");
}

#[test]
fn reads_are_asked_for_again_when_another_node_goes_on_in_a_restored_room() {
    let mut guest = Guest::new(1);
    guest.read(8);
    let asks = |it: &&ToRelay| matches!(it, ToRelay::Keeper(ToKeeper::Confirm { .. }));
    assert_eq!(guest.requests.iter().filter(asks).count(), 2, "the node's own read, and this one");
    // The relay has welcomed the guest anew: that is what a host does then.
    guest.node = Node::new(store::Config::default(), Rc::new(0), Durability::Volatile, 2);
    guest.client.leave_node();
    guest.client.forget_session(true);
    guest.handle(Input::Join { id: ME, saved: Saved::default() });
    guest.requests.clear();
    guest.hear(FromRelay::Welcome { guest: ME, connection: MINE, may_write: true, anew: true });
    guest.begin(1, false);
    guest.append(founded());
    guest.confirm_all();
    assert_eq!(guest.outcomes(), [(8, "settled".into())]);
    assert!(guest.client.is_current());
}

#[test]
fn a_guest_that_suspects_its_state_asks_for_a_check_even_if_it_knows_of_an_open_one() {
    let mut guest = Guest::new(1);
    guest.machine.fail = "reduce";
    guest.begin(1, false);
    guest.append(founded());
    let action = Command::Action {
        version: 1,
        session: 3,
        seq: 1,
        ack: 1,
        verdicts: vec![],
        action: "bad".into(),
    };
    // The judge may have begun with a snapshot that was made at this check.
    guest.append([encode(&action), encode(&Command::Check { version: 1 })]);
    guest.sent.clear();
    guest.now += 1_000;
    guest.handle(Input::Tick);
    let asks = |(to, packet): &(u64, Packet)| {
        let Packet::Store(message) = packet else { return false };
        *to == 9 && matches!(message.body, store::Body::Ask { applied: 5 })
    };
    assert!(guest.sent.iter().any(asks), "{:?}", guest.sent);
}

#[test]
fn a_guest_whose_state_is_wrong_offers_to_judge_if_nobody_else_does() {
    let mut guest = Guest::new(1);
    guest.begin(1, false);
    guest.append(founded());
    guest.append([encode(&Command::Check { version: 1 })]);
    // The hash of what the reducer made before it was edited.
    guest.append([encode(&Command::Checked { check: 4, hash: 1 })]);
    assert!(guest.node.store().is_diverged());
    guest.hear(FromRelay::Judge { epoch: 1, judge: None });
    let asks = guest.requests.iter().find_map(|it| match it {
        ToRelay::Keeper(ToKeeper::Confirm { number }) => Some(*number),
        _ => None,
    });
    let number = asks.expect("it asks how far the log goes");
    guest.requests.clear();
    guest.hear(FromRelay::Keeper(ToGuest::Confirmed { number, end: guest.end }));
    for _ in 0..10 {
        guest.now += 300;
        guest.handle(Input::Tick);
    }
    let offers = |it: &ToRelay| matches!(it, ToRelay::Keeper(ToKeeper::Fitness(Some(fitness))) if !fitness.sound);
    assert!(guest.requests.iter().any(offers), "{:?}", guest.requests);
    guest.begin(2, true);
    guest.handle(Input::Tick);
    assert!(!guest.node.store().is_diverged());
}

#[test]
fn only_a_guest_that_can_reach_the_judge_waits_for_a_slow_state() {
    for may_write in [true, false] {
        let mut guest = Guest::new(1);
        guest.hear(FromRelay::Welcome { guest: ME, connection: MINE, may_write, anew: false });
        guest.begin(1, false);
        guest.append(founded());
        guest.append([encode(&Command::Check { version: 1 })]);
        guest.append([encode(&Command::Checked { check: 4, hash: 1 })]);
        assert!(guest.node.store().is_diverged());
        for _ in 0..200 {
            guest.now += 100;
            guest.handle(Input::Tick);
        }
        // The relay drops a reader's requests, so the reader continues with its own state.
        assert_eq!(guest.node.store().is_diverged(), may_write);
    }
}

#[test]
fn a_guest_that_enters_again_on_its_connection_repeats_its_reads() {
    let mut guest = Guest::new(1);
    guest.read(1);
    // The judge of a log that the guest does not have makes it enter again.
    guest.hear(FromRelay::Judge { epoch: 1, judge: None });
    guest.confirm_all();
    guest.hear(FromRelay::Welcome { guest: ME, connection: MINE, may_write: true, anew: false });
    let is_read = |it: &ToRelay| matches!(it, ToRelay::Keeper(ToKeeper::Confirm { .. }));
    assert!(guest.requests.iter().any(is_read), "{:?}", guest.requests);
}
