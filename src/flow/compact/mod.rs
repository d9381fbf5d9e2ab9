//! The compact form of ordered frames. It exists only on a connection, and is lossless.
//!
//! Most of a small frame is structure that the connection has carried before: the header, the
//! session, and the keys and paths of a change. So a frame is cut into *pieces* of structure, each
//! followed by a value. Both sides number the pieces, and also the lists of their numbers, the
//! *shapes*. A message then consists of a shape's number and the values:
//!
//! ```text
//! message      definition*  FRAME or KEPT_FRAME  shape's number  value*
//! definition   DEFINITION  length  bytes             gets the next number
//! piece        structure  field                      says how its value is encoded
//! ```
//!
//! **The app's data is never compared with earlier data**, because a message's size would then
//! reveal how well a guess matches a secret. Values are sent in full, with two exceptions that depend
//! on where a value comes from: a key's context while its session types at one place (`context`), and
//! an action that returns to its author unchanged (`uploads`).
//!
//! Files, lower ones first:
//!
//! - `format`: the kinds of sections and values
//! - `reader`: numbers and bytes
//! - `table`: the numbered pieces and shapes
//! - `context`, `uploads`: what else both sides remember
//! - `change`, `split`: where the values are in a change's JSON, and in a frame
//! - `packer`, `unpacker`: the two directions

mod change;
mod context;
mod format;
mod packer;
mod reader;
mod split;
mod table;
mod unpacker;
mod uploads;

pub(super) use self::format::is_compact;
pub(super) use self::packer::Packer;
pub(super) use self::unpacker::Unpacker;
pub(super) use self::uploads::Uploads;
