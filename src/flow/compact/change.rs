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

/// Adds the parts of the change from `at` to the end of `bytes`. Returns where it has stopped.
pub(super) fn split_change(bytes: &[u8], mut at: usize, parts: &mut Vec<Part>) -> usize {
    let mut step = Step::default();
    let mut key: &[u8] = &[];
    let mut has_context = false;
    while let Some(&byte) = bytes.get(at)
        && parts.len() < MAX_PARTS
    {
        let is_entered = matches!(key, b"" | b"edits" | b"steps" | b"seen");
        if matches!(byte, b',' | b']' | b'}') || is_entered && matches!(byte, b'[' | b'{') {
            at += 1;
            continue;
        }
        let whole = at..end_of_value(bytes, at);
        at = whole.end;
        let is_string = byte == b'"' && whole.len() > 1 && bytes[at - 1] == b'"';
        let range = if is_string { whole.start + 1..at - 1 } else { whole };
        let value = &bytes[range.clone()];
        if is_string && bytes.get(at) == Some(&b':') {
            (key, at) = (value, at + 1);
            continue;
        }
        let name = key;
        // The next object in a list belongs to no key, unlike the next id in `seen`.
        key = if name == b"seen" { name } else { b"" };
        let role = match name {
            b"type" | b"label" | b"op" | b"bases" => continue,
            b"path" => Role::Path,
            b"id" | b"seen" | b"expects" if from_digits(value, 36).is_some() => {
                step.version = step.version.wrapping_add((name == b"seen").into());
                Role::Value(Field::Base36)
            }
            b"revision" | b"length" | b"at" if from_digits(value, 10).is_some() => {
                // A step has its `at` behind its `length`.
                let number = if name == b"revision" { &mut step.version } else { &mut step.at };
                *number = to_number(value);
                Role::Value(Field::Decimal)
            }
            b"remove" => {
                step.removed = code_units(value);
                Role::Value(Field::Remove)
            }
            b"insert" => {
                (step.inserted, has_context) = (code_units(value), true);
                Role::Value(Field::Insert)
            }
            b"before" if has_context => {
                parts.push(Part { range: range.start..range.start, role: Role::Step(step) });
                Role::Value(Field::Before)
            }
            b"after" if has_context => Role::Value(Field::After),
            _ => Role::Value(Field::Bytes),
        };
        has_context &= matches!(role, Role::Value(Field::Insert | Field::Before));
        parts.push(Part { range, role });
    }
    at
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
    digits.iter().fold(0, |sum, digit| sum.wrapping_mul(10).wrapping_add((digit - b'0').into()))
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
