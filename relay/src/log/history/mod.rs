//! A room's history: its actions with their authors and times, and some of its states.
//!
//! **The state at an index is the last saved state up to it, with the actions in between.** Each action
//! names the row before it, so a reader notices a gap. Indexes are those that a mirror gets, and go on
//! increasing when a room is replaced.
//!
//! Files, lower ones first:
//!
//! - `rows`: the tables, and reading their rows
//! - `prune`: deletes the older part
//! - `states`: decides which states are saved
//! - `record`: copies what is new in a room's log

mod prune;
mod record;
mod rows;
mod states;

pub use self::prune::Forgotten;
pub(super) use self::prune::{
    Cut, begin, clear, clear_step, expired, expiring, has_later, plan, step, trim,
};
pub(super) use self::record::{record, record_if_kept};
pub(super) use self::rows::{CREATE, ENABLED, entries, outline, stamp, state};
pub use self::rows::{Entry, Moment, Outline, Retention, Saved, Window};
pub(super) use self::states::{keep_snapshots, lacks_snapshot, may_lack_snapshot, supply};
