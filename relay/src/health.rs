//! The state of the storage and the bus: for the log, the metrics and `/readyz`.
//!
//! A load balancer removes a relay that is not ready. That helps if other relays work. If all of
//! them have lost the bus, removing them would also stop the rooms that do not need it.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use conflux_relay::repeats;

use crate::metrics::Metrics;
use crate::queue::lock;

/// Within this time, every relay notices that the bus is down.
const DETECTION: Duration = Duration::from_secs(8);
/// A relay that reaches the bus has said so within this many seconds.
const RECENT: u64 = 2;

/// See the [module](self).
pub(crate) struct Health {
    metrics: Arc<Metrics>,
    storage: Mutex<Result<(), String>>,
    bus: Mutex<Bus>,
}

enum Bus {
    Connecting,
    /// It works, or this relay needs none.
    Up,
    /// It rejects this relay's credentials.
    Refused(String),
    Unreachable {
        why: String,
        /// When the connection was lost; `None` if there never was one.
        lost: Option<Instant>,
        /// Whether the problem is this relay's own.
        is_own: bool,
    },
}

impl Health {
    pub(crate) fn new(metrics: Arc<Metrics>, has_bus: bool) -> Self {
        metrics.set_up("storage", true);
        if has_bus {
            metrics.set_up("bus", false);
        }
        let bus = Mutex::new(if has_bus { Bus::Connecting } else { Bus::Up });
        Self { metrics, storage: Mutex::new(Ok(())), bus }
    }

    /// Why this relay is not ready, if it is not. Without storage nobody can join.
    pub(crate) fn readiness(&self) -> Result<(), String> {
        lock(&self.storage).clone()?;
        match &*lock(&self.bus) {
            Bus::Connecting => Err("connecting to the bus".into()),
            Bus::Refused(why) | Bus::Unreachable { why, is_own: true, .. } => Err(why.clone()),
            Bus::Up | Bus::Unreachable { .. } => Ok(()),
        }
    }

    pub(crate) fn has_storage(&self) -> bool {
        lock(&self.storage).is_ok()
    }

    pub(crate) fn has_bus(&self) -> bool {
        matches!(*lock(&self.bus), Bus::Up)
    }

    /// The result of the latest check of the storage.
    pub(crate) fn report_storage(&self, result: Result<(), String>) {
        let mut storage = lock(&self.storage);
        match &result {
            Err(why) if repeats::is_new(why) || storage.is_ok() => tracing::error!("{why}"),
            Ok(()) if storage.is_err() => tracing::info!("the storage works again"),
            _ => {}
        }
        self.metrics.set_up("storage", result.is_ok());
        *storage = result;
    }

    pub(crate) fn bus_connected(&self) {
        *lock(&self.bus) = Bus::Up;
        self.metrics.set_up("bus", true);
        tracing::info!("connected to the bus");
    }

    pub(crate) fn bus_failed(&self, why: String, is_refused: bool) {
        let why = format!("cannot use the bus (CONFLUX_BUS): {why}");
        let mut bus = lock(&self.bus);
        self.metrics.set_up("bus", false);
        if repeats::is_new(&why) || matches!(*bus, Bus::Up) {
            tracing::error!("{why}");
        }
        *bus = match *bus {
            _ if is_refused => Bus::Refused(why),
            Bus::Up => Bus::Unreachable { why, lost: Some(Instant::now()), is_own: false },
            Bus::Unreachable { lost, is_own, .. } => Bus::Unreachable { why, lost, is_own },
            Bus::Connecting | Bus::Refused(_) => Bus::Unreachable { why, lost: None, is_own: true },
        };
    }

    /// The database says how many seconds ago any relay reached the bus, if one has.
    pub(crate) fn bus_reached_by_any(&self, ago: Option<u64>) {
        if let Bus::Unreachable { lost, is_own, .. } = &mut *lock(&self.bus) {
            *is_own = match ago {
                Some(ago) => ago <= RECENT && lost.is_none_or(|at| at.elapsed() > DETECTION),
                // Nobody has ever reached it, so the address is probably wrong.
                None => lost.is_none(),
            };
        }
    }
}
