//! Formatters and linters.

use std::process::Command;

use anyhow::Result;

use crate::build::{self, Build, Module};
use crate::process::Process;
use crate::tools::{self, cargo, command, native, node_tool, run, step};
use crate::website;

/// Formats the Rust, JavaScript and TypeScript.
pub(crate) fn format() -> Result<()> {
    tools::ensure_node()?;
    run(cargo(["fmt", "--all"]))?;
    run(command("node", ["xtask/format.mjs"]))
}

/// Makes Clippy the compiler, so that linting and testing share one build.
fn with_clippy(mut command: Command) -> Command {
    command.env("RUSTC_WORKSPACE_WRAPPER", tools::root().join("xtask/clippy.sh"));
    command
}

/// Checks the formatting, and runs Clippy on the Rust, and ESLint and tsc on the JavaScript.
pub(crate) fn lint() -> Result<()> {
    tools::check_node()?;
    step("formatters and linters, while Clippy compiles");
    run(cargo(["fmt", "--all", "--check"]))?;
    let clippy =
        Process::start(with_clippy(native(&["build", "--tests", "--bins", "--bench", "*"])))?;
    tools::ensure_node()?;
    website::ensure_tools()?;
    run(command("node", ["xtask/format.mjs", "--check"]))?;
    run(node_tool("eslint/bin/eslint.js", ["--max-warnings=0", "."]))?;
    run(command("node", ["xtask/check-types.mjs"]))?;
    let (core, profile) = build::core(Build::Tested, Module::Web)?;
    build::compile_wasm(with_clippy(core), "conflux-wasm", profile)?;
    let check = |package: &[&str]| {
        let mut check = cargo(["check", "--target", tools::WASM, "--profile", profile]);
        check.arg("--package").args(package);
        run(with_clippy(check))
    };
    // Only the optimized build compiles the module for rooms.
    check(&["conflux-wasm", "--no-default-features", "--features", "js"])?;
    check(&["conflux-lab"])?;
    clippy.finish()?;
    step("the linters have passed");
    Ok(())
}

/// Runs the same checks as `.ci/run`.
pub(crate) fn ci() -> Result<()> {
    lint()?;
    run(with_clippy(cargo(["xtask", "test", "--strict"])))
}
