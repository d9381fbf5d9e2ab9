//! The sockets of a judge service (`serveRooms`).
//!
//! Files, lower ones first:
//!
//! - `reports`: what a service says about a room
//! - `wakeups`: rooms whose time has come
//! - `recovery`: rooms that a service has left without a report
//! - `socket`: the socket for announcements
//! - `streams`: the socket for its rooms

mod recovery;
mod reports;
mod socket;
mod streams;
mod wakeups;

pub(crate) use self::socket::{MAX_MESSAGE, dispatch, serve};
pub(crate) use self::streams::serve as serve_streams;
