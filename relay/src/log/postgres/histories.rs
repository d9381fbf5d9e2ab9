//! Separates the histories of a room whose rows share their keys.
//!
//! Epochs are random, so the records of one epoch belong to one history. A history is followed from
//! its end back to its start, one epoch at a time.

use std::cmp::Reverse;
use std::collections::HashMap;

use conflux::encode::encode;
use conflux::raft::Blob;
use conflux::room::{Content, Position, Stored};

use crate::log::archive::Row;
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
    is_complete: bool,
}

impl Rows {
    /// The histories: complete ones first, and among these the longest.
    pub(super) fn into_histories(self) -> Vec<History> {
        let mut all: Vec<_> = self.bounds.iter().filter_map(|it| self.history(*it)).collect();
        all.sort_by_key(|it| Reverse((it.is_complete, it.end.index, it.end.epoch)));
        all.dedup_by_key(|it| it.end);
        all
    }

    fn history(&self, (cut, end): (Position, Position)) -> Option<History> {
        let by_end: HashMap<_, _> = self.records.iter().map(|it| it.end).zip(0..).collect();
        let (mut rows, mut snapshots, mut start) = (Vec::new(), Vec::new(), end);
        let mut next = Some(*by_end.get(&end)?);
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
            next = match record.content {
                Content::Entries(_) => by_end.get(&start).copied(),
                Content::Begin { .. } => self.before_epoch(at),
            };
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

    /// The record before the one at `at`, which begins an epoch. It is the last of an earlier epoch.
    /// If both histories have one at that index, it is the one that was written just before.
    fn before_epoch(&self, at: usize) -> Option<usize> {
        let begin = self.records[at].end;
        let fits = |candidate: &usize| {
            let end = self.records[*candidate].end;
            let goes_on = |it: &Stored| it.end.epoch == end.epoch && it.end.index > end.index;
            end.index + 1 == begin.index
                && end.epoch < begin.epoch
                && !self.records.iter().any(goes_on)
                && !self.bounds.iter().any(|(_, last)| *last == end)
        };
        (0..at).rev().chain(at + 1..self.records.len()).find(fits)
    }

    /// `None` if a chunk is missing.
    fn chunks_of(&self, &Snapshot { id, chunks, .. }: &Snapshot) -> Option<Vec<Row>> {
        let row = |number| Some(Row::Chunk(id, number, self.chunks.get(&(id, number))?.clone()));
        (0..chunks).map(row).collect()
    }
}
