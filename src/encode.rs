//! Values as bytes, in postcard's encoding.

use serde::Serialize;

/// Appends a value. `bytes` should have room for all of a large one, so that it is copied only once.
pub fn append(value: &(impl Serialize + ?Sized), bytes: Vec<u8>) -> Vec<u8> {
    postcard::serialize_with_flavor(value, bytes).expect("memory takes any value")
}

/// A value as bytes.
pub fn encode(value: &(impl Serialize + ?Sized)) -> Vec<u8> {
    append(value, Vec::new())
}
