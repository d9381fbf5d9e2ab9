//! Whether a room is open for users, or only for HTTP requests.
//!
//! Each kind has its own `--max-rooms` and `--max-guests`, so that a backend locks no user out.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use conflux::room::service::Visitor;

/// Written by the room's task, and read by the registry.
#[derive(Clone)]
pub(super) struct Occupancy(Arc<AtomicBool>);

impl Occupancy {
    pub(super) fn new(first: &Visitor) -> Self {
        Self(Arc::new(first.is_for_requests().into()))
    }

    pub(super) fn is_for_requests(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    pub(super) fn set(&self, is_for_requests: bool) {
        self.0.store(is_for_requests, Ordering::Relaxed);
    }

    /// How long the room stays open without guests. Users often come back.
    pub(super) fn linger(&self) -> Duration {
        Duration::from_secs(if self.is_for_requests() { 1 } else { 60 })
    }
}
