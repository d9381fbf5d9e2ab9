//! Finds the tools that a task needs, and installs them where possible.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{LazyLock, Mutex};
use std::time::{Instant, SystemTime};

use anyhow::{Context, Result, bail, ensure};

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
pub(crate) fn command<I: AsRef<OsStr>>(name: &str, args: impl IntoIterator<Item = I>) -> Command {
    let mut command = Command::new(name);
    command.args(args);
    command
}

/// Makes a command that runs the same Cargo that runs this program.
pub(crate) fn cargo<I: AsRef<OsStr>>(args: impl IntoIterator<Item = I>) -> Command {
    command(&env::var("CARGO").unwrap_or_else(|_| "cargo".into()), args)
}

/// Makes such a command for all that runs natively; the lab is a page. Always for the same packages: which
/// features their dependencies have depends on which packages are built, and with others they would be
/// built again.
pub(crate) fn native(options: &[&str]) -> Command {
    cargo(options.iter().chain(&["--workspace", "--exclude", "conflux-lab"]))
}

/// Runs a command. Fails if the command fails.
pub(crate) fn run(command: Command) -> Result<()> {
    Process::start(command)?.finish()
}

/// Runs commands at the same time. Fails if one of them fails.
pub(crate) fn run_together(commands: impl IntoIterator<Item = Command>) -> Result<()> {
    let processes: Vec<_> = commands.into_iter().map(Process::start).collect::<Result<_>>()?;
    processes.into_iter().try_for_each(Process::finish)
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
        .context("Node.js is missing: install version 20 or newer (https://nodejs.org)")?;
    let major = version.trim().trim_start_matches('v').split('.').next();
    let major: u32 = major.unwrap_or_default().parse().unwrap_or_default();
    ensure!(major >= 20, "Node.js {} is too old: install 20 or newer", version.trim());
    Ok(())
}

/// Checks the version of Node.js, and installs the tools from npm if they are missing or outdated.
pub(crate) fn ensure_node() -> Result<()> {
    check_node()?;
    ensure_packages(&root())
}

/// Installs the npm packages of a folder's lock file if they are missing or outdated.
pub(crate) fn ensure_packages(folder: &Path) -> Result<()> {
    let installed = modified(&folder.join("node_modules/.package-lock.json"));
    if installed < modified(&folder.join("package-lock.json")) {
        step("installing tools from the npm registry");
        // Without scripts: that of the repository itself would build the package.
        let mut install = command("npm", ["ci", "--silent", "--ignore-scripts"]);
        install.current_dir(folder);
        run(install).context("the tools cannot be installed")?;
    }
    Ok(())
}

/// When a file was last written, or `None` if it does not exist.
pub(crate) fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().and_then(|data| data.modified()).ok()
}

/// The path of a tool that npm installed.
pub(crate) fn npm_tool(name: &str) -> String {
    root().join("node_modules/.bin").join(name).display().to_string()
}

/// `$PATH` and `/usr/sbin`, where Debian puts nginx and PgBouncer. Only root has that in its path.
pub(crate) fn search_path() -> OsString {
    let mut path = env::var_os("PATH").unwrap_or_default();
    if cfg!(unix) {
        path.push(":/usr/sbin");
    }
    path
}

fn on_path(name: &str) -> Option<PathBuf> {
    env::split_paths(&search_path()).map(|folder| folder.join(name)).find(|file| file.is_file())
}

/// Installs packages through apt. Returns false without doing anything if this process is not root
/// or there is no apt.
fn apt_install(packages: &[&str]) -> Result<bool> {
    let is_root = output(command("id", ["-u"])).is_ok_and(|id| id.trim() == "0");
    if !is_root || on_path("apt-get").is_none() {
        return Ok(false);
    }
    step(&format!("installing {} through apt", packages.join(", ")));
    run(command("apt-get", ["update", "-qq"]))?;
    let mut install = command("apt-get", ["install", "-y", "-qq", "--no-install-recommends"]);
    install.args(packages);
    run(install)?;
    Ok(true)
}

/// Finds or installs Chromium without a user interface, whose pages start three times as fast. `None`
/// where there is no such package, or if `$CHROMIUM` names the browser for all tests.
pub(crate) fn headless_chromium() -> Option<PathBuf> {
    const NAME: &str = "chromium-headless-shell";
    if env::var_os("CHROMIUM").is_some() {
        return None;
    }
    on_path(NAME).or_else(|| apt_install(&[NAME]).ok().and_then(|_| on_path(NAME)))
}

/// Makes sure that there is a Redis server, for the tests of the channel `redis`.
pub(crate) fn ensure_redis() -> Result<()> {
    let found = || env::var_os("REDIS_SERVER").is_some() || on_path("redis-server").is_some();
    if found() || apt_install(&["redis-server"])? {
        return Ok(());
    }
    bail!(
        "the tests of the channel `redis` need a Redis server: install one (on Debian and Ubuntu: \
         `sudo apt install redis-server`), or name one in $REDIS_SERVER"
    )
}

/// Makes sure that there is a C compiler for programs that run on every Linux.
pub(crate) fn ensure_musl() -> Result<()> {
    if on_path("musl-gcc").is_some() || apt_install(&["musl-tools"])? {
        return Ok(());
    }
    bail!(
        "the relay for Linux needs `musl-gcc`: `sudo apt install musl-tools` on Debian and Ubuntu"
    )
}

/// Makes sure that there is a PostgreSQL server, for the tests of relays that share one.
pub(crate) fn ensure_postgres() -> Result<()> {
    let found = env::var_os("POSTGRES_BIN").is_some() || Path::new("/usr/lib/postgresql").is_dir();
    if found || apt_install(&["postgresql"])? {
        return Ok(());
    }
    bail!(
        "the tests of the relay need PostgreSQL: install it (on Debian and Ubuntu: `sudo apt install \
         postgresql`), or name the folder with its programs in $POSTGRES_BIN"
    )
}

/// Makes sure that the programs are installed that operators run beside the relay.
pub(crate) fn ensure_operator_tools() -> Result<()> {
    let needed = [
        ("nginx", "nginx-light"),
        ("pgbouncer", "pgbouncer"),
        ("caddy", "caddy"),
        ("sqlite3", "sqlite3"),
        ("faketime", "faketime"),
        ("openssl", "openssl"),
    ];
    if on_path("mkfs.exfat").and(on_path("mount.exfat-fuse")).is_none() {
        // Optional: only root can mount a disk, so the test of exFAT is skipped for others.
        apt_install(&["exfatprogs", "exfat-fuse"])?;
    }
    ensure_programs("the tests of the relay", &needed)
}

/// Makes sure that Firefox, WebKit's driver and a virtual display (Xvfb) are installed.
pub(crate) fn ensure_engines() -> Result<()> {
    let needed = [
        ("firefox-esr", "firefox-esr"),
        ("WebKitWebDriver", "webkit2gtk-driver"),
        ("xvfb-run", "xvfb"),
        ("xauth", "xauth"),
    ];
    ensure_programs("the other engines", &needed)
}

/// Installs the missing ones of these programs, each given with its Debian package.
fn ensure_programs(users: &str, needed: &[(&str, &str)]) -> Result<()> {
    let missing: Vec<_> =
        needed.iter().filter(|(program, _)| on_path(program).is_none()).map(|(_, p)| *p).collect();
    if missing.is_empty() || apt_install(&missing)? {
        return Ok(());
    }
    bail!(
        "{users} need {}: install them (on Debian: `sudo apt install {}`)",
        missing.join(", "),
        missing.join(" ")
    )
}

/// Finds Chromium: `$CHROMIUM`, one that is installed, or one that this function installs with apt.
pub(crate) fn ensure_chromium() -> Result<PathBuf> {
    if let Some(path) = env::var_os("CHROMIUM") {
        let path = PathBuf::from(path);
        ensure!(path.is_file(), "$CHROMIUM is {}, which is no file", path.display());
        return Ok(path);
    }
    let names = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];
    let find = || names.iter().find_map(|name| on_path(name));
    if let Some(path) = find() {
        return Ok(path);
    }
    let mac = Path::new("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
    if mac.is_file() {
        return Ok(mac.into());
    }
    if apt_install(&["chromium"])?
        && let Some(path) = find()
    {
        return Ok(path);
    }
    bail!(
        "the browser tests need Chromium: install it (on Debian and Ubuntu: `sudo apt install \
         chromium`), or name one in $CHROMIUM"
    )
}
