//! Faults that are injected at random times.

use super::*;

impl World {
    pub(super) fn inject_fault(&mut self) -> Check {
        if self.healed.is_some() {
            self.schedule(self.now + 20_000, Event::Fault);
            return self.check_recovery();
        }
        let pause = self.rng.random_range(0..self.conditions.fault_pause * 2);
        self.schedule(self.now + pause, Event::Fault);
        let open: Vec<_> = (0..self.pages.len()).filter(|page| self.pages[*page].open).collect();
        let draw = self.rng.random_range(0..40);
        if open.is_empty() || draw < 5 {
            return self.open();
        }
        // The judge is chosen more often: there, most depends on the order of events.
        let judge = open.iter().find(|page| self.judges(**page)).copied();
        let page = open[self.rng.random_range(0..open.len())];
        let page = judge.filter(|_| self.rng.random_ratio(2, 5)).unwrap_or(page);
        let relay = self.rng.random_range(0..self.relays.len());
        match draw {
            5..9 if self.conditions.crashes => {
                self.pages[page].crash_after = Some(self.rng.random_range(0..30));
            }
            9..17 if self.conditions.breaks => {
                if let Some(link) = self.pages[page].link {
                    self.break_link(link);
                }
            }
            17..20 if self.conditions.freezes => self.freeze(page),
            20..24 if self.conditions.hides => {
                let visible = !self.pages[page].visible;
                self.pages[page].visible = visible;
                note!(self, "page {page} is visible: {visible}");
                if self.pages[page].frozen == Frozen::No {
                    return self.feed(page, node::Input::Visible(visible));
                }
            }
            24..27 if self.conditions.relays_die => {
                self.relays[relay].crash_after = Some(self.rng.random_range(0..40));
            }
            27..31 if self.conditions.restores && self.plan.has_life_cycle() => {
                self.change_life()?
            }
            27..29 if self.conditions.restores => {
                if self.copies.is_empty() || self.rng.random_ratio(2, 3) {
                    self.copies.push(self.log.clone());
                } else if self.histories.len() < 4 {
                    self.restore()?;
                    self.copies.clear();
                }
            }
            29..36 if self.conditions.forges => self.forge(page),
            36..38 => return self.close(page),
            38..40 if self.conditions.mutes => {
                if let Some(link) = self.pages[page].link {
                    self.mute_link(link);
                }
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn judges(&self, page: usize) -> bool {
        let it = &self.pages[page];
        it.open && it.node.order().is_some_and(Order::is_leader)
    }

    fn freeze(&mut self, page: usize) {
        let frozen = if self.rng.random() { Frozen::Everything } else { Frozen::Timers };
        let it = &mut self.pages[page];
        if it.frozen != Frozen::No {
            return;
        }
        it.frozen = frozen;
        let (start, pause) = (it.start, self.rng.random_range(1_000..12_000_000));
        note!(self, "page {page} freezes for {pause} µs: {frozen:?}");
        self.schedule(self.now + pause, Event::Thaw { page, start });
    }

    pub(super) fn thaw(&mut self, page: usize) -> Check {
        if self.pages[page].frozen == Frozen::No {
            return Ok(());
        }
        self.pages[page].frozen = Frozen::No;
        note!(self, "page {page} thaws");
        self.tell(page, |_| "goes on".into());
        // No platform promises an order between timers and what has arrived.
        let mut stash = std::mem::take(&mut self.pages[page].stash);
        if self.rng.random() {
            stash.sort_by_key(|event| !matches!(event, Event::Timer { .. }));
        }
        stash.into_iter().try_for_each(|event| self.dispatch(event))
    }

    /// A page closes in an orderly way.
    pub(super) fn close(&mut self, page: usize) -> Check {
        let it = &mut self.pages[page];
        if it.closing || it.frozen != Frozen::No {
            return Ok(());
        }
        note!(self, "page {page} is being closed");
        it.closing = true;
        self.closed.extend(it.asked.session());
        let start = it.start;
        let at = self.now + self.rng.random_range(0..400_000);
        self.schedule(at, Event::Exit { page, start });
        self.tell(page, |_| "is being closed".into());
        let closed = store::Failure::new("CLOSED", "closed");
        self.pages[page].asked.end(&closed, closed.clone());
        if self.plan.has_current_clients() {
            self.feed(page, node::Input::Rest)?;
        }
        self.feed(page, node::Input::Close)
    }
}
