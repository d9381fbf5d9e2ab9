//! What a room's log consists of, the rule by which a log takes a record, and what a guest and its
//! keeper tell each other.

use serde::{Deserialize, Serialize};

use crate::mistakes::{Mistake, made};
use crate::raft::Blob;

/// The time in which one connection judges. Each epoch begins with a record of its own. Keepers let
/// the number grow at random, so that a position names one history only: when a backup is restored
/// and the room goes on from there, its new epochs have other numbers than those that were lost.
pub type Epoch = u64;
/// An index into a room's log. The first entry has index 1.
pub type Index = u64;
/// A guest's id, which the relay derives from the guest's secret.
pub type GuestId = u64;
/// The number of a connection. The relay draws it at random, so that no two relays have the same
/// one, and tells it to the guest.
pub type ConnectionId = u64;

/// The position of an entry in a room's log.
///
/// An index alone would not do: of two proposals that are under way the first may be lost, and then
/// an entry of somebody else can stand at its index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Position {
    /// The entry's index; 0 is the beginning of the log.
    pub index: Index,
    /// The epoch in which the entry was appended; 0 at the beginning of the log.
    pub epoch: Epoch,
}

/// What is appended to a room's log at once: all of it or nothing.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Record {
    /// A random number. By it a record is recognised that is appended again, because nobody knows
    /// whether the first attempt succeeded.
    pub id: u64,
    /// The epoch for which the record is meant.
    pub epoch: Epoch,
    /// The content.
    pub content: Content,
}

/// The content of a record.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Content {
    /// The record's epoch begins. It takes one index.
    Begin {
        /// The guest that judges in this epoch.
        judge: GuestId,
        /// The guest's connection: after a reconnect it is not the judge any more.
        connection: ConnectionId,
    },
    /// Entries that the judge proposed. Each takes one index.
    Entries(Vec<Blob>),
}

/// What came of an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The record is durable, and this is the position of its last entry. This is also the answer
    /// if an earlier attempt had appended the record already.
    Appended(Position),
    /// The log did not take the record, because it ends here or has another epoch. A record that an
    /// earlier attempt has appended gets this answer too if the log was cut off behind it since. So
    /// whoever performed something learns its fate from the log, not from this.
    Conflict(Position),
    /// Nobody knows whether the record was appended: append the same one again.
    Unknown,
}

/// A record as it stands in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stored {
    /// The position of the record's last entry.
    pub end: Position,
    /// The record.
    pub record: Record,
}

impl Stored {
    /// Whether appending this record behind `prev` is a repetition of the append that has brought
    /// it here.
    pub fn is_repeated(&self, prev: Position, record: &Record) -> bool {
        self.end == record.end_behind(prev) && self.record == *record
    }
}

impl Position {
    /// A position from its index and its epoch.
    pub fn new(index: Index, epoch: Epoch) -> Self {
        Self { index, epoch }
    }
}

impl Record {
    /// How many indexes the record takes.
    pub fn indexes(&self) -> u64 {
        match &self.content {
            Content::Begin { .. } => 1,
            Content::Entries(entries) => entries.len() as u64,
        }
    }

    /// About how many bytes the record takes, in memory and on the wire.
    pub fn bytes(&self) -> usize {
        let entries = match &self.content {
            Content::Begin { .. } => 0,
            Content::Entries(entries) => entries.iter().map(|entry| entry.len() + 4).sum(),
        };
        32 + entries
    }

    /// The position of the record's last entry, if the record stands behind `prev`.
    pub fn end_behind(&self, prev: Position) -> Position {
        Position::new(prev.index + self.indexes(), self.epoch)
    }

    /// Whether a log that ends at `end` takes this record, which is meant to stand behind `prev`.
    ///
    /// The epoch of a log's end is that of its last [`Content::Begin`], because a log takes entries
    /// of that epoch only. So whatever an old judge still proposes fails.
    pub fn fits(&self, prev: Position, end: Position) -> bool {
        if made(Mistake::AppendedByIndex) {
            return prev.index == end.index;
        }
        let follows = match &self.content {
            Content::Begin { .. } => self.epoch > end.epoch,
            Content::Entries(entries) => {
                self.epoch == end.epoch && self.epoch > 0 && !entries.is_empty()
            }
        };
        follows && prev == end
    }
}

/// How well a guest could judge. The greatest judges.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Fitness {
    /// It relies on its state. One that does not can find out, by a check, that it is right.
    pub sound: bool,
    /// The version of the application that it runs.
    pub version: u32,
    /// Its page is visible, so that the browser does not slow it down.
    pub visible: bool,
}

/// What a guest tells its keeper.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ToKeeper {
    /// How well the guest could judge; `None` if it cannot. It says so when it has entered, and
    /// whenever that changes.
    Fitness(Option<Fitness>),
    /// The judge proposes entries, without waiting for what it has proposed before.
    Propose {
        /// The last entry that the judge knows or has proposed.
        prev: Position,
        /// The entries.
        entries: Vec<Blob>,
    },
    /// Asks for the log's end, at a time behind this question and behind all that this guest has
    /// proposed before. With the answer a judge confirms that it still judges, and any guest that
    /// it has read everything.
    Confirm {
        /// The answer has the same number.
        number: u64,
    },
    /// A sign of life that answers no ping.
    Alive {
        /// 0 from the relay: a transfer is in progress. Otherwise the guest offers to judge at once,
        /// with this version of the application, if the room is still empty.
        version: u64,
    },
    /// The answer to [`ToGuest::Ping`].
    Pong,
}

/// What a keeper tells a guest, besides the records.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ToGuest {
    /// The answer to [`ToKeeper::Confirm`].
    Confirmed {
        /// The number of the question.
        number: u64,
        /// The log's end.
        end: Position,
    },
    /// Asks the judge for a sign of life. The browser answers for a page that is frozen when the
    /// connection itself is asked, so that would not do.
    Ping,
}

/// What a guest sends to the relay itself: messages in frames that are addressed to 0. Frames with
/// another address go to the guest that has it as its id. The relay puts the sender's id into their
/// header, whatever stood there. Frames to [`crate::presence::EVERYONE`] go to all other guests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ToRelay {
    /// The first message of a connection: send what the log has behind this position, and from then
    /// on everything that is appended. Answered with [`FromRelay::Welcome`]. A guest that has missed
    /// something sends it again, which counts as a new connection.
    Enter {
        /// The last entry that the guest has.
        from: Position,
    },
    /// For the room's keeper.
    Keeper(ToKeeper),
    /// A chunk of a snapshot, from the judge. The judge sends the next one when it has got
    /// [`FromRelay::ChunkStored`].
    Chunk(Chunk),
}

/// What the relay itself sends to a guest: messages in frames whose sender is 0. They arrive in
/// this order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FromRelay {
    /// The answer to [`ToRelay::Enter`].
    Welcome {
        /// The guest's id.
        guest: GuestId,
        /// The number of this connection.
        connection: ConnectionId,
        /// The guest may perform methods. Otherwise only its presence reaches other guests.
        may_write: bool,
        /// The log has another history than the guest, or ends before the guest's position: the
        /// guest forgets what it has, and gets everything from the beginning.
        anew: bool,
    },
    /// A chunk of the room's snapshot. It replaces everything that the guest has.
    Chunk(Chunk),
    /// Records, which follow what the guest has. The first may begin before that.
    Records(Vec<Stored>),
    /// To the judge instead of the records that it has proposed: they are durable up to here.
    Durable(Position),
    /// The guest has everything, or the judge has disconnected and nobody can take its place: this
    /// guest judges in this epoch, if anybody does.
    Judge {
        /// The epoch.
        epoch: Epoch,
        /// The judge.
        judge: Option<GuestId>,
    },
    /// From the room's keeper.
    Keeper(ToGuest),
    /// The chunk that the judge has sent last is stored.
    ChunkStored,
    /// Who a guest is. Each guest learns it of itself behind the welcome, and the judge of every
    /// other guest before the first frame of that one.
    Guest {
        /// The guest's id.
        id: GuestId,
        /// Its name; empty if it has none.
        name: Blob,
        /// What else its token says, as JSON; empty if it has none.
        claims: Blob,
    },
    /// A guest that has sent something to everyone has disconnected.
    Left {
        /// The guest's id.
        guest: GuestId,
    },
    /// To the judge, when its snapshot is stored: who is connected now.
    Present(Vec<GuestId>),
}

/// A part of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chunk {
    /// The last entry that the snapshot contains.
    pub at: Position,
    /// The number of the chunk, from 0 on.
    pub number: u32,
    /// How many chunks there are.
    pub count: u32,
    /// The bytes.
    pub data: Blob,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn begin(epoch: Epoch) -> Record {
        Record { id: 1, epoch, content: Content::Begin { judge: 7, connection: 8 } }
    }

    fn entries(epoch: Epoch, count: usize) -> Record {
        Record { id: 2, epoch, content: Content::Entries(vec![Blob::from("x"); count]) }
    }

    #[test]
    fn a_record_fits_behind_the_end_only() {
        let end = Position::new(5, 2);
        for record in [begin(3), entries(2, 1)] {
            assert!(record.fits(end, end));
            for prev in [Position::new(4, 2), Position::new(6, 2), Position::new(5, 1)] {
                assert!(!record.fits(prev, end), "{prev:?}");
            }
        }
        assert_eq!(entries(2, 3).end_behind(end), Position::new(8, 2));
        assert_eq!(begin(3).end_behind(end), Position::new(6, 3));
    }

    #[test]
    fn entries_need_the_epoch_of_the_last_begin_and_a_begin_needs_a_new_one() {
        let end = Position::new(5, 2);
        assert!(!entries(1, 1).fits(end, end) && !entries(3, 1).fits(end, end));
        assert!(!begin(1).fits(end, end) && !begin(2).fits(end, end));
        assert!(!entries(2, 0).fits(end, end), "a record without entries would take no index");
        let start = Position::default();
        assert!(!entries(0, 1).fits(start, start), "an empty log begins with a Begin");
        assert!(begin(1).fits(start, start));
    }
}
