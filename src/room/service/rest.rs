//! A room at rest, which has no judge until somebody needs one.
//!
//! Its users are told that [`NEXT_JUDGE`] judges. The first frame to that address asks for a server.
//! Such frames are held for the next judge, because a page may close in the click of its first
//! edit. They reach only that judge, and only in its first epoch, so to the judge they are frames
//! that were sent at the start of that epoch.
//!
//! [`NEXT_JUDGE`]: crate::order::NEXT_JUDGE

use super::types::Saved;
use super::visitor::Visitor;
use crate::raft::{Blob, Time};
use crate::room::protocol::{Epoch, GuestId};

/// After so long without the judge that they need, users are told that there is none, in ms.
const PATIENCE: Time = 1_000;
/// Frames beyond so many bytes are dropped. Their senders repeat them when the judge is there.
const MAX_HELD: usize = 16 << 20;
/// So are frames that have waited for so long, in ms. After a minute, the relay may no longer hear
/// that their sender's token was revoked.
const LONGEST_HOLD: Time = 50_000;

#[derive(Debug)]
pub(super) struct Held {
    pub(super) sender: Visitor,
    pub(super) frame: Blob,
    until: Time,
}

#[derive(Debug, Default)]
pub(super) enum Rest {
    /// The room has not rested.
    #[default]
    Never,
    /// Nobody has needed a judge yet.
    Resting(Saved),
    /// Frames wait for a judge. Until `shown_until`, users may send more.
    Waking { held: Vec<Held>, bytes: usize, shown_until: Option<Time> },
    /// The judge of this epoch has ended the rest.
    Ended(Epoch),
}

impl Rest {
    /// Whether users are told that the next judge judges.
    pub(super) fn is_shown(&self) -> bool {
        matches!(self, Self::Resting(_) | Self::Waking { shown_until: Some(_), .. })
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        if let Self::Waking { shown_until, .. } = self { *shown_until } else { None }
    }

    /// Returns whether the users must now be told that nobody judges.
    pub(super) fn handle_tick(&mut self, now: Time) -> bool {
        let Self::Waking { shown_until, .. } = self else { return false };
        shown_until.take_if(|at| *at <= now).is_some()
    }

    /// Keeps a frame for the next judge, if the room waits for one.
    pub(super) fn hold(&mut self, now: Time, sender: &Visitor, frame: Blob) {
        if matches!(self, Self::Resting(_)) {
            *self = Self::Waking { held: Vec::new(), bytes: 0, shown_until: Some(now + PATIENCE) };
        }
        let Self::Waking { held, bytes, .. } = self else { return };
        *bytes += frame.len() + size_of::<Held>();
        if *bytes <= MAX_HELD {
            held.push(Held { sender: sender.clone(), frame, until: now + LONGEST_HOLD });
        }
    }

    /// Drops the frames of a guest whose token was revoked.
    pub(super) fn revoke(&mut self, guest: GuestId) {
        if let Self::Waking { held, .. } = self {
            held.retain(|it| it.sender.guest != guest);
        }
    }

    /// An epoch has begun. Returns the frames for its judge.
    pub(super) fn end(&mut self, now: Time, epoch: Epoch) -> Vec<Held> {
        if matches!(self, Self::Never | Self::Ended(_)) {
            return Vec::new();
        }
        let Self::Waking { held, .. } = std::mem::replace(self, Self::Ended(epoch)) else {
            return Vec::new();
        };
        held.into_iter().filter(|it| now < it.until).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::room::protocol::Position;

    #[test]
    fn the_first_judge_gets_the_frames_that_are_neither_old_nor_revoked() {
        let saved = Saved { end: Position::new(2, 1), version: 1, is_mirrored: false };
        let mut rest = Rest::Resting(saved);
        for (guest, now) in [(1, 0), (2, 1), (3, 2)] {
            let (name, claims, frame) = Default::default();
            let sender =
                Visitor { guest, connection: 0, may_write: true, may_judge: false, name, claims };
            rest.hold(now, &sender, frame);
        }
        rest.revoke(3);
        let senders = |held: Vec<Held>| held.iter().map(|it| it.sender.guest).collect::<Vec<_>>();
        assert_eq!(senders(rest.end(LONGEST_HOLD, 5)), [2]);
        assert!(rest.end(LONGEST_HOLD, 6).is_empty());
        assert!(matches!(rest, Rest::Ended(5)));
    }
}
