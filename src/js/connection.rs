//! The life of a connection, for the channel that has the socket.

use wasm_bindgen::prelude::*;

use crate::connection::{Action, Connection, End};
use crate::raft::Time;

/// See [`Connection`].
#[wasm_bindgen]
pub struct CoreConnection(Connection);

impl CoreConnection {
    pub(super) fn new(has_tokens: bool) -> Self {
        let seed = (js_sys::Math::random() * 2_f64.powi(53)) as u64;
        Self(Connection::new(has_tokens, seed))
    }
}

#[wasm_bindgen]
impl CoreConnection {
    /// Calls the method of [`Connection`] named `event`, with `detail` as its last argument, if it has one.
    /// Returns the names of what the channel is to do, in order.
    pub fn handle(&mut self, event: &str, now: f64, detail: &JsValue) -> Vec<JsValue> {
        let (it, now, mut actions) = (&mut self.0, now as Time, Vec::new());
        match event {
            "heard" => it.heard(now, detail.is_truthy()),
            "said" => it.said(now),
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

    /// See [`Connection::deadline`].
    pub fn deadline(&self) -> Option<f64> {
        self.0.deadline().map(|at| at as f64)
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
