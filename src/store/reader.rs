//! Reads a log without the application's code.

use super::replica::Meta;
use super::sessions::{Command, Sessions};
use super::snapshot::decode_snapshot;
use crate::raft::{Blob, Entry, Index, Payload};

/// Knows which commands of a log have an effect: an action that arrived twice, for example, counts once.
#[derive(Debug)]
pub struct Reader(Meta);

impl Default for Reader {
    /// At the beginning of a log.
    fn default() -> Self {
        Self(Meta::new(Sessions::with_limit(Sessions::MAX)))
    }
}

impl Reader {
    /// At the end of a snapshot, whose last entry has this index. Also returns the version of the
    /// application that has saved it, and the state. `None` when the bytes are no snapshot.
    pub fn load(snapshot: &[u8], last: Index) -> Option<(Self, u32, Blob)> {
        let contents = decode_snapshot(snapshot)?;
        let reader = Self(contents.meta(Sessions::MAX, last));
        Some((reader, contents.version, contents.state))
    }

    /// The sessions that are open after the entries so far.
    pub fn sessions(&self) -> &Sessions {
        &self.0.sessions
    }

    /// Reads the next entry. Returns whether it has an effect.
    pub fn read(&mut self, index: Index, command: &Command) -> bool {
        self.0.apply(index, command)
    }
}

/// The last whole state in a log, and the actions after it.
#[derive(Debug)]
pub struct LastState {
    /// The version of the application that made both.
    pub version: u32,
    /// The serialized state.
    pub state: Blob,
    /// The actions that have an effect.
    pub actions: Vec<Blob>,
}

impl LastState {
    /// Reads a snapshot, which ends at the given index, and the entries after it. It stops before an
    /// upgrade to a version above `newest`.
    pub fn read<'a>(
        snapshot: Option<(Index, Blob)>,
        entries: impl Iterator<Item = &'a Entry>,
        max_sessions: usize,
        newest: u32,
    ) -> Option<Self> {
        let mut meta = Meta::new(Sessions::with_limit(max_sessions));
        let (mut state, mut actions) = (None, Vec::new());
        if let Some((last, data)) = snapshot {
            let contents = decode_snapshot(data.as_slice())?;
            (meta, state) = (contents.meta(max_sessions, last), Some(contents.state));
        }
        for entry in entries {
            let Payload::Command(data) = &entry.payload else { continue };
            let Ok(command) = postcard::from_bytes::<Command>(data.as_slice()) else { continue };
            if matches!(command, Command::Upgrade { version, .. } if version > newest) {
                break;
            }
            if !meta.apply(entry.at.index, &command) {
                continue;
            }
            match command {
                Command::Action { action, .. } => actions.push(action),
                Command::Found { state: whole, .. } | Command::Upgrade { state: whole, .. } => {
                    (state, actions) = (Some(whole), Vec::new());
                }
                _ => {}
            }
        }
        Some(Self { version: meta.release?, state: state?, actions })
    }
}
