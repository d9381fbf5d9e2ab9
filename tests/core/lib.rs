//! All native tests of the core: `cargo test -p conflux-tests raft::` runs those of one file. They are
//! one program, because many take minutes to build, and a crate of their own, because only the core has
//! to be fast.
#![cfg(test)]
#![allow(missing_docs)]

mod changed_reducers;
mod checks;
mod common;
mod compact;
mod connection;
mod deployments;
mod elastic;
mod elastic_controller;
mod elastic_host;
mod first_state;
mod fixed_random;
mod flow;
mod formation;
mod formats;
mod forming_golden;
mod host;
mod hung_leaders;
mod large_states;
mod newcomers;
mod node;
mod node_performs;
mod presence;
mod purity;
mod raft;
mod raft_chunks;
mod raft_golden;
mod raft_learners;
mod raft_lines;
mod raft_members;
mod raft_sharing;
mod raft_slow_disks;
mod raft_slow_tabs;
mod releases;
mod rest;
mod room_golden;
mod room_guest;
mod room_keeper;
mod room_next_judge;
mod room_random;
mod room_rest;
mod sessions;
mod store;
