//! The public website: the demo, the lab, the playground and the docs in one static folder.

use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::build::{self, Build};
use crate::lab;
use crate::tools::{self, command, run, step};

/// Where the website is built.
pub(crate) fn folder() -> PathBuf {
    tools::target().join("site")
}

/// Builds the website, and the package and the lab for it.
pub(crate) fn website() -> Result<()> {
    let package = build::package(Build::Small)?;
    step("building the lab");
    build(&package, &lab::build()?)?;
    step(&format!("the site is in {}: serve it with any static server", folder().display()));
    Ok(())
}

/// Builds the website from this package and this lab.
pub(crate) fn build(package: &Path, lab: &Path) -> Result<()> {
    ensure_tools()?;
    step("building the site");
    let mut build = command("node", ["www/site/build.mjs"]);
    build.arg(folder()).arg(package).arg(lab);
    run(build)
}

/// Installs the docs tool and the editor. They have their own lock file, so that the demo and the
/// usual tests do not wait for them.
pub(crate) fn ensure_tools() -> Result<()> {
    tools::ensure_packages(&tools::root().join("www/site"))
}
