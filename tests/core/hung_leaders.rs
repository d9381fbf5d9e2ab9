//! When a client gives up a perform that seems to hang one leader after the other, and when it must not.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use crate::common::node_cluster::Cluster;
use conflux::client::{Outcome, Perform};
use conflux::node::Packet;
use conflux::raft::Blob;
use conflux::store::{Body, Message, Request};

/// Silences the leaders to which node 5 sends a perform of `bad`, one for each element of `answers`,
/// from then on and until the next one is silenced. If the element is `true`, the leader's store
/// still answers. Returns the leaders that were silenced.
fn silence_leaders(cluster: &mut Cluster, answers: &'static [bool]) -> Rc<RefCell<Vec<u64>>> {
    let silenced = Rc::new(RefCell::new(Vec::new()));
    let list = Rc::clone(&silenced);
    cluster.loses = Box::new(move |from, to, packet| {
        let mut list = list.borrow_mut();
        if let Packet::Store(Message { body: Body::Perform { requests, .. }, .. }) = packet
            && from == 5
            && requests.iter().any(|request| request.args == Blob::from("bad"))
            && list.last() != Some(&to)
            && list.len() < answers.len()
        {
            list.push(to);
        }
        let Some(last) = list.last().copied() else { return false };
        match (answers[list.len() - 1], packet) {
            (true, Packet::Store(_)) => false,
            (true, Packet::Raft(_)) => last == from,
            (false, _) => last == from || last == to,
        }
    });
    silenced
}

/// Five nodes, of which node 5 has a session and does not lead.
fn with_a_client() -> Cluster {
    let mut cluster = Cluster::with(5, |cluster| {
        cluster.timeouts.insert(5, (60_000, 70_000));
    });
    cluster.append(5, "before");
    cluster.sent.clear();
    cluster
}

/// The requests that node 5 has sent: the receiver, the first number, and the arguments of each; of
/// one that must not run, `-`. Of those to the same leader only the first.
fn requests(cluster: &Cluster) -> Vec<(u64, u64, Vec<String>)> {
    let mut found: Vec<(u64, u64, Vec<String>)> = Vec::new();
    for (from, to, body) in &cluster.sent {
        if let Body::Perform { first, requests, .. } = body
            && *from == 5
            && !requests.is_empty()
            && found.last().is_none_or(|last| last.0 != *to)
        {
            let text = |request: &Request| match request.method {
                Some(_) => String::from_utf8_lossy(request.args.as_slice()).into_owned(),
                None => "-".into(),
            };
            found.push((*to, *first, requests.iter().map(text).collect()));
        }
    }
    found
}

#[test]
fn a_perform_over_which_three_leaders_fall_silent_is_given_up_and_later_ones_go_on() {
    let mut cluster = with_a_client();
    let silenced = silence_leaders(&mut cluster, &[false; 3]);
    let perform = |ticket, args: &str| {
        let (method, args) = ("append".into(), args.into());
        Perform { ticket, method, args, timeout: None, optimistic: false }
    };
    let performs = vec![perform(100, "bad"), perform(101, "first"), perform(102, "second")];
    cluster.perform_all(5, performs);
    while silenced.borrow().len() < 3 {
        cluster.run(10);
        assert!(cluster.now < 20_000);
        assert_eq!(cluster.node(5).outcome(100), None, "other leaders may judge it");
    }
    cluster.run(15_000);
    let Some(Outcome::Failed(failure)) = cluster.node(5).outcome(100) else { panic!("no outcome") };
    assert_eq!(failure.code, "OUTCOME_UNKNOWN");
    assert!(failure.message.contains("`append`"), "{}", failure.message);
    for (ticket, args) in [(101, "first"), (102, "second")] {
        assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action(args.into())));
    }
    cluster.lose_nothing();
    cluster.run(1000);
    assert_eq!(cluster.state(), ["before", "first", "second"], "it has not run");
    assert_eq!(cluster.node(5).client.waiting(), 0);
    let sent = requests(&cluster);
    let texts: Vec<_> = sent.iter().map(|(_, first, texts)| (*first, texts.join(" "))).collect();
    let texts: Vec<_> = texts.iter().map(|(first, text)| (*first, text.as_str())).collect();
    // From the second leader on it is sent alone, so that no other perform is blamed.
    assert_eq!(texts, [(2, "bad first second"), (2, "bad"), (2, "bad"), (2, "- first second")]);
    let leaders: BTreeSet<_> = sent[..3].iter().map(|(to, _, _)| *to).collect();
    assert_eq!(leaders.len(), 3);
}

#[test]
fn a_perform_over_which_two_leaders_fall_silent_is_performed_by_the_third() {
    let mut cluster = with_a_client();
    let silenced = silence_leaders(&mut cluster, &[false; 2]);
    let tickets = ["bad", "later"].map(|args| cluster.perform(5, "append", args));
    cluster.run(10_000);
    assert_eq!(silenced.borrow().len(), 2);
    for (ticket, args) in tickets.into_iter().zip(["bad", "later"]) {
        assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action(args.into())));
    }
}

#[test]
fn leaders_that_were_silent_before_they_got_a_suspect_perform_do_not_count() {
    let mut cluster = with_a_client();
    // Each leader is lost as soon as it is sent anything of a session. From the second one on that is only
    // the question whether it is there.
    let silenced = Rc::new(RefCell::new(Vec::new()));
    let list = Rc::clone(&silenced);
    cluster.loses = Box::new(move |from, to, packet| {
        let mut list = list.borrow_mut();
        let asks = matches!(packet, Packet::Store(Message { body: Body::Perform { .. }, .. }));
        if from == 5 && asks && list.last() != Some(&to) && list.len() < 5 {
            list.push(to);
        }
        list.last().is_some_and(|last| *last == from || *last == to)
    });
    let ticket = cluster.perform(5, "append", "bad");
    while silenced.borrow().len() < 5 {
        cluster.run(10);
        assert!(cluster.now < 60_000);
    }
    cluster.run(15_000);
    cluster.lose_nothing();
    cluster.run(1000);
    assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("bad".into())));
    assert_eq!(cluster.state(), ["before", "bad"]);
}

#[test]
fn leaders_that_answered_before_they_were_lost_do_not_count_as_silent() {
    let mut cluster = with_a_client();
    let silenced = silence_leaders(&mut cluster, &[true; 5]);
    let ticket = cluster.perform(5, "append", "bad");
    cluster.run(30_000);
    assert_eq!(silenced.borrow().len(), 5, "so many leaders were lost");
    assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("bad".into())));
    cluster.lose_nothing();
    cluster.run(1000);
    assert_eq!(cluster.state(), ["before", "bad"]);
}

#[test]
fn a_leader_that_was_lost_while_it_was_busy_says_so_when_performs_reach_it() {
    let mut cluster = with_a_client();
    let first = cluster.leader().expect("a leader");
    let term = cluster.term(first);
    let late = Rc::new(RefCell::new(Vec::new()));
    let list = Rc::clone(&late);
    cluster.loses = Box::new(move |from, to, packet| {
        let is_late = to == first && from == 5 && matches!(packet, Packet::Store(_));
        if is_late {
            list.borrow_mut().push(packet.clone());
        }
        from == first || to == first
    });
    cluster.perform(5, "append", "x");
    cluster.run(2000);
    assert!(cluster.term(5) > term);
    cluster.lose_nothing();
    cluster.run(1000);
    cluster.sent.clear();
    let packets = late.take();
    let performs = packets.iter().filter(|packet| {
        matches!(packet, Packet::Store(Message { body: Body::Perform { .. }, .. }))
    });
    let performs = performs.count();
    assert!(performs > 0);
    for packet in packets {
        cluster.handle(first, conflux::node::Input::Receive { from: 5, version: 1, packet });
    }
    let nothing = |(from, to, body): &&(u64, u64, Body)| {
        let has_nothing = matches!(body, Body::Received { next: 0, offset: 0, .. });
        (*from, *to) == (first, 5) && has_nothing
    };
    assert_eq!(cluster.sent.iter().filter(nothing).count(), performs);
}

#[test]
fn leaders_that_declined_a_perform_or_had_it_already_do_not_count_as_silent() {
    // As on an overloaded machine, each has stepped down before node 5 learns that. Or its log has this
    // perform and later ones from an earlier leader, and it is lost before it commits them.
    for next in [0, 10] {
        let mut cluster = with_a_client();
        let silenced = silence_leaders(&mut cluster, &[false; 3]);
        let ticket = cluster.perform(5, "append", "bad");
        while cluster.node(5).outcome(ticket).is_none() {
            cluster.run(10);
            assert!(cluster.now < 60_000);
            let leader = cluster.node(5).node.raft().expect("started").leader();
            for (from, to, body) in std::mem::take(&mut cluster.sent) {
                let is_silenced = leader == Some(to) && silenced.borrow().last() == Some(&to);
                if let Body::Perform { session, .. } = body
                    && from == 5
                    && is_silenced
                {
                    cluster.forge(to, 5, Body::Received { session, next, offset: 0 });
                }
            }
        }
        assert_eq!(silenced.borrow().len(), 3);
        assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("bad".into())), "{next}");
    }
}

#[test]
fn leaders_that_have_said_goodbye_do_not_count_as_silent() {
    let mut cluster = with_a_client();
    let silenced = silence_leaders(&mut cluster, &[false; 4]);
    let ticket = cluster.perform(5, "append", "bad");
    for gone in 0..4 {
        while silenced.borrow().len() == gone {
            cluster.run(10);
            assert!(cluster.now < 60_000);
        }
        let leader = silenced.borrow()[gone];
        cluster.handle(5, conflux::node::Input::PeerLeft(leader));
    }
    cluster.run(10_000);
    assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("bad".into())));
}

#[test]
fn a_leader_that_answers_in_between_makes_the_count_begin_anew() {
    let mut cluster = with_a_client();
    let silenced = silence_leaders(&mut cluster, &[false, false, true, false, false]);
    let ticket = cluster.perform(5, "append", "bad");
    cluster.run(30_000);
    assert_eq!(silenced.borrow().len(), 5, "so many leaders were lost");
    assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("bad".into())));
}

#[test]
fn leaders_that_are_lost_before_the_perform_was_sent_do_not_count() {
    let mut cluster = Cluster::with(5, |cluster| {
        cluster.timeouts.insert(5, (60_000, 70_000));
    });
    // The first four leaders fall silent over the request for a session.
    let silenced = Rc::new(RefCell::new(Vec::new()));
    let list = Rc::clone(&silenced);
    cluster.loses = Box::new(move |from, to, packet| {
        let mut list = list.borrow_mut();
        let asks = matches!(packet, Packet::Store(Message { body: Body::Open { .. }, .. }));
        if asks && list.len() < 4 && list.last() != Some(&to) {
            list.push(to);
        }
        let last = list.last().copied();
        last == Some(from) || last == Some(to)
    });
    let ticket = cluster.perform(5, "append", "x");
    cluster.run(3000);
    while silenced.borrow().len() < 4 {
        cluster.run(100);
        assert!(cluster.now < 30_000);
    }
    cluster.lose_nothing();
    cluster.run(3000);
    assert_eq!(cluster.node(5).outcome(ticket), Some(&Outcome::Action("x".into())));
}

#[test]
fn leaders_that_are_lost_during_an_upload_count_only_from_its_last_chunk() {
    for (fatal_offset, code) in [(100, None), (400, Some("OUTCOME_UNKNOWN"))] {
        let mut cluster = Cluster::with(5, |cluster| {
            cluster.timeouts.insert(5, (60_000, 70_000));
            cluster.config.max_message_bytes = 100;
        });
        cluster.append(5, "before");
        let mut silenced = Vec::new();
        cluster.loses = Box::new(move |from, to, packet| {
            if let Packet::Store(Message { body: Body::Chunk { offset, .. }, .. }) = packet
                && *offset == fatal_offset
                && silenced.len() < 5
            {
                silenced.push(to);
            }
            silenced.last().is_some_and(|last| [from, to].contains(last))
        });
        let ticket = cluster.perform(5, "append", &"x".repeat(500));
        cluster.run(30_000);
        assert!(cluster.node(5).outcome(ticket).is_some());
        assert_eq!(cluster.node(5).code(ticket), code);
    }
}
