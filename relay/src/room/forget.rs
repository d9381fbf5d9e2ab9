//! Deletes old idempotency keys, and rooms that nobody has joined for long.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Instant;

use conflux_relay::log::{ArchiveError, Clock, Log, Reading, archive_name, now};
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::registry::Registry;

const DAY: u64 = 24 * 60 * 60;

/// Which rooms to forget.
#[derive(Clone)]
pub(crate) struct Forgetting {
    /// After how many days without a guest.
    pub(crate) after: u32,
    /// The folder in which a file of each such room stays, if one does.
    pub(crate) archive: Option<PathBuf>,
}

/// Runs for as long as the relay does. Without `forgetting`, rooms stay.
pub(crate) async fn forget(registry: Arc<Registry>, forgetting: Option<Forgetting>) {
    let (mut clock, mut read_at) = (Clock::new(now()), Instant::now());
    let mut readings = vec![Reading::Unconfirmed(now())];
    // An error ends the relay, which says why.
    let _ = registry.logs.open_existing().await;
    loop {
        while let (Some(&reading), Some(log)) = (readings.first(), registry.log()) {
            let (registry, forgetting) = (registry.clone(), forgetting.clone());
            let swept = spawn_blocking(move || {
                let now = log.expire(reading)?;
                forgetting.map_or(Ok(()), |it| sweep(&registry, &*log, &it, now))
            });
            if let Ok(Err(why)) = swept.await {
                tracing::error!("cannot delete expired rooms and keys: {why}");
                break;
            }
            readings.remove(0);
        }
        // A correction must be stored before a later time is confirmed, so it is tried again.
        readings.retain(|it| matches!(it, Reading::Corrected { .. }));
        sleep(Clock::INTERVAL).await;
        readings.extend(clock.read(now(), read_at.elapsed()));
        read_at = Instant::now();
    }
}

fn sweep(
    registry: &Registry,
    log: &dyn Log,
    forgetting: &Forgetting,
    trusted: u64,
) -> Result<(), ArchiveError> {
    let since = trusted.saturating_sub(u64::from(forgetting.after) * DAY);
    for room in log.unused(since)? {
        if registry.has(&room) {
            log.touch(&room)?;
            continue;
        }
        let archive =
            forgetting.archive.as_deref().map(|folder| folder.join(archive_name(&room, now())));
        match log.forget(&room, since, archive.as_deref()) {
            Ok(true) => {
                tracing::info!(
                    room,
                    "deleted by --forget-after: nobody has joined it for {} days",
                    forgetting.after
                );
            }
            // Somebody has just entered it, or another relay has forgotten it.
            Ok(false) | Err(ArchiveError::Missing(_)) => {}
            Err(why) => tracing::error!(room, "cannot delete the unused room: {why}"),
        }
    }
    Ok(())
}
