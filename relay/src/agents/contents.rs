//! What a room's log says, for programs that do not run the application's code.

use conflux::raft::Blob;
use conflux::room::service::SHORT_LOG;
use conflux::room::{Content, Position, Stored};
use conflux::store::{Command, Performer, Reader, Session, SessionRef};
use conflux_relay::log::{Error, Log};
use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

/// About how many bytes of records are read at once.
const BATCH: usize = 1 << 20;

/// A state that the application has saved.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct State {
    /// The version of the application.
    version: u32,
    state: Box<RawValue>,
}

/// An action, and where it stands.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Action {
    pub(crate) at: String,
    pub(crate) action: Box<RawValue>,
    #[serde(skip)]
    pub(crate) index: u64,
    #[serde(skip)]
    pub(crate) by: Performer,
}

/// What a record says.
pub(crate) enum News {
    /// From here on this is the state, whatever it was.
    State(State),
    Action(Action),
}

/// The last state that is stored, and what came since.
#[derive(Debug, Serialize)]
pub(crate) struct Contents {
    /// The end of the log, as [`cursor`] writes it.
    at: String,
    #[serde(flatten)]
    state: Option<State>,
    actions: Vec<Action>,
}

impl Contents {
    /// The index of the last action that the state lacks.
    pub(crate) fn last_action(&self) -> Option<u64> {
        self.actions.last().map(|it| it.index)
    }
}

/// Follows the log of a room.
#[derive(Default)]
pub(crate) struct Follower {
    reader: Reader,
    at: Position,
    /// The index of the last whole state that it has read.
    state_index: u64,
    /// It begins with the oldest entry that the room has, and not with the newest snapshot.
    reads_all: bool,
    /// The session of interest, if there is one.
    watched: Option<SessionRef>,
    /// That session as it was when it was closed.
    closed: Option<Session>,
}

/// A position as text.
pub(crate) fn cursor(at: Position) -> String {
    format!("{}.{}", at.index, at.epoch)
}

/// What the application has saved. It is JSON, unless the application saves its state in a way of its own:
/// then it is a text.
pub(crate) fn json(bytes: &Blob) -> Box<RawValue> {
    let text = String::from_utf8_lossy(bytes.as_slice());
    let json = serde_json::from_str::<&RawValue>(&text).map(ToOwned::to_owned);
    json.or_else(|_| to_raw_value(&text)).unwrap_or_default()
}

/// Whether a log has never been long enough to be cut off.
fn is_short(log: &dyn Log, room: &str) -> Result<bool, Error> {
    let end = log.end(room)?;
    let records = log.read(room, Position::default(), SHORT_LOG as usize)?.unwrap_or_default();
    let bytes: u64 = records.iter().map(|it| it.record.bytes() as u64).sum();
    Ok(bytes < SHORT_LOG && records.last().is_some_and(|last| last.end.index >= end.index))
}

/// Whether the last snapshot and the records after it have more than `max` bytes. It decodes nothing,
/// and reads little more than that.
pub(crate) fn is_larger(log: &dyn Log, room: &str, max: usize) -> Result<bool, Error> {
    let (mut at, mut bytes) = (Position::default(), 0);
    if let Some(snapshot) = log.snapshot(room)? {
        at = snapshot.at;
        for number in 0..snapshot.chunks {
            bytes += log.chunk(room, snapshot.id, number)?.map_or(0, |chunk| chunk.len());
            if bytes > max {
                return Ok(true);
            }
        }
    }
    while let Some(records @ [.., last]) = log.read(room, at, BATCH)?.as_deref() {
        bytes += records.iter().map(|it| it.record.bytes()).sum::<usize>();
        if bytes > max {
            return Ok(true);
        }
        at = last.end;
    }
    Ok(false)
}

impl Follower {
    /// One that has read nothing yet, and keeps track of this session.
    pub(crate) fn watching(session: SessionRef) -> Self {
        // The session may have been closed before the newest snapshot.
        Self { watched: Some(session), reads_all: true, ..Self::default() }
    }

    pub(crate) fn open_session(&self) -> Option<&Session> {
        self.reader.sessions().find(self.watched?)
    }

    pub(crate) fn closed_session(&self) -> Option<&Session> {
        self.closed.as_ref()
    }

    /// The position up to which it has read.
    pub(crate) fn at(&self) -> Position {
        self.at
    }

    /// Reads the next record.
    pub(crate) fn read(&mut self, stored: &Stored) -> Vec<News> {
        let first = stored.end.index + 1 - stored.record.indexes();
        let behind = std::mem::replace(&mut self.at, stored.end);
        let Content::Entries(entries) = &stored.record.content else { return Vec::new() };
        let new = (first..).zip(entries).filter(|(index, _)| *index > behind.index);
        let news = |(index, entry): (u64, &Blob)| {
            // What a newer release has written is of no effect here.
            let command: Command = postcard::from_bytes(entry.as_slice()).ok()?;
            let may_close = matches!(command, Command::Open { .. } | Command::Close { .. });
            let before = self.open_session().filter(|_| may_close).cloned();
            if !self.reader.read(index, &command) {
                return None;
            }
            if before.is_some() && self.open_session().is_none() {
                self.closed = before;
            }
            match command {
                Command::Action { action, session, .. } => {
                    let at = cursor(Position::new(index, stored.end.epoch));
                    let by = self.reader.sessions().get(session).map(Session::by);
                    let by = by.cloned().unwrap_or_default();
                    Some(News::Action(Action { at, action: json(&action), index, by }))
                }
                Command::Found { version, state } | Command::Upgrade { version, state } => {
                    self.state_index = index;
                    Some(News::State(State { version, state: json(&state) }))
                }
                _ => None,
            }
        };
        new.filter_map(news).collect()
    }

    /// Reads a room from its last snapshot on. Without `latest`, it reads a short log from its
    /// beginning, because existing programs expect to get all actions of a small room.
    pub(crate) fn open(log: &dyn Log, room: &str, latest: bool) -> Result<(Self, Contents), Error> {
        let mut follower = Self { reads_all: !latest && is_short(log, room)?, ..Self::default() };
        let contents = follower.catch_up(log, room)?;
        Ok((follower, contents))
    }

    /// The actions that a room's log still has.
    pub(crate) fn all_actions(log: &dyn Log, room: &str) -> Result<Vec<Action>, Error> {
        Ok(Self { reads_all: true, ..Self::default() }.catch_up(log, room)?.actions)
    }

    /// Reads what came after this position; or, if that is not known any more, the room's state.
    pub(crate) fn resume(
        log: &dyn Log,
        room: &str,
        after: &str,
    ) -> Result<(Self, Vec<News>), Error> {
        let number = |text: &str| text.parse::<u64>().ok();
        let position = |cursor: &str| {
            let (index, epoch) = cursor.split_once('.')?;
            Some(Position::new(number(index)?, number(epoch)?))
        };
        if let Some(after) = position(after).filter(|at| at.index > 0)
            && log.read(room, after, 1)?.is_some()
        {
            let reads_all = log.snapshot(room)?.is_some_and(|it| after.index < it.at.index);
            let mut follower = Self { reads_all, ..Self::default() };
            let Contents { actions, .. } = follower.catch_up(log, room)?;
            if follower.state_index <= after.index {
                let is_new =
                    |it: &Action| position(&it.at).is_some_and(|at| at.index > after.index);
                return Ok((
                    follower,
                    actions.into_iter().filter(is_new).map(News::Action).collect(),
                ));
            }
        }
        let (follower, Contents { state, actions, .. }) = Self::open(log, room, false)?;
        let news = state.map(News::State).into_iter().chain(actions.into_iter().map(News::Action));
        Ok((follower, news.collect()))
    }

    /// Reads up to the end of the log. Returns what is new.
    pub(crate) fn catch_up(&mut self, log: &dyn Log, room: &str) -> Result<Contents, Error> {
        let is_new = self.at == Position::default();
        let mut state = if is_new { self.restart(log, room)? } else { None };
        let mut actions = Vec::new();
        loop {
            let Some(records) = log.read(room, self.at, BATCH)? else {
                let lacking = self.at;
                (state, actions) = (self.restart(log, room)?, Vec::new());
                if self.at == lacking {
                    let what = "its first entries are missing".into();
                    return Err(Error::Damaged { room: room.into(), what });
                }
                continue;
            };
            if records.is_empty() {
                return Ok(Contents { at: cursor(self.at), state, actions });
            }
            for news in records.iter().flat_map(|stored| self.read(stored)) {
                match news {
                    News::Action(action) => actions.push(action),
                    News::State(new) => (state, actions) = (Some(new), Vec::new()),
                }
            }
        }
    }

    /// Continues from a snapshot, or from the beginning. Returns the snapshot's state.
    fn restart(&mut self, log: &dyn Log, room: &str) -> Result<Option<State>, Error> {
        let choose = || match self.reads_all {
            false => log.snapshot(room),
            true if log.start(room)?.index == 0 => Ok(None),
            true => log.oldest_snapshot(room),
        };
        while let Some(snapshot) = choose()? {
            let chunks = (0..snapshot.chunks).map(|number| log.chunk(room, snapshot.id, number));
            let chunks = chunks.collect::<Result<Option<Vec<_>>, _>>()?;
            // A newer one may have taken its place.
            if chunks.is_none() && choose()? != Some(snapshot) {
                continue;
            }
            let loaded = chunks.and_then(|it| Reader::load(&it.concat(), snapshot.at.index));
            let what = "its snapshot cannot be decoded".to_string();
            let (reader, version, saved) =
                loaded.ok_or(Error::Damaged { room: room.into(), what })?;
            (self.reader, self.at, self.state_index) = (reader, snapshot.at, snapshot.at.index);
            return Ok(Some(State { version, state: json(&saved) }));
        }
        (self.reader, self.at) = Default::default();
        Ok(None)
    }
}
