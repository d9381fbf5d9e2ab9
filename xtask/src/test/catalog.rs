//! All test files, and what each one needs.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};

use super::stages::UPGRADE;
use crate::tools::{self, cargo, output};

/// The folders in which every test opens a browser.
const IN_BROWSER: [&str; 5] =
    ["tests/browser/", "tests/demo/", "tests/engines/", "tests/packaging/", "tests/site/"];

/// A JavaScript test file, or the root file of a Rust test program.
#[derive(Clone, Default)]
pub(super) struct Test {
    /// Relative to the repository, with forward slashes.
    pub(super) path: String,
    source: String,
    /// The browser engine, if the test runs on a virtual display instead of in headless Chromium.
    pub(super) engine: Option<&'static str>,
    /// Environment variables for this file alone.
    pub(super) variables: Vec<(&'static str, &'static str)>,
}

impl Test {
    fn read(path: String) -> Result<Self> {
        let source = fs::read_to_string(tools::root().join(&path))?;
        Ok(Self { path, source, ..Self::default() })
    }

    pub(super) fn is_native(&self) -> bool {
        self.path.ends_with(".rs")
    }

    /// Whether the path contains one of these parts.
    pub(super) fn matches(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.path.contains(part))
    }

    /// The programs without which nothing in this file can run.
    pub(super) fn requires(&self) -> Vec<&'static str> {
        match (self.path.as_str(), self.engine) {
            ("relay/tests/several.rs", _) => vec!["postgres", "redis"],
            ("tests/engines/rooms.test.mjs", _) => vec!["chromium", "firefox"],
            ("tests/engines/chromium.test.mjs", _) => vec!["chromium", "xvfb-run"],
            (_, Some(engine)) => vec![engine, "xvfb-run"],
            _ if self.matches(&IN_BROWSER) => vec!["chromium"],
            _ if self.source.contains("'../browser/") && self.matches(UPGRADE) => vec!["chromium"],
            _ => Vec::new(),
        }
    }

    pub(super) fn uses_browser(&self) -> bool {
        self.engine.is_some() || self.uses("chromium")
    }

    /// Chromium slows a page down by spinning on a core, so such a file runs alone. Beside others,
    /// it starves them, and its pages stop instead of being slow.
    pub(super) fn throttles_cpu(&self) -> bool {
        self.source.contains("setCPUThrottlingRate")
    }

    /// Whether some test in this file needs a program.
    pub(super) fn uses(&self, program: &str) -> bool {
        let mut calls = self.source.split("needs(").skip(1).flat_map(|it| it.split(')').next());
        self.requires().contains(&program)
            || calls.any(|arguments| arguments.contains(&format!("'{program}'")))
            || self.source.contains(&format!("mod {program};"))
    }

    /// Whether it opens the demo or the lab.
    pub(super) fn uses_demo(&self) -> bool {
        self.source.contains("CONFLUX_SITE")
    }
}

/// Every test, except those of `cargo xtask release`.
pub(super) fn all() -> Result<Vec<Test>> {
    let mut files = native_roots()?;
    for folder in fs::read_dir(tools::root().join("tests"))? {
        let folder = folder?.path();
        if folder.is_dir() && !folder.ends_with("install") {
            files.extend(scripts_in(&folder)?);
        }
    }
    files.sort();
    let read = |file: &PathBuf| {
        let path = file.strip_prefix(tools::root())?.to_string_lossy().replace('\\', "/");
        Test::read(path)
    };
    files.iter().map(read).collect()
}

/// The JavaScript test files in a folder.
pub(crate) fn scripts_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().contains(".test.") {
            files.push(entry.path());
        }
    }
    Ok(files)
}

fn native_roots() -> Result<Vec<PathBuf>> {
    let metadata = jzon::parse(&output(cargo(["metadata", "--no-deps", "--format-version=1"]))?)?;
    let packages = metadata["packages"].members().filter(|it| it["name"] != "conflux-lab");
    let targets = packages.flat_map(|it| it["targets"].members()).filter(|it| it["test"] == true);
    targets.map(|it| it["src_path"].as_str().map(PathBuf::from).context("a path")).collect()
}
