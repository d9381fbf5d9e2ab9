//! Starts an example.

use std::fs;

use anyhow::{Result, bail};

use crate::tools::{self, run, step};
use crate::{build, files};

/// Builds the package, installs it in a copy of an example, and runs the copy until interrupted.
pub(crate) fn example(name: &str) -> Result<()> {
    let examples = tools::root().join("www/examples");
    let from = examples.join(name);
    if !from.join("package.json").is_file() {
        let names = fs::read_dir(&examples)?.filter_map(|entry| {
            let entry = entry.ok()?;
            entry.path().is_dir().then(|| entry.file_name().to_string_lossy().into_owned())
        });
        let mut names: Vec<_> = names.collect();
        names.sort();
        bail!("there is no example `{name}`: there are {}", names.join(", "));
    }
    let package = build::preview()?;
    step("building the relay");
    run(tools::build_program("conflux-relay"))?;
    let folder = tools::target().join("examples").join(name);
    files::copy(&from, &folder)?;
    step("installing what the example needs");
    let mut install = tools::npm(["install", "--silent", "--no-audit", "--no-fund"]);
    install.arg(build::tarball(&package)?).current_dir(&folder);
    run(install)?;
    step("npm start");
    let mut start = tools::npm(["start"]);
    start.current_dir(&folder).env("CONFLUX_RELAY", tools::program("debug", "conflux-relay"));
    run(start)
}
