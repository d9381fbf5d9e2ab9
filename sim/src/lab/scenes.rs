//! The scenes: famous situations of Raft, played by the code that ships.

use super::film::{Director, Film};
use super::{Scene, Setting, outlive, plays, room};

/// A scene as the page lists it.
#[derive(Clone, Copy)]
pub struct Listed {
    /// Its name in links.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// What it shows, in one sentence.
    pub about: &'static str,
    /// Whether a known mistake is switched on in it, with which something breaks.
    pub breaks: bool,
    /// The seed with which the scene shows what it says.
    seed: u64,
    setting: Setting,
    play: fn(&mut Director),
}

impl Listed {
    /// Plays the scene.
    pub fn film(&self) -> Film {
        self.film_with(self.seed)
    }

    /// Plays the scene with another seed. That is for finding a seed with which the scene shows what
    /// it says.
    pub fn film_with(&self, seed: u64) -> Film {
        let mut director = Director::new(Scene::Calm { seed, setting: self.setting });
        (self.play)(&mut director);
        director
            .claim("something broke, as it must", director.lab.broken().is_some() == self.breaks);
        director.film()
    }
}

const fn scene(
    id: &'static str,
    title: &'static str,
    about: &'static str,
    (seed, setting): (u64, Setting),
    play: fn(&mut Director),
) -> Listed {
    Listed { id, title, about, breaks: false, seed, setting, play }
}

/// A cluster with so many members, and so many processes that can join.
const fn cluster(seed: u64, members: usize, spares: usize) -> (u64, Setting) {
    (seed, Setting::Cluster { members, spares, max_message: 0 })
}

/// Five members, who send every entry in a message of its own.
const fn small_messages(seed: u64) -> (u64, Setting) {
    (seed, Setting::Cluster { members: 5, spares: 0, max_message: 40 })
}

/// How many scenes from the first on are the tour.
pub const TOUR: usize = 5;

/// Every scene, in the order in which to watch them.
pub const SCENES: &[Listed] = &[
    scene(
        "election",
        "Five nodes elect a leader",
        "There is no leader at first. The first node to time out requests votes.",
        cluster(5, 5, 0),
        plays::election,
    ),
    scene(
        "write",
        "A write reaches a majority",
        "Every write becomes an entry in the leader's log, and is committed once a majority has \
         it.",
        cluster(228, 5, 0),
        plays::write,
    ),
    scene(
        "leader-dies",
        "The leader crashes",
        "The others notice and elect a new leader. No acknowledged write is lost.",
        cluster(253, 5, 0),
        plays::leader_dies,
    ),
    scene(
        "lost-majority",
        "The majority is lost",
        "Two of five nodes can only wait. When a third returns, the cluster recovers.",
        cluster(145, 5, 0),
        plays::lost_majority,
    ),
    Listed {
        breaks: true,
        ..scene(
            "stale-read",
            "Break it: a stale read",
            "One check is removed from the code, and a client reads an old value.",
            cluster(110, 5, 0),
            plays::stale_read,
        )
    },
    scene(
        "split-vote",
        "A split vote",
        "Two nodes request votes at the same time, and neither gets a majority.",
        cluster(7, 4, 0),
        plays::split_vote,
    ),
    scene(
        "prevote",
        "An isolated node reconnects",
        "An isolated node runs a PreVote before an election, so its return does not disrupt the \
         cluster.",
        cluster(299, 3, 0),
        plays::prevote,
    ),
    scene(
        "overwrite",
        "Uncommitted entries are replaced",
        "An isolated leader has entries that no other node has. They are overwritten.",
        cluster(228, 5, 0),
        plays::overwrite,
    ),
    scene(
        "read-index",
        "A read that waits",
        "An isolated leader does not know that it was replaced. It checks before it serves a read.",
        cluster(228, 5, 0),
        plays::read_index,
    ),
    scene(
        "figure-8",
        "Figure 8 of the paper",
        "An entry is stored on a majority, and is still not safe.",
        small_messages(154),
        plays::figure_8,
    ),
    Listed {
        breaks: true,
        ..scene(
            "figure-8-broken",
            "Figure 8, with the bug",
            "The same scenario, with code that counts an entry's replicas but ignores its term.",
            small_messages(154),
            plays::figure_8_broken,
        )
    },
    scene(
        "members",
        "Members join one at a time",
        "Two more nodes become voters, but never both at once.",
        cluster(141, 3, 2),
        plays::members,
    ),
    Listed {
        breaks: true,
        ..scene(
            "members-broken",
            "Two changes at once",
            "The same scenario, with code that does not wait: two independent majorities form.",
            cluster(141, 3, 2),
            plays::members_broken,
        )
    },
    scene(
        "exactly-once",
        "No reply, applied once",
        "The leader crashes before it can respond. The next one knows which writes were applied.",
        cluster(87, 5, 0),
        plays::exactly_once,
    ),
    scene(
        "disk",
        "A crash in the middle of a write",
        "A node acknowledges only what is on its disk, so it can crash at any moment.",
        cluster(273, 3, 0),
        plays::disk,
    ),
    scene(
        "outlive",
        "Nodes outlive tabs",
        "A tab only hosts a node. Close all tabs, open one later, and the data is still there.",
        (1, Setting::Browser(4)),
        outlive::outlive,
    ),
    scene(
        "judge-dies",
        "A room's judge crashes",
        "Rooms have no elections. A relay stores the log, and one guest runs the methods. It can \
         leave at any time.",
        (9, Setting::Room(4)),
        room::judge_dies,
    ),
];

/// The scene with this name.
pub fn find(id: &str) -> Option<&'static Listed> {
    SCENES.iter().find(|scene| scene.id == id)
}
