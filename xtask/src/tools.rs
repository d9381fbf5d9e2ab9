//! Finds the tools that a task needs, and installs them where possible.

use std::env::{self, consts::EXE_SUFFIX};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{LazyLock, Mutex};
use std::time::{Instant, SystemTime};

use anyhow::{Context, Result, ensure};

use crate::process::{Process, describe};

/// The Rust target for browsers and Node.js.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// The repository's folder.
pub(crate) fn root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.parent().expect("the xtask lies in the repository").to_path_buf()
}

/// Cargo's target folder.
pub(crate) fn target() -> PathBuf {
    let target = env::var_os("CARGO_TARGET_DIR").map_or_else(|| "target".into(), PathBuf::from);
    root().join(target)
}

/// Makes a command from a name and arguments.
pub(crate) fn command<I: AsRef<OsStr>>(
    name: impl AsRef<OsStr>,
    args: impl IntoIterator<Item = I>,
) -> Command {
    let mut command = Command::new(name);
    command.args(args);
    command
}

/// Makes a command that runs the same Cargo that runs this program.
pub(crate) fn cargo<I: AsRef<OsStr>>(args: impl IntoIterator<Item = I>) -> Command {
    let mut cargo = command(env::var("CARGO").unwrap_or_else(|_| "cargo".into()), args);
    // `cargo run` has set these for the xtask. `ring` watches them, and would be rebuilt with the
    // relay whenever you switch between `cargo xtask` and plain Cargo.
    for name in env::vars_os().filter_map(|(name, _)| name.into_string().ok()) {
        if name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_") {
            cargo.env_remove(name);
        }
    }
    cargo
}

/// Makes such a command for all that runs natively; the lab is a page. Always for the same packages: which
/// features their dependencies have depends on which packages are built, and with others they would be
/// built again.
pub(crate) fn native(options: &[&str]) -> Command {
    let mut cargo = cargo(options.iter().chain(&["--workspace", "--exclude", "conflux-lab"]));
    // Optimizing these takes about a minute. The simulators have a profile of their own.
    for package in ["conflux-wasm", "conflux-sim", "libmimalloc-sys"] {
        cargo.arg(format!("--config=profile.dev.package.{package}.opt-level=0"));
    }
    cargo
}

/// Makes the command that builds one program of the workspace.
pub(crate) fn build_program(name: &str) -> Command {
    // There are no examples. Asking for them gives dependencies the features that they have in
    // tests, so that they are compiled once.
    native(&["build", "--quiet", "--examples", "--bin", name])
}

/// The path of a program that Cargo has built into a folder such as `debug`.
pub(crate) fn program(folder: impl AsRef<Path>, name: &str) -> PathBuf {
    target().join(folder).join(format!("{name}{EXE_SUFFIX}"))
}

/// Runs a command. Fails if the command fails.
pub(crate) fn run(command: Command) -> Result<()> {
    Process::start(command)?.finish()
}

/// Runs a command and returns its standard output. Fails if the command fails.
pub(crate) fn output(mut command: Command) -> Result<String> {
    let name = describe(&command);
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.with_context(|| format!("`{name}` cannot be started"))?;
    ensure!(output.status.success(), "`{name}` failed ({})", output.status);
    Ok(String::from_utf8(output.stdout)?)
}

/// Prints the heading of a step, with the time since the task began.
pub(crate) fn step(what: &str) {
    static BEGAN: LazyLock<Instant> = LazyLock::new(Instant::now);
    let seconds = BEGAN.elapsed().as_secs();
    eprintln!("\n── {}:{:02} {what}", seconds / 60, seconds % 60);
}

/// The folder of the compiler's libraries and tools, in which each target has a folder of its own.
pub(crate) fn rustlib() -> Result<PathBuf> {
    let sysroot = output(command("rustc", ["--print", "sysroot"]))?;
    Ok(Path::new(sysroot.trim()).join("lib/rustlib"))
}

/// Two rustups at once would take each other's downloads away, and several things are built at once.
static RUSTUP: Mutex<()> = Mutex::new(());

/// Adds a target of Rust's if it is missing.
pub(crate) fn ensure_target(target: &str) -> Result<()> {
    let _alone = RUSTUP.lock();
    if rustlib()?.join(target).exists() {
        return Ok(());
    }
    step(&format!("adding the target {target}"));
    run(command("rustup", ["target", "add", target])).with_context(|| {
        format!(
            "Rust's target {target} is missing and rustup cannot add it: install rustup \
             (https://rustup.rs), or the target by your system's means"
        )
    })
}

/// Adds the source of the standard library if it is missing. Returns whether it is there.
pub(crate) fn ensure_rust_src() -> Result<bool> {
    let _alone = RUSTUP.lock();
    let source = rustlib()?.join("src/rust/library/std");
    if source.exists() {
        return Ok(true);
    }
    step("adding the source of the standard library");
    let added = command("rustup", ["component", "add", "rust-src"]).status();
    Ok(added.is_ok_and(|status| status.success()) && source.exists())
}

/// Whether the compiler accepts these flags.
pub(crate) fn accepts(flags: &[&str]) -> bool {
    let mut rustc = command("rustc", flags);
    rustc.args(["--print", "sysroot"]).env("RUSTC_BOOTSTRAP", "1");
    rustc.stdout(Stdio::null()).stderr(Stdio::null());
    rustc.status().is_ok_and(|status| status.success())
}

/// Checks the version of Node.js.
pub(crate) fn check_node() -> Result<()> {
    let version = output(command("node", ["--version"]))
        .context("Node.js is missing: install version 26 or newer (https://nodejs.org)")?;
    let major = version.trim().trim_start_matches('v').split('.').next();
    let major: u32 = major.unwrap_or_default().parse().unwrap_or_default();
    ensure!(major >= 26, "Node.js {} is too old: install 26 or newer", version.trim());
    Ok(())
}

/// Checks the version of Node.js, and installs the tools from npm if they are missing or outdated.
pub(crate) fn ensure_node() -> Result<()> {
    check_node()?;
    ensure_packages(&root())
}

/// Installs the npm packages of a folder's lock file if they are missing or outdated.
pub(crate) fn ensure_packages(folder: &Path) -> Result<()> {
    static NPM: Mutex<()> = Mutex::new(());
    let _alone = NPM.lock();
    let installed = modified(&folder.join("node_modules/.package-lock.json"));
    if installed < modified(&folder.join("package-lock.json")) {
        step("installing tools from the npm registry");
        // Without scripts: that of the repository itself would build the package.
        let mut install = npm(["ci", "--silent", "--ignore-scripts"]);
        install.current_dir(folder);
        run(install).context("the tools cannot be installed")?;
    }
    Ok(())
}

/// When a file was last written, or `None` if it does not exist.
pub(crate) fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().and_then(|data| data.modified()).ok()
}

/// Makes a command for a script in `node_modules`. Windows cannot start those in `.bin`.
pub(crate) fn node_tool<I: AsRef<OsStr>>(
    script: &str,
    args: impl IntoIterator<Item = I>,
) -> Command {
    let mut node = command("node", [root().join("node_modules").join(script)]);
    node.args(args);
    node
}

/// Makes a command that runs npm, which is a batch file on Windows.
pub(crate) fn npm<I: AsRef<OsStr>>(args: impl IntoIterator<Item = I>) -> Command {
    command(if cfg!(windows) { "npm.cmd" } else { "npm" }, args)
}
