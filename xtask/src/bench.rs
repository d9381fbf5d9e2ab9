//! Benchmarks: builds what the contests in `tests/bench` need, and runs them.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};

use crate::build::{self, Build};
use crate::options::Bench;
use crate::tools::{self, cargo, command, output, run, step};
use crate::{files, programs, releases, test};

/// Runs the benchmarks.
pub(crate) fn bench(options: &Bench) -> Result<()> {
    tools::check_node()?;
    let existing = output(command("node", ["tests/bench/run.mjs", "--names"]))?;
    check_names(&options.contests, &existing)?;
    tools::ensure_node()?;
    programs::require(&["chromium"])?;
    let folder = tools::target().join("bench");
    let competitors = competitors(&folder)?;
    let mut contests = command("node", ["tests/bench/run.mjs"]);
    let others = other_builds(options)?;
    let packages: Vec<_> = others.iter().map(|build| package_line(build)).collect();
    contests.env("CONFLUX_BUILDS", packages.join("\n"));
    if needs(options, "network") {
        programs::require(&["nginx", "openssl"])?;
    }
    if needs(options, "server") || needs(options, "capacity") {
        programs::require(&["postgres", "openssl"])?;
    }
    let mut relays = Vec::new();
    for build in &others {
        // The other contests do not count the relay's time.
        let relay = if compares_relays(options) {
            optimized_relay(build)?
        } else {
            build.join(format!("conflux-relay{EXE_SUFFIX}"))
        };
        relays.push(relay.display().to_string());
    }
    contests.env("CONFLUX_RELAYS", relays.join("\n"));
    if needs(options, "services") || needs(options, "wakeups") {
        programs::require(&["postgres", "redis", "openssl"])?;
    }
    let with_relay = "capacity costly editor edits first-page network pages relay saving server services wakeups";
    if with_relay.split(' ').any(|contest| needs(options, contest)) {
        // Optimized, because its own speed is measured as well.
        step("building the relay");
        run(cargo(["build", "--release", "-p", "conflux-relay"]))?;
    }
    let package = match &options.package {
        Some(package) => package.canonicalize().with_context(|| package.display().to_string())?,
        None => build::package(Build::Small)?,
    };
    step("measuring: the machine should have nothing else to do");
    contests.args(options.quick.then_some("--quick"));
    contests.args(options.write.then_some("--write")).args(&options.contests);
    contests
        .envs(test::variables())
        .env("CONFLUX_PACKAGE", package)
        .env_remove("CHROMIUM_HEADLESS");
    contests.env("CONFLUX_RELAY", tools::program("release", "conflux-relay"));
    contests.env("CONFLUX_BENCH", folder).env("CONFLUX_COMPETITORS", competitors);
    run(contests)
}

/// Refuses contests that do not exist, so that nothing is built in vain. `existing` has a name in
/// each line.
fn check_names(wanted: &[String], existing: &str) -> Result<()> {
    let existing: Vec<_> = existing.lines().collect();
    for name in wanted {
        let exists = existing.contains(&name.as_str());
        ensure!(exists, "there is no contest `{name}`; there are: {}", existing.join(", "));
    }
    Ok(())
}

/// Whether the contest will run.
fn needs(options: &Bench, contest: &str) -> bool {
    options.contests.is_empty() || options.contests.iter().any(|name| name == contest)
}

/// Whether a contest will run that measures each build's own relay.
fn compares_relays(options: &Bench) -> bool {
    ["capacity", "first-page", "network", "server"].iter().any(|contest| needs(options, contest))
}

/// Builds the commits to compare with. Returns their folders.
fn other_builds(options: &Bench) -> Result<Vec<PathBuf>> {
    let of_edits = ["burst", "edits", "mutations", "pages"].iter().any(|it| needs(options, it));
    if options.against.is_empty() && (of_edits || compares_relays(options)) {
        return Ok(vec![releases::build(releases::LAST)?]);
    }
    options.against.iter().map(|revision| releases::build(revision)).collect()
}

/// Returns `COMMIT=PACKAGE` for the folder of another build.
fn package_line(build: &Path) -> String {
    let commit = build.file_name().unwrap_or_default();
    format!("{}={}", commit.display(), build.join("conflux-wasm").display())
}

/// Builds the optimized relay of another build, unless it is cached. The one that tests use is a
/// debug build, which would make any comparison of speed unfair.
fn optimized_relay(build: &Path) -> Result<PathBuf> {
    let relay = build.join(format!("conflux-relay-optimized{EXE_SUFFIX}"));
    if !relay.exists() {
        step(&format!("building {}, once", relay.display()));
        let target = build.join("target");
        let mut compile = cargo(["build", "--release", "-p", "conflux-relay"]);
        compile.current_dir(build.join("source")).env("CARGO_TARGET_DIR", &target);
        compile.env_remove("RUSTC_WORKSPACE_WRAPPER");
        run(compile)?;
        fs::rename(target.join(format!("release/conflux-relay{EXE_SUFFIX}")), &relay)?;
        files::remove(&target)?;
    }
    Ok(relay)
}

/// Installs the npm packages with which Conflux is compared; returns their folder.
fn competitors(folder: &Path) -> Result<PathBuf> {
    fs::create_dir_all(folder)?;
    let from = tools::root().join("tests/bench");
    let (wanted, installed) = (from.join("package-lock.json"), folder.join("package-lock.json"));
    let modules = folder.join("node_modules");
    if !modules.exists() || fs::read(&wanted)? != fs::read(&installed).unwrap_or_default() {
        step("installing the competitors from the npm registry");
        for name in ["package.json", ".npmrc"] {
            fs::copy(from.join(name), folder.join(name))?;
        }
        fs::copy(&wanted, &installed)?;
        let mut npm = tools::npm(["ci", "--silent", "--ignore-scripts"]);
        npm.current_dir(folder);
        let installed = run(npm);
        if installed.is_err() {
            // What is half installed must not pass for whole the next time.
            fs::remove_dir_all(&modules).ok();
        }
        installed?;
    }
    ensure!(modules.exists(), "npm has installed nothing");
    Ok(modules)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_contest_is_refused_with_the_names_of_all() {
        let check = |wanted: &[&str]| {
            check_names(&wanted.iter().map(|&name| name.into()).collect::<Vec<_>>(), "tabs\njoin\n")
        };
        assert!(check(&[]).is_ok() && check(&["join", "tabs"]).is_ok());
        let error = check(&["join", "joins"]).unwrap_err().to_string();
        assert_eq!(error, "there is no contest `joins`; there are: tabs, join");
    }
}
