//! Performs that may hang the leader, because their method never returns.
//!
//! When a leader is lost and has said nothing since it was sent the first perform without an outcome, that
//! perform is suspect. From then on a leader is first asked whether it is there, and then gets that perform
//! alone: so neither another perform nor a dead line is taken for it. It must not hang one leader after the
//! other, so it is given up in the end. But before that, the leaders have time to say that they were only
//! busy.
//!
//! After the first loss, large arguments are sent one chunk at a time. A leader that is lost before
//! the last chunk cannot have run the method, so a slow upload does not count.

use crate::raft::{NodeId, Term, Time};
use crate::store::Seq;

/// A perform is given up when so many leaders have fallen silent over it.
const MAX_SILENT: usize = 3;
/// The same for leaders that have answered in the end: the method may take longer than a leader may be away.
const MAX_LOST: usize = 8;
/// For how long the silent ones may still answer, as a multiple of the time in which a leader answers.
const GRACE: Time = 64;

/// The evidence that the first perform without an outcome hangs its leader.
#[derive(Debug, Default)]
pub(super) struct Suspicion {
    /// This leader takes performs: it has said so.
    pub(super) is_ready: bool,
    /// That perform, and since when this leader has had it.
    asked: (Seq, Time),
    /// This leader is done with it, and was not sent it again.
    is_done: bool,
    /// The perform over which leaders were lost, and how many.
    suspect: (Seq, usize),
    /// Those of them that have said nothing since.
    silent: Vec<(NodeId, Term)>,
    /// The last one that was lost, and when. If it comes back in its term, it was only out of reach.
    last: (NodeId, Term),
    lost: Time,
}

impl Suspicion {
    /// The leader was sent the first perform without an outcome. `again`: it was repeated just now.
    pub(super) fn note_asked(&mut self, now: Time, seq: Seq, again: bool) {
        if self.asked.0 != seq || (again && self.is_done) {
            (self.asked, self.is_done) = ((seq, now), false);
        }
    }

    /// The leader does not run the perform's method: it has stepped down, or has the perform in its log.
    pub(super) fn note_done(&mut self) {
        self.is_done = true;
    }

    /// A leader has answered, perhaps after it was lost: it was busy, not hung.
    pub(super) fn note_answer(&mut self, leader: (NodeId, Term)) {
        self.silent.retain(|silent| *silent != leader);
    }

    /// Whatever happens to the leader now, it is not the perform's fault.
    pub(super) fn excuse(&mut self) {
        self.asked = (0, 0);
    }

    /// The leader is lost, and takes `patience` to answer at most.
    ///
    /// A leader that was lost at once had no time to answer. A node that stood still finds many of them: it
    /// goes through the messages of all the leaders that there were meanwhile.
    pub(super) fn lose(
        &mut self,
        now: Time,
        leader: (NodeId, Term),
        seq: Seq,
        has_answered: bool,
        patience: Time,
    ) {
        self.is_ready = false;
        if self.suspect.0 != seq || has_answered {
            (self.suspect, self.silent, self.last) = ((seq, 0), Vec::new(), (0, 0));
        }
        let had_time = self.asked.0 == seq && now >= self.asked.1 + patience;
        // It may have been lost before, and come back.
        if had_time && !has_answered && !self.is_done && !self.silent.contains(&leader) {
            self.suspect.1 += usize::from(std::mem::replace(&mut self.last, leader) != leader);
            self.silent.push(leader);
            self.lost = now;
        }
    }

    /// Whether a leader was lost over this perform.
    pub(super) fn has_lost_leader(&self, seq: Seq) -> bool {
        self.suspect.0 == seq && self.suspect.1 > 0
    }

    /// How many performs may be in flight now, if the first one without an outcome is suspect.
    pub(super) fn window(&self, seq: Seq) -> Option<u64> {
        let is_suspect = self.suspect.0 == seq && !self.silent.is_empty();
        is_suspect.then(|| u64::from(self.is_ready && self.silent.len() < MAX_SILENT))
    }

    /// How many leaders were lost over this perform, if it is to be given up. A leader takes `patience` to
    /// answer at most.
    pub(super) fn verdict(&self, now: Time, seq: Seq, patience: Time) -> Option<usize> {
        let (suspect, lost) = self.suspect;
        let stay_silent = self.silent.len() >= MAX_SILENT && now >= self.lost + GRACE * patience;
        (suspect == seq && (stay_silent || lost >= MAX_LOST)).then_some(lost)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATIENCE: Time = 50;
    const LONGEST: Time = GRACE * PATIENCE;

    /// Leaders that get perform 7, each for `time` ms before it is lost. `answers` says whether the one
    /// before answers after that. Returns how many were lost over the perform once it is given up.
    fn given_up(terms: &[Term], time: Time, answers: bool) -> Option<usize> {
        let mut suspicion = Suspicion::default();
        let mut now = 0;
        for term in terms {
            suspicion.excuse();
            suspicion.note_asked(now, 7, true);
            now += time;
            suspicion.lose(now, (2, *term), 7, false, PATIENCE);
            if answers {
                suspicion.note_answer((2, *term));
            }
        }
        suspicion.verdict(now + LONGEST, 7, PATIENCE)
    }

    #[test]
    fn only_leaders_that_had_time_to_answer_count_as_silent() {
        assert_eq!(given_up(&[1, 2, 3], PATIENCE - 1, false), None);
        assert_eq!(given_up(&[1, 2], PATIENCE, false), None);
        assert_eq!(given_up(&[1, 2, 3], PATIENCE, false), Some(3));
    }

    #[test]
    fn a_leader_that_is_lost_again_and_again_and_comes_back_counts_once() {
        assert_eq!(given_up(&[1, 1, 2, 2], PATIENCE, false), None);
        assert_eq!(given_up(&[1, 1, 2, 2, 3], PATIENCE, false), Some(3));
        assert_eq!(given_up(&[1; 20], PATIENCE, true), None);
    }

    #[test]
    fn a_leader_counts_anew_for_the_next_perform() {
        let mut suspicion = Suspicion::default();
        for (seq, term) in [(6, 1), (7, 1), (7, 2), (7, 3)] {
            suspicion.note_asked(0, seq, true);
            suspicion.lose(PATIENCE, (2, term), seq, false, PATIENCE);
        }
        assert_eq!(suspicion.verdict(PATIENCE + LONGEST, 7, PATIENCE), Some(3));
    }

    #[test]
    fn a_method_that_takes_too_long_for_each_leader_is_given_up_although_they_answer_in_the_end() {
        assert_eq!(given_up(&[1, 2, 3, 4, 5, 6, 7], PATIENCE, true), None);
        assert_eq!(given_up(&[1, 2, 3, 4, 5, 6, 7, 8], PATIENCE, true), Some(8));
    }

    #[test]
    fn silent_leaders_have_time_to_answer_before_the_perform_is_given_up() {
        let mut suspicion = Suspicion::default();
        for term in 1..=3 {
            suspicion.excuse();
            suspicion.note_asked(0, 7, true);
            suspicion.lose(100, (2, term), 7, false, PATIENCE);
        }
        let verdicts = |suspicion: &Suspicion| {
            [99, 100].map(|now| suspicion.verdict(now + LONGEST, 7, PATIENCE))
        };
        assert_eq!(verdicts(&suspicion), [None, Some(3)]);
        suspicion.is_ready = true;
        assert_eq!(
            [7, 8].map(|seq| suspicion.window(seq)),
            [Some(0), None],
            "no other leader gets it"
        );
        suspicion.note_answer((2, 9));
        assert_eq!(verdicts(&suspicion), [None, Some(3)], "it is not one of them");
        suspicion.note_answer((2, 1));
        assert_eq!((verdicts(&suspicion), suspicion.window(7)), ([None; 2], Some(1)));
        suspicion.note_answer((2, 2));
        suspicion.note_answer((2, 3));
        assert_eq!(suspicion.window(7), None);
    }

    #[test]
    fn a_suspect_perform_is_sent_alone_and_only_to_a_leader_that_has_shown_that_it_is_there() {
        let mut suspicion = Suspicion { is_ready: true, ..Suspicion::default() };
        suspicion.note_asked(0, 7, true);
        suspicion.lose(PATIENCE, (2, 1), 7, false, PATIENCE);
        assert_eq!(suspicion.window(7), Some(0));
        suspicion.is_ready = true;
        assert_eq!([7, 8].map(|seq| suspicion.window(seq)), [Some(1), None]);
    }
}
