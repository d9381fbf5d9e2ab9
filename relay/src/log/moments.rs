//! What the API and the commands do with a room's [history](super::history).

use std::path::Path;
use std::thread::sleep;

use conflux::encode::encode;
use conflux::raft::Blob;
use conflux::room::{Content, Position, Record};
use conflux::store::{Command, Performer, Sessions, encode_snapshot};

use super::archive::create_file;
use super::archive_rows::Row;
use super::database::DatabaseLog;
use super::history::{self, Cut, Entry, Forgotten, Moment, Outline, Retention, Window};
use super::sql::{Database, PAUSE, Problem, Transaction};
use super::tables::{self, Room};
use super::{ArchiveError, Error, Snapshot};

/// The size of a chunk of an exported state, in bytes.
const CHUNK: usize = 256 << 10;

/// The histories of all rooms. Each call fails if the room is damaged or the storage has failed.
pub trait History: Send + Sync {
    /// The saved states, and the last moment up to a time in ms since 1970.
    fn outline(&self, room: &str, time: u64) -> Result<Outline, Error>;
    /// Some actions, oldest first.
    fn entries(&self, room: &str, window: Window) -> Result<Vec<Entry>, Error>;
    /// The state that is saved at this index.
    fn state(&self, room: &str, index: u64) -> Result<Option<Vec<u8>>, Error>;
    /// Saves the state after the action at this index. Returns `false` if there is no such action.
    fn put_state(&self, room: &str, index: u64, state: Blob) -> Result<bool, Error>;
    /// Deletes the actions and states before an index, in small transactions.
    fn forget_before(&self, room: &str, index: u64) -> Result<Forgotten, Error>;
    /// Whether the room's judge should make a snapshot, because the history needs a state.
    fn wants_snapshot(&self, room: &str) -> Result<bool, Error>;
}

impl<D: Database> History for DatabaseLog<D> {
    fn outline(&self, room: &str, time: u64) -> Result<Outline, Error> {
        self.write_room(room, |sql| history::record(sql, room))?;
        self.read_room(room, |sql| history::outline(sql, room, time))
    }

    fn entries(&self, room: &str, window: Window) -> Result<Vec<Entry>, Error> {
        // A reader has its indexes from an earlier call.
        if window.before.is_none() {
            self.write_room(room, |sql| history::record(sql, room))?;
        }
        self.read_room(room, |sql| history::entries(sql, room, window))
    }

    fn state(&self, room: &str, index: u64) -> Result<Option<Vec<u8>>, Error> {
        self.read_room(room, |sql| history::state(sql, room, index))
    }

    fn put_state(&self, room: &str, index: u64, state: Blob) -> Result<bool, Error> {
        self.write_room(room, |sql| history::supply(sql, room, index, &state))
    }

    fn forget_before(&self, room: &str, index: u64) -> Result<Forgotten, Error> {
        let (cut, unavailable) =
            self.update_history(room, |sql| history::plan(sql, room, index))?;
        self.delete_copies(room)?;
        let deleted = self.prune(room, cut)?;
        self.update_history(room, |_| Ok(Forgotten { unavailable, ..deleted }))
    }

    fn wants_snapshot(&self, room: &str) -> Result<bool, Error> {
        Ok(self.read_room(room, |sql| history::may_lack_snapshot(sql, room))?
            && self.update_history(room, |sql| history::lacks_snapshot(sql, room))?)
    }
}

impl<D: Database> DatabaseLog<D> {
    /// With a retention, creates the history's tables and keeps one for each room from now on.
    ///
    /// # Errors
    /// When the tables cannot be created.
    pub fn with_history(self, retention: Option<Retention>) -> Result<Self, String> {
        if retention.is_some() {
            let created = self.0.create(&history::CREATE);
            let noted =
                created.and_then(|()| self.0.write(|sql| tables::note(sql, history::ENABLED, 1)));
            noted.map_err(|why| format!("cannot keep a history (--history): {why}"))?;
        }
        Ok(Self(self.0, retention))
    }

    /// Brings a room's history up to date, and then does `work` in the same transaction.
    fn update_history<T>(
        &self,
        room: &str,
        work: impl FnOnce(&mut D::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Error> {
        self.write_room(room, |sql| {
            history::record(sql, room)?;
            history::keep_snapshots(sql, room, self.max_history_bytes())?;
            work(sql)
        })
    }

    fn max_history_bytes(&self) -> u64 {
        self.1.map_or(u64::MAX, |it| it.max_bytes)
    }

    fn prune(&self, room: &str, cut: Cut) -> Result<Forgotten, Error> {
        let mut deleted = Forgotten::default();
        self.write_room(room, |sql| history::begin(sql, room, cut))?;
        while !self.write_room(room, |sql| history::step(sql, room, cut, &mut deleted))? {
            sleep(PAUSE);
        }
        Ok(deleted)
    }

    /// Deletes from all histories what is older than this time, in ms since 1970.
    pub(super) fn expire_histories(&self, since: u64) -> Result<(), Error> {
        for room in self.read_room("", |sql| history::expiring(sql, since))? {
            let cut = self.write_room(&room, |sql| {
                history::record(sql, &room)?;
                // A history that expires as a whole needs no state until somebody returns.
                if history::has_later(sql, &room, since)? {
                    history::keep_snapshots(sql, &room, self.max_history_bytes())?;
                }
                history::expired(sql, &room, since)
            });
            match cut.and_then(|cut| self.prune(&room, cut)) {
                Err(why @ Error::Damaged { .. }) => {
                    tracing::error!("cannot expire a history: {why}")
                }
                result => _ = result?,
            }
            sleep(PAUSE);
        }
        Ok(())
    }

    /// How many later actions would lose their states if the history before an index were deleted.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn cost_of_forgetting(&self, room: &str, index: u64) -> Result<u64, Error> {
        self.update_history(room, |sql| Ok(history::plan(sql, room, index)?.1))
    }

    /// The last moment of a room up to a time. `None` if it has no history that is so old.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn moment(&self, room: &str, time: u64) -> Result<Option<Moment>, Error> {
        let is_kept = self.write_room(room, |sql| history::record_if_kept(sql, room))?;
        Ok(if is_kept { self.outline(room, time)?.last } else { None })
    }

    /// Writes an archive of a room as it was at a moment, with the files that it has now.
    ///
    /// # Errors
    /// When the history has no state up to that moment, or the file cannot be written.
    pub fn export_at(&self, room: &str, at: Moment, path: &Path) -> Result<(), ArchiveError> {
        create_file(path, |out| {
            let is_there = self.export_rows(room, out, |sql, put| {
                let rows = archive(sql, room, at.index)?;
                Ok(rows.map(|rows| rows.into_iter().for_each(put)).is_some())
            })?;
            if is_there { Ok(()) } else { Err(ArchiveError::Forgotten) }
        })
    }
}

/// A new log with the last saved state as its snapshot, and the later actions in one session.
fn archive(
    sql: &mut impl Transaction,
    name: &str,
    until: u64,
) -> Result<Option<Vec<Row>>, Problem> {
    let states = history::outline(sql, name, 0)?.states;
    let Some(saved) = states.into_iter().rfind(|it| it.at.index <= until) else { return Ok(None) };
    let state = history::state(sql, name, saved.at.index)?.unwrap_or_default();
    let (version, start) = (saved.version as u32, Position::new(1, 1));
    let session = start.index + 1;
    let by = Performer { id: 1, name: "restore".into() };
    let mut commands = vec![Command::Open { nonce: 2, by }];
    let mut after = saved.at.index;
    loop {
        let window = Window { after: Some(after), before: Some(until + 1), limit: 1_000 };
        let entries = history::entries(sql, name, window)?;
        if entries.is_empty() {
            break;
        }
        for Entry { at, previous, action, .. } in entries {
            // The actions in between are being deleted.
            if previous > std::mem::replace(&mut after, at.index) {
                return Ok(None);
            }
            let (seq, action) = (commands.len() as u64, action.into());
            commands.push(Command::Action {
                version,
                session,
                seq,
                ack: seq,
                verdicts: Vec::new(),
                action,
            });
        }
    }
    commands.push(Command::Close { session });

    let snapshot = encode_snapshot(version, &Sessions::default(), &state);
    let chunks = snapshot.as_slice().chunks(CHUNK);
    let snapshots = vec![Snapshot { id: 1, at: start, chunks: chunks.len() as u32 }];
    let end = Position::new(start.index + commands.len() as u64, start.epoch);
    let mut rows = vec![Row::Room(encode(&Room { start, end, snapshots }).into())];
    for (index, command) in (session..).zip(&commands) {
        let content = Content::Entries(vec![encode(command).into()]);
        rows.push(Row::Record(
            index,
            encode(&Record { id: index, epoch: start.epoch, content }).into(),
        ));
    }
    rows.extend(
        (0..).zip(chunks).map(|(number, chunk)| Row::Chunk(1, number, chunk.to_vec().into())),
    );
    Ok(Some(rows))
}
