//! What there is to see of a room: its pages, and its relays in the middle.

use conflux::room::ToGuest;

use super::*;
use crate::watch::{
    EntryView, Glance, Kind, MessageView, NodeView, PlaceView, Role, Running, View, words,
};

impl World {
    /// How many places for pages there are. Those of the relays follow.
    pub(super) fn ring(&self) -> usize {
        if self.by_hand { self.pages.len() } else { MAX_PAGES }
    }

    /// What a guest is called: by its place among all that there were.
    pub(super) fn named(&self, id: GuestId) -> String {
        let client = self.users.iter().position(|user| user.id == id);
        client.map_or("nobody".into(), |client| format!("g{}", client + 1))
    }

    /// The number of an epoch for those who watch, from 1 on. The real ones grow at random.
    pub(super) fn epoch(&self, epoch: u64) -> u64 {
        let place = self.epochs.iter().rposition(|known| *known == epoch);
        // One of which the log has nothing yet counts as the one before.
        let place = place.or_else(|| self.epochs.iter().rposition(|known| *known < epoch));
        place.map_or(0, |place| place as u64 + 1)
    }

    fn at(&self, at: Position) -> String {
        format!("{}@{}", at.index, self.epoch(at.epoch))
    }

    fn entry_view(&self, entry: &Entry, committed: bool) -> EntryView {
        let (mut kind, mut text) = words::entry(entry, &|id| self.named(id));
        if entry.payload == Payload::Noop {
            (kind, text) = ("noop", "judge".into());
        }
        let term = self.epoch(entry.at.term);
        EntryView { index: entry.at.index, term, kind, text, committed, durable: committed }
    }

    /// What the log of a relay has, or the disk of one that is down.
    fn kept(&self, relay: usize) -> &[Entry] {
        let it = &self.relays[relay];
        let entries = self.entries.get(it.incarnation).map_or(&[][..], Vec::as_slice);
        let end = if it.up { it.known() as usize } else { entries.len() };
        &entries[..end.min(entries.len())]
    }

    pub(super) fn glance_at(&self, place: usize) -> Glance {
        let page = self.pages.get(place);
        let node = page.filter(|page| page.open).map(|page| &page.node);
        let (nothing, named) = (Disk::default(), |id| self.named(id));
        let running = Running { node, disk: &nothing, name: &named };
        let seen = running.glance(page.map_or(0, |page| page.user.id), Some(place));
        let glance = Glance { name: self.label(place), ..seen };
        let relay = place.checked_sub(self.ring());
        if let Some(relay) = relay.filter(|relay| *relay < self.relays.len()) {
            let commit = self.kept(relay).len() as u64;
            return Glance { up: self.relays[relay].up, commit, role: Role::Relay, ..glance };
        }
        let last = conflux::raft::Position::new(glance.last.index, self.epoch(glance.last.term));
        Glance {
            frozen: page.is_some_and(|page| page.frozen != Frozen::No),
            role: if page.is_some() && self.judges(place) { Role::Judge } else { Role::Guest },
            term: self.epoch(glance.term),
            last,
            ..glance
        }
    }

    fn page_view(&self, place: usize) -> NodeView {
        let name = self.label(place);
        let free = NodeView {
            name: name.clone(),
            place: Some(place),
            clock: 1000,
            member: "none",
            ..NodeView::default()
        };
        let Some(page) = self.pages.get(place).filter(|page| page.start > 0) else {
            return free;
        };
        let node = page.open.then_some(&page.node);
        let order = node.and_then(Node::order);
        let commit = order.map_or(0, Order::commit_index);
        let saved = page.disk.load();
        let view =
            |entry: &Entry| self.entry_view(entry, order.is_none() || entry.at.index <= commit);
        let log = match order {
            Some(order) => order.log().iter_from(order.log().base().index + 1).map(view).collect(),
            None => saved.entries.iter().map(view).collect(),
        };
        let named = |id| self.named(id);
        let view = Running { node, disk: &page.disk, name: &named }.view(page.user.id);
        NodeView {
            name,
            place: Some(place),
            up: page.open,
            frozen: page.frozen != Frozen::No,
            waiting: if page.open { page.asked.waiting() } else { 0 },
            clock: 1000,
            member: "guest",
            role: if self.judges(place) { "judge" } else { "guest" }.into(),
            term: self.epoch(view.term),
            log,
            ..view
        }
    }

    fn relay_view(&self, relay: usize) -> NodeView {
        let place = self.ring() + relay;
        let kept = self.kept(relay);
        let it = &self.relays[relay];
        let judge = it.service.as_ref().and_then(Service::judge).filter(|_| it.up);
        NodeView {
            name: self.label(place),
            place: Some(place),
            up: it.up,
            clock: 1000,
            member: "relay",
            role: "stores the log".into(),
            term: self.epoch(kept.last().map_or(0, |entry| entry.at.term)),
            leader: judge.map(|id| self.named(id)),
            commit: kept.len() as u64,
            log: kept.iter().map(|entry| self.entry_view(entry, true)).collect(),
            ..NodeView::default()
        }
    }

    /// What there is to see now.
    pub(super) fn view_all(&self) -> View {
        let (ring, relays) = (self.ring(), self.relays.len());
        let place = |place: usize| {
            let page = self.pages.get(place).filter(|page| page.open);
            let relay = place.checked_sub(ring).is_some_and(|relay| self.relays[relay].up);
            PlaceView {
                name: self.label(place),
                up: page.is_some() || relay,
                frozen: page.is_some_and(|page| page.frozen != Frozen::No),
                visible: page.is_none_or(|page| page.visible),
            }
        };
        let offline = |(page, it): (usize, &Page)| {
            let relays = (ring..ring + relays).map(move |relay| (page, relay));
            (it.open && it.offline).then_some(relays)
        };
        let mut messages: Vec<_> = self.frames().collect();
        messages.sort_by_key(|message| message.id);
        View {
            kind: Kind::Room,
            now: self.now,
            places: (0..ring + relays).map(place).collect(),
            ring,
            nodes: (0..ring)
                .map(|place| self.page_view(place))
                .chain((0..relays).map(|relay| self.relay_view(relay)))
                .collect(),
            messages,
            cuts: self.pages.iter().enumerate().filter_map(offline).flatten().collect(),
        }
    }

    /// The places of who sends and who receives over a connection, seen from the receiver's side.
    pub(super) fn ends(&self, link: usize, to: Side) -> (usize, usize) {
        let Link { page: (page, _), relay: (relay, _), .. } = self.links[link];
        let relay = self.ring() + relay;
        if to == Side::Relay { (page, relay) } else { (relay, page) }
    }

    /// Who speaks to whom: guests, even if the relay passes it on.
    pub(super) fn names(&self, link: usize, to: Side, frame: &Frame) -> (String, String) {
        let (sender, receiver) = self.ends(link, to);
        match frame {
            Frame::Packet { from, to, .. } => (self.named(*from), self.named(*to)),
            _ => (self.label(sender), self.label(receiver)),
        }
    }

    /// The frames under way. What is lost because its connection has ended is not there any more.
    fn frames(&self) -> impl Iterator<Item = MessageView> {
        self.schedule.iter().filter_map(|(arrives, id, event)| {
            let Event::Arrive { link, side, number, sent, ref frame } = *event else { return None };
            let it = &self.links[link];
            if number >= it.lost[1 - side as usize] || !it.open[side as usize] {
                return None;
            }
            let ((from, to), names) = (self.ends(link, side), self.names(link, side, frame));
            Some(MessageView { id, from, to, names, sent, arrives, ..self.frame_view(frame) })
        })
    }

    /// What a frame says.
    pub(super) fn frame_view(&self, frame: &Frame) -> MessageView {
        let (kind, mark, says) = match frame {
            Frame::Packet { packet: Packet::Store(message), .. } => {
                let (kind, says) = words::store(&message.body);
                (kind, words::store_mark(&message.body), says)
            }
            Frame::Packet { packet, .. } => ("other", String::new(), format!("{packet:?}")),
            Frame::ToRelay(message) => self.guest_says(message),
            Frame::Presence(..) => ("other", String::new(), "my cursor has moved".into()),
            Frame::Bytes(bytes) => ("other", String::new(), format!("{} bytes", bytes.len())),
            Frame::Ask => ("other", String::new(), "are you there?".into()),
            Frame::Answer => ("other", String::new(), "yes".into()),
            Frame::FromRelay(message) => self.relay_says(message),
        };
        let term = match frame {
            Frame::Packet { packet: Packet::Store(message), .. } => message.term,
            Frame::ToRelay(ToRelay::Keeper(ToKeeper::Propose { prev, .. })) => prev.epoch,
            Frame::FromRelay(FromRelay::Records(records)) => {
                records.last().map_or(0, |stored| stored.end.epoch)
            }
            Frame::FromRelay(FromRelay::Judge { epoch, .. }) => *epoch,
            Frame::FromRelay(FromRelay::Durable(end)) => end.epoch,
            _ => 0,
        };
        let code = format!("{frame:?}").chars().take(300).collect();
        MessageView { kind, mark, says, term: self.epoch(term), code, ..MessageView::default() }
    }

    fn commands(&self, entries: &[Blob]) -> Vec<String> {
        entries.iter().map(|entry| words::command(entry, &|id| self.named(id)).1).collect()
    }

    fn guest_says(&self, message: &ToRelay) -> (&'static str, String, String) {
        let plain = |kind, says: &str| (kind, String::new(), says.to_string());
        match message {
            ToRelay::Enter { from } if from.index == 0 => {
                ("ask", "hello".into(), "let me in; I have nothing of this room yet".into())
            }
            ToRelay::Enter { from } => {
                let says = format!("let me in; I have everything up to {}", self.at(*from));
                ("ask", "hello".into(), says)
            }
            ToRelay::Keeper(ToKeeper::Propose { prev, entries }) => {
                let entries = self.commands(entries);
                let says = format!("append {} after {}", entries.join(", "), self.at(*prev));
                ("append", mark(&entries), says)
            }
            ToRelay::Keeper(ToKeeper::Confirm { .. }) => {
                ("ask", "end?".into(), "where does the log end?".into())
            }
            ToRelay::Keeper(ToKeeper::Fitness(Some(_))) => plain("ask", "I can be the judge"),
            ToRelay::Keeper(ToKeeper::Fitness(None)) => plain("no", "I cannot be the judge"),
            ToRelay::Keeper(ToKeeper::Alive { .. }) => plain("other", "I am here"),
            ToRelay::Keeper(ToKeeper::Pong) => plain("accepted", "I am here"),
            ToRelay::Chunk(_) => plain("append", "a part of a snapshot"),
        }
    }

    fn relay_says(&self, message: &FromRelay) -> (&'static str, String, String) {
        let plain = |kind, says: &str| (kind, String::new(), says.to_string());
        match message {
            FromRelay::Welcome { anew: true, .. } => {
                plain("no", "welcome; our logs differ, so discard yours")
            }
            FromRelay::Welcome { .. } => plain("yes", "welcome"),
            FromRelay::Chunk(_) => plain("append", "a part of the room's snapshot"),
            FromRelay::Records(records) => {
                let text = |stored: &Stored| match &stored.record.content {
                    Content::Begin { judge, .. } => vec![format!("{} judges", self.named(*judge))],
                    Content::Entries(entries) => self.commands(entries),
                };
                let all: Vec<_> = records.iter().flat_map(text).collect();
                let end = records.last().map_or(Position::default(), |stored| stored.end);
                let says = format!("the log has {}, up to {}", all.join(", "), self.at(end));
                ("append", mark(&all), says)
            }
            FromRelay::Durable(end) => {
                ("accepted", "✓".into(), format!("everything up to {} is stored", self.at(*end)))
            }
            FromRelay::Judge { judge: Some(judge), .. } => {
                ("vote", String::new(), format!("{} judges", self.named(*judge)))
            }
            FromRelay::Judge { judge: None, .. } => plain("no", "nobody judges"),
            FromRelay::Keeper(ToGuest::Confirmed { end, .. }) => {
                ("answer", "end".into(), format!("the log ends with {}", self.at(*end)))
            }
            FromRelay::Keeper(ToGuest::Ping) => plain("heartbeat", "are you there?"),
            FromRelay::ChunkStored => plain("accepted", "I have that part"),
            FromRelay::Guest { id, .. } => {
                ("other", String::new(), format!("this is who {} is", self.named(*id)))
            }
            FromRelay::Left { guest } => {
                ("no", String::new(), format!("{} has left", self.named(*guest)))
            }
            FromRelay::Present(_) => plain("other", "these guests are here"),
        }
    }
}

/// What fits into the picture of a message with these entries.
fn mark(entries: &[String]) -> String {
    match entries {
        [only] => only.clone(),
        more => format!("{} entries", more.len()),
    }
}
