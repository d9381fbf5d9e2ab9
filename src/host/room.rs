//! The host's part of a room: its own node is a guest. The relay keeps the order and knows who is
//! there. Storage, if the host has any, has a copy of the log: so the user sees the last state
//! before the guest is connected, and the relay sends only what is new.

use super::cluster::{Action, Admission, Cluster, Event, Route};
use super::transport::{Address, Message};
use super::types::{Effect, Notice, Role, Settings, Status};
use crate::elastic::View;
use crate::node::{Durability, Packet};
use crate::profile::Profile;
use crate::raft::{Blob, HardState, NodeId, Persist, Raft, Saved, Time};
use crate::room::{Content, FromRelay, GuestId, Note, Stored};
use crate::storage::file;
use crate::store::{Failure, Performer};
use crate::wire::Header;

/// The number of the host's own node. The relay gives the guest another one, which can change.
pub(super) const GUEST: NodeId = 1;

/// The room of one host.
#[derive(Debug)]
pub(super) struct RoomCluster {
    name: String,
    /// The id under which the user knows this host.
    guest: Option<GuestId>,
    /// Whether the connection has the page's own secret. `None` if the host has no journals, so that
    /// another id can only mean another user.
    has_own_secret: Option<bool>,
    /// Counts how often the guest had to forget what it had of the room. What was performed before
    /// belongs to a log that is lost.
    incarnation: u64,
    /// The relay has an older copy of the room since the last incarnation, and the user is the same.
    is_restored: bool,
    /// Storage has not answered yet whether it has something of the room.
    loading: bool,
    /// This host may write to the storage.
    stores: bool,
    /// The guest runs.
    joined: bool,
    /// Why the room has no judge, as it was last reported.
    no_judge: Option<Failure>,
}

impl RoomCluster {
    /// The room of a host with these settings. `alone`: see [`super::types::Kind::Room`].
    pub(super) fn new(settings: &Settings, alone: bool) -> Self {
        let durable = settings.durability == Durability::Durable;
        Self {
            name: settings.cluster.clone(),
            guest: None,
            has_own_secret: None,
            incarnation: 1,
            is_restored: false,
            loading: durable,
            stores: durable && alone,
            joined: false,
            no_judge: None,
        }
    }

    /// Runs the guest with what is known of the room.
    fn join(&mut self, saved: Saved) -> Vec<Action> {
        self.joined = true;
        let stores = self.stores.then_some(Action::Store);
        [Action::Join(saved)].into_iter().chain(stores).collect()
    }

    /// Storage has answered; or, later, it is free for this host to write.
    fn restored(&mut self, file: Option<&[u8]>) -> Vec<Action> {
        if !std::mem::take(&mut self.loading) {
            self.stores = true;
            return vec![Action::Store];
        }
        // It is only a copy. One that cannot be read, or is of another room, is of no use.
        let contents = file.and_then(|bytes| file::read(bytes).ok());
        let contents = contents.filter(|contents| contents.owner == self.name.as_bytes());
        self.join(contents.map(|contents| contents.saved).unwrap_or_default())
    }

    /// The relay has welcomed this guest. `anew`: what the guest had of the room is not what the
    /// relay has.
    fn welcome(&mut self, guest: GuestId, anew: bool) -> Vec<Action> {
        let is_other = self.has_own_secret.is_none() && self.guest.is_some_and(|it| it != guest);
        if self.has_own_secret != Some(false) {
            self.guest = Some(guest);
        }
        if !is_other && !anew {
            return Vec::new();
        }
        self.incarnation += 1;
        self.is_restored = !is_other;
        let mut actions = vec![Action::Stop(GUEST)];
        if anew {
            let message = format!(
                "the server has lost some data of the room `{}`: continuing from its state",
                self.name
            );
            let failure = Failure::new("ROOM_ROLLED_BACK", message);
            actions.push(Action::Report(Notice::Error(failure)));
        }
        actions.extend(self.join(Saved::default()));
        actions
    }

    /// A message of the relay. The guest gets it, too.
    fn hear(&mut self, message: FromRelay) -> Vec<Action> {
        match message {
            FromRelay::Welcome { guest, anew, .. } => {
                let mut actions = self.welcome(guest, anew);
                actions.extend([Action::Relay(message), Action::ShowUp]);
                actions
            }
            FromRelay::Left { guest } => vec![Action::PeerDown(guest)],
            FromRelay::Guest { id, ref name, ref claims } if Some(id) == self.guest => {
                let name = (!name.is_empty()).then(|| named((id, name.clone())));
                let json = Profile::read(claims.text()).map_or("", |it| it.json);
                let profile = (!claims.is_empty()).then(|| profiled((id, json.into())));
                name.into_iter().chain(profile).chain([Action::Relay(message)]).collect()
            }
            FromRelay::Records(_) => {
                self.no_judge.take_if(|_| has_entries(&message));
                vec![Action::Relay(message)]
            }
            _ => Note::read(&message)
                .map_or_else(|| vec![Action::Relay(message)], |it| self.note(it)),
        }
    }

    fn note(&mut self, note: Note) -> Vec<Action> {
        match note {
            Note::Names(names) => names.into_iter().map(named).collect(),
            Note::Profiles(profiles) => profiles.into_iter().map(profiled).collect(),
            Note::NoJudge { code, message } => {
                let failure = Failure { code, message };
                let is_new = self.no_judge.replace(failure.clone()).as_ref() != Some(&failure);
                Vec::from_iter(is_new.then_some(Action::Report(Notice::Error(failure))))
            }
            Note::SaveRequested => vec![Action::RequestSave],
            Note::Revoked(guest) => vec![Action::Revoke(guest)],
        }
    }

    /// Storage has failed, or the relay does not let this guest in.
    fn failed(&mut self, failure: Failure) -> Vec<Action> {
        if !failure.code.starts_with("STORAGE_") {
            return vec![Action::Refuse(failure), Action::Effect(Effect::Disconnect)];
        }
        // The guest can do without.
        let mut actions = vec![Action::Report(Notice::Error(failure))];
        if self.loading {
            actions.extend(self.restored(None));
        }
        actions
    }
}

/// The id of a guest, as the user sees it.
fn name(guest: GuestId) -> String {
    format!("{guest:016x}")
}

fn named((guest, text): (GuestId, Blob)) -> Action {
    Action::Report(Notice::Named(name(guest), text))
}

fn profiled((guest, json): (GuestId, Blob)) -> Action {
    Action::Report(Notice::Profile(name(guest), json))
}

/// Whether a judge has worked, and was not only appointed.
fn has_entries(message: &FromRelay) -> bool {
    let is_entries = |it: &Stored| matches!(it.record.content, Content::Entries(_));
    matches!(message, FromRelay::Records(records) if records.iter().any(is_entries))
}

impl Cluster for RoomCluster {
    fn handle(&mut self, _: Time, event: Event, _: &dyn View) -> Vec<Action> {
        match event {
            Event::Start if !self.loading && !self.joined => self.join(Saved::default()),
            Event::Restored(file) => self.restored(file.as_deref()),
            Event::Message(Message::Relay(message)) => self.hear(message),
            Event::Failed(failure) => self.failed(failure),
            Event::Secret { is_own } => {
                self.has_own_secret = Some(is_own);
                Vec::new()
            }
            Event::Forget => {
                [Action::Forget].into_iter().chain(self.join(Saved::default())).collect()
            }
            _ => Vec::new(),
        }
    }

    fn is_loading(&self) -> bool {
        self.loading
    }

    fn deadline(&self) -> Option<Time> {
        None
    }

    fn wants_review(&self, _: Time, _: &dyn View) -> bool {
        false
    }

    fn admit(&self, _: &Header) -> Admission {
        Admission::Taken
    }

    fn route(&mut self, header: &Header, _: &Packet, _: &dyn View) -> (Option<Route>, Vec<Action>) {
        (Some(Route { to: GUEST, from: header.from }), Vec::new())
    }

    fn address(&self, from: NodeId, to: NodeId, _: Option<&Raft>) -> Address {
        Address { id: None, to, from, set: 0 }
    }

    fn write(
        &mut self,
        _: NodeId,
        _: u64,
        _: u32,
        mut persist: Persist,
        _: HardState,
    ) -> Option<Effect> {
        // A copy is unreadable if an entry has a later epoch than the stored one.
        let newest = persist.entries.last().map(|it| HardState { term: it.at.term, vote: None });
        persist.hard = persist.hard.or(newest);
        let (seq, begins) = (persist.seq, persist.reset);
        let owner = begins.then(|| self.name.clone().into_bytes());
        Some(Effect::Record { seq, begins, bytes: file::record(seq, 0, owner, &persist) })
    }

    fn max_frame(&self) -> usize {
        // A relay keeps and sends entries as a whole, and says itself how large they may be.
        usize::MAX
    }

    fn vouches_for_senders(&self) -> bool {
        true
    }

    fn incarnation(&self) -> u64 {
        self.incarnation
    }

    fn is_restored(&self) -> bool {
        self.is_restored
    }

    fn id(&self) -> String {
        self.guest.map(name).unwrap_or_default()
    }

    fn name(&self, node: NodeId, _: Option<&Raft>) -> Option<String> {
        Some(name(node))
    }

    fn performer(&self, by: &Performer) -> (String, Option<String>) {
        let is_named = !by.name.is_empty();
        let user = is_named.then(|| by.name.text().into());
        (name(by.id), user)
    }

    fn label(&self, node: NodeId) -> String {
        format!("guest {}", name(node))
    }

    fn present(&self) -> usize {
        usize::from(self.guest.is_some())
    }

    fn complete(&self, status: &mut Status, _: Option<&Raft>) {
        status.role = match status.role {
            Role::Leader => Role::Judge,
            _ => Role::Guest,
        };
    }
}
