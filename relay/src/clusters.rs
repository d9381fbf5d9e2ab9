//! Clusters: which of their nodes are connected, and the frames that these send each other.

use std::collections::HashMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use axum::body::Bytes;
use axum::extract::ws::WebSocket;
use conflux::flow::Frame;
use conflux::wire::relay::{self as envelope, EnvelopeError, MAX_ENVELOPE};

use crate::Relay;
use crate::addresses::Place;
use crate::queue::{CloseReason, Outbox, Protocol, Wakeups, lock};
use crate::socket::{self, Visit};

/// A node that connects, as its request says.
#[derive(Clone, Default)]
pub(crate) struct Node {
    pub(crate) room: String,
    pub(crate) id: String,
    /// A number that a client draws when it starts, and gives with each of its connections.
    pub(crate) client: Option<u64>,
    /// Whether this client was connected before.
    pub(crate) is_back: bool,
}

/// A node that is connected.
#[derive(Clone)]
struct Entry {
    client: Option<u64>,
    outbox: Outbox,
}

/// All clusters, by their room's name, and the limits of connections.
pub(crate) struct Clusters {
    by_room: Mutex<HashMap<String, HashMap<String, Entry>>>,
    connections: Arc<AtomicUsize>,
    serials: AtomicUsize,
    max_connections: usize,
    max_queue: usize,
}

/// A node's membership in its cluster, held by its socket's task. Dropping it leaves the cluster.
pub(crate) struct Connection {
    clusters: Arc<Clusters>,
    room: String,
    id: String,
    outbox: Outbox,
}

/// Serves a node's socket until the node closes it or the relay has a reason to.
pub(crate) async fn serve(
    relay: Arc<Relay>,
    permit: Permit,
    socket: WebSocket,
    (connection, wakeups): (Connection, Wakeups),
) {
    let (room, id) = (connection.room.clone(), connection.id.clone());
    tracing::info!(room, id, "in");
    let queue = connection.outbox.queue().clone();
    let lease = relay.leases.of(&room, &relay.registry);
    let (socket, end) = if lease.is_elsewhere().await {
        (socket, Some(CloseReason::Misdirected))
    } else {
        tokio::select! {
            end = socket::serve(&relay, socket, &connection, wakeups, &queue) => end,
            never = lease.close_when_lost(&queue) => match never {},
        }
    };
    drop(lease);
    drop(connection);
    let code = end.as_ref().map(|reason| reason.code_and_reason().0);
    tracing::info!(room, id, code, "out");
    socket::close(&relay, socket, end).await;
    // When the relay shuts down it waits until all permits are free, so the permit is kept until
    // here.
    drop(permit);
}

/// A permit for one of the `max_connections`. Dropping it frees the permit.
pub(crate) struct Permit {
    connections: Arc<AtomicUsize>,
    /// Higher for each later request to connect.
    serial: usize,
    /// For the client's address, if that has a limit.
    pub(crate) place: Option<Place>,
}

impl Permit {
    /// Higher for each later request to connect.
    pub(crate) fn serial(&self) -> usize {
        self.serial
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        self.connections.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Clusters {
    pub(crate) fn new(max_connections: usize, max_queue: usize) -> Self {
        Self {
            by_room: Mutex::default(),
            connections: Arc::default(),
            serials: AtomicUsize::new(0),
            max_connections,
            max_queue,
        }
    }

    /// How many connections there are, including those that are being set up.
    pub(crate) fn connections(&self) -> usize {
        self.connections.load(Ordering::Relaxed)
    }

    /// Reserves a permit for a new connection, unless all are taken.
    pub(crate) fn reserve(&self) -> Option<Permit> {
        let serial = self.serials.fetch_add(1, Ordering::Relaxed);
        let permit = Permit { connections: self.connections.clone(), serial, place: None };
        let taken = self.connections.fetch_add(1, Ordering::Relaxed);
        (taken < self.max_connections).then_some(permit)
    }

    /// Adds a connection to a cluster. This happens before the node learns that it is connected, so
    /// that it receives the answers to whatever it sends first.
    ///
    /// Of two connections with the same id the newer one stays. But a node that comes back, for
    /// example because a computer was asleep, does not take the place of another one that came in the
    /// meantime: the cluster has taken that one in.
    pub(crate) fn enter(self: &Arc<Self>, permit: &Permit, node: Node) -> (Connection, Wakeups) {
        let Node { room, id, client, is_back } = node;
        let (outbox, wakeups) = Outbox::new(self.max_queue, permit.serial, Protocol::Pieces);
        let mut clusters = lock(&self.by_room);
        let entries = clusters.entry(room.clone()).or_default();
        let other = entries.get(&id);
        let is_same = other.is_some_and(|other| client.is_some() && other.client == client);
        let other_stays =
            other.is_some_and(|it| it.outbox.is_newer(&outbox) || (is_back && !is_same));
        if let Some(other) = other {
            let loser = if other_stays { &outbox } else { &other.outbox };
            let why = if is_same { CloseReason::Renewed } else { CloseReason::Replaced };
            loser.queue().close(why);
        }
        if !other_stays {
            entries.insert(id.clone(), Entry { client, outbox: outbox.clone() });
        }
        drop(clusters);
        (Connection { clusters: self.clone(), room, id, outbox }, wakeups)
    }
}

impl Connection {
    /// Passes a frame on to one node of the cluster, or to all others.
    fn send(&self, to: Option<&str>, frame: &Frame) {
        let clusters = lock(&self.clusters.by_room);
        let Some(room) = clusters.get(&self.room) else { return };
        // Of two nodes with one id the others hear only one.
        if !self.is_in(room) {
            return;
        }
        match to {
            Some(to) => {
                if let Some(entry) = room.get(to) {
                    entry.outbox.send(frame.clone());
                }
            }
            None => {
                let others = room.iter().filter(|(id, _)| **id != self.id);
                others.for_each(|(_, entry)| entry.outbox.send(frame.clone()));
            }
        }
    }

    /// Whether the entry with this id is that of this connection.
    fn is_in(&self, room: &HashMap<String, Entry>) -> bool {
        room.get(&self.id).is_some_and(|entry| entry.outbox.is_same(&self.outbox))
    }
}

impl Visit for Connection {
    fn max(&self) -> usize {
        MAX_ENVELOPE
    }

    async fn handle(&self, message: Bytes) -> Result<(), CloseReason> {
        let (to, frame) = envelope::open(&message).map_err(|error| match error {
            EnvelopeError::Short => CloseReason::BadFrame("the envelope is truncated"),
            EnvelopeError::Id => CloseReason::BadFrame("the receiver's id is not UTF-8"),
        })?;
        // Copy the frame: a slice would keep the socket's whole buffer in memory until the slowest
        // receiver has read the frame.
        self.send(to, &Frame::opaque(frame.into()));
        Ok(())
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        let mut clusters = lock(&self.clusters.by_room);
        if let Some(room) = clusters.get_mut(&self.room) {
            // By now the entry may belong to a newer connection.
            if self.is_in(room) {
                room.remove(&self.id);
            }
            if room.is_empty() {
                clusters.remove(&self.room);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Two requests to connect with one id, the second of which is later. Returns why each of the
    /// two connections is closed, if it is. They come in in the order of the requests, or (`late`)
    /// in the other one.
    fn enter_both(first: Node, second: Node, late: bool) -> [Option<CloseReason>; 2] {
        let clusters = Arc::new(Clusters::new(10, 1 << 20));
        let (earlier, later) =
            (clusters.reserve().expect("room"), clusters.reserve().expect("room"));
        let enter = |permit, node| {
            clusters.enter(permit, Node { room: "r".into(), id: "a".into(), ..node })
        };
        let (one, two) = if late {
            let two = enter(&later, second);
            (enter(&earlier, first), two)
        } else {
            let one = enter(&earlier, first);
            (one, enter(&later, second))
        };
        let said = [&one, &two].map(|connection| connection.0.outbox.queue().reason());
        drop(if said[0].is_some() { one } else { two });
        assert!(
            lock(&clusters.by_room)["r"].contains_key("a"),
            "the other one is still in its room"
        );
        said
    }

    #[test]
    fn of_two_with_one_id_the_one_stays_that_asked_later() {
        let client = |client| Node { client, ..Node::default() };
        for late in [false, true] {
            for (one, two, why) in [
                (None, None, CloseReason::Replaced),
                (Some(1), Some(2), CloseReason::Replaced),
                (None, Some(2), CloseReason::Replaced),
                (Some(1), Some(1), CloseReason::Renewed),
            ] {
                assert_eq!(enter_both(client(one), client(two), late), [Some(why), None]);
            }
        }
    }

    #[test]
    fn a_connection_that_gave_way_to_another_one_sends_nothing_any_more() {
        let clusters = Arc::new(Clusters::new(10, 1 << 20));
        let enter = |id: &str| {
            let node = Node { room: "r".into(), id: id.into(), ..Node::default() };
            clusters.enter(&clusters.reserve().expect("room"), node)
        };
        let (first, second, other) = (enter("a"), enter("a"), enter("b"));
        let next = || other.0.outbox.queue().pop(conflux::flow::Lane::Ordered);
        for to in [None, Some("b")] {
            first.0.send(to, &Frame::opaque("first".into()));
            second.0.send(to, &Frame::opaque("second".into()));
            assert_eq!(next().expect("a frame").bytes().text(), "second");
        }
        assert!(next().is_none());
    }

    #[test]
    fn a_client_that_comes_back_takes_its_own_place_and_not_that_of_another_client() {
        let client = |client, is_back| Node { client, is_back, ..Node::default() };
        let both = |one, two| enter_both(one, two, false);
        let renewed = || Some(CloseReason::Renewed);
        let replaced = || Some(CloseReason::Replaced);
        assert_eq!(both(client(Some(1), false), client(Some(1), true)), [renewed(), None]);
        assert_eq!(both(client(Some(2), false), client(Some(1), true)), [None, replaced()]);
        assert_eq!(both(client(None, false), client(Some(1), true)), [None, replaced()]);
        assert_eq!(both(client(Some(1), true), client(Some(2), false)), [replaced(), None]);
    }
}
