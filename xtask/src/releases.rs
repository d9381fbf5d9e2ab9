//! Builds earlier commits from the git history, for the upgrade tests and benchmarks.
//!
//! Each is cached in `target/releases/COMMIT`: `conflux-wasm` is its package, `conflux-relay` its
//! relay, and `source` its files.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result};

use crate::files;
use crate::tools::{self, cargo, command, output, run, step};

/// The previous release. `tests/upgrade` runs it, and a whole benchmark run compares with it.
pub(crate) const LAST: &str = "76d9548";

/// Cargo's target folder for all releases, which have most of their dependencies in common.
fn shared_target() -> PathBuf {
    tools::target().join("releases-build")
}

/// Makes a command run in a release's checkout.
fn inside(checkout: &Path, mut command: Command) -> Command {
    command.current_dir(checkout).env("CARGO_TARGET_DIR", shared_target());
    command.env("CARGO_PROFILE_DEV_DEBUG", "0").env("CARGO_INCREMENTAL", "0");
    command.env_remove("RUSTC_WORKSPACE_WRAPPER");
    command
}

/// Builds a revision unless it is cached. Returns its folder, whose name is the short commit id.
pub(crate) fn build(revision: &str) -> Result<PathBuf> {
    let resolve = command("git", ["rev-parse", &format!("{revision}^{{commit}}")]);
    let commit = output(resolve).with_context(|| {
        format!("this clone lacks `{revision}`: if it is shallow, run `git fetch --unshallow`")
    })?;
    let commit = &commit[..LAST.len()];
    let folder = tools::target().join("releases").join(commit);
    if folder.exists() {
        return Ok(folder);
    }
    step(&format!("building {commit}, once"));
    // Renamed when it is complete, so that an interrupted build is not taken for a cached one.
    let partial = folder.with_extension("partial");
    let source = partial.join("source");
    files::remove(&partial)?;
    let mut clone = command("git", ["clone", "--quiet", "--shared", "--no-checkout"]);
    clone.arg(tools::root()).arg(&source);
    run(clone)?;
    let checkout = command("git", ["checkout", "--quiet", "--detach", commit]);
    let relay = cargo(["build", "-p", "conflux-relay"]);
    for command in [checkout, cargo(["xtask", "build"]), relay] {
        run(inside(&source, command))?;
    }
    let relay = format!("conflux-relay{EXE_SUFFIX}");
    fs::rename(shared_target().join("npm/conflux-wasm"), partial.join("conflux-wasm"))?;
    fs::copy(shared_target().join("debug").join(&relay), partial.join(&relay))?;
    fs::rename(partial, &folder)?;
    Ok(folder)
}
