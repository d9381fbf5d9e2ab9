//! A room in which nothing happens by itself, and what somebody can do in it: for the lab.

use super::*;
use crate::watch::{Click, FAULTS_GO_ON, Glance, View, words};

impl World {
    /// A room with a relay and so many pages, all of them closed.
    pub(crate) fn by_hand(seed: u64, pages: usize) -> Self {
        let rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let mut world = Self::empty(rng, Plan::new(seed), Conditions::calm());
        (world.by_hand, world.told) = (true, Some(Vec::new()));
        world.add_places(pages.min(MAX_PAGES));
        world
    }

    /// There are at least so many places for pages.
    fn add_places(&mut self, places: usize) {
        while self.pages.len() < places {
            let mut new = self.new_page(self.pages.len());
            (new.open, new.start) = (false, 0);
            self.pages.push(new);
            self.users.pop();
        }
    }

    /// Tells of a frame that one side of a connection has received.
    pub(super) fn tell_frame(&mut self, link: usize, side: Side, frame: &Frame) {
        let (_, to) = self.ends(link, side);
        self.tell(to, |world| {
            let ((from, _), says) = (world.names(link, side, frame), world.frame_view(frame).says);
            format!("← {from}: {says}")
        });
    }

    /// A page loses its network, or has one again.
    fn set_offline(&mut self, page: usize, offline: bool) -> Check {
        if std::mem::replace(&mut self.pages[page].offline, offline) == offline {
            return Ok(());
        }
        self.tell(page, |_| {
            if offline { "loses its network" } else { "has a network again" }.into()
        });
        if !offline {
            return self.online(page);
        }
        if let Some(link) = self.pages[page].link {
            self.break_link(link);
        }
        Ok(())
    }

    /// The user of a page asks for something.
    fn request(&mut self, page: usize, asked: Asked, key: u8, expected: u32) -> Check {
        let it = &self.pages[page];
        if !it.open || it.closing || it.frozen != Frozen::No {
            self.tell(page, |_| words::SILENT.into());
            return Ok(());
        }
        let op = Op::new(asked, page, (it.client, it.machine.version), key, expected);
        let ids = self.histories.iter_mut().map(|history| history.call(op.clone()));
        let id = ids.last().unwrap_or_default();
        self.stats.ops += 1;
        self.tell(page, |world| words::asked(id, world.histories[0].op(id)));
        let perform = op.by_hand(id);
        self.ask_client(page, |client, now| match perform {
            Some(perform) => client.perform(now, perform),
            None => client.read(u64::from(id)),
        })
    }
}

impl Watched for World {
    watched_accessors!();

    fn do_click(&mut self, click: Click) -> Check {
        if !self.by_hand && self.healed.take().is_some() {
            // The faults go on for a while. Then everything must recover once more.
            self.probed = false;
            self.plan.steps = self.stats.events + FAULTS_GO_ON;
        }
        let ring = self.ring();
        let is_open = |page: usize| self.pages.get(page).is_some_and(|page| page.open);
        let is_relay = |place: usize| (ring..ring + self.relays.len()).contains(&place);
        if let Some((page, asked, key, expected)) =
            click.request().filter(|(page, ..)| *page < self.pages.len())
        {
            return self.request(page, asked, key, expected);
        }
        match click {
            Click::Kill(place) if is_relay(place) => self.die(place - ring, "is killed"),
            Click::Restart(place) if is_relay(place) => self.start_relay(place - ring),
            Click::Kill(page) if is_open(page) => self.kill(page, "is killed"),
            Click::Close(page) if is_open(page) && self.pages[page].frozen == Frozen::No => {
                return self.close(page);
            }
            Click::Close(page) if is_open(page) => self.kill(page, "is closed while it is frozen"),
            Click::Restart(page) if page < ring && !is_open(page) => {
                self.add_places(page + 1);
                let new = self.new_page(page);
                self.replace_page(page, new);
                return self.start_page(page);
            }
            Click::Freeze(page) if is_open(page) => {
                self.pages[page].frozen = Frozen::Everything;
                self.tell(page, |_| "freezes".into());
            }
            Click::Thaw(page) if is_open(page) && self.pages[page].frozen != Frozen::No => {
                self.thaw(page)?;
                if self.pages[page].open {
                    return self.feed(page, node::Input::Visible(self.pages[page].visible));
                }
            }
            Click::Hide(page) | Click::Show(page) if is_open(page) => {
                let visible = matches!(click, Click::Show(_));
                self.pages[page].visible = visible;
                self.tell(page, |_| if visible { "is shown" } else { "is hidden" }.into());
                if self.pages[page].frozen == Frozen::No {
                    return self.feed(page, node::Input::Visible(visible));
                }
            }
            Click::Cut(one, other) | Click::Mend(one, other) => {
                let page = one.min(other);
                if is_open(page) && is_relay(one.max(other)) {
                    return self.set_offline(page, matches!(click, Click::Cut(..)));
                }
            }
            Click::Heal => {
                return (0..self.pages.len()).try_for_each(|page| self.set_offline(page, false));
            }
            _ => {}
        }
        Ok(())
    }

    fn histories(&self) -> &[History] {
        &self.histories
    }

    fn label(&self, place: usize) -> String {
        match self.pages.get(place) {
            Some(page) if page.start > 0 => self.named(page.user.id),
            _ if place < self.ring() => "+".into(),
            _ if self.relays.len() > 1 => format!("relay {}", place - self.ring() + 1),
            _ => "relay".into(),
        }
    }

    fn nodes(&self) -> usize {
        self.ring() + self.relays.len()
    }

    fn has_entry(&self, node: usize, at: conflux::raft::Position) -> bool {
        let order = self.pages.get(node).and_then(|page| page.node.order());
        order.is_none_or(|order| {
            let log = order.log();
            at.index <= log.base().index
                || log.term(at.index).is_some_and(|it| self.epoch(it) == at.term)
        })
    }

    fn deadline(&self, _: usize) -> Option<Micros> {
        None
    }
}
