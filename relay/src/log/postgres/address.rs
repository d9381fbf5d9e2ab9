//! Reads a connection string as libpq, Prisma and hosting providers write it.
//!
//! The driver parses it, after the parameters that the driver lacks have been taken out. No error
//! quotes the string, because it contains the password.

use std::env;
use std::net::IpAddr;
use std::time::Duration;

use postgres::Config;
use postgres::config::{Host, SslMode};
use tokio_postgres_rustls::MakeRustlsConnect;
use url::form_urlencoded;

use super::errors::describe;
use super::tls;

/// How long it may take to connect, or to notice that the database's machine is gone.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Parameters that configure other clients, such as Prisma and node-postgres.
const IGNORED: [&str; 11] = [
    "connection_limit",
    "idle_in_transaction_session_timeout",
    "lock_timeout",
    "pgbouncer",
    "pool_timeout",
    "query_timeout",
    "socket_timeout",
    "statement_cache_size",
    "statement_timeout",
    "supa",
    "uselibpqcompat",
];
const EXAMPLE: &str = "postgres://user:password@host/name";

/// Where a database is, and how to connect.
pub(super) struct Address {
    pub(super) config: Config,
    pub(super) tls: MakeRustlsConnect,
    /// The schema of the tables, quoted for SQL. `None` leaves it to the search path.
    pub(super) schema: Option<String>,
}

/// The parameters that the driver does not handle.
#[derive(Default)]
struct Extras {
    sslmode: Option<String>,
    sslrootcert: Option<String>,
    schema: Option<String>,
}

impl Extras {
    /// Returns whether the parameter is one of these.
    fn take(&mut self, name: &str, value: &str) -> bool {
        match (name, value) {
            ("sslmode", _) => self.sslmode = Some(value.into()),
            ("ssl", "true") => self.sslmode = Some("require".into()),
            ("sslrootcert", _) => self.sslrootcert = Some(value.into()),
            ("schema", _) => self.schema = Some(format!("\"{}\"", value.replace('"', "\"\""))),
            _ => return IGNORED.contains(&name),
        }
        true
    }

    /// Returns the rest of a URL. `Url` cannot parse it, because it may name several hosts.
    fn take_from_url(&mut self, url: &str) -> String {
        let (credentials, rest) = url.split_at(url.find('@').unwrap_or(0));
        let (location, query) = rest.split_once('?').unwrap_or((rest, ""));
        let mut pairs: Vec<_> = query.split('&').collect();
        pairs.retain(|it| form_urlencoded::parse(it.as_bytes()).any(|(k, v)| !self.take(&k, &v)));
        format!("{credentials}{location}?{}", pairs.join("&"))
    }

    /// Returns the rest of a string such as `host=db password='a b'`.
    fn take_from_keywords(&mut self, text: &str) -> String {
        let (mut is_quoted, mut is_escaped) = (false, false);
        // Spaces around `=` do not end a pair.
        let (mut has_name, mut has_value) = (false, false);
        let pairs = text.split(|char: char| {
            let is_plain = !is_escaped;
            is_escaped = is_plain && char == '\\';
            is_quoted ^= is_plain && char == '\'';
            let is_end = has_value && is_plain && !is_quoted && char.is_whitespace();
            has_value = !is_end && (has_value || has_name && !char.is_whitespace());
            has_name = !is_end && (has_name || char == '=');
            is_end
        });
        let mut take = |(name, value): (&str, &str)| {
            // A missing value takes in the next pair, which may be the password: do not quote it.
            let is_missing = value.starts_with(char::is_whitespace) && value.contains('=');
            !is_missing && self.take(name.trim(), value.trim().trim_matches('\''))
        };
        pairs.filter(|it| !it.split_once('=').is_some_and(&mut take)).collect::<Vec<_>>().join(" ")
    }
}

/// A parameter, or else its environment variable, with the name to use in errors.
fn setting<'a>(name: &'a str, value: Option<&str>, variable: &'a str) -> Option<(&'a str, String)> {
    let inherited = || env::var_os(variable).filter(|it| !it.is_empty());
    let written = value.map(|it| (name, it.into()));
    written.or_else(|| Some((variable, inherited()?.to_string_lossy().into())))
}

/// Whether all hosts and addresses are on this machine. Names are not looked up, because whoever
/// controls the network could change the answer.
fn is_local(config: &Config) -> bool {
    let is_loopback = |address: IpAddr| address.to_canonical().is_loopback();
    let is_remote = |host: &Host| {
        matches!(host, Host::Tcp(name)
            if !name.eq_ignore_ascii_case("localhost") && !name.parse().is_ok_and(is_loopback))
    };
    !config.get_hosts().iter().any(is_remote)
        && config.get_hostaddrs().iter().copied().all(is_loopback)
}

/// Whether to encrypt, and whether to verify the server.
fn ssl_mode(config: &Config, extras: &Extras) -> Result<(SslMode, bool), String> {
    let implied = extras.sslrootcert.as_ref().map(|_| "verify-full");
    let default = if is_local(config) { "prefer" } else { "verify-full" };
    let (name, value) = setting("sslmode", extras.sslmode.as_deref().or(implied), "PGSSLMODE")
        .unwrap_or(("sslmode", default.into()));
    let mode = match value.to_ascii_lowercase().as_str() {
        "disable" => (SslMode::Disable, false),
        "allow" | "prefer" => (SslMode::Prefer, false),
        "no-verify" => (SslMode::Require, false),
        "require" | "verify-ca" | "verify-full" => (SslMode::Require, true),
        _ => {
            let modes = "disable, prefer, no-verify, require or verify-full";
            return Err(format!("{name} is {value:?}: use {modes}"));
        }
    };
    // As in libpq, no mode applies to Unix sockets, on which PostgreSQL has no TLS.
    let has_tcp = config.get_hosts().iter().any(|it| matches!(it, Host::Tcp(_)));
    Ok(if has_tcp || !config.get_hostaddrs().is_empty() { mode } else { (SslMode::Disable, false) })
}

impl Address {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let mut extras = Extras::default();
        let first = text.split('=').next().unwrap_or_default().trim();
        let rest = if text.starts_with("postgres://") || text.starts_with("postgresql://") {
            extras.take_from_url(text)
        } else if text.contains('=') && first.chars().all(|it| it.is_lowercase() || it == '_') {
            extras.take_from_keywords(text)
        } else {
            return Err(format!("the connection string must look like {EXAMPLE}"));
        };
        let mut config: Config = rest.parse().map_err(|error| describe(&error))?;
        if config.get_hosts().iter().any(|it| matches!(it, Host::Tcp(host) if host.contains('@'))) {
            return Err("write each @ in the user name or password as %40".into());
        }
        config.connect_timeout(TIMEOUT).tcp_user_timeout(TIMEOUT);
        // These also notice a dead server while a query waits for its answer.
        config.keepalives_idle(TIMEOUT / 2).keepalives_interval(TIMEOUT / 10).keepalives_retries(5);
        if config.get_application_name().is_none() {
            config.application_name("conflux-relay");
        }
        let (mode, verifies) = ssl_mode(&config, &extras)?;
        config.ssl_mode(mode);
        let roots = setting("sslrootcert", extras.sslrootcert.as_deref(), "PGSSLROOTCERT");
        let roots = roots.filter(|(_, file)| file != "system");
        let tls = if verifies { tls::verified(roots)? } else { tls::unverified() };
        Ok(Self { config, tls, schema: extras.schema })
    }
}
