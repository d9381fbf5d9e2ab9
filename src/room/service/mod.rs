//! The server side of a room, as a pure state machine. The relay, the simulator and in-memory rooms
//! all run [`Service`]; they supply the connections, the log and the clock.
//!
//! **No guest misses a record.** A guest that enters first replays the log at its own pace. When it
//! has read everything, it receives the records appended meanwhile and starts following, in one step.
//! Only then can it judge.
//!
//! **Several relays** can serve one room. One of them owns it, and each has a branch for its own
//! guests. A message between owner and branch crosses the bus once, however many guests it is for.
//!
//! Files, lower ones first:
//!
//! - `close`, `visitor`, `frames`: close reasons, a guest's identity and rights, frame encoding
//! - `life`: what remains of a room's earlier logs
//! - `messages`: the protocol between the owner and its branches
//! - `log`: what the service needs of a log, and a log in memory
//! - `recent`, `replay`: catching up from memory, or from the log
//! - `snapshots`: uploads, and how long old snapshots are kept
//! - `types`: configuration, inputs and effects
//! - `rest`: a room without a judge, until somebody needs one
//! - `branch`: the connections at one relay, and what each may send
//! - `owner`: admission, routing and the keeper, for the guests at all relays
//! - `machine`: [`Service`], which connects the two

mod branch;
mod close;
mod frames;
mod life;
mod log;
mod machine;
mod messages;
mod owner;
mod recent;
mod replay;
mod rest;
mod snapshots;
mod types;
mod visitor;

pub use self::close::CloseReason;
pub use self::frames::{Received, count_broadcasts};
pub use self::life::Life;
pub use self::log::{MemoryLog, Reader, Request, Response, SHORT_LOG, Snapshot, is_worth_cutting};
pub use self::machine::Service;
pub use self::messages::{RelayId, ToBranch, ToRoom};
pub use self::replay::Replay;
pub use self::types::{Config, Demand, Effect, Input, Saved, SocketId, StopReason};
pub use self::visitor::{Visitor, connection_id};
