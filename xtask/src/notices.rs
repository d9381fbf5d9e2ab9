//! Writes the license notices of the crates that the WebAssembly module and the relay contain.
//!
//! The notices are committed, so that a build does not wait for cargo-about to compile. A test
//! fails when they no longer match `Cargo.lock`.

use std::fs;

use anyhow::Result;

use crate::tools::{self, cargo, command, run, step};

const CARGO_ABOUT: &str = "cargo-about@0.9.3";

/// A binary that is published, and the file with its notices.
struct Binary {
    manifest: &'static str,
    features: &'static str,
    targets: &'static [&'static str],
    template: &'static str,
    notices: &'static str,
}

const BINARIES: [Binary; 2] = [
    Binary {
        manifest: "Cargo.toml",
        features: "memory-room",
        targets: &[tools::WASM],
        template: "module",
        notices: "www/package/NOTICES.txt",
    },
    Binary {
        manifest: "relay/Cargo.toml",
        features: "",
        targets: &[
            "aarch64-apple-darwin",
            "aarch64-pc-windows-msvc",
            "aarch64-unknown-linux-musl",
            "x86_64-apple-darwin",
            "x86_64-pc-windows-msvc",
            "x86_64-unknown-linux-musl",
        ],
        template: "relay",
        notices: "relay/npm/NOTICES.txt",
    },
];

/// Installs cargo-about into the target folder, and runs it for each binary.
pub(crate) fn notices() -> Result<()> {
    step("installing cargo-about");
    let folder = tools::target().join("tools");
    let mut install = cargo(["install", "--locked", "--features=cli", CARGO_ABOUT]);
    install.args(["--config", "profile.release.lto=false", "--root"]).arg(&folder);
    run(install)?;
    // With `--frozen`, the notices come from the crates' own files, never from the network.
    run(cargo(["fetch", "--locked"]))?;
    for Binary { manifest, features, targets, template, notices } in BINARIES {
        step(&format!("writing {notices}"));
        let mut about = command(tools::program("tools/bin", "cargo-about"), ["generate"]);
        about.args(["--frozen", "--fail", "--config", "xtask/notices/about.toml"]);
        about.args(["--manifest-path", manifest, "--features", features]);
        about.args(targets.iter().flat_map(|target| ["--target", target]));
        about.args(["--name", template, "--output-file", notices, "xtask/notices"]);
        run(about)?;
        // Some licenses have Windows line endings, which git would change.
        fs::write(notices, fs::read_to_string(notices)?.replace("\r\n", "\n"))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notices_name_every_crate_in_the_binaries() {
        for Binary { manifest, features, targets, notices, .. } in BINARIES {
            let mut tree = cargo(["tree", "--locked", "--edges=normal", "--prefix=none"]);
            tree.args(["--manifest-path", manifest, "--features", features]);
            tree.args(targets.iter().flat_map(|target| ["--target", target]));
            tree.current_dir(tools::root());
            let tree = tools::output(tree).expect("the dependencies");
            let text = fs::read_to_string(tools::root().join(notices)).expect("the notices");
            let crates: Vec<_> = tree.lines().filter_map(|line| line.split_once(" v")).collect();
            assert!(crates.len() > 10, "{tree}");
            for (name, rest) in crates.into_iter().filter(|(name, _)| !name.starts_with("conflux"))
            {
                let version = rest.split(' ').next().unwrap_or(rest);
                assert!(
                    text.contains(&format!("- {name} {version}\n")),
                    "{notices} lacks {name} {version}: run `cargo xtask notices`"
                );
            }
        }
    }
}
