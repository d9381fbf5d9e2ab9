//! Tells a page with another reducer from a reducer that is not deterministic.
//!
//! A page that has diverged reduces the same actions once more. If it gets the same wrong state, it
//! runs another build than the others. It is told to reload, and keeps working until then: it adopts
//! the right state after each check. Otherwise it stops when it diverges again.

use super::check::Rerun;
use super::machine::{Call, Return};
use super::snapshot::decode_snapshot;
use super::{OngoingCall, Step, Store};
use crate::order::Order;

impl<S: Clone + PartialEq> Store<S> {
    /// Loads the last good state before a wrong one, if there is a wrong one to explain.
    pub(super) fn begin_rerun(&mut self, order: &dyn Order) -> Option<Call<S>> {
        let first = self.checks.wrong.take()?;
        let Some((state, actions)) = self.last_state(order, first.at.index) else {
            self.diverged(first.at.index, self.checks.is_other_build);
            return None;
        };
        let rerun = Rerun { first, actions: actions.into_iter(), state: None };
        self.ongoing = OngoingCall::Rerunning(rerun);
        Some(Call::Load(state))
    }

    /// A call of the second run has returned.
    pub(super) fn continue_rerun(&mut self, mut rerun: Rerun<S>, returned: Return<S>) -> Step<S> {
        let state = match (returned, rerun.state.take()) {
            // As in the first run, an action on which the reducer fails changes nothing.
            (Return::State(Ok(state)), _) | (Return::State(Err(_)), Some(state)) => state,
            (last, _) => {
                let first = decode_snapshot(rerun.first.data.as_slice());
                let is_same = matches!((first, last), (Some(first), Return::Saved(Ok(second)))
                    if first.state.as_slice() == second);
                self.diverged(rerun.first.at.index, is_same);
                return Step::Idle;
            }
        };
        rerun.state = Some(state.clone());
        let call = match rerun.actions.next() {
            Some(action) => Call::Reduce { state, action, proposed: false, from: None },
            None => Call::Save(state),
        };
        self.ongoing = OngoingCall::Rerunning(rerun);
        Step::Call(call)
    }
}
