//! What a leader does: runs methods, stages the resulting actions, and proposes them as one append.

use super::judge::{Job, Task};
use super::leader::{Leader, Staged};
use super::machine::{Call, CallName, Failure, Performer, User};
use super::message::{Body, Message, Request};
use super::notice::{Doubt, Notice};
use super::release::Relation;
use super::release::needs_barrier;
use super::sessions::{Command, Session, SessionRef, Verdict, perform_id};
use super::{
    CARETAKER, MAX_STAGING, MAX_STAGING_BEHIND, OngoingCall, Step, Store, Trailer, encode,
};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::profile::Profile;
use crate::raft::{Blob, Index, Payload, Position, Refused};

impl<S: Clone + PartialEq> Store<S> {
    /// A leader's next step: judge a perform, propose what is staged, or have leadership
    /// confirmed. Performs are judged first, so that one turn makes one append and one
    /// confirmation.
    pub(super) fn lead(&mut self, order: &dyn Order) -> Step<S> {
        if !self.has_followed(order) || self.is_stopped() {
            return Step::Idle;
        }
        // A judge has nobody to compare its state with, so its next check would make it the room's.
        if order.vouches_for_senders() && self.is_suspect() && !self.is_approved(Doubt::Mismatch) {
            return Step::Idle;
        }
        self.report_unverified(order);
        if order.takes_proposals() {
            if let Some(successor) = self.leader.as_mut().and_then(|it| it.successor.take()) {
                return Step::Transfer(successor);
            }
            if self.is_fit()
                && let Some(call) = self.found(order)
            {
                return Step::Call(call);
            }
            if let step @ (Step::Call(_) | Step::Propose(_)) = self.migrate(order) {
                return step;
            }
        }
        self.grant_save(order);
        self.stage_wanted_snapshot(order);
        // A burst of performs must not delay a check.
        if order.takes_proposals() && self.is_overdue(order) {
            self.stage_checks(order);
        }
        let (may_judge, max_tail) = (self.may_judge(), self.max_tail());
        // The next judge may run another build, so nothing must follow the last snapshot.
        let is_leaving = self.rest.is_closing && order.vouches_for_senders();
        let Some(Leader { staged, .. }) = &self.leader else { return Step::Idle };
        if order.takes_proposals() {
            let limit = if self.replica.tail_len() == 0 { MAX_STAGING } else { MAX_STAGING_BEHIND };
            let is_late = staged.age(self.now) >= limit;
            while !is_late
                && !is_leaving
                && let Some(Leader { judge, staged, .. }) = &mut self.leader
                && self.replica.tail_len() + staged.len() < max_tail
                && let Some(job) =
                    if may_judge { judge.take_job(self.now) } else { judge.take_skip() }
            {
                match self.replica.tip_meta.sessions.get(job.session) {
                    Some(session) if session.has_run(job.seq) => continue,
                    None if !made(Mistake::ExpiredSessionRuns) => continue,
                    _ => {}
                }
                match &job.task {
                    Task::Refuse(_, failure) => {
                        self.add_verdict(order, &job, Verdict::Failed(failure.clone()));
                    }
                    Task::Request(Request { method: None, .. }) => {
                        self.add_verdict(order, &job, Verdict::Skipped);
                    }
                    Task::Request(Request { method: Some(method), args }) => {
                        let (by, id) = self.identify(order, &job);
                        let (method, args) = (method.clone(), args.clone());
                        let call = Call::Judge { method, args, by, id };
                        self.ongoing = OngoingCall::Judging(job);
                        return Step::Call(call);
                    }
                }
            }
            if may_judge {
                self.stage_sessions(order);
            }
            self.stage_checks(order);
            if let Some(call) = self.save_staged_check(order) {
                return Step::Call(call);
            }
            if let Some(leader) = self.leader.as_ref().filter(|it| !it.staged.is_empty()) {
                return Step::Propose(leader.staged.encoded());
            }
        }
        // Whoever reads waits for the first state of the cluster, too.
        if self.replica.meta.release.is_none() {
            return Step::Idle;
        }
        let id = self.next_confirmation;
        let judge = self.leader.as_mut().map(|leader| &mut leader.judge);
        if let Some(at_least) = judge.and_then(|judge| judge.take_confirmation(id)) {
            self.next_confirmation += 1;
            return Step::Confirm { id, at_least };
        }
        Step::Idle
    }

    /// Whether this node may judge performs while it leads: it knows the cluster's state.
    fn may_judge(&self) -> bool {
        let is_known = self.replica.meta.release.is_some() && self.relation() == Relation::Current;
        self.is_fit() && self.may_reduce() && is_known || self.judges_outdated()
    }

    /// Begins to save the first state of the cluster, if the log has none. The state of a log that
    /// an earlier build began is the one so far.
    fn found(&mut self, order: &dyn Order) -> Option<Call<S>> {
        // A state of any size has room behind a log that is committed to its end.
        let is_committed = order.commit_index() == order.log().last().index;
        let may_found = is_committed && self.config.version != CARETAKER;
        if self.replica.tip_meta.release.is_some() || !may_found {
            return None;
        }
        self.ongoing = OngoingCall::Founding;
        Some(Call::SaveFirst(self.replica.tip.clone()))
    }

    /// The first state of the cluster was saved.
    pub(super) fn first_state_saved(
        &mut self,
        order: &dyn Order,
        saved: Result<Vec<u8>, Failure>,
    ) -> Step<S> {
        match saved {
            Ok(state) if order.takes_proposals() => {
                let (version, state) = (self.config.version, state.into());
                // It is followed like any entry, so this node, too, has the state as it is loaded.
                Step::Propose(vec![encode(&Command::Found { version, state })])
            }
            Ok(_) => Step::Idle,
            Err(failure) => {
                let message = format!("the initial state cannot be saved: {}", failure.message);
                self.stop(Failure::new("CANNOT_SAVE", message));
                Step::Idle
            }
        }
    }

    /// Finds the session of a perform that was sent right behind `Open`.
    pub(super) fn resolve_session(&mut self, order: &dyn Order, session: &mut SessionRef) {
        // If both messages have arrived together, the `Open` is not staged yet.
        if order.takes_proposals() && self.may_judge() {
            self.stage_sessions(order);
        }
        if let Some(leader) = &mut self.leader {
            leader.openings.resolve(&self.replica.tip_meta.sessions, session);
        }
    }

    /// Stages the sessions to open and to close, and outcomes that need not be kept any more.
    pub(super) fn stage_sessions(&mut self, order: &dyn Order) {
        let Some(leader) = &mut self.leader else { return };
        let opened = std::mem::take(&mut leader.open_requests);
        let closed = std::mem::take(&mut leader.close_requests);
        for (nonce, id) in opened {
            let sessions = &self.replica.tip_meta.sessions;
            if self.leader.as_ref().is_some_and(|it| it.openings.is_spent(sessions, nonce)) {
                let body = Body::Close { session: SessionRef { id: 0, nonce } };
                self.outbox.push((id, Message { term: order.term(), body }));
                continue;
            }
            if order.vouches_for_senders() && sessions.with_nonce(nonce).is_none() {
                // A guest has one session, or a single one could take the place of all others.
                for session in sessions.of(id) {
                    self.stage_unreduced(order, Command::Close { session });
                }
            }
            let oldest = self.replica.tip_meta.sessions.next_to_close();
            let may_close =
                |leader: &Leader<S>| oldest.is_none_or(|id| leader.judge.may_close(id, self.now));
            if !self.leader.as_ref().is_some_and(may_close) {
                continue; // The client asks again.
            }
            let name = order.name(id);
            let session = self.next_index(order);
            let command = Command::Open { nonce, by: Performer { id, name } };
            if self.stage_unreduced(order, command)
                && let Some(leader) = &mut self.leader
            {
                leader.judge.opened(session, self.now, oldest);
                leader.openings.opened(nonce, session);
            }
        }
        for SessionRef { id, .. } in closed {
            self.stage_unreduced(order, Command::Close { session: id });
        }
        let acknowledged = self.leader.as_mut().map(|leader| leader.judge.take_acknowledged());
        for (session, ack) in acknowledged.into_iter().flatten() {
            self.stage_unreduced(order, Command::Acknowledge { session, ack });
        }
        if !self.config.serves() || self.rest.is_closing {
            self.stage_idle_acknowledgements(order);
        }
    }

    /// Stages what idle and leaving clients have said. That matters only to the next snapshot, so a
    /// server keeps it until its next check, or until it closes. A page may be gone without closing.
    pub(super) fn stage_idle_acknowledgements(&mut self, order: &dyn Order) {
        let Some(leader) = &mut self.leader else { return };
        let closed = std::mem::take(&mut leader.left).into_iter();
        let idle = leader.judge.take_idle().into_iter();
        let acknowledged = idle.map(|(session, ack)| Command::Acknowledge { session, ack });
        for command in closed.map(|it| Command::Close { session: it.id }).chain(acknowledged) {
            let index = self.next_index(order);
            if self.stage_unreduced(order, command)
                && let Some(leader) = &mut self.leader
            {
                leader.acknowledged = index;
            }
        }
    }

    /// Stages a command that does not change the state, if it has an effect and there is room for
    /// it: a command too many would make Raft refuse all that is staged. Returns whether it is
    /// staged.
    pub(super) fn stage_unreduced(&mut self, order: &dyn Order, command: Command) -> bool {
        let encoded = encode(&command);
        let size = Payload::Command(encoded.clone()).size();
        let is_staged = order.has_room(self.staged_bytes() + size)
            && self.replica.tip_meta.apply(self.next_index(order), &command);
        if is_staged {
            let state = self.replica.tip.clone();
            self.stage(Staged { command, encoded, state });
        }
        is_staged
    }

    /// The index that the next staged command will get.
    pub(super) fn next_index(&self, order: &dyn Order) -> Index {
        order.log().last().index + self.staged() as Index + 1
    }

    /// How many commands are staged.
    pub(super) fn staged(&self) -> usize {
        self.leader.as_ref().map_or(0, |leader| leader.staged.len())
    }

    fn staged_bytes(&self) -> usize {
        self.leader.as_ref().map_or(0, |leader| leader.staged.bytes)
    }

    /// A method returned: its action is reduced before it is staged, or its verdict is added.
    pub(super) fn judged(
        &mut self,
        order: &dyn Order,
        job: Job,
        result: Result<Option<Blob>, Failure>,
    ) -> Step<S> {
        let action = match result {
            Ok(Some(action)) => action,
            Ok(None) => return self.add_verdict_then_idle(order, &job, Verdict::Nothing),
            Err(failure) => {
                return self.add_verdict_then_idle(order, &job, Verdict::Failed(failure));
            }
        };
        let length = action.len();
        let may_follow = !needs_barrier(&action) || self.stage_unreduced(order, Command::Barrier);
        let state = self.replica.tip.clone();
        let call = Call::Reduce { state, action: action.clone(), proposed: true, from: None };
        let Some(command) = self.command_for(&job, action) else { return Step::Idle };
        let encoded = encode(&command);
        let size = self.staged_bytes_with(order, &job, encoded.clone());
        let name = CallName(job.method());
        let what = format_args!("{name} would store");
        let refusal = if let Err(failure) = self.config.check_size(what, length) {
            failure
        } else if !may_follow || !order.has_room(size) {
            Failure::new(
                "BUSY",
                "too many actions are waiting to be committed: await some of them first",
            )
        } else {
            self.ongoing = OngoingCall::Staging(job, command, encoded);
            return Step::Call(call);
        };
        self.add_verdict_then_idle(order, &job, Verdict::Failed(refusal))
    }

    /// While a method runs: an action of up to so many bytes is certain to be reduced next, with the
    /// provisional state. It is 0 for large arguments, whose action is not worth serializing twice.
    pub fn accepted_bytes(&self, order: &dyn Order) -> usize {
        let OngoingCall::Judging(job) = &self.ongoing else { return 0 };
        let Some(empty) = self.command_for(job, Blob::default()) else { return 0 };
        let max = self.config.action_bytes();
        // The action's length is encoded too.
        let size = self.staged_bytes_with(order, job, encode(&empty)) + max + size_of::<u64>();
        if job.is_small() && order.has_room(size) { max } else { 0 }
    }

    /// The command for a perform's action, if this node leads.
    fn command_for(&self, job: &Job, action: Blob) -> Option<Command> {
        let (session, seq, version) = (job.session, job.seq, self.config.version);
        let recorded = self.replica.tip_meta.sessions.get(session).map_or(seq, Session::next);
        let (ack, verdicts) = self.leader.as_ref()?.judge.carried(session, recorded, seq);
        Some(Command::Action { version, session, seq, ack, verdicts, action })
    }

    /// How many bytes are staged at most, once this command of a perform is.
    fn staged_bytes_with(&self, order: &dyn Order, job: &Job, encoded: Blob) -> usize {
        let trailer = Trailer::max_size(self.author(order, job).as_slice());
        self.staged_bytes() + Payload::Command(encoded).size() + trailer
    }

    pub(super) fn add_verdict_then_idle(
        &mut self,
        order: &dyn Order,
        job: &Job,
        verdict: Verdict,
    ) -> Step<S> {
        self.add_verdict(order, job, verdict);
        Step::Idle
    }

    /// Adds a verdict that was judged against the log and everything that is staged.
    pub(super) fn add_verdict(&mut self, order: &dyn Order, job: &Job, verdict: Verdict) {
        match &verdict {
            Verdict::Nothing => self.report(order, job, None),
            Verdict::Failed(failure) => self.report(order, job, Some(failure)),
            Verdict::Skipped => {}
        }
        let last = order.log().last().index;
        if let Some(Leader { judge, staged, .. }) = &mut self.leader {
            judge.add_verdict(job.session, job.seq, verdict, last + staged.len() as Index);
        }
    }

    /// Stages an action that the reducer has accepted. If the node was deposed meanwhile, nothing was
    /// proposed or sent, so nothing is lost: the client sends the perform to the next leader.
    pub(super) fn stage_action(
        &mut self,
        order: &dyn Order,
        job: &Job,
        mut staged: Staged<S>,
        is_exact: bool,
    ) {
        if self.leader.is_some() {
            let author = self.author(order, job);
            staged.encoded =
                Trailer { is_exact, author: author.as_slice() }.append_to(staged.encoded);
            let has_effect = self.replica.tip_meta.apply(self.next_index(order), &staged.command);
            debug_assert!(has_effect, "it was judged against these sessions");
            self.stage(staged);
            self.report(order, job, None);
        }
    }

    /// Who performs, and the perform's id.
    fn identify(&self, order: &dyn Order, job: &Job) -> (User, u64) {
        let sessions = &self.replica.tip_meta.sessions;
        let node = sessions.get(job.session).map(Session::by).cloned().unwrap_or_default();
        let nonce = sessions.reference(job.session).map_or(0, |reference| reference.nonce);
        (User { claims: order.claims(node.id), node }, perform_id(nonce, job.seq))
    }

    fn report(&mut self, order: &dyn Order, job: &Job, failure: Option<&Failure>) {
        if self.config.serves() {
            let (by, id) = self.identify(order, job);
            let (method, claims) = (job.method().into(), by.claims.unwrap_or_default());
            self.notices.push(Notice::Judged { method, claims, id, failure: failure.cloned() });
        }
    }

    /// See [`Trailer::author`].
    fn author(&self, order: &dyn Order, job: &Job) -> Blob {
        let session = self.replica.tip_meta.sessions.get(job.session);
        let claims = session.and_then(|it| order.claims(it.by().id));
        claims.and_then(|it| Some(Profile::read(it.text())?.id.into())).unwrap_or_default()
    }

    fn stage(&mut self, staged: Staged<S>) {
        if let Some(leader) = &mut self.leader {
            self.replica.tip = staged.state.clone();
            leader.staged.push(self.now, staged);
        }
    }

    /// Raft has answered [`Step::Propose`]. On success the staged commands are the entries from the
    /// returned index on.
    pub fn proposed(&mut self, order: &dyn Order, result: Result<Index, Refused>) {
        let Ok(first) = result else {
            debug_assert!(!order.is_leader(), "what is staged fits, and was staged in this turn");
            return self.unstage();
        };
        let staged = self.leader.as_mut().map(|leader| leader.staged.take());
        for (index, staged) in (first..).zip(staged.into_iter().flatten()) {
            let at = Position::new(index, order.term());
            let size = staged.size();
            let Staged { command, state, .. } = staged;
            self.replica.push_staged(at, command, size, state);
        }
    }

    /// Discards what is staged: this node does not lead any more. The clients send those performs
    /// again.
    pub(super) fn unstage(&mut self) {
        let staged = self.leader.as_mut().map(|leader| leader.staged.take());
        if staged.is_some_and(|staged| !staged.is_empty()) {
            self.replica.rewind();
        }
    }
}
