//! Code that several native tests share.
#![allow(unreachable_pub)]

pub mod golden;
pub mod host_cluster;
pub mod node_cluster;
pub mod node_rig;
pub mod raft_cluster;
pub mod room_rig;
pub mod seeds;
