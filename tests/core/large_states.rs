//! States that are large, and reducers that take long: saving, compacting, and actions that wait.

use std::cell::RefCell;
use std::rc::Rc;

use crate::common::node_cluster::Cluster;
use conflux::client::Perform;
use conflux::node::{Input, Packet};
use conflux::raft::Body;
use conflux::store::Call;

#[test]
fn the_first_actions_of_a_burst_leave_before_the_last_are_judged() {
    for (takes, appends) in [(0, vec![10]), (2, vec![4, 6]), (9, vec![2, 7, 1])] {
        let mut cluster = Cluster::of(3);
        cluster.append(1, "x");
        let sent: Rc<RefCell<Vec<usize>>> = Rc::default();
        let log = sent.clone();
        cluster.loses = Box::new(move |_, to, packet| {
            if let Packet::Raft(message) = packet
                && let Body::Append { entries, .. } = &message.body
                && to == 2
                && !entries.is_empty()
            {
                log.borrow_mut().push(entries.len());
            }
            false
        });
        cluster.reducing_takes = takes;
        let perform = |ticket| {
            let (method, args) = ("append".into(), "x".into());
            Perform { ticket, method, args, timeout: None, optimistic: false }
        };
        cluster.perform_all(1, (1_000..1_010).map(perform));
        assert_eq!(*sent.borrow(), appends);
    }
}

#[test]
fn the_larger_the_state_the_fewer_actions_wait_for_their_commit() {
    for (max_tail_bytes, waiting) in [(100, 8), (3_000, 9), (1 << 20, 100)] {
        let mut cluster =
            Cluster::with(3, |cluster| cluster.config.max_tail_bytes = max_tail_bytes);
        cluster.append(1, &"x".repeat(150));
        cluster.check();
        cluster.run(100);
        // Nobody answers the leader, so nothing is committed.
        cluster.cut.extend([(2, 1), (3, 1)]);
        for _ in 0..100 {
            cluster.perform(1, "append", "y");
        }
        let raft = cluster.node(1).node.raft().expect("started");
        assert_eq!(raft.log().last().index - raft.commit_index(), waiting);
        cluster.cut.clear();
        cluster.run(3_000);
        assert_eq!(cluster.state().len(), 101, "none is lost");
    }
}

#[test]
fn a_leader_keeps_the_entries_that_a_live_follower_lacks() {
    let text = "x".repeat(200);
    // The follower comes back at once, after more log than a snapshot is worth, or not at all.
    for (actions, silence) in [(0_usize, 0_u64), (20, 0), (0, 5_000)] {
        let mut cluster = Cluster::with(3, |cluster| cluster.config.compact_bytes = 2_000);
        cluster.cut.extend([(1, 3), (3, 1)]);
        let mut appended = 0;
        while cluster.checked().is_empty() {
            cluster.append(2, &text);
            appended += 1;
        }
        let base = |cluster: &Cluster| cluster.node(1).node.raft().expect("started").log().base();
        assert_eq!(base(&cluster).index, 0, "node 3 lacks entries");
        assert!(!cluster.node(2).snapshots.is_empty(), "nobody asks a follower");
        for _ in 0..actions {
            cluster.append(2, &text);
        }
        cluster.run(silence);
        assert_eq!(base(&cluster).index > 0, actions > 0 || silence > 0);
        cluster.cut.clear();
        cluster.run(1_000);
        assert!(base(&cluster).index > 0, "node 3 has them");
        assert_eq!(cluster.state().len(), appended + actions);
    }
}

#[test]
fn two_nodes_save_a_large_state_before_the_third_and_all_save_a_small_one_at_once() {
    for takes in [8, 30] {
        let mut cluster = Cluster::of(3);
        cluster.append(2, "x");
        cluster.saving_takes = takes;
        // At the first check nobody knows how long it takes.
        for _ in 0..2 {
            cluster.saves.clear();
            cluster.check();
            cluster.run(1000);
        }
        // Whatever a node does takes time on the one clock of all of them.
        let begins: Vec<_> = cluster.saves.iter().map(|(at, id)| (at - takes, *id)).collect();
        let span = begins[2].0 - begins[0].0;
        match takes {
            8 => assert!(span <= 2 * takes, "{begins:?}"),
            _ => {
                assert_eq!(begins[2].1, 3);
                assert!(begins[1].0 - begins[0].0 == takes && span >= 2 * takes, "{begins:?}");
            }
        }
        assert_eq!(cluster.checked(), cluster.checks());
    }
}

#[test]
fn a_node_that_once_stood_still_while_it_saved_its_state_does_not_wait_as_long_again() {
    let mut cluster = Cluster::of(3);
    cluster.append(2, "before");
    cluster.saving_takes = 60_000;
    cluster.check();
    cluster.run(5_000);
    cluster.saving_takes = 0;
    cluster.saves.clear();
    let checks = cluster.checks().len();
    cluster.append(2, "x");
    while cluster.checks().len() == checks {
        assert!(cluster.now < 500_000, "the next check");
        cluster.run(1_000);
    }
    cluster.run(2_100);
    assert!(cluster.saves.iter().any(|(_, id)| *id == 3), "its turn: {:?}", cluster.saves);
}

#[test]
fn a_node_that_saves_its_state_last_learns_the_right_hash_before() {
    let mut cluster = Cluster::of(3);
    cluster.append(2, "before");
    cluster.saving_takes = 50;
    cluster.check();
    cluster.run(1000);
    // Node 3 computes something else, and saves its state when the others have agreed.
    cluster.machine(3).alters = Some("odd".into());
    cluster.append(2, "odd");
    cluster.machine(3).alters = None;
    cluster.saves.clear();
    cluster.check();
    let saved = |cluster: &Cluster| cluster.saves.iter().any(|(_, id)| *id == 3);
    while cluster.checked().len() < 2 {
        assert!(!saved(&cluster), "it is not its turn");
        cluster.run(1);
    }
    cluster.run(1000);
    assert!(saved(&cluster));
    assert_eq!(cluster.node(3).diverged().len(), 1);
    assert_eq!(cluster.state(), ["before", "odd"]);
}

#[test]
fn a_follower_acknowledges_an_entry_before_it_reduces_it() {
    let mut cluster = Cluster::of(3);
    let packets: Rc<RefCell<Vec<Packet>>> = Rc::default();
    let log = packets.clone();
    cluster.append(1, "before");
    cluster.run(100);
    cluster.loses = Box::new(move |_, to, packet| {
        log.borrow_mut().extend((to == 2).then(|| packet.clone()));
        true
    });
    cluster.perform(1, "append", "x");
    let now = cluster.now;
    let follower = cluster.nodes.get_mut(&2).expect("it runs");
    let packet = packets.borrow_mut().remove(0);
    let output = follower.node.handle(now, Input::Receive { from: 1, version: 1, packet }, None);
    assert!(output.call.is_none() && output.send.is_empty(), "{output:?}");
    let output = follower.node.handle(now, Input::Persisted(output.persist[0].seq), None);
    assert!(matches!(output.send[..], [(1, Packet::Raft(_))]));
    assert!(matches!(output.call, Some(Call::Reduce { .. })));
}

#[test]
fn a_new_tab_waits_for_one_check_if_the_log_is_slow_to_replay() {
    for (reducing, is_cut_off, waits) in [(90, false, 0), (400, false, 100), (400, true, 2_000)] {
        let mut cluster = Cluster::with(3, |cluster| cluster.saving_takes = 60);
        cluster.append(1, "x");
        cluster.check();
        cluster.run(1_000);
        let (checks, begins) = (cluster.checks().len(), cluster.now);
        // Without hashes no check is decided.
        cluster.loses =
            Box::new(move |_, _, packet| is_cut_off && matches!(packet, Packet::Store(_)));
        cluster.nodes.get_mut(&1).expect("it runs").node.store_mut().note_reducing(reducing);
        cluster.saving_takes = 0;
        while cluster.nodes.get_mut(&1).expect("it runs").node.store_mut().delays_join(cluster.now)
        {
            cluster.handle(1, Input::Tick);
            cluster.run(100);
        }
        assert_eq!(cluster.now - begins, waits);
        let store = cluster.nodes.get_mut(&1).expect("it runs").node.store_mut();
        assert!(!store.delays_join(cluster.now), "a second tab");
        assert_eq!(cluster.checks().len() - checks, usize::from(waits > 0));
    }
}
