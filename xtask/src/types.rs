//! The package's types: whether they are right, and the API reference, which is made of them.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};

use crate::files;
use crate::tools::{self, command, npm_tool, run, step};

/// Checks the package's types with programs that must compile and lines that must not, and checks
/// that the API reference is up to date.
pub(crate) fn check(package: &Path) -> Result<()> {
    let around = tools::target().join("types");
    files::remove(&around)?;
    let folder = around.join("project");
    files::copy(&tools::root().join("tests/types"), &folder)?;
    files::copy(package, &folder.join("node_modules/conflux-wasm"))?;
    examples(&folder.join("examples"))?;
    // The types of the bindings refer to other packages, which are looked up here, too.
    files::link(&tools::root().join("node_modules"), &around.join("node_modules"))?;
    let tsc = tools::root().join("node_modules/typescript-7/bin/tsc");
    for project in ["tsconfig.json", "tsconfig.stores.json"] {
        let mut tsc = command("node", [&tsc]);
        tsc.arg("--project").arg(folder.join(project));
        run(tsc)?;
    }
    // The three files of docs/typescript.md, in each version that the page names.
    let compile = |version: &str| {
        let mut tsc =
            command("node", [tools::root().join("node_modules").join(version).join("bin/tsc")]);
        tsc.arg("--project").arg(folder.join("tsconfig.versions.json"));
        tsc
    };
    tools::run_together(
        ["typescript-5.0", "typescript", "typescript-6", "typescript-7"].map(compile),
    )?;
    step("the API reference");
    let written = reference_into(&tools::target().join("reference"))?;
    let same = written == pages(&tools::root().join(REFERENCE))?;
    ensure!(same, "{REFERENCE} is out of date: run `cargo xtask reference`");
    Ok(())
}

/// Writes each example of the Markdown pages that imports the package into a TypeScript file, on the
/// same lines as in the page, so that an error of `tsc` shows where to look.
fn examples(folder: &Path) -> Result<()> {
    let root = tools::root();
    let docs = std::fs::read_dir(root.join("docs"))?.filter_map(|entry| Some(entry.ok()?.path()));
    let docs = docs.filter(|path| path.extension().is_some_and(|end| end == "md"));
    for page in docs.chain([root.join("README.md"), root.join("www/package/README.md")]) {
        let text = std::fs::read_to_string(&page)?;
        let name = page.strip_prefix(&root)?.display().to_string().replace(['/', '\\'], "-");
        let mut line = 1;
        for part in text.split("```") {
            let code = part.strip_prefix("js\n").or(part.strip_prefix("ts\n"));
            if let Some(code) = code.filter(|code| code.contains("from 'conflux-wasm")) {
                let above = "\n".repeat(line);
                // Examples that import each other begin with their file's name.
                let own = code.strip_prefix("// ").and_then(|code| code.lines().next());
                let own = own.filter(|own| own.ends_with(".ts")).map(String::from);
                let file = own.unwrap_or_else(|| format!("{name}-{line}.ts"));
                std::fs::write(folder.join(file), above + code)?;
            }
            line += part.matches('\n').count();
        }
    }
    Ok(())
}

/// The folder of the API reference, which is generated from the doc comments of the types.
const REFERENCE: &str = "docs/api";

/// Writes the API reference.
pub(crate) fn reference() -> Result<()> {
    tools::ensure_node()?;
    reference_into(&tools::root().join(REFERENCE)).map(|_| ())
}

fn reference_into(folder: &Path) -> Result<Vec<(PathBuf, String)>> {
    files::remove(folder)?;
    let mut typedoc = command(&npm_tool("typedoc"), ["--options", "xtask/typedoc.json", "--out"]);
    typedoc.arg(folder);
    run(typedoc)?;
    pages(folder)
}

/// The names and contents of a folder's files.
fn pages(folder: &Path) -> Result<Vec<(PathBuf, String)>> {
    let mut pages = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().context("a file name")?.into();
        pages.push((name, std::fs::read_to_string(path)?));
    }
    pages.sort();
    Ok(pages)
}
