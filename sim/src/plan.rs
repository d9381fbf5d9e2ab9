//! What to run, and how a run ended: the same for clusters, tabs and rooms.

use std::fmt;

use crate::conditions::Faults;

/// What is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Simulator {
    /// Fixed clusters.
    Clusters,
    /// Elastic clusters, in the tabs of a browser.
    Tabs,
    /// Rooms.
    Rooms,
}

impl Simulator {
    /// How links call a seed of this simulator.
    pub fn name(self) -> &'static str {
        match self {
            Self::Clusters => "seed",
            Self::Tabs => "tabs",
            Self::Rooms => "rooms",
        }
    }

    /// The command that runs it.
    pub fn command(self) -> &'static str {
        match self {
            Self::Clusters => "cargo xtask sim",
            Self::Tabs => "cargo xtask sim --tabs",
            Self::Rooms => "cargo xtask sim --rooms",
        }
    }
}

/// What to run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Decides everything that the other fields do not.
    pub seed: u64,
    /// How many members a fixed cluster has; otherwise the seed decides.
    pub nodes: Option<usize>,
    /// How many events there are before the faults stop.
    pub steps: u64,
    /// Faults that must not happen in a fixed cluster.
    pub without: Faults,
    /// In a room, performs outlive their page: the next one goes on as the same guest.
    pub queues: bool,
    /// Whether to keep the trace.
    pub trace: bool,
}

impl Plan {
    /// How many events a run has by default.
    pub const STEPS: u64 = 4_000;

    /// From this seed on, clients send their first performs right behind `Open` and use `latest`.
    /// Below it they do neither, so that the recorded seeds keep their runs.
    pub const CURRENT_CLIENTS: u64 = 10_000_000;

    /// See [`Self::CURRENT_CLIENTS`].
    pub fn has_current_clients(&self) -> bool {
        self.seed >= Self::CURRENT_CLIENTS
    }

    /// Below [`Self::CURRENT_CLIENTS`] nodes save no state when actions pause.
    pub(crate) fn rest_after(&self) -> Option<conflux::raft::Time> {
        conflux::store::Config::default().rest_after.filter(|_| self.has_current_clients())
    }

    /// From this seed on, rooms are replaced and deleted, and replace a slow judge. Below it the
    /// recorded seeds keep their runs.
    pub const LIFE_CYCLE: u64 = 20_000_000;

    /// See [`Self::LIFE_CYCLE`].
    pub fn has_life_cycle(&self) -> bool {
        self.seed >= Self::LIFE_CYCLE
    }

    /// From this seed until [`Self::BANDWIDTH`], few guests can judge, an empty room rests, and
    /// relays drop some messages between guests.
    pub const REST: u64 = 25_000_000;

    /// See [`Self::REST`].
    pub fn has_rest(&self) -> bool {
        (Self::REST..Self::BANDWIDTH).contains(&self.seed)
    }

    /// From this seed on, the links of rooms and fixed clusters have a bandwidth.
    pub const BANDWIDTH: u64 = 30_000_000;

    /// See [`Self::BANDWIDTH`].
    pub fn has_bandwidth(&self) -> bool {
        self.seed >= Self::BANDWIDTH
    }

    /// The `latest` key of a perform. Runs of consecutive tickets share one of two keys, or have none.
    pub fn key(&self, ticket: u64) -> conflux::client::Key {
        if self.has_current_clients() { (ticket / 16 % 3) as u32 } else { 0 }
    }

    /// A run of the usual length in which every fault may happen.
    pub fn new(seed: u64) -> Self {
        let (steps, without) = (Self::STEPS, Faults::default());
        Self { seed, nodes: None, steps, without, queues: false, trace: false }
    }
}

/// How a run ended.
#[derive(Clone, Debug)]
pub struct Report<S> {
    /// The plan.
    pub plan: Plan,
    /// What did not hold.
    pub failure: Option<String>,
    /// Numbers.
    pub stats: S,
    /// How many members a fixed cluster had.
    pub nodes: usize,
    /// The faults that could happen in a fixed cluster.
    pub faults: Faults,
    /// What happened, line by line, if the plan asks for a trace.
    pub trace: Vec<String>,
}

/// What happened in runs, in numbers. They are printed in one line.
pub trait Numbers: Default + fmt::Display + Send {
    /// Adds the numbers of other runs.
    fn add(&mut self, other: &Self);
    /// How many events there were.
    fn events(&self) -> u64;
}

/// Declares the numbers of a simulator, each with the words that are printed behind it.
macro_rules! numbers {
    ($($(#[$doc:meta])* $name:ident: $words:literal,)*) => {
        /// How a run ended.
        pub type Report = $crate::plan::Report<Stats>;

        /// What happened in runs, in numbers.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct Stats {
            /// Runs.
            pub runs: u64,
            /// Events.
            pub events: u64,
            /// Simulated time.
            pub time: $crate::clock::Micros,
            $($(#[$doc])* pub $name: u64,)*
        }

        impl $crate::plan::Numbers for Stats {
            fn add(&mut self, other: &Self) {
                self.runs += other.runs;
                self.events += other.events;
                self.time += other.time;
                $(self.$name += other.$name;)*
            }

            fn events(&self) -> u64 {
                self.events
            }
        }

        impl std::fmt::Display for Stats {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                let hours = self.time as f64 / 3.6e9;
                write!(f, "{} runs, {} events, {hours:.1} h simulated", self.runs, self.events)?;
                $(write!(f, ", {} {}", self.$name, $words)?;)*
                Ok(())
            }
        }
    };
}
pub(crate) use numbers;
