//! The lines between relays: messages have numbers, so that nobody goes on when one is missing.
//!
//! A bus such as Redis may lose messages without a word. Guests rely on hearing every record, so a gap ends
//! what two relays have in common: the guests concerned enter again, with what they have. Each relay also
//! says every second that it lives, which shows whether the last messages have arrived.

use std::collections::BTreeMap;

use conflux::room::service::{RelayId, ToBranch, ToRoom};
use serde::{Deserialize, Serialize};

use super::announcements::Gossip;
use crate::random;

/// How often a relay says that it lives, in ms.
pub(crate) const ALIVE_EVERY: u64 = 1_000;
/// After which silence a relay is given up, in ms.
const SILENCE: u64 = 4_000;

/// What a relay tells another one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Content {
    /// It lives.
    Alive,
    /// It has missed something on this line.
    Broken(u64),
    /// For a room that the other relay keeps.
    ToRoom(String, ToRoom),
    /// For the other relay's branch of a room.
    ToBranch(String, ToBranch),
    /// About services. It has no number, so its loss leaves no gap.
    Gossip(Gossip),
}

/// A message between two relays.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Envelope {
    pub(crate) from: RelayId,
    /// The line's number, which is random.
    line: u64,
    /// The first message of a line has number 1.
    number: u64,
    content: Content,
}

/// A line on which another relay speaks.
#[derive(Clone, Copy, Debug)]
enum Heard {
    /// The next message has this number.
    Whole { line: u64, next: u64 },
    /// A message was lost, so nothing else on this line counts.
    Broken { line: u64 },
}

#[derive(Debug)]
struct Peer {
    /// The line on which this relay speaks, and the number of the next message.
    own: (u64, u64),
    heard: Option<Heard>,
    heard_at: u64,
}

/// The lines from and to other relays. Times are in ms.
#[derive(Debug)]
pub(crate) struct Lines {
    id: RelayId,
    peers: BTreeMap<RelayId, Peer>,
}

/// What follows from a message.
#[derive(Debug, Default)]
pub(crate) struct Received {
    /// What the two relays had in common is over.
    pub(crate) is_lost: bool,
    pub(crate) content: Option<Content>,
    /// To be sent back.
    pub(crate) answer: Option<Envelope>,
}

impl Lines {
    pub(crate) fn new(id: RelayId) -> Self {
        Self { id, peers: BTreeMap::new() }
    }

    fn peer(&mut self, now: u64, relay: RelayId) -> &mut Peer {
        let new = || Peer { own: (random(), 1), heard: None, heard_at: now };
        self.peers.entry(relay).or_insert_with(new)
    }

    /// The next message to another relay.
    pub(crate) fn send(&mut self, now: u64, to: RelayId, content: Content) -> Envelope {
        let from = self.id;
        if matches!(content, Content::Gossip(_)) {
            return Envelope { from, line: 0, number: 0, content };
        }
        let (line, number) = &mut self.peer(now, to).own;
        *number += 1;
        Envelope { from, line: *line, number: *number - 1, content }
    }

    /// Another relay has sent this.
    pub(crate) fn receive(&mut self, now: u64, envelope: Envelope) -> Received {
        let Envelope { from, line, number, content } = envelope;
        if matches!(content, Content::Gossip(_)) {
            return Received { content: Some(content), ..Received::default() };
        }
        let peer = self.peer(now, from);
        peer.heard_at = now;
        let is_alive = matches!(content, Content::Alive);
        let (heard, is_lost) = match peer.heard {
            Some(Heard::Whole { line: old, next }) if old == line => {
                if number == next {
                    (Heard::Whole { line, next: next + 1 }, false)
                } else {
                    (Heard::Broken { line }, true)
                }
            }
            Some(Heard::Broken { line: old }) if old == line => (Heard::Broken { line }, false),
            before => {
                let is_first = number == 1;
                // If this is the middle of a line, this relay has forgotten what the two had in common, and
                // may have begun anew before the other one knows.
                let was_whole = matches!(before, Some(Heard::Whole { .. })) || !is_first;
                let new =
                    if is_first { Heard::Whole { line, next: 2 } } else { Heard::Broken { line } };
                (new, was_whole)
            }
        };
        let was_broken = matches!(peer.heard, Some(Heard::Broken { line: old }) if old == line);
        peer.heard = Some(heard);
        let mut received = Received { is_lost, ..Received::default() };
        // This counts on a broken line, too: otherwise two of them would stay broken.
        if let Content::Broken(own) = content {
            if self.peer(now, from).own.0 == own {
                self.begin_anew(from);
                received.is_lost = true;
            }
        } else if matches!(heard, Heard::Whole { .. }) {
            received.content = (!is_alive).then_some(content);
        }
        // The answer may be lost as well, so it is repeated every second.
        if matches!(heard, Heard::Broken { .. }) && (!was_broken || is_alive) {
            received.answer = Some(self.send(now, from, Content::Broken(line)));
        }
        received
    }

    /// From now on this relay speaks to another one on a new line.
    fn begin_anew(&mut self, relay: RelayId) {
        if let Some(peer) = self.peers.get_mut(&relay) {
            peer.own = (random(), 1);
        }
    }

    /// A second has passed. Returns what to tell other relays, and which of them are lost.
    pub(crate) fn tick(&mut self, now: u64) -> (Vec<(RelayId, Envelope)>, Vec<RelayId>) {
        let is_silent = |peer: &Peer| now.saturating_sub(peer.heard_at) > SILENCE;
        let lost: Vec<_> = self
            .peers
            .iter()
            .filter(|(_, peer)| is_silent(peer))
            .map(|(relay, _)| *relay)
            .collect();
        self.peers.retain(|relay, _| !lost.contains(relay));
        let relays: Vec<_> = self.peers.keys().copied().collect();
        let alive = |relay| (relay, self.send(now, relay, Content::Alive));
        (relays.into_iter().map(alive).collect(), lost)
    }

    /// Another relay hears nothing.
    pub(crate) fn lose(&mut self, relay: RelayId) {
        self.peers.remove(&relay);
    }

    /// The bus was not there, so everything may be lost. Returns all other relays.
    pub(crate) fn lose_all(&mut self) -> Vec<RelayId> {
        std::mem::take(&mut self.peers).into_keys().collect()
    }
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _};
    use rand_xoshiro::Xoshiro256PlusPlus;

    use super::*;

    fn two() -> [Lines; 2] {
        [Lines::new(1), Lines::new(2)]
    }

    fn word(text: &str) -> Content {
        let reason = crate::queue::CloseReason::Other(1, text.into());
        Content::ToBranch("room".into(), ToBranch::CloseAll(reason))
    }

    fn said(received: &Received) -> Option<String> {
        let Some(Content::ToBranch(_, ToBranch::CloseAll(reason))) = &received.content else {
            return None;
        };
        Some(reason.code_and_reason().1.into())
    }

    #[test]
    fn messages_arrive_as_long_as_none_is_missing() {
        let [mut one, mut two] = two();
        for (now, text) in ["a", "b", "c"].into_iter().enumerate() {
            let envelope = one.send(now as u64, 2, word(text));
            let received = two.receive(now as u64, envelope);
            assert_eq!((said(&received).as_deref(), received.is_lost), (Some(text), false));
        }
    }

    /// Two relays that count, each for itself, while messages are lost.
    #[test]
    fn whatever_is_lost_nobody_misses_a_message_without_being_told() {
        for seed in 0..200 {
            let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
            let mut relays = two();
            // What each has said last, and what each has heard last since it was told of a loss.
            let (mut said_last, mut heard_last) = ([0_u64; 2], [None::<u64>; 2]);
            for step in 0..200 {
                let now = step * 100;
                let calm = step > 150;
                let speaker = rng.random_range(0..2);
                let mut sent = Vec::new();
                if step % 10 == 0 {
                    for (to, relay) in [1, 0].into_iter().zip(&mut relays) {
                        sent.extend(relay.tick(now).0.into_iter().map(|(_, alive)| (to, alive)));
                    }
                } else {
                    said_last[speaker] += 1;
                    let word = word(&said_last[speaker].to_string());
                    sent.push((1 - speaker, relays[speaker].send(now, 2 - speaker as u64, word)));
                }
                while let Some((to, envelope)) = sent.pop() {
                    if !calm && rng.random_range(0..10) == 0 {
                        continue;
                    }
                    let received = relays[to].receive(now, envelope);
                    if received.is_lost {
                        heard_last[to] = None;
                    }
                    if let Some(text) = said(&received) {
                        let number: u64 = text.parse().expect("a number");
                        let expected = heard_last[to].map_or(number, |last| last + 1);
                        assert_eq!(number, expected, "seed {seed}, step {step}");
                        heard_last[to] = Some(number);
                    }
                    sent.extend(received.answer.map(|answer| (1 - to, answer)));
                }
            }
            for speaker in [0, 1] {
                let envelope = relays[speaker].send(20_000, 2 - speaker as u64, word("last"));
                let heard = said(&relays[1 - speaker].receive(20_000, envelope));
                assert_eq!(heard.as_deref(), Some("last"), "seed {seed}: in the end all is well");
            }
        }
    }

    #[test]
    fn the_last_message_is_missed_within_a_second() {
        let [mut one, mut two] = two();
        two.receive(0, one.send(0, 2, word("a")));
        let _lost = one.send(0, 2, word("b"));
        let (alive, _) = one.tick(1_000);
        let received = two.receive(1_000, alive.into_iter().next().expect("a sign of life").1);
        assert!(received.is_lost);
        let told = one.receive(1_000, received.answer.expect("an answer"));
        assert!(told.is_lost, "the other relay's guests enter again");
        let received = two.receive(1_000, one.send(1_000, 2, word("c")));
        assert_eq!(said(&received).as_deref(), Some("c"));
    }

    #[test]
    fn when_only_one_relay_has_lost_the_bus_both_begin_anew() {
        let [mut one, mut two] = two();
        two.receive(0, one.send(0, 2, word("a")));
        one.receive(0, two.send(0, 1, word("b")));
        two.lose_all();
        // Its guests enter again before the other relay knows, which answers on its old line.
        one.receive(0, two.send(0, 1, word("c")));
        let received = two.receive(0, one.send(0, 2, word("d")));
        assert!(received.is_lost && received.content.is_none(), "they must enter once more");
        assert!(one.receive(0, received.answer.expect("an answer")).is_lost);
        assert_eq!(said(&two.receive(0, one.send(0, 2, word("e")))).as_deref(), Some("e"));
    }

    #[test]
    fn who_is_silent_is_given_up() {
        let [mut one, mut two] = two();
        two.receive(0, one.send(0, 2, word("a")));
        assert!(two.tick(4_000).1.is_empty());
        assert_eq!(two.tick(4_001).1, [1]);
        // A relay that was asleep and goes on is told that it has to begin anew.
        let received = two.receive(60_000, one.send(60_000, 2, word("b")));
        assert!(received.content.is_none());
        assert!(one.receive(60_000, received.answer.expect("an answer")).is_lost);
    }
}
