//! A room's life cycle, from the seed [`Plan::LIFE_CYCLE`] on: it is replaced, deleted and created again,
//! and a slow judge gives way.

use conflux::room::service::Life;

use super::*;

/// What a slow connection adds in each direction, in µs.
const SLOWNESS: Micros = 300_000;
/// How long the choice of the judge is watched after everything has settled.
const WATCH: Micros = 60_000_000;

/// What makes a page slow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Slowness {
    #[default]
    None,
    /// Every other page has a bad connection.
    Connection,
    /// Judging does, so no choice helps.
    Judging,
}

#[derive(Debug, Default)]
pub(super) struct LifeCycle {
    pub(super) life: Life,
    slowness: Slowness,
    /// The first incarnation after the latest deletion.
    born: usize,
    /// The highest index that a mirror may have.
    mirrored: Index,
    /// When everything had settled, and how many epochs there were then.
    settled: Option<(Micros, u64)>,
}

impl LifeCycle {
    pub(super) fn new(seed: u64) -> Self {
        let all = [Slowness::None, Slowness::None, Slowness::Connection, Slowness::Judging];
        Self { slowness: all[(seed / 2 % 4) as usize], ..Self::default() }
    }
}

impl World {
    /// An operator replaces the room with an earlier export, deletes it, or creates it again.
    pub(super) fn change_life(&mut self) -> Check {
        let (life, end) = (self.cycle.life, self.log.end());
        if life.is_deleted {
            self.create_room();
            return Ok(());
        }
        if end.index == 0 || self.histories.len() >= 4 {
            return Ok(());
        }
        match self.rng.random_range(0..4) {
            0 => {
                note!(self, "the room is deleted");
                self.put_log(MemoryLog { start: Life::TOMBSTONE, ..MemoryLog::default() }, 0)?;
                (self.cycle.life, self.cycle.born) = (life.delete(end), self.incarnation());
                self.copies.clear();
            }
            1 if !self.copies.is_empty() => {
                let mut copy = self.copies.swap_remove(0);
                let first = copy.records.first().map_or(copy.start.epoch, |it| it.end.epoch);
                let first = if copy.start.index > 0 { copy.start.epoch } else { first };
                self.cycle.life = life.reset(end);
                let shift = self.cycle.life.shift(first);
                note!(self, "the room is replaced, and its epochs move by {shift}");
                copy.records.iter_mut().for_each(|stored| stored.record.epoch += shift);
                let ends = copy.records.iter_mut().map(|stored| &mut stored.end);
                let all = ends.chain(copy.snapshots.iter_mut().map(|it| &mut it.at));
                all.chain([&mut copy.start])
                    .filter(|at| at.index > 0)
                    .for_each(|at| at.epoch += shift);
                self.put_log(copy, shift)?;
                self.copies.clear();
            }
            _ => self.copies.push(self.log.clone()),
        }
        Ok(())
    }

    pub(super) fn create_room(&mut self) {
        if std::mem::take(&mut self.cycle.life.is_deleted) {
            self.log = MemoryLog::default();
            (0..self.relays.len()).for_each(|relay| self.die(relay, "opens the new room"));
        }
    }

    /// The relay has told a page that its room was deleted.
    pub(super) fn refuse(&mut self, link: usize) {
        let (page, start) = self.links[link].page;
        self.close_link(link, Side::Relay);
        if self.is_open(page, start) {
            self.kill(page, "stops, because its room was deleted");
            (self.pages[page].disk, self.pages[page].queue) = Default::default();
            self.schedule(self.now + 1, Event::Open);
        }
    }

    /// A page with a copy of a deleted room must not enter the next one.
    pub(super) fn check_welcome(&self, page: usize, incarnation: usize) -> Check {
        let it = &self.pages[page];
        let has_copy = it.node.order().is_some_and(|order| order.commit_index() > 0);
        if has_copy && it.incarnation < self.cycle.born && incarnation >= self.cycle.born {
            return Err(format!("page {page} brings the work of a deleted room into a new one"));
        }
        Ok(())
    }

    /// Nothing is appended to a deleted room, and a mirror's index only increases.
    pub(super) fn check_append(&mut self) -> Check {
        let LifeCycle { life, mirrored, .. } = &mut self.cycle;
        let index = life.offset + self.log.end().index;
        if life.is_deleted {
            return Err("a deleted room takes a record".into());
        }
        if self.plan.has_life_cycle() && std::mem::replace(mirrored, index) >= index {
            return Err(format!("a mirror's index goes back to {index}"));
        }
        Ok(())
    }

    /// What a page's connection adds to a message's time.
    pub(super) fn slowness(&self, page: usize) -> Micros {
        let is_slow = match self.cycle.slowness {
            _ if self.healed.is_some() && self.cycle.settled.is_none() => false,
            Slowness::None => false,
            Slowness::Connection => page.is_multiple_of(2),
            Slowness::Judging => self.judges(page),
        };
        if is_slow { SLOWNESS } else { 0 }
    }

    /// Watches the choice of the judge once everything has settled. Returns whether that is over.
    pub(super) fn watch_judge(&mut self, open: &[usize]) -> Result<bool, String> {
        // In a room that rests, a faster guest may not be allowed to judge.
        if self.cycle.slowness == Slowness::None || self.plan.has_rest() {
            return Ok(true);
        }
        let (since, epochs) = *self.cycle.settled.get_or_insert((self.now, self.stats.epochs));
        if self.stats.epochs - epochs > open.len() as u64 {
            return Err("the guests take turns as the judge".into());
        }
        let Some(judge) = open.iter().find(|page| self.judges(**page)) else { return Ok(false) };
        let fitness = |page: &usize| (self.pages[*page].visible, self.pages[*page].machine.version);
        let is_better = |page: &usize| self.slowness(*page) == 0 && fitness(page) == fitness(judge);
        let is_over = self.now >= since + WATCH;
        // Only where no earlier fault has made a fast page look slow.
        let is_calm = !self.conditions.freezes && !self.conditions.divergence;
        let is_stuck = self.slowness(*judge) > 0 && open.iter().any(is_better);
        if is_over && is_calm && is_stuck && self.cycle.slowness == Slowness::Connection {
            return Err(format!("page {judge} stays the judge, although another is much faster"));
        }
        Ok(is_over)
    }

    pub(super) fn is_watching_judge(&self) -> bool {
        self.cycle.settled.is_some()
    }
}
