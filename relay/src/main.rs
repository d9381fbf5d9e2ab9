//! The relay: keeps the order of rooms, passes frames between the nodes of clusters, and serves the
//! demo.
//!
//! Who connects with an `id` is a node of a cluster. The relay passes its frames on and stores
//! nothing: nodes that lose their connection reconnect by themselves, and Raft tolerates the frames
//! that were lost (`clusters`, `socket`). Who connects without one is a guest of a room, whose log the
//! relay keeps (`room`).
//!
//! The folders for rooms, lower ones first: `tokens`, `bus`, `room`, `access`, `agents`, `guests`,
//! `services`, `api`.

mod access;
mod addresses;
mod agents;
mod api;
mod bus;
mod cluster_leases;
mod clusters;
mod commands;
mod folder;
mod framing;
mod guests;
mod health;
mod http;
mod input;
mod listen;
mod metrics;
mod options;
mod origin;
mod output;
mod queue;
mod rates;
mod recent;
mod room;
mod services;
mod site;
mod socket;
mod tokens;
mod units;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use clap::Parser as _;
use tokio::net::TcpListener;
use tokio::sync::{Mutex, watch};

use crate::access::Revocations;
use crate::addresses::Addresses;
use crate::agents::Agents;
use crate::bus::Bus;
use crate::cluster_leases::Leases;
use crate::clusters::Clusters;
use crate::health::Health;
use crate::metrics::Metrics;
use crate::options::{Judges, Limits, Options};
use crate::room::{Changes, Extras, Forgetting, Logs, Registry, Storage, forget};
use crate::tokens::Tokens;

/// How long the relay waits for its sockets to close when it shuts down.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

/// What every connection shares.
struct Relay {
    options: Options,
    clusters: Arc<Clusters>,
    leases: Leases,
    registry: Arc<Registry>,
    changes: Arc<Changes>,
    /// Perform for programs that ask by HTTP.
    agents: Agents,
    running: api::Running,
    saves: api::Saves,
    state_turns: api::Turns,
    perform_turns: api::Turns,
    /// Uploads take turns at writing, and at checking their hashes.
    file_writes: Mutex<()>,
    file_checks: Mutex<()>,
    addresses: Arc<Addresses>,
    metrics: Arc<Metrics>,
    /// `None` if rooms are open.
    tokens: Option<Tokens>,
    revocations: Arc<Revocations>,
    /// Becomes true when the relay shuts down.
    stopping: watch::Receiver<bool>,
}

fn main() -> anyhow::Result<()> {
    // Rooms, backups and exports are private. This also covers the files that SQLite creates.
    #[cfg(unix)]
    rustix::process::umask(rustix::fs::Mode::RWXG | rustix::fs::Mode::RWXO);
    run(Options::parse()).map_err(|why| anyhow!(output::escaped(&format!("{why:#}"))))
}

#[tokio::main]
async fn run(options: Options) -> anyhow::Result<()> {
    output::log_to_stderr(&options);
    let options = options.checked()?;
    if let Some(command) = &options.command {
        return tokio::task::block_in_place(|| commands::run(command, &options));
    }
    let address = SocketAddr::new(options.host, options.port);
    let listener = TcpListener::bind(address)
        .await
        .with_context(|| format!("cannot listen on {address}: choose another --port or --host"))?;
    let address = listener.local_addr()?;
    let (stop, mut stopping) = watch::channel(false);
    let relay = Relay::new(options, stopping.clone())?;
    println!("Conflux: open http://{address}/ (the relay is at ws://{address}/ws)");
    let serve = listen::serve(listener, &relay);
    let Options { exit_with_stdin, signal_delay, .. } = relay.options;
    let signalled = async move {
        shutdown_signal().await;
        tokio::time::sleep(Duration::from_millis(signal_delay)).await;
    };
    tokio::spawn(async move {
        tokio::select! {
            () = signalled => {}
            () = stdin_closed(), if exit_with_stdin => {}
        }
        tracing::info!("shutting down");
        // Sending fails if the server has already ended, and then there is nothing to stop.
        let _ = stop.send(true);
    });
    let finish = async {
        serve.await;
        // `serve` does not wait for WebSockets, which still have to send their close frames, nor
        // for what the logs of rooms are writing.
        while relay.clusters.connections() > 0 || relay.registry.count() > 0 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        anyhow::Ok(())
    };
    let registry = relay.registry.clone();
    let archive = relay.options.archive.clone();
    if let Some(folder) = &archive {
        std::fs::create_dir_all(folder)
            .with_context(|| format!("cannot create {} (--archive)", folder.display()))?;
    }
    let forgetting = relay.options.forget_after.map(|after| Forgetting { after, archive });
    tokio::spawn(forget(registry.clone(), forgetting));
    tokio::select! {
        finished = finish => finished,
        Err(why) = registry.logs.monitor() => bail!(why),
        () = async {
            drop(stopping.wait_for(|stopping| *stopping).await);
            tokio::time::sleep(SHUTDOWN_TIMEOUT).await;
        } => Ok(()),
    }
}

/// A random number, which nobody can foresee.
fn random() -> u64 {
    getrandom::u64().expect("the operating system has random numbers")
}

/// Returns when standard input ends or fails.
async fn stdin_closed() {
    let (closed, wait) = tokio::sync::oneshot::channel();
    // The runtime would wait for a read on one of its own threads before the relay could exit.
    std::thread::spawn(move || {
        closed.send(std::io::copy(&mut std::io::stdin(), &mut std::io::sink()))
    });
    drop(wait.await);
}

/// Returns when the process gets SIGTERM or Ctrl-C.
async fn shutdown_signal() {
    let interrupted = async {
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    };
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        match signal(SignalKind::terminate()) {
            Ok(mut terminated) => {
                tokio::select! {
                    () = interrupted => {}
                    _ = terminated.recv() => {}
                }
            }
            Err(_) => interrupted.await,
        }
    }
    #[cfg(not(unix))]
    interrupted.await;
}

impl Relay {
    fn new(options: Options, stopping: watch::Receiver<bool>) -> anyhow::Result<Arc<Self>> {
        let tokens = Tokens::open(&options)?;
        if tokens.is_none() {
            tracing::warn!(
                "rooms are open: anyone who knows a room's name can join; see --auth-key"
            );
        }
        let clusters = Arc::new(Clusters::new(options.max_connections, options.limits.max_queue));
        let storage = match &options.database {
            _ if options.memory => Storage::Memory,
            Some(address) => Storage::Database {
                address: address.clone(),
                connections: options.database_connections,
                folder: options.data.clone(),
                exports: options.archive.clone().unwrap_or_else(|| options.data.clone()),
            },
            None => {
                Storage::Folder(options.data.clone(), Duration::from_millis(options.wait_for_data))
            }
        };
        let id = getrandom::u64()?;
        let bus = options.bus.as_ref().map(|address| Bus::new(id, address)).transpose();
        let why = "CONFLUX_BUS (--bus) must look like redis://user:password@host:6379";
        let (bus, messages) = bus.context(why)?.unzip();
        let metrics = Arc::new(Metrics::default());
        let health = Arc::new(Health::new(metrics.clone(), bus.is_some()));
        let extras = Extras { history: options.retention(), has_files: options.quota().is_some() };
        let logs = Logs::new(storage, extras, id, bus, health);
        let limits = Limits { on_demand: options.judges() == Judges::Role, ..options.limits };
        let registry = Registry::new(logs, limits, metrics.clone(), stopping.clone());
        let changes = Changes::new(registry.clone());
        tokio::spawn(changes.clone().follow());
        if limits.on_demand {
            tokio::spawn(services::dispatch(registry.clone()));
        }
        if let Some(messages) = messages {
            tokio::spawn(messages.pass_on(registry.clone()));
        }
        let (addresses, agents) = (Arc::default(), Agents::new(registry.clone(), &options));
        Ok(Arc::new(Self {
            options,
            clusters,
            leases: Leases::default(),
            revocations: Revocations::new(registry.clone()),
            registry,
            changes,
            agents,
            running: api::Running::default(),
            saves: api::Saves::new(),
            state_turns: api::Turns::new(1),
            perform_turns: api::Turns::new(api::max_perform_bytes(&limits)),
            file_writes: Mutex::default(),
            file_checks: Mutex::default(),
            addresses,
            metrics,
            tokens,
            stopping,
        }))
    }
}
