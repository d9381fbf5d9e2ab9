//! The parts of the relay that are libraries: the durable logs of rooms.
//!
//! The relay itself is the program `conflux-relay` (`main.rs`).

pub mod log;
pub mod repeats;
