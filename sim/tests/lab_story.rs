//! What the lab says about a run that the user has changed, and that the run bears it out.
#![allow(missing_docs)]

use conflux_sim::lab::{Click, Lab, Link};
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

/// In µs: enough for several elections.
const SETTLE: u64 = 4_000_000;

/// A scene without its script, after these clicks, each followed by time to settle.
fn run(scene: &str, clicks: &[Click]) -> Lab {
    let link: Link = format!("scene={scene}&do=0~").parse().expect("a link");
    let (mut lab, _) = link.open().expect("a scene");
    lab.advance(SETTLE);
    clicks.iter().for_each(|click| settle(&mut lab, *click));
    lab
}

fn settle(lab: &mut Lab, click: Click) {
    lab.click(click);
    lab.advance(lab.now() + SETTLE);
}

#[track_caller]
fn assert_says(lab: &Lab, title: &str, words: &str) {
    let situation = lab.situation();
    assert!(situation.title.contains(title) && situation.text.contains(words), "{situation:?}");
}

fn has_line(lab: &Lab, text: &str) -> bool {
    lab.lines().iter().any(|line| line.text.contains(text))
}

#[test]
fn a_write_commits_exactly_when_the_story_says_that_it_can() {
    let (mut committed, mut blocked) = (0, 0);
    for seed in 1..=40 {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        // The second has three voters, and two nodes that are not members.
        let (scene, voters) = [("election", 5), ("members", 3)][seed as usize % 2];
        let mut lab = run(scene, &[]);
        for _ in 0..4 {
            let (one, other) = (rng.random_range(0..5), rng.random_range(0..5));
            lab.click(match rng.random_range(0..6) {
                0 => Click::Kill(one),
                1 => Click::Freeze(one),
                2 => Click::Part(rng.random_range(0..32)),
                _ => Click::Cut(one, other),
            });
            lab.advance(lab.now() + rng.random_range(0..400_000));
        }
        lab.advance(lab.now() + SETTLE);
        let situation = lab.situation();
        (0..voters).for_each(|node| lab.click(Click::Write(node, 0)));
        let asked = lab.situation().text;
        lab.advance(lab.now() + SETTLE);
        let context = format!("seed {seed}: {situation:?}, then {asked}");
        let can_commit = situation.text.contains("so it can commit");
        assert_eq!(has_line(&lab, "✓ x ="), can_commit, "{context}");
        // The sentence about requests that wait names the nodes that got no response, and no others.
        let waits = asked.split('.').find(|it| it.contains("that wait")).unwrap_or_default();
        for node in lab.see().view.nodes {
            assert_eq!(waits.contains(&node.name), node.waiting > 0, "{}, {context}", node.name);
        }
        *(if can_commit { &mut committed } else { &mut blocked }) += 1;
    }
    assert!(committed > 5 && blocked > 5, "{committed} committed, {blocked} blocked");
}

#[test]
fn a_lost_majority_is_explained() {
    let lab = run("election", &[Click::Kill(0), Click::Kill(1), Click::Kill(2)]);
    assert_says(
        &lab,
        "No voter reaches a majority",
        "n1, n2 and n3 are dead.\nn4 and n5 each reach only 2",
    );
    assert_says(&lab, "", "To recover, restart dead nodes.");
}

#[test]
fn a_learner_does_not_count_toward_the_majority() {
    assert_says(&run("members", &[Click::Add(3)]), "leads", "3 of 3 voters");
    assert_says(&run("members", &[Click::Add(3), Click::Promote(3)]), "leads", "4 of 4 voters");
}

#[test]
fn a_node_with_one_cut_link_cannot_replace_the_leader() {
    let lab = run("election", &[Click::Cut(0, 3)]);
    assert_says(&lab, "n4 leads term 1", "n1 cannot reach the leader");
}

#[test]
fn a_leader_steps_down_for_a_reason() {
    let isolate = Click::Part(1 << 3);
    for (clicks, reason) in [
        (&[isolate][..], "no majority has responded"),
        (&[Click::Clock(3, 1), isolate, Click::Heal], "it has seen the newer term 2"),
        (&[Click::Demote(3)], "it is no longer a voter"),
    ] {
        assert!(
            has_line(&run("election", clicks), &format!("n4 steps down: {reason}")),
            "{reason}"
        );
    }
}

#[test]
fn every_fault_that_changes_something_has_a_line() {
    let mut lab = run("election", &[]);
    for click in [Click::Heal, Click::Cut(0, 1), Click::Cut(0, 1), Click::Mend(0, 1)] {
        lab.click(click);
    }
    lab.click(Click::Clock(0, 500));
    lab.click(Click::FailDisk(1));
    let faults = lab.lines().iter().filter(|line| line.kind == "fault");
    assert_eq!(
        faults.map(|line| &*line.text).collect::<Vec<_>>(),
        [
            "The link between n1 and n2 is cut",
            "The link between n1 and n2 is reconnected",
            "The clock of n1 runs at 50 %",
            "The next disk write of n2 will fail",
        ]
    );
}

#[test]
fn a_browser_recovers_without_a_majority_of_its_tabs() {
    let mut lab = run("outlive", &[Click::Restart(0), Click::Restart(1), Click::Restart(2)]);
    assert_says(&lab, "leads", "3 of 3 voters");
    lab.click(Click::Kill(0));
    lab.click(Click::Kill(1));
    assert_says(&lab, "No voter reaches a majority", "takes over the nodes");
    lab.advance(lab.now() + SETTLE);
    assert_says(&lab, "n3 leads", "can commit");
    lab.click(Click::Kill(2));
    assert_says(&lab, "No tab is open", "storage");
}

#[test]
fn a_room_needs_its_relay_and_a_judge() {
    const RELAY: usize = 4;
    assert_says(&run("judge-dies", &[]), "The room is empty", "");
    let mut lab = run("judge-dies", &[Click::Restart(0), Click::Restart(1)]);
    assert_says(&lab, "g1 is the judge", "");
    lab.click(Click::Cut(0, RELAY));
    assert_says(&lab, "The judge does not respond", "g1 has no network");
    settle(&mut lab, Click::Write(0, 0));
    assert_says(&lab, "g2 is the judge", "g1 has a request that waits");
    lab.click(Click::Kill(RELAY));
    assert_says(&lab, "The relay is down", "nothing is committed");
}

#[test]
fn the_partitions_of_a_random_run_are_among_its_events() {
    let mut partitioned = 0;
    for seed in 1..=10 {
        let link: Link = format!("seed={seed}").parse().expect("a link");
        let (mut lab, _) = link.open().expect("a run");
        while lab.now() < SETTLE && lab.step() {
            if !lab.see().view.cuts.is_empty() {
                assert!(has_line(&lab, "cannot reach"), "seed {seed}");
                partitioned += 1;
                break;
            }
        }
    }
    assert!(partitioned > 0);
}
