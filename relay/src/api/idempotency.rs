//! Performs a request with an `Idempotency-Key`.
//!
//! Before a perform is sent, its session and number are stored under the key. A retry, at any relay,
//! looks that attempt up in the room's log. It starts another one only when the session is closed
//! without the attempt, and replaces the stored one by compare-and-swap. So at most one attempt can
//! take effect, and no clock or lock decides that.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest as _, Sha256};
use tokio::time::Instant;

use super::body::Perform;
use crate::Relay;
use crate::access::Grant;
use crate::agents::{Answer, Call, Key, Progress, Recovered, recover};
use crate::queue::lock;

/// The keys for which this relay is answering a request, with their fingerprints.
#[derive(Default)]
pub(crate) struct Running(Mutex<HashMap<String, String>>);

fn hash(parts: &[&[u8]]) -> String {
    let mut hash = Sha256::new();
    for part in parts {
        // The length comes first, so that different parts never have the same bytes.
        hash.update((part.len() as u64).to_le_bytes());
        hash.update(part);
    }
    URL_SAFE_NO_PAD.encode(hash.finalize())
}

fn reused() -> Answer {
    let why = "this Idempotency-Key was used with another method or other arguments: use a new key";
    Answer::error(422, "IDEMPOTENCY_KEY_REUSED", why)
}

fn unknown() -> Answer {
    let why = "an earlier request with this Idempotency-Key may have taken effect, and the room no \
               longer shows whether it has: check the room before you retry with a new key";
    Answer::error(409, "OUTCOME_UNKNOWN", why)
}

pub(super) async fn perform(
    relay: Arc<Relay>,
    room: String,
    grant: Grant,
    key: &[u8],
    perform: Perform,
) -> Answer {
    let id = hash(&[room.as_bytes(), grant.access.subject.as_bytes(), key]);
    let fingerprint = hash(&[perform.method.as_bytes(), perform.canonical_args().as_bytes()]);
    {
        let mut running = lock(&relay.running.0);
        if let Some(other) = running.get(&id) {
            return if *other == fingerprint { Answer::running() } else { reused() };
        }
        running.insert(id.clone(), fingerprint.clone());
    }
    // The task continues if the client disconnects.
    let answered = tokio::spawn(async move {
        let key = Key { room: room.clone(), id: id.clone(), fingerprint, stored: None };
        let answer = resolve(&relay, &room, &grant, key, perform).await;
        lock(&relay.running.0).remove(&id);
        answer.unwrap_or_else(Answer::storage_failed)
    });
    answered.await.unwrap_or_else(Answer::storage_failed)
}

/// Starts over whenever somebody else has changed what is stored under the key.
async fn resolve(
    relay: &Relay,
    room: &str,
    grant: &Grant,
    mut key: Key,
    Perform { method, args, timeout }: Perform,
) -> Result<Answer, String> {
    let (registry, deadline) = (&relay.registry, Instant::now() + timeout);
    let mut untraceable = None;
    loop {
        let id = key.id.clone();
        key.stored = registry.with_log(move |log| log.request(&id)).await?;
        match key.progress() {
            Progress::NotRun => {}
            Progress::Answered(answer) => return Ok(answer),
            Progress::OtherRequest => return Ok(reused()),
            Progress::Unknown => return Ok(unknown()),
            Progress::Sent(attempt) if untraceable == Some(attempt) => return Ok(unknown()),
            Progress::Sent(attempt) => {
                match recover(registry, room, &grant.access, attempt, deadline).await? {
                    Recovered::NoEffect => {}
                    Recovered::Pending => return Ok(Answer::timeout()),
                    // Its agent may have stored the answer, and acknowledged it, in the meantime.
                    Recovered::Untraceable => {
                        untraceable = Some(attempt);
                        continue;
                    }
                    Recovered::Outcome(outcome) => {
                        let swap = key.answered(outcome.into());
                        registry.with_log(move |log| log.swap_requests(&[swap])).await?;
                        continue;
                    }
                }
            }
        }
        let (method, args, key) = (method.clone(), args.clone(), Some(key.clone()));
        let call = Call { method, args, deadline, key, grant: grant.clone() };
        if let Some(answer) = relay.agents.perform(room, &grant.access, call).await {
            return Ok(answer);
        }
    }
}
