//! The last records of a room, as frames. Guests that were away for a moment get them from here, so
//! that nobody reads the log when a thousand guests connect again at once.

use std::collections::VecDeque;

use crate::raft::Blob;
use crate::room::protocol::Position;

/// The last records of a room.
#[derive(Debug)]
pub(super) struct Recent {
    /// The position behind which the first record stands.
    start: Position,
    /// The positions at which the records end, and their frames.
    records: VecDeque<(Position, Blob)>,
    bytes: usize,
    /// How many bytes of frames are kept.
    max: usize,
}

impl Recent {
    /// No records, in a log that ends here. Later `max` bytes of frames are kept.
    pub(super) fn new(end: Position, max: usize) -> Self {
        Self { start: end, records: VecDeque::new(), bytes: 0, max }
    }

    /// The log has gone on with a record that ends here.
    pub(super) fn push(&mut self, end: Position, frame: Blob) {
        self.bytes += frame.len();
        self.records.push_back((end, frame));
        while self.bytes > self.max {
            self.drop_first();
        }
    }

    /// Forgets all records up to here: a snapshot contains them.
    pub(super) fn cut(&mut self, at: Position) {
        while self.records.front().is_some_and(|(end, _)| end.index <= at.index) {
            self.drop_first();
        }
    }

    fn drop_first(&mut self) {
        if let Some((end, frame)) = self.records.pop_front() {
            self.start = end;
            self.bytes -= frame.len();
        }
    }

    /// The frames of all records behind this position; `None` if some are not here any more, or if
    /// the log has no such position.
    pub(super) fn behind(&self, at: Position) -> Option<Vec<Blob>> {
        let with = self.records.iter().find(|(end, _)| end.index >= at.index);
        let is_inside = at.index > self.start.index;
        if at != self.start && !(is_inside && with.is_some_and(|(end, _)| end.epoch == at.epoch)) {
            return None;
        }
        let behind = self.records.iter().filter(|(end, _)| end.index > at.index);
        Some(behind.map(|(_, frame)| frame.clone()).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(index: u64, epoch: u64) -> Position {
        Position::new(index, epoch)
    }

    #[test]
    fn a_guest_gets_all_records_behind_its_position_or_is_sent_to_the_log() {
        let mut recent = Recent::new(at(10, 2), 100);
        assert_eq!(recent.behind(at(10, 2)), Some(vec![]));
        recent.push(at(13, 2), Blob::from("11 to 13"));
        recent.push(at(14, 5), Blob::from("14"));
        let count = |position| recent.behind(position).map(|frames| frames.len());
        assert_eq!([count(at(10, 2)), count(at(12, 2))], [Some(2), Some(2)]);
        assert_eq!([count(at(13, 2)), count(at(14, 5))], [Some(1), Some(0)]);
        for foreign in [at(0, 0), at(9, 2), at(10, 1), at(12, 5), at(14, 2), at(15, 5)] {
            assert_eq!(count(foreign), None, "{foreign:?}");
        }
    }

    #[test]
    fn old_records_are_forgotten() {
        let mut recent = Recent::new(at(0, 0), 10);
        for index in 1..=5 {
            recent.push(at(index, 1), vec![0; 3].into());
        }
        assert_eq!(recent.behind(at(1, 1)), None);
        assert_eq!(recent.behind(at(2, 1)).map(|frames| frames.len()), Some(3));
        recent.cut(at(4, 1));
        assert_eq!(recent.behind(at(3, 1)), None);
        assert_eq!(recent.behind(at(4, 1)).map(|frames| frames.len()), Some(1));
        recent.push(at(6, 1), vec![0; 11].into());
        assert_eq!(recent.behind(at(6, 1)), Some(vec![]));
    }
}
