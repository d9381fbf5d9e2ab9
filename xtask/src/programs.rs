//! The browsers, servers and other programs that tests run: where they are, and how to install them.

use std::env::{self, consts::EXE_SUFFIX, consts::OS};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail};

use crate::tools::{self, command, output, run, step};

/// The program of each package manager, and its command to install packages.
const MANAGERS: [(&str, &str); 4] = [
    ("apt-get", "sudo apt install"),
    ("dnf", "sudo dnf install"),
    ("pacman", "sudo pacman -S"),
    ("brew", "brew install"),
];

/// Each program's name in `tests/needs.mjs`, and its packages in the order of [`MANAGERS`]. The
/// tests of a program without a Homebrew package only run on Linux.
const PACKAGES: [(&str, [&str; 4]); 17] = [
    ("chromium", ["chromium", "chromium", "chromium", "google-chrome"]),
    ("postgres", ["postgresql", "postgresql-server", "postgresql", "postgresql@17"]),
    ("redis", ["redis-server", "redis", "redis", "redis"]),
    ("nginx", ["nginx", "nginx", "nginx", "nginx"]),
    ("pgbouncer", ["pgbouncer", "pgbouncer", "pgbouncer", "pgbouncer"]),
    ("caddy", ["caddy", "caddy", "caddy", "caddy"]),
    ("sqlite3", ["sqlite3", "sqlite", "sqlite", "sqlite"]),
    ("openssl", ["openssl", "openssl", "openssl", "openssl"]),
    ("curl", ["curl", "curl", "curl", "curl"]),
    ("faketime", ["faketime", "libfaketime", "libfaketime", ""]),
    ("systemd-analyze", ["systemd", "systemd", "systemd", ""]),
    ("script", ["bsdutils", "/usr/bin/script", "util-linux", ""]),
    ("exfat", ["exfatprogs exfat-fuse", "", "", ""]),
    ("firefox", ["firefox-esr", "firefox", "firefox", ""]),
    ("webkit", ["webkit2gtk-driver", "", "", ""]),
    ("xvfb-run", ["xvfb xauth", "xorg-x11-server-Xvfb", "xorg-server-xvfb", ""]),
    ("musl-gcc", ["musl-tools", "musl-gcc", "musl", ""]),
];

/// Chromium without a user interface, whose pages start three times as fast. It is optional.
const HEADLESS: &str = "chromium-headless-shell";

/// The names of all programs.
pub(crate) fn all() -> impl Iterator<Item = &'static str> {
    PACKAGES.iter().map(|(name, _)| *name)
}

fn package(name: &str, manager: &str) -> Option<&'static str> {
    let column = MANAGERS.iter().position(|(program, _)| *program == manager)?;
    let (_, packages) = PACKAGES.iter().find(|(other, _)| *other == name)?;
    Some(packages[column]).filter(|package| !package.is_empty())
}

/// `$PATH`, with the folders that package managers leave out of it.
fn search_path() -> OsString {
    let path = env::var_os("PATH").unwrap_or_default();
    let sbin = cfg!(unix).then(|| PathBuf::from("/usr/sbin"));
    let folders = postgres_folder().into_iter().chain(env::split_paths(&path)).chain(sbin);
    env::join_paths(folders).unwrap_or(path)
}

/// `$POSTGRES_BIN`, or the newest server from apt or Homebrew.
fn postgres_folder() -> Option<PathBuf> {
    env::var_os("POSTGRES_BIN").map(PathBuf::from).or_else(|| {
        let parents = ["/usr/lib/postgresql", "/opt/homebrew/opt", "/usr/local/opt"];
        let entries = parents.into_iter().flat_map(fs::read_dir).flatten().flatten();
        entries
            .map(|entry| entry.path().join("bin"))
            .filter(|it| it.join("postgres").exists())
            .max()
    })
}

fn on_path(name: impl AsRef<Path>) -> Option<PathBuf> {
    let mut file = name.as_ref().as_os_str().to_owned();
    file.push(EXE_SUFFIX);
    env::split_paths(&search_path()).map(|folder| folder.join(&file)).find(|file| file.is_file())
}

/// What a program prints, if it runs and succeeds.
fn prints(program: &Path, argument: &str) -> Option<String> {
    let output = Command::new(program).arg(argument).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into())
}

/// Where a program is, if it is installed and its tests work on this system.
fn find(name: &str) -> Option<PathBuf> {
    let chosen = |variable| env::var_os(variable).map(PathBuf::from);
    match name {
        "chromium" => chosen("CHROMIUM").or_else(installed_chromium).or_else(downloaded_chromium),
        // Tests control the others with Unix signals and shell commands.
        _ if cfg!(windows) => None,
        _ if OS != "linux" && package(name, "brew").is_none() => None,
        "redis" => chosen("REDIS_SERVER").or_else(|| on_path("redis-server")),
        "firefox" => chosen("FIREFOX").or_else(|| on_path("firefox-esr").or(on_path("firefox"))),
        "webkit" => on_path("WebKitWebDriver"),
        "xvfb-run" => on_path("xauth").and(on_path(name)),
        "exfat" => on_path("mkfs.exfat").and(on_path("mount.exfat-fuse")),
        // The one that comes with macOS is LibreSSL, which cannot generate Ed25519 keys.
        "openssl" => on_path(name)
            .filter(|path| prints(path, "version").is_some_and(|it| it.starts_with("OpenSSL"))),
        _ => on_path(name),
    }
}

/// Chrome, Chromium or Edge, wherever Linux, macOS or Windows installs them.
fn installed_chromium() -> Option<PathBuf> {
    let linux =
        ["google-chrome", "google-chrome-stable", "chromium", "chromium-browser", "microsoft-edge"];
    let mut paths: Vec<_> = linux.into_iter().filter_map(on_path).collect();
    for root in [PathBuf::from("/")].into_iter().chain(env::home_dir()) {
        let app = |name| root.join(format!("Applications/{name}.app/Contents/MacOS/{name}"));
        paths.extend(["Google Chrome", "Chromium", "Microsoft Edge"].map(app));
    }
    for root in ["ProgramFiles", "ProgramFiles(x86)", "LocalAppData"].iter().flat_map(env::var_os) {
        let windows = [
            r"Google\Chrome\Application\chrome.exe",
            r"Chromium\Application\chrome.exe",
            r"Microsoft\Edge\Application\msedge.exe",
        ];
        paths.extend(windows.map(|file| Path::new(&root).join(file)));
    }
    paths.into_iter().find(|path| browser_starts(path))
}

/// Playwright's Chromium, if it has been downloaded.
fn downloaded_chromium() -> Option<PathBuf> {
    let script = "--eval=console.log(require('playwright-core').chromium.executablePath())";
    let path = PathBuf::from(prints(Path::new("node"), script)?.trim());
    browser_starts(&path).then_some(path)
}

/// On Linux, the file may be a placeholder for a snap, or lack its shared libraries.
fn browser_starts(path: &Path) -> bool {
    path.is_file() && (OS != "linux" || prints(path, "--version").is_some())
}

/// Those of these programs that are not installed.
pub(crate) fn missing<'a>(names: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    names.into_iter().filter(|name| find(name).is_none()).collect()
}

/// Installs the missing ones of these programs, as far as that needs no password.
pub(crate) fn install(names: &[&str]) {
    let absent = missing(names.iter().copied());
    if let Err(error) = install_with_apt(&absent) {
        eprintln!("{error:#}");
    }
    if absent.contains(&"chromium") && find("chromium").is_none() {
        step("no Chrome, Chromium or Edge is installed: downloading Playwright's Chromium");
        let download =
            tools::node_tool("playwright-core/cli.js", ["install", "--no-shell", "chromium"]);
        if let Err(error) = tools::ensure_node().and_then(|()| run(download)) {
            eprintln!("{error:#}");
        }
    }
}

/// Does nothing unless this is root on a system with apt, as in a container.
fn install_with_apt(names: &[&str]) -> Result<()> {
    if names.is_empty()
        || on_path("apt-get").is_none()
        || output(command("id", ["-u"]))?.trim() != "0"
    {
        return Ok(());
    }
    step(&format!("installing {} through apt", names.join(", ")));
    run(command("apt-get", ["update", "-qq"]))?;
    let mut install = command("apt-get", ["install", "-y", "-qq", "--no-install-recommends"]);
    install.env("DEBIAN_FRONTEND", "noninteractive");
    install.args(
        names.iter().filter_map(|name| package(name, "apt-get")).flat_map(str::split_whitespace),
    );
    if names.contains(&"chromium") && output(command("apt-cache", ["show", HEADLESS])).is_ok() {
        install.arg(HEADLESS);
    }
    run(install)
}

/// Installs these programs, or fails and says how to.
pub(crate) fn require(names: &[&str]) -> Result<()> {
    install(names);
    let absent = missing(names.iter().copied());
    if !absent.is_empty() {
        bail!("not installed: {}\n{}", absent.join(", "), advice(&absent));
    }
    Ok(())
}

/// How to get these programs on this system.
pub(crate) fn advice(names: &[&str]) -> String {
    if cfg!(windows) && names.contains(&"chromium") {
        return "To install a browser: winget install Google.Chrome".into();
    }
    if cfg!(windows) {
        return "To run these tests, use Linux in WSL: wsl --install Debian".into();
    }
    let installed = MANAGERS.into_iter().find(|(program, _)| on_path(program).is_some());
    let Some((manager, install)) = installed else {
        return format!("Install these with your package manager: {}", names.join(", "));
    };
    let packages: Vec<_> = names.iter().filter_map(|name| package(name, manager)).collect();
    let mut others = names.to_vec();
    others.retain(|name| package(name, manager).is_none());
    let mut lines = Vec::new();
    if !others.is_empty() {
        lines.push(format!("The tests of {} need Debian or Ubuntu.", others.join(", ")));
    }
    if !packages.is_empty() {
        lines.push(format!("To install what is missing: {install} {}", packages.join(" ")));
    }
    lines.join("\n")
}

/// The environment variables that tell a test where the programs are.
pub(crate) fn variables() -> Vec<(&'static str, OsString)> {
    let paths = [
        ("CHROMIUM", find("chromium")),
        // `$CHROMIUM` selects the browser for all tests.
        ("CHROMIUM_HEADLESS", on_path(HEADLESS).filter(|_| env::var_os("CHROMIUM").is_none())),
        ("FIREFOX", find("firefox")),
        ("POSTGRES_BIN", find("postgres").and_then(|path| Some(path.parent()?.into()))),
    ];
    let found = paths.into_iter().filter_map(|(name, path)| Some((name, path?.into())));
    found
        .chain([("PATH", search_path()), ("CONFLUX_MISSING", missing(all()).join(",").into())])
        .collect()
}
