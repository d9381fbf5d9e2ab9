//! The user's methods and reducer as a [`Machine`]. States are JavaScript values; actions travel
//! as JSON.

use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;

use wasm_bindgen::JsValue;

use super::hooks::{Hooks, failure};
use crate::client::Preview;
use crate::raft::{Blob, Index};
use crate::store::{Failure, Machine};

/// A state. The core clones and compares states several times for each action, and a bare
/// [`JsValue`] would call JavaScript for that.
#[derive(Clone, Debug)]
pub struct State(Rc<JsValue>);

impl From<JsValue> for State {
    fn from(value: JsValue) -> Self {
        Self(Rc::new(value))
    }
}

impl Deref for State {
    type Target = JsValue;

    fn deref(&self) -> &JsValue {
        &self.0
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || *self.0 == *other.0
    }
}

/// A machine that calls the shell.
pub(super) struct JsMachine<'a> {
    pub(super) hooks: &'a Hooks,
    pub(super) preview: &'a RefCell<Preview<State>>,
    pub(super) saving: &'a RefCell<Saving>,
    /// The provisional state for a method, and the committed one for subscribers. The hooks get it,
    /// so that user code need not ask the core.
    pub(super) seen: &'a State,
    /// The call is for a [`Preview`].
    pub(super) is_prediction: bool,
}

/// A state that is being serialized.
#[derive(Default)]
pub(super) struct Saving {
    pieces: Vec<Vec<u8>>,
    result: Option<Result<Vec<u8>, Failure>>,
}

impl JsMachine<'_> {
    /// Does one step of the next [`Machine::save`]. Returns `false` if none was left.
    pub(super) fn advance_save(&self, state: &State) -> bool {
        if self.saving.borrow().result.is_some() {
            return false;
        }
        let piece = self.hooks.save(state).map_err(|error| failure(&error, "CANNOT_SAVE"));
        let Saving { pieces, result } = &mut *self.saving.borrow_mut();
        match piece {
            Ok(Some(piece)) => pieces.push(piece),
            end => *result = Some(end.map(|_| pieces.concat())),
        }
        true
    }

    fn run_reducer(&self, state: &State, action: &[u8], is_exact: bool) -> Result<State, Failure> {
        let foreseen = self.preview.borrow().foreseen(state, action);
        let next = match foreseen {
            Some(next) => next,
            None => (self.hooks.reduce(state, text(action)?, is_exact, self.is_prediction))
                .map_err(|error| failure(&error, "REDUCER_FAILED"))?
                .into(),
        };
        self.preview.borrow_mut().advance(state, action, &next);
        Ok(next)
    }

    fn run_load(&self, bytes: &[u8], is_old: bool) -> Result<State, Failure> {
        let loaded = self.hooks.load(text(bytes)?, is_old, bytes.len());
        loaded.map(State::from).map_err(|error| failure(&error, "CANNOT_LOAD"))
    }
}

fn text(bytes: &[u8]) -> Result<&str, Failure> {
    std::str::from_utf8(bytes).map_err(|_| Failure::new("NOT_JSON", "the bytes are not JSON"))
}

impl Machine for JsMachine<'_> {
    type State = State;

    fn judge(&mut self, method: &str, args: &[u8]) -> Result<Option<Blob>, Failure> {
        let judged = self.hooks.judge(method, text(args)?, self.seen, self.is_prediction);
        let action = judged.map_err(|error| failure(&error, "METHOD_FAILED"))?;
        Ok(action.map(|action| action.as_str().into()))
    }

    fn reduce(&mut self, state: &State, action: &[u8]) -> Result<State, Failure> {
        self.run_reducer(state, action, false)
    }

    fn reduce_exact(&mut self, state: &State, action: &[u8]) -> Result<State, Failure> {
        self.run_reducer(state, action, true)
    }

    fn reduce_old(
        &mut self,
        state: &State,
        action: &[u8],
        from: u32,
        is_migrated: bool,
    ) -> Result<State, Failure> {
        let reduced = self.hooks.replay(state, text(action)?, from, is_migrated);
        reduced.map(State::from).map_err(|error| failure(&error, "REDUCER_FAILED"))
    }

    fn is_change(&mut self, action: &[u8]) -> bool {
        text(action).is_ok_and(|action| self.hooks.is_change(action).unwrap_or(false))
    }

    fn check(&mut self, state: &State) -> Result<bool, Failure> {
        self.hooks.check(state).map_err(|error| failure(&error, "NOT_JSON"))
    }

    fn admit(&mut self, before: &State, after: &State) -> Result<(), Failure> {
        self.hooks.admit(before, after).map_err(|error| failure(&error, "TOO_LARGE"))
    }

    fn migrate(&mut self, state: &State, from: u32) -> Result<Vec<u8>, Failure> {
        let migrated = self.hooks.migrate(state, f64::from(from));
        Ok(migrated.map_err(|error| failure(&error, "MIGRATION_FAILED"))?.into_bytes())
    }

    fn save(&mut self, state: &State) -> Result<Vec<u8>, Failure> {
        while self.advance_save(state) {}
        self.saving.take().result.unwrap_or(Ok(Vec::new()))
    }

    fn save_first(&mut self, state: &State) -> Result<Vec<u8>, Failure> {
        let saved = self.hooks.found(state).map_err(|error| failure(&error, "CANNOT_SAVE"))?;
        Ok(saved.into_bytes())
    }

    fn load(&mut self, bytes: &[u8]) -> Result<State, Failure> {
        self.run_load(bytes, false)
    }

    fn load_old(&mut self, bytes: &[u8]) -> Result<State, Failure> {
        self.run_load(bytes, true)
    }

    fn committed(&mut self, _: Index) {
        // The shell reports what a subscriber throws.
        let _ = self.hooks.committed(self.seen);
    }
}
