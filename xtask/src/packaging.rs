//! The packed package in the tools of other people.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::tools::{self, command, run};
use crate::{build, files};

/// Where the tools are installed, with programs that use the package beside them.
pub(crate) fn folder() -> PathBuf {
    tools::target().join("packaging")
}

/// Installs the tools. These are 600 MB, and pnpm keeps a copy of them for the next time.
fn install() -> Result<()> {
    tools::step("installing bundlers and frameworks");
    let (from, folder) = (tools::root().join("tests/packaging"), folder());
    fs::create_dir_all(&folder)?;
    for name in ["package.json", "pnpm-lock.yaml"] {
        fs::copy(from.join(name), folder.join(name))?;
    }
    let mut install =
        tools::npm(["exec", "--yes", "--", "pnpm@12", "install", "--frozen-lockfile"]);
    install
        .args(["--silent", "--ignore-scripts", "--config.node-linker=hoisted"])
        .current_dir(folder);
    run(install)
}

/// Puts the packed package, and programs that use it, beside the tools: bundlers, frameworks and package
/// checkers.
pub(crate) fn prepare(package: &Path) -> Result<()> {
    install()?;
    let (from, folder) = (tools::root().join("tests/packaging"), folder());
    // Keep what is installed, and delete what earlier runs have written.
    for entry in fs::read_dir(&folder)? {
        let path = entry?.path();
        if path.is_dir() && !path.ends_with("node_modules") {
            fs::remove_dir_all(path)?;
        }
    }
    files::copy(&from.join("apps"), &folder)?;
    files::copy(&tools::root().join("www/examples"), &folder.join("examples"))?;
    for name in ["app.js", "run.js", "page.js", "worker.js"] {
        fs::copy(from.join("apps").join(name), folder.join("vite").join(name))?;
    }
    let installed = folder.join("node_modules/conflux-wasm");
    files::remove(&installed)?;
    fs::create_dir_all(&installed)?;
    let mut unpack = command("tar", ["--strip-components=1", "-xzf"]);
    unpack.arg(build::tarball(package)?).arg("-C").arg(&installed);
    run(unpack)
}
