//! Separates the histories of a room whose rows share their keys.
//!
//! Epochs are random, so the records of one epoch belong to one history. A history is followed from
//! its end back to its start, one epoch at a time.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use conflux::encode::encode;
use conflux::raft::Blob;
use conflux::room::{Content, Position, Stored};

use crate::log::archive_rows::Row;
use crate::log::tables::Room;
use crate::log::types::Snapshot;

/// Everything that is stored under one name.
#[derive(Default)]
pub(super) struct Rows {
    /// The start and the end of each history.
    pub(super) bounds: Vec<(Position, Position)>,
    /// In the order in which they were written.
    pub(super) records: Vec<Stored>,
    /// By index.
    pub(super) snapshots: Vec<Snapshot>,
    pub(super) chunks: HashMap<(u64, u32), Blob>,
}

/// One history, as the rows of an archive.
pub(super) struct History {
    pub(super) end: Position,
    pub(super) rows: Vec<Row>,
    /// Its state can be computed. Compacting one history may have deleted rows of the other.
    pub(super) is_complete: bool,
}

impl Rows {
    /// The histories: complete ones first, and among these the longest.
    pub(super) fn histories(&self) -> Vec<History> {
        let before = self.predecessors();
        let mut all: Vec<_> =
            self.bounds.iter().filter_map(|it| self.history(*it, &before)).collect();
        all.sort_by_key(|it| Reverse((it.is_complete, it.end.index, it.end.epoch)));
        all.dedup_by_key(|it| it.end);
        all
    }

    fn history(
        &self,
        (cut, end): (Position, Position),
        before: &[Option<usize>],
    ) -> Option<History> {
        let (mut rows, mut snapshots, mut start) = (Vec::new(), Vec::new(), end);
        let mut next = Some(self.records.iter().position(|it| it.end == end)?);
        while let Some(at) = next {
            let Stored { end, record } = &self.records[at];
            start = Position::new(end.index - record.indexes(), end.epoch);
            rows.push(Row::Record(start.index + 1, encode(record).into()));
            let indexes = start.index + 1..=end.index;
            let is_here = |at: Position| at.epoch == end.epoch && indexes.contains(&at.index);
            let here = self.snapshots.iter().rev().filter(|it| is_here(it.at));
            snapshots.extend(here.filter_map(|it| Some((*it, self.chunks_of(it)?))));
            if start.index == 0 || (start.index == cut.index && !snapshots.is_empty()) {
                start = if start.index == 0 { Position::default() } else { cut };
                break;
            }
            next = before[at];
        }
        let is_complete = start.index == 0 || !snapshots.is_empty();
        let (newest, chunks) = snapshots.into_iter().next().unzip();
        rows.push(Row::Room(
            encode(&Room { start, end, snapshots: Vec::from_iter(newest) }).into(),
        ));
        rows.reverse();
        rows.extend(chunks.unwrap_or_default());
        Some(History { end, rows, is_complete })
    }

    /// The record before each record. Within an epoch that is certain. The first record of an epoch
    /// follows the last one of an earlier epoch. If both histories have such a record at that
    /// index, it is the one that was written last and has no successor yet.
    fn predecessors(&self) -> Vec<Option<usize>> {
        let by_end: HashMap<_, _> = self.records.iter().map(|it| it.end).zip(0..).collect();
        let within_epoch = |Stored { end, record }: &Stored| {
            by_end.get(&Position::new(end.index - record.indexes(), end.epoch)).copied()
        };
        let mut before: Vec<_> = self.records.iter().map(within_epoch).collect();
        let ends = self.bounds.iter().filter_map(|(_, end)| by_end.get(end));
        let mut taken: HashSet<usize> = before.iter().flatten().chain(ends).copied().collect();
        for (at, Stored { end: begin, record }) in self.records.iter().enumerate() {
            if matches!(record.content, Content::Begin { .. }) {
                before[at] = (0..at).rev().chain(at + 1..self.records.len()).find(|other| {
                    let end = self.records[*other].end;
                    end.index + 1 == begin.index && end.epoch < begin.epoch && taken.insert(*other)
                });
            }
        }
        before
    }

    /// `None` if a chunk is missing.
    fn chunks_of(&self, &Snapshot { id, chunks, .. }: &Snapshot) -> Option<Vec<Row>> {
        let row = |number| Some(Row::Chunk(id, number, self.chunks.get(&(id, number))?.clone()));
        (0..chunks).map(row).collect()
    }
}

#[cfg(test)]
mod tests {
    use conflux::room::Record;

    use super::*;

    #[test]
    fn a_history_that_resumed_after_the_other_keeps_its_own_beginning() {
        let begin = |(index, epoch)| {
            let content = Content::Begin { judge: 1, connection: 1 };
            Stored {
                end: Position::new(index, epoch),
                record: Record { id: epoch, epoch, content },
            }
        };
        // The operator upgraded after the first record, and rolled back before the last.
        let records = [(1, 10), (1, 20), (2, 30), (2, 40)].map(begin).to_vec();
        let bounds = records[2..].iter().map(|it| (Position::default(), it.end)).collect();
        let rows = Rows { bounds, records, ..Rows::default() };
        assert_eq!(rows.predecessors(), [None, None, Some(1), Some(0)]);
    }
}
