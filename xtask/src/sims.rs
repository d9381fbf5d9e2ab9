//! The simulators and the model checker.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::build::{self, Build};
use crate::tools::{self, cargo, command, run};
use crate::traces;

/// Runs the simulator.
pub(crate) fn sim(options: &[String]) -> Result<()> {
    if let Some(at) = options.iter().position(|option| option == "--package") {
        let mut others: Vec<_> = options.iter().map(String::as_str).collect();
        others.remove(at);
        tools::ensure_node()?;
        return run(package(&build::package(Build::Small)?, &others));
    }
    if let Some(at) = options.iter().position(|option| option == "--wasm") {
        let mut others: Vec<_> = options.iter().map(String::as_str).collect();
        others.remove(at);
        tools::check_node()?;
        return traces::compare(&others);
    }
    let arguments = ["run", "--quiet", "--profile", "sim", "-p", "conflux-sim", "--bin"];
    let mut simulator = cargo(arguments);
    simulator.args(["conflux-sim", "--"]).args(options);
    run(simulator)
}

/// Runs the model checker.
pub(crate) fn model(large: bool) -> Result<()> {
    let arguments = ["run", "--quiet", "--profile", "sim", "-p", "conflux-sim", "--bin"];
    let mut model = cargo(arguments);
    model.args(["conflux-model", "--"]).args(large.then_some("--large"));
    run(model)
}

/// The simulator of the package: the built files, WebAssembly and JavaScript, in pages of a browser
/// that is made up.
fn package(package: &Path, options: &[&str]) -> Command {
    let mut simulator = command("node", ["tests/package-sim/run.mjs"]);
    simulator.args(options).env("CONFLUX_PACKAGE", package);
    simulator
}
