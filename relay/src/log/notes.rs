//! Numbers under text keys, in which the logs keep what is not a record or a snapshot.
//!
//! In a database they are rows of `conflux_about`. A new table would stop
//! the upgrade of a relay whose database user may not create tables.

use std::collections::BTreeMap;

use super::duties::Page;
use super::sql::{Problem, Transaction, Value};
use super::tables;

pub(super) trait Notes {
    fn get_note(&mut self, key: &str) -> Result<Option<u64>, Problem>;

    /// `None` removes the note.
    fn set_note(&mut self, key: &str, value: Option<u64>) -> Result<(), Problem>;

    /// Adds one to a counter, which stays locked until the transaction ends. Returns its value.
    fn count(&mut self, key: &str) -> Result<u64, Problem>;

    /// Up to `limit` notes from the key `first` on, and before `end`.
    fn page(&mut self, first: &str, end: &str, limit: usize) -> Result<Page, Problem>;
}

impl<T: Transaction> Notes for T {
    fn get_note(&mut self, key: &str) -> Result<Option<u64>, Problem> {
        tables::noted(self, key)
    }

    fn set_note(&mut self, key: &str, value: Option<u64>) -> Result<(), Problem> {
        let delete = "DELETE FROM conflux_about WHERE what = $1";
        match value {
            Some(value) => tables::note(self, key, value),
            None => self.execute(delete, &[Value::Text(key)]).map(drop),
        }
    }

    fn count(&mut self, key: &str) -> Result<u64, Problem> {
        let counter = self.row(
            "INSERT INTO conflux_about AS stored (what, value) VALUES ($1, 0)
             ON CONFLICT (what) DO UPDATE SET value = stored.value + 1 RETURNING value",
            &[Value::Text(key)],
        )?;
        counter.map_or(Ok(0), |[number]| number.number())
    }

    fn page(&mut self, first: &str, end: &str, limit: usize) -> Result<Page, Problem> {
        let what = format!("what {}", T::BYTE_ORDER);
        let query = format!(
            "SELECT what, value FROM conflux_about WHERE {what} >= $1 AND {what} < $2
             ORDER BY {what} LIMIT $3"
        );
        let values = [Value::Text(first), Value::Text(end), Value::Number(limit as u64)];
        let rows = self.rows(&query, &values)?.into_iter();
        rows.map(|[key, value]| Ok((key.text()?, value.number()?))).collect()
    }
}

impl Notes for BTreeMap<String, u64> {
    fn get_note(&mut self, key: &str) -> Result<Option<u64>, Problem> {
        Ok(self.get(key).copied())
    }

    fn set_note(&mut self, key: &str, value: Option<u64>) -> Result<(), Problem> {
        match value {
            Some(value) => self.insert(key.into(), value),
            None => self.remove(key),
        };
        Ok(())
    }

    fn count(&mut self, key: &str) -> Result<u64, Problem> {
        Ok(*self.entry(key.into()).and_modify(|count| *count += 1).or_default())
    }

    fn page(&mut self, first: &str, end: &str, limit: usize) -> Result<Page, Problem> {
        let notes = self.range(first.to_string()..).take_while(|(key, _)| key.as_str() < end);
        Ok(notes.take(limit).map(|(key, value)| (key.clone(), *value)).collect())
    }
}
