//! Finds the values in the JSON of a document's change (`www/package/sync/merge/operations.js`).
//!
//! Only the keys of the change's own format and its paths are structure. The value of any key that is
//! not named here is data, and stays whole. The JSON need not be valid, because no byte is dropped.

use super::format::{Field, MAX_PARTS, Part, Role, Step};
use super::reader::from_digits;

/// Whether this is a change, or arguments that start with one.
pub(super) fn is_change(json: &[u8]) -> bool {
    json.strip_prefix(b"[").unwrap_or(json).starts_with(br#"{"type":"@@conflux/change""#)
}

/// What the value of a key is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Key {
    /// Objects with further keys. What belongs to no key counts as this too.
    Nested,
    Structure,
    Path,
    Id,
    Seen,
    Revision,
    Length,
    At,
    Remove,
    Insert,
    Before,
    After,
    Data,
}

const KEYS: [(&[u8], Key); 17] = [
    (b"type", Key::Structure),
    (b"label", Key::Structure),
    (b"edits", Key::Nested),
    (b"op", Key::Structure),
    (b"path", Key::Path),
    (b"id", Key::Id),
    (b"revision", Key::Revision),
    (b"seen", Key::Seen),
    (b"steps", Key::Nested),
    (b"length", Key::Length),
    (b"at", Key::At),
    (b"remove", Key::Remove),
    (b"insert", Key::Insert),
    (b"before", Key::Before),
    (b"after", Key::After),
    (b"expects", Key::Id),
    (b"bases", Key::Structure),
];

/// Adds the parts of the change from `at` to the end of `bytes`. Returns where it has stopped.
pub(super) fn split_change(bytes: &[u8], mut at: usize, parts: &mut Vec<Part>) -> usize {
    let mut step = Step::default();
    // The key of the next value, and that of the last one.
    let (mut key, mut last) = (Key::Nested, Key::Nested);
    while let Some(&byte) = bytes.get(at)
        && parts.len() < MAX_PARTS
    {
        let is_entered = matches!(key, Key::Nested | Key::Seen) && matches!(byte, b'[' | b'{');
        if is_entered || matches!(byte, b',' | b']' | b'}') {
            at += 1;
            continue;
        }
        let whole = at..end_of_value(bytes, at);
        at = whole.end;
        let is_string = byte == b'"' && whole.len() > 1 && bytes[at - 1] == b'"';
        let range = if is_string { whole.start + 1..at - 1 } else { whole };
        let value = &bytes[range.clone()];
        if is_string && bytes.get(at) == Some(&b':') {
            key = KEYS.iter().find(|(name, _)| *name == value).map_or(Key::Data, |it| it.1);
            at += 1;
            continue;
        }
        let field = field_of(key, last, value, &mut step);
        if field == Field::Before {
            parts.push(Part { range: range.start..range.start, role: Role::Step(step) });
        }
        if key != Key::Structure {
            parts.push(Part {
                range,
                role: if key == Key::Path { Role::Path } else { Role::Value(field) },
            });
        }
        // The next object in a list belongs to no key, unlike the next id in `seen`.
        (last, key) = (key, if key == Key::Seen { key } else { Key::Nested });
    }
    at
}

/// How to encode a value. Also collects the numbers of a text's step.
fn field_of(key: Key, last: Key, value: &[u8], step: &mut Step) -> Field {
    let field = match key {
        Key::Id | Key::Seen => Field::Base36,
        Key::Revision | Key::Length | Key::At => Field::Decimal,
        Key::Remove => Field::Remove,
        Key::Insert => Field::Insert,
        // Other edits have keys with these names too.
        Key::Before if last == Key::Insert => Field::Before,
        Key::After if last == Key::Before => Field::After,
        _ => Field::Bytes,
    };
    match key {
        Key::Revision => step.version = to_number(value),
        Key::Seen => step.version = step.version.wrapping_add(1),
        Key::At => step.at = to_number(value),
        Key::Remove => step.removed = code_units(value),
        Key::Insert => step.inserted = code_units(value),
        _ => {}
    }
    let is_number = matches!(field, Field::Decimal | Field::Base36);
    if is_number && from_digits(value, field.radix()).is_none() { Field::Bytes } else { field }
}

/// Where the JSON value ends that starts at `at`. It has at least one byte.
fn end_of_value(bytes: &[u8], mut at: usize) -> usize {
    let (mut depth, mut is_in_string) = (0_usize, false);
    while let Some(&byte) = bytes.get(at) {
        at += 1;
        match byte {
            b'"' => is_in_string = !is_in_string,
            b'\\' => at += 1,
            _ if is_in_string => continue,
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        let is_delimited = matches!(bytes.get(at), Some(b',' | b':' | b']' | b'}'));
        if depth == 0 && !is_in_string && is_delimited {
            break;
        }
    }
    at.min(bytes.len())
}

fn to_number(digits: &[u8]) -> u32 {
    digits.iter().fold(0, |sum, digit| sum.wrapping_mul(10).wrapping_add((digit & 15).into()))
}

/// The length that JavaScript gives the string with this content. It counts too much for the rare
/// characters that are escaped as `\uXXXX`, and the next step then sends its context.
fn code_units(json: &[u8]) -> u32 {
    let (mut units, mut is_escaped) = (0, false);
    for &byte in json {
        is_escaped = !is_escaped && byte == b'\\';
        units += match byte {
            _ if is_escaped => 0,
            0x80..0xc0 => 0,
            0xf0.. => 2,
            _ => 1,
        };
    }
    units
}
