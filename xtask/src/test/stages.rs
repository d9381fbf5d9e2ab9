//! Which tests are in each stage. A new file is in the full run: in `optimized` if it is JavaScript
//! and no list here has it, and in `seeds` if it is Rust.

use std::env;

use anyhow::{Context as _, Result, bail, ensure};

use super::catalog::Test;
use super::gate;
use crate::options::STAGES;

// These have stages of their own.
pub(super) const UPGRADE: &[&str] = &["tests/upgrade/"];
pub(super) const BUNDLERS: &[&str] = &[
    "tests/packaging/",
    "engines/angular.",
    "engines/nuxt.",
    "engines/sveltekit.",
    "engines/vite.",
];
const SITE: &[&str] = &["tests/site/", "tests/demo/", "browser/lab."];
const OPERATORS: &[&str] = &[
    "tests/operations/",
    "relay/tests/",
    "relay/several.",
    "relay/postgres.",
    "relay/nginx.",
    "relay/isolation.",
    "relay/edit-streams-faults.",
];
const SEARCHES: &[&str] = &[
    "sim/tests/model.",
    "sim/tests/mistakes.",
    "node/text-random.",
    "/package-sim.test.",
    "package-sim/saving.",
];
const WINDOWED: &[&str] = &["engines/chromium.", "engines/rooms."];
const OWN_STAGES: [&[&str]; 6] = [UPGRADE, BUNDLERS, SITE, OPERATORS, SEARCHES, WINDOWED];

// The full run repeats these with more seeds, more rounds or another browser.
const SEEDS: [(&str, &str); 33] = [
    ("tests/core/", "1000"),
    ("sim/tests/clusters.", "2000"),
    ("sim/tests/rooms.", "2000"),
    ("sim/tests/tabs.", "2000"),
    ("package-sim/seeds.", "300"),
    ("sync-random.", "50"),
    ("merge-random.", "50"),
    ("merge-lists-random.", "20"),
    ("node/change-cost.", "10"),
    ("node/state-limit.", "20"),
    ("enhancer-random.", "50"),
    ("browser/oracle.", "20"),
    ("node/late-engine.", "100"),
    ("browser/late-engine.", "20"),
    ("node/deletion-races.", "100"),
    ("browser/ordinary-fields.", "5"),
    ("node/grids.", "150"),
    ("node/outline-checker.", "200"),
    ("mutable-state.", "30"),
    ("node/mutation-loops.", "30"),
    ("gesture-undo.", "30"),
    ("text-random.", "10"),
    ("migration-random.", "200"),
    ("node/yjs.", "50"),
    ("node/yjs-compaction.", "50"),
    ("relay/conformance.", "10"),
    ("relay/app-life.", "10"),
    ("browser/app-life.", "5"),
    ("browser/files-faults.", "10"),
    ("relay/app-server-faults.", "10"),
    ("relay/edit-streams-faults.", "10"),
    ("relay/nothing-vanishes.", "200"),
    ("browser/nothing-vanishes", "30"),
];
const IN_CHROMIUM: &[&str] =
    &["browser/crashes.", "browser/elastic.", "browser/leadership.", "browser/tabs."];
const IN_ALL_ENGINES: &[&str] = &[
    "browser/crashes.",
    "browser/elastic.",
    "browser/fields.",
    "browser/user.",
    "browser/cdn.",
    "browser/transactions.",
    "site/playground.",
];
/// These also run in Firefox and WebKit, but only once, because each opens hundreds of pages.
const ONCE_IN_ALL_ENGINES: &[&str] = &[
    "browser/last-click.",
    "browser/offline.",
    "browser/handover.",
    "browser/leadership.",
    "browser/unsent.",
    "browser/background.",
    "browser/users.",
    "browser/documents.",
    "browser/document-owners.",
    "browser/yjs-owners.",
    "browser/app-life.",
    "browser/document-work.",
    "browser/document-migrations.",
    "browser/text-saving.",
    "browser/early-typing.",
    "browser/document-sources.",
    "browser/sync.",
    "browser/sync-device.",
    "browser/history.",
    "browser/changed-app.",
    "browser/files.",
    "browser/files-showing.",
    "browser/own-server.",
    "browser/people.",
    "packaging/editors.",
    "packaging/fields.",
    "packaging/card-text.",
];
const IN_FIREFOX: &[&str] =
    &["browser/lab.", "browser/restrictions.", "packaging/retro.", "site/site."];

/// These start first, so that no long file runs alone at the end.
const LONGEST: &[&str] = &[
    "released/",
    "engines/chromium.",
    "browser/conformance-",
    "browser/elastic.",
    "sim/tests/",
    "package-sim/",
    "tests/types/",
    "tests/relay/",
];

/// Tests that share one set-up.
pub(super) struct Stage {
    pub(super) name: &'static str,
    pub(super) tests: Vec<Test>,
}

impl Stage {
    fn new(name: &'static str, all: &[Test], includes: impl Fn(&Test) -> bool) -> Self {
        let mut tests: Vec<_> = all.iter().filter(|test| includes(test)).cloned().collect();
        tests.sort_by_key(|test| !test.matches(LONGEST));
        Self { name, tests }
    }

    /// Sets a variable for the files with this part in their path, unless the user has set it.
    fn with(mut self, part: &str, variable: &'static str, value: &'static str) -> Self {
        if env::var_os(variable).is_none() {
            let matching = self.tests.iter_mut().filter(|test| test.matches(&[part]));
            matching.for_each(|test| test.variables.push((variable, value)));
        }
        self
    }

    fn in_engine(mut self, engine: &'static str) -> Self {
        self.tests.iter_mut().for_each(|test| test.engine = Some(engine));
        self
    }
}

/// What every change must pass.
pub(super) fn gate(all: &[Test]) -> Result<Stage> {
    let find = |path: &&str| {
        let test = all.iter().find(|test| test.path == *path);
        test.cloned().with_context(|| format!("the gate lists {path}, which does not exist"))
    };
    let tests = gate::FILES.iter().map(find).collect::<Result<_>>()?;
    Ok(Stage { name: "gate", tests }.with("tests/core/", "CONFLUX_SEEDS", "5"))
}

/// The files whose path contains one of these names.
pub(super) fn matching(all: &[Test], names: &[String]) -> Result<Stage> {
    let names: Vec<_> = names.iter().map(|name| name.replace('\\', "/")).collect();
    let names: Vec<_> = names.iter().map(|name| name.trim_start_matches("./")).collect();
    for name in &names {
        ensure!(
            all.iter().any(|test| test.matches(&[name])),
            "no test file has `{name}` in its path: try `node/api`, or `--full STAGE` for a stage"
        );
    }
    let stage = Stage::new("files", all, |test| test.matches(&names));
    Ok(match env::var("CONFLUX_ENGINE").as_deref() {
        Ok("firefox") => stage.in_engine("firefox"),
        Ok("webkit") => stage.in_engine("webkit"),
        _ => stage,
    })
}

/// The stages of the full run with these names, or all of them.
pub(super) fn full(all: &[Test], names: &[String]) -> Result<Vec<Stage>> {
    if names.is_empty() {
        return STAGES.iter().map(|name| named(all, name)).collect();
    }
    names.iter().map(|name| named(all, name)).collect()
}

fn named(all: &[Test], name: &str) -> Result<Stage> {
    let Some(name) = STAGES.into_iter().find(|known| *known == name) else {
        bail!("there is no stage `{name}`: there are {}", STAGES.join(", "));
    };
    let files = |lists: &[&[&str]]| Stage::new(name, all, |test| test.matches(&lists.concat()));
    let browser = |repeated: &[&[&str]], once: &[&str]| {
        let mut stage = files(repeated).with("", "CONFLUX_ROUNDS", "20");
        stage.tests.extend(files(&[once]).tests);
        stage.in_engine(name)
    };
    Ok(match name {
        "optimized" => {
            Stage::new(name, all, |test| !test.is_native() && !test.matches(&OWN_STAGES.concat()))
        }
        "previous-release" => files(&[UPGRADE]),
        "bundlers" => files(&[BUNDLERS]),
        "site" => files(&[SITE]),
        "operators" => files(&[OPERATORS]),
        "seeds" => {
            let stage = files(&[SEARCHES, &[".rs"], &SEEDS.map(|(part, _)| part)]);
            SEEDS
                .iter()
                .fold(stage, |stage, (part, count)| stage.with(part, "CONFLUX_SEEDS", count))
        }
        "chromium" => browser(&[WINDOWED, IN_CHROMIUM], &[]),
        "firefox" => browser(&[IN_ALL_ENGINES, IN_FIREFOX], ONCE_IN_ALL_ENGINES),
        "webkit" => browser(&[IN_ALL_ENGINES], ONCE_IN_ALL_ENGINES),
        _ => unreachable!("every name has a stage"),
    })
}

#[cfg(test)]
mod tests {
    use super::super::catalog;
    use super::*;

    #[test]
    fn the_full_run_has_every_test_file() {
        let all = catalog::all().expect("the tests");
        let stages = full(&all, &[]).expect("the stages");
        for Test { path, .. } in &all {
            let mut tests = stages.iter().flat_map(|stage| &stage.tests);
            assert!(tests.any(|test| test.path == *path), "no stage runs {path}");
        }
    }

    #[test]
    fn a_new_file_is_in_the_full_run_and_not_in_the_gate() {
        let mut all = catalog::all().expect("the tests");
        let mut new = Test::default();
        new.path = "tests/node/new.test.mjs".into();
        all.push(new);
        let has_it = |stage: &Stage| stage.tests.iter().any(|test| test.matches(&["node/new."]));
        assert!(!has_it(&gate(&all).expect("the gate")));
        assert!(full(&all, &[]).expect("the stages").iter().any(has_it));
    }

    #[test]
    fn every_listed_file_exists() {
        let all = catalog::all().expect("the tests");
        let repeated =
            [&SEEDS.map(|(part, _)| part), IN_CHROMIUM, IN_ALL_ENGINES, IN_FIREFOX, LONGEST];
        for part in [OWN_STAGES.concat(), repeated.concat(), ONCE_IN_ALL_ENGINES.into()].concat() {
            assert!(all.iter().any(|test| test.matches(&[part])), "no file matches {part}");
        }
    }

    #[test]
    fn github_runs_every_stage() {
        let workflow = include_str!("../../../.github/workflows/full.yml");
        for name in STAGES {
            assert!(workflow.contains(&format!("- {name}\n")), "full.yml lacks {name}");
        }
    }

    #[test]
    fn a_name_selects_files_by_path_and_a_wrong_one_is_an_error() {
        let all = catalog::all().expect("the tests");
        for name in ["node/api", r".\tests\node\api.test.mjs"] {
            let stage = matching(&all, &[name.into()]).expect("a file");
            let paths: Vec<_> = stage.tests.iter().map(|test| &test.path).collect();
            assert_eq!(paths, ["tests/node/api.test.mjs"]);
        }
        assert!(matching(&all, &["node/api".into(), "no-such-file".into()]).is_err());
        assert!(full(&all, &["nothing".into()]).is_err());
    }
}
