//! The simulator of rooms: guests, one to three relays, and the room's log, under faults. The same
//! seed gives the same run.
//!
//! Guests are real nodes ([`Node`]) and relays run the real [`Service`]. Only what a host does for
//! its guest (`pages`) is a model. Connections keep the order and lose nothing until they end.
//!
//! Several relays may share one log, each with guests of its own: one that meets what the other has appended
//! begins anew.

mod bandwidth;
mod clients;
mod conditions;
mod faults;
mod hand;
mod healed;
mod life;
mod lines;
mod links;
mod load;
mod pages;
mod queue;
mod relay;
mod stats;
mod storage;
mod view;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use conflux::client::{self, Client, Perform, Settled};
use conflux::connection::{Action, Connection, End};
use conflux::flow::Side;
use conflux::mistakes::{Mistake, made};
use conflux::node::{self, Durability, Node, Packet};
use conflux::order::Order;
use conflux::presence::{self, EVERYONE};
use conflux::raft::{Blob, Entry, Index, NodeId, Payload, Saved, Time};
use conflux::room::service::{Input, MemoryLog, Response, Service};
use conflux::room::{
    Content, FromRelay, GuestId, Outcome, Position, Record, Stored, ToKeeper, ToRelay,
};
use conflux::store::{self, Body, Call, Command, Message, Request, SessionId};
use rand::{Rng, RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use self::conditions::Conditions;
use self::life::LifeCycle;
use self::links::{Frame, Link};
use self::pages::{Page, User};
use self::queue::Queue;
use self::relay::{FIRST_SOCKET, Relay};
pub use self::stats::{Report, Stats};
use self::storage::Work;
use crate::clock::{Clock, Frozen, Micros};
use crate::conditions::Faults;
use crate::disk::{Disk, Write};
use crate::history::{Asked, History, Op};
use crate::invariants::{Check, Invariants, Last, action};
use crate::machine::{Args, KEYS, Method, OpId, Registers, State, VALUE, encode};
use crate::parallel::failure;
use crate::plan::Plan;
use crate::schedule::Schedule;
use crate::watch::{Told, Watched};

/// The most pages at once.
const MAX_PAGES: usize = 7;
/// A page that waits for so many performs and reads asks for nothing more.
const MAX_WAITING: usize = 12;
/// How many events there are at most after the faults have stopped.
const MAX_EVENTS_AFTER_FAULTS: u64 = 250_000;

#[derive(Debug)]
enum Event {
    /// A page opens.
    Open,
    /// The timer of a page's connection.
    Line {
        page: usize,
        start: u32,
    },
    /// A page's attempt to connect has failed.
    Failed {
        page: usize,
        start: u32,
    },
    /// A page has stored the next part of what waits.
    Kept {
        page: usize,
        start: u32,
    },
    /// A page has a network again.
    Online {
        page: usize,
        start: u32,
    },
    /// The user's function has given a page a token, or has failed.
    Token {
        page: usize,
        start: u32,
        is_good: bool,
    },
    /// A connection reaches the relay, or the page learns that it is there.
    Linked {
        link: usize,
        side: Side,
    },
    /// Something arrives over a connection.
    Arrive {
        link: usize,
        side: Side,
        number: u64,
        sent: Micros,
        frame: Frame,
    },
    /// One side may send its next batch of presence.
    Flush {
        link: usize,
        side: Side,
    },
    /// One side learns that a connection has ended.
    Ended {
        link: usize,
        side: Side,
    },
    Timer {
        page: usize,
        start: u32,
    },
    Client {
        page: usize,
        start: u32,
    },
    Thaw {
        page: usize,
        start: u32,
    },
    Exit {
        page: usize,
        start: u32,
    },
    /// A relay starts again.
    Restart {
        relay: usize,
    },
    RelayTimer {
        relay: usize,
        start: u32,
    },
    /// The log does something for a relay, which may wait for the answer.
    Log {
        relay: usize,
        start: u32,
        incarnation: usize,
        work: Work,
        answers: bool,
    },
    Answer {
        relay: usize,
        start: u32,
        answer: Input,
    },
    /// An append happens that a relay had begun before it died.
    Finish {
        incarnation: usize,
        prev: Position,
        record: Record,
    },
    Fault,
}

/// Runs a plan.
pub fn run(plan: &Plan) -> Report {
    if load::is_planned(plan) {
        return report(World::for_load(plan, 0), World::run_load);
    }
    report(World::new(plan), World::run)
}

/// Fills links that have no flow control, to show that the checks of such a run can fail.
pub fn run_without_flow_control(plan: &Plan) -> Report {
    report(World::for_load(plan, 100), World::run_load)
}

fn report(mut world: World, run: fn(&mut World) -> Check) -> Report {
    let failure = failure(|| run(&mut world));
    world.stats.time = world.now;
    let (nodes, faults) = (0, Faults::default());
    Report { plan: world.plan, failure, stats: world.stats, nodes, faults, trace: world.trace }
}

pub(crate) struct World {
    rng: Xoshiro256PlusPlus,
    plan: Plan,
    trace: Vec<String>,
    conditions: Conditions,
    now: Micros,
    schedule: Schedule<Event>,
    pages: Vec<Page>,
    links: Vec<Link>,
    relays: Vec<Relay>,
    log: MemoryLog,
    cycle: LifeCycle,
    /// Earlier copies of the log.
    copies: Vec<MemoryLog>,
    /// The entries of the log, from index 1 on, since the log was restored for the so many-th time.
    entries: Vec<Vec<Entry>>,
    /// The epochs in which something was appended, in this order.
    epochs: Vec<u64>,
    /// What clients saw. Each log that is restored has a history of its own.
    histories: Vec<History>,
    invariants: Invariants,
    /// The guests, by the number of their client.
    users: Vec<User>,
    /// The sessions that their guests have closed.
    closed: BTreeSet<SessionId>,
    /// Who has opened each session.
    owners: BTreeMap<SessionId, NodeId>,
    /// Whose session was closed although its guest did not ask for that: it must be about to open
    /// another one.
    replaced: Option<NodeId>,
    /// The newest version of the application.
    release: u32,
    /// When the faults stopped.
    healed: Option<Micros>,
    /// Each guest has been asked for one more perform since then.
    probed: bool,
    done: bool,
    stats: Stats,
    /// Nothing happens by itself: no faults and no clients.
    by_hand: bool,
    /// What somebody who watches is told, besides what there is to see; `None` if nobody watches.
    told: Option<Vec<Told>>,
}

impl World {
    event_loop!("guests");

    fn new(plan: &Plan) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(plan.seed);
        let mut conditions = Conditions::draw(&mut rng);
        // A page that was outdated, and is not any more because an older log was restored, performs before
        // the next page does what waits since then.
        conditions.restores &= !(plan.queues && conditions.releases);
        let mut world = Self::empty(rng, plan.clone(), conditions);
        for _ in 0..world.rng.random_range(1..=5) {
            let at = world.now + world.rng.random_range(0..50_000);
            world.schedule(at, Event::Open);
        }
        let first = world.now + world.rng.random_range(0..500_000);
        world.schedule(first, Event::Fault);
        world
    }

    /// A room without guests.
    fn empty(rng: Xoshiro256PlusPlus, plan: Plan, conditions: Conditions) -> Self {
        // All of them believe that they keep the room.
        let relays = if conditions.shared { 2 + (plan.seed % 2) as usize } else { 1 };
        let cycle =
            if plan.has_life_cycle() { LifeCycle::new(plan.seed) } else { LifeCycle::default() };
        let mut world = Self {
            rng,
            cycle,
            plan,
            trace: Vec::new(),
            now: 1_000_000,
            schedule: Schedule::default(),
            pages: Vec::new(),
            links: Vec::new(),
            relays: Vec::new(),
            log: MemoryLog::default(),
            copies: Vec::new(),
            entries: vec![Vec::new()],
            epochs: Vec::new(),
            histories: vec![History::default()],
            invariants: Invariants::default(),
            users: Vec::new(),
            closed: BTreeSet::new(),
            owners: BTreeMap::new(),
            replaced: None,
            release: 1,
            healed: None,
            probed: false,
            done: false,
            stats: Stats { runs: 1, ..Stats::default() },
            by_hand: false,
            told: None,
            conditions,
        };
        note!(world, "{:?}", world.conditions);
        for relay in 0..relays {
            world.relays.push(Relay::default());
            world.start_relay(relay);
        }
        world
    }

    /// How often the log was restored.
    fn incarnation(&self) -> usize {
        self.histories.len() - 1
    }

    /// A time between nothing and `most`, or next to nothing once the faults have stopped.
    fn delay(&mut self, most: Micros) -> Micros {
        let most = if self.healed.is_some() { most.min(2_000) } else { most };
        self.rng.random_range(0..=most)
    }

    fn is_open(&self, page: usize, start: u32) -> bool {
        self.pages[page].open && self.pages[page].start == start
    }

    fn is_up(&self, relay: usize, start: u32) -> bool {
        self.relays[relay].up && self.relays[relay].start == start
    }

    /// The page to which an event happens, if it is one that must wait while the page is frozen.
    fn concerned(&self, event: &Event) -> Option<(usize, bool)> {
        match event {
            Event::Timer { page, start } | Event::Line { page, start }
                if self.is_open(*page, *start) =>
            {
                Some((*page, true))
            }
            Event::Token { page, start, .. }
            | Event::Failed { page, start }
            | Event::Kept { page, start }
                if self.is_open(*page, *start) =>
            {
                Some((*page, false))
            }
            Event::Arrive { link, side: Side::Guest, .. }
            | Event::Linked { link, side: Side::Guest }
            | Event::Ended { link, side: Side::Guest } => {
                let Link { page: (page, start), .. } = self.links[*link];
                self.is_open(page, start).then_some((page, false))
            }
            _ => None,
        }
    }

    fn dispatch(&mut self, event: Event) -> Check {
        if let Some((page, is_timer)) = self.concerned(&event) {
            let waits = match self.pages[page].frozen {
                Frozen::No => false,
                Frozen::Timers => is_timer,
                Frozen::Everything => true,
            };
            if waits {
                self.pages[page].stash.push(event);
                return Ok(());
            }
        }
        match event {
            Event::Open => self.open(),
            Event::Linked { link, side: Side::Relay } => self.link_at_relay(link),
            Event::Linked { link, side: Side::Guest } => self.link_at_page(link),
            Event::Arrive { link, side, number, frame, .. } => {
                self.arrive(link, side, number, frame)
            }
            Event::Ended { link, side } => self.end_link(link, side),
            Event::Flush { link, side } => {
                self.flush(link, side);
                Ok(())
            }
            Event::Restart { relay } => {
                self.start_relay(relay);
                Ok(())
            }
            Event::Fault => self.inject_fault(),
            Event::Line { page, start }
            | Event::Failed { page, start }
            | Event::Online { page, start }
            | Event::Token { page, start, .. }
            | Event::Timer { page, start }
            | Event::Client { page, start }
            | Event::Kept { page, start }
            | Event::Thaw { page, start }
            | Event::Exit { page, start }
                if !self.is_open(page, start) =>
            {
                Ok(())
            }
            Event::Line { page, .. } => self.line_timer(page),
            Event::Failed { page, .. } => self.line(page, |it, now| it.ended(now, End::Lost)),
            Event::Online { page, .. } => self.online(page),
            Event::Token { page, is_good, .. } => {
                let is_good = is_good || self.healed.is_some();
                self.line(page, |it, now| it.got_token(now, is_good))
            }
            Event::Timer { page, .. } => self.timer(page),
            Event::Client { page, .. } => self.client(page),
            Event::Kept { page, .. } => self.queue_written(page),
            Event::Thaw { page, .. } => self.thaw(page),
            Event::Exit { page, .. } => {
                self.kill(page, "closes");
                Ok(())
            }
            // It goes on without the relay, which may have died.
            Event::Log { relay, start, incarnation, work, answers } => {
                self.work(relay, start, incarnation, work, answers)
            }
            Event::Finish { incarnation, prev, record } if incarnation == self.incarnation() => {
                self.append(prev, &record).map(drop)
            }
            Event::Finish { .. } => Ok(()),
            Event::RelayTimer { relay, start } | Event::Answer { relay, start, .. }
                if !self.is_up(relay, start) =>
            {
                Ok(())
            }
            Event::RelayTimer { relay, .. } => self.relay_timer(relay),
            Event::Answer { relay, answer, .. } => self.serve(relay, answer),
        }
    }
}
