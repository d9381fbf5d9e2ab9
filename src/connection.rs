//! The life of a connection to a relay: when to get a token, when to connect, when a silent line counts
//! as lost, and when to try again. Rooms and fixed clusters have the same.
//!
//! It is pure: the host says what happens and when, and does what it gets as an answer. So the simulator
//! of rooms runs what ships.
//!
//! **Silence.** The relay says nothing when there is nothing to say, and a line that is dead looks the
//! same. So it is asked for an answer when nothing was heard for a while, sooner if this side has said
//! something. Scripts cannot see the relay's pings.
//!
//! **Late timers.** Browsers slow down hidden pages, and computers sleep. When a timer was late, what has
//! arrived meanwhile may not have been read yet, so silence proves nothing: the relay is asked once more.
//!
//! **Pauses** between attempts grow until a connection has been of use. Most of each is random, so that
//! not all pages come back at the same moment. A perform or a call of `reconnect()` shortens the pause,
//! but attempts stay some time apart.

use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use crate::raft::Time;

/// An attempt to connect is given up after so long, in ms.
const MAX_CONNECTING: Time = 10_000;
/// After so long a silence the relay is asked for an answer, in ms.
const MAX_SILENCE: Time = 8_000;
/// The same after this side has said something.
const MAX_UNANSWERED: Time = 4_000;
/// How long the relay has for its answer, in ms.
const ANSWER: Time = 4_000;
/// The same when there is reason for doubt: after a sleep, or with another network.
const QUICK_ANSWER: Time = 2_000;
/// A timer is late if it fires so much after its time, in ms.
const LATE: Time = 1_000;
/// A connection that has lasted so long was of use, in ms.
const USEFUL: Time = 5_000;
/// The first and the longest pause between two attempts to connect, in ms.
const PAUSES: (Time, Time) = (400, 5_000);
/// The same between two questions for a token. A login server that is down must not cost more.
const TOKEN_PAUSES: (Time, Time) = (1_000, 300_000);
/// A perform causes an attempt at most so often, in ms.
const PERFORM_INTERVAL: Time = 3_000;
/// The same for [`Connection::reconnect`], which an app may call after each error.
const RECONNECT_INTERVAL: Time = 1_000;
/// Shorter outages are not explained to the user, in ms: after a restart all are back sooner.
const LONG_OUTAGE: Time = 10_000;

/// What the host is to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Ask the user's function for a token.
    GetToken,
    /// Open a connection.
    Connect,
    /// Drop the connection, open or not. What it still says does not count.
    Drop,
    /// Make the relay answer.
    Ask,
    /// Find out why there is no connection, and tell the user.
    Explain,
}

/// Why a connection has ended, or did not come about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// For a reason that may pass.
    Lost,
    /// The relay does not take the token.
    Refused,
    /// The token has expired.
    Expired,
    /// For ever.
    Final,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// It has not begun, or has ended for ever.
    Idle,
    /// Until the next attempt.
    Waiting {
        until: Time,
    },
    /// The user's function was asked for a token. The host knows how long that may take.
    GettingToken {
        /// The app has asked for a new one since, for example after a login.
        is_outdated: bool,
    },
    /// Until it is given up.
    Connecting {
        until: Time,
    },
    Open(Open),
}

/// An open connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Open {
    since: Time,
    /// Something has arrived.
    is_heard: bool,
    /// Until when silence is nothing special; or, if the relay was asked, for how long it can answer.
    until: Time,
    is_asked: bool,
    /// The last question was asked because a timer was late.
    was_late: bool,
}

/// The connection of one node.
#[derive(Clone, Debug)]
pub struct Connection {
    rng: Xoshiro256PlusPlus,
    /// Each connection needs a token, which a function gives.
    has_tokens: bool,
    state: State,
    /// How many attempts there were since a connection was of use.
    attempts: u32,
    /// How often there was no good token since the relay has let this node in.
    refusals: u32,
    /// When the last attempt began.
    began: Time,
    /// The user has acted since then, so the next pause ends by this time.
    retry_by: Time,
    /// When to explain the present outage, unless it was.
    explain_at: Option<Time>,
}

impl Connection {
    /// A connection that has not begun. `has_tokens`: a function gives a token for each attempt.
    pub fn new(has_tokens: bool, seed: u64) -> Self {
        Self {
            rng: Xoshiro256PlusPlus::seed_from_u64(seed),
            has_tokens,
            state: State::Idle,
            attempts: 0,
            refusals: 0,
            began: 0,
            retry_by: Time::MAX,
            explain_at: None,
        }
    }

    /// Begins.
    pub fn start(&mut self, now: Time) -> Vec<Action> {
        self.explain_at = Some(now + LONG_OUTAGE);
        vec![self.begin(now)]
    }

    fn begin(&mut self, now: Time) -> Action {
        (self.began, self.retry_by) = (now, Time::MAX);
        if self.has_tokens {
            self.state = State::GettingToken { is_outdated: false };
            return Action::GetToken;
        }
        self.connect(now)
    }

    fn connect(&mut self, now: Time) -> Action {
        self.state = State::Connecting { until: now + MAX_CONNECTING };
        Action::Connect
    }

    /// The user's function has given a token, or has failed.
    pub fn got_token(&mut self, now: Time, is_good: bool) -> Vec<Action> {
        match self.state {
            State::GettingToken { .. } if !is_good => self.wait_for_token(now),
            State::GettingToken { is_outdated: true } => self.wait(self.retry_by),
            State::GettingToken { is_outdated: false } => return vec![self.connect(now)],
            _ => {}
        }
        Vec::new()
    }

    fn wait_for_token(&mut self, now: Time) {
        let until = now + self.pause(TOKEN_PAUSES, self.refusals);
        self.refusals += 1;
        self.wait(until);
        // The user learns that there is no token.
        self.explain_at = Some(Time::MAX);
    }

    fn wait(&mut self, until: Time) {
        self.state = State::Waiting { until: until.min(self.retry_by) };
    }

    /// The user has performed something while there is no connection.
    pub fn performed(&mut self) {
        self.retry_within(PERFORM_INTERVAL);
    }

    /// The app wants a new connection, with a new token.
    pub fn reconnect(&mut self, now: Time) -> Vec<Action> {
        self.retry_within(RECONNECT_INTERVAL);
        if let State::GettingToken { is_outdated } = &mut self.state {
            *is_outdated = true;
        }
        if !matches!(self.state, State::Connecting { .. } | State::Open(_)) {
            return Vec::new();
        }
        self.explain_at.get_or_insert(now + LONG_OUTAGE);
        self.wait(self.retry_by);
        vec![Action::Drop]
    }

    /// Shortens the current pause, or the one after the current attempt.
    fn retry_within(&mut self, interval: Time) {
        self.retry_by = self.retry_by.min(self.began + interval);
        if let State::Waiting { until } = self.state {
            self.wait(until);
        }
    }

    /// The pause after so many attempts: it doubles with each, and most of it is random.
    fn pause(&mut self, (first, longest): (Time, Time), attempts: u32) -> Time {
        let most = (first << attempts.min(20)).min(longest);
        self.rng.random_range(most / 8..=most)
    }

    /// Another socket to the same server has opened. A browser makes one handshake at a time, so the wait
    /// for this one's turn is no sign of an outage.
    pub fn advanced(&mut self, now: Time) {
        if let State::Connecting { until } = &mut self.state {
            *until = now + MAX_CONNECTING;
            self.explain_at = self.explain_at.map(|at| at.max(now + LONG_OUTAGE));
        }
    }

    /// The connection is open, which does not mean that the relay has let this node in.
    pub fn opened(&mut self, now: Time) {
        if matches!(self.state, State::Connecting { .. }) {
            self.state = State::Open(Open {
                since: now,
                is_heard: false,
                until: now + MAX_UNANSWERED,
                is_asked: false,
                was_late: false,
            });
        }
    }

    /// Something has arrived.
    pub fn heard(&mut self, now: Time) {
        if let State::Open(open) = &mut self.state {
            (open.is_heard, open.is_asked, open.was_late) = (true, false, false);
            open.until = now + MAX_SILENCE;
            (self.refusals, self.explain_at, self.retry_by) = (0, None, Time::MAX);
        }
    }

    /// This side has said something, which should have an answer.
    pub fn said(&mut self, now: Time) {
        if let State::Open(open) = &mut self.state
            && !open.is_asked
        {
            open.until = open.until.min(now + MAX_UNANSWERED);
        }
    }

    /// The page is shown again, or the network is back.
    pub fn woke(&mut self, now: Time) -> Vec<Action> {
        match &mut self.state {
            State::Waiting { until } => *until = now,
            // It was begun with the network that is gone.
            State::Connecting { until } if now + MAX_CONNECTING >= *until + QUICK_ANSWER => {
                return vec![Action::Drop, self.connect(now)];
            }
            State::Open(open) if !open.is_asked => {
                (open.is_asked, open.until) = (true, now + QUICK_ANSWER);
                return vec![Action::Ask];
            }
            _ => {}
        }
        self.tick(now)
    }

    /// The connection has ended.
    pub fn ended(&mut self, now: Time, why: End) -> Vec<Action> {
        if let State::Open(Open { since, is_heard, .. }) = self.state
            && is_heard
            && now >= since + USEFUL
        {
            self.attempts = 0;
        }
        self.explain_at.get_or_insert(now + LONG_OUTAGE);
        match why {
            End::Final => (self.state, self.explain_at) = (State::Idle, None),
            End::Refused if self.has_tokens => self.wait_for_token(now),
            // The next one may be good, and if it is not, the function is asked with pauses.
            End::Expired if self.has_tokens && self.refusals == 0 => {
                self.refusals = 1;
                return vec![self.begin(now)];
            }
            End::Expired if self.has_tokens => self.wait_for_token(now),
            End::Lost | End::Refused | End::Expired => {
                let until = now + self.pause(PAUSES, self.attempts);
                self.attempts += 1;
                self.wait(until);
            }
        }
        Vec::new()
    }

    /// When to call [`Connection::tick`] next.
    pub fn deadline(&self) -> Option<Time> {
        let next = match self.state {
            State::Idle => return None,
            State::GettingToken { .. } => return None,
            State::Waiting { until } | State::Connecting { until } => Some(until),
            State::Open(open) => Some(open.until),
        };
        next.into_iter().chain(self.explain_at).min()
    }

    /// Time has passed.
    pub fn tick(&mut self, now: Time) -> Vec<Action> {
        let mut actions = Vec::new();
        if matches!(self.state, State::GettingToken { .. }) {
            return actions;
        }
        if self.explain_at.is_some_and(|at| now >= at) {
            // Once an outage.
            self.explain_at = Some(Time::MAX);
            actions.push(Action::Explain);
        }
        match self.state {
            State::Waiting { until } if now >= until => actions.push(self.begin(now)),
            State::Connecting { until } if now >= until => {
                actions.push(Action::Drop);
                actions.extend(self.ended(now, End::Lost));
            }
            State::Open(open) if now >= open.until => {
                let is_late = now >= open.until + LATE && !open.was_late;
                if open.is_asked && !is_late {
                    actions.push(Action::Drop);
                    actions.extend(self.ended(now, End::Lost));
                } else {
                    let until = now + if is_late { QUICK_ANSWER } else { ANSWER };
                    self.state =
                        State::Open(Open { until, is_asked: true, was_late: is_late, ..open });
                    actions.push(Action::Ask);
                }
            }
            _ => {}
        }
        actions
    }
}
