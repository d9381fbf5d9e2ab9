//! What the page's script calls.
#![allow(unreachable_pub, reason = "JavaScript reaches it")]

use std::cell::RefCell;

use conflux_sim::lab::{
    Click, Clicks, Film, Known, Lab, Line, Link, SCENES, Seen, Shorter, Step, TOUR, VERSION,
    happening, known_mistakes,
};
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::Element;

use crate::stage::Stage;

type Result<T = ()> = std::result::Result<T, JsValue>;

thread_local! {
    static PANIC: RefCell<String> = const { RefCell::new(String::new()) };
}

/// What there is to choose from.
#[derive(Serialize)]
struct Choice {
    version: &'static str,
    /// How many scenes from the first on are the tour.
    tour: usize,
    scenes: Vec<Listed>,
    mistakes: Vec<Known>,
}

/// A scene in the list.
#[derive(Serialize)]
struct Listed {
    id: &'static str,
    title: &'static str,
    about: &'static str,
    breaks: bool,
}

/// What the page needs to know of a situation that was opened.
#[derive(Serialize)]
struct Opened {
    steps: Vec<Step>,
    /// In µs, as all times.
    end: u64,
    /// How fast the run is shown, compared with a scene: in the simulator's runs, messages are quick.
    pace: f64,
    /// The version with which a link was made that shows something else here; `None` if all is well.
    other: Option<String>,
}

/// One thing that somebody did.
#[derive(Serialize)]
struct Did<'a> {
    at: u64,
    text: &'a str,
}

/// A shorter run that breaks in the same way.
#[derive(Serialize)]
struct Found<'a> {
    clicks: Vec<Did<'a>>,
    /// How many clicks there were in the whole run.
    of: usize,
    link: String,
}

/// How long before something breaks the shorter run is shown, in µs.
const BEFORE: u64 = 60_000;

fn data<T: Serialize>(value: &T) -> Result<JsValue> {
    // Objects instead of maps.
    Ok(value.serialize(&serde_wasm_bindgen::Serializer::json_compatible())?)
}

/// What there is to choose from. To be called once, before anything else.
///
/// # Errors
/// Never.
#[wasm_bindgen]
pub fn choice() -> Result<JsValue> {
    // A panic ends a call with an error that says nothing. So the page asks for the reason.
    std::panic::set_hook(Box::new(|info| PANIC.set(info.to_string())));
    let listed = |s: &conflux_sim::lab::Listed| Listed {
        id: s.id,
        title: s.title,
        about: s.about,
        breaks: s.breaks,
    };
    let scenes = SCENES.iter().map(listed).collect();
    data(&Choice { version: VERSION, tour: TOUR, scenes, mistakes: known_mistakes() })
}

/// Why the last call has panicked.
#[wasm_bindgen(js_name = lastPanic)]
pub fn last_panic() -> String {
    PANIC.take()
}

/// When that was, in µs since the run began.
#[wasm_bindgen(js_name = lastTime)]
pub fn last_time() -> f64 {
    happening() as f64
}

/// A search for a shorter run that breaks in the same way.
#[wasm_bindgen]
pub struct Search(Shorter);

#[wasm_bindgen]
impl Search {
    /// Tries one shorter run. Returns whether there is more to try.
    pub fn step(&mut self) -> bool {
        self.0.search()
    }
}

/// A run in the page, with its picture.
#[wasm_bindgen]
pub struct Run {
    lab: Lab,
    seen: Seen,
    stage: Stage,
    film: Film,
    link: Link,
    /// What is done in the scene, or in the run of the simulator that was opened.
    given: Clicks,
    other: Option<String>,
}

#[wasm_bindgen]
impl Run {
    /// Opens what a link names and draws it into an `<svg>`. `panics` is when the core is known to
    /// panic in this run.
    ///
    /// # Errors
    /// When the link names nothing that there is.
    #[wasm_bindgen(constructor)]
    pub fn new(svg: &Element, link: &str, panics: Option<f64>) -> Result<Self> {
        let link: Link = link.parse()?;
        let (mut lab, film) = link.open_until(panics.map(|at| at as u64))?;
        lab.go_to(link.at.or(film.begins()).unwrap_or(0));
        let is_other = link.sum.as_ref().is_some_and(|sum| *sum != lab.sum());
        let other = is_other.then(|| link.version.clone().unwrap_or_default());
        let seen = lab.see();
        let given = match film.scene.is_random() {
            true => lab.clicks().to_vec(),
            false => film.clicks.clone(),
        };
        let mut run = Self { lab, seen, stage: Stage::new(svg)?, film, link, given, other };
        run.draw()?;
        Ok(run)
    }

    /// The story, and when it ends.
    ///
    /// # Errors
    /// Never.
    pub fn film(&self) -> Result<JsValue> {
        let (steps, end, other) = (self.film.steps.clone(), self.film.end, self.other.clone());
        let pace = if self.film.scene.is_random() { 0.15 } else { 1.0 };
        data(&Opened { steps, end, pace, other })
    }

    /// The link to what there is to see now.
    pub fn link(&self) -> String {
        self.link.to_now(&self.lab, &self.film).to_string()
    }

    /// The code of a test that repeats this run natively.
    #[wasm_bindgen(js_name = asTest)]
    pub fn as_test(&self) -> String {
        self.link.to_now(&self.lab, &self.film).as_test(&self.lab)
    }

    /// Whether somebody has done something that is not in the scene.
    #[wasm_bindgen(js_name = isChanged)]
    pub fn is_changed(&self) -> bool {
        self.lab.clicks() != self.given
    }

    /// When something was done or will be done.
    #[wasm_bindgen(js_name = clickTimes)]
    pub fn click_times(&self) -> Vec<f64> {
        self.lab.clicks().iter().map(|(at, _)| *at as f64).collect()
    }

    /// The present state in plain words.
    ///
    /// # Errors
    /// Never.
    pub fn situation(&self) -> Result<JsValue> {
        data(&self.lab.situation())
    }

    fn draw(&mut self) -> Result {
        self.seen = self.lab.see();
        self.stage.draw(&self.seen, self.lab.now() as f64)
    }

    /// Goes on to a later time. Returns whether more has changed than positions.
    ///
    /// # Errors
    /// When the picture cannot be drawn.
    pub fn play(&mut self, to: f64) -> Result<bool> {
        let before = self.lab.events();
        self.lab.advance(to as u64);
        if self.lab.events() != before {
            self.draw()?;
            return Ok(true);
        }
        self.stage.animate(&self.seen, self.lab.now() as f64)?;
        Ok(false)
    }

    /// The time, in µs since the run began.
    pub fn now(&self) -> f64 {
        self.lab.now() as f64
    }

    /// Goes to any time.
    ///
    /// # Errors
    /// When the picture cannot be drawn.
    #[wasm_bindgen(js_name = goTo)]
    pub fn go_to(&mut self, at: f64) -> Result {
        self.lab.go_to(at as u64);
        self.draw()
    }

    /// Goes to when the next thing happens.
    ///
    /// # Errors
    /// When the picture cannot be drawn.
    pub fn step(&mut self) -> Result {
        self.lab.step();
        self.draw()
    }

    /// Goes back to when the last thing happened.
    ///
    /// # Errors
    /// When the picture cannot be drawn.
    pub fn back(&mut self) -> Result {
        self.lab.step_back();
        self.draw()
    }

    /// Somebody does something, which is spelled as in links.
    ///
    /// # Errors
    /// When that is nothing that one can do.
    pub fn click(&mut self, click: &str) -> Result {
        self.lab.click(click.parse::<Click>()?);
        self.draw()
    }

    /// Whether something does not hold any more. Then the time stands still.
    #[wasm_bindgen(js_name = isBroken)]
    pub fn is_broken(&self) -> bool {
        self.lab.broken().is_some()
    }

    /// A search for a shorter run that breaks in the same way; `undefined` if nothing is broken. It is
    /// an object of its own, because one of the runs that it tries may panic.
    #[wasm_bindgen(js_name = findShorter)]
    pub fn find_shorter(&self) -> Option<Search> {
        Some(Search(Shorter::new(&self.lab)?))
    }

    /// What a search has found.
    ///
    /// # Errors
    /// Never.
    pub fn found(&self, search: &Search) -> Result<JsValue> {
        let clicks = search.0.clicks();
        let did = clicks.iter().zip(search.0.did());
        let at = search.0.breaks_at().saturating_sub(BEFORE);
        data(&Found {
            clicks: did.map(|((at, _), text)| Did { at: *at, text }).collect(),
            of: search.0.of(),
            link: self.link.with_only(clicks, at).to_string(),
        })
    }

    /// What there is to see.
    ///
    /// # Errors
    /// Never.
    pub fn see(&self) -> Result<JsValue> {
        data(&self.seen)
    }

    /// What has happened, from this line on.
    ///
    /// # Errors
    /// Never.
    pub fn lines(&self, from: usize) -> Result<JsValue> {
        let lines: &[Line] = self.lab.lines();
        data(&lines.get(from..).unwrap_or_default())
    }

    /// How many lines there are.
    #[wasm_bindgen(js_name = lineCount)]
    pub fn line_count(&self) -> usize {
        self.lab.lines().len()
    }
}
