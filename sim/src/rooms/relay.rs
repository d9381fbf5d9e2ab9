//! A relay process: runs the shipped [`Service`] on simulated connections, storage and timers.

use conflux::room::service::{CloseReason, Config, Effect, Received, Saved, StopReason, Visitor};

use super::*;

/// The socket id of link 0. Ids in this range belong to users, not to HTTP requests.
pub(super) const FIRST_SOCKET: u64 = 1 << 48;

/// A relay.
#[derive(Debug, Default)]
pub(super) struct Relay {
    pub(super) up: bool,
    /// Counts starts. An event that was scheduled for an earlier start is ignored.
    pub(super) start: u32,
    /// How often the log had been restored when the relay started.
    pub(super) incarnation: usize,
    /// It takes frames of so many bytes at most.
    pub(super) max_frame: usize,
    pub(super) service: Option<Service>,
    /// The append that is under way.
    pub(super) appending: Option<(Position, Record)>,
    timer: Option<Micros>,
    /// The relay dies after so many more effects.
    pub(super) crash_after: Option<u32>,
}

impl Relay {
    /// The last index that it knows to be durable.
    pub(super) fn known(&self) -> Index {
        self.service.as_ref().and_then(Service::end).unwrap_or_default().index
    }
}

impl World {
    pub(super) fn start_relay(&mut self, relay: usize) {
        // Once the faults have stopped, one relay keeps the room.
        if self.relays[relay].up || self.healed.is_some() && relay > 0 {
            return;
        }
        let (end, newest) = (self.log.end(), self.log.snapshots.last().map(|it| it.at));
        let (recent_bytes, replay_bytes) =
            (self.conditions.recent * 100, self.conditions.recent * 30);
        let (life, replaces_slow_judge) = (self.cycle.life, self.plan.has_life_cycle());
        let config =
            Config { recent_bytes, replay_bytes, life, replaces_slow_judge, ..Config::default() };
        let service = Some(Service::owning("room", config, end, newest, self.rng.next_u64()));
        let (start, incarnation) = (self.relays[relay].start + 1, self.incarnation());
        note!(self, "relay {relay} starts with a log that ends at {end:?}");
        self.tell(self.ring() + relay, |_| "starts, with the log that its disk has".into());
        let max_frame = match self.conditions.small_frames {
            true => self.rng.random_range(2_000..20_000),
            false => usize::MAX,
        };
        self.relays[relay] =
            Relay { up: true, start, incarnation, service, max_frame, ..Relay::default() };
    }

    /// A relay dies. An append that is under way has happened, or never will.
    pub(super) fn die(&mut self, relay: usize, how: &str) {
        if !self.relays[relay].up {
            return;
        }
        note!(self, "relay {relay} {how}");
        self.tell(self.ring() + relay, |_| "is gone".into());
        self.stats.crashes += 1;
        self.relays[relay].up = false;
        let start = self.relays[relay].start;
        for link in 0..self.links.len() {
            if self.links[link].relay == (relay, start) {
                self.close_link(link, Side::Relay);
            }
        }
        if !self.conditions.shared
            && let Some((prev, record)) = self.relays[relay].appending.take()
            && self.rng.random()
        {
            let incarnation = self.incarnation();
            self.schedule(self.now, Event::Finish { incarnation, prev, record });
        }
        if self.by_hand {
            return;
        }
        let longest = if self.rng.random() { 20_000 } else { 3_000_000 };
        let at = self.now + self.delay(longest);
        self.schedule(at, Event::Restart { relay });
    }

    /// Counts one more effect. `false` if the relay dies instead of performing it.
    fn relay_lives(&mut self, relay: usize) -> bool {
        match &mut self.relays[relay].crash_after {
            Some(0) => {
                self.die(relay, "crashes between two effects");
                return false;
            }
            Some(left) => *left -= 1,
            None => {}
        }
        self.relays[relay].up
    }

    /// Passes an input to a relay's service, runs the effects and sets the timer.
    pub(super) fn serve(&mut self, relay: usize, input: Input) -> Check {
        let it = &mut self.relays[relay];
        let is_appended =
            matches!(input, Input::Log(Response::Appended(it)) if it != Outcome::Unknown);
        it.appending.take_if(|_| is_appended);
        let service = it.service.as_mut().expect("the relay has started");
        let (effects, start) = (service.handle(self.now / 1000, input), it.start);
        let due = service.deadline().map(|at| (at * 1000).max(self.now + 1));
        if let Some(at) = due.filter(|at| it.timer.is_none_or(|timer| timer > *at)) {
            it.timer = due;
            self.schedule(at, Event::RelayTimer { relay, start });
        }
        let link = |socket| (socket - FIRST_SOCKET) as usize;
        for effect in effects {
            match effect {
                _ if !self.relay_lives(relay) => break,
                Effect::Send(to, frame) => {
                    for frame in Frame::decode(&frame, Side::Guest) {
                        self.deliver(to.iter().copied().map(link), frame, is_appended);
                    }
                }
                Effect::Close(socket, CloseReason::Renewed) => {
                    self.close_link(link(socket), Side::Relay)
                }
                Effect::Close(socket, CloseReason::Deleted | CloseReason::Recreated) => {
                    self.refuse(link(socket))
                }
                Effect::Replay(_, replay) => self.ask_log(relay, Work::Replay(replay)),
                Effect::Log(request) => self.ask_log(relay, Work::Request(request)),
                Effect::Stop(StopReason::Superseded) => {
                    self.die(relay, "finds that the log has changed, and restarts")
                }
                other => return Err(format!("relay {relay} has no reason for {other:?}")),
            }
        }
        Ok(())
    }

    pub(super) fn relay_timer(&mut self, relay: usize) -> Check {
        let due = self.relays[relay].timer.take_if(|at| *at <= self.now);
        due.map_or(Ok(()), |_| self.serve(relay, Input::Tick))
    }

    /// Sends a frame of the service. `is_live`: it follows an append, and is no part of a replay.
    fn deliver(&mut self, links: impl Iterator<Item = usize>, frame: Frame, is_live: bool) {
        if let Frame::FromRelay(FromRelay::Chunk(chunk)) = &frame {
            self.stats.loaded += u64::from(chunk.number + 1 == chunk.count);
        }
        // A relay drops these if their receiver's queue is nearly full.
        if matches!(frame, Frame::Packet { packet: Packet::Store(_), .. })
            && self.plan.has_rest()
            && self.healed.is_none()
            && self.rng.random_ratio(1, 20)
        {
            return;
        }
        // No relay should drop entries, but a guest that misses some must enter again.
        let has_entries = matches!(&frame, Frame::FromRelay(FromRelay::Records(records))
            if matches!(records[0].record.content, Content::Entries(_)));
        let may_drop = is_live && has_entries && self.conditions.forgets && self.healed.is_none();
        for link in links {
            if may_drop && self.rng.random_ratio(1, 100) {
                self.links[link].misses = true;
            } else {
                self.post(link, Side::Relay, frame.clone());
            }
        }
    }

    /// A connection has reached its relay.
    pub(super) fn link_at_relay(&mut self, link: usize) -> Check {
        let Link { relay: (relay, _), open, incarnation, .. } = self.links[link];
        if !open[Side::Relay as usize] || incarnation != self.incarnation() {
            self.close_link(link, Side::Relay);
            return Ok(());
        }
        self.schedule(self.now + 1, Event::Linked { link, side: Side::Guest });
        let User { id: guest, name } = self.links[link].user.clone();
        let (connection, claims) = (FIRST_SOCKET + link as u64, Blob::default());
        let may_judge =
            !self.plan.has_rest() || self.healed.is_some() || self.rng.random_ratio(1, 3);
        let visitor = Visitor { guest, connection, may_write: true, may_judge, name, claims };
        // The service ignores this unless the room is empty.
        let end = self.relays[relay].service.as_ref().and_then(Service::end);
        if let Some(end) = end.filter(|it| self.plan.has_rest() && it.index > 0) {
            self.serve(relay, Input::Saved(Saved { end, version: 1, is_mirrored: false }))?;
        }
        self.serve(relay, Input::Connected(visitor, link))?;
        let has_memory = self.plan.has_life_cycle() && self.relays[relay].up;
        if has_memory { self.serve(relay, Input::Remembers(connection, 0)) } else { Ok(()) }
    }

    pub(super) fn receive_at_relay(&mut self, link: usize, frame: Frame) -> Check {
        let it = &mut self.links[link];
        let received = match frame {
            Frame::ToRelay(message) => {
                let enters = matches!(message, ToRelay::Enter { .. });
                self.stats.again += u64::from(enters && std::mem::take(&mut it.misses));
                Received::Messages(vec![message])
            }
            Frame::Packet { .. } | Frame::Presence(..) => {
                let bytes = frame.encode().expect("it is binary");
                Received::read(bytes.as_slice(), it.user.id, usize::MAX).expect("a frame")
            }
            _ => {
                self.post(link, Side::Relay, Frame::Answer);
                return Ok(());
            }
        };
        self.serve(self.links[link].relay.0, Input::Received(FIRST_SOCKET + link as u64, received))
    }
}
