//! Lines for the faults that a world injects without reporting them, such as a partition.

use super::situation::list;
use super::{Click, known_mistakes};
use crate::watch::{Kind, View};

/// What a click has changed, given the world before and after it. `None` if it had no effect, or if
/// the world reports it.
pub(super) fn line(click: Click, before: &View, after: &View) -> Option<String> {
    let name = |place: usize| Some(&*after.places.get(place)?.name);
    let message = |id: u64, what: &str| {
        let (from, to) = &before.messages.iter().find(|message| message.id == id)?.names;
        Some(format!("A message from {from} to {to} is {what}"))
    };
    if let Click::Mistake(number) = click {
        return Some(match known_mistakes().iter().find(|bug| bug.number == number) {
            Some(bug) => format!("A bug is injected: {}", bug.text),
            None => "The injected bug is removed".into(),
        });
    }
    if before == after || after.kind == Kind::Room {
        return None;
    }
    Some(match click {
        Click::Part(_) | Click::Heal if after.cuts.is_empty() => "All links are reconnected".into(),
        Click::Part(half) => {
            let side = |chosen: bool| {
                let places = (0..after.ring).filter(|place| (half >> place & 1 == 1) == chosen);
                list(&places.filter_map(name).collect::<Vec<_>>())
            };
            format!("The network is partitioned: {} cannot reach {}", side(true), side(false))
        }
        Click::Cut(a, b) => format!("The link between {} and {} is cut", name(a)?, name(b)?),
        Click::Mend(a, b) => {
            format!("The link between {} and {} is reconnected", name(a)?, name(b)?)
        }
        Click::Lose(id) => message(id, "dropped")?,
        Click::Delay(id) => message(id, "delayed")?,
        Click::Repeat(id) => message(id, "duplicated")?,
        Click::Clock(place, rate) => {
            format!("The clock of {} runs at {} %", name(place)?, rate / 10)
        }
        Click::FailDisk(place) => format!("The next disk write of {} will fail", name(place)?),
        _ => return None,
    })
}
