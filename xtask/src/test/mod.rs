//! `cargo xtask test`: selects tests, builds what they need, runs them and prints a summary.
//!
//! - `catalog`: all test files, and what each one needs
//! - `gate`: those that every change must pass
//! - `stages`: those in each stage of the full run
//! - `setup`: installs and builds, before any test of a stage starts
//! - `pool`: runs several files at once
//! - `report`: counts results and times

mod catalog;
mod gate;
mod pool;
mod report;
mod setup;
mod stages;

use anyhow::{Result, ensure};

use self::report::{Outcome, Report};
use self::setup::Setup;
use self::stages::Stage;
use crate::build::Build;
use crate::tools::{self, cargo, command, run};
use crate::{options, programs};

pub(crate) use self::catalog::scripts_in;
pub(crate) use self::setup::variables;

/// Runs the gate's tests, the files that match some names, or stages of the full run.
pub(crate) fn test(options: &options::Test) -> Result<()> {
    tools::check_node()?;
    let names = options.names.as_slice();
    let stages = select(options)?;
    let is_verbose = !options.full && !names.is_empty();
    let mut report = Report::default();
    let missing = report.time("install", |_| install(&stages, options.strict))?;
    report.not_installed = missing.iter().copied().filter(|name| uses(&stages, name)).collect();
    let mut setup = Setup::new(if options.full { Build::Small } else { Build::Tested }, missing);
    for stage in &stages {
        if let Err(error) = report.time(&format!("{}: build", stage.name), |_| setup.prepare(stage))
        {
            report.add(Outcome::failed_build(stage.name, &error));
            continue;
        }
        report.time(&format!("{}: test", stage.name), |report| {
            pool::run(stage, &setup, is_verbose, report)
        })?;
    }
    print!("{report}");
    ensure!(report.has_passed(), "the tests listed above failed");
    let lacking = report.missing_programs();
    ensure!(!options.strict || lacking.is_empty(), "not installed: {}", lacking.join(", "));
    Ok(())
}

fn select(options: &options::Test) -> Result<Vec<Stage>> {
    let names = options.names.as_slice();
    let all = catalog::all()?;
    match (options.full, names) {
        (true, _) => stages::full(&all, names),
        (false, []) => Ok(vec![stages::gate(&all)?]),
        (false, _) => Ok(vec![stages::matching(&all, names)?]),
    }
}

fn uses(stages: &[Stage], program: &str) -> bool {
    stages.iter().flat_map(|stage| &stage.tests).any(|test| test.uses(program))
}

/// Installs the programs of these stages where possible. Returns all that are still missing.
fn install(stages: &[Stage], is_strict: bool) -> Result<Vec<&'static str>> {
    tools::ensure_node()?;
    let used: Vec<_> = programs::all().filter(|name| uses(stages, name)).collect();
    if is_strict {
        programs::require(&used)?;
    } else {
        programs::install(&used);
    }
    Ok(programs::missing(programs::all()))
}

/// Changes the core, or the package's JavaScript, one place at a time, and prints the changes that
/// no test notices.
pub(crate) fn mutants(only: Option<&str>, js: bool) -> Result<()> {
    if !js {
        let mut mutants = cargo(["run", "--quiet", "-p", "conflux-mutants", "--"]);
        mutants.args(only);
        return run(mutants);
    }
    let stages =
        [stages::matching(&catalog::all()?, &["tests/node/".into(), "tests/browser/".into()])?];
    Setup::new(Build::Tested, install(&stages, false)?).prepare(&stages[0])?;
    let mut mutants = command("node", ["tests/package-sim/mutants.mjs"]);
    mutants.args(only.into_iter().flat_map(|only| ["--only", only])).envs(variables());
    run(mutants)
}
