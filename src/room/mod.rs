//! Rooms: people on different devices, with a relay between them that keeps the order.
//!
//! Nobody votes in a room, because devices come and go. A durable log decides instead: whoever
//! wants to append says behind which position, and the log refuses if something else stands there.
//! One guest judges, as a leader does, and the relay's keeper appends what the judge proposes.
//!
//! Files, lower ones first:
//!
//! - `protocol`: what a log consists of, and what a guest and its keeper tell each other
//! - `keeper`: appends proposals and appoints the judge
//! - `service`: the whole server side, around the keeper
//! - `guest`: the part of a page or a process

mod guest;
mod keeper;
mod note;
mod protocol;
pub mod service;
mod speed;

pub use self::guest::{Guest, chunk_bytes};
pub use self::keeper::{Keeper, Output};
pub use self::note::Note;
pub use self::protocol::{
    Chunk, ConnectionId, Content, Epoch, Fitness, FromRelay, GuestId, Index, Outcome, Position,
    Record, Stored, ToGuest, ToKeeper, ToRelay,
};
