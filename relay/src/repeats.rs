//! Keeps a problem that is retried from flooding the log.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// A reason counts as new again when it has not occurred for this long.
const FORGET_AFTER: Duration = Duration::from_secs(60);

/// Whether this reason is new, and should be logged.
pub fn is_new(reason: &str) -> bool {
    static SEEN: Mutex<BTreeMap<String, Instant>> = Mutex::new(BTreeMap::new());
    let mut seen = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
    let now = Instant::now();
    seen.retain(|_, last| now - *last < FORGET_AFTER);
    seen.insert(reason.into(), now).is_none()
}
