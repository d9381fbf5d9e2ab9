//! Builds what a stage needs, and makes the command for each of its tests.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::catalog::Test;
use super::stages::{BUNDLERS, Stage, UPGRADE};
use crate::build::{self, Build};
use crate::tools::{self, cargo, command, native, output, run, step};
use crate::{lab, packaging, programs, releases, site, website};

/// What has been built so far. Later stages reuse it.
pub(super) struct Setup {
    build: Build,
    missing: Vec<&'static str>,
    variables: Vec<(&'static str, OsString)>,
    /// By the root file of each Rust test program.
    executables: BTreeMap<PathBuf, Executable>,
    has_package: bool,
    has_website: bool,
}

struct Executable {
    program: PathBuf,
    /// Its crate's folder, in which Cargo would run it.
    folder: PathBuf,
}

impl Setup {
    pub(super) fn new(build: Build, missing: Vec<&'static str>) -> Self {
        Self {
            build,
            missing,
            variables: variables(),
            executables: BTreeMap::new(),
            has_package: false,
            has_website: false,
        }
    }

    /// The missing programs that keep a whole file from running.
    pub(super) fn lacks(&self, test: &Test) -> Vec<&'static str> {
        test.requires().into_iter().filter(|program| self.missing.contains(program)).collect()
    }

    pub(super) fn prepare(&mut self, stage: &Stage) -> Result<()> {
        let runnable = stage.tests.iter().filter(|test| self.lacks(test).is_empty());
        let (natives, scripts): (Vec<_>, Vec<_>) = runnable.partition(|test| test.is_native());
        let has = |parts: &[&str]| scripts.iter().any(|test| test.matches(parts));
        if !natives.is_empty() {
            self.executables = native_tests(native(&["test"]))?;
        }
        if natives.iter().any(|test| test.path.starts_with("sim/")) {
            // Thousands of seeds take a quarter of an hour for each file without optimization.
            let seeded = ["test", "--profile", "sim", "-p", "conflux-sim", "-p", "conflux-tests"];
            self.executables.extend(native_tests(cargo(seeded))?);
        }
        if stage.name == "seeds" {
            // Doctests compile as they run, so they stay out of the pool.
            run(native(&["test", "--quiet", "--doc"]))?;
        }
        if scripts.is_empty() {
            return Ok(());
        }
        let package = build::folder();
        if !self.has_package {
            step("building the relay");
            run(tools::build_program("conflux-relay"))?;
            build::package(self.build)?;
            self.has_package = true;
        }
        if stage.name == "optimized" {
            let mut size = command("node", ["xtask/size.mjs"]);
            size.arg(&package).arg("--check");
            run(size)?;
        }
        if scripts.iter().any(|test| test.uses_demo()) {
            let lab = has(&["browser/lab."]).then(build_lab).transpose()?;
            site::build(&demo_folder(), &package, lab.as_deref())?;
        }
        if has(&["tests/site/"]) && !self.has_website {
            website::build(&package, &lab::build()?)?;
            self.has_website = true;
        }
        if has(&["tests/demo/"]) {
            // So that `cargo xtask demo` and `example` have nothing to compile while other tests run.
            build::preview()?;
            lab::build()?;
        }
        if has(BUNDLERS) {
            packaging::prepare(&package)?;
        }
        if has(UPGRADE) {
            self.variables.push(("CONFLUX_PREVIOUS", releases::build(releases::LAST)?.into()));
        }
        Ok(())
    }

    pub(super) fn command(&self, test: &Test) -> Command {
        let mut command = if test.is_native() { self.native(test) } else { script(test) };
        command.envs(test.variables.clone());
        command.envs(self.variables.clone());
        // The report reads the output.
        command.env_remove("FORCE_COLOR");
        if let Some(engine) = test.engine {
            command.env("CONFLUX_ENGINE", engine).env_remove("CHROMIUM_HEADLESS");
        }
        command
    }

    fn native(&self, test: &Test) -> Command {
        let Executable { program, folder } = &self.executables[&tools::root().join(&test.path)];
        let mut command = Command::new(program);
        command.current_dir(folder).arg("--quiet");
        if test.uses("postgres") && self.missing.contains(&"postgres") {
            command.args(["--skip", "postgres"]);
        }
        command
    }
}

fn script(test: &Test) -> Command {
    let mut node = if test.requires().contains(&"xvfb-run") {
        command("xvfb-run", ["--auto-servernum", "node"])
    } else {
        Command::new("node")
    };
    node.current_dir(tools::root()).args(["--test", "--test-reporter=spec", &test.path]);
    node
}

/// Builds the Rust tests. They run without Cargo, so that nothing compiles beside a browser.
fn native_tests(mut build: Command) -> Result<BTreeMap<PathBuf, Executable>> {
    step("building the native tests");
    build.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let mut executables = BTreeMap::new();
    for line in output(build)?.lines() {
        let message = jzon::parse(line)?;
        let paths =
            [&message["target"]["src_path"], &message["executable"], &message["manifest_path"]];
        if let [Some(root), Some(program), Some(manifest)] =
            paths.map(|it| it.as_str().map(PathBuf::from))
            && message["profile"]["test"] == true
        {
            executables.insert(root, Executable { program, folder: manifest.with_file_name("") });
        }
    }
    Ok(executables)
}

/// Builds the lab's page, and the native program that it is compared with. Returns the page's folder.
fn build_lab() -> Result<PathBuf> {
    step("building the lab");
    run(tools::build_program("conflux-lab"))?;
    lab::build()
}

/// Not the folder of `cargo xtask demo`, which may be running.
fn demo_folder() -> PathBuf {
    tools::target().join("demo-under-test")
}

/// The environment variables that tell a test or a benchmark where everything is.
pub(crate) fn variables() -> Vec<(&'static str, OsString)> {
    let paths = [
        ("CONFLUX_PACKAGE", build::folder()),
        ("CONFLUX_RELAY", tools::program("debug", "conflux-relay")),
        ("CONFLUX_LAB", tools::program("debug", "conflux-lab")),
        ("CONFLUX_SITE", demo_folder()),
        ("CONFLUX_WEBSITE", website::folder()),
        ("CONFLUX_PACKAGING", packaging::folder()),
        // The npm packages that some channels need are here, wherever the package was built.
        ("NODE_PATH", tools::root().join("node_modules")),
    ];
    paths.into_iter().map(|(name, path)| (name, path.into())).chain(programs::variables()).collect()
}
