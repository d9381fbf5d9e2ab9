//! Serves the demo. Its page comes first, as soon as the core is built. The relay and the lab take
//! minutes the first time, and are built while somebody plays.

use std::env::{self, consts::OS};
use std::io::{BufRead as _, BufReader, stdin};
use std::net::{IpAddr, Ipv4Addr, UdpSocket};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};

use crate::options::Demo;
use crate::process::Process;
use crate::site::{self, Parts, State};
use crate::tools::{self, command, run, step};
use crate::{build, files, lab};

/// How long to wait for a relay that was built before: Cargo only looks whether it is up to date.
const PATIENCE: Duration = Duration::from_secs(3);

/// `$CONFLUX_RELAY`, for whoever has built one already, or the one that is built here.
fn relay() -> PathBuf {
    if let Some(path) = env::var_os("CONFLUX_RELAY") {
        return path.into();
    }
    tools::program("debug", "conflux-relay")
}

/// Serves the demo until it is interrupted.
pub(crate) fn demo(options: &Demo) -> Result<()> {
    tools::check_node()?;
    let host = if options.lan { address()? } else { Ipv4Addr::LOCALHOST.into() };
    let site = site::folder();
    site::build(&site, &build::preview()?, None)?;
    let (events, happens) = mpsc::channel();
    build_the_rest(site.clone(), events.clone());
    thread::spawn(move || {
        stdin().lines().map_while(Result::ok).try_for_each(|_| events.send(Event::Enter))
    });
    let mut demo =
        Running { options, host, site, parts: Parts::default(), server: None, seen: false };
    demo.parts.write(&demo.site)?;
    // Until the relay is built, a file server is enough, but not for other devices, which have rooms.
    if !relay().exists() && !options.lan {
        demo.serve(demo.files())?;
    }
    loop {
        match happens.recv_timeout(PATIENCE) {
            Ok(Event::Rooms(built)) => demo.rooms(built)?,
            Ok(Event::Lab(built)) => demo.lab(built)?,
            Ok(Event::Enter) => demo.enter()?,
            Err(_) if !demo.seen && !options.lan => demo.serve(demo.files())?,
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => thread::sleep(PATIENCE),
        }
        if let Some(server) = &mut demo.server
            && let Some(status) = server.child().try_wait()?
        {
            bail!("the server has ended ({status})");
        }
    }
}

enum Event {
    /// All that rooms need is built, or cannot be built.
    Rooms(Result<()>),
    /// The lab is built, or cannot be built.
    Lab(Result<()>),
    /// Somebody has pressed Enter in the terminal.
    Enter,
}

/// Builds what the page can do without for a while.
fn build_the_rest(site: PathBuf, events: Sender<Event>) {
    thread::spawn(move || {
        let rooms = match env::var_os("CONFLUX_RELAY") {
            Some(_) => Ok(()),
            None => run(tools::build_program("conflux-relay")),
        };
        // Nobody listens any more if the demo has ended.
        let _ = events.send(Event::Rooms(rooms));
        let lab = lab::build().and_then(|lab| files::copy(&lab, &site.join("lab")));
        let _ = events.send(Event::Lab(lab));
    });
}

struct Running<'a> {
    options: &'a Demo,
    host: IpAddr,
    site: PathBuf,
    parts: Parts,
    /// The file server, and later the relay; `None` while somebody has killed the relay.
    server: Option<Process>,
    /// Whether the page could be seen already.
    seen: bool,
}

impl Running<'_> {
    fn url(&self) -> String {
        let name = if self.options.lan { self.host.to_string() } else { "localhost".into() };
        format!("http://{name}:{}/", self.options.port)
    }

    fn files(&self) -> Command {
        let address = [self.host.to_string(), self.options.port.to_string()];
        let mut files = command("node", ["xtask/serve.mjs"]);
        files.args(address).arg(&self.site);
        files
    }

    fn relay(&self) -> Command {
        let mut relay = command(relay(), ["--host", &self.host.to_string()]);
        relay.args(self.options.lan.then_some("--open"));
        relay.args(["--port", &self.options.port.to_string(), "--static-dir"]).arg(&self.site);
        relay
            .args(["--history", "30", "--files", "1000000000", "--data"])
            .arg(tools::target().join("demo-data"));
        relay
    }

    /// Starts a server in the place of the one that runs. The first time, shows the page.
    fn serve(&mut self, mut server: Command) -> Result<()> {
        // It ends here, so that its port is free.
        self.server = None;
        let mut server = Process::start({
            server.stdout(Stdio::piped());
            server
        })?;
        // It prints its address once it listens. If it cannot listen, it says why and ends.
        let output = server.child().stdout.take().context("its output")?;
        let listens = BufReader::new(output).read_line(&mut String::new())? > 0;
        ensure!(listens, "the demo cannot be served");
        self.server = Some(server);
        if !self.seen {
            self.seen = true;
            self.welcome();
        }
        Ok(())
    }

    fn welcome(&self) {
        let url = self.url();
        step(&format!("the demo is at {url}"));
        println!("Open it in two tabs: they share one state.");
        if self.parts.rooms == State::Building {
            println!(
                "Rooms and the lab are being built meanwhile, which takes minutes the first time."
            );
        }
        if !self.options.no_open {
            let opener = match OS {
                "macos" => "open",
                "windows" => "explorer",
                _ => "xdg-open",
            };
            // On a machine without a desktop this fails, and the address is printed in any case.
            let _ = command(opener, [url]).stderr(Stdio::null()).spawn();
        }
    }

    fn rooms(&mut self, built: Result<()>) -> Result<()> {
        self.parts.rooms = state("rooms", &built);
        ensure!(built.is_ok() || !self.options.lan, "other devices need the relay");
        if built.is_ok() {
            self.serve(self.relay())?;
            step("rooms are ready: the button \"Share\" lets other devices in");
            println!(
                "Press Enter to kill the relay, and again to start it: see what the pages do."
            );
        }
        self.parts.write(&self.site)
    }

    fn lab(&mut self, built: Result<()>) -> Result<()> {
        self.parts.lab = state("the lab", &built);
        if built.is_ok() {
            step(&format!("the lab is ready: {}lab/", self.url()));
        }
        self.parts.write(&self.site)
    }

    /// Kills the relay, or starts it again.
    fn enter(&mut self) -> Result<()> {
        if self.parts.rooms != State::Ready {
            return Ok(());
        }
        match &mut self.server {
            Some(relay) => {
                relay.child().kill()?;
                self.server = None;
                println!("The relay is dead: press Enter to start it again.");
                Ok(())
            }
            None => {
                self.serve(self.relay())?;
                println!("The relay runs again.");
                Ok(())
            }
        }
    }
}

/// How far a part is that was built, or could not be built. The demo goes on without it.
fn state(part: &str, built: &Result<()>) -> State {
    let Err(error) = built else { return State::Ready };
    eprintln!("\n{part} cannot be built: {error:#}");
    State::Failed
}

/// The address of this machine in its network.
fn address() -> Result<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0))?;
    // This sends nothing. It only chooses the network that leads to other machines.
    let connected = socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9));
    connected.context("this machine has no network: leave out --lan")?;
    Ok(socket.local_addr()?.ip())
}
