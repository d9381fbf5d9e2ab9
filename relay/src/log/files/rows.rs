//! The tables of files, and what one transaction does with them.
//!
//! Pieces belong to an *upload*, which has a random number. Discarding an upload only notes that
//! number, so it is instant for any size, and a late piece cannot end up in the next upload.

use std::collections::HashMap;

use super::unused;
use crate::log::notes::Notes as _;
use crate::log::sql::{Cell, Problem, Transaction, Value};
use crate::log::tables;
use crate::log::values::{seal, unseal};

/// Creates the tables. `BYTES` is the database's type for them.
pub(crate) const CREATE: [&str; 2] = [
    "CREATE TABLE IF NOT EXISTS conflux_files (
        room TEXT NOT NULL, id TEXT NOT NULL, upload BIGINT NOT NULL, size BIGINT NOT NULL,
        received BIGINT NOT NULL, verified BIGINT NOT NULL, touched BIGINT NOT NULL,
        PRIMARY KEY (room, id))",
    "CREATE TABLE IF NOT EXISTS conflux_file_chunks (
        upload BIGINT NOT NULL, first BIGINT NOT NULL, size BIGINT NOT NULL, content BYTES NOT NULL,
        PRIMARY KEY (upload, first))",
];

/// The note which says that the tables exist.
pub(crate) const ENABLED: &str = "files";
/// With a room's name behind it, the note with the bytes that the room's files take.
const USED: &str = "files used ";
/// A note with this prefix has the number of an upload whose pieces must be deleted.
pub(crate) const DISCARDED: &str = "files discarded ";

/// Pieces begin at multiples of this many bytes, which limits the number of rows.
pub const UNIT: u64 = 16 << 10;
/// No row has more bytes. Other rooms may have to wait while one is written.
pub const PIECE: usize = 256 << 10;
/// What a file counts for besides its content, also after its removal, in bytes.
const OVERHEAD: u64 = 1 << 10;

/// Names a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileKey {
    /// The room's name.
    pub room: String,
    /// The SHA-256 of the content, in lower-case hexadecimal digits.
    pub id: String,
}

impl FileKey {
    fn values(&self) -> [Value<'_>; 2] {
        [Value::Text(&self.room), Value::Text(&self.id)]
    }
}

/// What there is of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct File {
    /// The number of its upload; 0 if the file was removed.
    pub(crate) upload: u64,
    /// Its size in bytes.
    pub size: u64,
    /// No byte is missing before this offset.
    pub received: u64,
    /// All bytes are there, and have the right hash.
    pub is_verified: bool,
}

impl File {
    /// What remains of a removed file.
    pub(crate) const REMOVED: Self = Self { upload: 0, size: 0, received: 0, is_verified: false };
    /// What remains after a cleanup. No user has asked for this removal, so any upload undoes it.
    pub(crate) const CLEANED_UP: Self = Self { received: 1, ..Self::REMOVED };

    /// A new upload.
    pub(crate) fn new(size: u64) -> Result<Self, Problem> {
        let random = getrandom::u64().map_err(|why| Problem::Failed(why.to_string()))?;
        Ok(Self { upload: (random >> 1).max(1), size, received: 0, is_verified: false })
    }

    pub(crate) fn is_removed(self) -> bool {
        self.upload == 0
    }

    fn from_cells([upload, size, received, verified]: [Cell; 4]) -> Result<Self, Problem> {
        Ok(Self {
            upload: upload.number()?,
            size: size.number()?,
            received: received.number()?,
            is_verified: verified.number()? > 0,
        })
    }
}

/// What a file counts for in a quota, in bytes.
pub(crate) fn cost(file: Option<File>) -> u64 {
    file.map_or(0, |file| file.size + OVERHEAD)
}

pub(crate) fn find(sql: &mut impl Transaction, key: &FileKey) -> Result<Option<File>, Problem> {
    let query = "SELECT upload, size, received, verified FROM conflux_files
                 WHERE room = $1 AND id = $2";
    sql.row(query, &key.values())?.map(File::from_cells).transpose()
}

/// Those of these files that a room has, by id.
pub(crate) fn find_all(
    sql: &mut impl Transaction,
    room: &str,
    ids: &[String],
) -> Result<HashMap<String, File>, Problem> {
    let places: Vec<_> = (2..ids.len() + 2).map(|number| format!("${number}")).collect();
    let query = format!(
        "SELECT id, upload, size, received, verified FROM conflux_files
         WHERE room = $1 AND id IN ({})",
        if ids.is_empty() { "NULL".into() } else { places.join(", ") }
    );
    let values = [room].into_iter().chain(ids.iter().map(String::as_str)).map(Value::Text);
    let file = |[id, cells @ ..]: [Cell; 5]| Ok((id.text()?, File::from_cells(cells)?));
    sql.rows(&query, &values.collect::<Vec<_>>())?.into_iter().map(file).collect()
}

/// Finds a file, and no other relay changes it until the transaction ends.
pub(crate) fn hold(sql: &mut impl Transaction, key: &FileKey) -> Result<Option<File>, Problem> {
    let statement = "UPDATE conflux_files SET size = size WHERE room = $1 AND id = $2";
    sql.execute(statement, &key.values())?;
    find(sql, key)
}

pub(crate) fn save(sql: &mut impl Transaction, key: &FileKey, file: File) -> Result<(), Problem> {
    let File { upload, size, received, is_verified } = file;
    let numbers = [upload, size, received, is_verified.into(), tables::stamp(sql)?];
    sql.execute(
        "INSERT INTO conflux_files (room, id, upload, size, received, verified, touched)
         VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT (room, id) DO UPDATE
         SET upload = $3, size = $4, received = $5, verified = $6, touched = $7",
        &[key.values().as_slice(), &numbers.map(Value::Number)].concat(),
    )?;
    Ok(())
}

/// How many bytes a room's files take.
pub(crate) fn used_by(sql: &mut impl Transaction, room: &str) -> Result<u64, Problem> {
    Ok(sql.get_note(&format!("{USED}{room}"))?.unwrap_or_default())
}

/// The same for all rooms. A counter of its own would make each room wait for another's import.
pub(crate) fn used_by_all<T: Transaction>(sql: &mut T) -> Result<u64, Problem> {
    let what = format!("what {}", T::BYTE_ORDER);
    let query = format!(
        "SELECT CAST(coalesce(sum(value), 0) AS BIGINT) FROM conflux_about
         WHERE {what} >= '{USED}' AND {what} < '{}!'",
        USED.trim_end()
    );
    sql.row(&query, &[])?.map_or(Ok(0), |[sum]| sum.number())
}

/// Adds to what a room's files take.
fn charge(sql: &mut impl Transaction, room: &str, bytes: u64) -> Result<(), Problem> {
    let note = format!("{USED}{room}");
    let sum = sql.row(
        "INSERT INTO conflux_about AS stored (what, value) VALUES ($1, $2)
         ON CONFLICT (what) DO UPDATE SET value = stored.value + $2 RETURNING value",
        &[Value::Text(&note), Value::Number(bytes)],
    )?;
    if sum == Some([Cell::Number(0)]) { sql.set_note(&note, None) } else { Ok(()) }
}

/// Puts `new` in the place of `old`, whose pieces are discarded.
pub(crate) fn replace(
    sql: &mut impl Transaction,
    key: &FileKey,
    old: Option<File>,
    new: Option<File>,
) -> Result<(), Problem> {
    if let Some(File { upload, .. }) = old.filter(|old| !old.is_removed()) {
        sql.set_note(&format!("{DISCARDED}{upload}"), Some(upload))?;
    }
    unused::set(sql, &key.room, &key.id, None)?;
    // The database reads a wrapped difference as a negative number.
    charge(sql, &key.room, cost(new).wrapping_sub(cost(old)))?;
    let delete = "DELETE FROM conflux_files WHERE room = $1 AND id = $2";
    match new {
        Some(new) => save(sql, key, new),
        None => sql.execute(delete, &key.values()).map(drop),
    }
}

/// The start and the end of each stored piece that has bytes between two offsets, in order.
fn ranges(
    sql: &mut impl Transaction,
    file: File,
    (first, end): (u64, u64),
) -> Result<Vec<(u64, u64)>, Problem> {
    let found = sql.rows(
        "SELECT first, first + size FROM conflux_file_chunks
         WHERE upload = $1 AND first >= $2 AND first < $3 AND first + size > $4 ORDER BY first",
        &[file.upload, first.saturating_sub(PIECE as u64), end, first].map(Value::Number),
    )?;
    found.into_iter().map(|[first, end]| Ok((first.number()?, end.number()?))).collect()
}

/// Stores those of at most [`PIECE`] bytes that a held file lacks. Returns the file, and their number.
pub(crate) fn fill(
    sql: &mut impl Transaction,
    key: &FileKey,
    mut file: File,
    offset: u64,
    bytes: &[u8],
) -> Result<(File, u64), Problem> {
    let end = offset + bytes.len() as u64;
    let (mut next, mut added) = (offset, 0);
    for (first, last) in ranges(sql, file, (offset, end))?.into_iter().chain([(end, end)]) {
        if next < first {
            let gap = &bytes[(next - offset) as usize..(first - offset) as usize];
            let content = seal(&[key.id.as_bytes(), &next.to_le_bytes()], gap);
            let [upload, start, size] = [file.upload, next, first - next].map(Value::Number);
            sql.execute(
                "INSERT INTO conflux_file_chunks (upload, first, size, content)
                 VALUES ($1, $2, $3, $4)",
                &[upload, start, size, Value::Bytes(&content)],
            )?;
            added += first - next;
        }
        next = last;
    }
    while let Some((_, end)) = ranges(sql, file, (file.received, file.received + 1))?.pop() {
        file.received = end;
    }
    if added > 0 {
        save(sql, key, file)?;
    }
    Ok((file, added))
}

/// The bytes from an offset on: at least one and about [`PIECE`], or none if the upload is discarded.
pub(crate) fn read(
    sql: &mut impl Transaction,
    key: &FileKey,
    file: File,
    offset: u64,
) -> Result<Vec<u8>, Problem> {
    let found = sql.rows(
        "SELECT first, content FROM conflux_file_chunks
         WHERE upload = $1 AND first >= $2 AND first < $3 AND first + size > $4 ORDER BY first",
        &[file.upload, offset.saturating_sub(PIECE as u64), offset + PIECE as u64, offset]
            .map(Value::Number),
    )?;
    let mut bytes = Vec::new();
    for [first, content] in found {
        let (first, content) = (first.number()?, content.bytes()?);
        let Some(known) = (offset + bytes.len() as u64).checked_sub(first) else { break };
        let what = format!("the file {}", key.id);
        let piece = unseal(&[key.id.as_bytes(), &first.to_le_bytes()], &content, &what)?;
        bytes.extend_from_slice(piece.get(known as usize..).unwrap_or_default());
    }
    Ok(bytes)
}

/// A room's complete files, and those that a user has removed. An archive cannot mark a removal as
/// [a cleanup's](File::CLEANED_UP).
pub(crate) fn list(
    sql: &mut impl Transaction,
    room: &str,
) -> Result<Vec<(FileKey, File)>, Problem> {
    if sql.get_note(ENABLED)?.is_none() {
        return Ok(Vec::new());
    }
    let found = sql.rows(
        "SELECT id, upload, size, received, verified FROM conflux_files
         WHERE room = $1 AND (verified = 1 OR (upload = 0 AND received = 0)) ORDER BY id",
        &[Value::Text(room)],
    )?;
    let file = |[id, cells @ ..]: [Cell; 5]| {
        Ok((FileKey { room: room.into(), id: id.text()? }, File::from_cells(cells)?))
    };
    found.into_iter().map(file).collect()
}

/// Begins an archive's file of this size, or notes its removal. What the room has of it stays.
pub(crate) fn import_file(
    sql: &mut impl Transaction,
    key: &FileKey,
    size: Option<u64>,
) -> Result<(), Problem> {
    let old = hold(sql, key)?;
    let new = match (old, size) {
        (Some(_), None) => return Ok(()),
        (Some(File { is_verified: true, .. }), _) => {
            return unused::set(sql, &key.room, &key.id, None);
        }
        (None, None) => File::REMOVED,
        (_, Some(size)) => File { is_verified: size == 0, ..File::new(size)? },
    };
    replace(sql, key, old, Some(new))
}

/// Stores a part of an archive's file. The archive's checksums stand in for the hash.
pub(crate) fn import_piece(
    sql: &mut impl Transaction,
    key: &FileKey,
    offset: u64,
    bytes: &[u8],
) -> Result<(), Problem> {
    let Some(mut file) = find(sql, key)?.filter(|it| !it.is_verified && !it.is_removed()) else {
        return Ok(());
    };
    for (offset, piece) in (offset..).step_by(PIECE).zip(bytes.chunks(PIECE)) {
        (file, _) = fill(sql, key, file, offset, piece)?;
    }
    save(sql, key, File { is_verified: file.received == file.size, ..file })
}
