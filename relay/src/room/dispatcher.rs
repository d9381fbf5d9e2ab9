//! Chooses a service for each room that needs a judge, and repeats the announcement until it has one.
//!
//! Nothing here is stored or exclusive. If two services join a room, its log still appoints one judge.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use conflux::room::service::{Demand, RelayId};
use sha2::{Digest as _, Sha256};
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

use crate::bus::{Announcement, Bus, Content, Gossip, Offer, ServiceId};
use crate::queue::lock;
use crate::tokens::Scope;

/// The first and the longest pause between a room's announcements.
const PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(8));
/// Another relay's services are forgotten when it has not listed them for this long.
const OFFER_LIFE: Duration = Duration::from_secs(4);
/// A room's guests are told this often that no service covers it. A service that only reconnects is
/// back sooner.
const TELL_EVERY: Duration = Duration::from_secs(5);

/// How to reach a service.
enum Route {
    Socket(mpsc::Sender<Announcement>),
    Relay { id: RelayId, until: Instant },
}

/// A room of this relay whose demand is not met yet.
struct Pending {
    demand: Demand,
    since: Instant,
    next: Instant,
    attempts: u32,
    /// When to tell its guests, if no service covers it by then.
    tell_at: Instant,
}

/// The services at all relays, and this relay's rooms that wait for one of them.
pub(crate) struct Dispatcher {
    bus: Option<Bus>,
    peers: Vec<RelayId>,
    services: Vec<(Offer, Route)>,
    rooms: HashMap<Arc<str>, Pending>,
    /// The rooms that any service has offered to seed, even if it is restarting now.
    seeded: Vec<Scope>,
    /// Changes when a service comes or goes.
    pub(crate) changes: watch::Sender<()>,
}

impl Dispatcher {
    pub(crate) fn new(bus: Option<Bus>) -> Self {
        let (peers, services, rooms, seeded, changes) = Default::default();
        Self { bus, peers, services, rooms, seeded, changes }
    }

    fn set_demand(&mut self, room: &Arc<str>, demand: Option<Demand>) {
        let Some(demand) = demand else {
            self.rooms.remove(room);
            return;
        };
        let now = Instant::now();
        let mut pending =
            Pending { demand, since: now, next: now, attempts: 0, tell_at: now + TELL_EVERY };
        self.announce(room, &mut pending);
        self.rooms.insert(room.clone(), pending);
    }

    pub(crate) fn connect(&mut self, offer: Offer, socket: mpsc::Sender<Announcement>) {
        self.update(|services| services.push((offer, Route::Socket(socket))));
        self.share();
    }

    pub(crate) fn disconnect(&mut self, id: ServiceId) {
        self.update(|services| services.retain(|(offer, _)| offer.id != id));
        self.share();
    }

    pub(crate) fn set_peers(&mut self, peers: Vec<RelayId>) {
        self.peers = peers;
    }

    /// Tells the other relays which services are connected here.
    pub(crate) fn share(&self) {
        let local = self.services.iter().filter(|(_, route)| matches!(route, Route::Socket(_)));
        let offers = Gossip::Offers(local.map(|(offer, _)| offer.clone()).collect());
        self.peers.iter().for_each(|peer| self.gossip(*peer, offers.clone()));
    }

    pub(crate) fn receive(&mut self, from: RelayId, gossip: Gossip) {
        match gossip {
            Gossip::Offers(offers) => self.update(|services| {
                let route = || Route::Relay { id: from, until: Instant::now() + OFFER_LIFE };
                services.retain(|(_, it)| !matches!(it, Route::Relay { id, .. } if *id == from));
                services.extend(offers.into_iter().map(|offer| (offer, route())));
            }),
            Gossip::Announce(id, announcement) => {
                if let Some(service) = self.services.iter().find(|(offer, _)| offer.id == id) {
                    self.send(service, announcement);
                }
            }
        }
    }

    pub(crate) fn tick(&mut self) {
        let is_old =
            |it: &Route| matches!(it, Route::Relay { until, .. } if *until < Instant::now());
        self.update(|services| services.retain(|(_, route)| !is_old(route)));
    }

    /// The rooms whose guests should now be told that no service covers them.
    pub(crate) fn take_unserved(&mut self) -> Vec<Arc<str>> {
        let (now, mut unserved) = (Instant::now(), Vec::new());
        for (room, pending) in self.rooms.iter_mut().filter(|(_, it)| it.tell_at <= now) {
            pending.tell_at = now + TELL_EVERY;
            let is_covered = self.services.iter().any(|(offer, _)| offer.rooms.covers(room));
            if pending.demand != Demand::Release && !is_covered {
                unserved.push(room.clone());
            }
        }
        unserved
    }

    pub(crate) fn is_seeded(&self, room: &str) -> bool {
        self.seeded.iter().any(|scope| scope.covers(room))
    }

    pub(crate) fn is_first_choice(&self, id: ServiceId, room: &str) -> bool {
        self.candidates(room).first().is_some_and(|(offer, _)| offer.id == id)
    }

    /// Edits the list of services and sends what is due. If the list differs, everything is due.
    fn update(&mut self, edit: impl FnOnce(&mut Vec<(Offer, Route)>)) {
        let before: Vec<_> = self.services.iter().map(|(offer, _)| offer.id).collect();
        edit(&mut self.services);
        self.services.sort_by_key(|(offer, _)| offer.id);
        let (now, mut rooms) = (Instant::now(), std::mem::take(&mut self.rooms));
        if self.services.iter().map(|(offer, _)| offer.id).ne(before) {
            self.changes.send_replace(());
            for (offer, _) in &self.services {
                if offer.seeds && !self.seeded.contains(&offer.rooms) {
                    self.seeded.push(offer.rooms.clone());
                }
            }
            rooms.values_mut().for_each(|pending| (pending.next, pending.attempts) = (now, 0));
        }
        for (room, pending) in rooms.iter_mut().filter(|(_, pending)| pending.next <= now) {
            self.announce(room, pending);
        }
        self.rooms = rooms;
    }

    /// A room's services, newest app version first. Rendezvous hashing spreads rooms among equals.
    fn candidates(&self, room: &str) -> Vec<&(Offer, Route)> {
        let mut found: Vec<_> = self.services.iter().filter(|it| it.0.rooms.covers(room)).collect();
        found.sort_by_cached_key(|(offer, _)| {
            let hash = Sha256::new_with_prefix(offer.id.to_le_bytes()).chain_update(room);
            (Reverse(offer.version), hash.finalize())
        });
        found
    }

    fn announce(&self, room: &str, pending: &mut Pending) {
        let (now, services) = (Instant::now(), self.candidates(room));
        pending.next = now + (PAUSES.0 * (1 << pending.attempts.min(8))).min(PAUSES.1);
        let Some((first, _)) = services.first() else { return };
        let idle_at = pending.since + Duration::from_millis(first.idle_timeout.into());
        match pending.demand {
            Demand::Optional(room) if !first.has_work_in(room) => return,
            Demand::Judge { .. } | Demand::Optional(_) => {
                let service = services[pending.attempts as usize % services.len()];
                let is_new = pending.demand == Demand::Judge { is_new: true };
                self.send(service, Announcement::Join { room: room.into(), is_new });
            }
            Demand::Release if now < idle_at => {
                pending.next = idle_at;
                return;
            }
            Demand::Release => {
                for service in services {
                    self.send(service, Announcement::Leave { room: room.into() });
                }
            }
        }
        pending.attempts += 1;
    }

    fn send(&self, (offer, route): &(Offer, Route), announcement: Announcement) {
        match route {
            // If the queue is full, the announcement is repeated later.
            Route::Socket(socket) => drop(socket.try_send(announcement)),
            Route::Relay { id, .. } => self.gossip(*id, Gossip::Announce(offer.id, announcement)),
        }
    }

    fn gossip(&self, to: RelayId, gossip: Gossip) {
        if let Some(bus) = &self.bus {
            bus.send(to, Content::Gossip(gossip));
        }
    }
}

/// Passes the changes of a room's demand to the dispatcher, and withdraws it when the room closes.
pub(crate) struct RoomDemand<'a> {
    dispatcher: &'a Mutex<Dispatcher>,
    room: &'a Arc<str>,
    current: Option<Demand>,
}

impl<'a> RoomDemand<'a> {
    pub(crate) fn new(dispatcher: &'a Mutex<Dispatcher>, room: &'a Arc<str>) -> Self {
        Self { dispatcher, room, current: None }
    }

    pub(crate) fn set(&mut self, demand: Option<Demand>) {
        if std::mem::replace(&mut self.current, demand) != demand {
            lock(self.dispatcher).set_demand(self.room, demand);
        }
    }
}

impl Drop for RoomDemand<'_> {
    fn drop(&mut self) {
        self.set(None);
    }
}
