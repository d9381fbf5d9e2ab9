//! Messages and entries in plain words, for somebody who watches.

use conflux::elastic;
use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::raft::{AppendResult, Blob, Body, Entry, Members, Payload, Position, Wants};
use conflux::store::{self, Command};

use super::MessageView;
use crate::history::{Answer, Asked, Op};
use crate::line::Line;
use crate::machine::{Action, Args, OpId};

/// How to call a node by its number.
pub(crate) type Name<'a> = &'a dyn Fn(u64) -> String;

/// The name of a register.
pub(crate) fn register(key: u8) -> char {
    ['x', 'y', 'z', 'u', 'v', 'w'][usize::from(key) % 6]
}

fn end_of(last: Position) -> String {
    match last.index {
        0 => "my log is empty".into(),
        _ => format!("my log ends with entry {last}"),
    }
}

/// What there is to see of messages that travel together, but for their way.
pub(crate) fn messages(messages: &[Message], name: Name<'_>) -> MessageView {
    let marks: Vec<_> = messages.iter().map(|message| mark(message, name)).collect();
    let main = marks.iter().position(|mark| !mark.is_empty()).unwrap_or(0);
    let said: Vec<_> = messages.iter().map(|it| message(it, name)).collect();
    let codes: Vec<_> = messages.iter().map(|message| Line(message).to_string()).collect();
    let term = |message: &Message| match message {
        Message::Node(Packet::Raft(message)) => message.term,
        Message::Node(Packet::Store(message)) => message.term,
        _ => 0,
    };
    let last = |message: &Message| match message {
        Message::Node(Packet::Raft(message)) => match &message.body {
            Body::Append { entries, .. } => entries.last().map(|entry| entry.at.index),
            _ => None,
        },
        _ => None,
    };
    MessageView {
        kind: said.get(main).map_or("other", |(kind, _)| kind),
        mark: marks.get(main).cloned().unwrap_or_default(),
        term: messages.iter().map(term).max().unwrap_or(0),
        last: messages.iter().filter_map(last).max().unwrap_or(0),
        says: said.into_iter().map(|(_, says)| says).collect::<Vec<_>>().join("; "),
        code: codes.join("; "),
        ..MessageView::default()
    }
}

/// What kind of message it is, and what its sender says.
pub(crate) fn message(message: &Message, name: Name<'_>) -> (&'static str, String) {
    match message {
        Message::Node(Packet::Raft(message)) => raft(message.term, &message.body, name),
        Message::Node(Packet::Store(message)) => store(&message.body),
        Message::Formation(_) => ("forming", "we are forming a cluster".into()),
        Message::Elastic(message) => hosts(&message.body, name),
        other => ("other", format!("{other:?}")),
    }
}

/// A sign or a few letters for a message.
fn mark(message: &Message, name: Name<'_>) -> String {
    match message {
        Message::Node(Packet::Raft(message)) => match &message.body {
            Body::PreVote { .. } | Body::Vote { .. } => "?".into(),
            Body::PreVoteReply { granted: true } | Body::VoteReply { granted: true } => "✓".into(),
            Body::PreVoteReply { .. } | Body::VoteReply { .. } => "✗".into(),
            Body::AppendReply { result: AppendResult::Rejected { .. }, .. } => "✗".into(),
            Body::Append { entries, .. } => match entries.as_slice() {
                [] => String::new(),
                [only] => entry(only, name).1,
                more => format!("{} entries", more.len()),
            },
            Body::TimeoutNow => "you!".into(),
            _ => String::new(),
        },
        Message::Node(Packet::Store(message)) => store_mark(&message.body),
        Message::Elastic(message) => match &message.body {
            elastic::Body::Hello { .. } => "hello".into(),
            elastic::Body::Acquired { node } => format!("has {}", name(*node)),
            elastic::Body::Deleted { node } => format!("no {}", name(*node)),
            elastic::Body::Goodbye => "bye".into(),
            elastic::Body::Destroyed => "the end".into(),
        },
        _ => String::new(),
    }
}

/// The same for a message between stores.
pub(crate) fn store_mark(body: &store::Body) -> String {
    let asks = |request: &store::Request| {
        let args = postcard::from_bytes::<Args>(request.args.as_slice()).ok();
        args.map_or("?".into(), |args| format!("{}={}", register(args.key), args.op))
    };
    match body {
        store::Body::Perform { requests, .. } => requests.first().map(asks).unwrap_or_default(),
        store::Body::Open { .. } => "session?".into(),
        store::Body::Read { .. } => "read?".into(),
        store::Body::ReadAt { .. } => "read".into(),
        store::Body::Verdicts { .. } => "no action".into(),
        _ => String::new(),
    }
}

fn hosts(body: &elastic::Body, name: Name<'_>) -> (&'static str, String) {
    let all = |nodes: &[u64]| nodes.iter().map(|node| name(*node)).collect::<Vec<_>>().join(", ");
    match body {
        elastic::Body::Hello { nodes, ask, visible, .. } => {
            let hidden = if *visible { "" } else { ", hidden" };
            let asks = if *ask { "; who else is there?" } else { "" };
            ("forming", format!("I am a tab{hidden}, and run {}{asks}", all(nodes)))
        }
        elastic::Body::Acquired { node } => {
            ("vote", format!("I have the lock of {}, so its tab is gone", name(*node)))
        }
        elastic::Body::Deleted { node } => {
            ("no", format!("{} is permanently deleted", name(*node)))
        }
        elastic::Body::Goodbye => ("no", "I stop, and release the locks of my nodes".into()),
        elastic::Body::Destroyed => {
            ("no", "the cluster has ended, and its data are deleted".into())
        }
    }
}

fn raft(term: u64, body: &Body, name: Name<'_>) -> (&'static str, String) {
    match body {
        Body::PreVote { last } => {
            ("prevote", format!("would you vote for me in term {term}? {}", end_of(*last)))
        }
        Body::PreVoteReply { granted: true } => ("yes", "I would vote for you".into()),
        Body::PreVoteReply { granted: false } => ("no", "I would not vote for you".into()),
        Body::Vote { last, .. } => {
            ("vote", format!("vote for me in term {term}: {}", end_of(*last)))
        }
        Body::VoteReply { granted: true } => ("yes", format!("you have my vote in term {term}")),
        Body::VoteReply { granted: false } => ("no", "you do not get my vote".into()),
        Body::Append { prev, commit, entries, wants, .. } => {
            let after = match prev.index {
                0 => "at the start of your log".into(),
                _ => format!("after your entry {prev}"),
            };
            let known = match commit {
                0 => String::new(),
                _ => format!("; everything up to {commit} is committed"),
            };
            if entries.is_empty() {
                let quiet =
                    if *wants == Wants::Quiesce { "; nothing more will come for now" } else { "" };
                return ("heartbeat", format!("I lead term {term}{known}{quiet}"));
            }
            let list: Vec<_> =
                entries.iter().map(|e| format!("{} {}", e.at, entry(e, name).1)).collect();
            ("append", format!("{after}, append {}{known}", list.join(", ")))
        }
        Body::AppendReply { result: AppendResult::Accepted { matched }, .. } => {
            ("accepted", format!("my log equals yours up to {matched}"))
        }
        Body::AppendReply { result: AppendResult::Rejected { prev, hint }, .. } => (
            "no",
            format!("I do not have your entry {prev}; our logs may agree up to {}", hint.index),
        ),
        Body::Chunk { of, offset, total, .. } => {
            ("append", format!("a part of {of}, at offset {offset} of {total} bytes"))
        }
        Body::ChunkReply { offset, .. } => ("accepted", format!("I have {offset} bytes of it")),
        Body::TimeoutNow => ("vote", "become a candidate now: I hand leadership to you".into()),
    }
}

pub(crate) fn store(body: &store::Body) -> (&'static str, String) {
    match body {
        store::Body::Open { .. } => ("ask", "open a session for me".into()),
        store::Body::Close { .. } => ("ask", "close my session".into()),
        store::Body::Perform { requests, first, .. } if !requests.is_empty() => {
            let one = |(seq, request): (u64, &store::Request)| {
                let args = postcard::from_bytes::<Args>(request.args.as_slice()).ok();
                let method = request.method.as_deref().unwrap_or("nothing");
                format!(
                    "{} (my perform {seq})",
                    args.map_or(method.into(), |args| asks(method, &args))
                )
            };
            let all: Vec<_> = (*first..).zip(requests).map(one).collect();
            ("ask", format!("perform {}", all.join(", ")))
        }
        store::Body::Perform { ack, .. } => {
            ("ask", format!("I know the outcome of everything before my perform {ack}"))
        }
        store::Body::Chunk { .. } => ("ask", "a part of the arguments of a perform".into()),
        store::Body::Received { next, .. } => {
            ("answer", format!("I have everything before your perform {next}"))
        }
        store::Body::Verdicts { verdicts, .. } => {
            let list: Vec<_> = verdicts.iter().map(|(seq, ..)| seq.to_string()).collect();
            ("answer", format!("your perform {} ended without an action", list.join(", ")))
        }
        store::Body::Read { .. } => ("ask", "up to which entry must I apply before I read?".into()),
        store::Body::ReadAt { index, .. } => {
            ("answer", format!("apply everything up to {index}, then read"))
        }
        store::Body::Hash { .. } => ("answer", "this is the hash of my state".into()),
        store::Body::Fetch { .. } => ("ask", "send me your state".into()),
        store::Body::State { .. } => ("answer", "a part of my state".into()),
        store::Body::Offer { .. } => ("ask", "my code can judge: let me lead".into()),
        store::Body::Seek => ("ask", "I lead and cannot judge: who can?".into()),
        store::Body::Ask { .. } | store::Body::Check => ("ask", "let us compare our states".into()),
    }
}

/// What somebody is told who asks a process that does not run.
pub(crate) const SILENT: &str = "✗ does not answer";

/// What somebody has asked a node for.
pub(crate) fn asked(id: OpId, op: &Op) -> String {
    match (op.asked, op.by_hand(id)) {
        (Asked::Perform(method), Some(perform)) => {
            let args = postcard::from_bytes::<Args>(perform.args.as_slice()).ok();
            format!("is asked for {}", args.map_or("".into(), |args| asks(method.name(), &args)))
        }
        _ => format!("is asked to read {}", register(op.key)),
    }
}

/// What somebody was answered who had asked a node for something.
pub(crate) fn answer(id: OpId, op: &Op) -> String {
    let name = register(op.key);
    match (op.asked, op.answered) {
        (_, None) => format!("? {name} = {id} has no response"),
        (_, Some((_, Answer::Action(old)))) => {
            format!("✓ {name} = {id} is committed; {name} was {old}")
        }
        (_, Some((_, Answer::Nothing))) => format!("✓ {name} is still what was expected"),
        (Asked::Read, Some((_, Answer::Value(value)))) => format!("✓ reads {name} = {value}"),
        (_, Some((_, Answer::Value(value)))) => format!("✗ rejected: {name} is {value}"),
        (_, Some((_, Answer::Refused))) => format!("✗ {name} = {id} is rejected: it never ran"),
        (_, Some((_, Answer::Unknown))) => format!("? {name} = {id}: the outcome is unknown"),
    }
}

/// What a perform asks for.
pub(crate) fn asks(method: &str, args: &Args) -> String {
    let (name, op) = (register(args.key), args.op);
    match method {
        "set" | "swap" => format!("{name} = {op}"),
        "cas" => format!("{name} = {op} if {name} is {}", args.expected),
        "get" => format!("read {name}"),
        "check" => format!("is {name} still {}?", args.expected),
        other => format!("{other} {name}"),
    }
}

/// The voters, then the learners, without the letter before their numbers.
pub(crate) fn members(members: &Members, name: Name<'_>) -> String {
    let list = |voter: bool| {
        let members = members.iter().filter(move |(_, member)| member.voter == voter);
        let names = members.map(|(id, _)| name(id).trim_start_matches('n').to_string());
        names.collect::<Vec<_>>().join(" ")
    };
    match (list(true), list(false)) {
        (voters, learners) if learners.is_empty() => format!("{{{voters}}}"),
        (voters, learners) => format!("{{{voters}, learners {learners}}}"),
    }
}

/// What kind of entry it is, and what it carries: short enough for a cell.
pub(crate) fn entry(entry: &Entry, name: Name<'_>) -> (&'static str, String) {
    match &entry.payload {
        Payload::Noop => ("noop", "no-op".into()),
        Payload::Members(members) => ("members", self::members(members, name)),
        Payload::Command(command) => self::command(command, name),
    }
}

/// The same for what the log of a room carries.
pub(crate) fn command(command: &Blob, name: Name<'_>) -> (&'static str, String) {
    match postcard::from_bytes(command.as_slice()) {
        Ok(Command::Action { action, .. }) => {
            match postcard::from_bytes::<Action>(action.as_slice()) {
                Ok(action) => ("action", format!("{}={}", register(action.key), action.op)),
                Err(_) => ("action", "action".into()),
            }
        }
        Ok(Command::Open { by, .. }) => ("session", format!("session {}", name(by.id))),
        Ok(Command::Close { session }) => ("session", format!("ends {session}")),
        Ok(Command::Acknowledge { .. }) => ("session", "outcomes known".into()),
        Ok(Command::Found { .. }) => ("state", "first state".into()),
        Ok(Command::Check { .. }) => ("state", "check".into()),
        Ok(Command::Checked { .. }) => ("state", "checked".into()),
        Ok(Command::Barrier) => ("state", "barrier".into()),
        Ok(Command::Upgrade { .. }) => ("state", "upgrade".into()),
        Err(_) => ("action", format!("{} bytes", command.len())),
    }
}
