//! The relay's options.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Error, ensure};
use clap::builder::NonEmptyStringValueParser;
use clap::{Args, Parser, Subcommand, ValueEnum, value_parser};
use conflux_relay::log::PostgresLog;
use ipnet::IpNet;

use crate::folder;
use crate::input::{self, at_least};
use crate::origin::Allowed;

/// The WebSocket relay of Conflux.
///
/// Guests of a room connect to ws://HOST:PORT/ws?room=NAME. The relay keeps the room's log.
///
/// Nodes of a cluster connect to ws://HOST:PORT/ws?room=NAME&id=ID and send binary frames to each
/// other. The relay passes these on and stores nothing.
#[derive(Clone, Debug, Parser)]
#[command(version)]
pub(crate) struct Options {
    #[command(subcommand)]
    pub(crate) command: Option<Command>,

    /// The address to listen on.
    #[arg(long, default_value = "127.0.0.1")]
    pub(crate) host: IpAddr,
    /// The port to listen on; 0 for any that is free.
    #[arg(long, default_value_t = 8080)]
    pub(crate) port: u16,
    /// The folder to serve at /. Keys, rooms, backups and exports in it are never served.
    #[arg(long, value_name = "FOLDER", default_value = "target/demo")]
    pub(crate) static_dir: PathBuf,
    /// Also serve files and folders whose names begin with a dot, such as .env and .git.
    #[arg(long)]
    pub(crate) serve_dotfiles: bool,

    /// The folder for the logs of rooms. It is created when the first room is used.
    #[arg(
        long,
        global = true,
        help_heading = "Rooms",
        value_name = "FOLDER",
        default_value = "conflux-data"
    )]
    pub(crate) data: PathBuf,
    /// Keep the logs of rooms in memory only: when the relay ends, they are lost.
    #[arg(long, help_heading = "Rooms", overrides_with = "data")]
    pub(crate) memory: bool,

    /// Keep the rooms in this PostgreSQL database instead, such as postgres://user:password@host/name.
    /// Several relays can share one.
    #[arg(
        long,
        env = "CONFLUX_DATABASE",
        hide_env_values = true,
        global = true,
        help_heading = "Rooms",
        value_name = "ADDRESS"
    )]
    pub(crate) database: Option<String>,
    /// How many connections this relay opens to the database at most.
    #[arg(long, help_heading = "Rooms", value_name = "COUNT")]
    #[arg(default_value_t = PostgresLog::CONNECTIONS, value_parser = at_least::<usize, 2>)]
    pub(crate) database_connections: usize,
    /// Where relays that share a database reach each other: a Redis or Valkey server, such as
    /// redis://host.
    #[arg(
        long,
        env = "CONFLUX_BUS",
        hide_env_values = true,
        help_heading = "Rooms",
        value_name = "ADDRESS"
    )]
    pub(crate) bus: Option<String>,
    /// Delete rooms that nobody has entered for so many days. By default they stay.
    #[arg(long, help_heading = "Rooms", value_name = "DAYS", value_parser = value_parser!(u32).range(1..))]
    pub(crate) forget_after: Option<u32>,
    /// Before a room is deleted, write it to a file in this folder: see `room import`.
    #[arg(
        long,
        help_heading = "Rooms",
        value_name = "FOLDER",
        requires = "forget_after",
        conflicts_with = "memory"
    )]
    pub(crate) archive: Option<PathBuf>,

    /// A page's origin that may connect, such as https://example.org, besides the relay's own.
    /// Takes a comma-separated list, or may be repeated; `*` allows all.
    #[arg(long = "allow-origin", help_heading = "Access", value_name = "ORIGIN")]
    #[arg(value_delimiter = ',')]
    pub(crate) allow_origin: Vec<Allowed>,
    /// Require a token (JWT) for rooms, and verify it with the key in this file: a secret of at least
    /// 32 bytes (HS256), a public key (EdDSA, RS256, ES256) or a JWKS. May be repeated. A file is
    /// reloaded when it changes.
    ///
    /// A token has the claims `room` or `roomPrefix`, `sub` (who the guest is), `role` (`read`, `write`
    /// or `judge`) and `exp`, and may have `name`. `sub` and all others reach the room's methods.
    #[arg(long, help_heading = "Access", value_name = "FILE")]
    pub(crate) auth_key: Vec<PathBuf>,
    /// Accept only tokens whose claim `aud` is or lists this value. May be repeated.
    #[arg(long, help_heading = "Access", value_name = "AUDIENCE", requires = "auth_key")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    pub(crate) auth_audience: Vec<String>,
    /// Accept only tokens whose claim `iss` is this value. May be repeated.
    #[arg(long, help_heading = "Access", value_name = "ISSUER", requires = "auth_key")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    pub(crate) auth_issuer: Vec<String>,
    /// Accept tokens so long before `nbf` and after `exp`, in seconds, because clocks differ.
    #[arg(long, help_heading = "Access", value_name = "SECONDS", default_value_t = 60)]
    pub(crate) leeway: u32,
    /// Which guests may judge, that is run the methods of the room's application: all that may
    /// write, or only those whose token has the role `judge`.
    #[arg(long, help_heading = "Access", value_enum, ignore_case = true, default_value = "all")]
    pub(crate) judges: Judges,

    /// With --auth-key, also pass on the messages of fixed clusters. Their nodes have no tokens, so
    /// anybody can use the relay for a cluster.
    #[arg(long, help_heading = "Access")]
    pub(crate) allow_clusters: bool,

    /// The address or network (10.0.0.0/16) of a proxy, load balancer or CDN whose `X-Forwarded-For`
    /// is trusted, besides this machine. Takes a comma-separated list, or may be repeated.
    #[arg(long, help_heading = "Access", value_name = "NETWORK")]
    #[arg(value_delimiter = ',', value_parser = input::network)]
    pub(crate) proxy: Vec<IpNet>,

    /// How the relay writes what happens, to the standard error output.
    #[arg(
        long,
        help_heading = "Operation",
        value_enum,
        ignore_case = true,
        default_value = "text"
    )]
    pub(crate) log_format: LogFormat,

    #[command(flatten)]
    pub(crate) limits: Limits,
    /// How many WebSockets there may be, and how many other connections.
    #[arg(long, help_heading = "Limits", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_connections: usize,
    /// How many connections there may be from one address. Programs on the relay's own machine have
    /// no limit.
    #[arg(long, help_heading = "Limits", default_value_t = 200)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_per_address: usize,
    /// How often to ping a socket, in seconds.
    #[arg(long, help_heading = "Limits", value_name = "SECONDS", default_value = "15")]
    #[arg(value_parser = input::seconds)]
    pub(crate) ping_interval: Duration,
    /// After how long a silence, pongs included, a socket is disconnected, in seconds.
    #[arg(long, help_heading = "Limits", value_name = "SECONDS", default_value = "45")]
    #[arg(value_parser = input::seconds)]
    pub(crate) idle_timeout: Duration,
}

impl Options {
    /// Normalises and checks the options. These checks are not left to clap, whose errors
    /// quote the value: connection strings contain passwords.
    pub(crate) fn checked(mut self) -> anyhow::Result<Self> {
        let is_url = self.data.to_string_lossy().contains("://") && !self.data.exists();
        ensure!(!is_url, "--data takes a folder, not a URL: use --database for PostgreSQL");
        for address in [&mut self.database, &mut self.bus].into_iter().flatten() {
            *address = input::unwrap(address).into();
        }
        // Docker Compose passes a variable that is not set as an empty one.
        if self.database.take_if(|it| it.is_empty()).is_some() && !self.memory {
            let data = self.data.display();
            ensure!(
                folder::has_rooms(&self.data).map_err(Error::msg)?,
                "CONFLUX_DATABASE (--database) is empty: set it to a PostgreSQL connection string, \
                 or remove it to start with no rooms in {data}"
            );
            tracing::warn!("CONFLUX_DATABASE (--database) is empty: using the rooms in {data}");
        }
        if self.bus.take_if(|it| it.is_empty()).is_some() && self.database.is_some() {
            tracing::warn!("CONFLUX_BUS (--bus) is empty: this relay cannot reach other relays");
        }
        let why = "--memory cannot be used with CONFLUX_DATABASE (--database)";
        ensure!(!self.memory || self.database.is_none(), why);
        let why = "CONFLUX_BUS (--bus) requires CONFLUX_DATABASE (--database)";
        ensure!(self.bus.is_none() || self.database.is_some(), why);
        // Otherwise a healthy connection would time out between two pings.
        self.ping_interval = self.ping_interval.min(self.idle_timeout / 2);
        Ok(self)
    }
}

/// Which guests may judge, that is run the methods of the room's application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Judges {
    /// All who may write.
    All,
    /// Those whose token has the role `judge`.
    Role,
}

/// How the relay writes what happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum LogFormat {
    /// Lines for people.
    Text,
    /// An object in each line, for programs.
    Json,
}

/// What the program does instead of serving.
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Command {
    /// Lists, exports, imports or deletes the rooms in --data, also while the relay runs.
    #[command(subcommand)]
    Room(RoomCommand),
    /// Copies the rooms in --data into another folder, as they are at one time, while the relay goes on.
    Backup {
        /// The folder. It can be a relay's --data.
        folder: PathBuf,
    },
}

/// What to do with rooms.
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum RoomCommand {
    /// Lists the rooms: the index of the last entry, that of the newest snapshot, bytes, name.
    List,
    /// Writes a room to a new file.
    Export {
        /// The room's name.
        room: String,
        /// The file.
        file: PathBuf,
    },
    /// Brings an exported room back.
    Import {
        /// The file.
        file: PathBuf,
        /// Another name for the room.
        #[arg(long, value_name = "NAME")]
        name: Option<String>,
    },
    /// Deletes a room, for ever.
    Delete {
        /// The room's name.
        room: String,
    },
}

/// What a room and its guests may use.
#[derive(Clone, Copy, Debug, Args)]
#[command(next_help_heading = "Limits")]
pub(crate) struct Limits {
    /// How many bytes a guest's message may have.
    #[arg(long, value_name = "BYTES", default_value_t = 32 << 20)]
    #[arg(value_parser = at_least::<usize, 16>)]
    pub(crate) max_message: usize,
    /// How many bytes may wait for a socket before it is disconnected as too slow.
    #[arg(long, value_name = "BYTES", default_value_t = 8 << 20)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_queue: usize,
    /// How many bytes of proposed entries may wait for a room's log before the judge is disconnected
    /// as too fast. Judges wait by themselves at 16 MiB.
    #[arg(long, value_name = "BYTES", default_value_t = 32 << 20)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_ahead: usize,
    /// How many messages a guest may send per second. Further ones wait.
    #[arg(long, value_name = "COUNT", default_value = "5000")]
    pub(crate) message_rate: NonZeroU32,
    /// How many bytes a guest may send per second. Further ones wait.
    #[arg(long, value_name = "BYTES", default_value = "33554432")]
    pub(crate) byte_rate: NonZeroU32,
    /// How many guests a room may have.
    #[arg(long, value_name = "COUNT", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_guests: usize,
    /// How many bytes a room may have on the disk, or in memory: its last actions and two snapshots
    /// of its state. A room with more stops until this is raised.
    #[arg(long, value_name = "BYTES", default_value_t = 1 << 30)]
    #[arg(value_parser = at_least::<u64, 1>)]
    pub(crate) max_room: u64,
    /// How many rooms may be in use at a time.
    #[arg(long, value_name = "COUNT", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_rooms: usize,
    /// The newest version of an application that may judge. The newest version upgrades a room for
    /// ever, so without this a page from your tests could do that to a room that is in use.
    #[arg(long, value_name = "VERSION")]
    pub(crate) max_version: Option<u32>,
}
