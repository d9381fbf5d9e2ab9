//! Which lines of the core no native test reaches.

use std::path::PathBuf;

use anyhow::{Context as _, Result};

use crate::tools::{self, cargo, command, output, run, step};

/// Prints the lines of the pure modules that no native test reaches, and a summary.
pub(crate) fn coverage() -> Result<()> {
    let rustup = command("rustup", ["component", "add", "llvm-tools"]);
    run(rustup).context("coverage needs LLVM's tools, which rustup adds")?;
    let lib = tools::rustlib()?;
    let tool = |name: &str| -> Result<PathBuf> {
        let hosts = std::fs::read_dir(&lib)?.filter_map(|host| Some(host.ok()?.path()));
        let tools = hosts.map(|host| host.join("bin").join(name));
        let mut found = tools.filter(|path| path.is_file());
        found.next().with_context(|| format!("{name} is not in {}", lib.display()))
    };
    let target = tools::target().join("coverage");
    let profiles = target.join("profiles");
    if profiles.exists() {
        std::fs::remove_dir_all(&profiles)?;
    }
    step("tests that count");
    let mut tests =
        cargo(["test", "-p", "conflux-wasm", "-p", "conflux-tests", "-p", "conflux-sim"]);
    tests.env("CARGO_TARGET_DIR", &target).env("RUSTFLAGS", "-C instrument-coverage");
    // Without optimization no code is inlined. Inlined code would be counted at the call instead of
    // at its own lines.
    tests.env("CARGO_PROFILE_DEV_OPT_LEVEL", "0");
    tests.env("LLVM_PROFILE_FILE", profiles.join("%p-%m.profraw"));
    let log = target.join("tests.txt");
    std::fs::create_dir_all(&target)?;
    tests.stderr(std::fs::File::create(&log)?);
    run(tests)?;
    let text = std::fs::read_to_string(&log)?;
    let binary = |line: &str| Some(line.rsplit_once('(')?.1.trim_end_matches(')').to_string());
    let lines = text.lines().filter(|line| line.trim_start().starts_with("Running"));
    let binaries: Vec<String> = lines.filter_map(binary).collect();
    let data = target.join("merged.profdata");
    let mut merge = command(tool("llvm-profdata")?, ["merge", "--sparse"]);
    merge.arg(&profiles).arg("-o").arg(&data);
    run(merge)?;
    let modules = [
        "src/raft",
        "src/store",
        "src/node",
        "src/formation",
        "src/elastic",
        "src/host",
        "src/storage",
        "src/wire",
        "src/sorted.rs",
    ];
    let cov = |what: &str| -> Result<std::process::Command> {
        let mut cov = command(tool("llvm-cov")?, [what]);
        cov.arg(format!("--instr-profile={}", data.display())).arg(&binaries[0]);
        for binary in &binaries[1..] {
            cov.args(["--object", binary]);
        }
        cov.args(modules.map(|module| tools::root().join(module)));
        Ok(cov)
    };
    step("lines that no test reaches");
    let mut show = cov("show")?;
    show.arg("--show-instantiations=false");
    let shown = output(show)?;
    let mut file = "";
    for line in shown.lines() {
        let mut cells = line.splitn(3, '|');
        match (cells.next(), cells.next(), cells.next()) {
            (Some(path), None, None) if path.ends_with(":") => file = path,
            (Some(number), Some(count), Some(code)) if count.trim() == "0" => {
                println!("{file}{}: {code}", number.trim());
            }
            _ => {}
        }
    }
    let mut report = cov("report")?;
    report.args(["--show-region-summary=false", "--show-branch-summary=false"]);
    run(report)
}
