//! Flow control between a guest and its relay. The room simulator has it on slow links.

use conflux::flow::{Flow, Frame, Lane, Queue, Side};
use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::presence::{self, EVERYONE};
use conflux::raft::{Blob, Time};
use conflux::room::{Chunk, FromRelay, ToKeeper, ToRelay};
use conflux::store::{self, Body};
use conflux::wire::{FrameWriter, Header, WireError};
use rand::{Rng, RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

/// Encodes messages as one frame.
macro_rules! frame {
    ($from:expr => $to:expr, $($message:expr),+) => {{
        let header = Header { cluster: 1, set: 0, from: $from, to: $to, version: 1 };
        let mut writer = FrameWriter::new(header);
        $(writer.push(&$message);)+
        Blob::from(writer.finish().remove(0))
    }};
}

fn cursor(count: u32, asks: bool) -> Message {
    Message::Presence(presence::Message { id: String::new(), count, asks, value: "[1,2]".into() })
}

fn to_store(body: Body) -> Message {
    Message::Node(Packet::Store(store::Message { term: 300, body }))
}

fn state(data: Blob) -> Blob {
    frame!(7 => 8, to_store(Body::State { at: Default::default(), total: 1, offset: 0, data }))
}

fn proposal(entry: Blob) -> Blob {
    let propose = ToKeeper::Propose { prev: Default::default(), entries: vec![entry] };
    frame!(0 => 0, ToRelay::Keeper(propose))
}

fn noise(length: usize) -> Blob {
    let mut bytes = vec![0; length];
    Xoshiro256PlusPlus::seed_from_u64(1).fill_bytes(&mut bytes);
    bytes.into()
}

/// One direction of a connection.
struct Link {
    side: Side,
    queue: Queue,
    sender: Flow,
    receiver: Flow,
    now: Time,
    round_trip: Time,
    bytes: usize,
}

impl Link {
    fn new(side: Side, round_trip: Time) -> Self {
        let other = if side == Side::Guest { Side::Relay } else { Side::Guest };
        let (sender, receiver) = (Flow::new(side, 1 << 20), Flow::new(other, 1 << 20));
        let queue = Queue::new(side);
        let mut link = Self { side, queue, sender, receiver, now: 0, round_trip, bytes: 0 };
        assert_eq!(link.exchange(), Ok(Vec::new()));
        link
    }

    fn push(&mut self, frame: &Blob) {
        self.queue.push(Frame::new(frame.clone(), self.side));
    }

    fn write(&mut self) -> Vec<Blob> {
        std::iter::from_fn(|| self.sender.poll(self.now, &mut |lane| self.queue.pop(lane)))
            .collect()
    }

    /// One round trip. Returns the frames that arrive.
    fn exchange(&mut self) -> Result<Vec<Blob>, WireError> {
        let mut frames = Vec::new();
        for message in self.write() {
            self.bytes += message.len();
            let arrival = self.now + self.round_trip / 2;
            frames.extend(self.receiver.receive(arrival, message.as_slice())?);
        }
        self.now += self.round_trip;
        while let Some(ack) = self.receiver.poll(self.now, &mut |_| None) {
            self.sender.receive(self.now, ack.as_slice())?;
        }
        Ok(frames)
    }
}

#[test]
fn the_content_of_a_frame_decides_its_lane() {
    let chunk = Chunk { at: Default::default(), number: 0, count: 1, data: "x".into() };
    let left = Message::Relay(FromRelay::Left { guest: 7 });
    for (side, frame, lane) in [
        (Side::Guest, frame!(0 => 0, ToRelay::Chunk(chunk.clone())), Lane::Bulk),
        (Side::Guest, proposal("x".into()), Lane::Ordered),
        (Side::Guest, state("x".into()), Lane::Bulk),
        (Side::Relay, state("x".into()), Lane::Bulk),
        // The log continues this snapshot, and must not overtake it.
        (Side::Relay, frame!(0 => 8, Message::Relay(FromRelay::Chunk(chunk))), Lane::Ordered),
        (Side::Guest, frame!(1 => EVERYONE, cursor(1, false)), Lane::Presence),
        (Side::Relay, frame!(7 => 8, cursor(1, false), to_store(Body::Seek)), Lane::Ordered),
        (Side::Relay, frame!(0 => 0, left), Lane::Presence),
        // A guest must not displace the presence of another.
        (Side::Relay, frame!(9 => 8, left), Lane::Ordered),
    ] {
        let mut queue = Queue::new(side);
        queue.push(Frame::new(frame.clone(), side));
        assert!(queue.pop(lane).is_some(), "{:?}", frame.as_slice());
        assert_eq!(queue.bytes(), 0);
    }
}

#[test]
fn newer_presence_replaces_older_but_joining_and_leaving_arrive() {
    let mut link = Link::new(Side::Relay, 100);
    let moved = |guest, count| frame!(guest => EVERYONE, cursor(count, false));
    let joined = |guest| frame!(guest => EVERYONE, cursor(0, true));
    let left = |guest| frame!(0 => 0, Message::Relay(FromRelay::Left { guest }));
    for frame in [moved(7, 1), joined(8), left(7), moved(8, 1), joined(7), left(8)] {
        link.push(&frame);
    }
    for count in 1..=1_000 {
        link.push(&moved(9, count));
        link.push(&moved(7, count));
    }
    assert!(link.queue.bytes() < 1_000);
    let expected = vec![left(7), joined(7), moved(7, 1_000), left(8), moved(9, 1_000)];
    assert_eq!(link.exchange(), Ok(expected));
}

#[test]
fn a_crowd_shares_one_message_for_each_move() {
    let mut link = Link::new(Side::Relay, 1);
    let mut batches = 0;
    for count in 0..1_000 {
        for guest in (1..=99).filter(|guest| guest % 33 == u64::from(count) % 33) {
            link.push(&frame!(guest => EVERYONE, cursor(count, false)));
        }
        batches += usize::from(!link.exchange().unwrap().is_empty());
    }
    assert!((30..=40).contains(&batches), "{batches} in a second");
}

#[test]
fn bulk_waits_for_acknowledgements_and_a_perform_does_not() {
    let mut link = Link::new(Side::Guest, 100);
    let (bulk, perform) = (state(noise(500_000)), proposal(noise(300_000)));
    link.push(&bulk);
    assert_eq!(link.exchange(), Ok(Vec::new()));
    assert!(link.bytes < 9_000, "{}", link.bytes);
    link.push(&perform);
    assert_eq!(link.exchange(), Ok(vec![perform]));
    let rest: Vec<_> = (0..6).flat_map(|_| link.exchange().unwrap()).collect();
    assert_eq!(rest, [bulk], "the window grows on an idle link");
}

#[test]
fn the_window_recovers_when_the_round_trip_becomes_longer() {
    let mut link = Link::new(Side::Guest, 20);
    link.round_trip = 400;
    link.push(&state(noise(500_000)));
    assert!((0..30).any(|_| !link.exchange().unwrap().is_empty()));
}

#[test]
fn large_frames_are_compressed_unless_the_other_side_is_local() {
    let json: String = (0..10_000).map(|id| format!(r#"{{"id":{id},"type":"note"}},"#)).collect();
    let frame = proposal(json.as_str().into());
    for side in [Side::Guest, Side::Relay] {
        for (round_trip, expected) in [(40, 0..json.len() / 5), (1, json.len()..usize::MAX)] {
            let mut link = Link::new(side, round_trip);
            link.push(&frame);
            assert_eq!(link.exchange(), Ok(vec![frame.clone()]));
            assert!(expected.contains(&link.bytes), "{}", link.bytes);
        }
    }
}

#[test]
fn the_relay_limits_the_decompressed_size_and_the_expansion() {
    let zeros = |length| proposal(vec![0; length].into());
    let mut link = Link::new(Side::Guest, 100);
    link.push(&zeros(1_000_000));
    assert_eq!(link.exchange(), Ok(vec![zeros(1_000_000)]));
    link.push(&zeros(1_100_000));
    assert_eq!(link.exchange(), Err(WireError::TooLarge));
    // A relay does not pad its blocks, so it stands in for a guest that ignores the limit.
    let mut link =
        Link { receiver: Flow::new(Side::Relay, 1 << 20), ..Link::new(Side::Relay, 100) };
    link.push(&zeros(100_000));
    assert_eq!(link.exchange(), Err(WireError::Malformed));
}

#[test]
fn damaged_messages_are_refused_without_a_panic() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut link = Link::new(Side::Guest, 100);
    link.push(&proposal("some text ".repeat(500).as_str().into()));
    // The second acknowledges every segment, at the end of time.
    let ack = [&[0, 99][..], &[255; 9], &[1]].concat();
    let messages = [link.write().remove(0).as_slice().to_vec(), ack];
    let mut refused = 0;
    for message in messages.iter().cycle().take(1_000) {
        let mut damaged = message.clone();
        damaged[rng.random_range(0..message.len().min(40))] = rng.random();
        refused += usize::from(Link::new(Side::Guest, 100).receiver.receive(0, &damaged).is_err());
    }
    assert!(refused > 100, "{refused}");
}

#[test]
fn the_format_stays_the_same() {
    let mut guest = Flow::new(Side::Guest, usize::MAX);
    assert_eq!(guest.poll(0, &mut |_| None).unwrap().as_slice(), [1, 1, 1, 0, 0, 0, 1]);
    // Segment 5 is a batch of two frames.
    let batch = [1, 1, 5, 1, 1, 0, 1, 4, 1, b'a', 1, b'b'];
    assert_eq!(guest.receive(9, &batch), Ok(vec!["a".into(), "b".into()]));
    assert_eq!(guest.poll(9, &mut |_| None).unwrap().as_slice(), [0, 5, 9]);
    // A bulk frame as raw DEFLATE.
    assert_eq!(guest.receive(9, &[1, 0, 2, 1, 1, 1, 3, 0x4b, 4, 0]), Ok(vec!["a".into()]));
}
