//! Asks a room's judge to save its state.
//!
//! The request is a [`Note`] in an ordinary guest's frame. So it reaches the judge whichever relay
//! owns the room.

use std::sync::Arc;

use conflux::host::transport::Message;
use conflux::room::{FromRelay, Note, Position};

use super::link::Link;
use crate::queue::CloseReason;
use crate::room::Registry;

/// Returns whether the room has a judge to ask. `end` is a recent end of its log.
pub(crate) async fn request_save(
    registry: &Arc<Registry>,
    room: &str,
    end: Position,
) -> Result<bool, CloseReason> {
    let mut link = Link::visit(registry, room, end)?;
    loop {
        for message in link.receive().await?.1 {
            if let Message::Relay(FromRelay::Judge { judge, .. }) = message {
                return Ok(judge.inspect(|it| link.send_note(*it, Note::SaveRequested)).is_some());
            }
        }
    }
}
