//! Optimistic performs: what the user's pending performs will probably lead to, shown before anybody has
//! judged them.
//!
//! Their methods run here, on the state after the log, and each action is reduced on top. When the log
//! gets another entry first, they run again on the new state. Nothing of this is sent, stored or settled:
//! a preview that was wrong just disappears.
//!
//! When the log gets what was foreseen, the state that is here already becomes the state behind the entry,
//! and the remaining performs do not run again. A long queue keeps only its oldest and newest states,
//! because each may be a copy of a large list or map. The other actions are reduced a second time instead.

use std::collections::VecDeque;

use super::Perform;
use super::performs::Performs;
use crate::raft::Blob;
use crate::store::{Call, Return, Seq, User, perform_id};

/// The optimistic performs of a client that nobody has judged yet, by session. The last session is
/// the client's own.
#[derive(Clone, Debug)]
pub struct Unjudged<'a>(pub(super) Vec<Part<'a>>);

/// The performs of one session, of which those from `first` on are unjudged.
#[derive(Clone, Copy, Debug)]
pub(super) struct Part<'a> {
    pub(super) performs: &'a Performs,
    pub(super) nonce: u64,
    pub(super) first: Seq,
}

impl<'a> Part<'a> {
    /// Those from this number on, in order, each with its session's nonce and its number.
    fn from(self, seq: Seq) -> impl Iterator<Item = ((u64, Seq), &'a Perform)> {
        let all = self.performs.to_run(seq.max(self.first)).filter(|(_, it)| it.optimistic);
        all.map(move |(seq, perform)| ((self.nonce, seq), perform))
    }
}

impl<'a> Unjudged<'a> {
    /// All of them, in the order in which they will be sent.
    fn all(&self) -> impl Iterator<Item = ((u64, Seq), &'a Perform)> {
        self.0.iter().flat_map(|part| part.from(0))
    }
}

/// The state after the log and the pending performs. See the [module](self).
#[derive(Debug)]
pub struct Preview<S> {
    /// The state after the log.
    log: S,
    /// The performs that have run on it, in order.
    ran: VecDeque<Ran<S>>,
    /// Each session's nonce, first unjudged perform and [`Performs::edits`] at the last update. While
    /// they are the same, performs have only been added, so a burst does not compare all earlier ones
    /// for each.
    revision: Vec<(u64, Seq, u64)>,
    /// The first perform of the own session that the last update has not seen.
    next: Seq,
}

#[derive(Debug)]
struct Ran<S> {
    /// The perform's nonce and number.
    identity: (u64, Seq),
    /// Differs after the perform was replaced, which keeps its number.
    ticket: u64,
    /// The action, if there is one and the reducer takes it.
    action: Option<Blob>,
    /// The state behind the perform, unless it was dropped. The newest perform always has it.
    state: Option<S>,
}

impl<S: Clone + PartialEq> Preview<S> {
    /// Nothing is pending, and this is the state.
    pub fn new(log: S) -> Self {
        Self { log, ran: VecDeque::new(), revision: Vec::new(), next: 0 }
    }

    /// Whether no result is kept, so that nothing is [`Self::foreseen`].
    pub fn is_empty(&self) -> bool {
        self.ran.is_empty()
    }

    /// How many performs have run, and are still pending.
    pub fn kept(&self) -> usize {
        self.ran.len()
    }

    /// The state behind everything that has run.
    pub fn state(&self) -> &S {
        self.ran.back().and_then(|ran| ran.state.as_ref()).unwrap_or(&self.log)
    }

    /// The predicted actions in order, each with its perform's nonce and number.
    pub fn actions(&self) -> impl Iterator<Item = ((u64, Seq), &Blob)> {
        self.ran.iter().filter_map(|ran| Some((ran.identity, ran.action.as_ref()?)))
    }

    /// `log` is the state after the log, and these performs are pending. Returns those that have to run
    /// on [`Self::state`], in this order, each with its nonce and number.
    #[must_use]
    pub fn update(&mut self, log: &S, pending: &Unjudged<'_>) -> Vec<((u64, Seq), Perform)> {
        let Some(own) = pending.0.last() else { return Vec::new() };
        let next = std::mem::replace(&mut self.next, own.performs.next());
        let revision = pending.0.iter().map(|part| (part.nonce, part.first, part.performs.edits));
        let cloned = |(identity, perform): (_, &Perform)| (identity, perform.clone());
        if self.log == *log && self.revision.iter().copied().eq(revision.clone()) {
            return own.from(next).map(cloned).collect();
        }
        self.revision.clear();
        self.revision.extend(revision);
        self.keep_valid(log, pending);
        pending.all().skip(self.ran.len()).map(cloned).collect()
    }

    /// Drops the results of performs that were judged, or that have to run again.
    fn keep_valid(&mut self, log: &S, pending: &Unjudged<'_>) {
        let mut pending = pending.all().peekable();
        let first = pending.peek().map(|(identity, _)| *identity);
        // An action that the log has got is gone already ([`Self::advance`]), so this one was rejected.
        let mut is_valid = std::mem::replace(&mut self.log, log.clone()) == *log;
        while let Some(ran) =
            self.ran.front().filter(|ran| !is_valid || Some(ran.identity) != first)
        {
            is_valid &= ran.action.is_none();
            self.ran.pop_front();
        }
        let is_next = |ran: &&Ran<S>| {
            pending.next().is_some_and(|(id, it)| (id, it.ticket) == (ran.identity, ran.ticket))
        };
        let same = self.ran.iter().take_while(is_next).count();
        while self.ran.len() > same || self.ran.back().is_some_and(|ran| ran.state.is_none()) {
            self.ran.pop_back();
        }
    }

    /// Runs a perform. `run` gets the state that user code sees, and the call.
    pub fn run(
        &mut self,
        (identity, perform): ((u64, Seq), Perform),
        by: User,
        mut run: impl FnMut(&S, Call<S>) -> Return<S>,
    ) {
        let before = self.state().clone();
        let Perform { ticket, method, args, .. } = perform;
        let id = perform_id(identity.0, identity.1);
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
        self.ran.push_back(Ran { identity, ticket, action, state: Some(state) });
    }

    /// Call this after each [`Self::run`] to keep only so many of the oldest and of the newest states.
    pub fn limit_states(&mut self, oldest: usize, newest: usize) {
        if let Some(at) = self.ran.len().checked_sub(newest + 1).filter(|at| *at >= oldest) {
            self.ran[at].state = None;
        }
    }

    /// The position of the perform with the next action, if that is this one on this state.
    fn position(&self, state: &S, action: &[u8]) -> Option<usize> {
        let at = self.ran.iter().position(|ran| ran.action.is_some())?;
        (self.ran[at].action.as_ref()?.as_slice() == action && self.log == *state).then_some(at)
    }

    /// The state behind an action, if it has been reduced here on this state already and was kept.
    pub fn foreseen(&self, state: &S, action: &[u8]) -> Option<S> {
        self.ran[self.position(state, action)?].state.clone()
    }

    /// The log has reduced an action from `state` to `next`. If that was foreseen, later results stay valid.
    pub fn advance(&mut self, state: &S, action: &[u8], next: &S) {
        let Some(at) = self.position(state, action) else { return };
        for _ in 0..=at {
            self.ran.pop_front();
        }
        // Another node may have performed the same action, so the next update compares the performs.
        self.log = next.clone();
        self.revision.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One perform for each letter, whose ticket it is.
    fn push(performs: &mut Performs, letters: &str) {
        for letter in letters.chars() {
            let (ticket, method, args) = (letter.into(), letter.to_string(), "".into());
            performs.push(0, Perform { ticket, method, args, timeout: None, optimistic: true }, 0);
        }
    }

    /// Updates a preview whose methods add a letter each, `x` excepted. Returns the state, and what has run.
    fn update(preview: &mut Preview<String>, log: &str, pending: Unjudged<'_>) -> (String, String) {
        let mut ran = String::new();
        for perform in preview.update(&log.to_string(), &pending) {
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
            preview.limit_states(1, 3);
        }
        (preview.state().clone(), ran)
    }

    /// Adds each letter to the log. Returns those whose state was not foreseen.
    fn append(preview: &mut Preview<String>, letters: &str) -> String {
        let mut reduced = String::new();
        for action in letters.chars().map(String::from) {
            let (state, next) = (preview.log.clone(), preview.log.clone() + &action);
            match preview.foreseen(&state, action.as_bytes()) {
                Some(foreseen) => assert_eq!(foreseen, next),
                None => reduced += &action,
            }
            preview.advance(&state, action.as_bytes(), &next);
        }
        reduced
    }

    #[track_caller]
    fn check(
        preview: &mut Preview<String>,
        performs: &Performs,
        (nonce, first): (u64, Seq),
        log: &str,
        (state, ran): (&str, &str),
    ) {
        let seen = update(preview, log, Unjudged(vec![Part { performs, nonce, first }]));
        assert_eq!(seen, (state.into(), ran.into()));
    }

    #[test]
    fn only_what_has_changed_runs_again() {
        let (preview, performs) = (&mut Preview::new(String::new()), &mut Performs::new());
        push(performs, "ab");
        check(preview, performs, (7, 1), "1", ("1ab", "ab"));
        push(performs, "cx");
        check(preview, performs, (7, 1), "1", ("1abc", "cx"));
        check(preview, performs, (7, 1), "1", ("1abc", ""));
        // One was given up.
        performs.amend('c'.into(), None);
        check(preview, performs, (7, 1), "1", ("1ab", "x"));
        // The log goes on, with the first of them or without.
        check(preview, performs, (7, 1), "12", ("12ab", "abx"));
        assert_eq!(append(preview, "a"), "");
        check(preview, performs, (7, 2), "12a", ("12ab", ""));
        push(performs, "e");
        assert_eq!(append(preview, "b"), "");
        check(preview, performs, (7, 3), "12ab", ("12abe", "e"));
        // The newest one was replaced.
        performs.pop();
        push(performs, "f");
        check(preview, performs, (7, 3), "12ab", ("12abf", "f"));
        check(preview, performs, (7, 5), "12ab", ("12abf", ""));
        check(preview, performs, (7, 5), "12abd", ("12abdf", "f"));
        // In another session, methods see other ids.
        check(preview, performs, (8, 5), "12abd", ("12abdf", "f"));
        assert_eq!(preview.foreseen(&"12abd".into(), b"f"), Some("12abdf".into()));
        assert_eq!(preview.foreseen(&"12abd".into(), b"c"), None);
        assert_eq!(preview.foreseen(&"12ab".into(), b"f"), None);
    }

    #[test]
    fn a_long_queue_keeps_only_its_oldest_and_newest_states() {
        let (preview, performs) = (&mut Preview::new(String::new()), &mut Performs::new());
        push(performs, "abxcdefg");
        check(preview, performs, (7, 1), "1", ("1abcdefg", "abxcdefg"));
        assert_eq!(append(preview, "ab"), "b");
        check(preview, performs, (7, 4), "1ab", ("1abcdefg", ""));
        // Without the state before a withdrawn perform, the earlier ones run again too.
        performs.amend('e'.into(), None);
        check(preview, performs, (7, 4), "1ab", ("1abcdfg", "cdfg"));
        assert_eq!(append(preview, "cdfg"), "");
        check(preview, performs, (7, 9), "1abcdfg", ("1abcdfg", ""));
    }

    #[test]
    fn a_rejection_or_an_equal_remote_action_makes_the_rest_run_again() {
        let (preview, performs) = (&mut Preview::new(String::new()), &mut Performs::new());
        push(performs, "abc");
        check(preview, performs, (7, 1), "1", ("1abc", "abc"));
        check(preview, performs, (7, 2), "1", ("1bc", "bc"));
        assert_eq!(append(preview, "b"), "");
        check(preview, performs, (7, 2), "1b", ("1bbc", "bc"));
    }
}
