//! Presence: what each node says about itself and nobody keeps, such as a name or a cursor.
//!
//! A message carries the whole value, so that it does not matter if an earlier one was lost. Nodes
//! that use no presence neither send nor keep anything.
//!
//! - **Who joins** asks the others, and they say their values again. In clusters one message to
//!   everyone answers all who ask; in a room the answer goes to the one who asks, because there may
//!   be a thousand guests.
//! - **Who leaves** says so, if it still can. In clusters a value that is not repeated expires. In
//!   a room the relay tells whose connection has ended.
//! - **Numbers** tell late values from newer ones, because channels reorder. They begin at random:
//!   a tab that is loaded again often gets its old node's id, and must not seem to be late.
//! - **Frames of their own** (`EVERYONE`) carry it. So a newer value can replace one that
//!   waits, and nothing else is lost with it.
//! - **The user hears of others at most 60 times a second**, in one event for all: with fifty
//!   cursors a page would otherwise render 1,500 times a second. The own value is reported at
//!   once, so that a text field can show it.

use serde::{Deserialize, Serialize};

use crate::raft::{Blob, NodeId, Time};

/// The receiver of what is for every other node.
pub const EVERYONE: NodeId = NodeId::MAX;

/// The shortest time between two messages of a node, in ms.
const INTERVAL: Time = 16;
/// With more nodes than this the interval doubles, because traffic grows with their square.
const CROWD: usize = 8;
/// The shortest time between two reports to the user, in ms: a page is drawn as often.
const REPORT_INTERVAL: Time = 16;
/// How often a node of a cluster repeats its value, and looks for silent ones, in ms.
const REPEAT: Time = 10_000;
/// After this time of silence a node of a cluster is taken for dead, in ms.
const EXPIRY: Time = 25_000;
/// A message counts as late if its number is less than this below the newest one of its sender.
/// Numbers begin at random. So those of a node that has started again do not seem to be late.
const LATE: u32 = 1000;

/// What one node tells others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The sender's id in a cluster; empty in a room, where the relay vouches for it.
    pub id: String,
    /// The number of the message. Channels may deliver messages in another order.
    pub count: u32,
    /// The others are to say their values, too.
    pub asks: bool,
    /// The value, as JSON; empty if the node has none, or none any more.
    pub value: Blob,
}

/// What one node says about itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// The node's id. That of the own node is empty until the node has joined.
    pub id: String,
    /// It is the own node.
    pub is_own: bool,
    /// The value, as JSON; empty if there is none.
    pub value: Blob,
    /// The number of the newest message.
    count: u32,
    /// When that message arrived.
    heard: Time,
    /// The user does not know this value yet.
    is_news: bool,
}

impl Person {
    fn new(id: String, is_own: bool, count: u32) -> Self {
        Self { id, is_own, value: Blob::default(), count, heard: 0, is_news: false }
    }
}

/// What a node says about itself, and what it knows of the others.
#[derive(Debug)]
pub struct Presence {
    /// The own node, and behind it the others.
    people: Vec<Person>,
    /// Values expire, so they must be repeated.
    expires: bool,
    /// The application uses presence.
    is_used: bool,
    /// The node can send.
    is_joined: bool,
    /// The next message to everyone asks them.
    asks: bool,
    /// When to send the next message, and to whom.
    due: Option<(Time, NodeId)>,
    sent_at: Time,
    has_news: bool,
    reported_at: Time,
}

impl Presence {
    /// The presence of a node that has not joined. `count` is a random number. `expires`: the node
    /// is one of a cluster, and not a guest of a room.
    pub fn new(count: u32, expires: bool) -> Self {
        Self {
            people: vec![Person::new(String::new(), true, count)],
            expires,
            is_used: false,
            is_joined: false,
            asks: true,
            due: None,
            sent_at: 0,
            has_news: false,
            reported_at: 0,
        }
    }

    /// The application has set this node's value. The first call also says that the application
    /// uses presence.
    pub fn set(&mut self, now: Time, value: Blob) {
        if !std::mem::replace(&mut self.is_used, true) || self.people[0].value != value {
            self.update(0, value);
            self.schedule(now, EVERYONE);
        }
    }

    fn update(&mut self, place: usize, value: Blob) {
        let person = &mut self.people[place];
        if person.value != value {
            person.value = value;
            person.is_news = true;
            self.has_news = true;
        }
    }

    /// The node can send from now on, under this id.
    pub fn join(&mut self, now: Time, id: String) {
        let own = &mut self.people[0];
        if own.id != id {
            own.id = id;
            own.is_news |= !own.value.is_empty();
            self.has_news |= own.is_news;
        }
        (self.is_joined, self.asks) = (true, true);
        self.schedule(now, EVERYONE);
    }

    /// The node's id, while it can send.
    pub fn joined_as(&self) -> Option<&str> {
        self.is_joined.then_some(&self.people[0].id)
    }

    /// The node is about to lose the others, or has lost them. Returns what to tell them, if that
    /// is still possible.
    #[must_use]
    pub fn leave(&mut self) -> Option<Message> {
        self.forget_silent("", Time::MAX);
        let says = std::mem::take(&mut self.is_joined) && self.is_used;
        says.then(|| Message { value: Blob::default(), ..self.message() })
    }

    /// Another node has disconnected or died.
    pub fn forget(&mut self, id: &str) {
        self.forget_silent(id, 0);
    }

    /// Forgets what this node said, and who was not heard since then.
    fn forget_silent(&mut self, id: &str, since: Time) {
        for place in 1..self.people.len() {
            if self.people[place].id == id || self.people[place].heard < since {
                self.update(place, Blob::default());
            }
        }
    }

    /// Handles a message, whose sender is reached at `from`.
    pub fn receive(&mut self, now: Time, from: NodeId, message: Message) {
        let Message { id, count, asks, value } = message;
        if !self.is_used {
            return;
        }
        let place = self.people.iter().position(|person| person.id == id);
        let place = place.unwrap_or_else(|| {
            self.people.push(Person::new(id, false, count.wrapping_sub(1)));
            self.people.len() - 1
        });
        let person = &mut self.people[place];
        // Some channels bring back what a node has sent to everyone.
        if place == 0 || person.count.wrapping_sub(count) < LATE {
            return;
        }
        (person.count, person.heard) = (count, now);
        self.update(place, value);
        if asks && !self.people[0].value.is_empty() {
            // The more nodes there are, the longer they wait, each for another time.
            let wait = self.people[0].count as usize % self.people.len();
            self.schedule(now + wait as Time, from);
        }
    }

    fn schedule(&mut self, at: Time, to: NodeId) {
        let interval = if self.people.len() > CROWD { 2 * INTERVAL } else { INTERVAL };
        let at = at.max(self.sent_at + interval);
        self.due = Some(match self.due {
            Some((due, other)) => (due.min(at), if other == to { to } else { EVERYONE }),
            None => (at, to),
        });
    }

    fn message(&mut self) -> Message {
        let own = &mut self.people[0];
        own.count = own.count.wrapping_add(1);
        let id = if self.expires { own.id.clone() } else { String::new() };
        Message { id, count: own.count, asks: false, value: own.value.clone() }
    }

    /// The message to send now, and its receiver.
    #[must_use]
    pub fn take_message(&mut self, now: Time) -> Option<(NodeId, Message)> {
        let (at, to) = self.due?;
        if at > now || !self.is_joined || !self.is_used {
            return None;
        }
        self.sent_at = now;
        self.due = self.expires.then_some((now + REPEAT, EVERYONE));
        if self.expires {
            self.forget_silent("", now.saturating_sub(EXPIRY));
        }
        let asks = to == EVERYONE && std::mem::take(&mut self.asks);
        Some((to, Message { asks, ..self.message() }))
    }

    /// One of those who say something else than the user knows, and whether there are more. If
    /// `at_once`, also one who would wait because the last report was a moment ago.
    #[must_use]
    pub fn take_news(&mut self, now: Time, at_once: bool) -> Option<(Person, bool)> {
        if !self.has_news || !at_once && now < self.reported_at + REPORT_INTERVAL {
            return None;
        }
        let place = self.people.iter().position(|person| person.is_news)?;
        self.people[place].is_news = false;
        let person = self.people[place].clone();
        // In a cluster a late message may still arrive, and must not bring back who has left.
        if person.value.is_empty() && !person.is_own && !self.expires {
            self.people.swap_remove(place);
        }
        self.has_news = self.people.iter().any(|person| person.is_news);
        if !self.has_news {
            self.reported_at = now;
        }
        Some((person, self.has_news))
    }

    /// When to take messages and news again at the latest.
    pub fn deadline(&self) -> Option<Time> {
        let due = self.due.filter(|_| self.is_joined && self.is_used).map(|(at, _)| at);
        let report = self.has_news.then_some(self.reported_at + REPORT_INTERVAL);
        due.into_iter().chain(report).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Nodes whose messages arrive at once.
    struct Nodes {
        now: Time,
        nodes: Vec<(String, Presence)>,
        /// Who sent, to whom, and what.
        sent: Vec<(String, NodeId, Message)>,
    }

    impl Nodes {
        fn new(ids: &[&str], expires: bool) -> Self {
            // The first one is about to begin anew at 0.
            let numbers = (0..).map(|place: u32| place.wrapping_mul(0x9e37_79b9).wrapping_sub(2));
            let node = |(id, count): (&&str, _)| (id.to_string(), Presence::new(count, expires));
            let nodes = ids.iter().zip(numbers).map(node).collect();
            let mut nodes = Self { now: 1000, nodes, sent: Vec::new() };
            ids.iter().for_each(|id| nodes.node(id).join(1000, id.to_string()));
            nodes
        }

        fn node(&mut self, id: &str) -> &mut Presence {
            &mut self.nodes.iter_mut().find(|(it, _)| it == id).expect("a node").1
        }

        fn set(&mut self, id: &str, value: &str) {
            let now = self.now;
            self.node(id).set(now, value.into());
        }

        /// The address of a node: its place.
        fn address(&self, id: &str) -> NodeId {
            self.nodes.iter().position(|(it, _)| it == id).expect("a node") as NodeId
        }

        fn deliver(&mut self, from: &str, to: NodeId, message: &Message) {
            let (now, address) = (self.now, self.address(from));
            for (place, (_, node)) in (0..).zip(&mut self.nodes) {
                if place != address && [place, EVERYONE].contains(&to) {
                    // In a room the relay says who has sent something.
                    node.receive(now, address, Message { id: from.into(), ..message.clone() });
                }
            }
            self.sent.push((from.into(), to, message.clone()));
        }

        /// Lets time pass. Returns how many messages were sent.
        fn run(&mut self, ms: Time) -> usize {
            let (end, before) = (self.now + ms, self.sent.len());
            while self.now <= end {
                for place in 0..self.nodes.len() {
                    let now = self.now;
                    let (id, node) = &mut self.nodes[place];
                    let id = id.clone();
                    if let Some((to, message)) = node.take_message(now) {
                        self.deliver(&id, to, &message);
                    }
                }
                let next = self.nodes.iter().filter_map(|(_, node)| node.deadline()).min();
                self.now = next.unwrap_or(end + 1).max(self.now + 1);
            }
            self.now = end;
            self.sent.len() - before
        }

        /// What a node reports now, as `id value` or `id` alone.
        fn news(&mut self, id: &str) -> Vec<String> {
            let now = self.now;
            let show = |(Person { id, value, .. }, _): (Person, bool)| {
                let text = format!("{id} {}", String::from_utf8_lossy(value.as_slice()));
                text.trim_end().to_string()
            };
            let node = self.node(id);
            std::iter::from_fn(|| node.take_news(now, true)).map(show).collect()
        }
    }

    #[test]
    fn nothing_is_sent_or_kept_where_nobody_uses_presence() {
        let mut nodes = Nodes::new(&["a", "b", "c"], true);
        assert_eq!((nodes.run(100_000), nodes.node("a").deadline()), (0, None));
        nodes.set("a", "1");
        assert!(nodes.run(100) > 0);
        assert!(nodes.node("b").people.len() == 1 && nodes.news("b").is_empty());
    }

    #[test]
    fn everybody_who_uses_presence_hears_of_every_value() {
        for expires in [false, true] {
            let mut nodes = Nodes::new(&["a", "b", "c"], expires);
            nodes.set("a", "1");
            assert_eq!(nodes.news("a"), ["a 1"], "the own value is there at once");
            nodes.run(100);
            nodes.set("b", "2");
            nodes.set("c", "");
            nodes.run(100);
            assert_eq!(nodes.news("b"), ["b 2", "a 1"]);
            assert_eq!(nodes.news("c").len(), 2, "who only listens asks, too");
            nodes.set("a", "");
            nodes.run(100);
            assert_eq!(nodes.news("a"), ["a", "b 2"]);
            assert_eq!(nodes.news("b"), ["a"]);
        }
    }

    #[test]
    fn only_the_newest_value_is_sent_once_a_frame_and_half_as_often_in_a_crowd() {
        let ids = ["a", "b", "c", "d", "e", "f", "g", "h", "i"];
        for (count, expected) in [(CROWD, 60..=63), (CROWD + 1, 30..=32)] {
            let mut nodes = Nodes::new(&ids[..count], true);
            ids[..count].iter().for_each(|id| nodes.set(id, "0"));
            nodes.run(100);
            let mut sent = 0;
            for value in 1..990 {
                nodes.set("a", &value.to_string());
                sent += nodes.run(1);
            }
            assert!(expected.contains(&sent), "{sent} messages in a second");
            nodes.run(50);
            assert!(nodes.news("b").contains(&"a 989".into()));
        }
    }

    #[test]
    fn late_messages_are_ignored_unless_the_node_has_started_again() {
        let mut nodes = Nodes::new(&["a", "b"], true);
        nodes.set("b", "");
        for value in ["1", "2", "3"] {
            nodes.set("a", value);
            nodes.run(100);
        }
        assert_eq!(nodes.news("b"), ["a 3"]);
        for (from, to, message) in nodes.sent.clone() {
            nodes.deliver(&from, to, &message);
        }
        assert!(nodes.news("b").is_empty());
        // A late value must not bring back a node that has left, either.
        let goodbye = nodes.node("a").leave().expect("others know of it");
        nodes.deliver("a", EVERYONE, &goodbye);
        let last = nodes.sent[nodes.sent.len() - 2].clone();
        nodes.deliver("a", EVERYONE, &last.2);
        assert_eq!(nodes.news("b"), ["a"]);
        *nodes.node("a") = Presence::new(7, true);
        nodes.node("a").join(1000, "a".into());
        nodes.set("a", "4");
        nodes.run(100);
        assert_eq!(nodes.news("b"), ["a 4"]);
    }

    #[test]
    fn in_a_cluster_a_silent_node_is_forgotten_after_30_s_and_no_other() {
        let mut nodes = Nodes::new(&["a", "b", "c"], true);
        nodes.set("a", "1");
        nodes.set("b", "2");
        nodes.set("c", "");
        nodes.run(100);
        assert_eq!(nodes.news("c").len(), 2);
        let sent = nodes.run(100_000);
        assert!((28..=32).contains(&sent), "each node every 10 s: {sent}");
        assert!(nodes.news("c").is_empty());
        // The tab of `a` is frozen.
        nodes.node("a").is_joined = false;
        nodes.run(19_000);
        assert!(nodes.news("c").is_empty());
        nodes.run(12_000);
        assert_eq!(nodes.news("c"), ["a"]);
        assert!(nodes.news("b").contains(&"a".into()));
    }

    #[test]
    fn in_a_room_nothing_is_repeated_and_nobody_expires() {
        let mut nodes = Nodes::new(&["a", "b"], false);
        nodes.set("a", "1");
        nodes.set("b", "");
        nodes.run(100);
        assert_eq!((nodes.news("b"), nodes.run(100_000)), (vec!["a 1".to_string()], 0));
        assert!(nodes.news("b").is_empty());
        nodes.node("b").forget("a");
        assert_eq!(nodes.news("b"), ["a"]);
        nodes.node("b").forget("a");
        assert!(nodes.news("b").is_empty());
    }

    #[test]
    fn a_newcomer_to_a_room_is_answered_little_by_little_and_nobody_else_hears_the_answers() {
        let ids: Vec<_> = (100..200).map(|id| id.to_string()).collect();
        let ids: Vec<_> = ids.iter().map(String::as_str).collect();
        let mut nodes = Nodes::new(&ids, false);
        ids[1..].iter().for_each(|id| nodes.set(id, "here"));
        nodes.run(1000);
        nodes.set(ids[0], "new");
        let soon = nodes.run(50);
        assert!((30..=70).contains(&soon), "about one a ms: {soon}");
        assert_eq!(soon + nodes.run(100), 100);
        assert_eq!(nodes.news(ids[0]).len(), 100);
        let answers = &nodes.sent[nodes.sent.len() - 99..];
        assert!(answers.iter().all(|(_, to, _)| *to == 0));
    }

    #[test]
    fn who_loses_the_others_forgets_them_and_asks_again() {
        let mut nodes = Nodes::new(&["a", "b"], false);
        nodes.set("a", "1");
        nodes.set("b", "2");
        nodes.run(100);
        nodes.news("b");
        assert!(nodes.node("b").leave().is_some());
        assert!(nodes.node("b").leave().is_none(), "once is enough");
        assert_eq!(nodes.news("b"), ["a"]);
        nodes.node("a").forget("b");
        assert_eq!(nodes.run(1000), 0);
        let now = nodes.now;
        nodes.node("b").join(now, "b".into());
        nodes.run(100);
        assert_eq!(nodes.news("b"), ["a 1"]);
        assert_eq!(nodes.news("a").last().map(String::as_str), Some("b 2"));
        // As another node of an elastic cluster.
        nodes.node("b").join(now, "c".into());
        assert_eq!(nodes.news("b"), ["c 2"]);
    }

    #[test]
    fn the_user_hears_at_most_every_16_ms_of_others() {
        let mut presence = Presence::new(0, true);
        presence.join(1000, "me".into());
        presence.set(1000, "".into());
        let mut reports = 0;
        for now in 1000..2000 {
            let (id, count) = (now.to_string(), now as u32);
            presence.receive(now, now, Message { id, count, asks: false, value: "1".into() });
            while let Some((_, more)) = presence.take_news(now, false) {
                reports += usize::from(!more);
            }
            assert!(presence.deadline().is_some_and(|at| at <= now + REPORT_INTERVAL + 1000));
        }
        assert!((62..=64).contains(&reports), "{reports}");
        assert!(presence.take_news(2000, true).is_some());
    }
}
