//! The files of rooms, with `--files`.
//!
//! A file's id is the SHA-256 of its content. It arrives in pieces, from any number of clients and in
//! any order. A stored byte is never replaced, and **a file is served only after all of its stored
//! bytes have been read back and hashed.** So an upload needs no lock, and can always be repeated.
//!
//! Files, lower ones first:
//!
//! - `unused`: since when the app has not used a file
//! - `rows`: the tables, and what one transaction does with them
//! - `cleanup`: deletes the files of deleted rooms, and uploads that were given up

pub(super) mod cleanup;
pub(super) mod rows;
pub(super) mod unused;
