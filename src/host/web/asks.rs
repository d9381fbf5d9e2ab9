//! What the core asks of a browser's storage and locks, and what it is answered. For JavaScript the same
//! list is `www/package/types/asks.d.ts`.

use wasm_bindgen::prelude::*;

use crate::elastic::{self, Record, Registry, StopReason};
use crate::host::elastic::number;
use crate::host::types::only_in_clusters;
use crate::raft::{NodeId, Saved};
use crate::storage::{self, Batch};
use crate::store::{LastState, Sessions};

/// The question to the browser for this effect: its name, the node, and a value. `None` when the host
/// itself does what is to be done.
pub(super) fn write_ask(effect: elastic::Effect) -> Option<(&'static str, NodeId, JsValue)> {
    use elastic::Effect as Ask;
    let hex = |incarnation: u64| JsValue::from(format!("{incarnation:016x}"));
    Some(match effect {
        Ask::ReadRegistry => ("read", 0, JsValue::UNDEFINED),
        Ask::Found(registry) => ("found", registry.nodes[0], hex(registry.incarnation)),
        Ask::Register { node, incarnation } => ("register", node, hex(incarnation)),
        Ask::TryLock(node) => ("try", node, JsValue::UNDEFINED),
        Ask::AwaitLock(node) => ("await", node, JsValue::UNDEFINED),
        Ask::StealLock { node, longest_delay } => ("steal", node, (longest_delay as f64).into()),
        Ask::Unlock(node) => ("unlock", node, JsValue::UNDEFINED),
        Ask::UnlockAll => ("unlockAll", 0, JsValue::UNDEFINED),
        Ask::Load(node) => ("load", node, JsValue::UNDEFINED),
        Ask::Delete(node) => ("delete", node, JsValue::UNDEFINED),
        Ask::DeleteAll { incarnation: 0 } => ("deleteAll", 0, JsValue::UNDEFINED),
        Ask::DeleteAll { incarnation } => ("deleteAll", 0, hex(incarnation)),
        Ask::Create { node, incarnation, saved } => {
            let Batch { hard, entries, .. } = Batch::of(&saved);
            let bytes = |bytes: Option<Vec<u8>>| {
                bytes.map_or(JsValue::UNDEFINED, |b| js_sys::Uint8Array::from(&b[..]).into())
            };
            let record = js_sys::Array::of3(&hex(incarnation), &bytes(hard), &bytes(entries));
            ("create", node, record.into())
        }
        // The host handles the other effects itself.
        _ => return None,
    })
}

/// The answer of this kind (`what`) about a node, with its value. `None` when there is no such kind
/// or the value does not fit: a bug of the shell.
pub(super) fn read_answer(what: &str, node: &str, value: &JsValue) -> Option<elastic::Input> {
    let node = number(node)?;
    Some(match what {
        "registry" => match (value.is_object(), read_registry(value)) {
            (false, _) => elastic::Input::Registry(None),
            (true, Some(registry)) => elastic::Input::Registry(Some(registry)),
            (true, None) => elastic::Input::Failed(StopReason::Unreadable("the registry".into())),
        },
        "lock" => elastic::Input::Lock { node, granted: value.is_truthy() },
        "lost" => elastic::Input::Lost(node),
        "loaded" => match value.is_object() {
            false => elastic::Input::Loaded { node, record: None },
            true => match read_record(value) {
                Ok(record) => elastic::Input::Loaded { node, record: Some(record) },
                // A node whose record cannot be read must not run, and must not count as removed
                // either.
                Err(why) => elastic::Input::Failed(StopReason::Unreadable(why)),
            },
        },
        "created" => elastic::Input::Created(node),
        "registered" => elastic::Input::Registered(node),
        "deleted" => elastic::Input::Deleted(node),
        "storageLost" => elastic::Input::Failed(StopReason::StorageLost),
        "destroyed" => elastic::Input::Failed(StopReason::Destroyed),
        "foreign" => {
            elastic::Input::Failed(StopReason::Foreign(value.as_string().unwrap_or_default()))
        }
        "unreadable" => {
            elastic::Input::Failed(StopReason::Unreadable(value.as_string().unwrap_or_default()))
        }
        "failed" => elastic::Input::Troubled { node, why: value.as_string().unwrap_or_default() },
        _ => return None,
    })
}

/// The contents of the most recent of these logs, which has every committed entry. Each is a stored
/// node of a tab, or the bytes of a room's cached copy.
pub fn read_last_saved(logs: &[JsValue], newest: u32) -> Option<LastState> {
    let end = |saved: &Saved| {
        let last = saved.entries.last().map(|entry| entry.at);
        last.or(saved.snapshot.as_ref().map(|it| it.last)).map(|at| (at.term, at.index))
    };
    let read = |log: &JsValue| match bytes(log) {
        Some(copy) => Some(storage::file::read(&copy).ok()?.saved),
        None => Some(read_record(log).ok()?.saved),
    };
    let saved = logs.iter().filter_map(read).max_by_key(end)?;
    let snapshot = saved.snapshot.map(|it| (it.last.index, it.data));
    LastState::read(snapshot, saved.entries.iter(), Sessions::MAX, newest)
}

fn get(object: &JsValue, key: &str) -> JsValue {
    js_sys::Reflect::get(object, &key.into()).unwrap_or_default()
}

/// `None` when there is no list. (`Array::from` would throw, right through the core.)
fn list(object: &JsValue, key: &str) -> Option<Vec<JsValue>> {
    Some(get(object, key).dyn_ref::<js_sys::Array>()?.iter().collect())
}

fn bytes(value: &JsValue) -> Option<Vec<u8>> {
    value.dyn_ref::<js_sys::Uint8Array>().map(js_sys::Uint8Array::to_vec)
}

fn read_registry(value: &JsValue) -> Option<Registry> {
    let incarnation = u64::from_str_radix(&get(value, "incarnation").as_string()?, 16).ok()?;
    let nodes = list(value, "nodes")?;
    let nodes = nodes.iter().filter_map(|id| number(&id.as_string()?)).collect();
    Some(Registry { incarnation, nodes })
}

fn read_record(value: &JsValue) -> Result<Record, String> {
    only_in_clusters();
    let incarnation = get(value, "incarnation").as_string();
    let incarnation = incarnation.and_then(|hex| u64::from_str_radix(&hex, 16).ok());
    let epoch = get(value, "epoch").as_f64();
    let (Some(incarnation), Some(epoch)) = (incarnation, epoch) else {
        return Err("a record has no epoch".into());
    };
    let (hard, snapshot) = (bytes(&get(value, "hard")), bytes(&get(value, "snapshot")));
    let log = list(value, "log").unwrap_or_default();
    let log: Vec<_> = log.iter().filter_map(bytes).collect();
    let values = log.iter().map(Vec::as_slice);
    let saved = storage::restore(hard.as_deref(), snapshot.as_deref(), values);
    let saved = saved.map_err(|error| format!("a record cannot be read: {error}"))?;
    Ok(Record { incarnation, epoch: epoch as u64, saved })
}
