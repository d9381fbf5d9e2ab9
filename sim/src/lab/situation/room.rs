//! Describes a room: a write needs the relay and a judge that is connected to it.

use super::{Paragraph, about};
use crate::watch::{NodeView, View};

/// The title and the text for a room.
pub(super) fn describe(view: &View) -> (String, Vec<Paragraph>) {
    let (guests, relays) = view.nodes.split_at(view.ring);
    let names = |include: &dyn Fn(&NodeView) -> bool| -> Vec<&str> {
        guests.iter().filter(|it| it.up && include(it)).map(|it| &*it.name).collect()
    };
    let is_offline = |guest: &NodeView| view.cuts.iter().any(|(at, _)| Some(*at) == guest.place);
    let online = names(&|guest| !guest.frozen && !is_offline(guest));
    // The relay appoints the judge, so its opinion counts.
    let judge = relays.iter().find_map(|relay| relay.leader.as_deref());
    let can_commit = judge.is_some_and(|judge| online.contains(&judge));
    let (title, text) = match judge {
        _ if !relays.iter().any(|relay| relay.up) => (
            "The relay is down".into(),
            "Only the relay stores the room's log, so nothing is committed until it restarts."
                .into(),
        ),
        Some(judge) if can_commit => (
            format!("{judge} is the judge"),
            format!(
                "{judge} runs the methods, and a write is committed once the relay has stored it. \
                 A room needs no majority."
            ),
        ),
        Some(judge) => (
            "The judge does not respond".into(),
            format!(
                "The relay has not replaced {judge} yet. No new write is committed until a \
                 connected guest is the judge."
            ),
        ),
        None if names(&|_| true).is_empty() => (
            "The room is empty".into(),
            "The relay keeps the log for the next guest. Click a slot to let one in.".into(),
        ),
        None => (
            "The room has no judge".into(),
            "No write is committed until the relay appoints a connected guest.".into(),
        ),
    };
    let waiting = |served: bool| {
        names(&|it| it.waiting > 0 && (can_commit && online.contains(&&*it.name)) == served)
    };
    let more = [
        about(&names(&is_offline), "has no network.", "have no network."),
        about(&names(&|guest| guest.frozen), "is frozen.", "are frozen."),
        about(&waiting(true), "has a request in progress.", "have requests in progress."),
        about(
            &waiting(false),
            "has a request that waits until it reaches a judge.",
            "have requests that wait until they reach a judge.",
        ),
    ];
    (title, vec![vec![text], more.into_iter().flatten().collect()])
}
