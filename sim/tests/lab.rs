//! The lab without a page: each scene shows what it says, and a run is the same forwards and back.
#![allow(missing_docs)]

use conflux_sim::lab::{Begin, Click, Film, Lab, Link, MISTAKES, SCENES, find, spell};
use conflux_sim::plan::{Plan, Simulator};
use conflux_sim::shrink::shrink;
use conflux_sim::{rooms, tabs, world};
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

/// All tests that run a cluster are one, because a known mistake is switched on for the whole
/// process.
#[test]
fn the_lab() {
    every_scene_shows_what_it_says();
    a_run_is_the_same_forwards_and_back();
    whatever_one_does_nothing_breaks();
    also_in_a_run_of_the_simulator_one_can_do_anything();
    a_link_leads_to_what_its_author_saw();
    a_link_that_names_nothing_is_refused();
    a_run_of_the_simulator_is_the_same_in_the_lab();
    a_mistake_from_the_beginning_on_leads_to_the_same_from_a_link();
    of_all_that_was_done_a_few_things_are_enough();
}

fn every_scene_shows_what_it_says() {
    let mut failed = Vec::new();
    for scene in SCENES.iter().filter(|scene| MISTAKES || !scene.breaks) {
        let film = scene.film();
        assert!(film.steps.len() > 2, "{}: a scene has some steps", scene.id);
        failed.extend(film.failed.map(|why| format!("{}: {why}", scene.id)));
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

fn a_run_is_the_same_forwards_and_back() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    for id in ["overwrite", "members", "outlive", "judge-dies"] {
        let (mut lab, film) = Link::new(Begin::Scene(id.into())).open().expect("a scene");
        let mut seen = Vec::new();
        while lab.now() < film.end && lab.step() {
            seen.push((lab.now(), lab.see(), lab.lines().len()));
        }
        assert!(seen.len() > 60, "{id}: there is enough to compare");
        for _ in 0..200 {
            let (at, before, lines) = &seen[rng.random_range(0..seen.len())];
            lab.go_to(*at);
            assert!(lab.see() == *before && lab.lines().len() == *lines, "{id} at {at} µs");
        }
    }
}

/// A node is killed, frozen, cut off or slowed down, messages are lost, members come and go: with
/// the code that ships, nothing may break.
fn whatever_one_does_nothing_breaks() {
    let sessions = sessions();
    let mut events = 0;
    for seed in 1..=sessions {
        let (mut lab, _) = session(seed);
        disturb(&mut lab, seed);
        events += lab.events();
        let link = spell(lab.clicks());
        assert_eq!(lab.broken(), None, "session {seed}: {link}");
    }
    assert!(events > 300 * sessions, "something happens");
}

/// How often somebody does a hundred things.
fn sessions() -> u64 {
    std::env::var("CONFLUX_SESSIONS").map_or(20, |all| all.parse().expect("a number"))
}

/// A cluster of three with two more nodes, one of five, a browser, or a room.
fn session(seed: u64) -> (Lab, Film) {
    let link = Link { kept: Some(0), ..Link::new(Begin::Scene(scene_of(seed).into())) };
    link.open().expect("a scene")
}

fn scene_of(seed: u64) -> &'static str {
    ["members", "write", "outlive", "judge-dies"][seed as usize % 4]
}

/// Does a hundred things at random times.
fn disturb(lab: &mut Lab, seed: u64) {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    for _ in 0..100 {
        lab.advance(lab.now() + rng.random_range(0..150_000));
        let (p, other) = (rng.random_range(0..5), rng.random_range(0..5));
        let flying = lab.see().view.messages;
        let message = match flying.len() {
            0 => 0,
            many => flying[rng.random_range(0..many)].id,
        };
        lab.click(match rng.random_range(0..36) {
            0 => Click::Kill(p),
            1..4 => Click::Restart(p),
            4 => Click::Freeze(p),
            5..8 => Click::Thaw(p),
            8 => Click::Cut(p, other),
            9 => Click::Mend(p, other),
            10 => Click::Part(rng.random_range(0..32)),
            11 | 12 => Click::Heal,
            13 => Click::Lose(message),
            14 => Click::Delay(message),
            15 => Click::Repeat(message),
            16 => Click::Clock(p, rng.random_range(500..2_000)),
            17 => Click::TimeOut(p),
            18 => Click::FailDisk(p),
            19..23 => Click::Write(p, rng.random_range(0..3)),
            23 => Click::CompareAndSet(p, 0, rng.random_range(0..9)),
            24..26 => Click::Read(p, rng.random_range(0..3)),
            26 => Click::Add(p),
            27 => Click::Promote(p),
            28 => Click::Demote(p),
            29 => Click::Remove(p),
            30 => Click::Close(p),
            31 => Click::Hide(p),
            32 | 33 => Click::Show(p),
            _ => Click::Transfer(p, other),
        });
    }
}

/// The faults stop, and everything must recover, also from what was done by hand.
fn also_in_a_run_of_the_simulator_one_can_do_anything() {
    for seed in 1..=sessions() / 2 {
        let simulator = ["seed", "tabs", "rooms"][seed as usize % 3];
        let link: Link = format!("{simulator}={seed}&steps=3000").parse().expect("a link");
        let (mut lab, film) = link.open().expect("a run");
        disturb(&mut lab, seed);
        lab.advance(film.end * 20);
        assert_eq!(lab.broken(), None, "{link}: {}", spell(lab.clicks()));
    }
}

fn a_link_leads_to_what_its_author_saw() {
    let link = Link::new(Begin::Scene("lost-majority".into()));
    let (mut lab, film) = link.open().expect("a scene");
    assert_eq!(link.to_now(&lab, &film).clicks, [], "nothing was added to the scene");
    lab.go_to(film.steps[2].at);
    let kept = lab.clicks().iter().filter(|(at, _)| *at <= lab.now()).count();
    for click in [Click::Write(0, 1), Click::Freeze(1), Click::Part(3), Click::TimeOut(2)] {
        lab.click(click);
        lab.advance(lab.now() + 77_777);
    }
    let now = link.to_now(&lab, &film);
    assert_eq!((now.kept, now.clicks.len()), (Some(kept), 4));
    let text = now.to_string();
    assert!(text.len() < 160, "{text} fits into a message");
    let read: Link = format!("#{text}").parse().expect("a link");
    assert_eq!(read, now);
    let (mut again, _) = read.open().expect("a scene");
    again.go_to(read.at.expect("a time"));
    assert_eq!(again.see(), lab.see());
    assert_eq!(read.sum, Some(again.sum()));
    assert_eq!(spell(again.clicks()), spell(lab.clicks()));
}

/// A mistake that is made before anything else happens also changes how a run begins. Where something
/// is broken, nothing can be done.
fn a_mistake_from_the_beginning_on_leads_to_the_same_from_a_link() {
    let link = Link { kept: Some(0), ..Link::new(Begin::Scene("write".into())) };
    let (mut lab, film) = link.open().expect("a scene");
    lab.click(Click::Mistake(conflux::mistakes::Mistake::TimeoutDrawnOnce as usize));
    lab.advance(20_000_000);
    let (mut again, _) = link.to_now(&lab, &film).open().expect("a scene");
    again.go_to(20_000_000);
    assert_eq!(again.see(), lab.see());
    assert!(lab.broken().is_some());
    lab.click(Click::Kill(0));
    assert_eq!(lab.clicks().len(), 1);
}

fn a_run_of_the_simulator_is_the_same_in_the_lab() {
    for seed in 1..=3 {
        let plan = Plan::new(seed);
        let (mut lab, film) = Link::to_run(Simulator::Clusters, &plan).open().expect("a run");
        lab.go_to(film.end);
        let report = world::run(&plan);
        assert_eq!((lab.events(), lab.broken()), (report.stats.events, None), "seed {seed}");
        for (simulator, events) in [
            (Simulator::Tabs, tabs::run(&Plan::new(seed)).stats.events),
            (Simulator::Rooms, rooms::run(&Plan::new(seed)).stats.events),
        ] {
            let link = Link::to_run(simulator, &Plan::new(seed));
            let (mut lab, film) = link.open().expect("a run");
            lab.go_to(film.end);
            assert_eq!((lab.events(), lab.broken()), (events, None), "{link}");
        }
    }
}

fn a_link_that_names_nothing_is_refused() {
    for text in
        ["", "scene", "scene=election&do=~5Z", "seed=x", "seed=1&without=%", "scene=election&at=-1"]
    {
        assert!(text.parse::<Link>().is_err(), "{text}");
    }
    // After two of three have died, the others’ hour is short to run.
    let far = "scene=write&do=~0K0-0K1&at=18446744073709551615".parse::<Link>().expect("a link");
    let (mut lab, _) = far.open().expect("a scene");
    lab.go_to(far.at.expect("a time"));
    assert_eq!((lab.now(), lab.broken()), (3_600_000_000, None), "the time ends after an hour");
    assert!("scene=nothing".parse::<Link>().expect("a link").open().is_err());
}

/// A mistake is made, and a hundred things happen at random. What is left of them breaks the same,
/// and nothing in it can be left out.
fn of_all_that_was_done_a_few_things_are_enough() {
    use conflux::mistakes::Mistake;
    use conflux_sim::lab::{Shorter, known_mistakes};

    let (mut found, mut left, mut all) = (0, 0, 0);
    use Mistake::{AcknowledgedEarly, MajorityOffByOne, OldJudgeAccepted, ZombieRunsOn};
    for mistake in [MajorityOffByOne, AcknowledgedEarly, ZombieRunsOn, OldJudgeAccepted] {
        let name = format!("{mistake:?}");
        let known = known_mistakes().into_iter().find(|known| known.name == name);
        let number = known.expect("it is known").number;
        for seed in 1..=12 {
            let (mut lab, _) = session(seed);
            lab.click(Click::Mistake(number));
            disturb(&mut lab, seed);
            let Some(mut shorter) = Shorter::new(&lab) else { continue };
            while shorter.search() {}
            let link = Link::new(Begin::Scene(scene_of(seed).into()));
            let link = link.with_only(shorter.clicks(), shorter.breaks_at());
            let (mut again, _) = link.open().expect("a run");
            again.advance(shorter.breaks_at());
            let sentence = |lab: &Lab| lab.broken().map(|broken| broken.sentence);
            assert_eq!(sentence(&again), sentence(&lab), "{link}");
            for left_out in 0..shorter.clicks().len() {
                let mut fewer = shorter.clicks().clone();
                fewer.remove(left_out);
                let (mut lab, _) = link.with_only(&fewer, 0).open().expect("a run");
                lab.advance(shorter.breaks_at());
                assert_ne!(sentence(&lab), sentence(&again), "{link} without {left_out}");
            }
            (found, left, all) = (found + 1, left + shorter.clicks().len(), all + shorter.of());
        }
    }
    assert!(found > 5, "{found} runs broke");
    assert!(left * 2 < all, "{left} of {all} things are left");
}

/// Writes the rows of the table of known mistakes for docs/internals/verification.md:
/// `cargo test --profile sim -p conflux-sim --test lab table -- --ignored --nocapture`, those of rooms
/// alone with `ONLY=Room`, and one with `ONLY=NAME`. The last column is the simulator's message:
/// replace it with the name of the check.
#[test]
#[ignore = "a tool: finds the smallest run that shows each known mistake"]
fn table_of_known_mistakes() {
    use conflux::mistakes::{Mistake, make};
    use conflux_sim::lab::known_mistakes;
    use conflux_sim::watch::Kind;

    conflux_sim::parallel::quiet_panics();
    let only = std::env::var("ONLY").unwrap_or_default();
    for known in known_mistakes() {
        if !only.split(',').any(|only| format!("{:?} {}", known.kind, known.name).contains(only)) {
            continue;
        }
        let mistake =
            Mistake::ALL.into_iter().find(|it| *it as usize == known.number).expect("a bug");
        let Some(found) = conflux_sim::mistakes::find(mistake, 20_000) else { continue };
        make(Some(mistake));
        let plan = Plan::new(found.seed);
        let (simulator, plan) = match known.kind {
            Kind::Cluster => (Simulator::Clusters, shrink(world::run, world::run(&plan)).plan),
            Kind::Browser => (Simulator::Tabs, shrink(tabs::run, tabs::run(&plan)).plan),
            Kind::Room => (Simulator::Rooms, shrink(rooms::run, rooms::run(&plan)).plan),
        };
        let link = Link::to_run(simulator, &plan);
        make(None);
        let link = link.with_mistake(mistake);
        let at = format!("http://localhost:8080/lab/#{link}");
        let world = format!("{simulator:?}").to_lowercase();
        println!("| [`{}`]({at}) | {} | {world} | {} |", known.name, known.text, found.failure);
    }
}

/// A change of the core also changes what a seed does. Then a scene may need another one:
/// `SCENE=split-vote cargo test -p conflux-sim --test lab seeds -- --ignored --nocapture`.
#[test]
#[ignore = "a tool: finds seeds for a scene"]
fn seeds_for_a_scene() {
    let id = std::env::var("SCENE").expect("a scene");
    let scene = find(&id).expect("there is such a scene");
    for seed in 1..=300 {
        let film = scene.film_with(seed);
        let steps: Vec<_> = film.steps.iter().map(|step| step.at / 1000).collect();
        match film.failed {
            Some(why) => println!("seed {seed}: {why}"),
            None => println!("seed {seed}: {} ms, steps at {steps:?}", film.end / 1000),
        }
    }
}
