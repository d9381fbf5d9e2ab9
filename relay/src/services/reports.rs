//! What a service reports about a room: that it has left, has handled its deletion, or cannot open it.

use std::sync::Arc;

use conflux::room::{Content, Note, Position};
use conflux::store::Command;
use conflux_relay::log::{Duty, Error, Log, Report};
use serde::Deserialize;
use tokio::sync::mpsc;

use crate::agents::Link;
use crate::room::Registry;

const BATCH: usize = 200;
/// A service that is further behind than this, in bytes, has to open the room again.
const MAX_UNSEEN: usize = 64 << 10;

/// A service has left a room.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Left {
    /// The last entry that it has applied.
    index: u64,
    epoch: u64,
    is_mirrored: bool,
    /// It has run the effects that were due, and `wake` covers the others.
    has_run_effects: bool,
    /// When it needs the room again, in ms since 1970.
    wake: Option<u64>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum News {
    Left(Left),
    /// It could not finish its work, and tries again at this time.
    Retry(u64),
    /// `onDelete` has run for the deletion with this index.
    Deleted(u64),
}

/// Stores a service's reports, several in a transaction.
pub(super) async fn store(registry: Arc<Registry>, mut queued: mpsc::Receiver<(String, News)>) {
    let mut all = Vec::new();
    while queued.recv_many(&mut all, BATCH).await > 0 {
        let all = std::mem::take(&mut all);
        let stored = registry.with_log(move |log| {
            let report =
                |(room, news): (String, News)| Some((interpret(log, &room, news).ok()?, room));
            let reports = all.into_iter().filter_map(report).map(|(report, room)| (room, report));
            log.report(&reports.collect::<Vec<_>>())
        });
        if let Err(why) = stored.await {
            tracing::warn!("some rooms will be reopened: {why}");
        }
    }
}

fn interpret(log: &dyn Log, room: &str, news: News) -> Result<Report, Error> {
    Ok(match news {
        News::Deleted(index) => Report::Deleted(index),
        News::Retry(time) => {
            Report::Left { index: log.end(room)?.index, done: Vec::new(), wake: Some(Some(time)) }
        }
        News::Left(Left { index, epoch, is_mirrored, has_run_effects, wake }) => {
            let done =
                [is_mirrored.then_some(Duty::Mirror), has_run_effects.then_some(Duty::Effects)];
            let index = same_state_until(log, room, Position::new(index, epoch))?;
            Report::Left { index, done: done.into_iter().flatten().collect(), wake: Some(wake) }
        }
    })
}

/// The last index at which the state is that of `at`; 0 if the room has another log now. A session that
/// closes while the service leaves must not make it come back.
fn same_state_until(log: &dyn Log, room: &str, at: Position) -> Result<u64, Error> {
    let Some(records) = log.read(room, at, MAX_UNSEEN)? else { return Ok(0) };
    let changes_state = |entry: &conflux::raft::Blob| {
        let command = postcard::from_bytes(entry.as_slice());
        matches!(
            command,
            Ok(Command::Action { .. } | Command::Found { .. } | Command::Upgrade { .. })
        )
    };
    let same = records.iter().take_while(|stored| match &stored.record.content {
        Content::Entries(entries) => !entries.iter().any(changes_state),
        Content::Begin { .. } => true,
    });
    Ok(same.last().map_or(at.index, |stored| stored.end.index))
}

/// Tells the guests of a room, at all relays, why it has no judge.
pub(super) fn tell_guests(registry: &Arc<Registry>, room: &str, code: String, message: String) {
    // The caller repeats it.
    drop(Link::broadcast(registry, room, Note::NoJudge { code, message }));
}
