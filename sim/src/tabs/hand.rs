//! A browser in which nothing happens by itself, and what somebody can do in it: for the lab.

use conflux::raft::Position;

use super::*;
use crate::watch::{Click, FAULTS_GO_ON, Glance, View, words};

impl Conditions {
    /// Nothing goes wrong. Frames and transactions take so long that somebody can watch them.
    pub(super) fn calm() -> Self {
        Self {
            fault_pause: 1,
            pause: 1,
            latency: (9_000, 15_000),
            storage: (1_000, 2_500),
            compact_bytes: 20_000,
            max_message_bytes: 64 << 10,
            max_voters: 5,
            quiesce_interval: Some(10_000),
            election: (150, 300),
            ..Self::default()
        }
    }
}

impl World {
    /// A browser with so many tabs, all of them closed, and nothing in its storage.
    pub(crate) fn by_hand(seed: u64, tabs: usize) -> Self {
        let rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let mut world = Self::empty(rng, Plan::new(seed), Conditions::calm());
        (world.by_hand, world.told) = (true, Some(Vec::new()));
        world.add_places(tabs.min(MAX_TABS));
        world
    }

    /// There are at least so many places for tabs.
    fn add_places(&mut self, places: usize) {
        while self.tabs.len() < places {
            let (seed, clock) = self.draw_tab();
            let tab = self.new_tab(0, seed, clock);
            self.tabs.push(Tab { open: false, ..tab });
        }
    }

    pub(super) fn tell_frame(&mut self, to: usize, frame: &[u8]) {
        self.tell(to, |world| {
            let (from, _, said) = world.frame_view(frame);
            format!("← {from}: {}", said.says)
        });
    }

    /// Tells of a lock that a page was granted or has lost.
    pub(super) fn tell_lock(&mut self, page: Page, input: &Input<State>) {
        let Input::Elastic { input, .. } = input else { return };
        if !self.is_current(page) {
            return;
        }
        let (node, what) = match input {
            elastic::Input::Lock { node, granted: true }
                if self.browser.nodes.contains_key(node) =>
            {
                (*node, "gets the lock of")
            }
            elastic::Input::Lost(node) => (*node, "has lost the lock of"),
            _ => return,
        };
        self.tell(page.0, |world| format!("{what} {}", world.named(node)));
    }

    /// Tells what a tab does in the browser's storage, if that is more than to write a log.
    pub(super) fn tell_request(&mut self, request: &Request) {
        let Task::Effect(Effect::Elastic { effect, .. }) = &request.task else { return };
        if self.told.is_none() {
            return;
        }
        if let elastic::Effect::Create { node, .. } = effect
            && !self.known.contains(node)
        {
            self.known.push(*node);
        }
        let at = request.page.0;
        let has = |node: &NodeId| self.browser.nodes.contains_key(node);
        let text = match effect {
            elastic::Effect::Create { node, .. } => {
                format!("makes a node, {}, and stores it", self.named(*node))
            }
            elastic::Effect::Found(_) if self.browser.registry.is_none() => {
                "founds the cluster: there was none in this browser".into()
            }
            elastic::Effect::Load(node) if has(node) => {
                format!("takes {} out of the browser's storage, and runs it", self.named(*node))
            }
            elastic::Effect::Delete(node) if has(node) => {
                format!("deletes {}: it is no member any more", self.named(*node))
            }
            _ => return,
        };
        self.tell(at, |_| text);
    }

    /// The frames under way: when each arrives, its number, the tab that sent it, the page to which
    /// it goes, when it was sent, and its bytes.
    pub(super) fn frames(&self) -> impl Iterator<Item = (Micros, u64, usize, Page, Micros, &[u8])> {
        self.schedule.iter().filter_map(|(at, id, event)| match event {
            Event::Frame { from, sent, to, frame } => Some((at, id, *from, *to, *sent, &**frame)),
            _ => None,
        })
    }

    fn take_frame(&mut self, id: u64) -> Option<(Micros, Event)> {
        self.frames().find(|(_, other, ..)| *other == id)?;
        self.schedule.remove(id)
    }

    /// The user of a tab asks for something.
    fn request(&mut self, at: usize, asked: Asked, key: u8, expected: u32) -> Check {
        let tab = &self.tabs[at];
        if !tab.open || tab.frozen != Frozen::No {
            self.tell(at, |_| words::SILENT.into());
            return Ok(());
        }
        self.history.incarnation = tab.incarnation;
        let id = self.history.call(Op::new(
            asked,
            at,
            (tab.machine.client, tab.machine.version),
            key,
            expected,
        ));
        self.stats.ops += 1;
        self.tell(at, |world| words::asked(id, world.history.op(id)));
        let perform = self.history.op(id).by_hand(id);
        self.ask_host(at, |host, now| match perform {
            Some(perform) => host.perform(now, perform),
            None => host.read(u64::from(id)),
        })
    }
}

impl Watched for World {
    watched_accessors!();

    fn do_click(&mut self, click: Click) -> Check {
        if self.is_final() {
            return Ok(());
        }
        if !self.by_hand && self.healed.take().is_some() {
            // The faults go on for a while. Then everything must recover once more.
            (self.probed, self.reopened) = (false, false);
            self.plan.steps = self.stats.events + FAULTS_GO_ON;
        }
        let is_tab = |at: usize| at < self.tabs.len();
        if let Some((at, asked, key, expected)) = click.request().filter(|(at, ..)| is_tab(*at)) {
            return self.request(at, asked, key, expected);
        }
        match click {
            Click::Kill(at) if is_tab(at) => self.kill(at),
            Click::Close(at) if is_tab(at) && self.tabs[at].open => {
                if self.tabs[at].frozen == Frozen::No {
                    self.feed(at, Input::Suspend)?;
                }
                self.kill(at);
            }
            Click::Restart(at)
                if at < self.ring() && self.tabs.get(at).is_none_or(|tab| !tab.open) =>
            {
                self.add_places(at + 1);
                let (seed, clock) = self.draw_tab();
                self.tabs[at] = self.new_tab(self.tabs[at].page + 1, seed, clock);
                return self.start_tab(at, 0);
            }
            Click::Freeze(at) if self.awake().contains(&at) => {
                self.tabs[at].frozen = Frozen::Everything;
                self.tell(at, |_| "freezes, without a warning".into());
            }
            Click::Thaw(at) if is_tab(at) && self.tabs[at].open => return self.thaw(at),
            Click::Hide(at) | Click::Show(at) if is_tab(at) && self.tabs[at].open => {
                let visible = matches!(click, Click::Show(_));
                self.tabs[at].visible = visible;
                self.tell(at, |_| if visible { "is shown" } else { "is hidden" }.into());
                return self.give((at, self.tabs[at].page), Input::Visible(visible));
            }
            Click::Lose(id) => drop(self.take_frame(id)),
            Click::Delay(id) => {
                if let Some((at, frame)) = self.take_frame(id) {
                    self.schedule(at + 100_000, frame);
                }
            }
            Click::Repeat(id) => {
                let found = self.frames().find(|(_, other, ..)| *other == id);
                if let Some((at, _, from, to, _, frame)) = found {
                    let (sent, frame) = (self.now, frame.to_vec());
                    self.schedule(at + 20_000, Event::Frame { from, sent, to, frame });
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn histories(&self) -> &[History] {
        std::slice::from_ref(&self.history)
    }

    fn label(&self, place: usize) -> String {
        Self::tab_name(place)
    }

    fn nodes(&self) -> usize {
        self.known.len()
    }

    fn has_entry(&self, node: usize, at: Position) -> bool {
        let log = self.raft_of(self.known[node]).map(Raft::log);
        log.is_none_or(|log| at.index <= log.base().index || log.contains(at))
    }

    fn deadline(&self, node: usize) -> Option<Micros> {
        self.timer_of(self.known[node])
    }
}
