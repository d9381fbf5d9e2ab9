//! Scenes as films: somebody has done everything already, and says what happens. What is done next
//! depends on what the nodes do, so a scene is a little program that plays the run once.

use serde::Serialize;

use super::{Click, Clicks, Lab, Scene};
use crate::clock::Micros;

/// A scene that has been played once.
#[derive(Clone, Debug)]
pub struct Film {
    /// How the run begins.
    pub scene: Scene,
    /// What is done in it.
    pub clicks: Clicks,
    /// What is said, and when.
    pub steps: Vec<Step>,
    /// When the film ends.
    pub end: Micros,
    /// What did not happen although the scene needs it. Always `None`, which a test checks.
    pub failed: Option<String>,
}

impl Film {
    /// When the film begins: a scene in its first sentences, a run that breaks a little before that.
    pub fn begins(&self) -> Option<Micros> {
        let step = if self.scene.is_random() { self.steps.last() } else { self.steps.first() };
        step.map(|step| step.at)
    }

    /// A run of the simulator, which nobody has prepared.
    pub(super) fn random(scene: Scene) -> Self {
        let fails = match scene {
            Scene::Tabs(_) => "tabs crash, freeze and lose messages",
            Scene::Rooms(_) => "guests and relays crash, and the log is restored from old backups",
            _ => "messages, disks, clocks and processes fail",
        };
        let text = format!(
            "This is a run of the simulator that tests Conflux: clients write and read, and \
             {fails} at random. The seed determines the whole run."
        );
        let steps = vec![Step { at: 0, text }];
        Self { scene, clicks: Clicks::new(), steps, end: 0, failed: None }
    }

    /// Runs a run of the simulator once, to know when it ends. If something breaks, the film begins
    /// a little before. `panics` is when the core is known to panic.
    pub(super) fn look_ahead(&mut self, clicks: &Clicks, panics: Option<Micros>) {
        let mut lab = Lab::new(self.scene.clone(), clicks.clone());
        while let Some(at) = lab.next_at().filter(|at| panics.is_none_or(|panics| *at < panics))
            && lab.broken().is_none()
            && lab.events() < MOST_EVENTS
        {
            lab.advance(at);
        }
        self.end = panics.unwrap_or(lab.now());
        if lab.broken().is_none() && panics.is_none() {
            return;
        }
        let before = lab.lines().len().saturating_sub(LAST_LINES);
        let at = lab.lines().get(before).map_or(0, |line| line.at);
        let text = "These are the last events before the failure. The run started much earlier: go \
                    back on the timeline to see it.";
        self.steps.push(Step { at, text: text.into() });
    }
}

/// A few sentences, and the time from which they are about what happens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Step {
    /// The time.
    pub at: Micros,
    /// The sentences.
    pub text: String,
}

/// Plays a scene and writes down what it does.
pub(super) struct Director {
    /// The run so far.
    pub(super) lab: Lab,
    steps: Vec<Step>,
    failed: Option<String>,
}

/// A run of the simulator is shown up to so many events.
const MOST_EVENTS: u64 = 100_000;
/// How many lines before the end are shown of a run in which something breaks.
const LAST_LINES: usize = 30;

/// A scene gives up waiting after this time.
const PATIENCE: Micros = 20_000_000;

impl Director {
    pub(super) fn new(scene: Scene) -> Self {
        Self { lab: Lab::new(scene, Clicks::new()), steps: Vec::new(), failed: None }
    }

    pub(super) fn film(self) -> Film {
        let (scene, clicks, end) =
            (self.lab.scene.clone(), self.lab.clicks.clone(), self.lab.now());
        Film { scene, clicks, steps: self.steps, end, failed: self.failed }
    }

    /// Says something about what happens from now on. The page pauses here, so whatever the text
    /// calls a fact must be true already.
    pub(super) fn say(&mut self, text: impl Into<String>) {
        self.steps.push(Step { at: self.lab.now(), text: text.into() });
    }

    /// Does something now.
    pub(super) fn click(&mut self, click: Click) {
        self.lab.click(click);
    }

    /// Lets so many ms pass.
    pub(super) fn wait(&mut self, ms: Micros) {
        self.lab.advance(self.lab.now() + ms * 1000);
    }

    /// Lets time pass until something has happened. `what` names it.
    pub(super) fn until(&mut self, what: &str, happened: impl Fn(&Lab) -> bool) {
        let end = self.lab.now() + PATIENCE;
        while self.failed.is_none() && !happened(&self.lab) {
            if !self.lab.step() || self.lab.now() > end {
                self.failed = Some(format!("never at {} µs: {what}", self.lab.now()));
            }
        }
    }

    /// What the scene shows must be true now.
    pub(super) fn claim(&mut self, what: &str, holds: bool) {
        if !holds && self.failed.is_none() {
            self.failed = Some(format!("not true at {} µs: {what}", self.lab.now()));
        }
    }

    /// The same, while the network loses every message that would give somebody an entry behind
    /// `place` from this leader.
    pub(super) fn until_losing(
        &mut self,
        what: &str,
        place: u64,
        leader: usize,
        happened: impl Fn(&Lab) -> bool,
    ) {
        let end = self.lab.now() + PATIENCE;
        while self.failed.is_none() && !happened(&self.lab) {
            for id in self.lab.carrying(leader, place) {
                self.click(Click::Lose(id));
            }
            if !self.lab.step() || self.lab.now() > end {
                self.failed = Some(format!("never at {} µs: {what}", self.lab.now()));
            }
        }
    }

    /// Asks a node for something. Gives the number of the request, which is also the value that a
    /// write writes.
    pub(super) fn request(&mut self, click: Click) -> u32 {
        self.click(click);
        self.lab.world.requests()
    }

    /// Writes a register, and waits until all these nodes have its value, which is returned.
    pub(super) fn write_all(&mut self, among: &[usize], key: u8, at: usize) -> u32 {
        let value = self.request(Click::Write(at, key));
        let among = among.to_vec();
        self.until("a write is committed everywhere", move |lab| lab.all_have(&among, key, value));
        value
    }

    /// What a process is called.
    pub(super) fn name(&self, process: usize) -> String {
        self.lab.world.glance(process).name
    }

    /// The first process of which something is true.
    pub(super) fn who(&self, is: impl Fn(&Lab, usize) -> bool) -> usize {
        (0..self.lab.world.nodes()).find(|p| is(&self.lab, *p)).unwrap_or(0)
    }

    /// Every process but these.
    pub(super) fn without(&self, these: &[usize]) -> Vec<usize> {
        (0..self.lab.world.nodes()).filter(|p| !these.contains(p)).collect()
    }

    /// The first process that is not one of these.
    pub(super) fn other(&self, these: &[usize]) -> usize {
        self.without(these)[0]
    }

    /// Whether a node has said this.
    pub(super) fn answered(&self, process: usize, what: &str) -> bool {
        self.lab.has_said(process, what)
    }

    /// Waits for a leader among these processes, which the others of them follow.
    pub(super) fn leader_of(&mut self, among: &[usize]) -> usize {
        let among = among.to_vec();
        self.until("they follow one leader", |lab| lab.leads(&among).is_some());
        self.lab.leads(&among).unwrap_or(among[0])
    }
}
