//! The end of a run: the faults stop, and the room must recover.

use super::*;

/// A room with a guest that can judge must have a judge within this time: twice as long as a keeper
/// waits for a sign of life, and what it takes to connect.
const JUDGE_WITHIN: Micros = 11_000_000;
/// The same if guests need tokens, since one that was asked for before the faults stopped takes longer;
/// and if lines have fallen silent, since a keeper may appoint several guests that are gone without a word.
const LATE_JUDGE_WITHIN: Micros = 27_000_000;
/// Everything must settle within this time.
const SETTLED_WITHIN: Micros = 60_000_000;

impl World {
    /// The faults stop.
    pub(super) fn heal(&mut self) -> Check {
        note!(self, "the faults stop");
        self.healed = Some(self.now);
        self.create_room();
        for relay in 0..self.relays.len() {
            self.relays[relay].crash_after = None;
            if relay > 0 || self.relays[relay].incarnation != self.incarnation() {
                self.die(relay, "ends with the faults");
            }
            self.schedule(self.now + 1, Event::Restart { relay });
        }
        // A guest only notices that it misses something when it gets the next record, and there may
        // be none: perhaps no other guest can judge.
        for link in 0..self.links.len() {
            if self.links[link].misses {
                self.break_link(link);
            }
        }
        for page in 0..self.pages.len() {
            (self.pages[page].crash_after, self.pages[page].offline) = (None, false);
            if self.pages[page].closing {
                self.kill(page, "closes");
            } else if self.pages[page].open {
                self.thaw(page)?;
                let start = self.pages[page].start;
                self.schedule(self.now + 1, Event::Online { page, start });
            }
        }
        // Those who are there must be able to go on alone, if one of them can judge.
        let judges = |page: &Page| {
            let is_newest = page.machine.version == self.release;
            page.open && is_newest && page.machine.fails_on.is_none()
        };
        if !self.plan.has_rest() && self.pages.iter().any(judges) && self.rng.random() {
            return Ok(());
        }
        if self.pages.iter().filter(|page| page.open).count() == MAX_PAGES {
            self.kill(0, "makes way");
        }
        self.open()
    }

    /// Checks, again and again after the faults have stopped, what must have happened by now.
    pub(super) fn check_recovery(&mut self) -> Check {
        if self.done {
            return Ok(());
        }
        let healed = self.healed.expect("the faults have stopped");
        // A guest whose state is wrong for good applies nothing any more.
        let goes_on = |page: &usize| {
            let page = &self.pages[*page];
            page.open && !page.node.store().is_stopped()
        };
        let open: Vec<_> = (0..self.pages.len()).filter(goes_on).collect();
        if !std::mem::replace(&mut self.probed, true) {
            for page in open {
                let performs = vec![self.perform(page, Method::Swap)];
                self.ask_to_perform(page, performs)?;
            }
            return Ok(());
        }
        if self.is_watching_judge() {
            self.done = self.watch_judge(&open)?;
            return Ok(());
        }
        let waiting = open.iter().find(|page| self.pages[**page].asked.waiting() > 0);
        let is_judged = open.iter().any(|page| self.judges(*page));
        let is_late = self.conditions.tokens || self.conditions.mutes;
        let within = if is_late { LATE_JUDGE_WITHIN } else { JUDGE_WITHIN };
        if !is_judged && self.now > healed + within {
            return Err("nobody judges long after the faults stopped".into());
        }
        let end = self.log.end();
        let has_all = |page: &usize| {
            let node = &self.pages[*page].node;
            node.order().is_some_and(|order| {
                let last = order.log().last();
                Position::new(last.index, last.term) == end && order.commit_index() == end.index
            }) && node.store().applied() == end.index
                && node.store().is_fit()
        };
        let behind = open.iter().find(|page| !has_all(page));
        let is_shown = open.iter().any(|page| self.pages[*page].has_state());
        if is_judged && is_shown && waiting.is_none() && behind.is_none() {
            self.done = self.watch_judge(&open)?;
            return self.check_end(&open);
        }
        if self.now > healed + SETTLED_WITHIN {
            return Err(match (waiting, behind) {
                (Some(page), _) => format!("a perform or read of page {page} never settles"),
                (_, Some(page)) => format!("page {page} never has everything"),
                _ if is_judged => "no page has a state that it can show".into(),
                _ => "nobody judges any more".into(),
            });
        }
        Ok(())
    }

    /// Checks that all guests have the same state, and that nothing is left unsettled.
    fn check_end(&self, open: &[usize]) -> Check {
        let pages = open.iter().map(|page| &self.pages[*page]).filter(|page| page.has_state());
        let states = pages.map(|page| page.node.store());
        let states = states.flat_map(|it| [it.committed().hash(), it.provisional().hash()]);
        if states.collect::<BTreeSet<u64>>().len() != 1 {
            return Err("the guests end in different states".into());
        }
        let newest = self.histories.last().expect("there is one");
        for (op, record) in (1..).zip(newest.ops()) {
            let page = &self.pages[record.process];
            let is_mine = page.open && page.client == record.client && page.queue.has(op);
            if record.answered.is_none() && is_mine {
                return Err(format!("op {op} of page {} was never settled", record.process));
            }
        }
        Ok(())
    }
}
