//! Nodes with newer and older code than the state: who computes the state, and who does not.

use std::rc::Rc;

use crate::common::host_cluster::ListMachine;
use crate::common::node_cluster::Cluster;
use crate::common::raft_cluster::Disk;
use conflux::client::Outcome;
use conflux::node::{Input, Packet};
use conflux::raft::{self, NodeId, Payload, Position};
use conflux::store::{Body, CARETAKER, Fault, Request, SessionRef, session_nonce};

/// A cluster of three nodes of version 1 that has stopped, and the disks of its nodes.
fn stopped(actions: &[&str]) -> (Cluster, Vec<(NodeId, Disk)>) {
    let mut cluster = Cluster::of(3);
    actions.iter().for_each(|action| cluster.append(2, action));
    let disks = (1..=3).map(|id| (id, cluster.kill(id))).collect();
    (cluster, disks)
}

fn refuses(prefix: &str) -> ListMachine {
    ListMachine { refuses: Some(prefix.into()), ..ListMachine::default() }
}

/// What stopped a node.
fn stopped_by(cluster: &Cluster, id: NodeId) -> Vec<(&str, &str)> {
    let faults = cluster.node(id).faults.iter().filter_map(|fault| match fault {
        Fault::Stopped(failure) => Some((failure.code.as_str(), failure.message.as_str())),
        _ => None,
    });
    faults.collect()
}

#[test]
fn a_node_with_newer_code_computes_the_old_state_when_nobody_has_it() {
    let (mut cluster, disks) = stopped(&["a", "b"]);
    cluster.config.version = 2;
    disks.into_iter().for_each(|(id, disk)| cluster.start(id, disk));
    cluster.run(10_000);
    assert_eq!(cluster.state(), ["a", "b"]);
    assert_eq!(cluster.node(1).node.store().release(), Some(2));
}

#[test]
fn an_old_state_is_not_migrated_without_an_action_on_which_the_new_reducer_fails() {
    let (mut cluster, disks) = stopped(&["a", "bad", "c"]);
    cluster.config.version = 2;
    disks.into_iter().for_each(|(id, disk)| cluster.start_with(id, disk, refuses("bad")));
    cluster.run(20_000);
    for id in 1..=3 {
        assert_eq!(cluster.node(id).node.store().release(), Some(1), "nothing is appended");
        let [(code, message)] = stopped_by(&cluster, id)[..] else { panic!("it stops once") };
        assert_eq!(code, "MIGRATION_FAILED");
        assert!(message.starts_with("an older action failed"), "{message}");
    }
    // One with a release that can reduce the action makes the state of all.
    let disk = cluster.kill(2);
    cluster.start(2, disk);
    cluster.run(10_000);
    assert_eq!(cluster.state(), ["a", "bad", "c"]);
}

#[test]
fn a_node_that_runs_no_code_votes_and_stores_but_neither_reduces_nor_judges() {
    let mut cluster = Cluster::new(3);
    cluster.start(1, Disk::default());
    cluster.config.version = CARETAKER;
    cluster.start(2, Disk::default());
    cluster.start(3, Disk::default());
    cluster.run(1000);
    cluster.append(1, "a");
    for id in [2, 3] {
        let store = cluster.node(id).node.store();
        assert_eq!((store.committed(), store.release()), (&Rc::new(Vec::new()), Some(1)));
    }
    assert_eq!(cluster.node(1).state(), ["a"]);
    // One that is elected because its log is complete hands leadership over.
    cluster.frozen.insert(1);
    cluster.run(2000);
    cluster.frozen.clear();
    cluster.run(3000);
    assert_eq!(cluster.leader(), Some(1));
    cluster.append(1, "b");
    assert_eq!(cluster.node(1).state(), ["a", "b"]);
    assert_eq!(cluster.machine(2).judged + cluster.machine(3).judged, 0);
}

#[test]
fn a_node_without_a_state_of_its_own_asks_for_each_snapshot_once() {
    let mut cluster = Cluster::new(2);
    cluster.config.compact_bytes = 4000;
    cluster.start(1, Disk::default());
    cluster.config.version = CARETAKER;
    cluster.start(2, Disk::default());
    cluster.run(1000);
    let append = |cluster: &mut Cluster, times: usize| {
        (0..times).for_each(|_| cluster.append(1, &"x".repeat(400)));
    };
    append(&mut cluster, 30);
    cluster.run(1000);
    assert!(!cluster.node(1).snapshots.is_empty() && !cluster.node(2).snapshots.is_empty());
    // From now on the leader makes no more.
    cluster.machine(1).cannot_save = true;
    cluster.sent.clear();
    append(&mut cluster, 100);
    cluster.run(10_000);
    let is_fetch = |body: &Body| matches!(body, Body::Fetch { snapshot: true, .. });
    let asked = cluster.sent.iter().filter(|(from, _, body)| *from == 2 && is_fetch(body)).count();
    assert!((1..=50).contains(&asked), "it asked {asked} times");
}

#[test]
fn a_node_that_runs_no_code_gives_no_first_state() {
    let mut cluster = Cluster::new(3);
    cluster.config.version = CARETAKER;
    cluster.start(2, Disk::default());
    cluster.start(3, Disk::default());
    cluster.run(2000);
    assert!(cluster.leader().is_some());
    assert_eq!(cluster.node(2).node.store().release(), None);
    cluster.config.version = 1;
    cluster.initial.insert(1, vec!["first".into()]);
    cluster.start(1, Disk::default());
    cluster.run(5000);
    assert_eq!((cluster.leader(), cluster.node(1).state()), (Some(1), vec!["first".into()]));
}

#[test]
fn a_node_with_newer_code_does_not_abstain_at_a_check() {
    let mut cluster = Cluster::without_rest(3);
    cluster.append(2, "a");
    // Its offer to lead is lost, so the state stays at the version of the others.
    let is_offer = |body: &Body| matches!(body, Body::Offer { .. });
    cluster.loses = Box::new(
        move |_, _, packet| matches!(packet, Packet::Store(message) if is_offer(&message.body)),
    );
    cluster.config.version = 2;
    cluster.restart(3);
    cluster.run(1000);
    cluster.check();
    cluster.run(1000);
    assert_eq!(cluster.checked().len(), 1, "the two others are a majority");
    let is_hash = |body: &Body| matches!(body, Body::Hash { .. });
    let hashes = cluster.sent.iter().filter(|(from, _, body)| *from == 3 && is_hash(body)).count();
    assert_eq!(hashes, 0);
}

/// Replaces an action in the logs of these nodes, and starts them again with code of this version.
fn replace(cluster: &mut Cluster, action: &str, bytes: &str, ids: &[NodeId], version: u32) {
    let index = cluster.index_of(action);
    let disks: Vec<_> = ids.iter().map(|id| (*id, cluster.kill(*id))).collect();
    cluster.config.version = version;
    for (id, mut disk) in disks {
        let entry = disk.entries.iter_mut().find(|entry| entry.at.index == index).expect("there");
        entry.payload = Payload::Command(bytes.into());
        cluster.start(id, disk);
    }
}

/// A command that only a later release of Conflux knows, and one that none knows.
const LATER: &str = "\u{9}later";
const DAMAGED: &str = "\u{2}damaged";

#[test]
fn a_node_whose_log_has_a_command_of_a_later_release_of_conflux_is_outdated() {
    let mut cluster = Cluster::of(3);
    ["a", "b", "c"].into_iter().for_each(|action| cluster.append(1, action));
    replace(&mut cluster, "b", LATER, &[3], 1);
    let ticket = cluster.perform(3, "append", "x");
    cluster.run(5_000);
    let member = cluster.node(3);
    assert!(member.node.store().is_outdated() && !member.node.store().is_stopped());
    assert_eq!(member.faults, [Fault::Outdated { release: u32::MAX }], "and not a divergence");
    assert_eq!((member.code(ticket), member.state()), (Some("OUTDATED"), vec!["a".to_string()]));
    cluster.append(1, "d");
    assert_eq!(cluster.node(1).state(), ["a", "b", "c", "d"], "x has not run");
    let last = |id| cluster.node(id).node.raft().expect("it runs").log().last();
    assert_eq!(last(3), last(1), "it stores the log, and votes");
}

/// Node 3 is cut off and performs `b`. Meanwhile a node with newer code takes the state over, and is gone again.
fn left_behind() -> (Cluster, u64) {
    let mut cluster = Cluster::of(3);
    cluster.append(3, "a");
    cluster.cut.extend([(1, 3), (3, 1), (2, 3), (3, 2)]);
    let ticket = cluster.perform(3, "append", "b");
    let disk = cluster.kill(1);
    cluster.config.version = 2;
    cluster.start(1, disk);
    cluster.run(5_000);
    assert_eq!(cluster.node(2).node.store().release(), Some(2));
    cluster.kill(1);
    cluster.cut.clear();
    (cluster, ticket)
}

#[test]
fn a_perform_ends_that_has_reached_a_leader_with_older_code_before_its_node_knew_that_its_own_is_older()
 {
    let (mut cluster, ticket) = left_behind();
    // Node 3 knows the leader, and not yet what is in its log.
    cluster.loses = Box::new(|from, _, packet| {
        let Packet::Raft(message) = packet else { return false };
        from == 2
            && matches!(&message.body, raft::Body::Append { entries, .. } if !entries.is_empty())
    });
    cluster.run(3_000);
    let is_judge_asked = |(from, _, body): &(NodeId, NodeId, Body)| {
        *from == 3
            && matches!(body, Body::Perform { requests, .. } if requests.iter().any(|it| it.method.is_some()))
    };
    assert!(cluster.sent.iter().any(is_judge_asked));
    assert_eq!(cluster.node(3).outcome(ticket), None);
    // It stays the leader.
    cluster.loses = Box::new(
        |_, _, packet| matches!(packet, Packet::Raft(message) if matches!(message.body, raft::Body::TimeoutNow)),
    );
    cluster.run(5_000);
    assert_eq!(cluster.leader(), Some(2));
    assert_eq!(cluster.node(3).code(ticket), Some("OUTDATED"), "it has not run, and will not");
}

#[test]
fn performs_end_also_when_only_nodes_with_older_code_are_left() {
    let (mut cluster, ticket) = left_behind();
    cluster.run(5_000);
    assert!(cluster.leader().is_some());
    assert_eq!(cluster.node(3).code(ticket), Some("OUTDATED"), "it has not run, and will not");
}

/// Node 3 has version 1 and gets no entries, so it does not know that leader 1 has migrated the state.
fn unaware() -> Cluster {
    let mut cluster = Cluster::of(3);
    cluster.append(3, "a");
    cluster.loses = Box::new(|_, to, packet| {
        let Packet::Raft(message) = packet else { return false };
        to == 3
            && matches!(&message.body, raft::Body::Append { entries, .. } if !entries.is_empty())
    });
    cluster.config.version = 2;
    cluster.restart(1);
    cluster.run(5_000);
    assert_eq!((cluster.leader(), cluster.node(1).node.store().release()), (Some(1), Some(2)));
    cluster
}

/// How many messages with a method call node 3 has sent.
fn calls_sent(cluster: &Cluster) -> usize {
    let has_call = |body: &Body| match body {
        Body::Perform { requests, .. } => requests.iter().any(|it| it.method.is_some()),
        body => matches!(body, Body::Chunk { .. }),
    };
    cluster.sent.iter().filter(|(from, _, body)| *from == 3 && has_call(body)).count()
}

#[test]
fn a_leader_runs_no_method_for_an_older_version_and_accepts_its_withdrawal() {
    for size in [1, 300_000] {
        let mut cluster = unaware();
        let ticket = cluster.perform(3, "append", &"b".repeat(size));
        cluster.run(1_000);
        assert!(calls_sent(&cluster) > 0);
        assert_eq!(cluster.node(3).outcome(ticket), None);
        assert_eq!(cluster.machine(1).judged, 0);
        cluster.lose_nothing();
        cluster.run(5_000);
        assert_eq!(cluster.node(3).code(ticket), Some("OUTDATED"));
        assert_eq!(cluster.node(1).state(), ["a"]);
    }
}

#[test]
fn a_declined_perform_backs_off_and_is_not_blamed_for_lost_leaders() {
    let mut cluster = unaware();
    let ticket = cluster.perform(3, "append", "b");
    cluster.run(20_000);
    cluster.sent.clear();
    cluster.run(20_000);
    assert!((1..=5).contains(&calls_sent(&cluster)), "{} calls", calls_sent(&cluster));
    for _ in 0..10 {
        cluster.restart(1);
        cluster.run(5_000);
    }
    cluster.run(60_000);
    assert_eq!(cluster.node(3).outcome(ticket), None);
}

#[test]
fn a_perform_of_another_version_leaves_its_number_and_its_session_to_the_next_page() {
    let mut cluster = Cluster::of(3);
    cluster.config.version = 2;
    (1..=3).for_each(|id| cluster.restart(id));
    cluster.run(10_000);
    let leader = cluster.leader().expect("a leader");
    let from = leader % 3 + 1;
    let nonce = session_nonce(7, true);
    cluster.forge(from, leader, Body::Open { nonce });
    cluster.run(100);
    let id = cluster.node(leader).node.store().sessions().with_nonce(nonce).expect("open");
    let session = SessionRef { id, nonce };
    let chunk = |offset, data: &str| {
        let (method, data) = ("append".into(), data.into());
        Body::Chunk { session, ack: 1, seq: 1, method, total: 6, offset, data }
    };
    let requests = vec![Request { method: Some("append".into()), args: "old".into() }];
    let perform = Body::Perform { session, ack: 1, first: 1, requests };
    let acknowledge = Body::Perform { session, ack: 2, first: 2, requests: Vec::new() };
    for version in [1, 3] {
        cluster.config.version = version;
        for body in [chunk(0, "old"), perform.clone(), acknowledge.clone(), Body::Close { session }]
        {
            cluster.forge(from, leader, body);
        }
    }
    cluster.run(100);
    cluster.config.version = 2;
    cluster.forge(from, leader, chunk(0, "new"));
    cluster.forge(from, leader, chunk(3, "new"));
    cluster.run(100);
    assert_eq!(cluster.state(), ["newnew"]);
}

#[test]
fn a_stored_perform_resolves_if_the_snapshot_of_a_newer_version_has_it() {
    let mut cluster = Cluster::with(3, |cluster| cluster.config.compact_bytes = 2_000);
    cluster.nodes.get_mut(&3).expect("a node").client.keep();
    let perform = |cluster: &mut Cluster, action| {
        let ticket = cluster.perform(3, "append", action);
        // The journal is written before the session opens, and again before it sends.
        for _ in 0..3 {
            let client = &mut cluster.nodes.get_mut(&3).expect("a node").client;
            while let Some(record) = client.take_record() {
                client.kept(record.journal, record.number);
            }
            cluster.handle(3, Input::Tick);
            cluster.run(10);
        }
        ticket
    };
    perform(&mut cluster, "a");
    cluster.run(1_000);
    cluster.cut.extend([(1, 3), (2, 3)]);
    let committed = perform(&mut cluster, "b");
    cluster.cut.extend([(3, 1), (3, 2)]);
    let unsent = perform(&mut cluster, "c");
    cluster.config.version = 2;
    (1..=2).for_each(|id| cluster.restart(id));
    cluster.run(10_000);
    (0..20).for_each(|_| cluster.append(1, &"x".repeat(400)));
    cluster.run(5_000);
    cluster.cut.clear();
    cluster.run(10_000);
    let member = cluster.node(3);
    assert_eq!(member.state(), ["a"], "it has skipped the entry");
    assert_eq!(member.outcome(committed), Some(&Outcome::Action("b".into())));
    assert_eq!(member.code(unsent), Some("OUTDATED"));
    assert_eq!(member.client.session(), None, "the next page needs that session");
}

#[test]
fn a_read_fails_if_the_snapshot_that_it_waits_for_is_of_a_newer_version() {
    let mut cluster = Cluster::with(3, |cluster| cluster.config.compact_bytes = 2_000);
    cluster.append(3, "a");
    cluster.loses = Box::new(|_, to, packet| {
        let Packet::Raft(message) = packet else { return false };
        to == 3
            && !matches!(&message.body, raft::Body::Append { entries, .. } if entries.is_empty())
    });
    cluster.append(1, "b");
    let read = cluster.read(3);
    cluster.run(100);
    assert_eq!(cluster.node(3).outcome(read), None, "it has its index, and waits for the entry");
    cluster.cut.extend([(1, 3), (2, 3), (3, 1), (3, 2)]);
    cluster.config.version = 2;
    (1..=2).for_each(|id| cluster.restart(id));
    cluster.run(10_000);
    (0..20).for_each(|_| cluster.append(1, &"x".repeat(400)));
    cluster.run(5_000);
    cluster.cut.clear();
    cluster.lose_nothing();
    cluster.run(10_000);
    assert_eq!(cluster.node(3).state(), ["a"]);
    assert_eq!(cluster.node(3).code(read), Some("OUTDATED"));
}

#[test]
fn a_command_of_a_later_release_counts_only_once_it_is_committed() {
    let mut cluster = Cluster::of(3);
    cluster.append(3, "a");
    let raft = |cluster: &Cluster, id| cluster.node(id).node.raft().expect("it runs").log().last();
    // Only this node gets the entry, from a leader that is replaced before it is committed.
    let (prev, term) = (raft(&cluster, 3), cluster.term(1));
    cluster.cut.extend([(1, 3), (3, 1), (2, 3), (3, 2)]);
    let entries = vec![raft::Entry {
        at: Position::new(prev.index + 1, prev.term),
        payload: Payload::Command(LATER.into()),
    }];
    let wants = raft::Wants::Reply;
    let body = raft::Body::Append { prev, commit: prev.index, round: 0, entries, wants };
    let packet = Packet::Raft(raft::Message { term, body });
    cluster.handle(3, Input::Receive { from: 1, version: 1, packet });
    cluster.handle(1, Input::Transfer(Some(2)));
    cluster.run(1_000);
    assert_eq!((cluster.leader(), raft(&cluster, 3).index), (Some(2), prev.index + 1));
    let ticket = cluster.perform(3, "append", "b");
    assert!(!cluster.node(3).node.store().is_outdated() && cluster.node(3).faults.is_empty());
    cluster.cut.clear();
    cluster.run(3_000);
    assert!(matches!(cluster.node(3).outcome(ticket), Some(Outcome::Action(_))));
    assert_eq!(cluster.state(), ["a", "b"]);
}

#[test]
fn a_node_with_newer_code_and_a_damaged_log_gets_the_state_of_the_others_and_migrates_it() {
    let mut cluster = Cluster::of(3);
    ["a", "b", "c"].into_iter().for_each(|action| cluster.append(1, action));
    replace(&mut cluster, "b", DAMAGED, &[3], 2);
    let ticket = cluster.perform(3, "append", "x");
    cluster.run(10_000);
    assert_eq!(cluster.node(3).node.store().release(), Some(2));
    assert_eq!(cluster.node(3).state(), ["a", "b", "c", "x"]);
    assert!(matches!(cluster.node(3).outcome(ticket), Some(Outcome::Action(_))));
}

#[test]
fn newer_code_on_nothing_but_damaged_logs_says_that_it_cannot_migrate() {
    for size in [1, 3] {
        let mut cluster = Cluster::of(size);
        ["a", "b", "c"].into_iter().for_each(|action| cluster.append(1, action));
        let ids: Vec<_> = (1..=size).collect();
        replace(&mut cluster, "b", DAMAGED, &ids, 2);
        let ticket = cluster.perform(1, "append", "x");
        cluster.run(60_000);
        for id in ids {
            let [(code, _)] = stopped_by(&cluster, id)[..] else { panic!("node {id} of {size}") };
            assert_eq!(code, "MIGRATION_FAILED");
        }
        assert_eq!(cluster.node(1).code(ticket), Some("MIGRATION_FAILED"));
    }
}
