//! The connections to the database.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{mem, thread};

use postgres::config::{SslMode, TargetSessionAttrs};
use postgres::error::{DbError, Severity, SqlState};
use postgres::{Client, NoTls};

use super::address::Address;
use super::errors::is_tls;
use crate::log::sql::Problem;
use crate::repeats;

/// A connection that has been idle for this long is tested before it is used.
const TEST_AFTER: Duration = Duration::from_secs(1);
/// A connection that has been idle for this long is closed: others use the database too.
const CLOSE_AFTER: Duration = Duration::from_secs(5);
/// The first and the longest pause while the database has no connection to spare.
const PAUSES: (Duration, Duration) = (Duration::from_millis(20), Duration::from_secs(1));
/// How long a transaction waits for that in all.
const MAX_WAIT: Duration = Duration::from_secs(30);

/// What a connection is borrowed for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Read,
    Write,
}

/// Half of the connections are for reading and half for writing, so neither waits for the other.
pub(super) struct Pool {
    pub(super) address: Address,
    /// How many connections may be in use, for each purpose.
    max: [usize; 2],
    state: Mutex<State>,
    /// Signals that a connection was returned, for each purpose.
    returned: [Condvar; 2],
}

#[derive(Default)]
struct State {
    /// The most recently used connection is last.
    idle: Vec<Connection>,
    used: [usize; 2],
}

/// A place in the pool. It is returned even if its user panics.
struct Place<'a>(&'a Pool, Purpose);

struct Connection {
    client: Client,
    /// The database has reported a commit without waiting for its standby.
    is_unreplicated: Arc<AtomicBool>,
    used: Instant,
}

impl Pool {
    pub(super) fn new(address: Address, max: usize) -> Self {
        let max = [(max / 2).max(1), max.div_ceil(2).max(1)];
        Self { address, max, state: Mutex::default(), returned: Default::default() }
    }

    /// Calls the database on a connection that nobody else uses.
    pub(super) fn with<T>(
        &self,
        purpose: Purpose,
        work: impl FnOnce(&mut Client) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let _place = self.reserve(purpose);
        let mut connection = self.take(purpose)?;
        let result = work(&mut connection.client);
        if connection.is_unreplicated.load(Ordering::SeqCst) {
            return Err(Problem::Unknown("the commit may not have reached the standby".into()));
        }
        // After a failover all connections lead to a server that is gone or read-only.
        if matches!(result, Err(Problem::Unknown(_))) || connection.client.is_closed() {
            self.close_idle(Duration::ZERO);
        } else {
            self.lock().idle.push(Connection { used: Instant::now(), ..connection });
            self.close_idle(CLOSE_AFTER);
        }
        result
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn reserve(&self, purpose: Purpose) -> Place<'_> {
        let at = purpose as usize;
        let state = self.returned[at].wait_while(self.lock(), |it| it.used[at] >= self.max[at]);
        state.unwrap_or_else(PoisonError::into_inner).used[at] += 1;
        Place(self, purpose)
    }

    fn close_idle(&self, age: Duration) {
        // Closing talks to the server, so it happens outside the lock.
        let old: Vec<_> = self.lock().idle.extract_if(.., |it| it.used.elapsed() >= age).collect();
        drop(old);
    }

    /// An idle connection or a new one. Waits if the database has none to spare.
    fn take(&self, purpose: Purpose) -> Result<Connection, Problem> {
        let (started, mut pause) = (Instant::now(), PAUSES.0);
        loop {
            let idle = self.lock().idle.pop();
            if let Some(mut idle) = idle {
                if idle.used.elapsed() < TEST_AFTER || idle.client.check_connection().is_ok() {
                    return Ok(idle);
                }
                self.close_idle(Duration::ZERO);
            }
            let connected = self.connect(purpose);
            let code = connected.as_ref().err().and_then(postgres::Error::code);
            if code != Some(&SqlState::TOO_MANY_CONNECTIONS) || started.elapsed() >= MAX_WAIT {
                return Ok(connected?);
            }
            let why = "waiting for a free database connection: see --database-connections";
            if repeats::is_new(why) {
                tracing::warn!("{why}");
            }
            thread::sleep(pause);
            pause = (pause * 2).min(PAUSES.1);
        }
    }

    fn connect(&self, purpose: Purpose) -> Result<Connection, postgres::Error> {
        let is_unreplicated = Arc::new(AtomicBool::new(false));
        let (mut config, flag) = (self.address.config.clone(), is_unreplicated.clone());
        config.notice_callback(move |notice| handle_notice(&notice, &flag));
        // Readers must not end up on a standby either, which may lag.
        if purpose == Purpose::Write || config.get_hosts().len() > 1 {
            config.target_session_attrs(TargetSessionAttrs::ReadWrite);
        }
        let client = config.connect(self.address.tls.clone()).or_else(|error| {
            // As in libpq, `prefer` falls back if the handshake fails or `pg_hba.conf` rejects TLS.
            let is_rejected = error.code() == Some(&SqlState::INVALID_AUTHORIZATION_SPECIFICATION);
            if !(is_rejected || is_tls(&error)) || config.get_ssl_mode() != SslMode::Prefer {
                return Err(error);
            }
            config.ssl_mode(SslMode::Disable).connect(NoTls)
        })?;
        Ok(Connection { client, is_unreplicated, used: Instant::now() })
    }
}

fn handle_notice(notice: &DbError, is_unreplicated: &AtomicBool) {
    if notice.parsed_severity() != Some(Severity::Warning) {
        return;
    }
    // The message is translated and may contain a counter. Its place in the source is stable.
    if notice.file().is_some_and(|file| file.ends_with("syncrep.c")) {
        is_unreplicated.store(true, Ordering::SeqCst);
    }
    if repeats::is_new(&format!("{:?}", (notice.file(), notice.line()))) {
        tracing::warn!("database warning: {}", notice.message());
    }
}

impl Drop for Place<'_> {
    fn drop(&mut self) {
        let Self(pool, purpose) = *self;
        pool.lock().used[purpose as usize] -= 1;
        pool.returned[purpose as usize].notify_one();
    }
}

impl Drop for Pool {
    /// Connections cannot be closed on an async thread, where this may happen.
    fn drop(&mut self) {
        let idle = mem::take(&mut self.lock().idle);
        let _ = thread::spawn(move || drop(idle)).join();
    }
}

#[cfg(test)]
mod tests {
    use std::panic::{AssertUnwindSafe, catch_unwind};

    use super::*;

    #[test]
    fn a_place_in_the_pool_is_free_again_after_a_panic() {
        let pool = Pool::new(Address::parse("postgres://localhost").expect("an address"), 2);
        let panicked = catch_unwind(AssertUnwindSafe(|| {
            let _place = pool.reserve(Purpose::Write);
            panic!("whoever uses the connection fails");
        }));
        assert!(panicked.is_err());
        assert_eq!(pool.lock().used, [0, 0]);
    }
}
