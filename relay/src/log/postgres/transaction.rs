//! A transaction. It uses no prepared statement and no session setting, because a pooler such as
//! PgBouncer hands the connection to other programs afterwards.

use postgres::Client;
use postgres::types::{FromSqlOwned, ToSql, Type};

use crate::log::sql::{self, Cell, Problem, Value};

/// A connection inside a transaction.
pub struct Transaction<'a>(&'a mut Client);

impl<'a> Transaction<'a> {
    /// Each statement is a transaction of its own.
    pub(super) fn implicit(client: &'a mut Client) -> Self {
        Self(client)
    }

    /// Runs the statements `begin`, then `work`, and commits unless that fails.
    pub(super) fn run<T>(
        client: &mut Client,
        begin: &str,
        work: impl FnOnce(&mut Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let mut sql = Transaction(client);
        let result = sql.batch(begin).and_then(|()| work(&mut sql));
        let ended = sql.batch(if result.is_ok() { "COMMIT" } else { "ROLLBACK" });
        result.and_then(|value| ended.map(|()| value))
    }

    /// Executes statements without parameters.
    pub(super) fn batch(&mut self, statements: &str) -> Result<(), Problem> {
        Ok(self.0.batch_execute(statements)?)
    }

    /// The value of an SQL expression.
    pub(super) fn value<T: FromSqlOwned>(&mut self, expression: &str) -> Result<T, Problem> {
        Ok(self.0.query_typed_one(&format!("SELECT {expression}"), &[])?.try_get(0)?)
    }
}

impl sql::Transaction for Transaction<'_> {
    const BYTE_ORDER: &'static str = "COLLATE \"C\"";

    fn execute(&mut self, statement: &str, values: &[Value<'_>]) -> Result<u64, Problem> {
        Ok(self.0.execute_typed(statement, &with_types(&own(values)))?)
    }

    fn rows<const N: usize>(
        &mut self,
        statement: &str,
        values: &[Value<'_>],
    ) -> Result<Vec<[Cell; N]>, Problem> {
        let rows = self.0.query_typed(statement, &with_types(&own(values)))?;
        let cell = |row: &postgres::Row, column: usize| match *row.columns()[column].type_() {
            Type::INT8 => Ok(Cell::Number(row.try_get::<_, i64>(column)?.cast_unsigned())),
            Type::TEXT => Ok(Cell::Text(row.try_get(column)?)),
            _ => Ok::<_, Problem>(Cell::Bytes(row.try_get(column)?)),
        };
        let cells = |row| {
            let cells: Vec<_> =
                (0..N).map(|column| cell(&row, column)).collect::<Result<_, _>>()?;
            let wrong = |_| Problem::Damaged("a statement returned unexpected columns".into());
            <[Cell; N]>::try_from(cells).map_err(wrong)
        };
        rows.into_iter().map(cells).collect()
    }
}

/// Values as the database knows them: it has no numbers without a sign.
enum Own<'a> {
    Number(i64),
    Text(&'a str),
    Bytes(&'a [u8]),
}

fn own<'a>(values: &[Value<'a>]) -> Vec<Own<'a>> {
    let own = |value: &Value<'a>| match *value {
        Value::Number(number) => Own::Number(number.cast_signed()),
        Value::Text(text) => Own::Text(text),
        Value::Bytes(bytes) => Own::Bytes(bytes),
    };
    values.iter().map(own).collect()
}

fn with_types<'a>(values: &'a [Own<'a>]) -> Vec<(&'a (dyn ToSql + Sync), Type)> {
    let with_type = |value: &'a Own<'a>| -> (&'a (dyn ToSql + Sync), Type) {
        match value {
            Own::Number(number) => (number, Type::INT8),
            Own::Text(text) => (text, Type::TEXT),
            Own::Bytes(bytes) => (bytes, Type::BYTEA),
        }
    };
    values.iter().map(with_type).collect()
}
