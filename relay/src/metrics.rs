//! What the relay counts, for Prometheus.

use std::sync::atomic::AtomicU64;
use std::time::Duration;

use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;

use crate::queue::CloseReason;

/// The upper bounds of the histogram's buckets, in seconds.
const BOUNDS: [f64; 9] = [0.000_5, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.2, 1.0];

/// A metric's only label: its name and value.
type Label<T> = [(&'static str, T); 1];

/// What the relay counts.
#[derive(Debug)]
pub(crate) struct Metrics {
    registry: Registry,
    pub(crate) connections: Gauge<u64, AtomicU64>,
    pub(crate) rooms: Gauge<u64, AtomicU64>,
    pub(crate) guests: Gauge,
    pub(crate) file_bytes: Gauge<u64, AtomicU64>,
    /// Messages from nodes and guests, and their bytes.
    pub(crate) received: (Counter, Counter),
    /// Messages to nodes and guests, and their bytes.
    pub(crate) sent: (Counter, Counter),
    pub(crate) entries: Counter,
    pub(crate) failures: Counter,
    pub(crate) judge_failures: Counter,
    appends: Histogram,
    closed: Family<Label<u32>, Counter>,
    refused: Family<Label<u32>, Counter>,
    up: Family<Label<&'static str>, Gauge>,
}

impl Default for Metrics {
    fn default() -> Self {
        let metrics = Self {
            registry: Registry::with_prefix("conflux"),
            connections: Gauge::default(),
            rooms: Gauge::default(),
            guests: Gauge::default(),
            file_bytes: Gauge::default(),
            received: Default::default(),
            sent: Default::default(),
            entries: Counter::default(),
            failures: Counter::default(),
            judge_failures: Counter::default(),
            appends: Histogram::new(BOUNDS),
            closed: Family::default(),
            refused: Family::default(),
            up: Family::default(),
        };
        // Prometheus computes no increase for a series that starts at 1.
        for code in CloseReason::CODES {
            metrics.closed.get_or_create(&[("code", code.into())]).inc_by(0);
        }
        for status in [400, 403, 429, 503] {
            metrics.refused.get_or_create(&[("status", status)]).inc_by(0);
        }
        metrics.registered()
    }
}

impl Metrics {
    /// Names everything. Counters get `_total` behind their names.
    fn registered(mut self) -> Self {
        let all = &mut self.registry;
        all.register("connections", "Open connections", self.connections.clone());
        all.register("rooms", "Rooms in use", self.rooms.clone());
        all.register("guests", "Guests in all rooms", self.guests.clone());
        all.register("file_bytes", "Size of the files of all rooms", self.file_bytes.clone());
        for (name, help, counter) in [
            ("received_messages", "Messages from nodes and guests", &self.received.0),
            ("received_bytes", "Bytes from nodes and guests", &self.received.1),
            ("sent_messages", "Messages to nodes and guests", &self.sent.0),
            ("sent_bytes", "Bytes to nodes and guests", &self.sent.1),
            ("entries", "Entries that became durable", &self.entries),
            ("room_failures", "Rooms stopped by a storage error", &self.failures),
            (
                "judge_failures",
                "Times that a server could not open a room for its users",
                &self.judge_failures,
            ),
        ] {
            all.register(name, help, counter.clone());
        }
        let help = "Time until a record is durable";
        all.register("append_seconds", help, self.appends.clone());
        all.register("closed", "Connections that the relay has closed", self.closed.clone());
        all.register("refused", "Rejected connection requests", self.refused.clone());
        all.register(
            "dependency_up",
            "Whether the storage and the bus are healthy",
            self.up.clone(),
        );
        self
    }

    /// A dependency works, or not.
    pub(crate) fn set_up(&self, dependency: &'static str, is_up: bool) {
        self.up.get_or_create(&[("dependency", dependency)]).set(is_up.into());
    }

    /// An append took so long.
    pub(crate) fn appended(&self, time: Duration) {
        self.appends.observe(time.as_secs_f64());
    }

    /// The relay has closed a connection.
    pub(crate) fn closed(&self, code: u16) {
        self.closed.get_or_create(&[("code", code.into())]).inc();
    }

    /// The relay has refused a request for a WebSocket.
    pub(crate) fn refused(&self, status: u16) {
        self.refused.get_or_create(&[("status", status.into())]).inc();
    }

    /// Everything, in the format of OpenMetrics.
    pub(crate) fn text(&self) -> String {
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _ = encode(&mut text, &self.registry);
        text
    }
}
