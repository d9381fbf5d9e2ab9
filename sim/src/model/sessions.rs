//! A client's first perform, sent right behind `Open`, with the real client and stores.
//!
//! Every message to the leader stays in flight, so it may arrive late, repeatedly or never. The model
//! replicates the log itself. Nodes cannot be cloned, so a state is rebuilt by replaying its actions.

use std::hash::{Hash, Hasher};

use conflux::client::{Client, Outcome, Perform};
use conflux::node::{Durability, Input, Node, Packet};
use conflux::raft::{self, Blob, HardState, Members, Position, Raft, Saved, Snapshot, Time, Wants};
use conflux::store::{self, Body, Failure, Machine, Message, SessionRef, encode_snapshot};
use stateright::{Model, Property};

/// The bounds within which states are visited.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// The most actions in a run.
    pub steps: usize,
}

/// What can happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// The client's nth message arrives. The answers arrive if the flag is set.
    Deliver(usize, bool),
    /// The client's timer fires.
    Retry,
    /// The leader closes the session.
    Close,
    /// The leader restarts and wins a new term. The follower hears its heartbeat.
    Elect,
    /// The follower gets one more entry.
    Replicate,
    /// The follower gets the leader's state as a snapshot.
    Snapshot,
}

/// Each of these happens at most once in a run.
const ONCE: [Action; 4] = [Action::Retry, Action::Close, Action::Elect, Action::Snapshot];

/// The actions so far, and what they have led to.
#[derive(Clone, Debug)]
pub struct State {
    path: Vec<Action>,
    key: u64,
    messages: usize,
    runs: u8,
    outcome: Option<Outcome>,
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.key, self.path.len(), ONCE.map(|it| self.path.contains(&it))).hash(hasher);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        super::key(self) == super::key(other)
    }
}

/// Counts actions.
struct Counter;

impl Machine for Counter {
    type State = u8;

    fn judge(&mut self, _: &str, args: &[u8]) -> Result<Option<Blob>, Failure> {
        Ok(Some(args.into()))
    }

    fn reduce(&mut self, state: &u8, _: &[u8]) -> Result<u8, Failure> {
        Ok(state + 1)
    }

    fn save(&mut self, state: &u8) -> Result<Vec<u8>, Failure> {
        Ok(vec![*state])
    }

    fn load(&mut self, bytes: &[u8]) -> Result<u8, Failure> {
        Ok(bytes[0])
    }

    fn committed(&mut self, _: u64) {}
}

/// The leader's clock stands still after its election.
const ELECTED: Time = 1_000;

fn config() -> store::Config {
    store::Config { retry: 1, max_sessions: 2, ..store::Config::default() }
}

/// Handles an input and its user code. Returns the store's and the client's messages.
fn feed(
    node: &mut Node<u8>,
    now: Time,
    input: Input<u8>,
    mut client: Option<&mut Client>,
) -> Vec<Message> {
    let (mut next, mut sent) = (Some(input), Vec::new());
    while let Some(input) = next {
        let output = node.handle(now, input, client.as_deref_mut());
        for (_, packet) in output.send {
            if let Packet::Store(message) = packet {
                sent.push(message);
            }
        }
        next = output.call.map(|call| Input::Returned(call.run(&mut Counter)));
    }
    sent
}

fn new_node() -> Node<u8> {
    Node::new(config(), 0, Durability::Volatile, 1)
}

/// A leader that commits alone.
fn elect(saved: Saved) -> Node<u8> {
    let (mut node, config) = (new_node(), raft::Config::new(1, Members::voters(1..=1)));
    feed(&mut node, 0, Input::Start { config, saved }, None);
    feed(&mut node, ELECTED, Input::Tick, None);
    node
}

struct World {
    leader: Node<u8>,
    follower: Node<u8>,
    client: Client,
    now: Time,
    network: Vec<Message>,
}

impl World {
    /// A ready client has just performed.
    fn new() -> Self {
        let (leader, client) = (elect(Saved::default()), Client::new(config(), 1));
        let mut world = Self { leader, follower: new_node(), client, now: 0, network: Vec::new() };
        world.client.found_cluster();
        world.act(Action::Snapshot);
        let (method, args) = ("add".into(), "1".into());
        let perform = Perform { ticket: 1, method, args, timeout: None, optimistic: false };
        world.client.perform(0, perform);
        world.feed_follower(Input::Tick);
        world
    }

    fn raft(&self) -> &Raft {
        self.leader.raft().expect("started")
    }

    /// The follower's state follows from the log and how much of it is applied.
    fn fingerprint(&self) -> String {
        let (log, applied) = (self.raft().log(), self.follower.store().applied());
        format!("{:?}", (log, self.leader.store(), applied, &self.client, &self.network))
    }

    fn feed_follower(&mut self, input: Input<u8>) {
        for message in feed(&mut self.follower, self.now, input, Some(&mut self.client)) {
            if !self.network.contains(&message) {
                self.network.push(message);
            }
        }
    }

    fn feed_leader(&mut self, message: Message) -> Vec<Message> {
        let input = Input::Receive { from: 2, packet: Packet::Store(message) };
        feed(&mut self.leader, ELECTED, input, None)
    }

    fn replicate(&mut self, count: usize) {
        let (log, last) = (self.raft().log(), self.follower.store().applied());
        let prev = Position::new(last, log.term(last).expect("never compacted"));
        let entries: Vec<_> = log.iter_from(last + 1).take(count).cloned().collect();
        let commit = last + entries.len() as u64;
        let body = raft::Body::Append { prev, commit, round: 0, entries, wants: Wants::Reply };
        let packet = Packet::Raft(raft::Message { term: self.raft().term(), body });
        self.feed_follower(Input::Receive { from: 1, packet });
    }

    fn act(&mut self, action: Action) {
        let hard = HardState { term: self.raft().term(), vote: None };
        match action {
            Action::Deliver(at, is_answered) => {
                let answers = self.feed_leader(self.network[at].clone());
                for answer in answers.into_iter().filter(|_| is_answered) {
                    self.feed_follower(Input::Receive { from: 1, packet: Packet::Store(answer) });
                }
            }
            Action::Retry => {
                self.now += 1;
                self.feed_follower(Input::Tick);
            }
            Action::Close => {
                for message in self.network.clone() {
                    if let Body::Open { nonce } = message.body
                        && let Some(id) = self.leader.store().sessions().with_nonce(nonce)
                    {
                        let body = Body::Close { session: SessionRef { id, nonce } };
                        self.feed_leader(Message { term: hard.term, body });
                    }
                }
            }
            Action::Elect => {
                let entries = self.raft().log().iter_from(1).cloned().collect();
                self.leader = elect(Saved { hard, snapshot: None, entries });
                self.replicate(0);
            }
            Action::Replicate => self.replicate(1),
            Action::Snapshot => {
                let (store, members) = (self.leader.store(), Members::voters(1..=3));
                let data = encode_snapshot(1, store.sessions(), &[*store.committed()]);
                let config = raft::Config::new(2, members.clone());
                let snapshot = Some(Snapshot { last: self.raft().log().last(), members, data });
                self.follower = new_node();
                let saved = Saved { hard, snapshot, entries: Vec::new() };
                self.feed_follower(Input::Start { config, saved });
                self.replicate(0);
            }
        }
    }
}

fn replay(path: Vec<Action>) -> State {
    let mut world = World::new();
    path.iter().for_each(|action| world.act(*action));
    let key = super::key(&world.fingerprint());
    let outcome = world.client.take_settled().pop().map(|settled| settled.outcome);
    let (messages, runs) = (world.network.len(), *world.leader.store().committed());
    State { path, key, messages, runs, outcome }
}

impl Model for Bounds {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![replay(Vec::new())]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if state.path.len() < self.steps {
            actions.extend(ONCE.into_iter().filter(|action| !state.path.contains(action)));
            actions.push(Action::Replicate);
            let deliveries = |at| [Action::Deliver(at, true), Action::Deliver(at, false)];
            actions.extend((0..state.messages).flat_map(deliveries));
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        Some(replay([&last.path[..], &[action]].concat())).filter(|next| next.key != last.key)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::<Self>::always("the perform runs at most once", |_, state| state.runs <= 1),
            Property::<Self>::always("its outcome is true", |_, state| match &state.outcome {
                Some(Outcome::Failed(failure)) => {
                    failure.code == "OUTCOME_UNKNOWN" && state.path.contains(&Action::Snapshot)
                }
                Some(_) => state.runs == 1,
                None => true,
            }),
            Property::<Self>::sometimes("it runs before the client hears anything", |_, state| {
                state.runs == 1 && state.path.len() == 2
            }),
            Property::<Self>::sometimes("the leader refuses to reopen", |_, state| {
                let is_answer = matches!(state.path.last(), Some(Action::Deliver(0, true)));
                is_answer && matches!(state.outcome, Some(Outcome::Failed(_)))
            }),
        ]
    }
}
