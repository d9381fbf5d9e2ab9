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

/// For `#[serde(with)]`: a variant that this build can neither write nor read. Unlike with
/// `#[serde(skip)]`, the later variants keep their numbers.
#[cfg(not(feature = "clusters"))]
pub(crate) mod absent {
    use serde::{Deserializer, Serializer, de, ser};

    pub(crate) fn serialize<T, S: Serializer>(_: &T, _: S) -> Result<S::Ok, S::Error> {
        Err(ser::Error::custom("absent"))
    }

    pub(crate) fn deserialize<'de, T, D: Deserializer<'de>>(_: D) -> Result<T, D::Error> {
        Err(de::Error::custom("absent"))
    }
}
