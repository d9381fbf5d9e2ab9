//! Describes a Raft cluster: which nodes reach a majority, and what follows from that.

use std::collections::BTreeMap;

use conflux::raft::RoleName;

use super::{Paragraph, about};
use crate::watch::{Glance, Kind, Role, View};

/// The title and the text for a fixed cluster, or for the cluster of a browser.
pub(super) fn describe(view: &View, nodes: Vec<Glance>) -> (String, Vec<Paragraph>) {
    let cluster = Cluster { view, nodes };
    if view.kind == Kind::Browser && !view.places[..view.ring].iter().any(|tab| tab.up) {
        let text = "No node runs, and the browser's storage keeps what was stored. Open a tab to \
                    start the cluster.";
        return ("No tab is open".into(), vec![vec![text.into()]]);
    }
    let leader = cluster.all().filter(|it| cluster.can_commit(*it));
    let leader = leader.max_by_key(|it| cluster.nodes[*it].term);
    let (title, main) = match leader {
        Some(leader) => cluster.with_leader(leader),
        None => cluster.without_leader(),
    };
    let paragraphs = vec![
        [cluster.stopped(), main].concat(),
        [cluster.minorities(leader), cluster.remedy().into_iter().collect()].concat(),
        [cluster.other_leaders(leader), cluster.requests(leader)].concat(),
    ];
    (title, paragraphs)
}

/// Nodes are identified by their index, which is the same in `view.nodes` and in `nodes`.
struct Cluster<'a> {
    view: &'a View,
    nodes: Vec<Glance>,
}

impl Cluster<'_> {
    /// The nodes that were not deleted.
    fn all(&self) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(|node| self.nodes[*node].place.is_some())
    }

    fn names(&self, include: impl Fn(usize) -> bool) -> Vec<&str> {
        self.all().filter(|node| include(*node)).map(|node| &*self.nodes[node].name).collect()
    }

    fn runs(&self, node: usize) -> bool {
        self.nodes[node].up && !self.nodes[node].frozen
    }

    fn is(&self, node: usize, role: RoleName) -> bool {
        self.runs(node) && self.nodes[node].role == Role::Raft(role)
    }

    /// Whether both run, and messages get through in both directions. A node reaches itself.
    fn reaches(&self, one: usize, other: usize) -> bool {
        let cuts = &self.view.cuts;
        let is_cut = cuts.contains(&(one, other)) || cuts.contains(&(other, one));
        self.runs(one) && self.runs(other) && !is_cut
    }

    /// The voters by this node's own configuration, which the view spells `{1 2 3, learners 4}`.
    fn voters(&self, node: usize) -> Vec<String> {
        let members = self.view.nodes[node].members.trim_matches(['{', '}']);
        let voters = members.split(',').next().unwrap_or_default();
        voters.split_whitespace().map(|number| format!("n{number}")).collect()
    }

    /// The voters that this node reaches.
    fn reached(&self, node: usize) -> Vec<usize> {
        let voters = self.voters(node);
        let is_voter = |other: &usize| voters.contains(&self.nodes[*other].name);
        self.all().filter(is_voter).filter(|other| self.reaches(node, *other)).collect()
    }

    fn majority(&self, node: usize) -> usize {
        self.voters(node).len() / 2 + 1
    }

    fn has_majority(&self, node: usize) -> bool {
        self.reached(node).len() >= self.majority(node)
    }

    /// Whether it is a voter that reaches a majority.
    fn can_campaign(&self, node: usize) -> bool {
        self.view.nodes[node].member == "voter" && self.has_majority(node)
    }

    /// Whether its log is also recent enough for the votes of a majority (paper §5.4.1).
    fn can_win(&self, node: usize) -> bool {
        let would_vote =
            |it: &usize| self.nodes[node].last.is_up_to_date_with(self.nodes[*it].last);
        let votes = self.reached(node).into_iter().filter(would_vote).count();
        self.can_campaign(node) && votes >= self.majority(node)
    }

    /// Whether it leads, and reaches a majority that has not moved on to a newer term.
    fn can_commit(&self, node: usize) -> bool {
        let accepts = |other: &usize| self.nodes[*other].term <= self.nodes[node].term;
        self.is(node, RoleName::Leader)
            && self.has_majority(node)
            && self.reached(node).iter().all(accepts)
    }

    fn is_served(&self, node: usize, leader: Option<usize>) -> bool {
        leader.is_some_and(|leader| self.reaches(node, leader))
    }

    fn stopped(&self) -> Vec<String> {
        let down = self.names(|node| !self.nodes[node].up);
        let down = match self.view.kind {
            Kind::Browser => {
                about(&down, "is stored, but not running.", "are stored, but not running.")
            }
            _ => about(&down, "is dead.", "are dead."),
        };
        let frozen = self.names(|node| self.nodes[node].up && self.nodes[node].frozen);
        down.into_iter().chain(about(&frozen, "is frozen.", "are frozen.")).collect()
    }

    fn with_leader(&self, leader: usize) -> (String, Vec<String>) {
        let Glance { name, term, .. } = &self.nodes[leader];
        let mut sentences = vec![match (self.reached(leader).len(), self.voters(leader).len()) {
            (_, 1) => format!("{name} needs only one voter, so it can commit writes."),
            (reached, voters) => format!(
                "{name} reaches {reached} of {voters} voters. That is a majority, so it can commit \
                 writes."
            ),
        }];
        let is_cut_off = |node: usize| self.runs(node) && !self.reaches(node, leader);
        sentences.extend(about(
            &self.names(|node| is_cut_off(node) && self.can_campaign(node)),
            "cannot reach the leader. It cannot replace it either: nodes that still get heartbeats \
             refuse to vote.",
            "cannot reach the leader. They cannot replace it either: nodes that still get \
             heartbeats refuse to vote.",
        ));
        (format!("{name} leads term {term}"), sentences)
    }

    fn without_leader(&self) -> (String, Vec<String>) {
        if !self.all().any(|node| self.runs(node)) {
            return ("No node is running".into(), Vec::new());
        }
        let connected = self.names(|node| self.can_campaign(node));
        if connected.is_empty() {
            return ("No voter reaches a majority".into(), Vec::new());
        }
        if !self.all().any(|node| self.can_win(node)) {
            let why = about(
                &connected,
                "reaches a majority, but its log is behind, so it does not get the votes.",
                "reach a majority, but their logs are behind, so they do not get the votes.",
            );
            return ("No node can win an election".into(), why.into_iter().collect());
        }
        let can = about(
            &connected,
            "reaches a majority, so it can be elected.",
            "reach a majority, so they can elect a leader.",
        );
        let asks =
            |node| self.is(node, RoleName::PreCandidate) || self.is(node, RoleName::Candidate);
        let candidates = self.names(|node| asks(node) && self.can_campaign(node));
        let start = match self.view.kind {
            // Idle nodes of a browser have no timeout. They notice a released lock instead.
            Kind::Browser => "An election starts when a node notices that it has no leader.",
            _ => "An election starts when a timeout expires: watch the rings.",
        };
        let (title, next) = match about(&candidates, "asks for votes.", "ask for votes.") {
            Some(asking) => ("An election is under way", asking),
            None => ("The majority has no leader", start.into()),
        };
        (title.into(), can.into_iter().chain([next]).collect())
    }

    /// The voters that reach neither a majority nor the leader.
    fn minorities(&self, leader: Option<usize>) -> Vec<String> {
        let mut sides = BTreeMap::<_, Vec<&str>>::new();
        for node in self.all().filter(|node| self.runs(*node) && !self.is_served(*node, leader)) {
            if self.view.nodes[node].member == "voter" && !self.has_majority(node) {
                let counts = (self.reached(node).len(), self.voters(node).len());
                sides.entry(counts).or_default().push(&self.nodes[node].name);
            }
        }
        let describe = |((reached, voters), names): (&(usize, usize), &Vec<&str>)| {
            let count = format!("only {reached} of {voters} voters");
            let cannot = "can neither elect a leader nor commit";
            about(
                names,
                &format!("reaches {count} (itself included), so it {cannot}."),
                &format!("each reach {count} (themselves included), so they {cannot}."),
            )
        };
        let mut sentences: Vec<_> = sides.iter().filter_map(describe).collect();
        if !sentences.is_empty() {
            sentences
                .push("Both need a majority, so that two sides never decide differently.".into());
        }
        sentences
    }

    /// The nodes that have the role of a leader, but are not the one that can commit.
    fn other_leaders(&self, leader: Option<usize>) -> Vec<String> {
        let newest = self.nodes.iter().map(|node| node.term).max().unwrap_or(0);
        let describe = |node: usize| {
            let Glance { name, term, .. } = &self.nodes[node];
            let why = match self.has_majority(node) {
                false => ": it steps down unless a majority responds in time",
                true if *term < newest => ": it has not seen the newer term yet",
                true => "",
            };
            format!("{name} still acts as the leader of term {term}{why}.")
        };
        let is_other = |node: &usize| self.is(*node, RoleName::Leader) && Some(*node) != leader;
        self.all().filter(is_other).map(describe).collect()
    }

    fn requests(&self, leader: Option<usize>) -> Vec<String> {
        let waiting = |served: bool| {
            self.names(|it| self.view.nodes[it].waiting > 0 && self.is_served(it, leader) == served)
        };
        let served =
            about(&waiting(true), "has a request in progress.", "have requests in progress.");
        let blocked = about(
            &waiting(false),
            "has a request that waits until it reaches a leader with a majority.",
            "have requests that wait until they reach a leader with a majority.",
        );
        served.into_iter().chain(blocked).collect()
    }

    /// What brings a majority back, if there is none.
    fn remedy(&self) -> Option<String> {
        if self.all().any(|node| self.can_win(node) || self.can_commit(node)) {
            return None;
        }
        if self.view.kind == Kind::Browser {
            let runs = self.view.places[..self.view.ring].iter().any(|tab| tab.up && !tab.frozen);
            return Some(match runs {
                true => "An open tab starts or takes over the nodes that a majority needs.".into(),
                false => "Resume a tab, or open another one.".into(),
            });
        }
        let remedies = [
            (self.nodes.iter().any(|node| !node.up), "restart dead nodes"),
            (self.nodes.iter().any(|node| node.up && node.frozen), "resume frozen nodes"),
            (!self.view.cuts.is_empty(), "reconnect the links"),
        ];
        let remedies: Vec<_> = remedies.iter().filter(|it| it.0).map(|it| it.1).collect();
        (!remedies.is_empty()).then(|| format!("To recover, {}.", remedies.join(" or ")))
    }
}
