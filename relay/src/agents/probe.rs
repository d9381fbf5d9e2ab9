//! A guest inside the relay that waits for a room's judge and fetches its state.
//!
//! It sends the requests of a node that has diverged.

use std::sync::Arc;
use std::time::Duration;

use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::room::{Content, Epoch, FromRelay, GuestId, Position, ToRelay};
use conflux::store::{self, Body, Reader};
use serde::Serialize;
use serde_json::value::RawValue;
use tokio::time::sleep;

use super::answers::Answer;
use super::contents::json;
use super::link::Link;
use crate::queue::CloseReason;
use crate::random;
use crate::room::Registry;
use crate::tokens::Access;

const MAX_QUEUE: usize = 64 << 20;
const REJOIN_AFTER: Duration = Duration::from_millis(50);

/// A judge's committed state.
#[derive(Serialize)]
pub(crate) struct Current {
    state: Box<RawValue>,
    index: u64,
    version: u32,
}

/// What a probe may do to a room that has no judge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Demand {
    /// Nothing: it fails.
    Nothing,
    /// It has a service start one.
    Judge,
    /// It also creates the room, which a service then seeds.
    Room,
}

pub(crate) struct Probe {
    registry: Arc<Registry>,
    room: String,
    demand: Demand,
    link: Link,
    /// The end of the log when the probe joined.
    pub(crate) end: Position,
    judge: Option<(Epoch, GuestId)>,
}

fn cannot_join(reason: CloseReason) -> Answer {
    if matches!(reason, CloseReason::Deleted | CloseReason::Recreated) {
        return Answer::deleted();
    }
    Answer::error(503, "NO_JUDGE", format!("cannot join the room: {}", reason.code_and_reason().1))
}

fn no_judge() -> Answer {
    Answer::error(503, "NO_JUDGE", "the room has no judge, and `start=false` starts none")
}

impl Probe {
    /// Joins a room.
    pub(crate) async fn open(
        registry: &Arc<Registry>,
        room: &str,
        demand: Demand,
    ) -> Result<Self, Answer> {
        let name = room.to_string();
        let end =
            registry.with_log(move |it| it.end(&name)).await.map_err(Answer::storage_failed)?;
        if end.index == 0 && demand != Demand::Room {
            return Err(Answer::error(404, "ROOM_NOT_FOUND", format!("there is no room {room:?}")));
        }
        let link = match demand {
            Demand::Nothing if !registry.is_open(room).await => return Err(no_judge()),
            Demand::Nothing => Link::visit(registry, room, end),
            _ => Link::open(registry, room, (&Access::open(), random()), MAX_QUEUE)
                .inspect(|link| link.send_to_relay(vec![ToRelay::Enter { from: end }])),
        };
        let link = link.map_err(cannot_join)?;
        Ok(Self { registry: registry.clone(), room: room.into(), demand, link, end, judge: None })
    }

    /// Waits until the room has a judge.
    pub(crate) async fn judge(&mut self) -> Result<(Epoch, GuestId), Answer> {
        loop {
            if let Some(judge) = self.judge {
                return Ok(judge);
            }
            self.receive().await?;
        }
    }

    /// A state with everything that was committed when the probe joined. `None` if the judge has
    /// none yet, was replaced, or has dropped this state to send someone else a newer one.
    pub(crate) async fn fetch(&mut self, max_bytes: u64) -> Result<Option<Current>, Answer> {
        let (term, judge) = self.judge().await?;
        let (mut position, mut bytes) = (None, Vec::new());
        loop {
            let body = Body::Fetch { at: position, offset: bytes.len() as u64, snapshot: false };
            self.link.send_to_guest(judge, Packet::Store(store::Message { term, body }));
            let (at, total, offset, data) = loop {
                match self.receive().await? {
                    _ if self.judge != Some((term, judge)) => return Ok(None),
                    Some(Body::State { at, total, offset, data }) => {
                        break (at, total, offset, data);
                    }
                    _ => {}
                }
            };
            let is_next = *position.get_or_insert(at) == at && offset == bytes.len() as u64;
            if !is_next || at.index < self.end.index {
                return Ok(None);
            }
            if total > max_bytes {
                let why = format!(
                    "the state is {total} bytes, over the limit of {max_bytes}: join the room to \
                     read it"
                );
                return Err(Answer::error(413, "TOO_LARGE", why));
            }
            bytes.extend_from_slice(data.as_slice());
            if bytes.len() as u64 >= total {
                let index = at.index;
                let current = |(_, version, it)| Current { state: json(&it), index, version };
                return Ok(Reader::load(&bytes, index).map(current));
            }
        }
    }

    /// Handles a frame. Returns the judge's answer, if it has one.
    async fn receive(&mut self) -> Result<Option<Body>, Answer> {
        let (from, messages) = match self.link.receive().await {
            // The room was created, replaced or moved to another relay. Pages reconnect too.
            Err(CloseReason::Reopened) => {
                sleep(REJOIN_AFTER).await;
                *self = Self::open(&self.registry, &self.room, self.demand).await?;
                return Ok(None);
            }
            received => received.map_err(cannot_join)?,
        };
        let mut answer = None;
        for message in messages {
            match message {
                Message::Relay(FromRelay::Judge { judge: None, .. })
                    if self.demand == Demand::Nothing =>
                {
                    return Err(no_judge());
                }
                Message::Relay(FromRelay::Judge { epoch, judge }) => {
                    self.judge = judge.map(|judge| (epoch, judge));
                }
                Message::Relay(FromRelay::Records(records)) => {
                    for stored in records {
                        if let Content::Begin { judge, .. } = stored.record.content {
                            self.judge = Some((stored.end.epoch, judge));
                        }
                    }
                }
                Message::Node(Packet::Store(it)) if self.judge == Some((it.term, from)) => {
                    answer = Some(it.body);
                }
                _ => {}
            }
        }
        Ok(answer)
    }
}
