//! The host's part of a fixed cluster: one node, which forms the cluster with the others before it
//! runs. Its storage, if it has any, is one file.

use serde::{Deserialize, Serialize};

use super::cluster::{Action, Admission, Cluster, Event, Route};
use super::commit_mark::CommitMark;
use super::transport::{Address, Message};
use super::types::{Effect, Notice, Settings, Status};
use crate::elastic::View;
use crate::encode::encode;
use crate::formation::{self, Formation, Plan, Refusal, Set, To};
use crate::node::{Durability, Packet};
use crate::presence::EVERYONE;
use crate::raft::{
    self, HardState, Members, NodeId, Persist, PersistSeq, Position, Raft, Saved, Time,
};
use crate::storage::file;
use crate::store::{self, Command, Failure};
use crate::wire::Header;

/// After how many ms the first member of a new cluster campaigns. By the time that it asks the
/// others for their votes, they have started, too.
const FIRST_ELECTION: Time = 5;

/// The fixed cluster of one host.
#[derive(Debug)]
pub(super) struct FixedCluster {
    id: String,
    name: String,
    plan: Plan,
    replace_after: Time,
    learners: bool,
    durability: Durability,
    /// The version of the application.
    version: u32,
    seed: u64,
    formation: Formation,
    /// Storage has not answered yet whether it has this node.
    loading: bool,
    closing: bool,
    /// The record that names the owner of the storage, once it is written or being written.
    owner: Option<Owner>,
    /// The number of the last record that is durable.
    durable: PersistSeq,
    /// How many records with the number 0 are being written. Each begins the storage of one start.
    beginnings: u32,
    commit: CommitMark,
    /// The own node, while it runs.
    running: Option<NodeId>,
    /// What the host is to do; returned by the next [`Cluster`] method that returns actions.
    actions: Vec<Action>,
}

/// The record in a storage file that says to which node of which cluster the file belongs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Owner {
    cluster: String,
    id: String,
    nonce: u64,
    set: Set,
}

impl Owner {
    /// Whether a node can go on with this record, which deserializing does not check. The set need
    /// not have the node: it may have taken the place of a member later.
    fn is_possible(&self) -> bool {
        self.nonce != 0 && !self.set.members().is_empty()
    }
}

impl FixedCluster {
    /// The cluster of a host whose node has not joined any set. `replace_after` is that of
    /// [`Formation::replace_after`]. `seed` determines every random choice.
    pub(super) fn new(
        settings: &Settings,
        (id, plan, replace_after, learners): (String, Plan, Time, bool),
        now: Time,
        seed: u64,
    ) -> Self {
        let formation = Formation::new(id.clone(), plan.clone(), now, seed);
        Self {
            formation: formation
                .replace_after(replace_after)
                .with_learners(learners)
                .with_discovery(),
            version: settings.store.version,
            replace_after,
            learners,
            id,
            name: settings.cluster.clone(),
            plan,
            durability: settings.durability,
            seed,
            loading: settings.durability == Durability::Durable,
            closing: false,
            owner: None,
            durable: 0,
            beginnings: 0,
            commit: CommitMark::default(),
            running: None,
            actions: Vec::new(),
        }
    }

    fn own_raft<'a>(&self, nodes: &'a dyn View) -> Option<&'a Raft> {
        nodes.raft(self.formation.number()?)
    }

    /// The own node's Raft, if the node has storage.
    fn stored_raft<'a>(&self, nodes: &'a dyn View) -> Option<&'a Raft> {
        self.own_raft(nodes).filter(|_| self.durability == Durability::Durable)
    }

    /// Turns the output of the formation into actions.
    fn take(&mut self, output: formation::Output) {
        for (to, message) in output.messages {
            let (id, to) = match to {
                To::Everyone => (None, 0),
                To::Nonce(nonce) => (None, nonce),
                To::Member(member) => (Some(member.id), member.nonce),
            };
            let address = Address { id, to, from: message.from.nonce, set: 0 };
            self.actions.push(Action::Send(address, Message::Formation(message)));
        }
        for event in output.events {
            self.take_event(event);
        }
        let own = self.formation.number();
        self.actions
            .extend(own.zip(output.change).map(|(own, change)| Action::Change(own, change)));
    }

    fn take_event(&mut self, event: formation::Event) {
        match event {
            formation::Event::Formed(set) | formation::Event::Readmitted(set) => self.begin(set),
            // Storage stays as it is until a cluster admits the node.
            formation::Event::StartedOver => {
                if let Some(node) = self.running.take() {
                    self.actions.push(Action::Stop(node));
                }
            }
            formation::Event::Behind => {
                let message = "storage is missing entries that this node once had: the node \
                               gets the state from the leader";
                self.actions.push(Action::ReportOnce("STORAGE_ROLLED_BACK", message.into()));
            }
            formation::Event::Refused { why, members } => self.refused(why, &members),
            formation::Event::SizeMismatch { id, size } => {
                let message = format!(
                    "node `{id}` has clusterSize {size} and this one {}: set the same `clusterSize` on every node",
                    self.formation.size()
                );
                self.report("SIZE_MISMATCH", message);
            }
            formation::Event::NotAMember { id } => {
                let message = format!(
                    "node `{id}` is on this channel and not among `members`: it is ignored"
                );
                self.report("NOT_A_MEMBER", message);
            }
            formation::Event::NoMajority => {
                let message = format!(
                    "node `{}` cannot reach a majority of its cluster, and waits for one: restart \
                     the others with their stored data, or close all nodes and start a new cluster",
                    self.id
                );
                self.report("NO_MAJORITY", message);
            }
            formation::Event::DuplicateId => {
                let message = format!(
                    "another node on this channel has the id `{}`: every node needs a unique id",
                    self.id
                );
                self.report("DUPLICATE_ID", message);
            }
        }
    }

    fn report(&mut self, code: &str, message: String) {
        self.actions.push(Action::Report(Notice::Error(Failure::new(code, message))));
    }

    /// The node now belongs to a cluster. If it has storage, it runs only when that is written.
    fn begin(&mut self, set: Set) {
        if self.durability == Durability::Volatile {
            return self.run(&set, Saved::default());
        }
        let (cluster, id) = (self.name.clone(), self.id.clone());
        self.owner = Some(Owner { cluster, id, nonce: self.formation.me().nonce, set });
        (self.durable, self.commit) = (0, CommitMark::default());
        self.begin_file(&Saved::default());
    }

    /// Storage has answered. If it has this node, the node runs on from there; if what it has
    /// cannot be read or belongs to another node, the host refuses to run.
    fn restored(&mut self, now: Time, file: Option<&[u8]>) {
        self.loading = false;
        let Some(bytes) = file else { return };
        let read = file::read(bytes).map_err(|error| error.to_string());
        let owner = read.and_then(|contents| {
            let owner = postcard::from_bytes::<Owner>(&contents.owner).ok();
            let owner = owner.filter(Owner::is_possible).ok_or("it has no node id")?;
            self.commit.advance(contents.commit);
            Ok((owner, contents.saved))
        });
        let (owner, saved) = match owner {
            Ok(read) => read,
            Err(why) => {
                let message = format!(
                    "this node's stored data cannot be read ({why}): delete it, and the node gets \
                     the state from the other members"
                );
                return self.refuse(Failure::new("STORAGE_CORRUPT", message));
            }
        };
        let (id, cluster, size) = (&self.id, &self.name, self.plan.size());
        if owner.id != *id || owner.cluster != *cluster || owner.set.members().len() != size {
            let message = format!(
                "the stored data belongs to node `{}` of the cluster `{}` with {} members, but \
                 this is `{id}` of `{cluster}` with {size}: give each node a folder of its own",
                owner.id,
                owner.cluster,
                owner.set.members().len(),
            );
            return self.refuse(Failure::new("STORAGE_MISMATCH", message));
        }
        let (set, nonce) = (owner.set.clone(), owner.nonce);
        let plan = self.plan.clone();
        let formation = Formation::resume(id.clone(), nonce, set.clone(), plan, now, self.seed);
        self.formation = formation
            .replace_after(self.replace_after)
            .with_learners(self.learners)
            .with_discovery();
        self.owner = Some(owner);
        self.begin_file(&saved);
        self.run(&set, saved);
    }

    fn begin_file(&mut self, saved: &Saved) {
        self.beginnings += 1;
        let effect = self.record_of(&Persist::begin(0, saved), true);
        self.actions.push(Action::Effect(effect));
    }

    /// The effect that writes a record. If `begins`, the record replaces everything written before
    /// it.
    fn record_of(&self, persist: &Persist, begins: bool) -> Effect {
        let (seq, durable) = (persist.seq, self.durable);
        let owner = self.owner.as_ref().filter(|_| begins);
        let owner = owner.map(encode);
        let bytes = file::record_with_commit(seq, durable, owner, persist, self.commit.stored());
        Effect::Record { seq, begins, bytes }
    }

    fn run(&mut self, set: &Set, saved: Saved) {
        let node = self.formation.number().expect("the node belongs to a set");
        let is_new = saved.hard.term == 0;
        let member = |(number, member): (NodeId, &formation::Member)| {
            (number, raft::Member { voter: true, name: member.id.clone() })
        };
        // A node that takes the place of a member is not a member yet: it knows no members until the
        // leader has added it.
        let members = match set.member(node) {
            Some(_) => Members::new((1..).zip(set.members()).map(member)),
            None => Members::default(),
        };
        let first_election = (node == 1 && is_new).then_some(FIRST_ELECTION);
        self.running = Some(node);
        self.actions.push(Action::Run {
            node,
            epoch: 0,
            own: true,
            members,
            saved,
            first_election,
        });
    }

    fn refused(&mut self, why: Refusal, members: &[String]) {
        let (id, list) = (&self.id, members.join(", "));
        let is_known = members.contains(id);
        let message = match why {
            Refusal::Full if !self.learners => format!(
                "the cluster is full: its {} members ({list}) are all running. Close one of them \
                 first, or remove `learners: false`",
                members.len()
            ),
            Refusal::Full => {
                format!("the cluster is full ({list}): this node waits until a member closes")
            }
            Refusal::Amnesia => {
                let (code, lost) = match is_known {
                    true => (why.code(), " has lost its data and"),
                    false => ("NO_MAJORITY", ""),
                };
                let message = format!(
                    "too few members of this cluster ({list}) respond to add node `{id}`, \
                     which{lost} waits for them: restart the others, or close them all and start a \
                     new cluster"
                );
                return self.actions.push(Action::ReportOnce(code, message));
            }
            Refusal::DuplicateId => format!(
                "another node with the id `{id}` is a member of this cluster, and is running: this \
                 node waits until it closes"
            ),
            Refusal::Replaced => format!(
                "node `{id}` stopped responding, and another instance of it took its place: reload the page or restart the process to rejoin"
            ),
            Refusal::NotAMember => {
                format!(
                    "this cluster accepts only its members ({list}), and `{id}` is not one of them"
                )
            }
            Refusal::OtherSet => format!(
                "there is another cluster on this channel ({list}); give each its own channel"
            ),
        };
        match self.formation.is_final(why) {
            true => self.refuse(Failure::new(why.code(), message)),
            false => self.actions.push(Action::ReportOnce(why.code(), message)),
        }
    }

    /// Stops the formation and the host.
    fn refuse(&mut self, failure: Failure) {
        self.loading = false;
        self.formation.stop();
        self.actions.push(Action::Refuse(failure));
        self.actions.push(Action::Effect(Effect::Disconnect));
    }
}

/// Whether a log may contain an action. A snapshot does not say, so it counts as one.
fn has_actions(raft: &Raft) -> bool {
    let log = raft.log();
    let is_action = |index| {
        let command = log.command(index).map(|bytes| postcard::from_bytes(bytes.as_slice()));
        matches!(command, Some(Ok(Command::Action { .. }) | Err(_)))
    };
    log.base().index > 0 || (1..=log.last().index).any(is_action)
}

impl Cluster for FixedCluster {
    fn handle(&mut self, now: Time, event: Event, nodes: &dyn View) -> Vec<Action> {
        let output = match event {
            Event::Start | Event::Tick => self.formation.handle_tick(now),
            Event::Message(Message::Formation(message)) => match self.own_raft(nodes) {
                Some(raft) => {
                    self.formation.handle_as_member(now, message, raft, has_actions(raft))
                }
                None => self.formation.handle_message(now, message),
            },
            Event::Changed => match self.own_raft(nodes) {
                Some(raft) => {
                    self.formation.set_outdated(nodes.is_outdated(raft.id()));
                    self.formation.handle_raft(now, raft)
                }
                None => formation::Output::default(),
            },
            Event::Restored(file) => {
                if self.loading {
                    self.restored(now, file.as_deref());
                }
                formation::Output::default()
            }
            Event::Failed(failure) => {
                self.refuse(failure);
                formation::Output::default()
            }
            Event::Close => {
                self.closing = true;
                self.formation.handle_close()
            }
            // A fixed cluster goes on in a hidden tab, and has nothing to release or to delete.
            Event::Message(_)
            | Event::Elastic(_)
            | Event::Foreign
            | Event::Secret { .. }
            | Event::Forget => formation::Output::default(),
        };
        self.take(output);
        if let Some(raft) = self.stored_raft(nodes)
            && self.commit.poll(now, raft.commit_index(), self.closing)
        {
            self.actions.push(Action::Write(raft.id()));
        }
        std::mem::take(&mut self.actions)
    }

    fn is_loading(&self) -> bool {
        self.loading
    }

    fn deadline(&self) -> Option<Time> {
        let commit = self.commit.deadline().filter(|_| self.formation.set().is_some());
        self.formation.deadline().into_iter().chain(commit).min()
    }

    fn wants_review(&self, now: Time, nodes: &dyn View) -> bool {
        self.formation.is_review_due(now) && self.own_raft(nodes).is_some()
            || self
                .stored_raft(nodes)
                .is_some_and(|raft| self.commit.needs_timer(raft.commit_index()))
    }

    fn must_stay(&self, nodes: &dyn View) -> bool {
        self.own_raft(nodes).is_some_and(|raft| self.formation.must_stay(raft))
    }

    fn admit(&self, header: &Header) -> Admission {
        let own = [0, self.formation.me().nonce].contains(&header.to);
        match own || header.to == EVERYONE && header.set == self.formation.set_hash() {
            true => Admission::Taken,
            false => Admission::Stale,
        }
    }

    fn route(
        &mut self,
        header: &Header,
        packet: &Packet,
        nodes: &dyn View,
    ) -> (Option<Route>, Vec<Action>) {
        let (Some(set), Some(to)) = (self.formation.set(), self.formation.number()) else {
            return (None, Vec::new());
        };
        if header.set != self.formation.set_hash() {
            let output = self.formation.handle_other_set(header.from);
            self.take(output);
            return (None, std::mem::take(&mut self.actions));
        }
        let from = set.number(header.from).unwrap_or(header.from);
        // This leader lacks committed entries, which its next append shows. Until then, the restored
        // snapshot must not pass for the current state.
        if let Packet::Store(store::Message { body: store::Body::ReadAt { index, .. }, .. }) =
            packet
            && let Some(raft) = self.own_raft(nodes)
            && raft.commit_index().max(*index) < self.commit.stored().index
        {
            return (None, Vec::new());
        }
        if let (Some(raft), Packet::Raft(message)) = (self.own_raft(nodes), packet) {
            if raft.contradicts_committed(self.commit.stored().index, message) {
                let message = "the leader is missing actions that this node has committed, because \
                               a member's storage is an old copy: this node has stopped so that \
                               they are not lost";
                self.refuse(Failure::new("CLUSTER_ROLLED_BACK", message));
                return (None, std::mem::take(&mut self.actions));
            }
            if header.version > self.version && raft.members().contains(from) {
                self.formation.note_newer_version(from);
            }
            let output = self.formation.handle_raft_message(from, &message.body, raft);
            self.take(output);
        }
        (Some(Route { to, from }), std::mem::take(&mut self.actions))
    }

    fn address(&self, _from: NodeId, to: NodeId, own: Option<&Raft>) -> Address {
        let member = self.formation.member(to, own);
        Address {
            // A message to a member whose id is not known yet is broadcast.
            to: member.as_ref().map_or(to, |member| member.nonce),
            id: member.map(|member| member.id),
            from: self.formation.me().nonce,
            set: self.formation.set_hash(),
        }
    }

    fn before_write(&mut self, raft: &Raft) {
        let index = raft.commit_index();
        self.commit.advance(Position::new(index, raft.log().term(index).unwrap_or_default()));
    }

    fn write(
        &mut self,
        _node: NodeId,
        _epoch: u64,
        _generation: u32,
        persist: Persist,
        hard: HardState,
    ) -> Option<Effect> {
        // A write with a snapshot also contains all entries behind the snapshot, so a new file can
        // begin with it, which replaces the old file.
        Some(match persist.snapshot.is_some() {
            true => self.record_of(&Persist { hard: Some(hard), ..persist }, true),
            false => self.record_of(&persist, false),
        })
    }

    fn persisted(&mut self, seq: PersistSeq) -> Vec<Action> {
        self.beginnings = self.beginnings.saturating_sub(u32::from(seq == 0));
        if self.running.is_some() {
            self.durable = self.durable.max(seq);
        } else if let Some(set) = self.formation.set().cloned().filter(|_| self.beginnings == 0) {
            // The record of the owner has just become durable. All before it were of an earlier start.
            self.run(&set, Saved::default());
        }
        std::mem::take(&mut self.actions)
    }

    fn incarnation(&self) -> u64 {
        self.formation.set_hash()
    }

    /// When a cluster yields, the performs that it was never sent run in the other one.
    fn is_restored(&self) -> bool {
        true
    }

    fn id(&self) -> String {
        self.id.clone()
    }

    fn name(&self, node: NodeId, own: Option<&Raft>) -> Option<String> {
        self.formation.member(node, own).map(|member| member.id)
    }

    fn label(&self, node: NodeId) -> String {
        format!("member {node}")
    }

    fn present(&self) -> usize {
        self.formation.present()
    }

    fn is_last(&self) -> bool {
        self.formation.is_last()
    }

    fn complete(&self, status: &mut Status, own: Option<&Raft>) {
        status.size = self.formation.size();
        if let Some(set) = self.formation.set() {
            status.present = set.members().len();
            // Without a running Raft, or while this node is not a member yet, the members are those
            // of the set.
            if own.is_none_or(|raft| raft.members().is_empty()) {
                status.members = set.members().iter().map(|member| member.id.clone()).collect();
            }
        }
    }

    fn set(&self) -> Option<&Set> {
        self.formation.set()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formation::Member;

    #[test]
    fn a_record_without_a_nonce_or_without_members_is_not_gone_on_with() {
        let set = |members| Set::new(members).expect("a set");
        let good = Owner {
            cluster: "test".into(),
            id: "a".into(),
            nonce: 5,
            set: set(vec![Member { id: "a".into(), nonce: 5 }]),
        };
        assert!(good.is_possible());
        assert!(!Owner { nonce: 0, ..good.clone() }.is_possible());
        // Only damage makes such a set.
        let empty = postcard::from_bytes(&[0]).expect("a list without members");
        assert!(!Owner { set: empty, ..good }.is_possible());
    }
}
