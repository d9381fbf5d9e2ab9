//! A node's status as JSON. A server needs it for each perform, and setting its thirty properties one
//! by one from WebAssembly was an eighth of its CPU time.

use std::fmt::{self, Display, Formatter, Write as _};

use crate::host::types::{Phase, Role, Status};
use crate::host::web::WebHost;

/// A string, or `null`.
struct Text<'a>(Option<&'a str>);

impl Display for Text<'_> {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        let Some(text) = self.0 else { return out.write_str("null") };
        out.write_char('"')?;
        for char in text.chars() {
            match char {
                '"' | '\\' | ..' ' => write!(out, "\\u{:04x}", u64::from(char))?,
                _ => out.write_char(char)?,
            }
        }
        out.write_char('"')
    }
}

fn commas(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(",")
}

pub(super) fn is_connected(host: &WebHost) -> bool {
    host.is_connected() && !host.core().is_cut_off()
}

/// The status, as `www/package` documents it.
pub(super) fn to_json(host: &WebHost) -> String {
    let core = host.core();
    let (status, id) = (core.status(), core.id());
    let phase = match status.phase {
        Phase::Forming => "forming",
        Phase::Member => "member",
        Phase::Outdated => "outdated",
        Phase::Refused => "refused",
        Phase::Closing => "closing",
        Phase::Closed => "closed",
    };
    let role = match status.role {
        Role::Leader => "leader",
        Role::Candidate => "candidate",
        Role::Learner => "learner",
        Role::Follower => "follower",
        Role::Judge => "judge",
        Role::Guest => "guest",
    };
    let Status { term, commit, applied, last, snapshot, size, present, waiting, counters, .. } =
        status;
    let [id, leader, migration_error] =
        [Some(&*id), status.leader.as_deref(), core.migration_error()].map(Text);
    let [members, learners, adopted, hidden, running] =
        [&status.members, &status.learners, &status.adopted, &status.hidden, &status.running]
            .map(|ids| commas(ids.iter().map(|id| Text(Some(id)).to_string())));
    let matched = commas(status.matched.iter().map(|(id, at)| format!("{}:{at}", Text(Some(id)))));
    let (connected, has_state) = (is_connected(host), core.has_state());
    let (paused, isolated) = host.faults();
    format!(
        r#"{{"id": {id}, "phase": "{phase}", "role": "{role}", "term": {term}, "leaderId": {leader},
        "commitIndex": {commit}, "lastApplied": {applied}, "lastIndex": {last},
        "snapshotIndex": {snapshot}, "members": [{members}], "learners": [{learners}],
        "adopted": [{adopted}], "hidden": [{hidden}], "running": [{running}], "clusterSize": {size},
        "present": {present}, "pending": {waiting}, "connected": {connected}, "hasState": {has_state},
        "migrationError": {migration_error}, "paused": {paused}, "isolated": {isolated},
        "matchIndex": {{{matched}}}, "counters": {{"framesSent": {}, "framesReceived": {},
        "badFrames": {}, "foreignFrames": {}, "invalidMessages": {}}}}}"#,
        counters.sent,
        counters.received,
        counters.bad_frames,
        counters.foreign_frames,
        counters.invalid_messages,
    )
}
