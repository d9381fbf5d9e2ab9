//! Which relay keeps a room. This only saves work: when two relays believe that they do, the log takes the
//! records of one of them.

use super::postgres::PostgresLog;
use super::sql::{Database as _, Problem, Transaction, Value};
use super::tables;

/// For how long a relay is taken to live after it has said so.
const LIFE: &str = "3 seconds";

impl PostgresLog {
    /// This relay lives, and keeps what it keeps. Returns `false` if others have taken it for dead before:
    /// then they may keep its rooms.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn live(&self, relay: u64) -> Result<bool, String> {
        let relay = Value::Number(relay);
        let lived = self.0.write(|sql| {
            let alive = "SELECT count(*) FROM conflux_relays WHERE id = $1 AND until > now()";
            let alive = sql.row(alive, &[relay])?.map_or(Ok(0), |[count]| count.number())?;
            let live = format!(
                "INSERT INTO conflux_relays (id, until) VALUES ($1, now() + INTERVAL '{LIFE}')
                 ON CONFLICT (id) DO UPDATE SET until = excluded.until"
            );
            Transaction::execute(sql, &live, &[relay])?;
            Ok(alive > 0)
        });
        lived.map_err(|why| why.to_string())
    }

    /// The other relays that are running.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn peers(&self, relay: u64) -> Result<Vec<u64>, String> {
        let peers = self.0.read(|sql| {
            let query = "SELECT id FROM conflux_relays WHERE id <> $1 AND until > now()";
            sql.rows(query, &[Value::Number(relay)])?.into_iter().map(|[id]| id.number()).collect()
        });
        peers.map_err(|why| why.to_string())
    }

    /// Records whether this relay reaches the bus. Returns how many seconds ago any relay last did,
    /// or `None` if none has within a day.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn report_bus(&self, relay: u64, is_reached: bool) -> Result<Option<u64>, String> {
        let reported = self.0.write(|sql| {
            let now = sql.row("SELECT CAST(extract(epoch FROM now()) AS BIGINT)", &[])?;
            let now = now.map_or(Ok(0), |[now]| now.number())?;
            if is_reached {
                tables::note(sql, &format!("bus {relay:016x}"), now)?;
            }
            let reports = "FROM conflux_about WHERE what LIKE 'bus %'";
            sql.execute(
                &format!("DELETE {reports} AND value < $1 - 86400"),
                &[Value::Number(now)],
            )?;
            let last =
                sql.row(&format!("SELECT value {reports} ORDER BY value DESC LIMIT 1"), &[])?;
            last.map(|[last]| Ok(now.saturating_sub(last.number()?))).transpose()
        });
        reported.map_err(|why| why.to_string())
    }

    /// The running relay that keeps this room, if there is one.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn keeper(&self, room: &str) -> Result<Option<u64>, String> {
        let keeper = self.0.read(|sql| {
            let query = "SELECT relay FROM conflux_keepers JOIN conflux_relays ON id = relay
                         WHERE room = $1 AND until > now()";
            sql.row(query, &[Value::Text(room)])?.map(|[relay]| relay.number()).transpose()
        });
        keeper.map_err(|why| why.to_string())
    }

    /// The relay that keeps this room from now on: `relay`, unless another one does and lives. `claim` is a
    /// number by which the relay can release the room.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn claim(&self, room: &str, relay: u64, claim: u64) -> Result<u64, String> {
        let claimed = self.0.write(|sql| {
            let room = Value::Text(room);
            let changed = Transaction::execute(
                sql,
                "INSERT INTO conflux_keepers AS keeper (room, relay, claim) VALUES ($1, $2, $3)
                 ON CONFLICT (room) DO UPDATE SET relay = excluded.relay, claim = excluded.claim
                 WHERE keeper.relay = excluded.relay OR NOT EXISTS
                 (SELECT 1 FROM conflux_relays WHERE id = keeper.relay AND until > now())",
                &[room, Value::Number(relay), Value::Number(claim)],
            )?;
            if changed > 0 {
                return Ok(relay);
            }
            let keeper = sql.row("SELECT relay FROM conflux_keepers WHERE room = $1", &[room])?;
            keeper.map_or(Ok(relay), |[relay]| relay.number())
        });
        claimed.map_err(|why: Problem| why.to_string())
    }

    /// The room is not kept any more, unless it was claimed again since.
    ///
    /// # Errors
    /// When the database does not answer.
    pub fn release(&self, room: &str, claim: u64) -> Result<(), String> {
        let released = self.0.write(|sql| {
            let values = [Value::Text(room), Value::Number(claim)];
            let statement = "DELETE FROM conflux_keepers WHERE room = $1 AND claim = $2";
            Transaction::execute(sql, statement, &values)
        });
        released.map(drop).map_err(|why| why.to_string())
    }
}
