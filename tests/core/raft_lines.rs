//! Clusters whose lines are slow, as those of people at home are: what is large must neither delay heartbeats
//! nor begin anew again and again.

use std::collections::BTreeMap;

use conflux::raft::{
    Body, Config, Index, Input, Keeps, Members, Message, NodeId, Output, Position, Raft, Time,
};

/// Nodes of which each has a line to all others. It loses nothing.
struct Net {
    nodes: Vec<Raft>,
    /// How long a message takes, in ms, besides its bytes.
    delay: Time,
    /// How many bytes fit into a ms.
    rate: u64,
    /// Until when each line is busy, in µs.
    busy: BTreeMap<NodeId, u64>,
    /// By when they arrive, and their numbers: sender, receiver, message.
    mail: BTreeMap<(Time, usize), (NodeId, NodeId, Message)>,
    /// Whose messages are lost.
    away: Option<NodeId>,
    now: Time,
    messages: usize,
    chunk_bytes: usize,
}

impl Net {
    /// A cluster that node 1 leads.
    fn new(members: NodeId, delay: Time, rate: u64) -> Self {
        let config = |id| Config {
            keeps: Keeps::Nothing,
            first_election: (id == 1).then_some(0),
            ..Config::new(id, Members::voters(1..=members))
        };
        let nodes = (1..=members).map(|id| Raft::new(config(id), Default::default(), 0, id));
        let (nodes, busy, mail) = (nodes.collect(), BTreeMap::new(), BTreeMap::new());
        let (away, now, messages, chunk_bytes) = (None, 0, 0, 0);
        Self { nodes, delay, rate, busy, mail, away, now, messages, chunk_bytes }
    }

    fn node(&mut self, id: NodeId) -> &mut Raft {
        &mut self.nodes[id as usize - 1]
    }

    fn handle(&mut self, id: NodeId, input: Input) {
        let now = self.now;
        let output = self.node(id).handle(now, input);
        self.send(id, output);
    }

    fn send(&mut self, from: NodeId, output: Output) {
        // A host sends to all others in turns.
        let turn = |at: usize| {
            let (to, before) = (output.messages[at].to, &output.messages[..at]);
            before.iter().filter(|it| it.to == to).count()
        };
        let mut messages: Vec<_> = output.messages.iter().enumerate().collect();
        messages.sort_by_key(|(at, _)| turn(*at));
        for (_, out) in messages {
            if [from, out.to].map(Some).contains(&self.away) {
                continue;
            }
            let bytes = match &out.message.body {
                Body::Chunk { data, .. } => data.len(),
                Body::Append { entries, .. } => entries.iter().map(|it| it.payload.size()).sum(),
                _ => 0,
            };
            let busy = self.busy.entry(from).or_default();
            *busy = (1000 * self.now).max(*busy) + 1000 * (bytes as u64 + 100) / self.rate;
            self.chunk_bytes += bytes;
            self.messages += 1;
            let at = busy.div_ceil(1000) + self.delay;
            self.mail.insert((at, self.messages), (from, out.to, out.message.clone()));
        }
    }

    /// Lets time pass until `is_done`. Returns how many ms that took.
    fn run(&mut self, is_done: impl Fn(&[Raft]) -> bool) -> Time {
        let begin = self.now;
        while !is_done(&self.nodes) {
            assert!(self.now < begin + 120_000, "it does not end");
            self.step();
        }
        self.now - begin
    }

    /// Lets a ms pass.
    fn step(&mut self) {
        self.now += 1;
        while let Some(entry) = self.mail.first_entry().filter(|it| it.key().0 <= self.now) {
            let (from, to, message) = entry.remove();
            self.handle(to, Input::Receive { from, message });
        }
        for id in 1..=self.nodes.len() as NodeId {
            if self.node(id).deadline() <= self.now {
                self.handle(id, Input::Tick);
            }
        }
    }
}

const SIZE: usize = 4 << 20;

#[test]
fn a_snapshot_arrives_on_slow_lines_and_its_leader_stays() {
    for members in [3, 5] {
        for (delay, rate) in [
            (0, 1_000_000),
            (140, 1_000_000),
            (10, 10_000),
            (100, 5_000),
            (10, 4_000),
            (10, 1_500),
            (100, 1_000),
            (20, 400),
            (20, 200),
        ] {
            let mut net = Net::new(members, delay, rate);
            net.away = Some(3);
            net.run(|nodes| nodes.iter().all(|it| it.commit_index() > 0 || it.id() == 3));
            let last = Position::new(1, net.node(1).term());
            net.handle(1, Input::Compact { last, data: vec![7; SIZE].into() });
            net.away = None;
            net.run(|nodes| nodes[2].commit_index() > 0);
            let what = format!("{members} nodes, {delay} ms, {rate} KB/s");
            assert!(net.node(1).is_leader() && net.node(1).term() == last.term, "{what}");
            assert!(net.chunk_bytes < SIZE + SIZE / 10, "{what}: {} bytes", net.chunk_bytes);
        }
    }
}

#[test]
fn a_large_action_arrives_on_slow_lines_and_its_leader_stays() {
    for rate in [10_000, 4_000, 2_000, 1_000, 700] {
        let mut net = Net::new(5, 10, rate);
        net.run(|nodes| nodes.iter().all(|it| it.commit_index() > 0));
        let (term, last) = (net.node(1).term(), net.node(1).commit_index());
        net.handle(1, Input::Propose(vec![vec![7; 900_000].into()]));
        net.run(|nodes| nodes.iter().all(|it| it.commit_index() > last));
        assert!(net.node(1).is_leader() && net.node(1).term() == term, "{rate} KB/s");
    }
}

#[test]
fn a_burst_arrives_on_slow_lines_and_its_leader_stays() {
    for (members, rates) in [(3, [1_000_000, 1_000, 400]), (5, [4_000, 2_000, 700])] {
        for rate in rates {
            for size in [1_000, 40_000] {
                let mut net = Net::new(members, 10, rate);
                net.run(|nodes| nodes.iter().all(|it| it.commit_index() > 0));
                let (term, count) = (net.node(1).term(), 2_000_000 / size);
                let last = net.node(1).commit_index() + count as Index;
                net.handle(1, Input::Propose(vec![vec![7; size].into(); count]));
                net.run(|nodes| nodes.iter().all(|it| it.commit_index() == last));
                let what = format!("{members} nodes, {rate} KB/s, {size} bytes each");
                assert!(net.node(1).is_leader() && net.node(1).term() == term, "{what}");
            }
        }
    }
}

#[test]
fn entries_up_to_the_size_of_a_message_are_pipelined_on_fast_lines() {
    const COUNT: usize = 60;
    const RATE: u64 = 100_000;
    for delay in [5, 20, 40, 75] {
        for size in (1..=25).map(|n| n * 10_000) {
            let mut net = Net::new(3, delay, RATE);
            net.run(|nodes| nodes[0].is_leader() && nodes[0].commit_index() == 1);
            // A session begins with a small entry.
            net.handle(1, Input::Propose(vec!["open".into()]));
            net.run(|nodes| nodes[0].commit_index() == 2);
            let last = 2 + COUNT as Index;
            net.handle(1, Input::Propose(vec![vec![7; size].into(); COUNT]));
            let took = net.run(|nodes| nodes[0].commit_index() == last);
            let round_trips = took.saturating_sub((2 * COUNT * size) as u64 / RATE) / (2 * delay);
            assert!(round_trips <= 20, "{delay} ms, {size} bytes each: {round_trips} round trips");
        }
    }
}
