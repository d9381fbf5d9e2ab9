//! What a guest sends to the next judge of a room at rest.

use conflux::node::{Input, Packet};
use conflux::order::NEXT_JUDGE;
use conflux::room::{Chunk, Epoch, FromRelay, Position};
use conflux::store::{self, Body, Message, Sessions};

use crate::common::room_rig::{Guest, founded};

/// A current guest of a room whose judge has left it in epoch 1, or is still there.
fn guest(is_at_rest: bool) -> Guest {
    let mut guest = Guest::new(1);
    guest.begin(1, false);
    let [found, _] = founded();
    guest.append([found]);
    guest.read(100);
    guest.confirm_all();
    guest.settled.clear();
    if is_at_rest {
        rest(&mut guest, 1);
    }
    guest
}

fn rest(guest: &mut Guest, epoch: Epoch) {
    guest.hear(FromRelay::Judge { epoch, judge: Some(NEXT_JUDGE) });
}

/// The receiver and the term of each message with performs since the last call.
fn take_performs(guest: &mut Guest) -> Vec<(u64, u64)> {
    let performs = guest.sent.drain(..).filter_map(|(to, packet)| match packet {
        Packet::Store(Message { term, body: Body::Perform { requests, .. } }) => {
            (!requests.is_empty()).then_some((to, term))
        }
        _ => None,
    });
    performs.collect()
}

/// The guest returns to a room at rest, whose snapshot has replaced what it has missed.
fn return_after_snapshot(guest: &mut Guest, epoch: Epoch) {
    guest.handle(Input::Connected(false));
    guest.connect();
    let data = store::encode_snapshot(1, &Sessions::default(), &5u64.to_le_bytes());
    let at = Position::new(50, epoch);
    guest.hear(FromRelay::Chunk(Chunk { at, number: 0, count: 1, data }));
    rest(guest, epoch);
}

#[test]
fn a_reader_sends_it_nothing() {
    let mut guest = guest(true);
    guest.read(1);
    guest.confirm_all();
    guest.now += 60_000;
    guest.handle(Input::Tick);
    assert_eq!((guest.outcomes(), guest.sent), (vec![(1, "settled".into())], Vec::new()));
}

#[test]
fn a_first_perform_leaves_at_once_and_is_not_sent_again_when_the_judge_is_there() {
    let mut guest = guest(true);
    guest.perform(1);
    assert_eq!(take_performs(&mut guest), [(NEXT_JUDGE, 0)]);
    guest.begin(7, false);
    assert_eq!(guest.sent, []);
    guest.perform(2);
    assert_eq!(take_performs(&mut guest), [(9, 7)]);
}

#[test]
fn a_new_connection_sends_it_again() {
    let mut guest = guest(true);
    guest.perform(1);
    guest.handle(Input::Connected(false));
    guest.connect();
    rest(&mut guest, 1);
    assert_eq!(take_performs(&mut guest), [(NEXT_JUDGE, 0); 2]);
}

#[test]
fn what_the_relay_has_dropped_is_sent_again_on_the_same_connection() {
    let mut guest = guest(true);
    guest.perform(1);
    assert_eq!(take_performs(&mut guest).len(), 1);
    guest.hear(FromRelay::Judge { epoch: 1, judge: None });
    guest.now += 60_000;
    guest.begin(7, false);
    // The judge answers the probe, and has not acknowledged the perform before it.
    let probe = guest.sent.iter().find_map(|(_, packet)| match packet {
        Packet::Store(Message { body: Body::Read { id }, .. }) => Some(*id),
        _ => None,
    });
    let body = Body::ReadAt { id: probe.expect("a probe"), index: guest.end.index };
    let packet = Packet::Store(Message { term: 7, body });
    guest.handle(Input::Receive { from: 9, version: 1, packet });
    assert_eq!(take_performs(&mut guest), [(9, 7)]);
}

#[test]
fn a_perform_that_an_earlier_judge_may_have_run_is_not_sent() {
    // That judge has had it directly in the same epoch, or through the relay in a later one.
    for (was_at_rest, epoch) in [(false, 1), (true, 7)] {
        let mut guest = guest(was_at_rest);
        guest.perform(1);
        assert_eq!(take_performs(&mut guest).len(), 1);
        return_after_snapshot(&mut guest, epoch);
        assert_eq!(take_performs(&mut guest), []);
        assert_eq!(guest.outcomes(), [(1, "OUTCOME_UNKNOWN".into())]);
    }
}
