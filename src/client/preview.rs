//! Optimistic performs: what the user's pending performs will probably lead to, shown before anybody has
//! judged them.
//!
//! Their methods run here, on the state behind the log, and each action is reduced on top. When the log
//! gets another entry first, they run again on the new state. Nothing of this is sent, stored or settled:
//! a preview that was wrong just disappears.
//!
//! When the log gets what was foreseen, the state that is here already becomes the state behind the entry.
//! So nothing is reduced twice, and a thousand pending performs do not run again for each one that is
//! judged.

use super::Perform;
use crate::raft::Blob;
use crate::store::{Call, Return, User};

/// The state behind the log and the pending performs. See the [module](self).
#[derive(Debug)]
pub struct Preview<S> {
    /// The state behind the log.
    log: S,
    /// The performs that have run on it, in order.
    ran: Vec<Ran<S>>,
}

#[derive(Debug)]
struct Ran<S> {
    /// What the method sees as the perform's id.
    id: u64,
    /// Differs after the perform was replaced, which keeps its id.
    ticket: u64,
    /// The action, if there is one and the reducer takes it.
    action: Option<Blob>,
    /// The state behind the perform.
    state: S,
}

impl<S: Clone + PartialEq> Preview<S> {
    /// Nothing is pending, and this is the state.
    pub fn new(log: S) -> Self {
        Self { log, ran: Vec::new() }
    }

    /// The state behind everything that has run.
    pub fn state(&self) -> &S {
        self.ran.last().map_or(&self.log, |ran| &ran.state)
    }

    /// `log` is the state behind the log, and these performs are pending. Returns those that have to run
    /// on [`Self::state`], in this order.
    #[must_use]
    pub fn update<'a>(
        &mut self,
        log: &S,
        pending: impl Iterator<Item = (u64, &'a Perform)>,
    ) -> Vec<(u64, Perform)> {
        let mut pending = pending.peekable();
        let first = pending.peek().map(|(id, _)| *id);
        let judged = self.ran.iter().take_while(|ran| Some(ran.id) != first).count();
        let before = judged.checked_sub(1).map_or(&self.log, |last| &self.ran[last].state);
        // If what was judged has led to what was foreseen, the rest need not run again.
        let keep = if before == log { judged } else { self.ran.len() };
        self.ran.drain(..keep);
        self.log = log.clone();
        let is_next = |ran: &&Ran<S>| {
            pending.next_if(|(id, it)| (*id, it.ticket) == (ran.id, ran.ticket)).is_some()
        };
        let same = self.ran.iter().take_while(is_next).count();
        self.ran.truncate(same);
        pending.map(|(id, perform)| (id, perform.clone())).collect()
    }

    /// Runs a perform. `run` gets the state that user code sees, and the call.
    pub fn run(
        &mut self,
        (id, perform): (u64, Perform),
        by: User,
        mut run: impl FnMut(&S, Call<S>) -> Return<S>,
    ) {
        let before = self.state().clone();
        let Perform { ticket, method, args, .. } = perform;
        let judged = run(&before, Call::Judge { method, args, by, id });
        let reduced = match judged {
            Return::Judged(Ok(Some(action))) => {
                let (state, proposed, from) = (before.clone(), false, None);
                let reduced =
                    run(&before, Call::Reduce { state, action: action.clone(), proposed, from });
                if let Return::State(Ok(next)) = reduced { Some((action, next)) } else { None }
            }
            _ => None,
        };
        // What fails here is for the judge to refuse.
        let (action, state) = reduced.map_or((None, before), |(action, next)| (Some(action), next));
        self.ran.push(Ran { id, ticket, action, state });
    }

    /// The state behind an action, if it has been reduced here on this state already.
    pub fn foreseen(&self, state: &S, action: &[u8]) -> Option<S> {
        let before = std::iter::once(&self.log).chain(self.ran.iter().map(|ran| &ran.state));
        let is_same = |ran: &Ran<S>| ran.action.as_ref().is_some_and(|it| it.as_slice() == action);
        let found = before.zip(&self.ran).find(|(before, ran)| is_same(ran) && *before == state);
        found.map(|(_, ran)| ran.state.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Updates a preview whose methods add a letter each, `x` excepted. Returns the state, and what has run.
    fn update(preview: &mut Preview<String>, log: &str, pending: &str) -> (String, String) {
        let performs: Vec<_> = pending
            .chars()
            .map(|letter| {
                let (method, args) = (letter.to_string(), "".into());
                let perform = Perform { ticket: 0, method, args, timeout: None, optimistic: true };
                (u64::from(letter), perform)
            })
            .collect();
        let pending = performs.iter().map(|(id, perform)| (*id, perform));
        let mut ran = String::new();
        for perform in preview.update(&log.to_string(), pending) {
            preview.run(perform, User::default(), |seen, call| match call {
                Call::Judge { method, .. } => {
                    ran += &method;
                    Return::Judged(Ok((method != "x").then(|| method.as_str().into())))
                }
                Call::Reduce { state, action, .. } => {
                    assert_eq!(*seen, state);
                    Return::State(Ok(state + &String::from_utf8_lossy(action.as_slice())))
                }
                _ => unreachable!("nothing else is needed"),
            });
        }
        (preview.state().clone(), ran)
    }

    #[test]
    fn only_what_has_changed_runs_again() {
        let mut preview = Preview::new(String::new());
        let mut check = |log, pending, state: &str, ran: &str| {
            let seen = update(&mut preview, log, pending);
            assert_eq!(seen, (state.into(), ran.into()), "{pending} on {log}");
        };
        check("1", "ab", "1ab", "ab");
        check("1", "abcx", "1abc", "cx");
        // One was given up.
        check("1", "acx", "1ac", "cx");
        // The log goes on, with the first of them or without.
        check("12", "acx", "12ac", "acx");
        check("12a", "cx", "12ac", "");
        check("12ac", "xb", "12acb", "b");
        check("12ac", "b", "12acb", "");
        check("12acd", "b", "12acdb", "b");
        assert_eq!(preview.foreseen(&"12acd".into(), b"b"), Some("12acdb".into()));
        assert_eq!(preview.foreseen(&"12acd".into(), b"c"), None);
        assert_eq!(preview.foreseen(&"12ac".into(), b"b"), None);
    }
}
