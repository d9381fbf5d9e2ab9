//! Rooms whose order the relay keeps: guests, and a durable log for each room.
//!
//! A guest's socket says who it is, and hands the guest's messages to the room's task. That task
//! runs the room's [`conflux::room::service::Service`], which makes all decisions within a room. The
//! relay does not look into entries, nor into what guests send each other.
//!
//! The log's calls run in other threads. When the log fails, the room's connections are closed, and the
//! next guest opens the room again.
//!
//! Files, lower ones first:
//!
//! - `hello`: the first message of a connection, and the guest's id
//! - `public`, `verifier`, `jwks`, `keys`, `keyring`: the keys that verify tokens
//! - `jwt`, `tokens`, `expiry`: who may enter a room, what for, and how long
//! - `occupancy`: whether a room has users
//! - `announcements`, `lines`, `bus`: messages between relays
//! - `dispatcher`: chooses a service for each room that needs a judge
//! - `logs`: the logs of all rooms, and who may use them
//! - `storage`: one room's log
//! - `events`, `task`: runs a room's service
//! - `registry`: which rooms are in use
//! - `revocations`, `grant`: revoked tokens, and the authorization of sockets and requests
//! - `post`: passes messages between relays on
//! - `link`: the connection of a guest inside the relay
//! - `contents`, `listen`: what a room's log says, for programs that read it by HTTP
//! - `answers`, `calls`, `agent`: guests inside the relay that perform for HTTP requests
//! - `recovery`: finds the outcome of such a perform for a retry
//! - `probe`: waits for a judge, and fetches its state
//! - `mirrors`, `services`: rooms that a service has not mirrored, and its socket
//! - `forget`: forgets rooms that nobody has entered for long
//! - `socket`: serves a guest's socket

mod agent;
mod announcements;
mod answers;
mod bus;
mod calls;
mod contents;
mod dispatcher;
mod events;
mod expiry;
mod forget;
mod grant;
mod hello;
mod jwks;
mod jwt;
mod keyring;
mod keys;
mod lines;
mod link;
mod listen;
mod logs;
mod mirrors;
mod occupancy;
mod post;
mod probe;
mod public;
mod recovery;
mod registry;
mod revocations;
pub(crate) mod services;
mod socket;
mod storage;
mod task;
mod tokens;
mod verifier;

pub(crate) use self::agent::Agents;
pub(crate) use self::answers::{Answer, Key, Progress};
pub(crate) use self::bus::Bus;
pub(crate) use self::calls::Call;
pub(crate) use self::contents::{Follower, News, cursor};
pub(crate) use self::forget::{Forgetting, forget};
pub(crate) use self::grant::{Grant, authorize};
pub(crate) use self::keyring::Keyring;
pub(crate) use self::listen::listen;
pub(crate) use self::logs::{Logs, Opened, Storage};
pub(crate) use self::probe::{Current, Probe};
pub(crate) use self::recovery::{Recovered, recover};
pub(crate) use self::registry::Registry;
pub(crate) use self::revocations::Revocations;
pub(crate) use self::socket::{Admission, serve};
pub(crate) use self::tokens::{Scope, Tokens};

/// A random number, which nobody can foresee.
pub(crate) fn random() -> u64 {
    getrandom::u64().expect("the operating system has random numbers")
}
