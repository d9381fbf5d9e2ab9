//! A connection's lifecycle and flow control, for the channel that has the socket.

use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

use crate::connection::{Action, Connection, End};
use crate::flow::{Flow, Frame, Queue, Side};
use crate::raft::Time;

/// See [`Connection`] and [`Flow`].
#[wasm_bindgen]
pub struct CoreConnection {
    connection: Connection,
    flow: Flow,
    queue: Queue,
}

fn new_flow() -> (Flow, Queue) {
    // The log may hold records from a time when the relay had a higher limit.
    (Flow::new(Side::Guest, usize::MAX), Queue::new(Side::Guest))
}

impl CoreConnection {
    pub(super) fn new(has_tokens: bool) -> Self {
        let seed = (js_sys::Math::random() * 2_f64.powi(53)) as u64;
        let (flow, queue) = new_flow();
        Self { connection: Connection::new(has_tokens, seed), flow, queue }
    }
}

#[wasm_bindgen]
impl CoreConnection {
    /// Calls the method of [`Connection`] named `event`, with `detail` as its last argument, if it has one.
    /// Returns the names of what the channel is to do, in order.
    pub fn handle(&mut self, event: &str, now: f64, detail: &JsValue) -> Vec<JsValue> {
        let (it, now, mut actions) = (&mut self.connection, now as Time, Vec::new());
        match event {
            "performed" => it.performed(),
            "reconnect" => actions = it.reconnect(now),
            "advanced" => it.advanced(now),
            "opened" => it.opened(now),
            "start" => actions = it.start(now),
            "got_token" => actions = it.got_token(now, detail.is_truthy()),
            "woke" => actions = it.woke(now),
            "ended" => {
                let why = match detail.as_string().as_deref() {
                    Some("refused") => End::Refused,
                    Some("expired") => End::Expired,
                    Some("final") => End::Final,
                    _ => End::Lost,
                };
                actions = it.ended(now, why);
            }
            _ => actions = it.tick(now),
        }
        names(actions)
    }

    /// See [`Connection::heard`]. Returns the deadline. Each message causes this call or the next, so
    /// they pass only numbers.
    pub fn heard(&mut self, now: f64) -> f64 {
        self.connection.heard(now as Time);
        self.deadline()
    }

    /// See [`Connection::said`]. Returns the deadline.
    pub fn said(&mut self, now: f64) -> f64 {
        self.connection.said(now as Time);
        self.deadline()
    }

    /// See [`Connection::deadline`]. It is infinite if there is none.
    pub fn deadline(&self) -> f64 {
        self.connection.deadline().map_or(f64::INFINITY, |at| at as f64)
    }

    /// Starts the flow of a new socket.
    pub fn restart(&mut self) {
        (self.flow, self.queue) = new_flow();
    }

    /// Queues a frame for [`CoreConnection::poll`].
    pub fn push(&mut self, frame: &[u8]) {
        self.queue.push(Frame::new(frame.into(), Side::Guest));
    }

    /// See [`Flow::poll`].
    pub fn poll(&mut self, now: f64) -> Option<Uint8Array> {
        let message = self.flow.poll(now as Time, &mut |lane| self.queue.pop(lane))?;
        Some(message.as_slice().into())
    }

    /// See [`Flow::receive`]. Returns nothing for a malformed message.
    pub fn receive(&mut self, now: f64, message: &[u8]) -> Option<Vec<JsValue>> {
        let frames = self.flow.receive(now as Time, message).ok()?;
        Some(frames.iter().map(|frame| Uint8Array::from(frame.as_slice()).into()).collect())
    }
}

fn names(actions: Vec<Action>) -> Vec<JsValue> {
    let name = |action| match action {
        Action::GetToken => "getToken",
        Action::Connect => "connect",
        Action::Drop => "drop",
        Action::Ask => "ask",
        Action::Explain => "explain",
    };
    actions.into_iter().map(|action| name(action).into()).collect()
}
