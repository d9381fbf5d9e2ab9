//! Rooms whose order the relay keeps: guests, and a durable log for each room.
//!
//! A guest's socket says who it is, and hands the guest's messages to the room's task. That task
//! runs the room's [`conflux::room::Keeper`], which decides what is appended and who judges. The
//! relay does not look into entries, nor into what guests send each other.
//!
//! **No guest misses a record.** A guest that enters first gets from the log what it lacks, as fast
//! as it reads (`sync`). When it has read everything, the room hands it the records that came meanwhile
//! and takes it in, in one step. Only then it can judge.
//!
//! **Several relays** can have guests of one room, if their logs are in one database. One of them keeps the
//! room (`task`). All have a branch of it (`branch`) for their own guests. What a branch and the room tell
//! each other crosses the bus once, however many guests it is for.
//!
//! The log's calls run in other threads. When the log fails, the room's connections are closed, and the
//! next guest opens the room again.
//!
//! Files, lower ones first:
//!
//! - `frames`: what the relay itself says, as frames
//! - `hello`: the first message of a connection, and the guest's id
//! - `public`, `keys`, `tokens`: who may enter a room, and what for
//! - `visitor`, `occupancy`: who is connected
//! - `messages`: what a room and its branches tell each other
//! - `lines`, `bus`: how that reaches another relay
//! - `logs`: the logs of all rooms, and who may use them
//! - `recent`: the last records, as frames
//! - `events`: what happens to a room
//! - `sync`: brings a guest up to date
//! - `snapshots`: snapshots that the judge sends, and how long older ones are kept
//! - `guest`, `branch`: the guests at this relay
//! - `task`: the room, which keeps the order
//! - `remote`: a branch whose room is at another relay
//! - `registry`: which rooms are in use
//! - `post`: passes messages between relays on
//! - `link`: the connection of a guest inside the relay
//! - `contents`, `listen`: what a room's log says, for programs that read it by HTTP
//! - `answers`, `calls`, `agent`: guests inside the relay that perform for HTTP requests
//! - `recovery`: finds the outcome of such a perform for a retry
//! - `forget`: forgets rooms that nobody has entered for long
//! - `socket`: serves a guest's socket

mod agent;
mod answers;
mod branch;
mod bus;
mod calls;
mod contents;
mod events;
mod forget;
mod frames;
mod guest;
mod hello;
mod keys;
mod lines;
mod link;
mod listen;
mod logs;
mod messages;
mod occupancy;
mod post;
mod public;
mod recent;
mod recovery;
mod registry;
mod remote;
mod snapshots;
mod socket;
mod sync;
mod task;
mod tokens;
mod visitor;

pub(crate) use self::agent::Agents;
pub(crate) use self::answers::{Answer, Key, Progress};
pub(crate) use self::bus::Bus;
pub(crate) use self::calls::Call;
pub(crate) use self::contents::{Follower, News};
pub(crate) use self::forget::{Forgetting, forget};
pub(crate) use self::listen::listen;
pub(crate) use self::logs::{Logs, Opened, Storage};
pub(crate) use self::recovery::{Recovered, recover};
pub(crate) use self::registry::Registry;
pub(crate) use self::socket::serve;
pub(crate) use self::tokens::{Access, Tokens};

/// A random number, which nobody can foresee.
pub(crate) fn random() -> u64 {
    getrandom::u64().expect("the operating system has random numbers")
}
