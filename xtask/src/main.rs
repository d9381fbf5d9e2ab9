//! `cargo xtask`: builds, tests, measures and serves Conflux, and sets up what that needs.

mod bench;
mod build;
mod coverage;
mod demo;
mod example;
mod files;
mod lab;
mod lint;
mod notices;
mod options;
mod packaging;
mod process;
mod programs;
mod release;
mod releases;
mod sims;
mod site;
mod test;
mod tools;
mod traces;
mod website;

use std::process::ExitCode;

use anyhow::Result;

use crate::build::Build;
use crate::options::Command;

fn main() -> ExitCode {
    let Err(error) = run(options::read()) else { return ExitCode::SUCCESS };
    // The outermost error says in one sentence what to do; the causes follow, for more detail.
    eprintln!("\nerror: {error}");
    for cause in error.chain().skip(1) {
        eprintln!("  because {cause}");
    }
    ExitCode::FAILURE
}

fn run(command: Command) -> Result<()> {
    std::env::set_current_dir(tools::root())?;
    match command {
        Command::Build { quick, relay } => {
            let build = if quick { Build::Quick } else { Build::Small };
            if relay { release::for_this_machine(build) } else { build::package(build).map(|_| ()) }
        }
        Command::Demo(options) => demo::demo(&options),
        Command::Lab => lab::build().map(|_| ()),
        Command::Site => website::website(),
        Command::Example { name } => example::example(&name),
        Command::Test(options) => test::test(&options),
        Command::Format => lint::format(),
        Command::Lint => lint::lint(),
        Command::Reference => website::reference(),
        Command::Notices => notices::notices(),
        Command::Release { relay } => release::release(relay),
        Command::Sim { options } => sims::sim(&options),
        Command::Model { large } => sims::model(large),
        Command::Mutants { only, js } => test::mutants(only.as_deref(), js),
        Command::Coverage => coverage::coverage(),
        Command::Bench(options) => bench::bench(&options),
        Command::Ci => lint::ci(),
    }
}
