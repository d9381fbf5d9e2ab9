//! Programs that this one starts, and that must not outlive it: Ctrl-C, SIGTERM and a closed terminal
//! end them, too, with all that they have started.

use std::process::{Child, Command};

use anyhow::{Context as _, Result, ensure};

/// A program that runs. It is ended when this value is dropped.
pub(crate) struct Process {
    child: Child,
    name: String,
}

impl Process {
    /// Starts a program.
    pub(crate) fn start(mut command: Command) -> Result<Self> {
        let name = describe(&command);
        let child = groups::start(&mut command);
        let child = child.with_context(|| format!("`{name}` cannot be started"))?;
        Ok(Self { child, name })
    }

    /// The running program itself, for its output.
    pub(crate) fn child(&mut self) -> &mut Child {
        &mut self.child
    }

    /// Waits until the program has ended by itself. Fails if the program has failed.
    pub(crate) fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        ensure!(status.success(), "`{}` failed ({status})", self.name);
        Ok(())
    }
}

/// A command as one would type it.
pub(crate) fn describe(command: &Command) -> String {
    let words = [command.get_program()].into_iter().chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

impl Drop for Process {
    fn drop(&mut self) {
        groups::end(&mut self.child);
    }
}

/// On Unix each program leads a process group, because a signal that reaches this program alone does
/// not reach the programs that those have started in turn, such as the compilers behind Cargo.
#[cfg(unix)]
mod groups {
    use std::io;
    use std::os::unix::process::CommandExt as _;
    use std::process::{Child, Command, Stdio};
    use std::sync::{Mutex, MutexGuard, Once, PoisonError};

    use nix::sys::signal::{Signal, killpg};
    use nix::unistd::Pid;

    /// The groups that run.
    static RUNNING: Mutex<Vec<u32>> = Mutex::new(Vec::new());
    static HANDLER: Once = Once::new();

    fn running() -> MutexGuard<'static, Vec<u32>> {
        RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn start(command: &mut Command) -> io::Result<Child> {
        HANDLER.call_once(|| {
            let end_all = || {
                // Nothing is started from here on, because this lock is kept until the end.
                let running = running();
                running.iter().for_each(|group| terminate(*group));
                // As a shell reports a program that Ctrl-C has ended.
                std::process::exit(130);
            };
            // Without a handler, the programs of a killed task go on until they are done.
            let _ = ctrlc::set_handler(end_all);
        });
        let mut running = running();
        // The terminal stops a group in the background that reads from it.
        let child = command.process_group(0).stdin(Stdio::null()).spawn()?;
        running.push(child.id());
        Ok(child)
    }

    pub(super) fn end(child: &mut Child) {
        // A group outlives its leader if that has left something behind.
        terminate(child.id());
        running().retain(|group| *group != child.id());
        // It fails if nobody has to be waited for any more.
        let _ = child.wait();
    }

    fn terminate(group: u32) {
        if let Ok(group) = i32::try_from(group) {
            // It fails if nobody of the group is left.
            let _ = killpg(Pid::from_raw(group), Signal::SIGTERM);
        }
    }
}

/// On Windows Ctrl-C reaches every program of a console by itself.
#[cfg(not(unix))]
mod groups {
    use std::io;
    use std::process::{Child, Command};

    pub(super) fn start(command: &mut Command) -> io::Result<Child> {
        command.spawn()
    }

    pub(super) fn end(child: &mut Child) {
        // Both fail if it has ended, and then there is nothing to do.
        let _ = child.kill();
        let _ = child.wait();
    }
}
