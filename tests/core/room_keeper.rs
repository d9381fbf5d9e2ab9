//! A room's keeper: the effects of single calls.

use conflux::raft::Blob;
use conflux::room::{
    ConnectionId, Content, Fitness, Keeper, Outcome, Output, Position, Record, Stored, ToGuest,
    ToKeeper,
};

const VISIBLE: ToKeeper = fit(1, true);
const HIDDEN: ToKeeper = fit(1, false);

const fn fit(version: u32, visible: bool) -> ToKeeper {
    ToKeeper::Fitness(Some(Fitness { sound: true, version, visible }))
}

fn begins(output: &Output) -> Option<ConnectionId> {
    match &output.append {
        Some((_, Record { content: Content::Begin { connection, .. }, .. })) => Some(*connection),
        _ => None,
    }
}

/// The log takes what the keeper appends.
fn take(keeper: &mut Keeper, now: u64, output: &Output) -> Output {
    let (prev, record) = output.append.as_ref().expect("an append");
    keeper.handle_appended(now, Outcome::Appended(record.end_behind(*prev)))
}

/// The keeper of a new room with connections 1, 2 and so on, the first of which judges. The guest
/// of connection 1 is guest 10.
fn judged(guests: u64) -> Keeper {
    let mut keeper = Keeper::new(Position::default(), 0, 1);
    for connection in 1..=guests {
        assert_eq!(keeper.handle_connect(connection, connection, 10 * connection, true), quiet());
    }
    let output = keeper.handle_message(10, 1, VISIBLE);
    assert_eq!(begins(&output), Some(1));
    for connection in 2..=guests {
        assert_eq!(keeper.handle_message(10, connection, VISIBLE), quiet());
    }
    let _ = take(&mut keeper, 11, &output);
    assert_eq!(keeper.judge(), Some(1));
    keeper
}

fn quiet() -> Output {
    Output::default()
}

fn blobs(texts: &[&str]) -> Vec<Blob> {
    texts.iter().map(|text| Blob::from(*text)).collect()
}

fn propose(prev: Position, texts: &[&str]) -> ToKeeper {
    ToKeeper::Propose { prev, entries: blobs(texts) }
}

fn behind(prev: Position, count: u64) -> Position {
    Position::new(prev.index + count, prev.epoch)
}

#[test]
fn the_first_guest_that_can_judge_is_appointed_by_a_record_that_all_receive() {
    let mut keeper = Keeper::new(Position::new(7, 5), 0, 1);
    assert_eq!(keeper.handle_connect(0, 1, 10, false), quiet());
    assert_eq!(keeper.handle_connect(0, 2, 20, true), quiet());
    assert_eq!(keeper.handle_message(1, 1, VISIBLE), quiet(), "its token forbids it");
    let output = keeper.handle_message(1, 2, HIDDEN);
    let (prev, record) = output.append.clone().expect("an append");
    assert_eq!(prev, Position::new(7, 5));
    assert_eq!(record.content, Content::Begin { judge: 20, connection: 2 });
    assert!(record.epoch > 5);
    assert_eq!(keeper.judge(), None, "not before the record is durable");
    let end = Position::new(8, record.epoch);
    let records = vec![Stored { end, record }];
    assert_eq!(take(&mut keeper, 2, &output), Output { records, ..quiet() });
    assert_eq!((keeper.judge(), keeper.end()), (Some(2), end));
}

#[test]
fn proposals_gather_while_an_append_is_under_way() {
    let mut keeper = judged(1);
    let end = keeper.end();
    let first = keeper.handle_message(20, 1, propose(end, &["a"]));
    let (prev, record) = first.append.clone().expect("an append");
    assert_eq!((prev, record.epoch), (end, end.epoch));
    assert_eq!(record.content, Content::Entries(blobs(&["a"])));
    assert_eq!(keeper.handle_message(20, 1, propose(behind(end, 1), &["b", "c"])), quiet());
    assert_eq!(keeper.handle_message(20, 1, propose(behind(end, 3), &["d"])), quiet());
    let second = take(&mut keeper, 21, &first);
    let stored = Stored { end: behind(end, 1), record };
    assert_eq!(second.records, [stored]);
    let (prev, record) = second.append.clone().expect("an append");
    assert_eq!(prev, behind(end, 1));
    assert_eq!(record.content, Content::Entries(blobs(&["b", "c", "d"])));
    assert_eq!(take(&mut keeper, 22, &second).append, None);
}

#[test]
fn when_a_proposal_was_lost_the_judge_begins_a_new_epoch() {
    let mut keeper = judged(1);
    let end = keeper.end();
    let first = keeper.handle_message(20, 1, propose(end, &["a"]));
    for lost in 2..4 {
        assert_eq!(keeper.handle_message(20, 1, propose(behind(end, lost), &["gap"])), quiet());
    }
    let second = take(&mut keeper, 21, &first);
    assert_eq!(begins(&second), Some(1));
    let _ = take(&mut keeper, 22, &second);
    assert_eq!((keeper.judge(), keeper.end().index), (Some(1), end.index + 2));
    assert_eq!(keeper.handle_message(23, 1, propose(behind(end, 4), &["late"])), quiet());
}

#[test]
fn only_the_judge_proposes() {
    let mut keeper = judged(2);
    let end = keeper.end();
    assert_eq!(keeper.handle_message(20, 2, propose(end, &["a"])), quiet());
    assert_eq!(keeper.handle_message(20, 3, propose(end, &["a"])), quiet(), "nobody is there");
}

#[test]
fn a_record_whose_fate_is_unknown_is_appended_again_as_it_was() {
    let mut keeper = judged(1);
    let end = keeper.end();
    let output = keeper.handle_message(20, 1, propose(end, &["a"]));
    assert_eq!(keeper.handle_appended(30, Outcome::Unknown), quiet());
    assert_eq!(keeper.handle_message(31, 1, propose(behind(end, 1), &["b"])), quiet());
    assert_eq!(keeper.deadline(), Some(130));
    assert_eq!(keeper.handle_tick(130), output);
    assert_eq!(begins(&take(&mut keeper, 131, &output)), None);
}

#[test]
fn a_keeper_that_meets_what_another_one_has_appended_is_over() {
    let over = Output { is_over: true, ..quiet() };
    let mut keeper = judged(2);
    let end = keeper.end();
    let _ = keeper.handle_message(20, 1, propose(end, &["a"]));
    let _ = keeper.handle_message(20, 1, propose(behind(end, 1), &["b"]));
    let other = Position::new(end.index + 1, end.epoch + 1);
    assert_eq!(keeper.handle_appended(21, Outcome::Conflict(other)), over);
    assert_eq!((keeper.judge(), keeper.deadline()), (None, None));
    // A guest that reads finds it out, too, and is told nothing that may be old.
    for (index, epoch, expected) in [(0, 0, None), (1, 0, Some(&over)), (0, 1, Some(&over))] {
        let mut keeper = judged(1);
        let end = keeper.end();
        let _ = keeper.handle_message(20, 1, ToKeeper::Confirm { number: 1 });
        let at = Position::new(end.index + index, end.epoch + epoch);
        let output = keeper.handle_end(21, at);
        assert_eq!(Some(&output).filter(|output| output.is_over), expected, "{at:?}");
    }
}

#[test]
fn a_keeper_whose_log_is_shorter_than_before_is_over() {
    let mut keeper = judged(1);
    let output = keeper.handle_position(Position::default());
    assert!(output.ask_end && !output.is_over, "a guest may have read long ago");
    assert!(keeper.handle_end(21, Position::default()).is_over);
}

#[test]
fn an_answer_of_the_log_from_before_the_last_append_does_not_end_a_keeper() {
    let mut keeper = judged(1);
    let end = keeper.end();
    let _ = keeper.handle_message(20, 1, ToKeeper::Confirm { number: 1 });
    let output = keeper.handle_message(20, 1, propose(end, &["a"]));
    let _ = take(&mut keeper, 21, &output);
    assert!(!keeper.handle_end(22, end).is_over);
}

#[test]
fn a_judge_that_disconnects_is_replaced_at_once_behind_what_it_had_proposed() {
    let mut keeper = judged(3);
    let end = keeper.end();
    let first = keeper.handle_message(20, 1, propose(end, &["a"]));
    let _ = keeper.handle_message(20, 1, propose(behind(end, 1), &["b"]));
    assert_eq!(keeper.handle_disconnect(21, 1), quiet());
    let second = take(&mut keeper, 22, &first);
    let (_, record) = second.append.clone().expect("an append");
    assert_eq!((record.epoch, record.content), (end.epoch, Content::Entries(blobs(&["b"]))));
    let third = take(&mut keeper, 23, &second);
    assert_eq!(begins(&third), Some(2), "it has been connected for longest");
    // This one, too, goes before it is appointed.
    assert_eq!(keeper.handle_disconnect(24, 2), quiet());
    assert_eq!(begins(&take(&mut keeper, 25, &third)), Some(3));
}

#[test]
fn a_visible_guest_replaces_a_hidden_judge_and_not_the_other_way_round() {
    let mut keeper = judged(3);
    assert_eq!(keeper.handle_message(20, 2, HIDDEN), quiet());
    let output = keeper.handle_message(21, 1, HIDDEN);
    assert_eq!(begins(&output), Some(3));
    let _ = take(&mut keeper, 22, &output);
    assert_eq!(keeper.handle_message(23, 1, VISIBLE), quiet(), "the judge is good enough");
    let unfit = ToKeeper::Fitness(None);
    assert_eq!(begins(&keeper.handle_message(24, 3, unfit)), Some(1));
}

#[test]
fn a_silent_judge_is_asked_and_then_replaced_if_somebody_else_can_judge() {
    let mut keeper = judged(1);
    assert_eq!(keeper.deadline(), None, "nobody could replace it");
    let _ = keeper.handle_connect(100, 2, 20, true);
    let _ = keeper.handle_message(100, 2, VISIBLE);
    assert_eq!(keeper.deadline(), Some(2_010));
    let ping = Output { messages: vec![(1, ToGuest::Ping)], ..quiet() };
    assert_eq!(keeper.handle_tick(2_010), ping);
    assert_eq!(keeper.handle_message(2_020, 1, ToKeeper::Pong), quiet());
    assert_eq!(keeper.deadline(), Some(4_020));
    assert_eq!((keeper.handle_tick(4_020), keeper.handle_tick(7_019)), (ping, quiet()));
    let output = keeper.handle_tick(7_020);
    assert_eq!(begins(&output), Some(2));
    let _ = take(&mut keeper, 7_021, &output);
    // It does not judge again before it has said something.
    assert_eq!(keeper.handle_disconnect(7_022, 2), quiet());
    assert_eq!(begins(&keeper.handle_message(7_023, 1, ToKeeper::Pong)), Some(1));
}

#[test]
fn a_judge_is_confirmed_once_all_that_it_had_proposed_is_durable() {
    let mut keeper = judged(2);
    let end = keeper.end();
    let ask = |number| ToKeeper::Confirm { number };
    let first = keeper.handle_message(20, 1, propose(end, &["a"]));
    let _ = keeper.handle_message(20, 1, propose(behind(end, 1), &["b"]));
    assert_eq!(keeper.handle_message(20, 1, ask(1)), quiet());
    assert!(keeper.handle_message(20, 2, ask(2)).ask_end, "it proposed nothing");
    let second = take(&mut keeper, 21, &first);
    let confirmed = |number, end| ToGuest::Confirmed { number, end };
    assert_eq!(keeper.handle_end(21, behind(end, 1)).messages, [(2, confirmed(2, behind(end, 1)))]);
    assert!(take(&mut keeper, 22, &second).ask_end);
    assert_eq!(keeper.handle_end(23, behind(end, 2)).messages, [(1, confirmed(1, behind(end, 2)))]);
}

#[test]
fn the_log_is_asked_for_its_end_after_the_question_came() {
    let mut keeper = judged(2);
    let end = keeper.end();
    let ask = |number| ToKeeper::Confirm { number };
    let asked = Output { ask_end: true, ..quiet() };
    assert_eq!(keeper.handle_message(20, 1, ask(1)), asked);
    // These come too late for that answer, and share the next one.
    assert_eq!(keeper.handle_message(20, 1, ask(2)), quiet());
    assert_eq!(keeper.handle_message(20, 2, ask(3)), quiet());
    let output = keeper.handle_end(21, end);
    let confirmed = |number| ToGuest::Confirmed { number, end };
    assert_eq!(output, Output { messages: vec![(1, confirmed(1))], ..asked.clone() });
    let output = keeper.handle_end(22, end);
    assert_eq!(output.messages, [(1, confirmed(2)), (2, confirmed(3))]);
    assert!(!output.ask_end);
    // An answer that nobody waits for any more does not answer later questions.
    let _ = keeper.handle_message(23, 2, ask(4));
    let _ = keeper.handle_disconnect(23, 2);
    assert_eq!(keeper.handle_message(23, 1, ask(5)), quiet());
    assert_eq!(keeper.handle_end(24, end), asked);
}

#[test]
fn the_newest_version_of_the_application_judges() {
    let mut keeper = judged(2);
    let newer = fit(2, false);
    let output = keeper.handle_message(20, 2, newer);
    assert_eq!(begins(&output), Some(2), "although its page is hidden");
    let _ = take(&mut keeper, 21, &output);
    assert_eq!(keeper.handle_message(22, 1, VISIBLE), quiet(), "the older one does not come back");
    assert_eq!(keeper.judge(), Some(2));
}

/// Whether guest 2 replaces a judge whose transfers delay each ping by `delay` ms, until `busy`.
fn is_replaced(delay: u64, busy: u64) -> bool {
    let mut keeper = judged(2);
    keeper.prefer_fast_judge();
    let mut pongs = Vec::new();
    (10..6_000).map(|step| step * 10).any(|now| {
        let mut outputs = vec![keeper.handle_tick(now)];
        if now < busy && now % 1_000 == 0 {
            outputs.push(keeper.handle_message(now, 1, ToKeeper::Alive { version: 0 }));
        }
        for (_, from) in pongs.extract_if(.., |(at, _)| *at <= now) {
            outputs.push(keeper.handle_message(now, from, ToKeeper::Pong));
        }
        for (to, _) in outputs.iter().flat_map(|output| &output.messages) {
            pongs.push((if *to == 1 && now < busy { now + delay } else { now }, *to));
        }
        outputs.iter().any(|output| begins(output) == Some(2))
    })
}

#[test]
fn a_judge_stays_during_a_transfer_but_not_if_its_connection_is_always_full() {
    assert!(!is_replaced(600, u64::MAX), "snapshots");
    assert!(!is_replaced(2_000, 30_000), "large performs");
    assert!(is_replaced(2_000, u64::MAX));
}
