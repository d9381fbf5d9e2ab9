//! Two relays with one log, whose requests complete in order.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use conflux::room::service::{
    CloseReason, Config, Effect, Input, MemoryLog, Received, Replay, Service, Visitor,
};
use conflux::room::{Content, Record, ToRelay};

use super::Seen;

#[derive(Default)]
pub(super) struct Relays {
    now: u64,
    log: MemoryLog,
    services: BTreeMap<u64, Service>,
    /// The relay of each socket.
    sockets: BTreeMap<u64, u64>,
    closed: BTreeSet<u64>,
    /// Sockets that do not read, and the replay that waits for each.
    paused: BTreeMap<u64, Option<Replay>>,
    pending: VecDeque<(u64, Input)>,
}

impl Relays {
    pub(super) fn restart(&mut self) {
        let config = Config { max_guests: 4, max_version: 2, ..Config::default() };
        let newest = self.log.snapshots.last().map(|it| it.at);
        self.services.insert(1, Service::owning("room", config, self.log.end(), newest, 1));
        self.services.insert(2, Service::branch_of("room", config, 1, 1));
    }

    pub(super) fn connect(&mut self, relay: u64, visitor: Visitor, order: usize) {
        if self.sockets.is_empty() {
            self.restart();
        }
        self.sockets.insert(visitor.connection, relay);
        self.pending.push_back((relay, Input::Connected(visitor, order)));
    }

    fn input(&mut self, socket: u64, input: Input) {
        self.pending.push_back((self.sockets[&socket], input));
    }

    pub(super) fn request(&mut self, socket: u64, message: ToRelay) {
        self.input(socket, Input::Received(socket, Received::Messages(vec![message])));
    }

    pub(super) fn forward(&mut self, socket: u64, to: u64, frame: Vec<u8>) {
        self.input(socket, Input::Received(socket, Received::Frame(to, frame.into())));
    }

    pub(super) fn expire(&mut self, socket: u64) {
        self.input(socket, Input::Expired(socket));
    }

    pub(super) fn disconnect(&mut self, socket: u64) {
        self.input(socket, Input::Disconnected(socket));
    }

    pub(super) fn pause(&mut self, socket: u64, pauses: bool) {
        if pauses {
            self.paused.insert(socket, None);
        } else if let Some(replay) = self.paused.remove(&socket).flatten() {
            self.replay(socket, replay);
        }
    }

    fn replay(&mut self, socket: u64, replay: Replay) {
        if let Some(waiting) = self.paused.get_mut(&socket) {
            *waiting = Some(replay);
        } else {
            let Ok(replay) = replay.step(&self.log);
            self.input(socket, Input::Replayed(replay));
        }
    }

    pub(super) fn tick(&mut self, ms: u64) {
        self.now += ms;
    }

    pub(super) fn lose(&mut self, relay: u64) {
        self.pending.push_back((relay, Input::RelayLost(3 - relay)));
    }

    pub(super) fn intrude(&mut self) {
        let (end, content) = (self.log.end(), Content::Begin { judge: b'z'.into(), connection: 1 });
        self.log.append(end, &Record { id: 1, epoch: end.epoch + 1, content });
    }

    fn next(&mut self) -> Option<(u64, Input)> {
        let deadline = self.services.get(&1).and_then(Service::deadline);
        let tick = deadline.filter(|at| *at <= self.now).map(|_| (1, Input::Tick));
        tick.or_else(|| self.pending.pop_front())
    }

    /// Runs until nothing is pending.
    pub(super) fn settle(&mut self) -> Vec<Seen> {
        let mut seen = Vec::new();
        while let Some((relay, input)) = self.next() {
            let Some(service) = self.services.get_mut(&relay) else { continue };
            let mut effects = service.handle(self.now, input);
            if effects.iter().any(|effect| matches!(effect, Effect::Stop(_))) {
                effects.extend(service.handle(self.now, Input::Close(CloseReason::Reopened)));
                self.services.remove(&relay);
            }
            effects.into_iter().for_each(|effect| self.execute(relay, effect, &mut seen));
        }
        seen
    }

    fn execute(&mut self, relay: u64, effect: Effect, seen: &mut Vec<Seen>) {
        match effect {
            Effect::Send(to, frame) => {
                let open = to.into_iter().filter(|socket| !self.closed.contains(socket));
                seen.extend(open.map(|socket| Seen::Frame(socket, frame.as_slice().into())));
            }
            Effect::Close(socket, reason) => {
                if self.closed.insert(socket) {
                    seen.push(Seen::Closed(socket, reason.code_and_reason().0));
                }
            }
            Effect::Replay(socket, replay) => self.replay(socket, replay),
            Effect::Log(it) => self.pending.push_back((relay, Input::Log(self.log.execute(it)))),
            Effect::ToBranch(to, message) => {
                seen.push(Seen::bus(to, &message));
                self.pending.push_back((to, Input::FromOwner(relay, message)));
            }
            Effect::ToOwner(to, message) => {
                seen.push(Seen::bus(to, &message));
                self.pending.push_back((to, Input::FromBranch(relay, message)));
            }
            Effect::Stop(_) => {}
        }
    }
}
