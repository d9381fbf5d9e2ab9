//! The public website: the demo, the lab, the playground and the docs in one static folder.

use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::build::{self, Build};
use crate::tools::{self, command, run, step};
use crate::{files, lab};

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

/// Writes the API reference, `docs/api`, from the doc comments of the package's types.
pub(crate) fn reference() -> Result<()> {
    tools::ensure_node()?;
    files::remove(Path::new("docs/api"))?;
    run(tools::node_tool(
        "typedoc/bin/typedoc",
        ["--options", "xtask/typedoc.json", "--out", "docs/api"],
    ))
}

/// Installs the docs tool and the editor. They have their own lock file, so that the demo and the
/// usual tests do not wait for them.
pub(crate) fn ensure_tools() -> Result<()> {
    tools::ensure_packages(&tools::root().join("www/site"))
}
