//! Builds earlier commits from the git history, for compatibility tests and benchmarks.
//!
//! Each is cached in `target/releases/COMMIT`: `conflux-wasm` is its package, `conflux-relay` its
//! relay, and `source` its files, including its own tests.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result};

use crate::files;
use crate::tools::{self, cargo, command, native, output, run, step};

/// The previous release, which a whole benchmark run compares with.
pub(crate) const LAST: &str = "d5a1734";

/// The other releases that tests need (`tests/releases.mjs`).
pub(crate) const OLDER: [&str; 2] = ["1d45822", "65ffa68"];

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
    let relay = native(&["build", "--bin", "conflux-relay"]);
    for mut command in [checkout, cargo(["xtask", "build"]), relay] {
        command.current_dir(&source).env("CARGO_PROFILE_DEV_DEBUG", "0");
        command.env_remove("CARGO_TARGET_DIR").env_remove("RUSTC_WORKSPACE_WRAPPER");
        run(command)?;
    }
    let relay = format!("conflux-relay{EXE_SUFFIX}");
    fs::rename(source.join("target/npm/conflux-wasm"), partial.join("conflux-wasm"))?;
    fs::rename(source.join("target/debug").join(&relay), partial.join(&relay))?;
    files::remove(&source.join("target"))?;
    fs::rename(partial, &folder)?;
    Ok(folder)
}
