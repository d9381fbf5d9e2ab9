//! The user's methods and reducer as a [`Machine`]. States are JavaScript values; actions travel
//! as JSON.

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use super::hooks::{Hooks, failure};
use crate::client::Preview;
use crate::raft::{Blob, Index};
use crate::store::{Failure, Machine};

/// A machine that calls the shell.
pub(super) struct JsMachine<'a> {
    pub(super) hooks: &'a Hooks,
    pub(super) preview: &'a RefCell<Preview<JsValue>>,
}

fn text(bytes: &[u8]) -> Result<&str, Failure> {
    std::str::from_utf8(bytes).map_err(|_| Failure::new("NOT_JSON", "the bytes are not JSON"))
}

impl Machine for JsMachine<'_> {
    type State = JsValue;

    fn judge(&mut self, method: &str, args: &[u8]) -> Result<Option<Blob>, Failure> {
        let judged = self.hooks.judge(method, text(args)?);
        let action = judged.map_err(|error| failure(&error, "METHOD_FAILED"))?;
        Ok(action.map(|action| action.as_str().into()))
    }

    fn reduce(&mut self, state: &JsValue, action: &[u8]) -> Result<JsValue, Failure> {
        if let Some(next) = self.preview.borrow().foreseen(state, action) {
            return Ok(next);
        }
        self.reduce_old(state, action, 0, true)
    }

    fn reduce_old(
        &mut self,
        state: &JsValue,
        action: &[u8],
        from: u32,
        is_migrated: bool,
    ) -> Result<JsValue, Failure> {
        let reduced = self.hooks.reduce(state, text(action)?, from, is_migrated);
        reduced.map_err(|error| failure(&error, "REDUCER_FAILED"))
    }

    fn check(&mut self, state: &JsValue) -> Result<(), Failure> {
        self.hooks.check(state).map_err(|error| failure(&error, "NOT_JSON"))
    }

    fn migrate(&mut self, state: &JsValue, from: u32) -> Result<Vec<u8>, Failure> {
        let migrated = self.hooks.migrate(state, f64::from(from));
        Ok(migrated.map_err(|error| failure(&error, "MIGRATION_FAILED"))?.into_bytes())
    }

    fn save(&mut self, state: &JsValue) -> Result<Vec<u8>, Failure> {
        let saved =
            self.hooks.save(state, false).map_err(|error| failure(&error, "CANNOT_SAVE"))?;
        Ok(saved.into_bytes())
    }

    fn save_first(&mut self, state: &JsValue) -> Result<Vec<u8>, Failure> {
        let saved = self.hooks.save(state, true).map_err(|error| failure(&error, "CANNOT_SAVE"))?;
        Ok(saved.into_bytes())
    }

    fn load(&mut self, bytes: &[u8]) -> Result<JsValue, Failure> {
        self.hooks.load(text(bytes)?, false).map_err(|error| failure(&error, "CANNOT_LOAD"))
    }

    fn load_old(&mut self, bytes: &[u8]) -> Result<JsValue, Failure> {
        self.hooks.load(text(bytes)?, true).map_err(|error| failure(&error, "CANNOT_LOAD"))
    }

    fn committed(&mut self, index: Index) {
        // The shell reports what a subscriber throws.
        let _ = self.hooks.committed(index as f64);
    }
}
