//! Checks of Conflux's core. They run the real modules (`raft`, `store`, `node`, `formation`,
//! `elastic`, `host`), not a copy of them.
//!
//! - [`world`]: the simulator of fixed clusters. One seed decides everything: processes, network,
//!   disks, clocks, clients and faults. The same seed gives the same trace, byte for byte.
//! - [`tabs`]: the simulator of elastic clusters in one [`browser`].
//! - [`invariants`] and [`history`]: what must hold after every step, and for what clients saw.
//! - [`lab`]: a world that somebody watches and disturbs, forwards and backwards.
//! - [`watch`]: what one sees of a world and does in it, whichever simulator it belongs to.
//! - [`shrink`]: finds a smaller run that also fails.
//! - [`plan`]: what to run, and how a run ended.
//! - [`traces`]: prints what happens, to compare it with what happens in WebAssembly.
//! - [`model`]: visits every state of small clusters.
//! - [`fuzz`]: the functions that a fuzzer calls.

#[macro_use]
mod shared;

pub mod browser;
pub mod clock;
pub mod conditions;
pub mod disk;
pub mod fuzz;
pub mod history;
pub mod invariants;
pub mod lab;
mod line;
pub mod machine;
pub mod mistakes;
#[cfg(not(target_family = "wasm"))]
pub mod model;
pub mod parallel;
pub mod pipe;
pub mod plan;
pub mod rooms;
pub mod schedule;
pub mod shrink;
pub mod tabs;
pub mod traces;
pub mod watch;
pub mod world;
