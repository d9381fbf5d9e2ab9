//! The methods of a node's handle that store and recover pending performs.

use wasm_bindgen::prelude::*;

use super::node::CoreNode;
#[cfg(doc)]
use crate::client::Client;
use crate::client::{Journal, JournalId, Queued};
use crate::host::types::Input;
use crate::store::Seq;

#[wasm_bindgen]
impl CoreNode {
    /// The page has journals. With `keeps`, its own is stored as it goes ([`Client::keep`]).
    #[wasm_bindgen(js_name = useJournals)]
    pub fn use_journals(&self, keeps: bool) {
        self.0.with_client(|client, _| {
            client.expect_sealing();
            if keeps {
                client.keep();
            }
        });
    }

    /// See [`Client::stop_keeping`].
    #[wasm_bindgen(js_name = stopKeeping)]
    pub fn stop_keeping(&self) {
        self.0.with_client(|client, _| client.stop_keeping());
    }

    /// A journal's records up to this one are durable.
    pub fn kept(&self, journal: JournalId, number: f64) {
        self.0.enqueue(Input::Kept(journal, number as u64));
    }

    /// See [`Client::stored_before`].
    #[wasm_bindgen(js_name = storedBefore)]
    pub fn stored_before(&self) -> f64 {
        self.0.core().client().stored_before() as f64
    }

    /// See [`Client::sent_before`].
    #[wasm_bindgen(js_name = sentBefore)]
    pub fn sent_before(&self) -> f64 {
        self.0.core().client().sent_before() as f64
    }

    /// See [`Client::seal`].
    pub fn seal(&self) -> Option<Vec<u8>> {
        self.0.seal()
    }

    /// See [`Client::reclaim`].
    pub fn reclaim(&self) {
        self.0.with_client(|client, _| client.reclaim());
    }

    /// See [`Client::start_next_journal`].
    #[wasm_bindgen(js_name = startNextJournal)]
    pub fn start_next_journal(&self, next: JournalId, kept: f64) {
        self.0.with_client(|client, _| client.start_next_journal(next, kept as u64));
    }

    /// A journal's performs: the method, the arguments in JSON, the app version and the number of each,
    /// one after the other. A method although it needs no node, so that it is called like the rest of
    /// the core.
    pub fn left(&self, log: &[u8], tail: &[u8]) -> Vec<JsValue> {
        let parts = |(seq, it): (Seq, &Queued)| {
            let (method, args) = (it.method.as_str().into(), it.args.text().into());
            [method, args, it.version.into(), (seq as f64).into()]
        };
        Journal::read(log, tail).unwrap_or_default().numbered().flat_map(parts).collect()
    }

    /// See [`crate::host::web::WebHost::predictions`].
    pub fn predictions(&self) -> Vec<JsValue> {
        self.0.predictions()
    }

    /// See [`Client::resume`] and [`Journal::in_doubt`]. The performs get consecutive tickets.
    pub fn recover(
        &self,
        id: JournalId,
        log: &[u8],
        tail: &[u8],
        age: f64,
        is_in_doubt: bool,
        first_ticket: f64,
    ) {
        let Some(journal) = Journal::read(log, tail) else { return };
        let journal = if is_in_doubt { journal.in_doubt() } else { journal };
        let tickets = first_ticket as u64..;
        self.0.with_client(|client, now| {
            client.set_date(now, js_sys::Date::now() as u64);
            client.resume(now, (id, journal), age as u64, tickets);
        });
    }

    /// See [`Client::follow`].
    pub fn follow(&self, journal: JournalId) {
        self.0.with_client(|client, _| client.follow(journal));
    }

    /// See [`Client::has_passed`].
    #[wasm_bindgen(js_name = hasPassed)]
    pub fn has_passed(&self, journal: JournalId, log: &[u8], tail: &[u8]) -> bool {
        let stored = Journal::read(log, tail).unwrap_or_default();
        self.0.core().client().has_passed(journal, &stored)
    }

    /// See [`Client::watch`].
    #[wasm_bindgen(js_name = watchJournal)]
    pub fn watch_journal(&self, journal: JournalId) {
        self.0.with_client(|client, _| client.watch(journal));
    }

    /// See [`Client::release`].
    pub fn release(&self, journal: JournalId) {
        self.0.with_client(|client, _| client.release(journal));
    }

    /// See [`Client::postpone`].
    pub fn postpone(&self, journal: JournalId, is_younger: bool) {
        self.0.with_client(|client, _| client.postpone(journal, is_younger));
    }

    /// See [`Client::must_restart`].
    #[wasm_bindgen(js_name = mustRestart)]
    pub fn must_restart(&self) -> bool {
        self.0.core().client().must_restart()
    }

    /// See [`Client::discard`].
    pub fn discard(&self, journal: JournalId) {
        self.0.with_client(|client, _| client.discard(journal));
    }

    /// See [`Client::hold`].
    pub fn hold(&self, is_held: bool) {
        self.0.with_client(|client, _| client.hold(is_held));
    }

    /// See [`Client::hide`].
    pub fn hide(&self, is_hidden: bool) {
        self.0.with_client(|client, _| client.hide(is_hidden));
    }

    /// See [`Client::next_journal`].
    #[wasm_bindgen(js_name = nextJournal)]
    pub fn next_journal(&self) -> JournalId {
        self.0.core().client().next_journal()
    }

    /// See [`Input::ConnectAs`].
    #[wasm_bindgen(js_name = connectAs)]
    pub fn connect_as(&self, journal: JournalId) {
        self.0.enqueue(Input::ConnectAs(journal));
    }

    /// See [`Input::Forget`].
    pub fn forget(&self) {
        self.0.enqueue(Input::Forget);
    }
}
