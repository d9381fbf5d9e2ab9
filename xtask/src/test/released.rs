//! An earlier release's own tests, which run in its checkout against the current package and relay.
//! `tests/released/exceptions.mjs` says which files those are, and how they are patched.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::catalog::Test;
use crate::tools::{cargo, command, output, run};
use crate::{build, files, releases};

/// Builds a release unless it is cached, and patches its tests.
pub(super) fn tests(commit: &'static str) -> Result<Vec<Test>> {
    releases::build(commit)?;
    let mut prepare = command("node", ["tests/released/prepare.mjs", commit]);
    prepare.arg(releases::checkout(commit));
    output(prepare)?.lines().map(|path| Test::read(path, Some(commit))).collect()
}

/// The command that compiles the release's Rust tests of the relay.
pub(super) fn compile(commit: &str) -> Result<Command> {
    // Another release may have been built since, which Cargo cannot tell from the files' times.
    let clean = cargo(["clean", "--quiet", "-p", "conflux-wasm", "-p", "conflux-relay"]);
    let checkout = releases::checkout(commit);
    run(releases::inside(&checkout, clean))?;
    Ok(releases::inside(&checkout, cargo(["test", "-p", "conflux-relay", "--test", "*"])))
}

/// The current package's copy in the checkout, where it finds the same React as the tests.
fn package(commit: &str) -> PathBuf {
    releases::checkout(commit).join("target/npm/conflux-wasm")
}

/// Copies the current package there, with its tarball and its unbundled modules.
pub(super) fn install_package(commit: &str) -> Result<()> {
    let folder = package(commit).with_file_name("");
    files::remove(&folder)?;
    files::copy(&build::folder().with_file_name(""), &folder)
}

/// The environment variables that differ for a release's tests.
pub(super) fn variables(commit: &str) -> [(&'static str, PathBuf); 2] {
    let modules = releases::checkout(commit).join("node_modules");
    [("CONFLUX_PACKAGE", package(commit)), ("NODE_PATH", modules)]
}
