//! Connections between pages and relays. A connection keeps the order and loses nothing until it
//! ends. Then everything is lost from some message on, in either direction, and each side learns of
//! the end when it does.

use super::bandwidth::Endpoint;
use super::*;

fn opposite(side: Side) -> Side {
    match side {
        Side::Guest => Side::Relay,
        Side::Relay => Side::Guest,
    }
}

/// What travels over a connection.
#[derive(Clone, Debug)]
pub(super) enum Frame {
    ToRelay(ToRelay),
    FromRelay(FromRelay),
    /// From one guest to another. The relay does not look into it.
    Packet {
        from: GuestId,
        to: GuestId,
        version: u32,
        packet: Packet,
    },
    /// A guest's cursor.
    Presence(GuestId, presence::Message),
    /// A binary message on a link with a bandwidth.
    Bytes(Blob),
    /// A guest wants to hear something.
    Ask,
    /// The relay's answer.
    Answer,
}

/// A connection.
#[derive(Debug)]
pub(super) struct Link {
    pub(super) user: User,
    /// The relay has dropped a record since the guest last entered.
    pub(super) misses: bool,
    /// The page and its start.
    pub(super) page: (usize, u32),
    /// The relay and its start.
    pub(super) relay: (usize, u32),
    /// How often the log had been restored when the relay started.
    pub(super) incarnation: usize,
    /// By side: it does not know yet that the connection has ended.
    pub(super) open: [bool; 2],
    /// By side; empty if the link has no bandwidth.
    pub(super) endpoints: Vec<Endpoint>,
    /// By sender: how many frames were sent, how many have arrived, and when the last one arrives.
    sent: [u64; 2],
    arrived: [u64; 2],
    arrival: [Micros; 2],
    /// By sender: frames from this one on are lost.
    pub(super) lost: [u64; 2],
    /// Nothing travels any more, and nobody has said so.
    muted: bool,
}

impl World {
    /// A page opens a connection to a relay, if one is up. The attempt can also have no answer at all.
    pub(super) fn connect(&mut self, page: usize) {
        let up: Vec<_> = (0..self.relays.len()).filter(|relay| self.relays[*relay].up).collect();
        let start = self.pages[page].start;
        let it = &self.pages[page];
        if up.is_empty() || it.offline {
            if self.healed.is_some() || !self.conditions.mutes || self.rng.random_ratio(4, 5) {
                let at = self.now + 1_000 + self.delay(50_000);
                self.schedule(at, Event::Failed { page, start });
            }
            return;
        }
        let relay = up[self.rng.random_range(0..up.len())];
        let link = self.links.len();
        let (user, endpoints) = (it.user.clone(), self.new_endpoints());
        self.links.push(Link {
            user,
            endpoints,
            misses: false,
            page: (page, start),
            relay: (relay, self.relays[relay].start),
            incarnation: self.relays[relay].incarnation,
            open: [true; 2],
            sent: [0; 2],
            arrived: [0; 2],
            arrival: [self.now; 2],
            lost: [u64::MAX; 2],
            muted: false,
        });
        self.pages[page].link = Some(link);
        let at = self.arrival(link, Side::Guest, self.now);
        self.schedule(at, Event::Linked { link, side: Side::Relay });
    }

    fn arrival(&mut self, link: usize, from: Side, departure: Micros) -> Micros {
        let (least, more) = self.conditions.latency;
        let takes = least + self.delay(more) + self.slowness(self.links[link].page.0);
        let last = &mut self.links[link].arrival[from as usize];
        *last = (*last).max(departure + takes);
        *last
    }

    /// One side sends a frame.
    pub(super) fn post(&mut self, link: usize, from: Side, frame: Frame) {
        match self.plan.has_bandwidth().then(|| frame.encode()).flatten() {
            Some(bytes) => self.enqueue(link, from, bytes),
            None => self.transmit(link, from, frame),
        }
    }

    /// One side writes to its socket.
    pub(super) fn transmit(&mut self, link: usize, from: Side, frame: Frame) {
        let side = from as usize;
        if !self.links[link].open[side] {
            return;
        }
        let number = self.links[link].sent[side];
        self.links[link].sent[side] += 1;
        let departure = self.departure(link, from, &frame);
        let at = self.arrival(link, from, departure);
        let sent = self.now;
        self.schedule(at, Event::Arrive { link, side: opposite(from), number, sent, frame });
    }

    pub(super) fn arrive(&mut self, link: usize, side: Side, number: u64, frame: Frame) -> Check {
        let sender = opposite(side) as usize;
        let it = &mut self.links[link];
        if !it.open[side as usize] || number >= it.lost[sender] {
            return Ok(());
        }
        it.arrived[sender] = number + 1;
        match frame {
            Frame::Bytes(message) => self.receive_bytes(link, side, message),
            frame => self.receive(link, side, frame),
        }
    }

    pub(super) fn receive(&mut self, link: usize, side: Side, frame: Frame) -> Check {
        self.tell_frame(link, side, &frame);
        match side {
            Side::Relay => self.receive_at_relay(link, frame),
            Side::Guest => self.receive_at_page(link, frame),
        }
    }

    /// A connection is lost: both sides learn it later, and some of what is on the way still
    /// arrives.
    pub(super) fn break_link(&mut self, link: usize) {
        note!(self, "connection {link} breaks");
        self.stats.broken += 1;
        for side in [Side::Guest, Side::Relay] {
            let it = &self.links[link];
            let (arrived, sent) = (it.arrived[side as usize], it.sent[side as usize]);
            let lost = self.rng.random_range(arrived..=sent);
            self.links[link].lost[side as usize] = it.lost[side as usize].min(lost);
        }
        for side in [Side::Guest, Side::Relay] {
            let most = if self.rng.random_ratio(1, 5) { 8_000_000 } else { 50_000 };
            self.tell_end(link, side, most);
        }
    }

    /// A connection falls silent: both sides take it for open. The relay notices it when pings have no
    /// answer, and the guest has its own means.
    pub(super) fn mute_link(&mut self, link: usize) {
        if std::mem::replace(&mut self.links[link].muted, true) {
            return;
        }
        note!(self, "connection {link} falls silent");
        self.stats.muted += 1;
        for side in [Side::Guest as usize, Side::Relay as usize] {
            let it = &self.links[link];
            let lost = self.rng.random_range(it.arrived[side]..=it.sent[side]);
            self.links[link].lost[side] = it.lost[side].min(lost);
        }
        self.tell_end(link, Side::Relay, 45_000_000);
    }

    /// One side closes the connection, or has died. What it has sent last may be lost.
    pub(super) fn close_link(&mut self, link: usize, by: Side) {
        let (side, it) = (by as usize, &self.links[link]);
        if !it.open[side] {
            return;
        }
        let lost = match self.rng.random_ratio(1, 2) {
            true => it.sent[side],
            false => self.rng.random_range(it.arrived[side]..=it.sent[side]),
        };
        let it = &mut self.links[link];
        it.open[side] = false;
        it.lost[side] = it.lost[side].min(lost);
        if !it.muted {
            self.tell_end(link, opposite(by), 200_000);
        }
    }

    fn tell_end(&mut self, link: usize, side: Side, most: Micros) {
        let last = self.links[link].arrival[opposite(side) as usize].max(self.now);
        let at = last + 1 + self.delay(most);
        self.schedule(at, Event::Ended { link, side });
    }

    /// One side learns that a connection has ended.
    pub(super) fn end_link(&mut self, link: usize, side: Side) -> Check {
        if !std::mem::replace(&mut self.links[link].open[side as usize], false) {
            return Ok(());
        }
        let Link { page: (page, start), relay: (relay, relay_start), .. } = self.links[link];
        match side {
            Side::Relay if self.is_up(relay, relay_start) => {
                self.serve(relay, Input::Disconnected(FIRST_SOCKET + link as u64))
            }
            Side::Guest if self.is_open(page, start) => self.disconnected(page),
            _ => Ok(()),
        }
    }
}
