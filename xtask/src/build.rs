//! Builds the npm package: the WebAssembly module, its bindings, the JavaScript around it, types.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use anyhow::{Context as _, Result};

use crate::files;
use crate::process::Process;
use crate::tools::{self, cargo, command, run, step};

/// How the core is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Build {
    /// Not optimised: for the demo's first page, and for trying a change.
    Quick,
    /// Almost as fast as what ships, of crates that the lab needs as well: for tests.
    Tested,
    /// What ships: small for pages, and fast for Node.js.
    Small,
}

impl Build {
    /// The modules that are compiled. Without `Room`, pack.mjs gives the `Web` module both names.
    fn modules(self) -> &'static [Module] {
        match self {
            Self::Quick | Self::Tested => &[Module::Web, Module::Node],
            Self::Small => &[Module::Web, Module::Room, Module::Node],
        }
    }
}

/// A WebAssembly module of the package.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Module {
    /// For browsers.
    Web,
    /// For a room's document in a browser: without the feature `clusters`.
    Room,
    /// For Node.js.
    Node,
}

impl Module {
    /// The folder of its bindings, and the names of the module and its script there.
    fn names(self) -> [&'static str; 3] {
        match self {
            Self::Web => ["web", "conflux_bg.wasm", "conflux.js"],
            Self::Room => ["room", "conflux_room.wasm", "conflux_room.js"],
            Self::Node => ["nodejs", "conflux_node_bg.wasm", "conflux.cjs"],
        }
    }
}

/// Compiles the core in the least time, on all processors.
const FAST: [&str; 2] = [
    "profile.page.package.conflux-wasm.opt-level=0",
    "profile.page.package.conflux-wasm.codegen-units=16",
];

/// Where the package is built. Its tarball is beside it.
pub(crate) fn folder() -> PathBuf {
    tools::target().join("npm").join("conflux-wasm")
}

/// Builds and packs the package. Returns its folder.
pub(crate) fn package(build: Build) -> Result<PathBuf> {
    package_as(folder(), build, &["--between-releases"])
}

/// An unoptimized package for the demo and the examples. It leaves the one in [`folder`] alone.
pub(crate) fn preview() -> Result<PathBuf> {
    let package = tools::target().join("preview").join("conflux-wasm");
    package_as(package, Build::Quick, &["--between-releases"])
}

/// The same under the number of a release.
pub(crate) fn release() -> Result<PathBuf> {
    package_as(folder(), Build::Small, &[])
}

fn package_as(package: PathBuf, build: Build, options: &[&str]) -> Result<PathBuf> {
    tools::check_node()?;
    // npm mostly waits for the network, so the core compiles meanwhile.
    let bindings = thread::scope(|scope| {
        let npm = scope.spawn(tools::ensure_node);
        let bindings = bindings(build);
        npm.join().expect("installing does not panic").and(bindings)
    })?;
    step("packing");
    files::remove(package.parent().context("it lies in a folder")?)?;
    for [folder, ..] in build.modules().iter().map(|it| it.names()) {
        files::copy(&bindings.join(folder), &package)?;
    }
    let mut pack = command("node", ["xtask/pack.mjs"]);
    pack.arg(&package).arg(env!("CARGO_PKG_VERSION")).args(options);
    run(pack)?;
    if build == Build::Small {
        let mut size = command("node", ["xtask/size.mjs"]);
        size.arg(&package);
        run(size)?;
    }
    Ok(package)
}

/// The tarball that was packed of a package's folder.
pub(crate) fn tarball(package: &Path) -> Result<PathBuf> {
    let folder = package.parent().context("it lies in a folder")?;
    let mut files = fs::read_dir(folder)?.filter_map(|file| Some(file.ok()?.path()));
    files.find(|file| file.extension().is_some_and(|end| end == "tgz")).context("a tarball")
}

/// Builds the core's modules, and the scripts that load them. Returns the folder in which each has a
/// folder.
fn bindings(build: Build) -> Result<PathBuf> {
    let all = tools::target().join("bindings").join(format!("{build:?}"));
    for &module in build.modules() {
        let [folder, wasm, script] = module.names();
        step(&format!("building the core for WebAssembly ({folder})"));
        let (compile, profile) = core(build, module)?;
        let compiled = compile_module(compile, "conflux-wasm", profile)?;
        let folder = all.join(folder);
        // The xtask decides how, so it counts as one of the sources.
        let changed = tools::modified(&compiled).max(tools::modified(&env::current_exe()?));
        if tools::modified(&folder.join(wasm)) > changed {
            continue;
        }
        files::remove(&folder)?;
        // A module names its script in its imports, and both of a page get them from the same one.
        let (name, kind) =
            if module == Module::Node { ("conflux_node", "nodejs") } else { ("conflux", "web") };
        bindgen(&compiled, name, kind, &folder)?;
        fs::rename(folder.join(format!("{name}.js")), folder.join(script))?;
        fs::rename(folder.join(format!("{name}_bg.wasm")), folder.join(wasm))?;
        if profile == "wasm" {
            // What is half done must not pass for done the next time.
            shrink(&folder.join(wasm)).inspect_err(|_| drop(files::remove(&folder)))?;
        }
    }
    Ok(all)
}

/// The `cargo rustc` for one module, and its profile.
pub(crate) fn core(build: Build, module: Module) -> Result<(Command, &'static str)> {
    let (mut compile, profile) = match build {
        Build::Quick => (cargo(["rustc", "--config", FAST[0], "--config", FAST[1]]), "page"),
        Build::Tested => (cargo(["rustc"]), "page"),
        Build::Small if module == Module::Node => (cargo(["rustc"]), "release"),
        Build::Small => (small()?, "wasm"),
    };
    compile.args(["--features", if profile == "wasm" { "js" } else { "memory-room" }]);
    compile.args((module == Module::Room).then_some("--no-default-features"));
    Ok((compile, profile))
}

/// Compiles a crate for WebAssembly with this `cargo rustc`, and meanwhile the program that writes its
/// bindings. Returns the module.
pub(crate) fn compile_module(compile: Command, name: &str, profile: &str) -> Result<PathBuf> {
    let bindgen = Process::start(tools::build_program("conflux-bindgen"))?;
    compile_wasm(compile, name, profile)?;
    bindgen.finish()?;
    let file = if name == "conflux-wasm" { "conflux".into() } else { name.replace('-', "_") };
    Ok(tools::target().join(tools::WASM).join(profile).join(file).with_extension("wasm"))
}

/// Only compiles it.
pub(crate) fn compile_wasm(mut compile: Command, name: &str, profile: &str) -> Result<()> {
    tools::ensure_target(tools::WASM)?;
    compile.args(["--package", name, "--lib", "--crate-type", "cdylib"]);
    compile.args(["--target", tools::WASM, "--profile", profile]);
    run(compile)
}

/// Writes the scripts that load a module, with the module beside them.
pub(crate) fn bindgen(module: &Path, name: &str, kind: &str, folder: &Path) -> Result<()> {
    let mut bindgen = command(tools::program("debug", "conflux-bindgen"), [module]);
    bindgen.args([name, kind]).arg(folder);
    run(bindgen)
}

/// Makes a module smaller than the compiler can. No function is put into its caller, and what is
/// computed twice stays: without these passes it has more bytes, of which gzip leaves fewer. The lowest
/// kilobyte of the memory is the end of the stack, where nothing lies: so sums may become offsets.
fn shrink(module: &Path) -> Result<()> {
    tools::ensure_node()?;
    let passes = ["--flatten", "--rereloop", "--gufa", "-Oz", "-Oz", "--strip-target-features"];
    let without = ["inlining-optimizing", "local-cse", "coalesce-locals"]
        .map(|it| format!("--skip-pass={it}"));
    let mut optimize = tools::node_tool("binaryen/bin/wasm-opt", passes);
    optimize.args(without).args(["--low-memory-unused", "--coalesce-locals-learning"]);
    optimize.arg(module).arg("-o").arg(module);
    run(optimize)
}

/// The command that compiles the core for size. A page waits for what it downloads, so this builds a
/// standard library for size, too. That takes its source and unstable flags of the compiler; without
/// them the module is larger and does the same.
fn small() -> Result<Command> {
    let mut build = cargo(["rustc"]);
    // Clippy, which compiles in CI, leaves out what is optimised before LLVM.
    build.env_remove("RUSTC_WORKSPACE_WRAPPER");
    if tools::ensure_rust_src()? && tools::accepts(&SMALL) {
        build.args(["-Zbuild-std=std,panic_abort", "-Zbuild-std-features=optimize_for_size"]);
        build.env("RUSTC_BOOTSTRAP", "1").env("RUSTFLAGS", SMALL.join(" "));
    } else {
        println!("this compiler cannot build the standard library: the module will be larger");
    }
    Ok(build)
}

/// No text for panics, which nobody would see in a browser, and none for `{:?}`, which no user sees.
/// Functions of a few instructions are put into their callers, which `opt-level = "z"` does too
/// rarely. A lower threshold makes a perform slower, and a higher one only adds bytes.
///
/// The threshold and both costs are multiplied by 20, which shrinks LLVM's fixed bonus for inlining a
/// function into its only caller. With the full bonus, each input passes through functions of 10 to
/// 18 KB that are mostly cold, and V8 optimizes all of that during each tab's first drag.
const SMALL: [&str; 7] = [
    "-Zunstable-options",
    "-Cpanic=immediate-abort",
    "-Zlocation-detail=none",
    "-Zfmt-debug=none",
    "-Cllvm-args=-inline-threshold=300",
    "-Cllvm-args=-inline-instr-cost=100",
    "-Cllvm-args=-inline-call-penalty=500",
];
