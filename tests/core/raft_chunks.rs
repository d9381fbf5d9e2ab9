//! What travels in chunks, and snapshots: who is sent which, and what follows them.

use conflux::raft::{
    AppendResult, Body, Chunked, Input, Invalid, Members, Output, Position, Snapshot,
};

use crate::raft::{
    accepted, answer, append, entry, error, leader_of_three, node, propose, receive, save, to, zero,
};

fn chunk(of: Chunked, total: u64, offset: u64, data: &str) -> Body {
    Body::Chunk { of, total, offset, round: 0, data: data.into() }
}

#[test]
fn chunks_that_do_not_fit_their_item_are_refused() {
    let snapshot = |index, term| Chunked::Snapshot { last: Position::new(index, term) };
    let of = snapshot(9, 1);
    let bad = [
        (chunk(of, 2, 1, "ab"), Invalid::Chunk),
        (chunk(of, 2, u64::MAX, "ab"), Invalid::Chunk),
        (chunk(of, 5, 1, ""), Invalid::Chunk),
        (chunk(of, (1 << 30) + 1, 0, "ab"), Invalid::Chunk),
        (chunk(of, 2, 0, "ab"), Invalid::Snapshot),
        (chunk(of, 0, 0, ""), Invalid::Snapshot),
        (chunk(snapshot(0, 1), 2, 0, "ab"), Invalid::Entries),
        (chunk(snapshot(9, 0), 2, 0, "ab"), Invalid::Entries),
        (chunk(snapshot(9, 2), 2, 0, "ab"), Invalid::Entries),
        (chunk(snapshot((1 << 48) + 1, 1), 2, 0, "ab"), Invalid::Entries),
    ];
    for (body, why) in bad {
        let mut raft = node(1, 3);
        let output = receive(&mut raft, 1, 2, 1, body.clone());
        assert_eq!(error(&output), Some(why), "{body:?}");
        assert!(output.messages.is_empty());
    }
    // The largest total, the last byte and an empty item fit.
    let entry = Chunked::Entry { prev: Position::default(), at: Position::new(1, 1) };
    for body in [chunk(of, 1 << 30, 0, "ab"), chunk(of, 3, 0, "ab"), chunk(entry, 0, 0, "")] {
        let mut raft = node(1, 3);
        let output = receive(&mut raft, 1, 2, 1, body.clone());
        assert_eq!((error(&output), output.messages.len()), (None, 1), "{body:?}");
    }
}

#[test]
fn chunks_of_two_items_are_not_mixed() {
    let mut raft = node(1, 3);
    let of = |index| Chunked::Snapshot { last: Position::new(index, 1) };
    let have = |output: Output| match output.messages[0].message.body {
        Body::ChunkReply { offset, .. } => offset,
        ref body => panic!("{body:?}"),
    };
    assert_eq!(have(receive(&mut raft, 1, 2, 1, chunk(of(9), 6, 0, "ab"))), 2);
    assert_eq!(
        have(receive(&mut raft, 1, 2, 1, chunk(of(9), 6, 4, "ef"))),
        2,
        "a chunk is missing"
    );
    assert_eq!(
        have(receive(&mut raft, 1, 2, 1, chunk(of(9), 6, 0, "ab"))),
        2,
        "it is there already"
    );
    assert_eq!(have(receive(&mut raft, 1, 2, 1, chunk(of(9), 7, 2, "cd"))), 0, "another length");
    assert_eq!(have(receive(&mut raft, 1, 2, 1, chunk(of(9), 7, 0, "ab"))), 2);
    assert_eq!(have(receive(&mut raft, 1, 2, 1, chunk(of(8), 7, 2, "cd"))), 0, "another snapshot");
}

#[test]
fn a_chunk_of_an_entry_that_is_here_already_acknowledges_the_whole_entry() {
    let mut raft = node(1, 3);
    let entries = vec![entry(1, 1), entry(2, 1), entry(3, 1)];
    let _ = receive(&mut raft, 1, 2, 1, append(zero(), 2, entries));
    let last = Position::new(2, 1);
    let _ = raft.handle(1, Input::Compact { last, data: "state".into() });
    let of = |prev, at| Chunked::Entry { prev: Position::new(prev, prev.min(1)), at };
    // The entry is compacted; in the log; next to the end of the log; behind a gap.
    let at = Position::new(1, 1);
    let output = receive(&mut raft, 1, 2, 1, chunk(of(0, at), 9, 0, "x"));
    assert_eq!(answer(&output), AppendResult::Accepted { matched: 1 });
    let at = Position::new(3, 1);
    let output = receive(&mut raft, 1, 2, 1, chunk(of(2, at), 9, 0, "x"));
    assert_eq!(answer(&output), AppendResult::Accepted { matched: 3 });
    let of_next = of(3, Position::new(4, 1));
    let output = receive(&mut raft, 1, 2, 1, chunk(of_next, 9, 0, "x"));
    let body = &output.messages[0].message.body;
    assert_eq!(*body, Body::ChunkReply { of: of_next, offset: 1, round: 0 });
    let output = receive(&mut raft, 1, 2, 1, chunk(of(8, Position::new(9, 1)), 9, 0, "x"));
    let hint = Position::new(3, 1);
    assert_eq!(answer(&output), AppendResult::Rejected { prev: 8, hint });
}

#[test]
fn an_entry_that_fits_into_a_message_is_not_chunked() {
    for (length, whole) in [(84, true), (85, false)] {
        let (mut leader, now) = leader_of_three(|config| config.max_message_bytes = 100);
        let term = leader.term();
        let _ = receive(&mut leader, now, 2, term, accepted(1));
        let output = propose(&mut leader, now, &"x".repeat(length));
        let sent = to(&output, 2)[0];
        assert_eq!(matches!(sent, Body::Append { .. }), whole, "{length} bytes: {sent:?}");
    }
}

#[test]
fn a_chunk_that_was_never_sent_cannot_be_acknowledged() {
    let (mut leader, now) = leader_of_three(|config| config.max_message_bytes = 100);
    let term = leader.term();
    let _ = receive(&mut leader, now, 2, term, accepted(1));
    let output = propose(&mut leader, now, &"x".repeat(150));
    let Body::Chunk { of, total: 150, offset: 0, .. } = to(&output, 2)[0] else { panic!("chunks") };
    for (offset, why) in [(150, Some(Invalid::Chunk)), (u64::MAX, Some(Invalid::Chunk)), (0, None)]
    {
        let body = Body::ChunkReply { of: *of, offset, round: 0 };
        let output = receive(&mut leader, now, 2, term, body);
        assert_eq!(error(&output), why, "{offset}");
        assert!(to(&output, 2).is_empty(), "{offset}: a chunk is on its way");
    }
}

#[test]
fn an_outdated_compaction_is_ignored() {
    let members = Members::voters(1..=3);
    let last = |index| Position::new(index, 1);
    let snapshot =
        |index| Snapshot { last: last(index), members: members.clone(), data: "state".into() };
    let compact = |index| Input::Compact { last: last(index), data: "state".into() };
    let mut raft = node(1, 3);
    let entries = (1..=4).map(|index| entry(index, 1)).collect();
    let output = receive(&mut raft, 1, 2, 1, append(zero(), 3, entries));
    let _ = save(&mut raft, output);
    let output = raft.handle(1, compact(2));
    assert_eq!(output.persist.and_then(|persist| persist.snapshot), Some(snapshot(2)));
    for index in [1, 2, 4, 5] {
        let output = raft.handle(1, compact(index));
        assert!(output.persist.is_none(), "{index}");
        assert_eq!(raft.log().base().index, 2);
    }
    let output = raft.handle(1, compact(3));
    assert!(output.persist.is_some());
    assert_eq!((raft.log().base(), raft.log().last().index), (Position::new(3, 1), 4));
}

#[test]
fn a_chunk_is_sent_again_when_a_later_heartbeat_is_answered() {
    let (mut leader, now) = leader_of_three(|config| config.max_message_bytes = 100);
    let term = leader.term();
    let _ = receive(&mut leader, now, 2, term, accepted(1));
    let output = propose(&mut leader, now, &"x".repeat(150));
    assert!(matches!(to(&output, 2)[0], Body::Chunk { offset: 0, .. }));
    // Until a reply has shown how long one takes, that may be as long as an election timeout.
    // Then only the answer to a new round shows that the heartbeat was behind the chunk.
    for (later, round, chunks) in [(1, 0, 0), (299, 0, 0), (300, 0, 0), (600, 0, 0), (601, 1, 1)] {
        let _ = leader.handle(now + later, Input::Tick);
        let reply = Body::AppendReply { round, result: AppendResult::Accepted { matched: 1 } };
        let output = receive(&mut leader, now + later, 2, term, reply);
        let chunk = |body: &&&Body| matches!(body, Body::Chunk { offset: 0, .. });
        assert_eq!(to(&output, 2).iter().filter(chunk).count(), chunks, "{later} ms later");
        let probes = matches!(to(&output, 2)[..], [Body::Append { round: 1, .. }]);
        assert_eq!(probes, later == 300);
    }
}

#[test]
fn a_member_without_a_log_is_sent_the_newest_snapshot_and_at_once_what_follows() {
    let at = |index| Position::new(index, 1);
    let compact = |index| Input::Compact { last: at(index), data: "compacted".into() };
    let offer = |index| Input::Offer { last: at(index), data: "offered".into() };
    for (inputs, newest) in [
        (vec![compact(2)], Some((2, "compacted"))),
        (vec![offer(3)], Some((3, "offered"))),
        (vec![compact(2), offer(4)], Some((4, "offered"))),
        (vec![compact(3), offer(3)], Some((3, "compacted"))),
        (vec![offer(3), compact(3)], Some((3, "compacted"))),
        (vec![offer(4), compact(2)], Some((4, "offered"))),
        (vec![offer(5), offer(6)], Some((5, "offered"))),
        (vec![offer(6)], None),
    ] {
        // Member 3 has not replied yet. The last entry is not committed.
        let (mut leader, now) = leader_of_three(|_| ());
        for _ in 2..=6 {
            let _ = propose(&mut leader, now, "x");
        }
        let _ = receive(&mut leader, now, 2, 1, accepted(5));
        let what = format!("{inputs:?}");
        for input in inputs {
            let _ = leader.handle(now, input);
        }
        let output = leader.handle(now + 50, Input::Tick);
        let bodies = to(&output, 3);
        let Some((last, data)) = newest else {
            assert!(matches!(bodies[..], [Body::Append { prev, .. }] if *prev == zero()), "{what}");
            continue;
        };
        let [Body::Chunk { of, data: chunk, .. }, Body::Append { prev, commit: 5, entries, .. }] =
            bodies[..]
        else {
            panic!("{what}: {bodies:?}")
        };
        assert_eq!((*of, *prev), (Chunked::Snapshot { last: at(last) }, at(last)), "{what}");
        let members = Members::voters([1, 2, 3]);
        let snapshot = Snapshot { last: at(last), members, data: data.into() };
        assert_eq!(Snapshot::unpack(at(last), chunk.as_slice()), Some(snapshot), "{what}");
        let follow: Vec<_> = entries.iter().map(|entry| entry.at.index).collect();
        assert_eq!(follow, (last + 1..=6).collect::<Vec<_>>(), "{what}");
    }
}

#[test]
fn an_entry_that_is_larger_than_a_message_does_not_follow_a_snapshot_in_one() {
    for (length, follows) in [(784, true), (785, false)] {
        let (mut leader, now) = leader_of_three(|config| config.max_message_bytes = 800);
        let _ = receive(&mut leader, now, 2, 1, accepted(1));
        let compact = Input::Compact { last: Position::new(1, 1), data: "state".into() };
        let _ = leader.handle(now, compact);
        let _ = propose(&mut leader, now, &"x".repeat(length));
        let output = leader.handle(now + 50, Input::Tick);
        assert_eq!(to(&output, 3).len(), 1 + usize::from(follows), "{length} bytes");
    }
}
