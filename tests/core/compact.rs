//! The compact form of frames on a guest's connection. The room simulator has it too.

use std::collections::VecDeque;

use conflux::encode::encode;
use conflux::flow::{Flow, Frame, Side};
use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::raft::Blob;
use conflux::room::{Content, FromRelay, Position, Record, Stored, ToKeeper, ToRelay};
use conflux::store::{self, Body, Command, Request, SessionRef};
use conflux::wire::{FrameWriter, Header, WireError};
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Rng;

use Side::{Guest, Relay};

const SESSION: u64 = 300;
const EPOCH: u64 = 700_000;
const NOTE: &str = r#"["doc","notes",["76ce34b7-5f4d-4c6b-9060-15bf4e077f4b"],"text"]"#;

fn frame(to: u64, message: &impl serde::Serialize) -> Blob {
    let header = Header { cluster: u64::MAX, set: 0, from: 0, to, version: 1 };
    let mut writer = FrameWriter::new(header);
    writer.push(message);
    writer.finish().remove(0).into()
}

fn performs(session: u64, first: u64, actions: &[String]) -> Blob {
    let request = |action| Request {
        method: Some("dispatch".into()),
        args: format!("[{action}]").as_str().into(),
    };
    let session = SessionRef { id: session, nonce: u64::MAX };
    let requests = actions.iter().map(request).collect();
    let body = Body::Perform { session, ack: first, first, requests };
    frame(u64::MAX - 1, &Message::Node(Packet::Store(store::Message { term: EPOCH, body })))
}

fn perform(seq: u64, action: &str) -> Blob {
    performs(SESSION, seq, &[action.into()])
}

fn entry(session: u64, seq: u64, action: &str) -> Blob {
    let (verdicts, action) = (Vec::new(), action.into());
    let command = Command::Action { version: 1, session, seq, ack: seq, verdicts, action };
    [&encode(&command)[..], b"\x01\"ann\""].concat().into()
}

fn records(entries: Vec<Blob>) -> Blob {
    let record = Record { id: u64::MAX, epoch: EPOCH, content: Content::Entries(entries) };
    let stored = Stored { end: Position::new(10_000, EPOCH), record };
    frame(0, &Message::Relay(FromRelay::Records(vec![stored])))
}

fn record(session: u64, seq: u64, action: &str) -> Blob {
    records(vec![entry(session, seq, action)])
}

/// A change as a page sends it.
fn sent(edits: &str) -> String {
    let change = committed(edits);
    format!(r#"{},"bases":{{"doc":"ja7ppnlz59"}}}}"#, &change[..change.len() - 1])
}

fn committed(edits: &str) -> String {
    format!(r#"{{"type":"@@conflux/change","label":"set","edits":[{edits}]}}"#)
}

fn set(path: &str, value: &str) -> String {
    format!(r#"{{"op":"set","path":{path},"value":{value}}}"#)
}

/// A text that makes its edits as `sync/merge/text-writer.js` does.
struct Text {
    units: Vec<u16>,
    revision: u32,
}

impl Text {
    fn new(text: &str) -> Self {
        Self { units: text.encode_utf16().collect(), revision: 5_000 }
    }

    /// The change as it is sent, and as it is committed.
    fn edit(&mut self, at: usize, removed: usize, insert: &str) -> (String, String) {
        let json = |units: &[u16]| {
            String::from_utf16_lossy(units).replace('"', "\\\"").replace('\n', "\\n")
        };
        let (length, end, inserted) = (self.units.len(), at + removed, Self::new(insert).units);
        let (before, after) = (json(&self.units[at - 24..at]), json(&self.units[end..end + 24]));
        let (remove, insert) = (json(&self.units[at..end]), json(&inserted));
        self.units.splice(at..end, inserted);
        let revision = self.revision;
        self.revision += 1;
        let edit = format!(
            r#"{{"op":"text","path":{NOTE},"id":"0pdf13lr","revision":{revision},"seen":[],"steps":[{{"length":{length},"at":{at},"remove":"{remove}","insert":"{insert}""#
        );
        let context =
            format!(r#","before":"{before}","after":"{after}"}}],"expects":"1absx1jq0rc"}}"#);
        (sent(&(edit.clone() + &context)), committed(&(edit + "}]}")))
    }
}

/// Both sides of a connection, with the messages that each has in flight.
struct Line {
    flows: [Flow; 2],
    in_flight: [VecDeque<Blob>; 2],
}

impl Line {
    fn new() -> Self {
        let flows = [Guest, Relay].map(|side| Flow::new(side, 1 << 20));
        let mut line = Self { flows, in_flight: Default::default() };
        for side in [Guest, Relay, Guest] {
            line.write(side, None);
            assert_eq!(line.deliver(side), Ok(Vec::new()));
        }
        line
    }

    /// Returns how many bytes it has written.
    fn write(&mut self, from: Side, frame: Option<&Blob>) -> usize {
        let mut frame = frame.map(|it| Frame::new(it.clone(), from));
        let mut bytes = 0;
        while let Some(message) = self.flows[from as usize].poll(0, &mut |_| frame.take()) {
            bytes += message.len();
            self.in_flight[from as usize].push_back(message);
        }
        bytes
    }

    fn deliver(&mut self, from: Side) -> Result<Vec<Blob>, WireError> {
        let mut frames = Vec::new();
        while let Some(message) = self.in_flight[from as usize].pop_front() {
            frames.extend(self.flows[1 - from as usize].receive(0, message.as_slice())?);
        }
        Ok(frames)
    }

    /// Checks that a frame arrives unchanged, and returns how many bytes that took.
    #[track_caller]
    fn send(&mut self, from: Side, frame: &Blob) -> usize {
        let bytes = self.write(from, Some(frame));
        assert_eq!(self.deliver(from), Ok(vec![frame.clone()]));
        bytes
    }

    /// The bytes of a perform, and those of its entry.
    #[track_caller]
    fn commit(&mut self, seq: u64, (sent, committed): &(String, String)) -> (usize, usize) {
        (self.send(Guest, &perform(seq, sent)), self.send(Relay, &record(SESSION, seq, committed)))
    }
}

#[test]
fn a_key_repeats_neither_its_path_nor_its_context() {
    for (words, keys) in [("some words ", "a \"\nb"), ("字字 é\"\n", "字é"), ("😀", "😀😀")]
    {
        let (mut author, mut watcher) = (Line::new(), Line::new());
        let (mut text, mut at) = (Text::new(&words.repeat(1_500)), 1_000);
        for (seq, key) in (1_000..).zip(keys.repeat(5).chars()) {
            let change = text.edit(at, 0, &key.to_string());
            at += key.len_utf16();
            let (up, back) = author.commit(seq, &change);
            let down = watcher.send(Relay, &record(SESSION, seq, &change.1));
            let key = key.len_utf8().max(2);
            assert!(
                seq == 1_000 || up <= 43 + key && back <= 34 && down <= 46 + key,
                "{up} {back} {down}"
            );
        }
    }
}

#[test]
fn the_context_is_sent_again_only_if_the_caret_has_jumped_or_somebody_else_has_edited() {
    let (mut line, mut text) = (Line::new(), Text::new(&"a".repeat(1_000)));
    let mut size = |(sent, _): (String, String)| line.send(Guest, &perform(1, &sent));
    size(text.edit(500, 0, "a"));
    let key = size(text.edit(501, 0, "a"));
    for at in (470..=501).rev() {
        assert!(size(text.edit(at, 1, "")) <= key + 1, "a backspace brings one more character");
    }
    assert_eq!(size(text.edit(470, 0, "a")), key);
    assert_eq!(size(text.edit(600, 0, "a")), key + 48);
    text.edit(900, 0, "a");
    assert_eq!(size(text.edit(601, 0, "a")), key + 48);
    // The last key has not come back yet.
    let pending = |(sent, committed): (String, String), revision: u32| {
        let baseline = format!(r#"{},"seen":["hxem1qgq"]"#, revision - 1);
        (sent.replace(&format!(r#"{revision},"seen":[]"#), &baseline), committed)
    };
    let [_, next] = [602, 603].map(|at| size(pending(text.edit(at, 0, "a"), text.revision - 1)));
    assert_eq!(next, key + 6);
}

#[test]
fn a_drag_costs_its_values() {
    let (mut author, mut watcher) = (Line::new(), Line::new());
    let moved =
        |seq| ["x", "y"].map(|it| set(&NOTE.replace("text", it), &format!("{seq}.5"))).join(",");
    for seq in 100..110 {
        let change = (sent(&moved(seq)), committed(&moved(seq)));
        let (up, back) = author.commit(seq, &change);
        let down = watcher.send(Relay, &record(SESSION, seq, &change.1));
        assert!(seq == 100 || up <= 25 && back <= 32 && down <= 40, "{up} {back} {down}");
    }
}

#[test]
fn the_frames_of_a_judge_are_compact_too() {
    let mut line = Line::new();
    let (edit, at) = (set(NOTE, "1"), Position::new(10_000, EPOCH));
    let propose = ToKeeper::Propose { prev: at, entries: vec![entry(7, 1, &committed(&edit))] };
    for (from, frame) in [
        (Relay, perform(1, &sent(&edit))),
        (Guest, frame(0, &ToRelay::Keeper(propose))),
        (Relay, frame(0, &Message::Relay(FromRelay::Durable(at)))),
    ] {
        line.send(from, &frame);
        assert!(line.send(from, &frame) <= 22);
    }
}

#[test]
fn an_unchanged_action_returns_to_its_author_as_a_number_at_any_size() {
    let mut line = Line::new();
    for (seq, length) in [(1, 1), (2, 2_000), (3, 200_000), (4, 200_000)] {
        let edit = set(NOTE, &format!("\"{}\"", "x".repeat(length)));
        let (up, back) = line.commit(seq, &(sent(&edit), committed(&edit)));
        assert!(up > length && back < 120, "{up} {back}");
    }
    let action = format!(r#"{{"type":"ADD","text":"{}"}}"#, "x".repeat(1_000));
    assert!(line.commit(5, &(action.clone(), action.clone())).1 < 60);
    let marked = action.replacen('{', r#"{"@@conflux":2,"#, 1);
    assert!(line.commit(6, &(action, marked)).1 < 80);
}

#[test]
fn uploads_that_never_return_are_forgotten() {
    for (count, length) in [(1_000, 100), (20, 100_000)] {
        let mut line = Line::new();
        let action = format!(r#"{{"type":"ADD","text":"{}"}}"#, "x".repeat(length));
        for seq in 0..count {
            line.send(Guest, &perform(seq, &action));
        }
        for flow in &line.flows {
            assert!(format!("{flow:?}").len() < 4_000_000, "a byte takes 5 characters");
        }
        line.send(Relay, &record(7, 1, "{}"));
        assert!(line.commit(count, &(action.clone(), action)).1 < 100);
    }
}

/// The size of the second frame, after each of two first ones.
fn sizes_after(from: Side, firsts: [&Blob; 2], second: (Side, &Blob)) -> [usize; 2] {
    firsts.map(|first| {
        let mut line = Line::new();
        line.send(from, first);
        line.send(second.0, second.1)
    })
}

#[test]
fn a_size_does_not_tell_whether_data_resembles_earlier_data() {
    let places: [fn(&str) -> String; 6] = [
        |it| sent(&set(NOTE, &format!("\"{it}\""))),
        |it| sent(&set(NOTE, &format!(r#"{{"{it}":1,"label":"{it}","path":["{it}"]}}"#))),
        |it| sent(&format!(r#"{{"op":"set","path":{NOTE}}},{{"op":"add","items":[["{it}"]]}}"#)),
        |it| format!(r#"{{"type":"{it}","label":"{it}","{it}":true}}"#),
        |it| Text::new(&it.repeat(100)).edit(300, 0, it).0,
        |it| Text::new(&it.repeat(100)).edit(300, 6, "").0,
    ];
    for place in places {
        let (secret, other) = (place("secret"), place("public"));
        let [right, wrong] = [&secret, &other].map(|it| perform(1, it));
        // The last is somebody else's action, which equals an upload.
        for second in [(Guest, &perform(2, &secret)), (Relay, &record(7, 1, &secret))] {
            let [right, wrong] = sizes_after(Guest, [&right, &wrong], second);
            assert_eq!(right, wrong, "{secret}");
        }
        let [right, wrong] = [&secret, &other].map(|it| record(8, 1, it));
        let [right, wrong] = sizes_after(Relay, [&right, &wrong], (Relay, &record(7, 1, &secret)));
        assert_eq!(right, wrong, "{secret}");
    }
}

#[test]
fn a_size_does_not_tell_how_much_of_a_path_or_an_own_request_matches() {
    let change = |key: &str, value: &str| committed(&set(&format!("[\"{key}\"]"), value));
    let second = perform(1, &change("secret", "1"));
    let [near, far] = ["secrex", "public"].map(|key| perform(1, &change(key, "1")));
    let [near, far] = sizes_after(Guest, [&near, &far], (Guest, &second));
    assert_eq!(near, far);
    let second = record(SESSION, 1, &change("pin", "123456"));
    let [near, far] = ["123450", "987654"].map(|value| perform(1, &change("pin", value)));
    let [near, far] = sizes_after(Guest, [&near, &far], (Relay, &second));
    assert_eq!(near, far);
}

#[test]
fn a_judge_gets_the_whole_context_when_another_session_types_at_the_same_place() {
    let (mut line, mut text) = (Line::new(), Text::new(&"some more words ".repeat(100)));
    let mut size =
        |session, at| line.send(Relay, &performs(session, 1, &[text.edit(at, 0, "a").0]));
    let [_, _, other, same] = [(7, 100), (8, 200), (7, 201), (7, 202)].map(|it| size(it.0, it.1));
    assert_eq!(other, same + 48);
}

#[test]
fn the_table_of_paths_has_a_bound() {
    for length in [10, 3_000] {
        let mut line = Line::new();
        let change =
            |n: usize| record(7, 1, &committed(&set(&format!(r#"["{n:0length$}"]"#), "1")));
        for n in 0..1_000 {
            line.send(Relay, &change(n));
        }
        for flow in &line.flows {
            assert!(format!("{flow:?}").len() < 100_000, "a byte takes 4 characters");
        }
        let sizes = [0; 3].map(|_| line.send(Relay, &change(0)));
        assert!(sizes[0] > length && sizes[2] < 30, "{sizes:?}");
    }
}

#[test]
fn a_frame_full_of_new_paths_hardly_grows() {
    let edits: Vec<_> = (0..100).map(|n| set(&format!("[{n}]"), "1")).collect();
    let frame = perform(1, &sent(&edits.join(",")));
    assert!(frame.len() < 4_096 && Line::new().send(Guest, &frame) < frame.len() + 100);
}

#[test]
fn a_new_connection_starts_with_nothing() {
    let (mut line, frame) = (Line::new(), perform(1, &sent(&set(NOTE, "1"))));
    let first = line.send(Guest, &frame);
    assert_eq!(Line::new().send(Guest, &frame), first);
    // A message of the old connection means nothing on a new one.
    line.write(Guest, Some(&frame));
    let mut next = Line { in_flight: line.in_flight, ..Line::new() };
    assert_eq!(next.deliver(Guest), Err(WireError::Malformed));
}

#[test]
fn frames_stay_whole_for_a_side_that_has_not_announced_the_compact_form() {
    let (mut relay, frame) = (Flow::new(Relay, 1 << 20), record(7, 1, "{}"));
    assert_eq!(relay.receive(0, &[1, 1, 1, 0, 0, 0]), Ok(Vec::new()));
    let mut pending = Some(Frame::new(frame.clone(), Relay));
    let written = std::iter::from_fn(|| relay.poll(0, &mut |_| pending.take()));
    assert_eq!(written.last(), Some(frame));
}

/// A change, which is often damaged, and what the judge may make of it.
fn random_change(rng: &mut Rng, text: &mut Text, caret: &mut usize) -> (String, String) {
    let (mut sent, mut committed) = if rng.random() {
        if rng.random_ratio(1, 5) || !(30..500).contains(caret) || text.units.len() < 600 {
            (*text, *caret) = (Text::new(&"a \"é字\n😀".repeat(100)), rng.random_range(30..500));
        }
        let removed = rng.random_range(0..3);
        let insert = ["", "a", "\"", "😀", "many words"][rng.random_range(0..5)];
        let at = *caret - removed;
        *caret = at + insert.encode_utf16().count();
        text.edit(at, removed, insert)
    } else {
        let count = [1, 1, 1, 2, 30, 300][rng.random_range(0..6)];
        let values = ["1", "-0.5", "null", r#""\\""#, r#"{"at":[[]]}"#, "[]"];
        let mut edit =
            |_| set(&format!("[{}]", rng.random_range(0..400)), values[rng.random_range(0..6)]);
        let edits = (0..count).map(&mut edit).collect::<Vec<_>>().join(",");
        (sent(&edits), committed(&edits))
    };
    for json in [&mut sent, &mut committed] {
        while rng.random_ratio(1, 4) {
            let at = json.floor_char_boundary(rng.random_range(0..=json.len()));
            let scraps =
                ["\"", "\\", "]", "{", ":", ",", "0", "99999999999999999999", r#""before":"#];
            match scraps.get(rng.random_range(0..10)) {
                Some(scrap) => json.insert_str(at, scrap),
                None => json.truncate(at),
            }
        }
    }
    (sent, committed)
}

#[test]
fn any_frames_arrive_unchanged_while_both_sides_send() {
    for seed in 0..std::env::var("CONFLUX_SEEDS").map_or(30, |it| it.parse().unwrap()) {
        let (mut rng, mut line) = (Rng::seed_from_u64(seed), Line::new());
        let (mut text, mut caret, mut seq) = (Text::new(""), 0, 0);
        let mut expected: [Vec<Blob>; 2] = Default::default();
        let mut entries = Vec::new();
        for _ in 0..300 {
            let from = if rng.random() { Guest } else { Relay };
            let frame = if from == Guest {
                let (first, mut actions) = (seq, Vec::new());
                for _ in 0..rng.random_range(0..3) {
                    let (sent, committed) = random_change(&mut rng, &mut text, &mut caret);
                    actions.push(sent);
                    entries.push(entry(SESSION, seq, &committed));
                    seq += u64::from(rng.random_ratio(9, 10));
                }
                performs(SESSION, first, &actions)
            } else {
                entries.retain(|_| rng.random_ratio(9, 10));
                entries.insert(0, encode(&Command::Close { session: seq }).into());
                records(entries.drain(..rng.random_range(0..=entries.len())).collect())
            };
            line.write(from, Some(&frame));
            expected[from as usize].push(frame);
            if rng.random_ratio(1, 2) {
                let expected = std::mem::take(&mut expected[from as usize]);
                assert!(line.deliver(from) == Ok(expected), "seed {seed}");
            }
        }
    }
}

#[test]
fn a_damaged_message_is_refused_or_gives_the_right_frame() {
    for seed in 0..2_000 {
        let (mut rng, mut line) = (Rng::seed_from_u64(seed), Line::new());
        let mut text = Text::new(&"some words ".repeat(10));
        let keys = [50, 51].map(|at| text.edit(at, 0, "a"));
        let frames = keys.iter().flat_map(|(sent, committed)| {
            [(Guest, perform(1, sent)), (Relay, record(SESSION, 1, committed))]
        });
        let mut frames: Vec<_> = frames.take(rng.random_range(1..=4)).collect();
        let (from, frame) = frames.pop().unwrap();
        frames.iter().for_each(|(from, frame)| _ = line.send(*from, frame));
        line.write(from, Some(&frame));
        let mut message = line.in_flight[from as usize].pop_back().unwrap().as_slice().to_vec();
        let at = rng.random_range(1..message.len());
        if rng.random() {
            message[at] = rng.random()
        } else {
            message.truncate(at)
        }
        line.in_flight[from as usize].push_back(message.into());
        let result = line.deliver(from);
        assert!(result == Err(WireError::Malformed) || result == Ok(vec![frame]), "seed {seed}");
    }
}

#[test]
fn a_small_message_cannot_become_a_large_frame() {
    let frame = frame(0, &"x".repeat(100_000));
    let (start, _) = frame.as_slice().split_at(frame.len() - 100_000);
    let define = |entry: &[u8]| [&[2][..], &encode(&Blob::from(entry))].concat();
    // Two pieces without a value, and a shape that has the second a thousand times.
    let pieces = [start, &[b'x'; 100]].map(|it| define(&[it, &[0]].concat())).concat();
    let message = [pieces, define(&[&[0][..], &[1; 1_000]].concat()), vec![3, 2]].concat();
    assert_eq!(Flow::new(Relay, 1 << 20).receive(0, &message), Err(WireError::Malformed));
}

#[test]
fn the_format_stays_the_same() {
    let (mut line, mut text) = (Line::new(), Text::new(&"some words ".repeat(10)));
    let mut page = String::new();
    for (seq, at) in [(1, 50), (2, 51)] {
        let (sent, committed) = text.edit(at, 0, "a");
        let [own, foreign] = [SESSION, 7].map(|session| record(session, seq, &committed));
        for (from, frame) in [(Guest, perform(seq, &sent)), (Relay, own), (Relay, foreign)] {
            line.write(from, Some(&frame));
            page += &format!(
                "{from:?} {}\n",
                line.in_flight[from as usize][0].as_slice().escape_ascii()
            );
            assert_eq!(line.deliver(from), Ok(vec![frame]));
        }
    }
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../formats/3/compact.txt");
    if std::env::var_os("UPDATE_FORMATS").is_some() {
        std::fs::write(path, &page).unwrap();
    }
    assert_eq!(page, std::fs::read_to_string(path).unwrap());
}
