//! Pages: what a host does for its guest.

use super::*;

/// Who a guest is, as the relay knows.
#[derive(Clone, Debug)]
pub(super) struct User {
    pub(super) id: GuestId,
    pub(super) name: Blob,
}

/// A page, or the place of one that has closed.
#[derive(Debug)]
pub(super) struct Page {
    pub(super) open: bool,
    /// Counts the pages that were opened here.
    pub(super) start: u32,
    pub(super) user: User,
    /// The number of the page's client: each page is another one.
    pub(super) client: u16,
    pub(super) clock: Clock,
    seed: u64,
    pub(super) node: Node<State>,
    /// What the user waits for.
    pub(super) asked: Client,
    pub(super) machine: Registers,
    /// What the browser has stored of the room's log. The next page here begins with it.
    pub(super) disk: Disk,
    /// What the browser has stored of the performs that wait.
    pub(super) queue: Queue,
    pub(super) link: Option<usize>,
    pub(super) connection: Connection,
    pub(super) line_timer: Option<Micros>,
    /// How often the log had been restored when the guest entered last.
    pub(super) incarnation: usize,
    /// Performs and reads up to this one belong to a log that was lost, and the guest does not know:
    /// the relay could not tell, because its log was cut off behind the guest's position.
    pub(super) unnoticed: OpId,
    pub(super) last: Last,
    /// The last committed entry that was checked.
    commit: Index,
    /// The last move of each cursor that the page has seen.
    pub(super) cursors: BTreeMap<GuestId, u32>,
    pub(super) visible: bool,
    pub(super) closing: bool,
    /// It has no network.
    pub(super) offline: bool,
    pub(super) frozen: Frozen,
    /// What arrived while the page was frozen.
    pub(super) stash: Vec<Event>,
    timer: Option<Micros>,
    /// The page dies after so many more effects.
    pub(super) crash_after: Option<u32>,
}

impl Page {
    /// Whether the page's code is that of the state. Only then can the page show the state.
    pub(super) fn has_state(&self) -> bool {
        self.node.store().release() == Some(self.machine.version)
    }
}

impl World {
    fn config(&self, version: u32) -> store::Config {
        let conditions = &self.conditions;
        let is_service = self.plan.has_current_clients() && self.plan.seed.is_multiple_of(4);
        let has_changes = is_service && self.plan.seed.is_multiple_of(8);
        store::Config {
            max_message_bytes: conditions.max_message_bytes,
            max_pending_bytes: 1 << 20,
            retry: conditions.retry,
            compact_bytes: conditions.compact_bytes,
            version,
            max_sessions: conditions.max_sessions,
            sends_early: self.plan.has_current_clients(),
            rest_after: self.plan.rest_after(),
            can_reload: self.plan.has_current_clients(),
            is_service,
            changes_after: has_changes.then_some(store::Config::CHANGES_AFTER),
            ..store::Config::default()
        }
    }

    /// What makes states so large that they travel in several segments. The first state is one entry,
    /// which must fit into a frame.
    fn ballast(&self) -> Blob {
        let is_large = self.plan.has_bandwidth() && !self.conditions.small_frames && !self.by_hand;
        let mut bytes = vec![0; if is_large { self.plan.seed as usize % 5 * 3_000 } else { 0 }];
        let half = bytes.len() / 2;
        Xoshiro256PlusPlus::seed_from_u64(self.plan.seed).fill_bytes(&mut bytes[half..]);
        bytes.into()
    }

    /// A page opens, if there is room for one more.
    pub(super) fn open(&mut self) -> Check {
        let closed = self.pages.iter().position(|page| !page.open);
        let page = closed.unwrap_or(self.pages.len());
        if page == MAX_PAGES {
            return Ok(());
        }
        if self.conditions.releases && self.stats.opened > 0 && self.rng.random_ratio(1, 12) {
            self.release = (self.release + 1).min(3);
        }
        let new = self.new_page(page);
        if closed.is_some() {
            self.replace_page(page, new);
        } else {
            self.pages.push(new);
        }
        self.start_page(page)
    }

    /// Another page opens where one has closed. It finds what the browser has stored.
    pub(super) fn replace_page(&mut self, page: usize, new: Page) {
        let mut before = std::mem::replace(&mut self.pages[page], new);
        self.pages[page].inherit(&mut before);
        self.pages[page].disk = before.disk;
    }

    /// A page with a new user, who has not connected yet.
    pub(super) fn new_page(&mut self, page: usize) -> Page {
        let version = self.release;
        let (seed, own) = (self.rng.next_u64(), self.rng.random_range(0..1_000_000_000));
        let client = self.users.len() as u16;
        let name = Blob::from(format!("user {client}").as_str());
        let user = User { id: self.rng.next_u64() | 1, name };
        self.users.push(user.clone());
        let fails = self.conditions.divergence && self.healed.is_none();
        let fails_on = (fails && self.rng.random_ratio(1, 4)).then(|| self.rng.random_range(2..60));
        let initial = State::local(page, version);
        let config = self.config(version);
        Page {
            open: true,
            start: self.pages.get(page).map_or(0, |page| page.start) + 1,
            user,
            client,
            clock: Clock::new(self.now, own),
            seed,
            node: Node::new(config, initial, Durability::Volatile, seed),
            asked: Client::new(config, seed.wrapping_add(1)),
            machine: Registers {
                client,
                fails_on,
                version,
                salt: seed,
                ballast: self.ballast(),
                marks_exact: self.plan.has_current_clients(),
                has_changes: config.changes_after.is_some(),
                ..Registers::default()
            },
            disk: Disk::default(),
            queue: Queue::default(),
            link: None,
            connection: Connection::new(self.conditions.tokens, seed),
            line_timer: None,
            incarnation: 0,
            unnoticed: 0,
            last: Last::default(),
            commit: 0,
            cursors: BTreeMap::new(),
            visible: true,
            closing: false,
            offline: false,
            frozen: Frozen::No,
            stash: Vec::new(),
            timer: None,
            crash_after: None,
        }
    }

    pub(super) fn start_page(&mut self, page: usize) -> Check {
        let Page { start, ref user, ref machine, .. } = self.pages[page];
        note!(self, "page {page} opens: {}, version {}", self.name(user.id), machine.version);
        self.tell(page, |_| "opens".into());
        self.stats.opened += 1;
        if !self.by_hand {
            let first = self.now + self.delay(self.conditions.pause);
            self.schedule(first, Event::Client { page, start });
        }
        if self.plan.queues {
            self.pages[page].asked.keep();
            self.pages[page].asked.hold(true);
        }
        // The browser may read the copy of the room first.
        let recovers_late = self.plan.queues && self.rng.random();
        if self.plan.queues && !recovers_late {
            self.recover(page)?;
        }
        self.line(page, Connection::start)?;
        let saved = self.pages[page].disk.load();
        let last = saved.entries.last().map(|entry| entry.at);
        let last = last.or(saved.snapshot.as_ref().map(|snapshot| snapshot.last));
        // The copy may be of a log that was lost since.
        let all = (0..=self.incarnation()).rev();
        let known = all.into_iter().find(|it| self.is_in_log(last.unwrap_or_default(), *it));
        self.pages[page].incarnation = known.ok_or("a page has stored what no log has had")?;
        self.join(page, saved)?;
        if recovers_late { self.recover(page) } else { Ok(()) }
    }

    /// The page's node becomes a guest that has this of the room's log.
    fn join(&mut self, page: usize, saved: Saved) -> Check {
        self.feed(page, node::Input::Visible(self.pages[page].visible))?;
        // The relay gives it another id.
        self.feed(page, node::Input::Join { id: 1, saved })?;
        match self.conditions.stores {
            true => self.feed(page, node::Input::Store),
            false => Ok(()),
        }
    }

    /// A guest's name in traces.
    pub(super) fn name(&self, id: GuestId) -> String {
        let client = self.users.iter().position(|user| user.id == id);
        client.map_or(format!("{id:x}"), |client| format!("g{client}"))
    }

    /// The page learns that it is connected.
    pub(super) fn link_at_page(&mut self, link: usize) -> Check {
        let Link { page: (page, start), open, .. } = self.links[link];
        if !self.is_open(page, start) || !open[Side::Guest as usize] {
            return Ok(());
        }
        self.line(page, |it, now| {
            it.opened(now);
            Vec::new()
        })?;
        let limit = self.relays[self.links[link].relay.0].max_frame;
        self.feed(page, node::Input::Limit(limit))?;
        self.feed(page, node::Input::Connected(true))
    }

    /// The page learns that it is not connected any more, and tries again later. It can lose its network
    /// as well.
    pub(super) fn disconnected(&mut self, page: usize) -> Check {
        self.pages[page].link = None;
        if self.conditions.long_absences && self.healed.is_none() && self.rng.random_ratio(1, 4) {
            let start = self.pages[page].start;
            self.pages[page].offline = true;
            let pause = self.delay(20_000_000);
            self.schedule(self.now + pause, Event::Online { page, start });
        }
        self.feed(page, node::Input::Connected(false))?;
        self.line(page, |it, now| it.ended(now, End::Lost))
    }

    pub(super) fn receive_at_page(&mut self, link: usize, frame: Frame) -> Check {
        let Link { page: (page, _), incarnation, .. } = self.links[link];
        self.heard(page)?;
        match frame {
            Frame::FromRelay(message) => {
                note!(self, "relay → {}: {message:?}", self.name(self.pages[page].user.id));
                if let FromRelay::Welcome { anew, .. } = message {
                    self.check_welcome(page, incarnation)?;
                    let last = self.pages[page].node.order().map(|order| order.log().last());
                    if !anew && !self.is_in_log(last.unwrap_or_default(), incarnation) {
                        self.stats.unnoticed += 1;
                        self.pages[page].unnoticed = self.histories[0].ops().len() as OpId;
                    }
                    self.welcomed(page, anew)?;
                    self.pages[page].incarnation = incarnation;
                }
                self.feed(page, node::Input::Relay(message))
            }
            Frame::Packet { from, version, packet, .. } => {
                let (sender, to) = (self.name(from), self.name(self.pages[page].user.id));
                note!(self, "{sender} → {to}: {packet:?}");
                self.stats.held += u64::from(matches!(&packet, Packet::Store(it) if it.term == 0));
                self.feed(page, node::Input::Receive { from, version, packet })
            }
            Frame::Presence(from, message) => {
                self.pages[page].cursors.insert(from, message.count);
                Ok(())
            }
            Frame::ToRelay(_) | Frame::Bytes(_) | Frame::Ask | Frame::Answer => Ok(()),
        }
    }

    /// Whether the log has this position, or had it before it was cut off.
    fn is_in_log(&self, at: conflux::raft::Position, incarnation: usize) -> bool {
        let entry = (at.index as usize).checked_sub(1).map(|at| self.entries[incarnation].get(at));
        entry.is_none_or(|entry| entry.is_some_and(|entry| entry.at == at))
    }

    /// The relay has welcomed the guest. If the room has lost what the guest has of it, another node
    /// begins.
    fn welcomed(&mut self, page: usize, anew: bool) -> Check {
        if !anew || made(Mistake::RestoredLogContinued) {
            return Ok(());
        }
        self.stats.anew += 1;
        let max_frame = self.pages[page].node.store().config().max_frame;
        let version = self.pages[page].machine.version;
        let config = store::Config { max_frame, ..self.config(version) };
        let it = &mut self.pages[page];
        let initial = State::local(page, config.version);
        it.seed = it.seed.wrapping_add(1);
        it.node = Node::new(config, initial, Durability::Volatile, it.seed);
        it.asked.leave_node();
        it.asked.forget_session(true);
        (it.last, it.commit, it.machine.notified) = (Last::default(), 0, 0);
        self.join(page, Saved::default())
    }

    /// Counts one more effect. `false` if the page dies instead of performing it.
    fn page_lives(&mut self, page: usize) -> bool {
        match &mut self.pages[page].crash_after {
            Some(0) => {
                self.kill(page, "crashes between two effects");
                return false;
            }
            Some(left) => *left -= 1,
            None => {}
        }
        true
    }

    pub(super) fn kill(&mut self, page: usize, how: &str) {
        if !self.pages[page].open {
            return;
        }
        note!(self, "page {page} ({}) {how}", self.name(self.pages[page].user.id));
        self.tell(page, |_| "is gone".into());
        self.stats.died += 1;
        self.pages[page].open = false;
        self.pages[page].stash.clear();
        self.pages[page].disk.crash(&mut self.rng);
        if self.plan.queues {
            let it = &mut self.pages[page].queue;
            it.finish(self.rng.random_range(0..=it.writes.len()));
            it.writes.clear();
        }
        if let Some(link) = self.pages[page].link.take() {
            self.close_link(link, Side::Guest);
        }
    }

    /// Gives a node one input and performs the effects that it asks for. If it calls user code, the
    /// result is its next input.
    pub(super) fn feed(&mut self, page: usize, input: node::Input<State>) -> Check {
        let mut next = Some(input);
        while let Some(input) = next.take() {
            if !self.pages[page].open {
                return Ok(());
            }
            let now = self.pages[page].clock.read(self.now);
            let it = &mut self.pages[page];
            let output = it.node.handle(now, input, Some(&mut it.asked));
            let settled = it.asked.take_settled();
            // The state of a judge is right by definition. So a guest whose state is wrong must not
            // judge here, which it would if no other one could.
            if self.judges(page) && !self.pages[page].node.store().is_fit() {
                self.kill(page, "ends, because its state is wrong");
                return Ok(());
            }
            self.look_at_log(page)?;
            for persist in output.persist {
                let disk = &mut self.pages[page].disk;
                disk.start(Write::Raft(persist));
                while disk.pending() > 2 {
                    disk.finish();
                }
            }
            if let Some(order) = self.pages[page].node.order() {
                output
                    .send
                    .iter()
                    .try_for_each(|(_, it)| crate::invariants::look_at_verdicts(order, it))?;
            }
            let (id, version) = (self.pages[page].user.id, self.pages[page].machine.version);
            let requests = output.requests.into_iter().map(Frame::ToRelay);
            let packets = output.send.into_iter();
            let packets =
                packets.map(|(to, packet)| Frame::Packet { from: id, to, version, packet });
            for frame in requests.chain(packets) {
                if !self.page_lives(page) {
                    return Ok(());
                }
                self.send(page, frame);
            }
            for settled in settled {
                if !self.page_lives(page) {
                    return Ok(());
                }
                self.settle(page, &settled)?;
            }
            for event in output.events {
                self.event(page, &event)?;
            }
            if let Some(call) = output.call {
                if !self.page_lives(page) {
                    return Ok(());
                }
                self.check_performer(&call)?;
                let page = &mut self.pages[page];
                self.histories[0].check_version(&call, page.machine.version)?;
                page.machine.provisional = page.node.store().provisional().clone();
                next = Some(node::Input::Returned(call.run(&mut page.machine)));
            }
        }
        self.look_at_state(page)?;
        self.restart_recovery(page)?;
        self.write_queue(page);
        self.arm(page);
        Ok(())
    }

    pub(super) fn send(&mut self, page: usize, frame: Frame) {
        let Some(link) = self.pages[page].link else { return };
        if let Frame::ToRelay(message) = &frame {
            note!(self, "{} → relay: {message:?}", self.name(self.pages[page].user.id));
        }
        let max = self.relays[self.links[link].relay.0].max_frame;
        if max < usize::MAX {
            let size = match &frame {
                Frame::ToRelay(message) => encode(message).len(),
                Frame::Packet { packet, .. } => encode(packet).len(),
                _ => 0,
            };
            // The rest of the frame takes no more than that.
            assert!(size + 100 <= max, "{size} bytes for a relay that takes {max}: {frame:?}");
        }
        let it = &mut self.pages[page];
        it.connection.said(it.clock.read(self.now));
        self.arm_line(page);
        self.post(link, Side::Guest, frame);
    }

    fn event(&mut self, page: usize, event: &node::Event) -> Check {
        match event {
            node::Event::Leader { term, leader } => {
                let judge = leader.map_or("nobody".into(), |judge| self.name(judge));
                note!(self, "page {page}: {judge} judges in epoch {term}");
                // A judge that dies soon leaves its successor the most to finish.
                let judges = *leader == Some(self.pages[page].user.id);
                let dies = self.healed.is_none() && self.conditions.crashes;
                if judges && dies && self.rng.random_ratio(1, 6) {
                    self.pages[page].crash_after = Some(self.rng.random_range(0..30));
                }
                Ok(())
            }
            node::Event::Fault(fault) if self.pages[page].machine.fails_on.is_some() => {
                note!(self, "page {page} reports {fault:?}");
                self.stats.divergences += 1;
                Ok(())
            }
            node::Event::Fault(store::Fault::Outdated { release }) => {
                note!(self, "page {page} is outdated: the state is of version {release}");
                Ok(())
            }
            node::Event::Store(store::Notice::Judged { .. }) => Ok(()),
            node::Event::Store(notice) => {
                note!(self, "page {page} reports {notice:?}");
                let is_harmless =
                    matches!(notice, store::Notice::Replayed(it) if *it != store::Doubt::Mismatch);
                match is_harmless || self.pages[page].machine.fails_on.is_some() {
                    true => Ok(()),
                    false => {
                        Err(format!("page {page} has the right reducer, but reports {notice:?}"))
                    }
                }
            }
            event => Err(format!("page {page} reports {event:?}")),
        }
    }

    /// Methods must learn who performs them, whoever else would like to be taken for that guest.
    fn check_performer(&self, call: &Call<State>) -> Check {
        let Call::Judge { args, by, .. } = call else { return Ok(()) };
        let args: Args = postcard::from_bytes(args.as_slice()).map_err(|why| why.to_string())?;
        let user = &self.users[usize::from(args.client)];
        match (by.node.id, &by.node.name) == (user.id, &user.name) {
            true => Ok(()),
            false => Err(format!("op {} of {user:?} is judged as one of {by:?}", args.op)),
        }
    }

    /// A relay that does not know yet that the log was restored may pass on what the log has now.
    /// That is right for a guest that has nothing of what was lost, and the guest does not notice.
    fn follow_log(&mut self, page: usize) {
        let it = &self.pages[page];
        let Some(order) = it.node.order() else { return };
        let commit = order.commit_index();
        let Some(term) = order.log().term(commit) else { return };
        let at = conflux::raft::Position::new(commit, term);
        // The log may have been restored again while the records were in flight.
        let mut later = it.incarnation..=self.incarnation();
        if !self.is_in_log(at, it.incarnation)
            && let Some(latest) = later.rfind(|it| self.is_in_log(at, *it))
        {
            self.stats.unnoticed += 1;
            let unnoticed = self.histories[0].ops().len() as OpId;
            let it = &mut self.pages[page];
            (it.incarnation, it.unnoticed) = (latest, unnoticed);
        }
    }

    /// Everything committed must be what the log has. All else must fit behind it.
    fn look_at_log(&mut self, page: usize) -> Check {
        self.follow_log(page);
        let it = &mut self.pages[page];
        let Some(order) = it.node.order() else { return Ok(()) };
        let (log, commit) = (order.log(), order.commit_index());
        if commit < it.commit {
            return Err(format!("page {page}'s commit index goes back to {commit}"));
        }
        let entries = &self.entries[it.incarnation];
        for entry in log.iter_from(it.commit + 1).take_while(|entry| entry.at.index <= commit) {
            if entries.get(entry.at.index as usize - 1) != Some(entry) {
                return Err(format!("page {page} has {entry}, which is not what the log has"));
            }
        }
        it.commit = commit;
        let tail: Vec<_> = log.iter_from(commit + 1).cloned().collect();
        match log.term(commit) {
            Some(before) => self.invariants.append(before, &tail),
            None => Ok(()),
        }
    }

    fn look_at_state(&mut self, page: usize) -> Check {
        let it = &mut self.pages[page];
        if it.machine.notified_twice {
            return Err(format!("page {page} was notified of one action twice"));
        }
        let store = it.node.store();
        let pending = it.asked.unjudged(&|session| Some(store.first_unjudged(session)));
        let seen = it.machine.look_ahead(store.provisional(), pending);
        seen.map_err(|error| format!("page {page}: {error}"))?;
        let Some(order) = it.node.order() else { return Ok(()) };
        self.invariants.look_at_state(&mut it.last, order, &it.node)
    }

    fn arm(&mut self, page: usize) {
        let (now, it) = (self.now, &mut self.pages[page]);
        let deadlines = [it.node.deadline(), it.asked.deadline()].into_iter().flatten();
        let Some(deadline) = deadlines.min().filter(|_| it.open) else { return };
        let at = it.clock.when(now, deadline).max(now + 1);
        if it.timer.is_none_or(|timer| timer > at) {
            it.timer = Some(at);
            let start = it.start;
            self.schedule(at, Event::Timer { page, start });
        }
    }

    pub(super) fn timer(&mut self, page: usize) -> Check {
        if self.pages[page].timer.is_none_or(|timer| timer > self.now) {
            return Ok(());
        }
        self.pages[page].timer = None;
        self.feed(page, node::Input::Tick)
    }
}
