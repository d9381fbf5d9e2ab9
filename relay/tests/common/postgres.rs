//! PostgreSQL servers for tests, each with a folder of its own.

use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::thread::{self, JoinHandle, sleep};
use std::time::{Duration, Instant};
use std::{fs, io};

use postgres::{Client, NoTls};
use tempfile::TempDir;

use super::port::free_port;

/// A server. It ends when this is dropped.
pub struct Postgres {
    folder: TempDir,
    port: u16,
    process: Mutex<Option<Child>>,
    /// Reads the server's log, which ends when the last of its processes has exited.
    log: Mutex<Option<JoinHandle<String>>>,
    databases: AtomicUsize,
}

/// The folder with the programs: `$POSTGRES_BIN`, or that of the newest release that Debian has
/// installed.
fn programs() -> PathBuf {
    if let Some(folder) = std::env::var_os("POSTGRES_BIN") {
        return folder.into();
    }
    let releases = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let newest = releases.map(|release| release.path().join("bin")).max();
    newest.expect(
        "install PostgreSQL, as `cargo xtask test` does, or name its programs in $POSTGRES_BIN",
    )
}

/// A command of the server, which refuses to run as root.
fn command(name: &str) -> Command {
    let program = programs().join(name);
    #[cfg(target_os = "linux")]
    if fs::metadata("/proc/self").is_ok_and(|own| std::os::unix::fs::MetadataExt::uid(&own) == 0) {
        let mut command = Command::new("setpriv");
        command.args(["--reuid=postgres", "--regid=postgres", "--clear-groups"]).arg(program);
        return command;
    }
    Command::new(program)
}

impl Postgres {
    /// A server without data, which does not run.
    fn empty() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        if command("postgres").get_program() == "setpriv" {
            let given = Command::new("chown").arg("postgres").arg(folder.path()).status();
            assert!(given.expect("chown").success());
        }
        Self {
            folder,
            port: free_port(),
            process: Mutex::default(),
            log: Mutex::default(),
            databases: AtomicUsize::new(0),
        }
    }

    fn data(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    pub fn start() -> Self {
        let server = Self::empty();
        let mut create = command("initdb");
        create.args(["--auth=trust", "--username=conflux", "--encoding=UTF8", "--no-sync", "-D"]);
        let output = create.arg(server.data()).output().expect("initdb");
        assert!(output.status.success(), "{output:?}");
        server.restart();
        server
    }

    /// The server that all tests share which run at the same time.
    pub fn shared() -> Arc<Self> {
        static SHARED: Mutex<Weak<Postgres>> = Mutex::new(Weak::new());
        let mut shared = SHARED.lock().expect("no panic in here");
        let server = shared.upgrade().unwrap_or_else(|| Arc::new(Self::start()));
        *shared = Arc::downgrade(&server);
        server
    }

    /// Starts a second server, which has everything that this one has acknowledged from now on.
    pub fn standby(&self) -> Self {
        let standby = Self::empty();
        let mut copy = command("pg_basebackup");
        let address = self.address("postgres");
        copy.args([
            "--write-recovery-conf",
            "--checkpoint=fast",
            "--no-sync",
            "--dbname",
            &address,
        ]);
        let output = copy.arg("-D").arg(standby.data()).output().expect("pg_basebackup");
        assert!(output.status.success(), "{output:?}");
        standby.restart();
        self.wait_for_standbys("*");
        standby
    }

    /// From now on a transaction waits for these standbys.
    pub fn wait_for_standbys(&self, names: &str) {
        let set = format!("ALTER SYSTEM SET synchronous_standby_names = '{names}'");
        for statement in [&set, "SELECT pg_reload_conf()"] {
            self.execute(statement).expect("a setting");
        }
        // The server has read its settings once a new connection has them, and has told the others to do so. That
        // transactions wait is for the checkpointer to say, which reads them before each checkpoint.
        let is_set = format!(
            "DO 'BEGIN ASSERT current_setting(''synchronous_standby_names'') = ''{names}''; END'"
        );
        while self.execute(&is_set).is_err() {
            sleep(Duration::from_millis(1));
        }
        self.execute("CHECKPOINT").expect("a checkpoint");
    }

    /// This standby takes over.
    pub fn promote(&self) {
        let output = command("pg_ctl").arg("promote").arg("-D").arg(self.data()).output();
        assert!(output.as_ref().is_ok_and(|output| output.status.success()), "{output:?}");
    }

    /// The address of a database that is at this server and at another one.
    pub fn address_with(&self, other: &Self, database: &str) -> String {
        let (one, two) = (self.port, other.port);
        let hosts = format!("127.0.0.1:{one},127.0.0.1:{two}");
        format!("postgres://conflux@{hosts}/{database}?target_session_attrs=read-write")
    }

    /// The number of its process.
    pub fn id(&self) -> u32 {
        self.process.lock().expect("no panic in here").as_ref().map_or(0, Child::id)
    }

    /// Kills the server as a crash does.
    pub fn kill(&self) {
        if let Some(mut process) = self.process.lock().expect("no panic in here").take() {
            // Its children exit when they notice.
            let _ = process.kill();
            let _ = process.wait();
        }
    }

    /// Waits until all processes of a killed server have exited, and returns their log.
    fn wait_for_exit(&self) -> String {
        let log = self.log.lock().expect("no panic in here").take();
        log.map(|log| log.join().expect("no panic in there")).unwrap_or_default()
    }

    /// Starts the server, after [`Postgres::kill`].
    pub fn restart(&self) {
        // A server refuses to start while a child of the previous one uses the shared memory.
        self.wait_for_exit();
        let mut start = command("postgres");
        start.arg("-D").arg(self.data()).arg("-k").arg(self.folder.path());
        start.arg("-p").arg(self.port.to_string());
        for setting in ["listen_addresses=127.0.0.1", "max_connections=200"] {
            start.args(["-c", setting]);
        }
        start.stdout(Stdio::null()).stderr(Stdio::piped());
        let mut process = start.spawn().expect("postgres");
        let stderr = process.stderr.take().expect("its log");
        let log =
            thread::spawn(|| io::read_to_string(stderr).unwrap_or_else(|why| why.to_string()));
        *self.log.lock().expect("no panic in here") = Some(log);
        *self.process.lock().expect("no panic in here") = Some(process);
        let started = Instant::now();
        while self.execute("SELECT 1").is_err() {
            if started.elapsed() > Duration::from_secs(30) {
                self.kill();
                panic!("the database does not start:\n{}", self.wait_for_exit());
            }
            sleep(Duration::from_millis(20));
        }
    }

    fn address(&self, database: &str) -> String {
        format!("postgres://conflux@127.0.0.1:{}/{database}", self.port)
    }

    /// The address of a new database.
    pub fn database(&self) -> String {
        let name = format!("test{}", self.databases.fetch_add(1, Ordering::Relaxed));
        self.execute(&format!("CREATE DATABASE {name}")).expect("a database");
        self.address(&name)
    }

    /// Executes a statement, in a thread of its own: the client cannot be called from async code.
    pub fn execute(&self, statement: &str) -> Result<(), postgres::Error> {
        let address = self.address("postgres");
        let execute = || Client::connect(&address, NoTls)?.batch_execute(statement);
        thread::scope(|scope| scope.spawn(execute).join()).expect("no panic in there")
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        self.kill();
    }
}
