//! What a log needs of a database that speaks SQL.
//!
//! Statements name their values `$1`, `$2` and so on, each for the first time in this order: SQLite
//! numbers them by that.

use std::time::Duration;

use super::{Append, Error};

/// The pause between two transactions of a long job, in which others can write.
pub(super) const PAUSE: Duration = Duration::from_millis(5);

/// A value that goes into a statement.
#[derive(Clone, Copy, Debug)]
pub enum Value<'a> {
    Number(u64),
    Text(&'a str),
    Bytes(&'a [u8]),
}

/// A value that a statement returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    Number(u64),
    Text(String),
    Bytes(Vec<u8>),
}

/// Why a transaction failed.
#[derive(Debug, thiserror::Error)]
pub enum Problem {
    /// What is stored is not what was written. The database itself works.
    #[error("{0}")]
    Damaged(String),
    /// There is no space.
    #[error("the disk is full")]
    Full,
    /// Nobody knows whether the transaction happened, or it can succeed later.
    #[error("{0}")]
    Unknown(String),
    /// The database does not work.
    #[error("{0}")]
    Failed(String),
}

impl Problem {
    /// The error of this room.
    pub fn of(self, room: &str) -> Error {
        let room = room.to_string();
        match self {
            Self::Damaged(what) => Error::Damaged { room, what },
            Self::Full => Error::Full { room },
            Self::Unknown(what) => Error::Unavailable { room, what },
            Self::Failed(what) => Error::Failed { room, what },
        }
    }
}

impl From<std::io::Error> for Problem {
    fn from(error: std::io::Error) -> Self {
        Self::Failed(error.to_string())
    }
}

impl Cell {
    pub fn number(self) -> Result<u64, Problem> {
        if let Self::Number(number) = self { Ok(number) } else { Err(self.unexpected()) }
    }

    pub fn text(self) -> Result<String, Problem> {
        if let Self::Text(text) = self { Ok(text) } else { Err(self.unexpected()) }
    }

    pub fn bytes(self) -> Result<Vec<u8>, Problem> {
        if let Self::Bytes(bytes) = self { Ok(bytes) } else { Err(self.unexpected()) }
    }

    fn unexpected(self) -> Problem {
        Problem::Damaged("a column has an unexpected type".into())
    }
}

/// A transaction.
pub trait Transaction {
    /// The clause that compares a text column by its bytes, whatever collation its table has.
    const BYTE_ORDER: &str;

    /// Executes a statement. Returns how many rows it has changed.
    fn execute(&mut self, statement: &str, values: &[Value<'_>]) -> Result<u64, Problem>;

    /// Executes a statement that returns rows of `N` columns.
    fn rows<const N: usize>(
        &mut self,
        statement: &str,
        values: &[Value<'_>],
    ) -> Result<Vec<[Cell; N]>, Problem>;

    /// The first row that a statement returns.
    fn row<const N: usize>(
        &mut self,
        statement: &str,
        values: &[Value<'_>],
    ) -> Result<Option<[Cell; N]>, Problem> {
        Ok(self.rows(statement, values)?.into_iter().next())
    }
}

/// A database.
pub trait Database: Send + Sync {
    /// A transaction.
    type Transaction<'a>: Transaction;

    /// Reads as much as `work` wants, all of it as it is at one time.
    fn read<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem>;

    /// The same for `work` that executes only one statement. That needs no transaction, which would
    /// add two round trips to a database server.
    fn read_once<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.read(work)
    }

    /// Creates the tables that are missing. `BYTES` is the database's type for them.
    fn create(&self, statements: &[&str]) -> Result<(), Problem>;

    /// Whether the last attempt to write has failed, if the database keeps track of that.
    fn has_failed(&self) -> bool {
        false
    }

    /// Appends the records that stand behind the ends of their rooms' logs, if there is a quicker way for
    /// that than a transaction. No room has two of them. Returns the names of the rooms. With a
    /// `time`, it also stamps the records for the history.
    fn append_fitting(&self, _: &[&Append], _time: Option<u64>) -> Result<Vec<String>, Problem> {
        Ok(Vec::new())
    }

    /// Does `work`, which is durable when this returns. After an error nothing has changed, unless it is
    /// [`Problem::Unknown`].
    fn write<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem>;
}
