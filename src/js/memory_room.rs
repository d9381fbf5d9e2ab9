//! The room service with a log in memory, for `www/package/channels/memoryroom.js`.

use js_sys::{Math, Uint8Array};
use wasm_bindgen::prelude::*;

use crate::room::Position;
use crate::room::service::{
    Config, Effect, Input, Life, MemoryLog, Received, Service, Visitor, connection_id,
};

/// One room. The caller numbers its guests and sockets. Inputs wait for [`CoreRoom::run`].
#[wasm_bindgen]
pub struct CoreRoom {
    service: Service,
    life: Life,
    log: MemoryLog,
    inputs: Vec<Input>,
}

fn socket_id(socket: u32) -> u64 {
    connection_id(socket.into(), false)
}

#[wasm_bindgen]
impl CoreRoom {
    /// An empty room.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str) -> Self {
        Self::with_life(name, Life::default())
    }

    /// Connects a guest. Only the role `judge` may judge.
    pub fn connect(&mut self, socket: u32, guest: u32, role: &str, name: &str, claims: &str) {
        let (may_write, may_judge) = (role != "read", role == "judge");
        let (guest, connection) = (guest.into(), socket_id(socket));
        let (name, claims) = (name.into(), claims.into());
        let visitor = Visitor { guest, connection, may_write, may_judge, name, claims };
        self.inputs.push(Input::Connected(visitor, 0));
    }

    /// The empty room that has this one's name after it was deleted.
    pub fn successor(&self, name: &str) -> Self {
        let life = self.life.delete(self.service.end().unwrap_or_default()).reset(Life::TOMBSTONE);
        Self::with_life(name, life)
    }

    fn with_life(name: &str, life: Life) -> Self {
        let (config, seed) = (Config { life, ..Config::default() }, Math::random().to_bits());
        let service = Service::owning(name, config, Position::default(), None, seed);
        Self { service, life, log: MemoryLog::default(), inputs: Vec::new() }
    }

    /// A guest brings pending work from this epoch.
    pub fn remember(&mut self, socket: u32, epoch: f64) {
        self.inputs.push(Input::Remembers(socket_id(socket), epoch as u64));
    }

    /// A guest has sent a frame.
    pub fn receive(&mut self, socket: u32, guest: u32, frame: &[u8]) {
        let received = Received::read(frame, guest.into(), usize::MAX);
        self.inputs.extend(received.map(|it| Input::Received(socket_id(socket), it)));
    }

    /// A guest has left.
    pub fn disconnect(&mut self, socket: u32) {
        self.inputs.push(Input::Disconnected(socket_id(socket)));
    }

    /// When to run even without input, in ms.
    pub fn deadline(&self) -> Option<f64> {
        self.service.deadline().map(|at| at as f64)
    }

    /// Handles all inputs. Returns `[socket, frame]` pairs; no frame means that the socket is closed,
    /// and its close code follows.
    pub fn run(&mut self, now: f64) -> Vec<js_sys::Array> {
        let pair = |socket, frame: &JsValue| js_sys::Array::of2(&(socket as u32).into(), frame);
        let mut output = Vec::new();
        self.inputs.push(Input::Tick);
        while !self.inputs.is_empty() {
            let inputs = std::mem::take(&mut self.inputs).into_iter();
            for effect in inputs.flat_map(|input| self.service.handle(now as u64, input)) {
                match effect {
                    Effect::Send(to, frame) => {
                        let frame = Uint8Array::from(frame.as_slice());
                        output.extend(to.into_iter().map(|socket| pair(socket, &frame)));
                    }
                    Effect::Close(socket, reason) => {
                        let closed = pair(socket, &JsValue::UNDEFINED);
                        closed.push(&reason.code_and_reason().0.into());
                        output.push(closed);
                    }
                    Effect::Replay(_, it) => {
                        self.inputs.extend(it.step(&self.log).map(Input::Replayed))
                    }
                    Effect::Log(request) => self.inputs.push(Input::Log(self.log.execute(request))),
                    // There is no other relay, and nobody else writes to this log.
                    Effect::ToBranch(..) | Effect::ToOwner(..) | Effect::Stop(_) => {}
                }
            }
        }
        output
    }
}
