//! Closes the rooms that were deleted, created or replaced, so that their guests reconnect and find out.
//!
//! Another relay or a command may have done that, so the logs are polled. This only saves time: the log
//! refuses the next append of a room that has changed.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::sleep;

use super::registry::Registry;

const POLL_EVERY: Duration = Duration::from_millis(250);

/// Applies the changes in the logs to the open rooms.
pub(crate) struct Changes {
    registry: Arc<Registry>,
    /// The last change that this relay has handled: the room, and the change's number.
    last: Mutex<Option<(String, u64)>>,
}

impl Changes {
    pub(crate) fn new(registry: Arc<Registry>) -> Arc<Self> {
        Arc::new(Self { registry, last: Mutex::default() })
    }

    /// Runs for as long as the relay does.
    pub(crate) async fn follow(self: Arc<Self>) {
        loop {
            sleep(POLL_EVERY).await;
            if self.registry.log().is_some() {
                // A failing storage is reported by the health check.
                drop(self.apply().await);
            }
        }
    }

    /// Handles the changes since the last call.
    pub(crate) async fn apply(&self) -> Result<(), String> {
        let mut last = self.last.lock().await;
        let opened = self.registry.logs.open().await?;
        let known = last.clone().or_else(|| opened.last_change.clone());
        let read = self.registry.with_log(move |log| {
            let mut changes = log.changes(known.as_ref().map_or(0, |(_, number)| *number))?;
            match known {
                Some(known) if changes.first() == Some(&known) => Ok(changes.split_off(1)),
                // After a restore or a failover, the database uses numbers again.
                Some(_) => log.changes(0),
                None => Ok(changes),
            }
        });
        for change in read.await? {
            self.registry.reopen(&change.0);
            *last = Some(change);
        }
        Ok(())
    }
}
