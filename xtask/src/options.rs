//! What can be typed behind `cargo xtask`.

use std::path::PathBuf;

use bpaf::{OptionParser, Parser, any, construct, long, positional, pure};

/// What to do.
pub(crate) enum Command {
    Build { quick: bool, relay: bool },
    Demo(Demo),
    Lab,
    Site,
    Example { name: String },
    Test(Test),
    Format,
    Lint,
    Reference,
    Notices,
    Release { relay: bool },
    Sim { options: Vec<String> },
    Model { large: bool },
    Mutants { only: Option<String>, js: bool },
    Coverage,
    Bench(Bench),
    Ci,
}

/// How to serve the demo.
pub(crate) struct Demo {
    pub(crate) port: u16,
    pub(crate) no_open: bool,
    pub(crate) lan: bool,
}

/// What to measure.
pub(crate) struct Bench {
    pub(crate) quick: bool,
    pub(crate) write: bool,
    pub(crate) package: Option<PathBuf>,
    pub(crate) against: Vec<String>,
    pub(crate) contests: Vec<String>,
}

/// What to test.
pub(crate) struct Test {
    pub(crate) full: bool,
    pub(crate) strict: bool,
    /// Parts of the paths of test files, or with `full` the names of stages.
    pub(crate) names: Vec<String>,
}

/// The stages of the full tests.
pub(crate) const STAGES: [&str; 9] = [
    "optimized",
    "previous-release",
    "bundlers",
    "site",
    "operators",
    "seeds",
    "chromium",
    "firefox",
    "webkit",
];

/// Reads the command line. Ends the program if it asks for help, or for what does not exist.
pub(crate) fn read() -> Command {
    parser().run()
}

fn parser() -> OptionParser<Command> {
    let build =
        command("build", "Build the npm package into target/npm, as a folder and a tarball", {
            let quick = long("quick").help("Neither small nor fast, but soon: for trying a change");
            let quick = quick.switch();
            let relay = long("relay").help("Also the relay for this platform").switch();
            construct!(Command::Build { quick, relay })
        });
    let demo = command("demo", "Serve the demo, and open it in a browser", {
        let port = long("port").help("The port to listen on").argument("PORT");
        let port = port.fallback(8080).display_fallback();
        let no_open = long("no-open").help("Only print the address").switch();
        let lan = long("lan");
        let lan = lan.help("Let other devices in this network in, such as phones").switch();
        construct!(Demo { port, no_open, lan }).map(Command::Demo)
    });
    let lab =
        command("lab", "Build only the lab into target/lab-page", pure(()).map(|()| Command::Lab));
    let site = "Build the website into target/site: demo, lab, playground and docs";
    let site = command("site", site, pure(()).map(|()| Command::Site));
    let example = command("example", "Build the package, and start an example of www/examples", {
        let name = positional("NAME").help("The name of its folder");
        construct!(Command::Example { name })
    });
    let test = command("test", "Run the tests: native, Node.js, and real tabs", test());
    let format = command("format", "Run rustfmt and Prettier", pure(()).map(|()| Command::Format));
    let lint = "Check the formatting, and run Clippy, ESLint and tsc";
    let lint = command("lint", lint, pure(()).map(|()| Command::Lint));
    let reference = "Write the API reference, docs/api, from the types' doc comments";
    let reference = command("reference", reference, pure(()).map(|()| Command::Reference));
    let notices = "Write the license notices of the crates in the WebAssembly module and the relay";
    let notices = command("notices", notices, pure(()).map(|()| Command::Notices));
    let release = command("release", "Make all that is published, in target/release-files", {
        let relay = long("relay").help("Only the relay for this platform").switch();
        construct!(Command::Release { relay })
    });
    let sim = "Run the core under faults that a seed decides: `sim --help` has the options";
    let sim = command("sim", sim, {
        let options = any("OPTION", Some).many();
        construct!(Command::Sim { options })
    });
    let model = command("model", "Visit every state of small clusters", {
        let large = long("large").help("Also those that take minutes").switch();
        construct!(Command::Model { large })
    });
    let mutants = "Change the core in a thousand ways, one at a time: does a test notice?";
    let mutants = command("mutants", mutants, {
        let only = long("only").help("Only files whose path contains one of these, with commas");
        let only = only.argument("PART").optional();
        let js = long("js").help("The package's JavaScript instead").switch();
        construct!(Command::Mutants { only, js })
    });
    let coverage = "Print the lines of the core that no native test reaches";
    let coverage = command("coverage", coverage, pure(()).map(|()| Command::Coverage));
    let bench = command("bench", "Measure Conflux beside its references and competitors", {
        let quick = long("quick").help("Fewer and shorter rounds: does a change help?").switch();
        let write = long("write").help("Also regenerate the results and chart in docs/").switch();
        let package = long("package").help("Measure this package instead of building one");
        let package = package.argument("FOLDER").optional();
        let against =
            "Also run `apps` and `large` on this commit; a whole run uses the last release";
        let against = long("against").help(against).argument("COMMIT").many();
        let contests = positional("NAME").help("The contests to run; by default all").many();
        construct!(Bench { quick, write, package, against, contests }).map(Command::Bench)
    });
    let ci = "Run the linters and the tests: what must pass before a change lands";
    let ci = command("ci", ci, pure(()).map(|()| Command::Ci));
    construct!([
        demo, build, test, format, lint, ci, example, lab, site, release, reference, notices, sim,
        model, mutants, coverage, bench
    ])
    .to_options()
    .descr("Builds, tests, measures and serves Conflux")
}

fn test() -> impl Parser<Command> {
    let stages = format!("The full run, or its stages by NAME: {}", STAGES.join(", "));
    let full = long("full").help(stages.as_str()).switch();
    let strict = long("strict").help("Fail if a program is missing, instead of skipping its tests");
    let strict = strict.switch();
    let names = positional("NAME").help("Only the test files with this in their path").many();
    construct!(Test { full, strict, names }).map(Command::Test)
}

fn command(
    name: &'static str,
    about: &'static str,
    options: impl Parser<Command> + 'static,
) -> impl Parser<Command> {
    options.to_options().descr(about).command(name).help(about)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Command, String> {
        let words: Vec<&str> = line.split_whitespace().collect();
        parser().run_inner(&*words).map_err(|failure| failure.unwrap_stderr())
    }

    #[test]
    fn options_may_have_their_value_behind_a_space_or_an_equals_sign() {
        for line in ["demo --port 81 --lan", "demo --port=81 --lan"] {
            let Ok(Command::Demo(demo)) = read(line) else { panic!("{line}") };
            assert!((demo.port, demo.lan, demo.no_open) == (81, true, false));
        }
        assert!(matches!(read("demo"), Ok(Command::Demo(Demo { port: 8080, .. }))));
    }

    #[test]
    fn the_simulator_gets_all_its_options_as_they_are() {
        let line = "--tabs --seed 7 --trace --help -x";
        let Ok(Command::Sim { options }) = read(&format!("sim {line}")) else { panic!() };
        assert_eq!(options.join(" "), line);
    }

    #[test]
    fn what_does_not_exist_is_refused_and_named() {
        for (line, named) in [("demos", "demos"), ("test --engines all", "--engines")] {
            let Err(error) = read(line) else { panic!("{line}") };
            assert!(error.contains(named), "{error}");
        }
    }
}
