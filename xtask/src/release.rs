//! Makes all that is published, in one folder, and tries each way of installing it.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::build::{self, Build};
use crate::tools::{self, cargo, command, output, run, step};
use crate::{files, programs, test};

/// Makes the npm packages and the crates, or only the relay's packages for this platform.
pub(crate) fn release(only_relay: bool) -> Result<()> {
    let folder = tools::target().join("release-files");
    files::remove(&folder)?;
    fs::create_dir_all(&folder)?;
    tools::check_node()?;
    pack_relay(&relay()?, &folder, &[])?;
    if !only_relay {
        let tarball = build::tarball(&build::release()?)?;
        fs::copy(&tarball, folder.join(tarball.file_name().unwrap_or_default()))?;
        pack_create(&folder, &[])?;
        crates(&folder)?;
        programs::require(&["chromium"])?;
        step("installing them");
        let mut tests = command("node", ["--test", "--test-concurrency=1"]);
        tests.args(test::scripts_in(Path::new("tests/install"))?);
        tests.env("CONFLUX_RELEASE", &folder).envs(programs::variables());
        run(tests)?;
    }
    step(&format!("the packages are in {}", folder.display()));
    Ok(())
}

/// Builds the package, `create-conflux`, and the relay with this system's own C library.
pub(crate) fn for_this_machine(build: Build) -> Result<()> {
    let package = build::tarball(&build::package(build)?)?;
    step("building the relay");
    let (compile, profile) = match build {
        Build::Small => (optimized_relay(), "release"),
        Build::Quick | Build::Tested => (tools::build_program("conflux-relay"), "debug"),
    };
    run(compile)?;
    let program = tools::program(profile, "conflux-relay");
    let relay = pack_relay(&program, &package.with_file_name("relay"), &["--local"])?;
    let tarballs = [package.display().to_string(), relay];
    let create = pack_create(&package.with_file_name("create"), &tarballs)?;
    step("to start a new project, run this");
    println!("npx --package \"{create}\" create-conflux my-app");
    step("to add the package and the relay to an existing project, run this in it");
    println!("npm install \"{}\"", tarballs.join("\" \""));
    Ok(())
}

/// Packs the relay for npm into a folder. Returns the paths of the tarballs, one on each line.
fn pack_relay(program: &Path, folder: &Path, options: &[&str]) -> Result<String> {
    let mut pack = command("node", ["xtask/pack-relay.mjs"]);
    pack.arg(program).arg(env!("CARGO_PKG_VERSION")).arg(folder).args(options);
    Ok(output(pack)?.trim().to_owned())
}

/// Packs `create-conflux` into a folder, with the tarballs that its projects use in place of npm's.
/// Returns the path of its own tarball.
fn pack_create(folder: &Path, vendored: &[String]) -> Result<String> {
    let mut pack = command("node", ["xtask/pack-create.mjs", env!("CARGO_PKG_VERSION")]);
    pack.arg(folder).args(vendored);
    Ok(output(pack)?.trim().to_owned())
}

fn optimized_relay() -> Command {
    cargo(["build", "--release", "-p", "conflux-relay", "--config", "profile.release.strip=true"])
}

/// Builds the relay as users get it. Returns the program.
fn relay() -> Result<PathBuf> {
    step("building the relay");
    let mut build = optimized_relay();
    let mut folder = tools::target();
    if OS == "linux" {
        // With its C library inside, it runs on every Linux, however old.
        let target = format!("{ARCH}-unknown-linux-musl");
        tools::ensure_target(&target)?;
        // SQLite is written in C.
        programs::require(&["musl-gcc"])?;
        build.env(format!("CC_{}", target.replace('-', "_")), "musl-gcc");
        build.args(["--target", &target]);
        folder.push(target);
    }
    if OS == "windows" {
        // Otherwise it needs the Visual C++ runtime, which a fresh Windows does not have.
        let flags = r#"target.'cfg(windows)'.rustflags=["-Ctarget-feature=+crt-static"]"#;
        build.args(["--config", flags]);
    }
    run(build)?;
    Ok(folder.join("release").join(format!("conflux-relay{EXE_SUFFIX}")))
}

/// Packs the crates and builds them from what was packed, as `cargo publish` does.
fn crates(folder: &Path) -> Result<()> {
    step("the crates, as they would be published");
    let crates = ["-p", "conflux-wasm", "-p", "conflux-relay"];
    run(cargo(["package", "--no-verify"].iter().chain(&crates)))?;
    for name in ["conflux-wasm", "conflux-relay"] {
        let file = format!("{name}-{}.crate", env!("CARGO_PKG_VERSION"));
        fs::copy(tools::target().join("package").join(&file), folder.join(&file))?;
    }
    run(cargo(["publish", "--dry-run"].iter().chain(&crates)))
}
