//! Forgets rooms that nobody has entered for long.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use conflux_relay::log::{ArchiveError, Log, archive_name};
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::registry::Registry;

/// How often to look for such rooms.
const EVERY: Duration = Duration::from_secs(60 * 60);
const DAY: u64 = 24 * 60 * 60;

/// Which rooms to forget.
#[derive(Clone)]
pub(crate) struct Forgetting {
    /// After how many days without a guest.
    pub(crate) after: u32,
    /// The folder in which a file of each such room stays, if one does.
    pub(crate) archive: Option<PathBuf>,
}

/// Forgets rooms again and again, for as long as the relay runs.
pub(crate) async fn forget_rooms(registry: Arc<Registry>, forgetting: Forgetting) {
    // An error ends the relay, which says why.
    let _ = registry.logs.open_existing().await;
    loop {
        if let Some(log) = registry.log() {
            let (registry, forgetting) = (registry.clone(), forgetting.clone());
            let swept = spawn_blocking(move || sweep(&registry, &*log, &forgetting));
            if let Ok(Err(why)) = swept.await {
                tracing::error!("rooms that nobody needs are still there: {why}");
            }
        }
        sleep(EVERY).await;
    }
}

fn sweep(registry: &Registry, log: &dyn Log, forgetting: &Forgetting) -> Result<(), ArchiveError> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs();
    let since = now.saturating_sub(u64::from(forgetting.after) * DAY);
    for room in log.unused(since)? {
        if registry.has(&room) {
            log.touch(&room)?;
            continue;
        }
        let archive =
            forgetting.archive.as_deref().map(|folder| folder.join(archive_name(&room, now)));
        match log.forget(&room, since, archive.as_deref()) {
            Ok(true) => {
                tracing::info!(
                    room,
                    "forgotten: nobody has entered it for {} days",
                    forgetting.after
                );
            }
            // Somebody has just entered it, or another relay has forgotten it.
            Ok(false) | Err(ArchiveError::Missing(_)) => {}
            Err(why) => tracing::error!(room, "it is still there, although nobody needs it: {why}"),
        }
    }
    Ok(())
}
