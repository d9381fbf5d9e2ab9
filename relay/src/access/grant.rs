//! Authorization. Every socket and every HTTP route for rooms gets its [`Grant`] from [`authorize`].

use std::time::UNIX_EPOCH;

use tokio::sync::watch;

use super::revocations::{Revoked, UserId, user_id};
use crate::Relay;
use crate::queue::CloseReason;
use crate::tokens::{Access, Scope};

/// With this close code, clients ask `channel.token` for another token.
const REVOKED: CloseReason =
    CloseReason::Unauthorized("the token was revoked: get one with a later `iat`");
const UNCHECKED: CloseReason = CloseReason::Unauthorized(
    "this relay cannot check tokens: start it with --auth-key, or send no token",
);

/// What a client may do, and in which rooms, until its token is revoked.
#[derive(Clone)]
pub(crate) struct Grant {
    pub(crate) scope: Scope,
    pub(crate) access: Access,
    /// The token's `iat` in ms; 0 if it has no plausible one.
    pub(crate) issued: u64,
    user: UserId,
    revoked: watch::Receiver<Revoked>,
}

/// Checks a token for the `wanted` rooms, by default for all that it covers. A relay without tokens
/// grants single rooms only, because their names are their passwords.
pub(crate) async fn authorize(
    relay: &Relay,
    token: Option<&str>,
    wanted: Option<Scope>,
) -> Result<Grant, CloseReason> {
    let (scope, access) = match (&relay.tokens, &wanted) {
        (Some(tokens), _) => {
            let verified = tokens.verify(token)?;
            relay.revocations.load().await.map_err(CloseReason::Stopped)?;
            verified
        }
        // Its sender expects the token's limits to hold.
        (None, _) if token.is_some_and(|it| !it.is_empty()) => return Err(UNCHECKED),
        (None, Some(room @ Scope::Room(_))) => (room.clone(), Access::open()),
        (None, _) => {
            let why = "this requires tokens: start the relay with --auth-key";
            return Err(CloseReason::Forbidden(why.into()));
        }
    };
    // A token that is dated in the future must not escape revocation.
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs_f64();
    let issued = access.issued.filter(|issued| *issued <= now + f64::from(relay.options.leeway));
    let issued = (issued.unwrap_or_default() * 1e3).round() as u64;
    let user = user_id(&access.subject);
    Grant { scope, access, issued, user, revoked: relay.revocations.watch(&user) }.narrow(wanted)
}

impl Grant {
    /// Restricts the grant to the `wanted` rooms. Fails unless it is valid for them.
    pub(crate) fn narrow(mut self, wanted: Option<Scope>) -> Result<Self, CloseReason> {
        if let Some(wanted) = wanted {
            if !contains(&self.scope, &wanted) {
                let why = match (&self.scope, wanted) {
                    (Scope::Room(_), Scope::Room(_)) => "`room` names a different room",
                    (Scope::Room(_), _) => "`room` covers one room only: use `roomPrefix`",
                    (_, Scope::Room(_)) => "`roomPrefix` does not cover this room",
                    _ => "`roomPrefix` does not cover this prefix",
                };
                return Err(CloseReason::Forbidden(format!("the token's claim {why}").into()));
            }
            self.scope = wanted;
        }
        self.check().map(|()| self)
    }

    /// Fails if the token is revoked for all of the grant's rooms.
    pub(crate) fn check(&self) -> Result<(), CloseReason> {
        self.refuse_if(|revoked| contains(revoked, &self.scope))
    }

    /// Fails if the token is revoked for any of the grant's rooms.
    pub(crate) fn check_every_room(&self) -> Result<(), CloseReason> {
        self.refuse_if(|revoked| contains(revoked, &self.scope) || contains(&self.scope, revoked))
    }

    pub(crate) fn allows(&self, room: &str) -> bool {
        self.scope.covers(room) && self.refuse_if(|revoked| revoked.covers(room)).is_ok()
    }

    /// Waits until [`Grant::check`] fails.
    pub(crate) async fn revoked(&self) -> CloseReason {
        let mut changes = self.revoked.clone();
        while self.check().is_ok() {
            if changes.changed().await.is_err() {
                return CloseReason::GoingAway;
            }
        }
        REVOKED
    }

    /// Waits until the token is revoked or expires, for connections that cannot renew it.
    pub(crate) async fn ended(self) -> CloseReason {
        let Some(life) = self.access.life else { return self.revoked().await };
        tokio::time::timeout(life, self.revoked()).await.unwrap_or(CloseReason::Expired)
    }

    fn refuse_if(&self, applies: impl Fn(&Scope) -> bool) -> Result<(), CloseReason> {
        let revoked = self.revoked.borrow();
        let mut scopes = revoked.get(&self.user).into_iter().flatten();
        let is_revoked = scopes.any(|(scope, until)| self.issued <= *until && applies(scope));
        if is_revoked { Err(REVOKED) } else { Ok(()) }
    }
}

/// Waits until the latest of a connection's grants is revoked. Each token renewal replaces it.
pub(crate) async fn latest_revoked(grants: &watch::Sender<Grant>) -> CloseReason {
    let mut renewals = grants.subscribe();
    loop {
        let grant = renewals.borrow_and_update().clone();
        tokio::select! {
            biased;
            _ = renewals.changed() => {}
            reason = grant.revoked() => return reason,
        }
    }
}

fn contains(outer: &Scope, inner: &Scope) -> bool {
    match (outer, inner) {
        (Scope::Room(_), Scope::Prefix(_)) => false,
        (_, Scope::Room(name) | Scope::Prefix(name)) => outer.covers(name),
    }
}
