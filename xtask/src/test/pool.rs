//! Runs several test files at once. Each writes its output to a file in `target/test-logs`.

use std::fs::{self, File};
use std::io::Read as _;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;

use super::catalog::Test;
use super::report::{Outcome, Report};
use super::setup::Setup;
use super::stages::Stage;
use crate::process::Process;
use crate::tools::{self, step};

/// A file that takes longer hangs. Those of `seeds` keep the processor busy, and share it.
fn time_limit(stage: &str) -> Duration {
    Duration::from_mins(if stage == "seeds" { 60 } else { 20 })
}

/// Runs a stage's tests. With `is_verbose`, prints their output as it arrives.
pub(super) fn run(
    stage: &Stage,
    setup: &Setup,
    is_verbose: bool,
    report: &mut Report,
) -> Result<()> {
    // Most files spend much of their time waiting for timers, but a browser keeps a core busy.
    let cores = thread::available_parallelism()?.get();
    let slots = 2 * cores;
    step(&format!("{}: {} to run, up to {slots} at once", stage.name, stage.tests.len()));
    let (mut alone, mut waiting): (Vec<_>, Vec<_>) =
        stage.tests.iter().partition(|test| test.throttles_cpu());
    let mut running: Vec<Job> = Vec::new();
    loop {
        while running.len() < slots {
            let wants_browser = running.iter().filter(|job| job.uses_browser).count() < cores;
            let next = waiting.iter().position(|test| wants_browser && test.uses_browser());
            let next = next.or_else(|| waiting.iter().position(|test| !test.uses_browser()));
            let Some(test) = next.map(|index| waiting.remove(index)) else { break };
            match setup.lacks(test).as_slice() {
                [] => running.push(Job::start(stage, test, setup)?),
                programs => report.skip_file(&test.path, programs),
            }
        }
        if running.is_empty() {
            let Some(test) = alone.pop() else { return Ok(()) };
            waiting.push(test);
            continue;
        }
        thread::sleep(Duration::from_millis(25));
        for mut job in std::mem::take(&mut running) {
            match job.poll(is_verbose)? {
                Some(outcome) => report.add(outcome),
                None => running.push(job),
            }
        }
    }
}

struct Job {
    stage: &'static str,
    path: String,
    uses_browser: bool,
    process: Process,
    started: Instant,
    log: File,
    output: Vec<u8>,
}

impl Job {
    fn start(stage: &Stage, test: &Test, setup: &Setup) -> Result<Self> {
        let folder = tools::target().join("test-logs").join(stage.name);
        fs::create_dir_all(&folder)?;
        let path = folder.join(test.path.replace('/', "-") + ".txt");
        let log = File::create(&path)?;
        let mut command = setup.command(test);
        command.stdout(log.try_clone()?).stderr(log);
        Ok(Self {
            stage: stage.name,
            path: test.path.clone(),
            uses_browser: test.uses_browser(),
            process: Process::start(command)?,
            started: Instant::now(),
            log: File::open(path)?,
            output: Vec::new(),
        })
    }

    /// Reads the new output. Returns the outcome once the file has finished or run out of time.
    fn poll(&mut self, is_verbose: bool) -> Result<Option<Outcome>> {
        let (status, time) = (self.process.child().try_wait()?, self.started.elapsed());
        let known = self.output.len();
        self.log.read_to_end(&mut self.output)?;
        if is_verbose {
            print!("{}", String::from_utf8_lossy(&self.output[known..]));
        }
        if status.is_none() && time < time_limit(self.stage) {
            return Ok(None);
        }
        let mut output = String::from_utf8_lossy(&self.output).into_owned();
        if status.is_none() {
            output.push_str(&format!("\nstopped after {} s\n", time.as_secs()));
        }
        // Some versions of Node.js exit with 0 when the body of a `describe` throws.
        let has_passed =
            status.is_some_and(|it| it.success()) && !output.contains("✖ failing tests:");
        Ok(Some(Outcome { stage: self.stage, path: self.path.clone(), time, has_passed, output }))
    }
}
