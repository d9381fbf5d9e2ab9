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
//! - `occupancy`: whether a room has users
//! - `dispatcher`: chooses a service for each room that needs a judge
//! - `logs`: the logs of all rooms, and who may use them
//! - `storage`: one room's log
//! - `saved`: whether it is stored as a state
//! - `events`, `task`: runs a room's service
//! - `registry`: which rooms are in use
//! - `changes`: closes rooms that were deleted or replaced
//! - `post`: passes messages between relays on
//! - `forget`: forgets rooms that nobody has entered for long

mod changes;
mod dispatcher;
mod events;
mod forget;
mod logs;
mod occupancy;
mod post;
mod registry;
mod saved;
mod storage;
mod task;

pub(crate) use self::changes::Changes;
pub(crate) use self::events::Event;
pub(crate) use self::forget::{Forgetting, forget};
pub(crate) use self::logs::{Extras, Logs, Opened, Storage};
pub(crate) use self::registry::{Entrance, Registry};
