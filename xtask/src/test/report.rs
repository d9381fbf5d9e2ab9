//! The end of a test run: failures, times, what was skipped, and how to install it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::{Duration, Instant};

use crate::programs;

/// How a test file has ended.
pub(super) struct Outcome {
    pub(super) stage: &'static str,
    pub(super) path: String,
    pub(super) time: Duration,
    pub(super) has_passed: bool,
    /// In the format of Node.js's `spec` reporter, or of Rust's test harness.
    pub(super) output: String,
}

impl Outcome {
    pub(super) fn failed_build(stage: &'static str, error: &anyhow::Error) -> Self {
        let (path, output) = ("the build".into(), format!("{error:#}"));
        Self { stage, path, time: Duration::ZERO, has_passed: false, output }
    }

    /// The number in a line such as `ℹ pass 12`.
    fn node_count(&self, label: &str) -> Option<usize> {
        let prefix = format!("ℹ {label} ");
        self.output.lines().rev().find_map(|line| line.strip_prefix(&prefix)?.parse().ok())
    }

    /// A number in the line `test result: ok. 12 passed; 0 failed; …`.
    fn rust_count(&self, label: &str) -> Option<usize> {
        let (_, result) = self.output.rsplit_once("test result: ")?;
        result.split(['.', ';']).find_map(|part| part.strip_suffix(label)?.trim().parse().ok())
    }

    fn passed(&self) -> usize {
        self.node_count("pass").or(self.rust_count("passed")).unwrap_or(0)
    }

    /// At least one if the file has failed, even by crashing before its first test.
    fn failed(&self) -> usize {
        let reported = self.node_count("fail").or(self.rust_count("failed")).unwrap_or(0);
        reported.max(usize::from(!self.has_passed))
    }

    /// The reason for each skipped test or `describe` block.
    fn skips(&self) -> Vec<&str> {
        let skipped = self.output.lines().filter(|line| line.trim_start().starts_with('﹣'));
        let reasons = skipped.filter_map(|line| Some(line.rsplit_once(" # ")?.1));
        // That is the only filter that the set-up passes.
        let filtered = vec!["needs postgres"; self.rust_count("filtered out").unwrap_or(0)];
        reasons.chain(filtered).collect()
    }
}

/// What was skipped for one reason.
#[derive(Default)]
struct Skipped {
    tests: usize,
    whole_files: usize,
    paths: BTreeSet<String>,
}

#[derive(Default)]
pub(super) struct Report {
    stages: Vec<(String, Duration)>,
    outcomes: Vec<Outcome>,
    skipped: BTreeMap<String, Skipped>,
    /// Missing programs that the tests use. No skip names those that only a skipped test's subtests need.
    pub(super) not_installed: Vec<&'static str>,
}

impl Report {
    /// Runs a stage, and records its time.
    pub(super) fn time<T>(&mut self, name: &str, stage: impl FnOnce(&mut Self) -> T) -> T {
        let started = Instant::now();
        let result = stage(self);
        self.stages.push((name.into(), started.elapsed()));
        result
    }

    /// Records a file's outcome, and prints one line for it.
    pub(super) fn add(&mut self, outcome: Outcome) {
        let verdict = if outcome.has_passed { "ok" } else { "FAILED" };
        let (time, passed) = (seconds(outcome.time), outcome.passed());
        println!("{verdict:6} {time}  {} ({passed} passed)", outcome.path);
        for reason in outcome.skips() {
            self.skip(reason, &outcome.path).tests += 1;
        }
        self.outcomes.push(outcome);
    }

    pub(super) fn skip_file(&mut self, path: &str, programs: &[&str]) {
        self.skip(&format!("needs {}", programs.join(", ")), path).whole_files += 1;
    }

    fn skip(&mut self, reason: &str, path: &str) -> &mut Skipped {
        let skipped = self.skipped.entry(reason.into()).or_default();
        skipped.paths.insert(path.trim_start_matches("tests/").replace(".test.mjs", ""));
        skipped
    }

    pub(super) fn has_passed(&self) -> bool {
        self.outcomes.iter().all(|outcome| outcome.has_passed)
    }

    /// The programs for whose lack something was skipped.
    pub(super) fn missing_programs(&self) -> Vec<&'static str> {
        let lists = self.skipped.keys().filter_map(|reason| reason.strip_prefix("needs "));
        let needed: Vec<_> = lists.flat_map(|list| list.split(", ")).collect();
        programs::all()
            .filter(|name| needed.contains(name) || self.not_installed.contains(name))
            .collect()
    }

    fn write_times(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "\nStages:")?;
        for (name, time) in &self.stages {
            writeln!(f, "{}  {name}", seconds(*time))?;
        }
        let mut slowest: Vec<_> = self.outcomes.iter().collect();
        slowest.sort_by_key(|outcome| Reverse(outcome.time));
        writeln!(f, "\nSlowest files:")?;
        for Outcome { stage, path, time, .. } in slowest.into_iter().take(10) {
            writeln!(f, "{}  {stage}: {path}", seconds(*time))?;
        }
        Ok(())
    }

    fn write_skips(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.skipped.is_empty() {
            writeln!(f, "\nSkipped:")?;
        }
        for (reason, Skipped { tests, whole_files, paths }) in &self.skipped {
            let counts = [counted(*tests, "test"), counted(*whole_files, "whole file")];
            let counts: Vec<_> = counts.into_iter().flatten().collect();
            let paths: Vec<_> = paths.iter().map(String::as_str).collect();
            writeln!(f, "  {reason}: {} ({})", counts.join(" and "), paths.join(", "))?;
        }
        match self.missing_programs().as_slice() {
            [] => Ok(()),
            missing => writeln!(f, "{}", programs::advice(missing)),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let failures = || self.outcomes.iter().filter(|outcome| !outcome.has_passed);
        for Outcome { stage, path, output, .. } in failures() {
            writeln!(f, "\n── {stage}: {path}\n{output}")?;
        }
        self.write_times(f)?;
        self.write_skips(f)?;
        writeln!(f)?;
        for Outcome { stage, path, .. } in failures() {
            writeln!(f, "FAILED {stage}: {path}")?;
        }
        let passed: usize = self.outcomes.iter().map(Outcome::passed).sum();
        let failed: usize = self.outcomes.iter().map(Outcome::failed).sum();
        let skipped: usize = self.skipped.values().map(|it| it.tests + it.whole_files).sum();
        writeln!(f, "{passed} passed, {failed} failed, {skipped} skipped")
    }
}

fn seconds(time: Duration) -> String {
    format!("{:7.1} s", time.as_secs_f64())
}

fn counted(count: usize, noun: &str) -> Option<String> {
    (count > 0).then(|| format!("{count} {noun}{}", if count == 1 { "" } else { "s" }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::{self, command};

    fn outcome(has_passed: bool, output: &str) -> Outcome {
        let (path, output) = ("tests/node/a.test.mjs".into(), output.into());
        Outcome { stage: "gate", path, time: Duration::ZERO, has_passed, output }
    }

    #[test]
    fn the_results_and_skips_of_the_installed_node_are_counted() {
        let script = "
            const { describe, it } = require('node:test')
            import('./tests/needs.mjs').then(({ needs }) => {
              it('passes', { skip: needs('curl') }, () => {})
              it('fails', () => { throw new Error() })
              it('is skipped', { skip: needs('curl', 'redis') }, () => {})
              describe('is skipped too', { skip: needs('redis') }, () => {})
            })";
        let mut node = command("node", ["--test-reporter=spec", "--eval", script]);
        node.current_dir(tools::root()).env("CONFLUX_MISSING", "redis,nginx");
        let output = node.output().expect("Node.js");
        let mut report = Report::default();
        report.add(outcome(output.status.success(), &String::from_utf8_lossy(&output.stdout)));
        report.skip_file("tests/browser/b.test.mjs", &["chromium"]);
        let text = report.to_string();
        assert!(text.contains("needs redis: 2 tests (node/a)"), "{text}");
        assert!(text.contains("needs chromium: 1 whole file (browser/b)"), "{text}");
        assert!(text.ends_with("\n1 passed, 1 failed, 3 skipped\n"), "{text}");
        assert_eq!(report.missing_programs(), ["chromium", "redis"]);
    }

    #[test]
    fn rust_results_are_counted_and_a_crash_is_a_failure() {
        let mut report = Report::default();
        let line =
            "test result: ok. 12 passed; 0 failed; 1 ignored; 3 filtered out; finished in 0.1s";
        report.add(outcome(true, line));
        assert!(report.has_passed());
        report.add(outcome(false, "Segmentation fault"));
        assert!(!report.has_passed());
        assert!(report.to_string().ends_with("\n12 passed, 1 failed, 3 skipped\n"));
    }
}
