//! The handle of a node.

use std::rc::Rc;

use wasm_bindgen::prelude::*;

use super::{CoreConnection, status};
use crate::client::Perform;
use crate::host::options::{self, Value};
use crate::host::types::{Input, only_in_clusters};
use crate::host::web::{Channel, Hooks, Performing, WebHost, error, read_last_saved};
use crate::store::Failure;

/// The handle of a node, for the shell. Every method may be called while user code runs.
#[wasm_bindgen]
pub struct CoreNode(pub(super) Rc<WebHost>);

#[wasm_bindgen]
impl CoreNode {
    /// Starts a node. `options` holds plain values only.
    ///
    /// # Errors
    /// An Error with a `code` when an option is missing or wrong; what the channel throws when it
    /// cannot be opened.
    #[wasm_bindgen(constructor)]
    pub fn new(
        options: &JsValue,
        channel: Channel,
        hooks: Hooks,
        initial: JsValue,
        hidden: bool,
    ) -> Result<CoreNode, JsValue> {
        let options = options::parse(&plain(options, 3)).map_err(|failure| error(&failure))?;
        WebHost::start(options, channel, hooks, initial, hidden).map(Self)
    }

    /// The life of a channel's connection. `has_tokens`: a function gives a token for each attempt.
    pub fn connection(has_tokens: bool) -> CoreConnection {
        CoreConnection::new(has_tokens)
    }

    /// The relay takes messages of so many bytes at most.
    pub fn limit(&self, max: f64) {
        self.0.enqueue(Input::Limit(max as usize));
    }

    /// The relay needs a snapshot for the room's history.
    #[wasm_bindgen(js_name = wantSnapshot)]
    pub fn want_snapshot(&self) {
        self.0.enqueue(Input::SnapshotWanted);
    }

    /// Performs a method on arguments in JSON, with a timeout in ms. Returns the ticket of the
    /// perform that it replaces, or 0.
    pub fn perform(
        &self,
        ticket: f64,
        method: String,
        args: String,
        timeout: Option<f64>,
        optimistic: Option<bool>,
        key: u32,
    ) -> f64 {
        let optimistic = optimistic.unwrap_or_else(|| self.0.is_optimistic());
        let args = args.as_str().into();
        let timeout = timeout.map(|ms| ms as u64);
        let perform = Perform { ticket: ticket as u64, method, args, timeout, optimistic };
        let replaced = self.0.with_client(|client, now| {
            if timeout.is_some() {
                client.set_date(now, js_sys::Date::now() as u64);
            }
            client.perform_latest(now, perform, key)
        });
        replaced.unwrap_or(0) as f64
    }

    /// See [`crate::client::Client::amend`]. An empty `args` cancels the perform.
    pub fn amend(&self, ticket: f64, method: String, args: &str) {
        self.0.amend(ticket as u64, (!args.is_empty()).then(|| (method, args.into())));
    }

    /// See [`crate::client::Client::handle_revoked`].
    pub fn revoked(&self) {
        self.0.with_client(|client, _| client.handle_revoked());
    }

    /// The arguments of [`crate::client::Client::replaceable`], in JSON.
    pub fn replaceable(&self, key: u32) -> JsValue {
        self.0.core().client().replaceable(key).map_or(JsValue::NULL, |it| it.args.text().into())
    }

    /// See [`crate::client::Client::is_near_limit`].
    #[wasm_bindgen(js_name = isNearLimit)]
    pub fn is_near_limit(&self) -> bool {
        self.0.core().client().is_near_limit()
    }

    /// A linearizable read: settled when the committed state here is at least as new as the
    /// cluster's is now.
    pub fn read(&self, ticket: f64) {
        self.0.with_client(|client, _| client.read(ticket as u64));
    }

    /// Tells the other nodes something about this one, in JSON; nothing if that is empty. The first
    /// call also says that the application uses presence.
    pub fn present(&self, json: &str) {
        self.0.present(json);
    }

    /// Sends JSON to all other nodes. Returns `false` if that exceeds the rate.
    pub fn broadcast(&self, json: &str) -> bool {
        self.0.broadcast(json)
    }

    /// See [`WebHost::pin`].
    pub fn pin(&self) -> bool {
        self.0.pin()
    }

    /// See [`WebHost::unpin`].
    pub fn unpin(&self) {
        self.0.unpin();
    }

    /// A frame has arrived.
    pub fn receive(&self, frame: Vec<u8>) {
        self.0.receive(frame);
    }

    /// The channel was connected or disconnected.
    pub fn changed(&self) {
        self.0.changed();
    }

    /// Answers [`Hooks::replayed`].
    #[wasm_bindgen(js_name = approveReplay)]
    pub fn approve_replay(&self, has_copy: bool) {
        self.0.enqueue(Input::ApproveReplay { has_copy });
    }

    /// Stores the state, hands leadership over and closes. The notice `closed` says when that is done.
    /// `patience`: how long to wait for each answer, in ms.
    pub fn close(&self, patience: Option<u32>) {
        self.0.close(patience.map(u64::from));
    }

    /// Sets whether the node is paused, as if its tab were frozen, and whether it is isolated from
    /// the other nodes.
    pub fn simulate(&self, paused: bool, isolated: bool) {
        self.0.set_faults(paused, isolated);
    }

    /// Sets whether to call [`Hooks::entry`] for everything that is committed.
    pub fn watch(&self, watched: bool) {
        self.0.watch(watched);
    }

    /// An answer of storage or locks. `what` is its kind.
    ///
    /// # Errors
    /// When there is no such answer: a bug of the shell.
    pub fn answer(
        &self,
        what: &str,
        generation: f64,
        node: &str,
        value: &JsValue,
    ) -> Result<(), JsValue> {
        self.0.answer(what, generation, node, value)
    }

    /// Whether a file begins with a complete record. A file that does not was never finished.
    /// A method although it needs no node, so that it is called like everything else of the core.
    #[wasm_bindgen(js_name = isWhole)]
    pub fn is_whole(&self, file: &[u8]) -> bool {
        crate::storage::file::is_whole(file)
    }

    /// Merges the entries of several writes into one value: see [`crate::storage::merge`].
    ///
    /// # Errors
    /// When a value did not come from the core: a bug of the shell.
    #[wasm_bindgen(js_name = mergeEntries)]
    pub fn merge_entries(&self, values: Vec<js_sys::Uint8Array>) -> Result<Vec<u8>, JsError> {
        only_in_clusters();
        let values: Vec<_> = values.into_iter().map(|value| value.to_vec()).collect();
        Ok(crate::storage::merge(values.iter().map(Vec::as_slice))?)
    }

    /// What these stored nodes of tabs have, or this cached copy of a room: the app's version, a
    /// state, and the actions after it. An upgrade to a version above `newest` is left out.
    #[wasm_bindgen(js_name = lastSaved)]
    pub fn last_saved(&self, logs: Vec<JsValue>, newest: u32) -> Vec<JsValue> {
        let Some(last) = read_last_saved(&logs, newest) else { return Vec::new() };
        let texts = [&last.state].into_iter().chain(&last.actions).map(|it| it.text().into());
        [last.version.into()].into_iter().chain(texts).collect()
    }

    /// See [`Input::ShowSaved`].
    #[wasm_bindgen(js_name = showSaved)]
    pub fn show_saved(&self, state: JsValue) {
        self.0.enqueue(Input::ShowSaved(state.into()));
    }

    /// The storage of the node is open. `file` is what it had, if anything.
    pub fn restored(&self, file: Option<Vec<u8>>) {
        self.0.enqueue(Input::Restored(file));
    }

    /// Every record up to this one is durable.
    pub fn recorded(&self, seq: f64) {
        self.0.enqueue(Input::Persisted { generation: 0, node: 0, seq: seq as u64 });
    }

    /// The storage of the node has failed.
    pub fn broken(&self, code: &str, message: String) {
        self.0.enqueue(Input::Failed(Failure::new(code, message)));
    }

    /// Sets whether the page is visible.
    pub fn visible(&self, visible: bool) {
        self.0.set_visible(visible);
    }

    /// Stops all nodes and releases everything before this returns, because the browser may freeze
    /// the page then.
    pub fn suspend(&self) {
        self.0.suspend();
    }

    /// Starts again after [`CoreNode::suspend`].
    pub fn resume(&self) {
        self.0.resume();
    }

    /// Ends the cluster and deletes its storage.
    pub fn destroy(&self) {
        self.0.enqueue(Input::Destroy);
    }

    /// What [`Hooks::turn`] asked for, or a timer that was set with [`Hooks::wake`] has fired
    /// (`due`).
    pub fn turn(&self, due: bool) {
        self.0.turn(due);
    }

    /// Who performs the method that runs now: the id, the user's name and the claims in JSON. Then the
    /// id of the perform.
    pub fn performer(&self) -> Option<Vec<JsValue>> {
        let Performing { id, name, claims, perform } = self.0.performer()?;
        let value = |text: Option<String>| text.map_or(JsValue::UNDEFINED, JsValue::from);
        Some(vec![id.into(), value(name), value(claims), perform.into()])
    }

    /// See [`WebHost::accepted_bytes`].
    #[wasm_bindgen(js_name = acceptedBytes)]
    pub fn accepted_bytes(&self) -> usize {
        self.0.accepted_bytes()
    }

    /// See [`crate::store::Store::first_bytes`].
    #[wasm_bindgen(js_name = firstBytes)]
    pub fn first_bytes(&self) -> Option<f64> {
        Some(self.0.core().own()?.store().first_bytes()? as f64)
    }

    /// The committed state.
    pub fn state(&self) -> JsValue {
        JsValue::clone(self.0.core().committed())
    }

    /// The provisional state.
    pub fn provisional(&self) -> JsValue {
        JsValue::clone(&self.0.provisional())
    }

    /// The status, as `www/package` documents it.
    pub fn status(&self) -> JsValue {
        js_sys::JSON::parse(&self.status_json()).unwrap_or_default()
    }

    /// The status's `pending`, which a page needs for each edit.
    pub fn pending(&self) -> usize {
        self.0.core().waiting()
    }

    /// The status's `connected`.
    pub fn connected(&self) -> bool {
        status::is_connected(&self.0)
    }

    /// The status as JSON.
    #[wasm_bindgen(js_name = statusJson)]
    pub fn status_json(&self) -> String {
        status::to_json(&self.0)
    }
}

/// Reads options from a JavaScript value. Deeper values than `depth` levels count as missing: no
/// option lies deeper.
fn plain(value: &JsValue, depth: u8) -> Value {
    if let Some(value) = value.as_bool() {
        Value::Bool(value)
    } else if let Some(value) = value.as_f64() {
        Value::Number(value)
    } else if let Some(value) = value.as_string() {
        Value::Text(value)
    } else if depth == 0 || !value.is_object() {
        Value::Nothing
    } else if let Some(list) = value.dyn_ref::<js_sys::Array>() {
        Value::List(list.iter().map(|value| plain(&value, depth - 1)).collect())
    } else {
        let entry = |pair: JsValue| {
            let pair: js_sys::Array = pair.unchecked_into();
            Some((pair.get(0).as_string()?, plain(&pair.get(1), depth - 1)))
        };
        let entries = js_sys::Object::entries(value.unchecked_ref());
        Value::Object(entries.iter().filter_map(entry).collect())
    }
}
