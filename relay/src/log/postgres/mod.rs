//! Logs in PostgreSQL, which several relays share.
//!
//! **What was committed counts when the database says so.** If the connection ends before, or if the
//! database warns that it has not waited for its standby, nobody knows whether a transaction has
//! happened, and the same record is appended again.

mod address;
mod collation;
mod errors;
mod histories;
mod pool;
mod schema;
mod tls;
mod transaction;

use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use postgres::types::Type;

use self::address::Address;
use self::pool::{Pool, Purpose};
use self::transaction::Transaction;
use super::Append;
use super::database::DatabaseLog;
use super::sql::{Database, Problem};
use super::values::write_record;

/// Makes the current transaction durable at its commit. Stricter settings stay as they are.
const DURABLE: &str = "CASE current_setting('synchronous_commit')
                       WHEN 'off' THEN set_config('synchronous_commit', 'on', true) END";
/// How often the migration tries to lock the tables, which running relays are using.
const ATTEMPTS: u32 = 5;

/// Logs in PostgreSQL.
pub type PostgresLog = DatabaseLog<Postgres>;

/// A database in PostgreSQL.
pub struct Postgres(Pool);

impl PostgresLog {
    /// How many connections a relay opens at most, by default.
    pub const CONNECTIONS: usize = 10;

    /// Opens the logs in the database at this address, such as `postgres://user:password@host/name`, and
    /// creates the tables if they are not there.
    ///
    /// # Errors
    /// When the address is invalid, the database is unreachable or read-only, a privilege is
    /// missing, or the tables are of a later release.
    pub fn connect(address: &str) -> Result<Self, String> {
        Self::connect_with(address, Self::CONNECTIONS)
    }

    /// The same with at most so many connections.
    ///
    /// # Errors
    /// As for [`PostgresLog::connect`].
    pub fn connect_with(address: &str, connections: usize) -> Result<Self, String> {
        let database = Postgres(Pool::new(Address::parse(address)?, connections));
        database.write(schema::prepare).map_err(|problem| problem.to_string())?;
        Ok(Self(database, None))
    }

    /// Migrates the tables of older relays. If it finds two histories of a room, it exports the
    /// shorter one to the folder `exports`. Tables that are locked or belong to another user stay
    /// as they are, with a warning.
    ///
    /// # Errors
    /// When the tables are damaged and cannot be repaired.
    pub fn migrate(&self, exports: &Path) -> Result<(), String> {
        for attempt in 1.. {
            match self.0.write(|sql| collation::migrate(sql, exports)) {
                Ok(()) => break,
                Err(Problem::Damaged(why)) => return Err(why),
                Err(Problem::Unknown(_)) if attempt < ATTEMPTS => {
                    sleep(Duration::from_millis(100 << attempt));
                }
                Err(why) => {
                    tracing::warn!(
                        "the tables were not migrated to COLLATE \"C\" ({why}): start a relay as \
                         their owner before you upgrade the database's operating system"
                    );
                    break;
                }
            }
        }
        Ok(())
    }
}

impl Postgres {
    fn transaction<T>(
        &self,
        purpose: Purpose,
        work: impl FnOnce(&mut Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let mut begin = match purpose {
            Purpose::Read => "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY".to_string(),
            Purpose::Write => format!("BEGIN ISOLATION LEVEL READ COMMITTED; SELECT {DURABLE}"),
        };
        // A relay that vanishes in the middle of a transaction must not keep others from a room.
        begin += "; SET LOCAL idle_in_transaction_session_timeout = '5s'";
        if let Some(schema) = &self.0.address.schema {
            begin += &format!("; SET LOCAL search_path = {schema}");
        }
        self.0.with(purpose, |client| Transaction::run(client, &begin, work))
    }
}

impl Database for Postgres {
    type Transaction<'a> = Transaction<'a>;

    fn read<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.transaction(Purpose::Read, work)
    }

    fn read_once<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        // Only a transaction can select the schema without changing the connection.
        if self.0.address.schema.is_some() {
            return self.read(work);
        }
        self.0.with(Purpose::Read, |client| work(&mut Transaction::implicit(client)))
    }

    fn write<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.transaction(Purpose::Write, work)
    }

    fn create(&self, statements: &[&str]) -> Result<(), Problem> {
        self.write(|sql| schema::create(sql, statements))
    }

    /// One statement for all rooms: the way to the database takes longer than its work.
    fn append_fitting(
        &self,
        appends: &[&Append],
        time: Option<u64>,
    ) -> Result<Vec<String>, Problem> {
        let number = |number: u64| number.cast_signed();
        let ends = || appends.iter().map(|it| it.record.end_behind(it.prev));
        let rooms: Vec<_> = appends.iter().map(|it| it.room.as_str()).collect();
        let prev_index: Vec<_> = appends.iter().map(|it| number(it.prev.index)).collect();
        let prev_epoch: Vec<_> = appends.iter().map(|it| number(it.prev.epoch)).collect();
        let end_index: Vec<_> = ends().map(|end| number(end.index)).collect();
        let end_epoch: Vec<_> = ends().map(|end| number(end.epoch)).collect();
        let content = |it: &&Append| write_record(&it.room, it.prev.index + 1, &it.record);
        let contents: Vec<_> = appends.iter().map(content).collect();
        let schema = self.0.address.schema.as_ref().map_or(String::new(), |it| format!("{it}."));
        let stamped = time.map_or(String::new(), |time| {
            format!(
                ", stamped AS (
                    INSERT INTO {schema}conflux_times (room, first, at_time)
                    SELECT room, prev_index + 1, {time} FROM new JOIN moved ON name = room
                    ON CONFLICT DO NOTHING
                 )"
            )
        });
        let statement = format!(
            "WITH new AS (
                SELECT * FROM unnest($1, $2, $3, $4, $5, $6)
                AS new (room, prev_index, prev_epoch, end_index, end_epoch, content)
             ), moved AS (
                UPDATE {schema}conflux_rooms AS old
                SET end_index = new.end_index, end_epoch = new.end_epoch FROM new
                WHERE old.name = new.room
                AND old.end_index = new.prev_index AND old.end_epoch = new.prev_epoch
                RETURNING old.name
             ){stamped}
             INSERT INTO {schema}conflux_records (room, first, content)
             SELECT room, prev_index + 1, content FROM new JOIN moved ON name = room
             RETURNING room, {DURABLE}"
        );
        let rows = self.0.with(Purpose::Write, |client| {
            Ok(client.query_typed(
                &statement,
                &[
                    (&rooms, Type::TEXT_ARRAY),
                    (&prev_index, Type::INT8_ARRAY),
                    (&prev_epoch, Type::INT8_ARRAY),
                    (&end_index, Type::INT8_ARRAY),
                    (&end_epoch, Type::INT8_ARRAY),
                    (&contents, Type::BYTEA_ARRAY),
                ],
            )?)
        })?;
        Ok(rows.iter().map(|row| row.get(0)).collect())
    }
}
