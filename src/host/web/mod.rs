//! The host in a browser or in Node.js: gives inputs to a [`Host`] and executes its effects.
//!
//! User code runs only while nothing of Rust is borrowed, and it may call back into the handle.
//! Such calls put inputs into the inbox, which the outermost [`WebHost::pump`] empties. The inputs
//! of one turn of the event loop are handled together, and all messages of a turn to one node are
//! one frame.

mod asks;
mod channel;
mod hooks;
mod machine;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;

pub use self::asks::read_last_saved;
use self::asks::{read_answer, write_ask};
pub use self::channel::Channel;
use self::hooks::message_of;
pub use self::hooks::{Hooks, error};
pub use self::machine::State;
use self::machine::{JsMachine, Saving};
use super::core::Host;
use super::elastic::{name, number};
use super::options::Options;
use super::types::{Effect, Input, Notice, Output, only_in_clusters};
use crate::client::{Client, Outcome, Preview, Record, Settled};
use crate::elastic;
use crate::raft::{Blob, NodeId, Time};
use crate::storage::Batch;
use crate::store::{self, Call, Committed, Doubt, Failure, Return, Seq, User, perform_id};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    fn performance_now() -> f64;
}

/// The longest time for which a timer is set, in ms. A timer of a node that has crashed cannot be
/// removed, and keeps a Node.js process alive until it has fired.
const LONGEST_TIMER: Time = 10_000;

/// How long a host works before it lets the page do something else, in ms: a page that answers its
/// user draws 60 frames a second.
const LONGEST_TURN: Time = 10;

/// How many of the oldest pending optimistic performs keep their state. Later ones are reduced twice,
/// which breaks a reducer that mutates unnoticed, so this is more than ordinary bursts need.
const OLDEST_STATES: usize = 1024;

/// The newest ones keep theirs too, so that `latest` does not run the queue again.
/// They are few, so that the garbage collector frees the others while that is still cheap.
const NEWEST_STATES: usize = 16;

/// Milliseconds on a clock that never goes back.
fn now() -> Time {
    performance_now() as Time
}

thread_local! {
    /// Every host that is not closed. A host must live until it is closed, even if the page has
    /// dropped its last reference to the handle.
    static LIVE: RefCell<Vec<Rc<WebHost>>> = const { RefCell::new(Vec::new()) };
}

/// A perform whose method runs now.
struct Judged {
    by: User,
    id: u64,
    /// It runs for a [`Preview`].
    is_prediction: bool,
}

/// Who performs a method, for the shell.
pub struct Performing {
    /// The id of who performs it.
    pub id: String,
    /// The user's name, if one is known.
    pub name: Option<String>,
    /// What else is known of the user, in JSON.
    pub claims: Option<String>,
    /// The id of the perform.
    pub perform: String,
}

/// A host with its JavaScript objects.
pub struct WebHost {
    this: Weak<WebHost>,
    core: RefCell<Host<State>>,
    /// The effects that the next [`WebHost::flush`] carries out.
    effects: RefCell<Vec<Effect>>,
    hooks: Hooks,
    /// `None` once the host is closed.
    channel: RefCell<Option<Channel>>,
    inbox: RefCell<Vec<Input<State>>>,
    /// [`WebHost::pump`] runs now.
    pumping: Cell<bool>,
    /// When [`WebHost::pump`] must let the page do something else, in ms.
    turn_ends: Cell<Time>,
    /// User code that did not run in the last turn because that had taken long, and what is settled
    /// after it.
    postponed: RefCell<Option<(Call<State>, Vec<Settled>)>>,
    /// What is settled was not told yet. Storage must not have it as settled, or the next page would not tell
    /// it either.
    is_untold: Cell<bool>,
    /// The shell was asked to call [`WebHost::turn`].
    scheduled: Cell<bool>,
    /// The timer, and the deadline for which it was set.
    timer: RefCell<Option<(Time, Timeout)>>,
    paused: Cell<bool>,
    isolated: Cell<bool>,
    closing: Cell<bool>,
    /// The page is hidden, so its timers are slow.
    hidden: Cell<bool>,
    /// The perform whose method runs now.
    judged: RefCell<Option<Judged>>,
    preview: RefCell<Preview<State>>,
    saving: RefCell<Saving>,
    /// Whether performs are optimistic unless they say otherwise.
    optimistic: bool,
    /// The state when subscribers were called last, or the first one.
    shown: RefCell<State>,
    /// The shell wants [`Hooks::entry`] for everything that is committed.
    watched: Cell<bool>,
}

impl WebHost {
    /// Starts a host.
    ///
    /// # Errors
    /// When the channel cannot be opened.
    pub fn start(
        options: Options,
        channel: Channel,
        hooks: Hooks,
        initial: JsValue,
        hidden: bool,
    ) -> Result<Rc<Self>, JsValue> {
        let mut seed = [0; 8];
        getrandom::fill(&mut seed).map_err(|error| JsValue::from(error.to_string()))?;
        let (now, seed) = (now(), u64::from_le_bytes(seed));
        let initial = State::from(initial);
        let core = Host::new(options.settings, initial.clone(), !hidden, now, seed);
        let id = core.id();
        let host = Rc::new_cyclic(|this| Self {
            this: this.clone(),
            core: RefCell::new(core),
            effects: RefCell::default(),
            hooks,
            channel: RefCell::default(),
            inbox: RefCell::default(),
            pumping: Cell::new(false),
            turn_ends: Cell::new(0),
            is_untold: Cell::new(false),
            postponed: RefCell::default(),
            scheduled: Cell::new(false),
            timer: RefCell::default(),
            paused: Cell::new(false),
            isolated: Cell::new(false),
            closing: Cell::new(false),
            hidden: Cell::new(hidden),
            judged: RefCell::default(),
            preview: RefCell::new(Preview::new(initial.clone())),
            saving: RefCell::default(),
            optimistic: options.optimistic,
            shown: RefCell::new(initial),
            watched: Cell::new(false),
        });
        channel.connect(&id, &options.room)?;
        host.channel.replace(Some(channel));
        LIVE.with_borrow_mut(|live| live.push(host.clone()));
        host.enqueue(Input::Start);
        Ok(host)
    }

    /// A frame has arrived.
    pub fn receive(&self, frame: Vec<u8>) {
        if !self.isolated.get() {
            self.enqueue(Input::Frame(frame));
        }
    }

    /// The channel was connected or disconnected.
    pub fn changed(&self) {
        self.enqueue(Input::Connected(self.is_connected()));
    }

    /// The core, for reading.
    pub fn core(&self) -> std::cell::Ref<'_, Host<State>> {
        self.core.borrow()
    }

    /// See [`Client::seal`].
    pub fn seal(&self) -> Option<Vec<u8>> {
        // An outcome that the user has not been told must not count as settled.
        self.finish_turn();
        // Not `with_client`: it asks for a turn, after which a leaving page seals again.
        let sealed = self.core.borrow_mut().client_mut().seal(now());
        self.inbox.borrow_mut().push(Input::Asked);
        self.pump();
        sealed
    }

    /// Handles all inputs, also if that takes longer than a turn.
    fn finish_turn(&self) {
        self.pump();
        while self.postponed.borrow().is_some() && !self.paused.get() && !self.pumping.get() {
            self.pump();
        }
    }

    /// Whether frames can travel now.
    pub fn is_connected(&self) -> bool {
        !self.isolated.get() && self.channel.borrow().as_ref().is_some_and(Channel::is_open)
    }

    /// Whether the node is paused, and whether it is isolated.
    pub fn faults(&self) -> (bool, bool) {
        (self.paused.get(), self.isolated.get())
    }

    /// Sets whether the node is paused, as if its tab were frozen, and whether it is isolated from
    /// the other nodes.
    pub fn set_faults(&self, paused: bool, isolated: bool) {
        // A paused node could not close.
        let paused = paused && !self.closing.get();
        if self.isolated.replace(isolated) != isolated {
            self.changed();
        }
        if self.paused.replace(paused) && !paused {
            self.enqueue(Input::Tick);
        }
        if paused {
            self.disarm();
        }
    }

    /// Puts an input into the inbox. It is handled at the end of this turn.
    pub fn enqueue(&self, input: Input<State>) {
        let mut inbox = self.inbox.borrow_mut();
        // What was performed in one turn is one input, so that the leader makes one append of it.
        if !matches!((inbox.last(), &input), (Some(Input::Asked), Input::Asked)) {
            inbox.push(input);
        }
        drop(inbox);
        self.schedule();
    }

    /// Closes the host. [`Notice::Closed`] says when it is closed.
    pub fn close(&self, patience: Option<Time>) {
        if let Some(patience) = self.isolated.get().then_some(0).or(patience) {
            self.core.borrow_mut().set_patience(patience);
        }
        self.closing.set(true);
        self.set_faults(false, self.isolated.get());
        self.with_client(|client, _| client.set_leaving(true));
        self.enqueue(Input::Close);
    }

    /// `seen` is the state that the called code sees.
    fn machine<'a>(&'a self, seen: &'a State, is_prediction: bool) -> JsMachine<'a> {
        let Self { hooks, preview, saving, .. } = self;
        JsMachine { hooks, preview, saving, seen, is_prediction }
    }

    /// Whether performs are optimistic unless they say otherwise.
    pub fn is_optimistic(&self) -> bool {
        self.optimistic
    }

    /// Calls the client. Whatever it has to send is sent at the end of this turn.
    pub fn with_client<T>(&self, call: impl FnOnce(&mut Client, Time) -> T) -> T {
        let result = call(self.core.borrow_mut().client_mut(), now());
        self.enqueue(Input::Asked);
        result
    }

    /// See [`Client::amend`].
    pub fn amend(&self, ticket: u64, call: Option<(String, Blob)>) {
        self.with_client(|client, _| client.amend(ticket, call));
        // The preview knows a perform by its ticket, which has not changed.
        self.preview.replace(Preview::new(self.shown.borrow().clone()));
    }

    /// The provisional state: that of the log, with the optimistic performs that nobody has judged yet.
    pub fn provisional(&self) -> State {
        let core = self.core();
        // Methods do not nest. The shell has the state on which this one runs.
        if self.judged.borrow().is_some() {
            return core.provisional().clone();
        }
        let performs = self.preview.borrow_mut().update(core.provisional(), &core.unjudged());
        if performs.is_empty() {
            return self.preview.borrow().state().clone();
        }
        let by = core.user();
        drop(core);
        // Nothing is borrowed while the methods run.
        let mut preview = self.preview.replace(Preview::new(self.shown.borrow().clone()));
        let begins = now();
        for perform in performs {
            let ((nonce, seq), _) = perform;
            let id = perform_id(nonce, seq);
            preview.run(perform, by.clone(), |state, call| {
                let by = by.clone();
                self.judged.replace(Some(Judged { by, id, is_prediction: true }));
                call.run(&mut self.machine(state, true))
            });
            if preview.kept() > OLDEST_STATES && self.hooks.may_repeat().unwrap_or(false) {
                preview.limit_states(OLDEST_STATES, NEWEST_STATES);
            }
        }
        self.judged.take();
        self.core.borrow_mut().note_preview(now() - begins);
        let state = preview.state().clone();
        self.preview.replace(preview);
        state
    }

    /// The predicted actions in [`Self::provisional`]: the journal, the perform's number and the
    /// action in JSON of each, one after the other.
    pub fn predictions(&self) -> Vec<JsValue> {
        self.provisional();
        let (core, preview) = (self.core(), self.preview.borrow());
        let parts = |((nonce, seq), action): ((u64, Seq), &Blob)| {
            let journal = core.client().journal_of(nonce)?;
            Some([journal.into(), (seq as f64).into(), action.text().into()])
        };
        preview.actions().filter_map(parts).flatten().collect()
    }

    /// The application says this about the node, in JSON; empty for nothing. Reports that at once.
    pub fn present(&self, json: &str) {
        let now = now();
        self.core.borrow_mut().present(now, json.into());
        self.report_presence(now, true);
        self.enqueue(Input::Tick);
    }

    /// Sends JSON to all other nodes. Returns `false` if that exceeds the rate.
    pub fn broadcast(&self, json: &str) -> bool {
        let is_sent = self.core.borrow_mut().broadcast(now(), json.into());
        self.enqueue(Input::Tick);
        is_sent
    }

    /// See [`Host::pin`].
    pub fn pin(&self) -> bool {
        let may = self.core.borrow_mut().pin(now());
        self.enqueue(Input::Tick);
        may
    }

    /// See [`Host::unpin`].
    pub fn unpin(&self) {
        self.core.borrow_mut().unpin(now());
        self.enqueue(Input::Tick);
    }

    fn report_presence(&self, now: Time, at_once: bool) {
        loop {
            let news = self.core.borrow_mut().take_news(now, at_once);
            let Some((person, more)) = news else { return };
            let json = person.value.text();
            let _ = self.hooks.presence(&person.id, person.is_own, json, more);
        }
    }

    fn schedule(&self) {
        if !self.pumping.get() && !self.scheduled.get() {
            // If the shell throws (its stack may be full), the next input or timer asks again.
            let is_late = self.postponed.borrow().is_some();
            self.scheduled.set(self.hooks.turn(false, is_late).is_ok());
        }
    }

    /// What [`Hooks::turn`] asked for, or a timer that was set with [`Hooks::wake`] has fired
    /// (`due`).
    pub fn turn(&self, due: bool) {
        if due {
            // A hidden page has two timers, and the other one is still set.
            self.disarm();
            self.inbox.borrow_mut().push(Input::Tick);
        } else {
            self.scheduled.set(false);
        }
        self.pump();
    }

    /// Handles everything in the inbox, and sends the frames and carries out the effects of that.
    fn pump(&self) {
        if self.paused.get() || self.pumping.replace(true) {
            return;
        }
        let begins = now();
        self.turn_ends.set(begins + LONGEST_TURN);
        let mut first = self.postponed.borrow().is_none().then_some(begins);
        match self.postponed.take() {
            Some((call, settled)) if !self.must_postpone(&call, begins) => {
                let returned = self.run(call);
                settled.into_iter().for_each(|settled| self.settle(settled));
                self.is_untold.set(false);
                self.handle(now(), Input::Returned(returned));
                self.flush();
            }
            postponed => drop(self.postponed.replace(postponed)),
        }
        loop {
            let inputs = std::mem::take(&mut *self.inbox.borrow_mut());
            if inputs.is_empty() {
                break;
            }
            let mut at = begins;
            for input in inputs {
                at = self.handle(first.take().unwrap_or_else(now), input);
            }
            self.flush();
            self.report_presence(at, false);
        }
        self.arm();
        self.pumping.set(false);
        if self.postponed.borrow().is_some() {
            self.schedule();
        }
    }

    /// Gives one input to the core and runs the user code that it asks for. Returns the time of
    /// the core's last input.
    fn handle(&self, mut at: Time, input: Input<State>) -> Time {
        let mut output = self.core.borrow_mut().handle(at, input);
        loop {
            let Output { settled, notices, effects, call, .. } = output;
            self.effects.borrow_mut().extend(effects);
            // Subscribers learn of an action before its perform is settled, also if they are called later.
            let is_late = at >= self.turn_ends.get();
            let waits = is_late && matches!(call, Some(Call::Committed(_)));
            self.is_untold.set(waits || self.is_untold.get());
            // Other nodes and storage need not wait for user code.
            if !settled.is_empty() || !notices.is_empty() || call.is_some() {
                self.flush();
            }
            let (later, settled) =
                if waits { (settled, Vec::new()) } else { (Vec::new(), settled) };
            settled.into_iter().for_each(|settled| self.settle(settled));
            for notice in notices {
                // The last frames must be sent before the channel is disconnected.
                if notice == Notice::Closed {
                    self.flush();
                    self.disconnect();
                    let closed = LIVE.with_borrow_mut(|live| {
                        let position = live.iter().position(|host| std::ptr::eq(&**host, self));
                        position.map(|position| live.swap_remove(position))
                    });
                    // The caller of this method holds another reference, so `self` stays valid.
                    drop(closed);
                }
                self.notify(notice);
            }
            let Some(call) = call else { return at };
            if self.hands_over(&call) || self.must_postpone(&call, at) {
                self.postponed.replace(Some((call, later)));
                return at;
            }
            let returned = self.run(call);
            at = now();
            output = self.core.borrow_mut().handle(at, Input::Returned(returned));
        }
    }

    /// Whether the turn is over before the call can run. A state to save is serialized meanwhile,
    /// piece by piece. The core waits for the call, so it runs no reducer between the pieces.
    fn must_postpone(&self, call: &Call<State>, mut at: Time) -> bool {
        while at < self.turn_ends.get() {
            if !matches!(call, Call::Save(state) if self.machine(state, false).advance_save(state))
            {
                return false;
            }
            at = now();
        }
        true
    }

    /// Shows a server the method that is to run next. Returns whether the call must wait.
    fn hands_over(&self, call: &Call<State>) -> bool {
        let Call::Judge { method, args, by, id } = call else { return false };
        if !self.core().settings().store.serves() {
            return false;
        }
        // Other bytes fail without a call of the shell.
        let Ok(args) = str::from_utf8(args.as_slice()) else { return false };
        self.core.borrow_mut().enter();
        self.judged.replace(Some(Judged { by: by.clone(), id: *id, is_prediction: false }));
        let state = self.core().provisional().clone();
        let waits = self.hooks.hand_over(method, args, &state);
        self.judged.take();
        waits.unwrap_or(false)
    }

    /// Runs user code.
    fn run(&self, call: Call<State>) -> Return<State> {
        self.core.borrow_mut().enter();
        let seen = if let Call::Judge { by, id, .. } = &call {
            self.judged.replace(Some(Judged { by: by.clone(), id: *id, is_prediction: false }));
            self.core().provisional().clone()
        } else {
            self.core().committed().clone()
        };
        let returned = match &call {
            Call::Committed(committed) if !self.show(committed, &seen) => Return::Done,
            _ => call.run(&mut self.machine(&seen, false)),
        };
        self.judged.take();
        returned
    }

    /// Calls [`Hooks::entry`], if the shell wants that. Returns whether to call the subscribers: not
    /// for a state that was loaded and is the one that they know. So they do not hear of the
    /// cluster's first state if it is that of this host.
    fn show(&self, Committed { at, action, ticket }: &Committed, state: &State) -> bool {
        let before = self.shown.replace(state.clone());
        if action.is_none() && before == *state {
            return false;
        }
        if !self.watched.get() {
            return true;
        }
        let by = action.as_ref().map(|(by, _)| self.core.borrow().performer(by));
        let (by, name) = by.unzip();
        let (by, name) = (by.as_deref(), name.as_ref().and_then(Option::as_deref));
        let action = action.as_ref().map(|(_, action)| action.text());
        let (index, term, ticket) = (at.index as f64, at.term as f64, ticket.map(|it| it as f64));
        let _ = self.hooks.entry(index, term, by, name, action, ticket, state);
        true
    }

    /// Who performs the method that runs now.
    pub fn performer(&self) -> Option<Performing> {
        let judged = self.judged.borrow();
        let Judged { by: User { node, claims }, id: perform, .. } = judged.as_ref()?;
        let (id, name) = self.core.borrow().performer(node);
        let claims = claims.as_ref().map(|claims| claims.text().into());
        let perform = format!("{perform:016x}");
        Some(Performing { id, name, claims, perform })
    }

    /// See [`store::Store::accepted_bytes`]. It is 0 beside optimistic performs, whose results may take
    /// the place of the reducer's call.
    pub fn accepted_bytes(&self) -> usize {
        let is_judging = matches!(*self.judged.borrow(), Some(Judged { is_prediction: false, .. }));
        let core = self.core();
        let own = core.own().filter(|_| is_judging && self.preview.borrow().is_empty());
        own.and_then(|own| Some(own.store().accepted_bytes(own.order()?))).unwrap_or(0)
    }

    /// Sets whether to call [`Hooks::entry`] for everything that is committed.
    pub fn watch(&self, watched: bool) {
        self.watched.set(watched);
    }

    fn disconnect(&self) {
        if let Some(channel) = self.channel.take() {
            let _ = channel.disconnect();
        }
    }

    fn flush(&self) {
        let frames = self.core.borrow_mut().take_frames();
        let effects = std::mem::take(&mut *self.effects.borrow_mut());
        let channel = self.channel.borrow();
        // Before the frames, because a node that says hello is answered at once.
        for channel in channel.iter() {
            for effect in &effects {
                let _ = match effect {
                    Effect::Listen(id) => channel.listen(id),
                    Effect::Unlisten(id) => channel.unlisten(id),
                    _ => continue,
                };
            }
        }
        if let Some(channel) = channel.as_ref().filter(|_| !self.isolated.get()) {
            for (to, frame) in frames {
                channel.post(to.as_deref(), &frame);
            }
        }
        let mut disconnects = false;
        for effect in effects {
            match effect {
                Effect::Listen(_) | Effect::Unlisten(_) => {}
                Effect::Record { seq, begins, bytes } => {
                    if let Err(thrown) = self.hooks.record(seq as f64, begins, bytes) {
                        let message = message_of(&thrown);
                        self.enqueue(Input::Failed(Failure::new("STORAGE_FAILED", message)));
                    }
                }
                Effect::Write { generation, node, epoch, persist } => {
                    only_in_clusters();
                    let Batch { hard, snapshot, entries, .. } = Batch::new(&persist);
                    let (epoch, seq) = (epoch as f64, persist.seq as f64);
                    let at = (f64::from(generation), name(node));
                    let hooks = &self.hooks;
                    let written = hooks.write(at.0, &at.1, epoch, seq, hard, snapshot, entries);
                    self.check_storage(generation, node, written);
                }
                Effect::Elastic { generation, effect } => {
                    only_in_clusters();
                    let asked = self.ask(generation, effect);
                    self.check_storage(generation, 0, asked);
                }
                Effect::Keep(_) if self.is_untold.get() => self.effects.borrow_mut().push(effect),
                Effect::Keep(Record { journal, number, begins, bytes }) => {
                    // If the shell cannot write, nothing is sent.
                    let _ = self.hooks.keep(journal, number as f64, begins, bytes);
                }
                Effect::Disconnect => disconnects = true,
            }
        }
        drop(channel);
        if disconnects {
            self.disconnect();
        }
    }

    /// Asks the shell's storage or locks to do something.
    fn ask(&self, generation: u32, effect: elastic::Effect) -> Result<(), JsValue> {
        let Some((what, node, value)) = write_ask(effect) else { return Ok(()) };
        self.hooks.ask(what, f64::from(generation), &name(node), &value)
    }

    /// Storage or locks that throw instead of answering have failed: otherwise the node would wait
    /// for an answer for ever, without a word to the user.
    fn check_storage(&self, generation: u32, node: NodeId, asked: Result<(), JsValue>) {
        if let Err(thrown) = asked {
            let input = elastic::Input::Troubled { node, why: message_of(&thrown) };
            self.enqueue(Input::Elastic { generation, input });
        }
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
        only_in_clusters();
        let bad = || JsValue::from(js_sys::Error::new(&format!("unknown response type `{what}`")));
        let generation = generation as u32;
        if what == "persisted" {
            let node = number(node).ok_or_else(bad)?;
            let seq = value.as_f64().ok_or_else(bad)? as u64;
            self.enqueue(Input::Persisted { generation, node, seq });
        } else {
            let input = read_answer(what, node, value).ok_or_else(bad)?;
            self.enqueue(Input::Elastic { generation, input });
        }
        Ok(())
    }

    /// Sets whether the page is visible. A hidden page needs another timer ([`Hooks::wake`]).
    pub fn set_visible(&self, visible: bool) {
        self.hidden.set(!visible);
        self.disarm();
        self.enqueue(Input::Visible(visible));
    }

    /// Stops all nodes and releases everything before this returns, because the browser may freeze
    /// the page then.
    pub fn suspend(&self) {
        self.inbox.borrow_mut().push(Input::Suspend);
        self.finish_turn();
        // A message to a page in the back/forward cache makes the browser evict the page.
        self.channel.borrow().iter().for_each(|channel| drop(channel.pause()));
    }

    /// Starts again after [`WebHost::suspend`].
    pub fn resume(&self) {
        self.channel.borrow().iter().for_each(|channel| drop(channel.resume()));
        self.enqueue(Input::Start);
    }

    fn settle(&self, settled: Settled) {
        let ticket = settled.ticket as f64;
        // User code runs here. The shell reports what it throws.
        let _ = match settled.outcome {
            Outcome::Nothing => self.hooks.nothing(ticket),
            Outcome::Failed(failure) => self.hooks.failed(ticket, &failure.code, &failure.message),
            Outcome::Action(action) => self.hooks.action(ticket, action.text()),
        };
    }

    fn notify(&self, notice: Notice) {
        let _ = match notice {
            // The shell compares the status with what it has told last.
            Notice::Leader | Notice::Members | Notice::Status => {
                self.hooks.notice("status", "", "")
            }
            Notice::Profile(id, json) => self.hooks.notice("profile", &id, json.text()),
            Notice::Named(id, name) => self.hooks.notice("named", &id, name.text()),
            Notice::Broadcast(id, json) => self.hooks.notice("broadcast", &id, json.text()),
            Notice::State => self.hooks.notice("state", "", ""),
            Notice::Closed => self.hooks.notice("closed", "", ""),
            Notice::Outdated(u32::MAX) => self.hooks.notice("outdated", "Infinity", ""),
            Notice::Outdated(release) => self.hooks.notice("outdated", &release.to_string(), ""),
            Notice::Diverged { index, action, failure } => {
                let action = action.map(|action| action.text().into());
                self.hooks.diverged(index as f64, action, &failure.code, &failure.message)
            }
            Notice::Store(store::Notice::Judged { method, claims, id, failure }) => {
                let error = failure.as_ref().map_or(JsValue::UNDEFINED, error);
                self.hooks.judged(&method, claims.text(), &format!("{id:016x}"), &error)
            }
            Notice::Store(store::Notice::OtherBuild) => self.hooks.other_build(),
            Notice::Store(store::Notice::Replayed(doubt)) => match doubt {
                Doubt::Unverified => self.hooks.replayed("unverified", 0),
                Doubt::Mismatch => self.hooks.replayed("mismatch", 0),
                Doubt::OlderVersion(from) => self.hooks.replayed("version", from),
            },
            Notice::Error(failure) => self.hooks.notice("error", &failure.code, &failure.message),
        };
    }

    /// Sets the timer to the next deadline. A timer that is set for an earlier time is left alone,
    /// because deadlines mostly move into the future; when it fires, the next one is set.
    fn arm(&self) {
        let Some(deadline) = self.core.borrow().deadline() else { return self.disarm() };
        if self.timer.borrow().as_ref().is_some_and(|(at, _)| *at <= deadline) {
            return;
        }
        let pause = deadline.saturating_sub(now()).min(LONGEST_TIMER) as u32;
        if self.hidden.get() {
            let _ = self.hooks.wake(pause);
        }
        let weak = self.this.clone();
        let timeout = Timeout::new(pause, move || {
            // Nothing more is done here: nobody would catch a trap. And the timer owns this
            // closure, so it must not be dropped before the closure returns.
            if let Some(host) = weak.upgrade() {
                let _ = host.hooks.turn(true, false);
            }
        });
        self.timer.replace(Some((deadline, timeout)));
    }

    fn disarm(&self) {
        self.timer.take();
    }
}
