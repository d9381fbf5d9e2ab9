//! Finds the values in a frame.
//!
//! This follows the encoding of the few messages that each edit causes, because decoding a frame would
//! copy it, and a page has no encoder for the relay's messages. From the first other message on, the
//! frame is one value. A mistake here costs bytes, but cannot change a frame.

use std::ops::Range;

use super::change::{is_change, split_change};
use super::format::{Field, MAX_PARTS, Part, Role};
use super::reader::Reader;
use crate::flow::segment::Side;
use crate::flow::sender::SMALL_FRAME;
use crate::wire::SUM;

// Variant indexes, which are part of the wire format.
/// `ToRelay::Keeper`, and `ToKeeper::Propose`.
const PROPOSE: &[u8] = &[1, 1];
/// `transport::Message::Node`, and `Packet::Store`.
const TO_STORE: &[u8] = &[1, 1];
/// `store::Body::Perform`.
const PERFORM: &[u8] = &[2];
/// `transport::Message::Relay`, and `FromRelay::Records` or `FromRelay::Durable`.
const RECORDS: &[u8] = &[3, 2];
const DURABLE: &[u8] = &[3, 3];
/// `Content::Entries`.
const ENTRIES: &[u8] = &[1];
/// `store::Command::Action`.
const ACTION: &[u8] = &[2];
const SOME: &[u8] = &[1];
const EMPTY: &[u8] = &[0];

/// The parts of a frame in their order, and where its last value starts, which has all the rest.
/// In a large frame, only the requests and actions are found.
pub(super) fn split(frame: &[u8], sender: Side) -> (Vec<Part>, usize) {
    let parts = Vec::with_capacity(24);
    let mut splitter = Splitter { reader: Reader::new(frame), parts };
    splitter.frame(sender);
    (splitter.parts, splitter.reader.at)
}

/// What it reads is structure, unless it adds a part. Each method returns `None` to stop.
struct Splitter<'a> {
    reader: Reader<'a>,
    parts: Vec<Part>,
}

impl Splitter<'_> {
    fn frame(&mut self, sender: Side) -> Option<()> {
        self.reader.range(SUM.start)?;
        let checksum = self.reader.range(SUM.len())?;
        self.value(Field::Bytes, checksum);
        // The header's fourth number is the receiver.
        let is_for_relay = self.skip_numbers(4)? == 0 && sender.is_guest();
        self.reader.number()?;
        loop {
            if is_for_relay {
                self.expect(PROPOSE)?;
                self.position()?;
                self.entries()?;
            } else if !sender.is_guest() && self.reader.skip(RECORDS) {
                for _ in 0..self.reader.number()? {
                    self.position()?;
                    // The record's id and epoch.
                    self.position()?;
                    self.expect(ENTRIES)?;
                    self.entries()?;
                }
            } else if !sender.is_guest() && self.reader.skip(DURABLE) {
                self.position()?;
            } else {
                self.expect(TO_STORE)?;
                let _term = self.reader.number()?;
                self.expect(PERFORM)?;
                self.perform()?;
            }
        }
    }

    fn perform(&mut self) -> Option<()> {
        let session = self.reader.number()?;
        let _nonce = self.reader.number()?;
        let _ack = self.number()?;
        let first = self.number()?;
        for index in 0..self.reader.number()? {
            self.expect(SOME)?;
            let _method = self.reader.slice()?;
            self.json(Role::Request((session, first.wrapping_add(index))))?;
        }
        Some(())
    }

    fn entries(&mut self) -> Option<()> {
        for _ in 0..self.reader.number()? {
            let length = self.number()?.try_into().ok()?;
            let entry = self.reader.range(length)?;
            self.reader.at = entry.start;
            if !self.reader.skip(ACTION) {
                self.reader.at = entry.end;
                self.value(Field::Bytes, entry);
                continue;
            }
            let _version = self.reader.number()?;
            let id = (self.number()?, self.number()?);
            let _ack = self.number()?;
            // The verdicts of earlier performs.
            self.expect(EMPTY)?;
            self.json(Role::Action(id))?;
            // The trailer names the author, as a header names the sender.
            self.reader.range(entry.end.checked_sub(self.reader.at)?)?;
        }
        Some(())
    }

    fn json(&mut self, role: Role) -> Option<()> {
        let length = self.number()?.try_into().ok()?;
        let mut range = self.reader.range(length)?;
        self.parts.push(Part { range: range.clone(), role });
        let bytes = &self.reader.bytes[..range.end];
        if self.is_small() && is_change(&bytes[range.start..]) {
            range.start = split_change(bytes, range.start, &mut self.parts);
        }
        if !range.is_empty() {
            self.value(Field::Bytes, range);
        }
        Some(())
    }

    /// A number that changes, and an epoch.
    fn position(&mut self) -> Option<u64> {
        self.number()?;
        self.reader.number()
    }

    /// A number that changes from frame to frame.
    fn number(&mut self) -> Option<u64> {
        if self.parts.len() >= MAX_PARTS {
            return None;
        }
        let start = self.reader.at;
        let number = self.reader.number()?;
        self.value(Field::Varint, start..self.reader.at);
        Some(number)
    }

    /// Returns the last one.
    fn skip_numbers(&mut self, count: usize) -> Option<u64> {
        (0..count).try_fold(0, |_, _| self.reader.number())
    }

    fn expect(&mut self, bytes: &[u8]) -> Option<()> {
        self.reader.skip(bytes).then_some(())
    }

    fn value(&mut self, field: Field, range: Range<usize>) {
        if self.is_small() {
            self.parts.push(Part { range, role: Role::Value(field) });
        }
    }

    fn is_small(&self) -> bool {
        self.reader.bytes.len() < SMALL_FRAME
    }
}
