//! One room, as a file of its own: to keep it, or to take it to another relay.
//!
//! An archive begins with [`MAGIC`]. Then come rows, each behind its length (4 bytes) and its
//! checksum (8 bytes, little endian). The last row is [`Row::End`], so an archive that was cut off
//! is noticed.

use std::fs::{self, File};
use std::io::{self, BufWriter, Read, Write};
use std::path::Path;

use conflux::encode::encode;
use conflux::room::{Epoch, Index, Position, Record};
use conflux::wire::hash64;

use super::archive_rows::{Row, log_rows};
use super::database::DatabaseLog;
use super::files::rows::{self as files, FileKey};
use super::filesystem::sync_folder;
use super::lifecycle::Ending;
use super::sql::{Database, Problem, Transaction};
use super::tables::{self, Room};
use super::values::{decode, seal_chunk, seal_record};
use super::{ArchiveError, Error, Log as _, copies, deletion, history};

/// How an archive begins.
const MAGIC: &[u8; 8] = b"CfxRoom1";
/// How an archive with files begins.
const MAGIC_WITH_FILES: &[u8; 8] = b"CfxRoom2";
/// No row is larger, in bytes.
const MAX_ROW: usize = 1 << 30;

/// What there is of a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoomInfo {
    /// The room's name.
    pub name: String,
    /// The position of the last entry.
    pub end: Position,
    /// The index of the last entry that the newest snapshot contains; 0 without a snapshot.
    pub snapshot: Index,
    /// How many bytes log and snapshots have.
    pub bytes: u64,
}

fn write_row(out: &mut dyn Write, row: &Row) -> io::Result<()> {
    let bytes = encode(row);
    let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
    out.write_all(&length.to_le_bytes())?;
    out.write_all(&hash64(&[&bytes]).to_le_bytes())?;
    out.write_all(&bytes)
}

fn read_bytes<const N: usize>(input: &mut dyn Read) -> Result<[u8; N], ArchiveError> {
    let mut bytes = [0; N];
    match input.read_exact(&mut bytes) {
        Ok(()) => Ok(bytes),
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Err(ArchiveError::Damaged),
        Err(error) => Err(error.into()),
    }
}

fn read_row(input: &mut dyn Read) -> Result<Row, ArchiveError> {
    let length = u32::from_le_bytes(read_bytes(input)?) as usize;
    let sum = u64::from_le_bytes(read_bytes(input)?);
    if length > MAX_ROW {
        return Err(ArchiveError::Damaged);
    }
    let mut bytes = Vec::new();
    input.take(length as u64).read_to_end(&mut bytes)?;
    if bytes.len() != length || hash64(&[&bytes]) != sum {
        return Err(ArchiveError::Damaged);
    }
    postcard::from_bytes(&bytes).map_err(|_| ArchiveError::Damaged)
}

/// A file name for a room, whose own name can have any characters. `number` tells several apart.
pub fn archive_name(room: &str, number: u64) -> String {
    let plain = |char: char| if char.is_ascii_alphanumeric() { char } else { '_' };
    let name: String = room.chars().map(plain).take(40).collect();
    format!("{name}-{:016x}-{number}.room", hash64(&[room.as_bytes()]))
}

/// Writes an archive with these rows, durably.
pub(super) fn write_archive(path: &Path, room: &str, rows: &[Row]) -> io::Result<()> {
    let mut out = BufWriter::new(File::create(path)?);
    out.write_all(MAGIC)?;
    for row in [&Row::Name(room.into())].into_iter().chain(rows).chain([&Row::End]) {
        write_row(&mut out, row)?;
    }
    out.into_inner()?.sync_all()?;
    sync_folder(path)
}

/// Creates a file durably. If `write` fails, nothing of it is left.
pub(super) fn create_file(
    path: &Path,
    write: impl FnOnce(&mut dyn Write) -> Result<(), ArchiveError>,
) -> Result<(), ArchiveError> {
    let file = File::create_new(path)?;
    let written = write(&mut BufWriter::new(&file));
    let synced = written.and_then(|()| Ok(file.sync_all().and_then(|()| sync_folder(path))?));
    synced.inspect_err(|_| drop(fs::remove_file(path)))
}

fn export_file(
    sql: &mut impl Transaction,
    key: &FileKey,
    file: files::File,
    put: &mut dyn FnMut(Row),
) -> Result<(), Problem> {
    put(Row::File(key.id.clone(), (!file.is_removed()).then_some(file.size)));
    let mut offset = 0;
    while offset < file.size {
        let bytes = files::read(sql, key, file, offset)?;
        if bytes.is_empty() {
            return Err(Problem::Damaged(format!("a part of the file {} is missing", key.id)));
        }
        let next = offset + bytes.len() as u64;
        put(Row::FilePiece(key.id.clone(), std::mem::replace(&mut offset, next), bytes.into()));
    }
    Ok(())
}

/// Puts a row of an archive into a room. Returns `false` if there is such a room already.
pub(super) fn put_row(sql: &mut impl Transaction, name: &str, row: &Row) -> Result<bool, Problem> {
    let key = |id: &str| FileKey { room: name.into(), id: id.into() };
    match row {
        Row::Name(_) | Row::End => {}
        Row::File(id, size) => files::import_file(sql, &key(id), *size)?,
        Row::FilePiece(id, offset, bytes) => {
            files::import_piece(sql, &key(id), *offset, bytes.as_slice())?;
        }
        Row::Room(room) => {
            let room: Room = decode(room.as_slice(), "the room's list")?;
            return tables::create(sql, name, &room);
        }
        Row::Record(first, record) => {
            let content = seal_record(name, *first, record.as_slice());
            tables::put_record(sql, name, *first, &content)?;
        }
        Row::Chunk(id, number, chunk) => {
            let content = seal_chunk(name, *id, *number, chunk.as_slice());
            tables::put_chunk(sql, (name, *id, *number), &content)?;
        }
    }
    Ok(true)
}

/// Moves the epochs of a row behind those of the room's earlier logs.
fn shifted(row: Row, shift: Epoch) -> Result<Row, Problem> {
    Ok(match row {
        _ if shift == 0 => row,
        Row::Room(bytes) => {
            let mut room: Room = decode(bytes.as_slice(), "the room's list")?;
            let snapshots = room.snapshots.iter_mut().map(|snapshot| &mut snapshot.at);
            let positions = snapshots.chain([&mut room.start, &mut room.end]);
            positions.filter(|at| at.index > 0).for_each(|at| at.epoch += shift);
            Row::Room(encode(&room).into())
        }
        Row::Record(first, bytes) => {
            let record: Record = decode(bytes.as_slice(), "a record")?;
            Row::Record(first, encode(&Record { epoch: record.epoch + shift, ..record }).into())
        }
        other => other,
    })
}

/// The lowest epoch of an archive that begins with these rows.
fn first_epoch(rows: &[Row; 2]) -> Option<Epoch> {
    let [Row::Room(room), next] = rows else { return None };
    let room: Room = postcard::from_bytes(room.as_slice()).ok()?;
    match next {
        _ if room.start.index > 0 => Some(room.start.epoch),
        Row::Record(_, record) => {
            Some(postcard::from_bytes::<Record>(record.as_slice()).ok()?.epoch)
        }
        _ => None,
    }
}

impl<D: Database> DatabaseLog<D> {
    /// All rooms, by name.
    ///
    /// # Errors
    /// When the log of a room is damaged, or the storage has failed.
    pub fn rooms(&self) -> Result<Vec<RoomInfo>, Error> {
        let names = self.read_room("", |sql| tables::names(sql))?;
        let info = |name: String| {
            let (end, newest, bytes) = (self.end(&name)?, self.snapshot(&name)?, self.size(&name)?);
            let snapshot = newest.map_or(0, |snapshot| snapshot.at.index);
            Ok(RoomInfo { name, end, snapshot, bytes })
        };
        names.into_iter().map(info).collect()
    }

    /// Writes everything that there is of a room, as it is at one time.
    ///
    /// # Errors
    /// When there is no such room, its log is damaged, or `out` fails.
    pub fn export(&self, name: &str, out: &mut dyn Write) -> Result<(), ArchiveError> {
        let is_there = self.export_rows(name, out, |sql, put| log_rows(sql, name, put))?;
        if is_there { Ok(()) } else { Err(ArchiveError::Missing(name.into())) }
    }

    /// Writes an archive with the rows that `log` puts, and the room's files. Both return `false` if
    /// there is no log to export.
    pub(super) fn export_rows(
        &self,
        name: &str,
        out: &mut dyn Write,
        log: impl FnOnce(&mut D::Transaction<'_>, &mut dyn FnMut(Row)) -> Result<bool, Problem>,
    ) -> Result<bool, ArchiveError> {
        let mut written = Ok(());
        let is_there = self.read_room(name, |sql| {
            let files = files::list(sql, name)?;
            written = out.write_all(if files.is_empty() { MAGIC } else { MAGIC_WITH_FILES });
            let mut put = |row| {
                if written.is_ok() {
                    written = write_row(out, &row);
                }
            };
            put(Row::Name(name.into()));
            if !log(sql, &mut put)? {
                return Ok(false);
            }
            for (key, file) in files {
                export_file(sql, &key, file, &mut put)?;
            }
            put(Row::End);
            Ok(true)
        });
        written.and_then(|()| out.flush())?;
        Ok(is_there?)
    }

    /// Writes everything that there is of a room to a new file, which is on the disk when this returns.
    ///
    /// # Errors
    /// As for [`DatabaseLog::export`], or when the file exists. Then it is as it was.
    pub fn export_to(&self, name: &str, path: &Path) -> Result<(), ArchiveError> {
        create_file(path, |out| self.export(name, out))
    }

    /// Writes an archive of a room's [copy](super::copies), with the files that the room has now.
    ///
    /// # Errors
    /// When there is no such copy, or the file cannot be written.
    pub fn export_copy(&self, room: &str, copy: u64, path: &Path) -> Result<(), ArchiveError> {
        let numbers = self.read_room(room, |sql| copies::numbers(sql, room))?;
        if !numbers.contains(&copy) {
            return Err(ArchiveError::NoCopy(copy, numbers));
        }
        create_file(path, |out| {
            let exported = self.export_rows(room, out, |sql, put| {
                copies::read(sql, room, copy)?.into_iter().for_each(put);
                Ok(true)
            });
            exported.map(drop)
        })
    }

    /// Deletes all copies of a room. Returns how many there were.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn delete_copies(&self, room: &str) -> Result<usize, Error> {
        let mut count = 0;
        while !self.write_room(room, |sql| copies::clear_step(sql, room))? {
            count += 1;
        }
        Ok(count)
    }

    /// Brings an exported room back, in one transaction. `name` is its new name, if it gets one.
    /// Returns its name.
    ///
    /// # Errors
    /// When there is a room of this name, the archive is damaged or cannot be read, or the storage
    /// fails. Then nothing has changed.
    pub fn import(
        &self,
        input: &mut dyn Read,
        name: Option<String>,
    ) -> Result<String, ArchiveError> {
        self.import_or_replace(input, name, false)
    }

    /// The same, and with `replaces` the archive takes the place of a room that exists.
    ///
    /// # Errors
    /// As for [`DatabaseLog::import`].
    pub fn import_or_replace(
        &self,
        input: &mut dyn Read,
        name: Option<String>,
        replaces: bool,
    ) -> Result<String, ArchiveError> {
        match &read_bytes(input)? {
            MAGIC => {}
            MAGIC_WITH_FILES => self.enable_files()?,
            _ => return Err(ArchiveError::Damaged),
        }
        let Row::Name(old) = read_row(input)? else { return Err(ArchiveError::Damaged) };
        let name = name.unwrap_or(old);
        let head = [read_row(input)?, read_row(input)?];
        let first = first_epoch(&head).ok_or(ArchiveError::Damaged)?;
        let mut failure = None;
        let written = self.write_room(&name, |sql| {
            let mut fail = |why| {
                failure = Some(why);
                Problem::Damaged("the archive".into())
            };
            // Fails while an earlier room of this name is still being deleted.
            tables::check_not_deleting(sql, &name)?;
            if !replaces && tables::held_end(sql, &name)?.index > 0 {
                return Err(fail(ArchiveError::Exists(name.clone())));
            }
            let has_history = history::record_if_kept(sql, &name)?;
            let shift = deletion::clear(sql, &name)?.shift(first);
            let mut head = head.into_iter();
            loop {
                let row = head.next().map_or_else(|| read_row(input), Ok).map_err(&mut fail)?;
                match shifted(row, shift)? {
                    Row::End => break,
                    Row::Name(_) => return Err(fail(ArchiveError::Damaged)),
                    row if put_row(sql, &name, &row)? => {}
                    _ => return Err(fail(ArchiveError::Exists(name.clone()))),
                }
            }
            tables::load(sql, &name)?;
            if has_history { history::record(sql, &name) } else { Ok(()) }
        });
        if let Some(failure) = failure {
            return Err(failure);
        }
        written?;
        Ok(name)
    }

    /// Deletes a room's log, so that the next guest begins a new one. Returns whether there was one.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn delete(&self, name: &str) -> Result<bool, Error> {
        deletion::delete(&self.0, name, Ending::Reset).map_err(|problem| problem.of(name))
    }
}
