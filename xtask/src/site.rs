//! The folder that is served: the demo's page, the package beside it, and the lab.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::files;
use crate::tools::{self, npm, run};

/// Where the demo is served from.
pub(crate) fn folder() -> PathBuf {
    tools::target().join("demo")
}

/// Makes the whole site in this folder, with this package and, if it is given, this lab.
pub(crate) fn build(site: &Path, package: &Path, lab: Option<&Path>) -> Result<()> {
    files::remove(site)?;
    files::copy(&tools::root().join("www/demo"), site)?;
    files::copy(package, &site.join("conflux-wasm"))?;
    qr(site)?;
    if let Some(lab) = lab {
        files::copy(lab, &site.join("lab"))?;
    }
    Parts { rooms: State::Ready, lab: State::Ready }.write(site)
}

/// Adds the script that draws QR codes, with the npm package that it needs.
fn qr(site: &Path) -> Result<()> {
    let mut bundle = npm(["exec", "--", "esbuild", "www/demo/qr.js", "--bundle", "--format=esm"]);
    bundle.args(["--minify", "--log-level=warning", "--allow-overwrite"]);
    bundle.arg(format!("--outfile={}", site.join("qr.js").display()));
    run(bundle)
}

/// What the page can do without for a while: it shows how far these are.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Parts {
    /// Rooms, for other devices. They need the relay.
    pub(crate) rooms: State,
    pub(crate) lab: State,
}

/// How far a part is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum State {
    #[default]
    Building,
    Ready,
    Failed,
}

impl Parts {
    /// Tells the page.
    pub(crate) fn write(self, site: &Path) -> Result<()> {
        let text = format!(
            "{{ \"rooms\": \"{}\", \"lab\": \"{}\" }}\n",
            self.rooms.name(),
            self.lab.name()
        );
        // A page that reads the file at this moment gets either the old text or the new one.
        fs::write(site.join("parts.new"), text)?;
        Ok(fs::rename(site.join("parts.new"), site.join("parts.json"))?)
    }
}

impl State {
    fn name(self) -> &'static str {
        match self {
            Self::Building => "building",
            Self::Ready => "ready",
            Self::Failed => "failed",
        }
    }
}
