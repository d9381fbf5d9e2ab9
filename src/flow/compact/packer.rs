//! Writes frames in the compact form.

use std::ops::Range;

use super::context::{Caret, Context};
use super::format::{DEFINITION, FRAME, Field, KEPT_FRAME, MAX_DEFINITIONS, Part, Role};
use super::reader::{from_digits, write_number, write_slice};
use super::split::split;
use super::table::Table;
use super::uploads::Uploads;
use crate::flow::segment::Side;
use crate::flow::sender::SMALL_FRAME;

/// The sending half of a connection.
#[derive(Debug, Default)]
pub(crate) struct Packer {
    table: Table,
    context: Context,
    caret: Caret,
}

impl Packer {
    /// `None` for a large frame that gains nothing. All its receivers then share its compression.
    pub(crate) fn pack(
        &mut self,
        frame: &[u8],
        side: Side,
        uploads: &mut Uploads,
    ) -> Option<Vec<u8>> {
        let (parts, rest) = split(frame, side);
        let is_kept = side.is_guest() && uploads.keep(frame, &parts);
        // A guest refers to no uploads, even if it judges.
        let mut uploads = (!side.is_guest()).then_some(uploads);
        let is_large = frame.len() >= SMALL_FRAME;
        if is_large && !is_kept && !uploads.as_ref().is_some_and(|it| it.has_any(frame, &parts)) {
            return None;
        }
        let mut message = Message::new(self, frame);
        let is_split = message.parts(&parts, uploads.as_deref_mut()) && !is_large;
        message.value(Field::Bytes, if is_split { rest } else { message.at }..frame.len(), false);
        if let Some(uploads) = uploads.filter(|it| it.is_full()) {
            // They are all rejected, or wait for a judge that is far behind.
            message.echo(frame.len(), uploads.len() - 1, 0, uploads);
        }
        Some(message.finish(if is_kept { KEPT_FRAME } else { FRAME }))
    }
}

/// A message that is being written.
struct Message<'a> {
    packer: &'a mut Packer,
    frame: &'a [u8],
    /// How much of the frame is written.
    at: usize,
    /// How many entries the table had before.
    known: usize,
    definitions: Vec<u8>,
    shape: Vec<u8>,
    values: Vec<u8>,
    /// Reused for each piece.
    piece: Vec<u8>,
}

impl<'a> Message<'a> {
    fn new(packer: &'a mut Packer, frame: &'a [u8]) -> Self {
        let (definitions, shape) = (Vec::new(), Vec::with_capacity(32));
        let (values, piece) = (Vec::with_capacity(128), Vec::with_capacity(128));
        Self { known: packer.table.len(), packer, frame, at: 0, definitions, shape, values, piece }
    }

    /// Returns whether it has written all of them.
    fn parts(&mut self, parts: &[Part], mut uploads: Option<&mut Uploads>) -> bool {
        let (mut session, mut path, mut continues) = (0, 0..0, false);
        for Part { range, role } in parts {
            if self.packer.table.len() >= self.known + MAX_DEFINITIONS {
                return false;
            }
            match *role {
                // It is in an echo.
                _ if range.start < self.at => {}
                Role::Value(field) => self.value(field, range.clone(), continues),
                Role::Request(id) => session = id.0,
                Role::Action(id) => {
                    if let Some(uploads) = &mut uploads
                        && let Some((index, same)) = uploads.find(id, &self.frame[range.clone()])
                    {
                        self.echo(range.start + same.start, index, same.len(), uploads);
                    }
                }
                Role::Path => {
                    path = range.clone();
                    self.piece(path.start, Field::Nothing);
                }
                Role::Step(step) => {
                    continues = self.packer.caret.follow(session, &self.frame[path.clone()], step);
                }
            }
        }
        true
    }

    /// Writes the structure up to `end`.
    fn piece(&mut self, end: usize, field: Field) {
        self.piece.clear();
        self.piece.extend_from_slice(&self.frame[self.at..end]);
        self.piece.push(field as u8);
        self.at = end;
        let number = number_of(&self.piece, &mut self.packer.table, &mut self.definitions);
        write_number(&mut self.shape, number);
    }

    /// Writes the structure before a value, and the value.
    fn value(&mut self, field: Field, range: Range<usize>, continues: bool) {
        self.piece(range.start, field);
        self.at = range.end;
        let (value, context) = (&self.frame[range], &mut self.packer.context);
        match field {
            Field::Varint => self.values.extend_from_slice(value),
            Field::Decimal | Field::Base36 => {
                let number = from_digits(value, field.radix()).expect("`split` has checked it");
                write_number(&mut self.values, number);
            }
            Field::Before | Field::After => {
                let side = context.side(field);
                let overlap = &side[side.len().saturating_sub(value.len())..];
                let new = value.strip_suffix(overlap).filter(|_| continues).unwrap_or(value);
                write_slice(&mut self.values, new);
                write_number(&mut self.values, (value.len() - new.len()) as u64);
            }
            _ => write_slice(&mut self.values, value),
        }
        context.note(field, value);
    }

    /// Refers to an upload for so many bytes from `start` on. Both sides then forget it.
    fn echo(&mut self, start: usize, index: usize, length: usize, uploads: &mut Uploads) {
        if self.frame.len() >= SMALL_FRAME {
            self.value(Field::Bytes, self.at..start, false);
        }
        self.piece(start, Field::Echo);
        self.at += length;
        write_number(&mut self.values, index as u64);
        write_number(&mut self.values, length as u64);
        uploads.take(index);
    }

    fn finish(self, kind: u8) -> Vec<u8> {
        let Self { packer: Packer { table, .. }, definitions: mut bytes, shape, values, .. } = self;
        let shape = number_of(&shape, table, &mut bytes);
        table.end_message();
        bytes.push(kind);
        write_number(&mut bytes, shape);
        bytes.extend_from_slice(&values);
        bytes
    }
}

/// The number of a piece or shape, which is defined if it is new.
fn number_of(entry: &[u8], table: &mut Table, definitions: &mut Vec<u8>) -> u64 {
    let number = table.find(entry).unwrap_or_else(|| {
        definitions.push(DEFINITION);
        write_slice(definitions, entry);
        table.add(entry)
    });
    number as u64
}
