//! Conflux: Redux for a cluster. There is one reducer, one state and many nodes, and Raft decides
//! the order of actions.
//!
//! The modules, from the top down. Each uses only modules below it:
//!
//! - `js`, the interface to JavaScript (only on wasm)
//! - [`host`], which runs nodes in a tab or a Node.js process
//! - [`elastic`], clusters of tabs: which host runs which node, and which nodes are members
//! - [`formation`], fixed clusters: how the nodes agree on their members
//! - [`room`], what guests of a room and their relay say to each other
//! - [`flow`], priorities, windows and compression on a guest's connection
//! - [`presence`], what nodes say about themselves and nobody keeps
//! - [`broadcast`], small values for everyone who is there now
//! - [`node`], one node: Raft, the store, and the order of their effects
//! - [`client`], what the user asks for, and the session in which it is done
//! - [`storage`], the records of a node as bytes
//! - [`store`], the replicated state container
//! - [`order`], what the store needs of the layer below it
//! - [`raft`], consensus
//! - [`wire`], frames and their encoding
//!
//! Beside them are [`connection`], the life of a connection to a relay, [`sorted`], maps and sets for all modules, [`encode`], values as bytes, and [`mistakes`], known mistakes that
//! tests can switch on in these modules.
//!
//! Without the default feature `clusters`, a host runs only in a room. The modules stay, but nothing
//! reaches the code for Raft's elections and replication, so a program does not contain it.
//!
//! All modules except `js` and `host::web` are pure: time and seed come in as arguments, effects go
//! out as values. `tests/core/purity.rs` checks that.

// The default build reports what no build uses.
#![cfg_attr(not(feature = "clusters"), allow(dead_code, unused_variables))]

pub mod broadcast;
pub mod client;
pub mod connection;
pub mod elastic;
pub mod encode;
pub mod flow;
pub mod formation;
pub mod host;
#[cfg(all(target_arch = "wasm32", target_os = "unknown", feature = "js"))]
pub mod js;
pub mod mistakes;
pub mod node;
pub mod order;
pub mod presence;
pub mod profile;
pub mod raft;
pub mod room;
pub mod sorted;
pub mod storage;
pub mod store;
pub mod wire;
