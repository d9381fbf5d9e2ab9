//! Describes the present state of a run. A scene's text is only true while its script runs, so the
//! page shows this instead once the user has acted. It depends on nothing but the run up to now.

mod cluster;
mod room;

use serde::Serialize;

use super::{Click, Lab, known_mistakes};
use crate::watch::Kind;

/// The state of a run in plain words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Situation {
    /// Who leads, or why nobody does.
    pub title: String,
    /// Who can elect and commit, who cannot, and why. Each line is a paragraph.
    pub text: String,
    /// The last action, and the last response to a client since then.
    pub detail: String,
}

/// Sentences about one subject. May be empty.
type Paragraph = Vec<String>;

impl Lab {
    /// Describes the state of the run now.
    pub fn situation(&self) -> Situation {
        let view = self.world.view();
        let (title, mut paragraphs) = match view.kind {
            Kind::Room => room::describe(&view),
            Kind::Cluster | Kind::Browser => cluster::describe(&view, self.glances().collect()),
        };
        if let Some(bug) = known_mistakes().iter().find(|bug| bug.number == self.mistake()) {
            let warning =
                "No invariant is violated yet. The text below describes correct code.".into();
            paragraphs.insert(0, vec![format!("Injected bug: {}", bug.text), warning]);
        }
        if view.kind != Kind::Cluster && view.nodes.iter().any(|node| node.up && node.frozen) {
            let hint = "A frozen page is replaced only after seconds of silence. To skip a wait, \
                        press “One event forward”, beside Play.";
            paragraphs.push(vec![hint.into()]);
        }
        paragraphs.retain(|sentences| !sentences.is_empty());
        let paragraphs: Vec<_> = paragraphs.iter().map(|sentences| sentences.join(" ")).collect();
        Situation { title, text: paragraphs.join("\n"), detail: self.last_action() }
    }

    fn last_action(&self) -> String {
        let Some(((at, click), did)) = self.clicks.iter().zip(&self.did).next_back() else {
            return String::new();
        };
        // The text already describes the bug.
        let did = if matches!(click, Click::Mistake(1..)) { "inject the bug" } else { did };
        let action = format!("Last action, at {:.3} s: {did}.", *at as f64 / 1e6);
        let mut since = self.lines().iter().rev().take_while(|line| line.at >= *at);
        match since.find(|line| line.kind == "answer") {
            Some(answer) => format!("{action} Last response: {}.", answer.text),
            None => action,
        }
    }
}

/// Joins names as in `n1, n2 and n3`.
pub(super) fn list(names: &[&str]) -> String {
    match names {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

/// A sentence about these names, with its singular or its plural ending. `None` without names.
fn about(names: &[&str], singular: &str, plural: &str) -> Option<String> {
    let ending = if names.len() == 1 { singular } else { plural };
    (!names.is_empty()).then(|| format!("{} {ending}", list(names)))
}
