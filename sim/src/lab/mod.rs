//! The lab: the simulator's world, which somebody watches and disturbs, forwards and backwards.
//!
//! A run is decided by how it begins ([`Scene`]) and by what is done in it ([`Click`]s with their
//! times). To go back, the run is repeated from its beginning: that takes some milliseconds.
//!
//! - **Back is a replay**, without checkpoints. A click has a time, and not the number of an
//!   event. The same link gives the same run natively and in every browser.
//! - **Scenes are programs** (`plays`, `outlive`, `room`): "wait until somebody leads, then kill
//!   that node". So a scene survives most changes of the core. It also says what must be true in
//!   it, which `sim/tests/lab.rs` checks. A link has a hash of what its author saw; if this core
//!   leads elsewhere, the page says so.
//! - **Off the script, the state is described** (`situation`): who reaches a majority, and what
//!   follows. That text is computed from the run, so it is also true after going back.
//! - **What breaks is made shorter** (`shorter`): the run is repeated with fewer and fewer clicks,
//!   as in delta debugging. The page lists the clicks that are enough.
//! - **The known mistakes** are in the lab's module and in the demo's quick build, and not in the
//!   package.

mod faults;
mod film;
mod link;
mod mistakes;
mod outlive;
mod plays;
mod room;
mod scenes;
mod shorter;
mod situation;
mod story;

use std::cell::Cell;
use std::collections::BTreeMap;

use conflux::mistakes::Mistake;
use conflux::raft::RoleName;
use serde::Serialize;

pub use self::film::{Film, Step};
pub use self::link::{Begin, Link, VERSION};
pub use self::mistakes::{Known, known_mistakes};
pub use self::scenes::{Listed, SCENES, TOUR, find};
pub use self::shorter::Shorter;
pub use self::situation::Situation;
use self::story::Told;
pub use self::story::{Broken, Line};
use crate::clock::Micros;
use crate::machine::mix;
use crate::parallel::failure;
use crate::plan::Plan;
pub use crate::watch::{Click, Clicks, read, spell};
use crate::watch::{END, Glance, Role, View, Watched, base36};
use crate::world::{Start, World};
use crate::{rooms, tabs};

/// How a run begins.
#[derive(Clone, Debug)]
pub enum Scene {
    /// A world in which nothing happens by itself.
    Calm {
        /// Decides latencies and timeouts.
        seed: u64,
        /// What is there.
        setting: Setting,
    },
    /// A run of the simulator of clusters, with its faults and clients.
    Random(Plan),
    /// A run of the simulator of tabs.
    Tabs(Plan),
    /// A run of the simulator of rooms.
    Rooms(Plan),
}

/// What is there when a calm scene begins.
#[derive(Clone, Copy, Debug)]
pub enum Setting {
    /// A cluster that has just formed.
    Cluster {
        /// How many members the cluster has.
        members: usize,
        /// How many more processes run, which the cluster can take in.
        spares: usize,
        /// How many bytes go into one message; 0 for the usual.
        max_message: usize,
    },
    /// A browser with so many tabs, all of them closed.
    Browser(usize),
    /// A room with a relay and so many pages, all of them closed.
    Room(usize),
}

impl Scene {
    /// Whether nobody has prepared what happens.
    pub fn is_random(&self) -> bool {
        !matches!(self, Self::Calm { .. })
    }

    fn begin(&self) -> Box<dyn Watched> {
        match self {
            Self::Calm { seed, setting: Setting::Cluster { members, spares, max_message } } => {
                let (seed, members, spares) = (*seed, *members, *spares);
                Box::new(World::by_hand(&Start {
                    seed,
                    members,
                    spares,
                    max_message: *max_message,
                }))
            }
            Self::Calm { seed, setting: Setting::Browser(tabs) } => {
                Box::new(tabs::World::by_hand(*seed, *tabs))
            }
            Self::Calm { seed, setting: Setting::Room(pages) } => {
                Box::new(rooms::World::by_hand(*seed, *pages))
            }
            Self::Random(plan) => Box::new(World::watched(plan)),
            Self::Tabs(plan) => Box::new(tabs::World::watched(plan)),
            Self::Rooms(plan) => Box::new(rooms::World::watched(plan)),
        }
    }
}

thread_local! {
    static HAPPENING: Cell<Micros> = const { Cell::new(0) };
}

/// When the event happens, in µs since its run began, that a run on this thread is at. In a page, a
/// panic leaves nothing else to ask.
pub fn happening() -> Micros {
    HAPPENING.get()
}

/// A run that somebody watches.
pub struct Lab {
    scene: Scene,
    clicks: Clicks,
    /// The clicks that have happened, in words.
    did: Vec<String>,
    world: Box<dyn Watched>,
    /// When the run began.
    began: Micros,
    told: Told,
    broken: Option<Broken>,
    /// By node: since when its present deadline is set, and the deadline.
    timers: BTreeMap<usize, (Micros, Micros)>,
}

/// What there is to see, and what the world alone does not know. Times are in µs since the run
/// began.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Seen {
    /// The world.
    #[serde(flatten)]
    pub view: View,
    /// For each node, since when its deadline is set.
    pub since: Vec<Micros>,
    /// For each place, the last answer to somebody there, for a moment.
    pub said: Vec<String>,
    /// What does not hold any more.
    pub broken: Option<Broken>,
    /// The known mistake that the code makes, from 1 on; 0 for none.
    pub mistake: usize,
}

impl Lab {
    /// Begins a run. The clicks will happen at their times.
    pub fn new(scene: Scene, clicks: Clicks) -> Self {
        // A mistake that is made from the beginning on is made before anything else happens.
        set_mistake(match clicks.first() {
            Some((0, Click::Mistake(nth))) => *nth,
            _ => 0,
        });
        let world = scene.begin();
        let began = world.now();
        let (told, timers) = (Told::default(), BTreeMap::new());
        let (did, broken) = (Vec::new(), None);
        let mut lab = Self { scene, clicks, did, world, began, told, broken, timers };
        lab.advance(0);
        lab
    }

    /// The time since the run began.
    pub fn now(&self) -> Micros {
        self.world.now() - self.began
    }

    /// What was done and will be done.
    pub fn clicks(&self) -> &[(Micros, Click)] {
        &self.clicks
    }

    /// What was done so far, in words.
    pub fn did(&self) -> &[String] {
        &self.did
    }

    /// What a click does, in words.
    fn says(&self, click: Click) -> String {
        let is_made = |known: &Known| matches!(click, Click::Mistake(nth) if nth == known.number);
        match known_mistakes().into_iter().find(is_made) {
            Some(known) => format!("make this mistake in the code: {}", known.text),
            None => click.says(&|place| self.world.label(place)),
        }
    }

    /// What has happened so far, line by line.
    pub fn lines(&self) -> &[Line] {
        self.told.lines()
    }

    /// What does not hold any more. Then the time stands still.
    pub fn broken(&self) -> Option<&Broken> {
        self.broken.as_ref()
    }

    /// How many events and clicks there were.
    pub fn events(&self) -> u64 {
        self.world.events() + self.did.len() as u64
    }

    /// When something happens next: an event or a click.
    fn next_at(&self) -> Option<Micros> {
        let event = self.world.next_at().map(|at| at - self.began);
        let click = self.clicks.get(self.did.len()).map(|(at, _)| *at);
        event.into_iter().chain(click).min()
    }

    /// Everything up to this time happens.
    pub fn advance(&mut self, to: Micros) {
        let to = to.min(END);
        while self.broken.is_none() && self.next_at().is_some_and(|at| at <= to) {
            self.happen();
        }
        if self.broken.is_none() {
            self.world.wait(self.began + to);
        }
    }

    /// The next event or click happens. At the same time, events come first.
    fn happen(&mut self) {
        let event = self.world.next_at().map(|at| at - self.began);
        let click = self.clicks.get(self.did.len()).copied();
        HAPPENING.set(self.next_at().unwrap_or(0));
        let result = match click {
            Some((at, click)) if event.is_none_or(|event| event > at) => {
                self.world.wait(self.began + at);
                let (says, before) = (self.says(click), self.world.view());
                let result = failure(|| match click {
                    Click::Mistake(nth) => {
                        set_mistake(nth);
                        Ok(())
                    }
                    click => self.world.click(click),
                });
                if let Some(text) = faults::line(click, &before, &self.world.view()) {
                    self.told.note_fault(at, text);
                }
                // Whoever enters a room has a name only then.
                let enters = matches!(click, Click::Restart(_));
                self.did.push(if enters { self.says(click) } else { says });
                result
            }
            _ => failure(|| self.world.go_on()),
        };
        let now = self.now();
        self.told.note(now, self.world.as_mut());
        self.note_timers();
        if let Some(what) = result {
            self.broken = Some(Broken::new(now, &what));
        }
    }

    /// Goes on until something happens that one can see. Returns whether there was anything.
    pub fn step(&mut self) -> bool {
        let before = self.told.lines().len();
        for _ in 0..10_000 {
            let Some(at) = self.next_at().filter(|_| self.broken.is_none()) else { return false };
            self.advance(at);
            if self.told.lines().len() > before || self.broken.is_some() {
                return true;
            }
        }
        false
    }

    /// Goes to a time, also to an earlier one.
    pub fn go_to(&mut self, at: Micros) {
        if at < self.now() || self.broken.as_ref().is_some_and(|broken| at < broken.at) {
            *self = Self::new(self.scene.clone(), std::mem::take(&mut self.clicks));
        }
        self.advance(at);
    }

    /// Goes back to when something happened last, before now. Returns the time.
    pub fn step_back(&mut self) -> Micros {
        let now = self.now();
        let before = self.told.lines().iter().rev().map(|line| line.at).find(|at| *at < now);
        self.go_to(before.unwrap_or(0));
        self.now()
    }

    /// Somebody does something now. What was to be done later is forgotten. Where something is
    /// broken, the time stands still, and nothing can be done.
    pub fn click(&mut self, click: Click) {
        if self.broken.is_some() {
            return;
        }
        self.clicks.truncate(self.did.len());
        self.clicks.push((self.now(), click));
        if (self.now(), self.clicks.len()) == (0, 1) {
            // A mistake from the beginning on is made before anything else happens.
            *self = Self::new(self.scene.clone(), std::mem::take(&mut self.clicks));
        }
        self.advance(self.now());
    }

    fn glances(&self) -> impl Iterator<Item = Glance> {
        (0..self.world.nodes()).map(|node| self.world.glance(node))
    }

    /// The node that leads. Of two leaders, that of the newer term is the real one.
    fn leader(&self) -> Option<usize> {
        let leads = |glance: &Glance| {
            glance.up && !glance.frozen && glance.role == Role::Raft(RoleName::Leader)
        };
        let leaders = self.glances().enumerate().filter(|(_, glance)| leads(glance));
        leaders.max_by_key(|(_, glance)| glance.term).map(|(node, _)| node)
    }

    /// The node that leads and that all of these follow.
    fn leads(&self, among: &[usize]) -> Option<usize> {
        let leader = self.leader().filter(|leader| among.contains(leader))?;
        let number = self.world.glance(leader).number;
        let follows = |node: &usize| self.world.glance(*node).leader == Some(number);
        among.iter().all(follows).then_some(leader)
    }

    /// Whether a node is a candidate or about to become one.
    fn any_campaigns(&self) -> bool {
        (0..self.world.nodes())
            .any(|node| self.is(node, RoleName::PreCandidate) || self.is(node, RoleName::Candidate))
    }

    fn is(&self, node: usize, role: RoleName) -> bool {
        let glance = self.world.glance(node);
        glance.up && glance.role == Role::Raft(role)
    }

    /// Whether the committed state of all these nodes has this value in a register.
    fn all_have(&self, among: &[usize], key: u8, value: u32) -> bool {
        among.iter().all(|node| self.register(*node, key) == value)
    }

    /// The value of a register in a node's committed state.
    fn register(&self, node: usize, key: u8) -> u32 {
        self.world.glance(node).registers[usize::from(key)]
    }

    /// The node that a tab has as its own.
    fn own_node(&self, tab: usize) -> Option<usize> {
        let is_own = |it: &Glance| it.place == Some(tab) && it.up && !it.adopted;
        self.glances().position(|glance| is_own(&glance))
    }

    /// Whether a node runs in a tab that has it as its own.
    fn own_node_is(&self, node: usize) -> bool {
        let glance = self.world.glance(node);
        glance.up && !glance.adopted
    }

    /// The value of a register in the committed state that the user of a tab sees.
    fn register_in(&self, tab: usize, key: u8) -> u32 {
        self.own_node(tab).map_or(0, |node| self.register(node, key))
    }

    /// The guest that judges the room.
    fn judge(&self) -> Option<usize> {
        self.glances().position(|glance| glance.up && !glance.frozen && glance.role == Role::Judge)
    }

    /// Where a node is: its tab, or the place behind the last tab, which is the browser's storage.
    fn place(&self, node: usize) -> Option<usize> {
        self.world.glance(node).place
    }

    fn term(&self, node: usize) -> u64 {
        self.world.glance(node).term
    }

    fn commit(&self, node: usize) -> u64 {
        self.world.glance(node).commit
    }

    /// The index of the last entry of a node's log.
    fn log_end(&self, node: usize) -> u64 {
        self.world.glance(node).last.index
    }

    fn is_voter(&self, node: usize) -> bool {
        self.world.view().nodes[node].member == "voter"
    }

    /// How many entries with this text a node has.
    fn count_entries(&self, node: usize, text: &str) -> usize {
        let view = self.world.view();
        view.nodes[node].log.iter().filter(|entry| entry.text == text).count()
    }

    /// Whether somebody was told something with these words at this place.
    fn has_said(&self, place: usize, words: &str) -> bool {
        let own = self.told.lines().iter().filter(|line| line.place == Some(place));
        own.filter(|line| line.kind == "answer").any(|line| line.text.contains(words))
    }

    /// The messages in flight from a process that carry entries behind `last` to somebody who has
    /// everything up to there.
    fn carrying(&self, from: usize, last: u64) -> Vec<u64> {
        let messages = self.world.view().messages.into_iter();
        let carries = messages.filter(|it| it.from == from && it.last > last);
        carries.filter(|it| self.log_end(it.to) >= last).map(|it| it.id).collect()
    }

    /// Notes since when each node has its present deadline.
    fn note_timers(&mut self) {
        let now = self.world.now();
        for node in 0..self.world.nodes() {
            let deadline = self.world.deadline(node).unwrap_or(0);
            let timer = self.timers.entry(node).or_default();
            if timer.1.abs_diff(deadline) > 1_000 {
                *timer = (now, deadline);
            }
        }
    }

    /// A short hash of what there is to see now.
    pub fn sum(&self) -> String {
        let seen = format!("{:?}", self.see());
        let hash = seen.bytes().fold(1, |hash, byte| mix(hash, byte.into()));
        base36(hash % 36u64.pow(5))
    }

    /// What there is to see now.
    pub fn see(&self) -> Seen {
        let mut view = self.world.view();
        let relative = |at: &mut Micros| *at = at.saturating_sub(self.began);
        relative(&mut view.now);
        for node in &mut view.nodes {
            node.deadline.iter_mut().for_each(relative);
        }
        for message in &mut view.messages {
            relative(&mut message.sent);
            relative(&mut message.arrives);
        }
        let since =
            |node| self.timers.get(&node).map_or(0, |(since, _)| since.saturating_sub(self.began));
        let since = (0..view.nodes.len()).map(since).collect();
        let now = self.now();
        let said = |place| {
            let recent = self.told.lines().iter().rev().take_while(|line| line.at + ANSWER > now);
            let mut own = recent.filter(|line| line.place == Some(place) && line.kind == "answer");
            let line = own.next().map_or("", |line| &line.text);
            let text = &line[line.find(['✓', '✗', '?']).unwrap_or(0)..];
            // There is room for the beginning only. The whole is among the lines.
            text.split([';', ':']).next().unwrap_or_default().to_string()
        };
        let said = (0..view.places.len()).map(said).collect();
        Seen { view, since, said, broken: self.broken.clone(), mistake: self.mistake() }
    }

    /// The known mistake that the code makes now, from 1 on; 0 for none.
    fn mistake(&self) -> usize {
        let made = self.clicks[..self.did.len()].iter().rev().find_map(|(_, click)| match click {
            Click::Mistake(nth) => Some(*nth),
            _ => None,
        });
        made.unwrap_or(0)
    }
}

/// For how long an answer stays in sight, in µs.
const ANSWER: Micros = 120_000;

/// Whether this build can make the known mistakes.
pub const MISTAKES: bool = cfg!(debug_assertions);

/// Makes the code make the known mistake with this number, from 1 on; 0 for none.
fn set_mistake(nth: usize) {
    let mistake = Mistake::ALL.into_iter().find(|mistake| *mistake as usize == nth);
    conflux::mistakes::make(mistake);
}
