//! The relay's options.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::ensure;
use clap::builder::NonEmptyStringValueParser;
use clap::{Args, Parser, Subcommand, ValueEnum};
use conflux_relay::log::{PostgresLog, Quota, Retention};
use ipnet::IpNet;

use crate::input::{self, at_least};
use crate::origin::Allowed;
use crate::units;

/// The Conflux relay: a WebSocket server for rooms and fixed clusters.
///
/// Room guests connect to ws://HOST:PORT/ws?room=NAME. The relay stores each room's log.
///
/// Cluster nodes connect to ws://HOST:PORT/ws?room=NAME&id=ID. The relay forwards their messages
/// without storing them.
///
/// Sizes and durations may have a unit, such as 5GB, 25MiB, 30d or 500ms.
#[derive(Clone, Debug, Parser)]
// A container's arguments follow those of its entry point, and may replace them.
#[command(version, args_override_self = true)]
pub(crate) struct Options {
    #[command(subcommand)]
    pub(crate) command: Option<Command>,

    /// The address to listen on. Any but a loopback address needs --auth-key or --open.
    #[arg(long, default_value = "127.0.0.1")]
    pub(crate) host: IpAddr,
    /// The port to listen on; 0 picks a free one.
    #[arg(long, default_value_t = 8080)]
    pub(crate) port: u16,
    /// The folder to serve at /. Keys, rooms, backups and exports in it are never served.
    #[arg(long, value_name = "FOLDER", default_value = "target/demo")]
    pub(crate) static_dir: PathBuf,
    /// Also serve files and folders whose names begin with a dot, such as .env and .git.
    #[arg(long)]
    pub(crate) serve_dotfiles: bool,

    /// The folder that stores rooms. Created on first use.
    #[arg(
        long,
        global = true,
        help_heading = "Rooms",
        value_name = "FOLDER",
        default_value = "conflux-data"
    )]
    pub(crate) data: PathBuf,
    /// Store rooms in memory only. They are lost when the relay exits.
    #[arg(long, help_heading = "Rooms", overrides_with = "data")]
    pub(crate) memory: bool,

    /// Store rooms in PostgreSQL, such as postgres://user:password@host/name. Several relays can
    /// share a database. A remote one needs verified TLS, unless you set sslmode or PGSSLMODE.
    #[arg(
        long,
        env = "CONFLUX_DATABASE",
        hide_env_values = true,
        global = true,
        help_heading = "Rooms",
        value_name = "ADDRESS"
    )]
    pub(crate) database: Option<String>,
    /// Maximum number of database connections.
    #[arg(long, help_heading = "Rooms", value_name = "COUNT")]
    #[arg(default_value_t = PostgresLog::CONNECTIONS, value_parser = at_least::<usize, 2>)]
    pub(crate) database_connections: usize,
    /// The Redis or Valkey server that connects relays sharing a database, such as redis://host.
    #[arg(
        long,
        env = "CONFLUX_BUS",
        hide_env_values = true,
        help_heading = "Rooms",
        value_name = "ADDRESS"
    )]
    pub(crate) bus: Option<String>,
    /// Delete rooms that nobody has joined for this many days. By default, rooms never expire.
    #[arg(long, help_heading = "Rooms", value_name = "DAYS", value_parser = units::days)]
    pub(crate) forget_after: Option<u32>,
    /// Export expired rooms to this folder before deleting them. Restore them with `room import`.
    #[arg(
        long,
        help_heading = "Rooms",
        value_name = "FOLDER",
        requires = "forget_after",
        conflicts_with = "memory"
    )]
    pub(crate) archive: Option<PathBuf>,

    /// Keep each room's actions, with their authors and times, for this many days.
    #[arg(long, help_heading = "Rooms", value_name = "DAYS", conflicts_with = "memory")]
    #[arg(value_parser = units::days)]
    history: Option<u32>,
    /// Maximum size of a room's history. Beyond it, the oldest part is deleted.
    #[arg(long, help_heading = "Rooms", value_name = "BYTES", default_value_t = 256 << 20)]
    #[arg(value_parser = units::bytes::<u64, 1>)]
    max_history: u64,

    /// Store users' files, up to this size for all rooms together. Without it, uploads are refused.
    #[arg(long, help_heading = "Rooms", value_name = "BYTES", conflicts_with = "memory")]
    #[arg(value_parser = units::bytes::<u64, 1>)]
    files: Option<u64>,
    /// Maximum size of a room's files.
    #[arg(long, help_heading = "Rooms", value_name = "BYTES", default_value_t = 1 << 30)]
    #[arg(value_parser = units::bytes::<u64, 1>)]
    max_room_files: u64,
    /// Maximum size of one file.
    #[arg(long, help_heading = "Rooms", value_name = "BYTES", default_value_t = 25 << 20)]
    #[arg(value_parser = units::bytes::<u32, 1>)]
    max_file: u32,

    /// Allow pages from this origin, such as https://example.org, in addition to the relay's own.
    /// Takes a comma-separated list, or may be repeated; `*` allows all.
    #[arg(long = "allow-origin", help_heading = "Access", value_name = "ORIGIN")]
    #[arg(value_delimiter = ',')]
    pub(crate) allow_origin: Vec<Allowed>,
    /// Require a token (JWT) for rooms, and verify it with the key in this file: a secret of at least
    /// 32 bytes (HS256), a public key (EdDSA, RS256, ES256) or a JWKS. May be repeated. A file is
    /// reloaded when it changes.
    ///
    /// A token has the claims `room` or `roomPrefix`, `sub` (the user id), `role` (`read`, `write`
    /// or `judge`) and `exp`, and may have `name`. `sub` and all others reach the room's methods.
    #[arg(long, help_heading = "Access", value_name = "FILE")]
    pub(crate) auth_key: Vec<PathBuf>,
    /// Listen beyond this machine without --auth-key. Anyone who can reach the relay can then create
    /// rooms, and read and change each room whose name they know.
    #[arg(long, help_heading = "Access", conflicts_with = "auth_key")]
    open: bool,
    /// Accept only tokens whose claim `aud` is or lists this value. May be repeated.
    #[arg(long, help_heading = "Access", value_name = "AUDIENCE", requires = "auth_key")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    pub(crate) auth_audience: Vec<String>,
    /// Accept only tokens whose claim `iss` is this value. May be repeated.
    #[arg(long, help_heading = "Access", value_name = "ISSUER", requires = "auth_key")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    pub(crate) auth_issuer: Vec<String>,
    /// Allowed clock skew: accept tokens this long before `nbf` and after `exp`.
    #[arg(long, help_heading = "Access", value_name = "SECONDS", default_value_t = 60)]
    #[arg(value_parser = units::whole_seconds)]
    pub(crate) leeway: u32,
    /// Which guests may become the judge, which runs a room's methods. The default is `role` with
    /// --auth-key, and `all` without.
    #[arg(long, help_heading = "Access", value_enum, ignore_case = true)]
    judges: Option<Judges>,

    /// Allow fixed clusters even with --auth-key. Cluster nodes are not authenticated, so anyone
    /// can connect as one.
    #[arg(long, help_heading = "Access")]
    pub(crate) allow_clusters: bool,

    /// The address or network (10.0.0.0/16) of a proxy, load balancer or CDN whose `X-Forwarded-For`
    /// is trusted, besides this machine. Takes a comma-separated list, or may be repeated.
    #[arg(long, help_heading = "Access", value_name = "NETWORK")]
    #[arg(value_delimiter = ',', value_parser = input::network)]
    pub(crate) proxy: Vec<IpNet>,

    /// The format of the log on stderr.
    #[arg(
        long,
        help_heading = "Operation",
        value_enum,
        ignore_case = true,
        default_value = "text"
    )]
    pub(crate) log_format: LogFormat,
    /// Shut down when standard input closes. A parent process that keeps a pipe open then leaves no
    /// relay behind, even if it is killed.
    #[arg(long, help_heading = "Operation")]
    pub(crate) exit_with_stdin: bool,
    /// How long to wait while another relay uses the data folder, in ms. A relay's shutdown takes at most
    /// five seconds.
    #[arg(long, value_name = "MS", default_value_t = 6_000, hide = true)]
    pub(crate) wait_for_data: u64,
    /// How long to keep serving after SIGTERM or SIGINT, in ms, so that a parent that got the same
    /// signal can save its rooms.
    #[arg(long, env = "CONFLUX_SIGNAL_DELAY", default_value_t = 0, hide = true)]
    pub(crate) signal_delay: u64,
    /// Log only warnings and errors, because the parent reads nothing else.
    #[arg(long, env = "CONFLUX_QUIET", hide = true)]
    pub(crate) quiet: bool,

    #[command(flatten)]
    pub(crate) limits: Limits,
    /// Maximum number of WebSockets. The same limit applies separately to HTTP connections.
    #[arg(long, help_heading = "Limits", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_connections: usize,
    /// Maximum number of connections per IP address. Loopback addresses are exempt.
    #[arg(long, help_heading = "Limits", default_value_t = 500)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_per_address: usize,
    /// The interval between WebSocket pings.
    #[arg(long, help_heading = "Limits", value_name = "SECONDS", default_value = "15")]
    #[arg(value_parser = units::seconds)]
    pub(crate) ping_interval: Duration,
    /// Disconnect a socket that sends nothing, not even a pong, for this long.
    #[arg(long, help_heading = "Limits", value_name = "SECONDS", default_value = "45")]
    #[arg(value_parser = units::seconds)]
    pub(crate) idle_timeout: Duration,
}

impl Options {
    pub(crate) fn judges(&self) -> Judges {
        self.judges.unwrap_or(if self.auth_key.is_empty() { Judges::All } else { Judges::Role })
    }

    pub(crate) fn retention(&self) -> Option<Retention> {
        self.history.map(|days| Retention { days, max_bytes: self.max_history })
    }

    /// `None` if the relay stores no files.
    pub(crate) fn quota(&self) -> Option<Quota> {
        let (file, room) = (self.max_file.into(), self.max_room_files);
        self.files.map(|total| Quota { file, room, total })
    }

    /// SQLite accepts every name, and may already have such a room.
    pub(crate) fn check_room_name(&self, room: &str) -> Result<(), &'static str> {
        let why = "PostgreSQL cannot store a room name with a NUL character: choose another name";
        if self.database.is_some() && room.contains('\0') { Err(why) } else { Ok(()) }
    }

    /// Normalises and checks the options. These checks are not left to clap, whose errors
    /// quote the value: connection strings contain passwords.
    pub(crate) fn checked(mut self) -> anyhow::Result<Self> {
        let is_url = self.data.to_string_lossy().contains("://") && !self.data.exists();
        ensure!(!is_url, "--data takes a folder, not a URL: use --database for PostgreSQL");
        // Docker Compose passes a variable that is not set as an empty one. Without its database or
        // bus, a relay would keep rooms of its own.
        let is_blank = input::unwrap(&self.data.to_string_lossy()).is_empty();
        ensure!(!is_blank, "--data is empty: set it to a folder, or remove it");
        for (name, address) in [
            ("CONFLUX_DATABASE (--database)", &mut self.database),
            ("CONFLUX_BUS (--bus)", &mut self.bus),
        ] {
            let Some(address) = address else { continue };
            *address = input::unwrap(address).into();
            ensure!(!address.is_empty(), "{name} is empty: set it to an address, or remove it");
        }
        let why = "--memory cannot be used with CONFLUX_DATABASE (--database)";
        ensure!(!self.memory || self.database.is_none(), why);
        let why = "CONFLUX_BUS (--bus) requires CONFLUX_DATABASE (--database)";
        ensure!(self.bus.is_none() || self.database.is_some(), why);
        // Otherwise a healthy connection would time out between two pings.
        self.ping_interval = self.ping_interval.min(self.idle_timeout / 2);
        if self.command.is_none() && self.auth_key.is_empty() {
            self.check_without_key()?;
        }
        Ok(self)
    }

    fn check_without_key(&self) -> anyhow::Result<()> {
        ensure!(self.judges() == Judges::All, "--judges role needs tokens: pass --auth-key");
        ensure!(
            self.open || self.host.to_canonical().is_loopback(),
            "--host {} lets other machines connect: pass --auth-key to require tokens, or --open \
             to let everybody in",
            self.host
        );
        Ok(())
    }
}

/// Which guests may become the judge, which runs a room's methods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Judges {
    /// Any guest with write access, who can then skip the room's rules.
    All,
    /// Only guests whose token has the role `judge`.
    Role,
}

/// The format of the log on stderr.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum LogFormat {
    /// Human-readable text.
    Text,
    /// One JSON object per line.
    Json,
}

/// What the program does instead of serving.
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Command {
    /// List, inspect, export, import or delete rooms. Works while the relay is running.
    #[command(subcommand)]
    Room(RoomCommand),
    /// Write a consistent copy of --data to a new folder. Works while the relay is running.
    Backup {
        /// The destination. To restore the backup, pass it as --data.
        folder: PathBuf,
    },
}

/// What to do with rooms.
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum RoomCommand {
    /// Print each room's last entry index, latest snapshot index, size in bytes and name.
    List,
    /// Print a room's recent actions: index, time (with a history), user and action.
    Log {
        /// The room's name.
        room: String,
        /// Print at most this many.
        #[arg(long, value_name = "COUNT", default_value_t = 20, value_parser = at_least::<u32, 1>)]
        limit: u32,
    },
    /// Print a room's files: id, size in bytes, upload time and since when unused. Then their total.
    Files {
        /// The room's name.
        room: String,
    },
    /// Export a room to a new file.
    Export {
        /// The room's name.
        room: String,
        /// The path of the export file.
        file: PathBuf,
        /// Export the room as it was at this time, such as 2025-01-31T12:00:00Z. Needs its history.
        #[arg(long, value_name = "TIME", value_parser = input::time)]
        at: Option<u64>,
        /// Export the copy that a REPLAYED error has named.
        #[arg(long, value_name = "NUMBER", conflicts_with = "at")]
        copy: Option<u64>,
    },
    /// Delete the older part of a room's history, and its copies from before a replay.
    Forget {
        /// The room's name.
        room: String,
        /// Delete what happened before this time, such as 2025-01-31T12:00:00Z.
        #[arg(long, value_name = "TIME", value_parser = input::time)]
        before: u64,
        /// Delete even if some later states can then no longer be shown.
        #[arg(long)]
        force: bool,
    },
    /// Import a room from an export file.
    Import {
        /// The path of the export file.
        file: PathBuf,
        /// Import the room under this name.
        #[arg(long, value_name = "NAME")]
        name: Option<String>,
        /// Replace the room if it exists, also while it is in use.
        #[arg(long)]
        replace: bool,
    },
    /// Delete a room's content. The next guest starts an empty room of that name.
    Delete {
        /// The room's name.
        room: String,
        /// Also stop its guests, run `onDelete`, and refuse the name until `room create`.
        #[arg(long)]
        permanent: bool,
    },
    /// Allow the name of a permanently deleted room again.
    Create {
        /// The room's name.
        room: String,
    },
}

/// What a room and its guests may use.
#[derive(Clone, Copy, Debug, Args)]
#[command(next_help_heading = "Limits")]
pub(crate) struct Limits {
    /// Only the role `judge` may judge.
    #[arg(skip)]
    pub(crate) on_demand: bool,
    /// Set for each room: a service seeds it.
    #[arg(skip)]
    pub(crate) is_seeded: bool,
    /// Maximum size of a guest's message or an HTTP request body, except for files.
    #[arg(long, value_name = "BYTES", default_value_t = 32 << 20)]
    #[arg(value_parser = units::bytes::<usize, 16>)]
    pub(crate) max_message: usize,
    /// Maximum size of a socket's send queue. Slower clients are disconnected.
    #[arg(long, value_name = "BYTES", default_value_t = 8 << 20)]
    #[arg(value_parser = units::bytes::<usize, 1>)]
    pub(crate) max_queue: usize,
    /// Maximum size of a room's entries waiting to be stored. A judge that exceeds it is
    /// disconnected; judges throttle themselves at 16 MiB.
    #[arg(long, value_name = "BYTES", default_value_t = 32 << 20)]
    #[arg(value_parser = units::bytes::<usize, 1>)]
    pub(crate) max_ahead: usize,
    /// Maximum messages per second from one guest. Excess messages are delayed.
    #[arg(long, value_name = "COUNT", default_value = "5000")]
    pub(crate) message_rate: NonZeroU32,
    /// Maximum bytes per second from one guest. Excess messages are delayed.
    #[arg(long, value_name = "BYTES", default_value = "33554432")]
    #[arg(value_parser = units::byte_rate)]
    pub(crate) byte_rate: NonZeroU32,
    /// Maximum number of guests per room.
    #[arg(long, value_name = "COUNT", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_guests: usize,
    /// Maximum stored size of a room: its recent actions and two snapshots. Judges limit a room's
    /// state to a quarter of this.
    #[arg(long, value_name = "BYTES", default_value_t = 1 << 30)]
    #[arg(value_parser = units::bytes::<u64, 1>)]
    pub(crate) max_room: u64,
    /// Maximum number of active rooms.
    #[arg(long, value_name = "COUNT", default_value_t = 1000)]
    #[arg(value_parser = at_least::<usize, 1>)]
    pub(crate) max_rooms: usize,
    /// The highest app version that may judge. Upgrades are permanent, so this keeps a test build
    /// from upgrading a production room.
    #[arg(long, value_name = "VERSION")]
    pub(crate) max_version: Option<u32>,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checked(line: &str) -> anyhow::Result<Options> {
        Options::try_parse_from(["conflux-relay"].into_iter().chain(line.split(' ')))?.checked()
    }

    #[test]
    fn listening_beyond_this_machine_needs_a_key_or_a_flag() {
        for host in ["0.0.0.0", "::", "192.168.1.2", "::ffff:192.168.1.2"] {
            let why = checked(&format!("--host {host}")).expect_err(host).to_string();
            assert!(why.contains("--auth-key") && why.contains("--open"), "{why}");
            // A container's entry point passes `--host` to commands too.
            for more in ["--open", "--auth-key key", "room list"] {
                checked(&format!("--host {host} {more}")).expect(more);
            }
        }
        for host in ["127.0.0.1", "127.0.0.2", "::1", "::ffff:127.0.0.1"] {
            checked(&format!("--host {host}")).expect(host);
        }
        checked("--open --auth-key key").expect_err("they contradict each other");
    }
}
