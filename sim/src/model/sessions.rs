//! A client's first perform, sent right behind `Open`, and a second page that takes over its journal. The
//! clients and stores are the real ones.
//!
//! Every message of the first page stays in flight, so it may arrive late, repeatedly or never. The model
//! replicates the log itself. Nodes cannot be cloned, so a state is rebuilt by replaying its actions.
//!
//! Locks are left out: both pages may send at once, and the second may read an old version of the journal.
//! That is safe while the session is open. Sessions outlast such a delay by minutes, so the runs that close
//! the session have the newest version, and a first page that notices the takeover.

use std::hash::{Hash, Hasher};

use conflux::client::{Client, Journal, Outcome, Perform};
use conflux::node::{Durability, Input, Node, Packet};
use conflux::raft::{self, Blob, HardState, Members, Position, Raft, Saved, Snapshot, Time, Wants};
use conflux::store::{self, Body, Failure, Machine, Message, SessionRef, encode_snapshot};
use stateright::{Model, Property};

/// The bounds within which states are visited.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// The most actions in a run.
    pub steps: usize,
    /// Whether the page leaves a journal, with a `latest` perform that is held back.
    pub journals: bool,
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
    /// The page leaves. From now on it stores its journal after each step.
    Seal,
    /// The page performs again with the same `latest` key.
    Replace,
    /// The page changes its second perform, as `sendAs` does.
    Amend,
    /// A second page starts from the log or from a snapshot, takes the journal, and performs itself.
    Resume {
        /// It gets a snapshot.
        is_compacted: bool,
        /// It reads the first version of the journal, and the first page goes on.
        is_stale: bool,
    },
    /// The second page's messages arrive, and it gets the answers and the log.
    Exchange,
}

/// Each of these happens at most once in a run.
const ONCE: [Action; 4] = [Action::Retry, Action::Close, Action::Elect, Action::Snapshot];

/// The perform that the second page makes itself. Each perform's number is its ticket and its action.
const OWN: u64 = 4;

/// The actions so far, and what they have led to.
#[derive(Clone, Debug)]
pub struct State {
    path: Vec<Action>,
    key: u64,
    /// For each message in flight, whether it is a read.
    messages: Vec<bool>,
    runs: Runs,
    /// What either page was told, by perform.
    outcomes: Vec<(u64, Outcome)>,
    /// The perform that a newer one has replaced.
    replaced: Option<u64>,
    /// The second page has nothing pending any more.
    is_finished: bool,
}

/// How often each perform has run.
type Runs = [u8; 6];

impl State {
    fn has(&self, action: Action) -> bool {
        self.path.contains(&action)
    }

    fn has_resumed(&self, is: impl Fn(bool, bool) -> bool) -> bool {
        let is = |action: &Action| matches!(*action, Action::Resume { is_compacted, is_stale } if is(is_compacted, is_stale));
        self.path.iter().any(is)
    }

    /// How often a perform has run, in either of its forms.
    fn runs(&self, perform: u64) -> u8 {
        self.runs[perform as usize] + if perform == 2 { self.runs[5] } else { 0 }
    }

    fn is_unknown(&self, perform: u64) -> bool {
        self.outcomes
            .iter()
            .any(|(it, outcome)| *it == perform && matches!(outcome, Outcome::Failed(_)))
    }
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

/// Counts the runs of each perform.
struct Counter;

impl Machine for Counter {
    type State = Runs;

    fn judge(&mut self, _: &str, args: &[u8]) -> Result<Option<Blob>, Failure> {
        Ok(Some(args.into()))
    }

    fn reduce(&mut self, state: &Runs, action: &[u8]) -> Result<Runs, Failure> {
        let mut runs = *state;
        runs[usize::from(action[0])] += 1;
        Ok(runs)
    }

    fn save(&mut self, state: &Runs) -> Result<Vec<u8>, Failure> {
        Ok(state.to_vec())
    }

    fn load(&mut self, bytes: &[u8]) -> Result<Runs, Failure> {
        Ok(bytes.try_into().expect("it was saved here"))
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
    node: &mut Node<Runs>,
    now: Time,
    input: Input<Runs>,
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

fn new_node() -> Node<Runs> {
    Node::new(config(), Runs::default(), Durability::Volatile, 1)
}

/// A leader that commits alone.
fn elect(saved: Saved) -> Node<Runs> {
    let (mut node, config) = (new_node(), raft::Config::new(1, Members::voters(1..=1)));
    feed(&mut node, 0, Input::Start { config, saved }, None);
    feed(&mut node, ELECTED, Input::Tick, None);
    node
}

fn perform(ticket: u64) -> Perform {
    let (method, args) = ("add".into(), [ticket as u8].as_slice().into());
    Perform { ticket, method, args, timeout: None, optimistic: false }
}

/// A follower and its client.
struct Page {
    id: u64,
    node: Node<Runs>,
    client: Client,
    /// What it has sent.
    network: Vec<Message>,
}

impl Page {
    fn new(id: u64) -> Self {
        Self { id, node: new_node(), client: Client::new(config(), id), network: Vec::new() }
    }

    fn feed(&mut self, now: Time, input: Input<Runs>) {
        for message in feed(&mut self.node, now, input, Some(&mut self.client)) {
            if !self.network.contains(&message) {
                self.network.push(message);
            }
        }
    }

    fn replicate(&mut self, now: Time, leader: &Raft, count: usize) {
        let (log, last) = (leader.log(), self.node.store().applied());
        let prev = Position::new(last, log.term(last).expect("never compacted"));
        let entries: Vec<_> = log.iter_from(last + 1).take(count).cloned().collect();
        let commit = last + entries.len() as u64;
        let body = raft::Body::Append { prev, commit, round: 0, entries, wants: Wants::Reply };
        let packet = Packet::Raft(raft::Message { term: leader.term(), body });
        self.feed(now, Input::Receive { from: 1, version: 1, packet });
    }

    /// Starts the node, with the leader's state if it `is_compacted`.
    fn start(&mut self, now: Time, leader: &Node<Runs>, is_compacted: bool) {
        let (store, raft) = (leader.store(), leader.raft().expect("started"));
        let (data, members) =
            (encode_snapshot(1, store.sessions(), store.committed()), Members::voters(1..=3));
        let config = raft::Config::new(self.id, members.clone());
        let snapshot = is_compacted.then(|| Snapshot { last: raft.log().last(), members, data });
        let saved = Saved {
            hard: HardState { term: raft.term(), vote: None },
            snapshot,
            entries: Vec::new(),
        };
        self.node = new_node();
        self.feed(now, Input::Start { config, saved });
        self.replicate(now, raft, if is_compacted { 0 } else { usize::MAX });
    }

    /// A message arrives at the leader, and perhaps the answers here.
    fn deliver(&mut self, now: Time, leader: &mut Node<Runs>, message: Message, is_answered: bool) {
        let input = Input::Receive { from: self.id, version: 1, packet: Packet::Store(message) };
        for answer in feed(leader, ELECTED, input, None).into_iter().filter(|_| is_answered) {
            self.feed(now, Input::Receive { from: 1, version: 1, packet: Packet::Store(answer) });
        }
    }

    /// The node's state follows from the log and how much of it is applied.
    fn fingerprint(&self) -> String {
        format!("{:?}", (self.node.store().applied(), &self.client, &self.network))
    }
}

struct World {
    leader: Node<Runs>,
    first: Page,
    second: Option<Page>,
    /// The first and the newest version of the journal, once the first page has left.
    journal: Option<[Vec<u8>; 2]>,
    replaced: Option<u64>,
    now: Time,
}

impl World {
    /// A ready client has just performed.
    fn new(journals: bool) -> Self {
        let (leader, mut first) = (elect(Saved::default()), Page::new(2));
        first.client.found_cluster();
        first.client.expect_sealing();
        first.start(0, &leader, true);
        first.client.perform_latest(0, perform(1), 1);
        first.feed(0, Input::Tick);
        if journals {
            first.client.perform_latest(0, perform(2), 1);
        }
        Self { leader, first, second: None, journal: None, replaced: None, now: 0 }
    }

    fn fingerprint(&self) -> String {
        let (log, second) =
            (self.leader.raft().map(Raft::log), self.second.as_ref().map(Page::fingerprint));
        format!("{:?}", (log, self.leader.store(), self.first.fingerprint(), second, &self.journal))
    }

    fn act(&mut self, action: Action) {
        let Self { leader, first, .. } = self;
        let raft = leader.raft().expect("started");
        let hard = HardState { term: raft.term(), vote: None };
        match action {
            Action::Deliver(at, is_answered) => {
                first.deliver(self.now, leader, first.network[at].clone(), is_answered)
            }
            Action::Retry => self.now += 1,
            Action::Close => {
                for message in first.network.clone() {
                    if let Body::Open { nonce } = message.body
                        && let Some(id) = leader.store().sessions().with_nonce(nonce)
                    {
                        let body = Body::Close { session: SessionRef { id, nonce } };
                        first.deliver(self.now, leader, Message { term: hard.term, body }, false);
                    }
                }
            }
            Action::Elect => {
                let entries = raft.log().iter_from(1).cloned().collect();
                *leader = elect(Saved { hard, snapshot: None, entries });
                first.replicate(self.now, leader.raft().expect("started"), 0);
            }
            Action::Replicate => first.replicate(self.now, raft, 1),
            Action::Snapshot => first.start(self.now, leader, true),
            Action::Seal => self.journal = first.client.seal(self.now).map(|it| [it.clone(), it]),
            Action::Replace => self.replaced = first.client.perform_latest(self.now, perform(3), 1),
            Action::Amend => first.client.amend(2, Some(("add".into(), perform(5).args))),
            Action::Resume { is_compacted, is_stale } => self.resume(is_compacted, is_stale),
            Action::Exchange => self.exchange(),
        }
        self.first.feed(self.now, Input::Tick);
        if let Some([_, newest]) = self.journal.as_mut().filter(|_| self.second.is_none()) {
            *newest = self.first.client.seal(self.now).unwrap_or_default();
        }
    }

    fn resume(&mut self, is_compacted: bool, is_stale: bool) {
        let Some([oldest, newest]) = &self.journal else { return };
        let Some(journal) = Journal::read(&[], if is_stale { oldest } else { newest }) else {
            return;
        };
        let number = |it: &conflux::client::Queued| u64::from(it.args.as_slice()[0]);
        let tickets: Vec<_> =
            journal.performs().map(number).map(|it| if it == 5 { 2 } else { it }).collect();
        let mut second = Page::new(3);
        second.start(self.now, &self.leader, is_compacted);
        second.client.resume(self.now, (1, journal), 1_000, tickets);
        second.client.perform(self.now, perform(OWN));
        second.feed(self.now, Input::Tick);
        self.second = Some(second);
        if !is_stale {
            self.first.client.start_next_journal(1, 0);
            self.first.client.discard(0);
        }
    }

    fn exchange(&mut self) {
        let Self { leader, second: Some(page), .. } = self else { return };
        for _ in 0..2 {
            page.replicate(self.now, leader.raft().expect("started"), usize::MAX);
            for message in std::mem::take(&mut page.network) {
                page.deliver(self.now, leader, message, true);
            }
            page.replicate(self.now, leader.raft().expect("started"), usize::MAX);
            while let Some(record) = page.client.take_record() {
                page.client.kept(record.journal, record.number);
            }
            page.feed(self.now, Input::Tick);
        }
    }
}

impl Bounds {
    fn replay(&self, path: Vec<Action>) -> State {
        let mut world = World::new(self.journals);
        path.iter().for_each(|action| world.act(*action));
        let key = super::key(&world.fingerprint());
        let is_read = |message: &Message| matches!(message.body, Body::Read { .. });
        let messages = world.first.network.iter().map(is_read).collect();
        let runs = *world.leader.store().committed();
        let is_finished = world.second.as_ref().is_some_and(|page| page.client.waiting() == 0);
        let settled = [world.first]
            .into_iter()
            .chain(world.second)
            .flat_map(|mut it| it.client.take_settled());
        let outcomes = settled.map(|settled| (settled.ticket, settled.outcome)).collect();
        State { path, key, messages, runs, outcomes, replaced: world.replaced, is_finished }
    }

    fn journal_actions(state: &State, actions: &mut Vec<Action>) {
        if state.has_resumed(|_, _| true) {
            return actions.push(Action::Exchange);
        }
        actions.extend(
            [Action::Seal, Action::Replace, Action::Amend].into_iter().filter(|it| !state.has(*it)),
        );
        for (is_compacted, is_stale) in [(false, false), (true, false), (true, true)] {
            if state.has(Action::Seal) && !(is_stale && state.has(Action::Close)) {
                actions.push(Action::Resume { is_compacted, is_stale });
            }
        }
    }
}

impl Model for Bounds {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![self.replay(Vec::new())]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if state.path.len() == self.steps {
            return;
        }
        let is_stale = state.has_resumed(|_, is_stale| is_stale);
        let is_left_out = |action| match action {
            Action::Close => is_stale,
            // The model without journals has these.
            Action::Retry | Action::Snapshot => self.journals,
            _ => false,
        };
        actions
            .extend(ONCE.into_iter().filter(|action| !state.has(*action) && !is_left_out(*action)));
        actions.push(Action::Replicate);
        for (at, is_read) in state.messages.iter().enumerate() {
            // A read changes nothing on the leader, and only its first answer matters to the client.
            if !is_read || !state.has(Action::Deliver(at, true)) {
                actions.push(Action::Deliver(at, true));
            }
            if !is_read && !self.journals {
                actions.push(Action::Deliver(at, false));
            }
        }
        if self.journals {
            Self::journal_actions(state, actions);
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        Some(self.replay([&last.path[..], &[action]].concat())).filter(|next| next.key != last.key)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let mut properties = vec![
            Property::<Self>::always("a perform runs at most once", |_, state| {
                (1..=OWN).all(|it| state.runs(it) <= 1)
            }),
            Property::<Self>::always("a replaced perform does not run", |_, state| {
                state.replaced.is_none_or(|it| state.runs(it) == 0)
            }),
            Property::<Self>::always("outcomes are true", |_, state| {
                let may_be_lost = state.has(Action::Snapshot) || state.has_resumed(|_, _| true);
                state.outcomes.iter().all(|(perform, outcome)| match outcome {
                    Outcome::Failed(failure) => failure.code == "OUTCOME_UNKNOWN" && may_be_lost,
                    _ => state.runs(*perform) == 1,
                })
            }),
            Property::<Self>::sometimes("it runs before the client hears anything", |_, state| {
                state.runs(1) == 1 && state.path.len() == 2
            }),
        ];
        properties.extend(match self.journals {
            false => {
                vec![Property::<Self>::sometimes("the leader refuses to reopen", |_, state| {
                    matches!(state.path.last(), Some(Action::Deliver(0, true)))
                        && state.is_unknown(1)
                })]
            }
            true => vec![
                Property::<Self>::sometimes(
                    "the second page opens the session and sends all",
                    |_, state| {
                        let is_delivered =
                            state.path.iter().any(|it| matches!(it, Action::Deliver(..)));
                        state.is_finished
                            && !is_delivered
                            && [1, 2, OWN].map(|it| state.runs(it)) == [1; 3]
                    },
                ),
                Property::<Self>::sometimes(
                    "a closed session is not taken for a new one",
                    |_, state| {
                        state.has(Action::Close) && state.runs(1) == 1 && state.is_unknown(1)
                    },
                ),
            ],
        });
        properties
    }
}
