//! The settings of a store, and the limits that follow from them.

use std::fmt;

use super::machine::Failure;
use super::sessions::Sessions;
use crate::raft::Time;

/// The settings of a store.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// The largest arguments and the largest action, in bytes.
    pub max_action_bytes: usize,
    /// How many bytes go into one message; larger arguments are sent in chunks.
    pub max_message_bytes: usize,
    /// The relay of a room takes frames of so many bytes at most.
    pub max_frame: usize,
    /// How many bytes of method names and arguments may be pending on this node.
    pub max_pending_bytes: usize,
    /// How long to wait for the leader's answer before asking again, in ms.
    pub retry: Time,
    /// How long a change waits at most until the nodes compare their states, in ms: a tab that runs other
    /// code than the rest shows something wrong until then.
    pub check_after: Time,
    /// How long actions must pause until a small state is stored, in ms. `None`: only a long log is
    /// compacted.
    pub rest_after: Option<Time>,
    /// Replaces `check_after` and `rest_after` while all unsaved actions are changes
    /// ([`super::Machine::is_change`]), in ms. `None`: changes count like other actions.
    pub changes_after: Option<Time>,
    /// A leader waits for [`super::Store::approve_replay`], because its room can be copied.
    pub waits_for_copy: bool,
    /// The node may be a page that stays open while the app changes ([`super::Notice::OtherBuild`]).
    pub can_reload: bool,
    /// The node is a server's. It reports its verdicts and keeps their messages out of the log, sends
    /// fewer receipts, delays idle clients' acknowledgements, and migrates no state just to display it.
    pub is_service: bool,
    /// The log is compacted when it has grown by this many bytes, or by the size of the last
    /// snapshot if that is more.
    pub compact_bytes: usize,
    /// How many bytes the states behind entries that are not applied may take, if each of them is a
    /// copy: the larger the state is, the fewer such entries there are.
    pub max_tail_bytes: usize,
    /// The version of the application, which entries and snapshots carry; or [`CARETAKER`].
    pub version: u32,
    /// How many sessions may be open. It must be the same on every node of a cluster, because
    /// opening one more closes another, and every node must close the same one.
    pub max_sessions: usize,
    /// Whether the first performs are sent right behind `Open`, and an idle guest stops its retry
    /// timer. Simulators turn it off for the seeds that were recorded without it.
    pub sends_early: bool,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            max_action_bytes: Self::ACTION_BYTES as usize,
            max_message_bytes: 256 << 10,
            max_frame: usize::MAX,
            max_pending_bytes: 16 << 20,
            retry: 300,
            check_after: 5_000,
            rest_after: Some(750),
            changes_after: None,
            waits_for_copy: false,
            can_reload: false,
            is_service: false,
            compact_bytes: 256 << 10,
            max_tail_bytes: 256 << 20,
            version: 1,
            max_sessions: Sessions::MAX,
            sends_early: true,
        }
    }
}

/// Whether this build can be a server's. Browsers download a module without that code.
pub(crate) const CAN_SERVE: bool = !cfg!(feature = "js") || cfg!(feature = "memory-room");

impl Config {
    /// [`Self::is_service`], in a form that lets the compiler remove a server's code.
    pub(crate) fn serves(&self) -> bool {
        CAN_SERVE && self.is_service
    }

    /// The default of `max_action_bytes`. It leaves room for the paths and keys of 4 MiB of data.
    pub const ACTION_BYTES: u32 = 6 << 20;
    /// A server's `changes_after`.
    pub const CHANGES_AFTER: Time = 10_000;

    /// How long to wait before asking a node again that has been silent for `silence` ms. The pause
    /// grows by half each time, up to a limit.
    pub(crate) fn retry_after(&self, silence: Time) -> Time {
        (silence / 2).clamp(self.retry, 16 * self.retry)
    }

    /// How many bytes go into one message. A frame ends with the first message that makes it so long:
    /// see [`crate::wire::FrameWriter`].
    pub(crate) fn message_bytes(&self) -> usize {
        self.max_message_bytes.min(self.max_frame / 8)
    }

    /// The largest arguments and the largest action, in bytes. An entry travels as a whole, behind other
    /// messages.
    pub(crate) fn action_bytes(&self) -> usize {
        self.max_action_bytes.min(self.max_frame / 4 * 3)
    }

    /// Refuses arguments or an action of this size, in bytes, if they are too large.
    pub(crate) fn check_size(&self, what: fmt::Arguments<'_>, size: usize) -> Result<(), Failure> {
        let max = self.action_bytes();
        let limit = match max < self.max_action_bytes {
            true => "the relay's limit (--max-message)",
            false => "maxActionBytes",
        };
        match size <= max {
            true => Ok(()),
            false => {
                Err(Failure::new("TOO_LARGE", format!("{what} {size} bytes, and {limit} is {max}")))
            }
        }
    }
}
