//! Learners that follow in memory: what they acknowledge, and when they write.

use conflux::raft::{
    AppendResult, Body, Config, Entry, HardState, Index, Input, Keeps, Member, Members, Message,
    NodeId, Output, Payload, Persist, Position, Raft, Saved, Wants,
};

/// Nodes 1 to 4, of which the first so many vote.
fn members(voters: u64) -> Members {
    let member = |id| (id, Member { voter: id <= voters, name: String::new() });
    Members::new((1..=4).map(member))
}

fn entry(index: Index, payload: Payload) -> Entry {
    Entry { at: Position::new(index, 1), payload }
}

fn command(index: Index) -> Entry {
    entry(index, Payload::Command("x".into()))
}

fn config() -> Config {
    Config { keeps: Keeps::Relied, ..Config::new(4, Members::default()) }
}

fn receive(raft: &mut Raft, from: NodeId, body: Body) -> Output {
    raft.handle(1, Input::Receive { from, message: Message { term: 1, body } })
}

/// The leader sends entries behind `prev`, and says what is committed.
fn append(raft: &mut Raft, prev: Index, commit: Index, entries: Vec<Entry>) -> Output {
    let prev = Position::new(prev, prev.min(1));
    receive(raft, 1, Body::Append { prev, commit, round: 0, entries, wants: Wants::Reply })
}

/// What a node acknowledges, and the write for which that waits.
fn acknowledged(output: &Output) -> (Index, u64) {
    let [message] = output.messages.as_slice() else { panic!("one reply: {output:?}") };
    match message.message.body {
        Body::AppendReply { result: AppendResult::Accepted { matched }, .. } => {
            (matched, message.after)
        }
        _ => panic!("an acknowledgement: {message:?}"),
    }
}

/// Node 4 as a learner that has followed up to index 3, and index 2 is committed.
fn learner() -> Raft {
    let mut raft = Raft::new(config(), Saved::default(), 0, 4);
    let first = vec![entry(1, Payload::Members(members(3))), command(2), command(3)];
    let output = append(&mut raft, 0, 2, first);
    assert!(output.persist.is_none() && raft.commit_index() == 2);
    assert_eq!(acknowledged(&output), (2, 0), "a learner acknowledges only what is committed");
    raft
}

/// Whether this write has all of a log that ends here.
fn has_all(persist: &Persist, last: Index) -> bool {
    let entries: Vec<_> = persist.entries.iter().map(|entry| entry.at.index).collect();
    persist.reset && persist.hard.is_some() && entries == (1..=last).collect::<Vec<_>>()
}

#[test]
fn a_learner_that_becomes_a_voter_says_nothing_before_it_has_written_everything() {
    let mut raft = learner();
    // The leader commits 4 with this node's help, and the node has none of it on disk.
    let output = append(&mut raft, 3, 4, vec![entry(4, Payload::Members(members(4)))]);
    let persist = output.persist.as_ref().expect("a write");
    assert!(has_all(persist, 4), "{persist:?}");
    assert_eq!(acknowledged(&output), (4, persist.seq));
    assert_eq!(raft.commit_index(), 2, "the rest is not committed before it is durable here");
    let _ = raft.handle(1, Input::Persisted(persist.seq));
    assert_eq!(raft.commit_index(), 4);
    let output = append(&mut raft, 4, 4, vec![command(5)]);
    let persist = output.persist.expect("a write");
    assert_eq!(
        (persist.reset, persist.entries),
        (false, vec![command(5)]),
        "and then as any voter"
    );
}

#[test]
fn a_learner_writes_its_vote() {
    let mut raft = learner();
    let output = receive(
        &mut raft,
        1,
        Body::Append {
            prev: Position::new(3, 1),
            commit: 3,
            round: 5,
            entries: Vec::new(),
            wants: Wants::Reply,
        },
    );
    assert!(output.persist.is_none(), "nobody counts a learner for a round");
    let vote = Body::Vote { last: Position::new(9, 1), transfer: true };
    let message = Message { term: 2, body: vote };
    let output = raft.handle(1, Input::Receive { from: 2, message });
    let persist = output.persist.expect("a write");
    assert_eq!(persist.hard, Some(HardState { term: 2, vote: Some(2) }));
    assert!(persist.entries.is_empty() && !persist.reset);
    assert!(output.messages.iter().all(|message| message.after == persist.seq));
}

#[test]
fn a_voter_that_becomes_a_learner_keeps_what_it_has_written_and_writes_no_more() {
    let entries = vec![entry(1, Payload::Members(members(4)))];
    let saved = Saved { hard: HardState { term: 1, vote: None }, snapshot: None, entries };
    let mut raft = Raft::new(config(), saved, 0, 4);
    let output = append(&mut raft, 1, 1, vec![entry(2, Payload::Members(members(3)))]);
    let persist = output.persist.expect("a write, because it may still vote");
    let _ = raft.handle(1, Input::Persisted(persist.seq));
    let output = append(&mut raft, 2, 3, vec![command(3)]);
    let persist = output.persist.expect("what shows that it is no voter any more");
    assert_eq!((persist.reset, persist.entries), (false, vec![command(3)]));
    assert!(append(&mut raft, 3, 4, vec![command(4)]).persist.is_none());
    // It becomes a voter again, and what it had written once does not count.
    let output = append(&mut raft, 4, 5, vec![entry(5, Payload::Members(members(4)))]);
    assert!(has_all(&output.persist.expect("a write"), 5));
    assert_eq!(raft.commit_index(), 4);
}

#[test]
fn a_learner_deletes_what_it_has_written_once_there_are_enough_voters() {
    let mut raft = Raft::new(config(), Saved::default(), 0, 4);
    let output = append(&mut raft, 0, 1, vec![entry(1, Payload::Members(members(2)))]);
    let persist = output.persist.expect("a write, because a third voter is wanted");
    assert_eq!(acknowledged(&append(&mut raft, 1, 1, Vec::new())), (1, persist.seq));
    let output = append(&mut raft, 1, 2, vec![entry(2, Payload::Members(members(3)))]);
    let persist = output.persist.expect("a write");
    assert!(persist.reset && persist.entries.is_empty() && persist.snapshot.is_none());
}

#[test]
fn a_learner_that_has_forgotten_everything_is_sent_everything() {
    let mut leader = Raft::new(Config::new(1, members(1)), Saved::default(), 0, 1);
    let persist = leader.handle(600, Input::Tick).persist.expect("its vote");
    let persist =
        leader.handle(600, Input::Persisted(persist.seq)).persist.expect("its first entry");
    let _ = leader.handle(600, Input::Persisted(persist.seq));
    let mut reply = |now, result| {
        let body = Body::AppendReply { round: 0, result };
        let message = Message { term: 1, body };
        let output = leader.handle(now, Input::Receive { from: 4, message });
        let bodies = output.messages.into_iter().filter(|message| message.to == 4);
        bodies.map(|message| message.message.body).collect::<Vec<_>>()
    };
    let _ = reply(600, AppendResult::Accepted { matched: 1 });
    let sent = reply(700, AppendResult::Rejected { prev: 1, hint: Position::default() });
    let [Body::Append { prev, entries, .. }] = sent.as_slice() else { panic!("{sent:?}") };
    assert_eq!((*prev, entries.len()), (Position::default(), 1));
}

#[test]
fn a_learner_without_a_leader_backs_off_until_it_hears_one() {
    let config =
        Config { quiesce_interval: Some(10_000), election_timeout: (400, 400), ..config() };
    let mut raft = Raft::new(config, Saved::default(), 0, 4);
    let _ = append(&mut raft, 0, 1, vec![entry(1, Payload::Members(members(3)))]);
    for _ in 0..2 {
        let pauses = [(); 8].map(|()| {
            let now = raft.deadline();
            assert_eq!(raft.handle(now, Input::Tick).messages.len(), 3, "a PreVote for each voter");
            raft.deadline() - now
        });
        assert_eq!(pauses, [400, 400, 400, 400, 800, 1_600, 3_200, 3_200]);
        let _ = append(&mut raft, 1, 1, Vec::new());
    }
}
