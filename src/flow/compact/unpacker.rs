//! Reads the compact form. It needs no knowledge of what a frame contains.

use super::context::Context;
use super::format::{DEFINITION, FRAME, Field, KEPT_FRAME, MAX_DEFINITIONS, MAX_PARTS};
use super::reader::{Reader, write_digits};
use super::split::split;
use super::table::Table;
use super::uploads::Uploads;
use crate::flow::segment::Side;
use crate::flow::sender::SMALL_FRAME;
use crate::wire;

/// The receiving half of a connection.
#[derive(Debug, Default)]
pub(crate) struct Unpacker {
    table: Table,
    context: Context,
}

impl Unpacker {
    /// The frame, or `None` if the message is malformed. No later message can be read then.
    pub(crate) fn unpack(
        &mut self,
        message: &[u8],
        side: Side,
        uploads: &mut Uploads,
    ) -> Option<Vec<u8>> {
        let mut reader = Reader::new(message);
        // The packer notices its limit a few definitions late.
        for _ in 0..2 * MAX_DEFINITIONS {
            if reader.skip(&[DEFINITION]) {
                self.table.add(reader.slice()?);
            } else {
                break;
            }
        }
        let kind = reader.byte()?;
        let is_guest = side.is_guest();
        let frame = self.read(&mut reader, is_guest.then_some(&mut *uploads))?;
        self.table.end_message();
        // A damaged definition would damage later frames too, so the connection must end here.
        wire::open(&frame, usize::MAX).ok()?;
        let is_valid = match kind {
            KEPT_FRAME => !is_guest && uploads.keep(&frame, &split(&frame, Side::Guest).0),
            _ => kind == FRAME,
        };
        (is_valid && reader.rest().is_empty()).then_some(frame)
    }

    /// Reads a shape's number and its values. Only a guest resolves echoes.
    fn read(&mut self, reader: &mut Reader, mut uploads: Option<&mut Uploads>) -> Option<Vec<u8>> {
        let mut shape = Reader::new(self.table.get(reader.length()?)?);
        let mut frame = Vec::with_capacity(512);
        // A small message must take neither much memory nor much time.
        let mut limit = reader.bytes.len() + SMALL_FRAME;
        for _ in 0..3 * MAX_PARTS {
            if shape.rest().is_empty() {
                return Some(frame);
            }
            let (field, structure) = self.table.get(shape.length()?)?.split_last()?;
            let field = *Field::ALL.get(usize::from(*field))?;
            frame.extend_from_slice(structure);
            let start = frame.len();
            match field {
                Field::Nothing => {}
                Field::Varint => {
                    let from = reader.at;
                    reader.number()?;
                    frame.extend_from_slice(&reader.bytes[from..reader.at]);
                }
                Field::Decimal | Field::Base36 => {
                    write_digits(&mut frame, reader.number()?, field.radix());
                }
                Field::Echo => {
                    let upload = uploads.as_mut()?.take(reader.length()?)?;
                    frame.extend_from_slice(upload.get(..reader.length()?)?);
                    limit += upload.len();
                }
                _ => frame.extend_from_slice(reader.slice()?),
            }
            if matches!(field, Field::Before | Field::After) {
                let side = self.context.side(field);
                frame.extend_from_slice(&side[side.len().checked_sub(reader.length()?)?..]);
            }
            if frame.len() > limit {
                break;
            }
            self.context.note(field, &frame[start..]);
        }
        None
    }
}
