//! Guests inside the relay, which serve HTTP requests.
//!
//! Files, lower ones first:
//!
//! - `link`: the connection of such a guest
//! - `contents`, `listen`: what a room's log says
//! - `answers`, `calls`, `agent`: performs
//! - `recovery`: finds the outcome of a perform for a retry
//! - `probe`: waits for a judge, and fetches its state
//! - `save`: asks a judge that is present to save its state

mod agent;
mod answers;
mod calls;
mod contents;
mod link;
mod listen;
mod probe;
mod recovery;
mod save;

pub(crate) use self::agent::Agents;
pub(crate) use self::answers::{Answer, Key, Progress};
pub(crate) use self::calls::Call;
pub(crate) use self::contents::{Action, Contents, Follower, News, cursor, is_larger, json};
pub(crate) use self::link::Link;
pub(crate) use self::listen::listen;
pub(crate) use self::probe::{Current, Demand, Probe};
pub(crate) use self::recovery::{Recovered, recover};
pub(crate) use self::save::request_save;
