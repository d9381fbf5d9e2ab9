//! Reads a connection string as libpq, Prisma and hosting providers write it.
//!
//! The driver parses it, after the parameters that the driver lacks have been taken out. No error
//! quotes the string, because it contains the password.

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
            ("sslmode", _) => self.sslmode = Some(value.to_ascii_lowercase()),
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
        let pairs = text.split(|char: char| {
            let is_plain = !is_escaped;
            is_escaped = is_plain && char == '\\';
            is_quoted ^= is_plain && char == '\'';
            is_plain && !is_quoted && char.is_whitespace()
        });
        let mut take = |(name, value): (&str, &str)| {
            !value.is_empty() && self.take(name, value.trim_matches('\''))
        };
        pairs.filter(|it| !it.split_once('=').is_some_and(&mut take)).collect::<Vec<_>>().join(" ")
    }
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
        let (mode, verifies) = match extras.sslmode.as_deref() {
            None if extras.sslrootcert.is_some() => (SslMode::Require, true),
            None => (config.get_ssl_mode(), config.get_ssl_mode() == SslMode::Require),
            Some("disable") => (SslMode::Disable, false),
            Some("allow" | "prefer") => (SslMode::Prefer, false),
            Some("no-verify") => (SslMode::Require, false),
            Some("require" | "verify-ca" | "verify-full") => (SslMode::Require, true),
            Some(other) => {
                let modes = "disable, prefer, no-verify, require or verify-full";
                return Err(format!("sslmode is {other:?}: use {modes}"));
            }
        };
        config.ssl_mode(mode);
        let roots = extras.sslrootcert.as_deref().filter(|file| *file != "system");
        let tls = if verifies { tls::verified(roots)? } else { tls::unverified() };
        Ok(Self { config, tls, schema: extras.schema })
    }
}
