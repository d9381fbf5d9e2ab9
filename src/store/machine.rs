//! User code: methods and a reducer, and how the store calls them.

use serde::{Deserialize, Serialize};

use crate::raft::{Blob, Index, NodeId, Position};

/// How a message names a perform of this method. An app never calls `dispatch`, which carries its edits.
#[derive(Debug)]
pub struct CallName<'a>(pub &'a str);

impl std::fmt::Display for CallName<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.0 {
            "dispatch" => f.write_str("a change"),
            method => write!(f, "`{method}`"),
        }
    }
}

/// Why a perform was rejected: a stable code and a sentence for people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{message}")]
pub struct Failure {
    /// A stable code in capitals, such as `TIMEOUT`. Errors that a method throws may have codes of
    /// their own.
    pub code: String,
    /// What happened and what to do.
    pub message: String,
}

impl Failure {
    /// The longest message that is kept, in bytes; longer ones are cut.
    const MAX_MESSAGE: usize = 4096;

    /// What a server's log has instead of a rejection's message, because all users can read the log.
    pub const WITHHELD: &str = "the server refused this, and its reason did not arrive";

    /// A failure from its parts.
    pub fn new(code: &str, message: impl Into<String>) -> Self {
        let mut message = message.into();
        if message.len() > Self::MAX_MESSAGE {
            let mut end = Self::MAX_MESSAGE;
            while !message.is_char_boundary(end) {
                end -= 1;
            }
            message.truncate(end);
            message.push('…');
        }
        Self { code: code.chars().take(64).collect(), message }
    }

    /// For the pending performs of a user who has been removed from a room.
    pub fn revoked() -> Self {
        Self::new("FORBIDDEN", "the user's access to the room was revoked")
    }
}

/// A replicated state machine: methods judge performs, a reducer makes new states. It is Rust code
/// in tests and the user's JavaScript in a browser. States are immutable values that are cheap to
/// clone, and to compare: that two are the same may be found by their identity alone.
pub trait Machine {
    /// A state.
    type State: Clone + PartialEq;

    /// Runs a method. Returns the action to append, or `None` when there is nothing to append.
    ///
    /// # Errors
    /// When the method throws, or when its result is not an action.
    fn judge(&mut self, method: &str, args: &[u8]) -> Result<Option<Blob>, Failure>;

    /// Runs the reducer. Returns the state after `action`.
    ///
    /// # Errors
    /// When the reducer throws. Then the state does not change.
    fn reduce(&mut self, state: &Self::State, action: &[u8]) -> Result<Self::State, Failure>;

    /// Like [`Machine::reduce`], for an action whose result was exact on the leader
    /// ([`Machine::check`]), so that it need not be normalized here.
    ///
    /// # Errors
    /// As for [`Machine::reduce`].
    fn reduce_exact(&mut self, state: &Self::State, action: &[u8]) -> Result<Self::State, Failure> {
        self.reduce(state, action)
    }

    /// Like [`Machine::reduce`], for an action of the older version `from`. `is_migrated`: the state
    /// is one of this version already.
    ///
    /// # Errors
    /// Also when the action cannot be converted.
    fn reduce_old(
        &mut self,
        state: &Self::State,
        action: &[u8],
        _from: u32,
        _is_migrated: bool,
    ) -> Result<Self::State, Failure> {
        self.reduce(state, action)
    }

    /// Whether an action is a *change*: it describes its own result, and needs none of the app's code.
    fn is_change(&mut self, _action: &[u8]) -> bool {
        false
    }

    /// Checks whether a state that the reducer has made can be saved and loaded without a change.
    /// Returns whether it is *exact*: [`Machine::reduce`] found nothing to normalize.
    ///
    /// # Errors
    /// When it contains something that would be lost. Then the perform fails.
    fn check(&mut self, _state: &Self::State) -> Result<bool, Failure> {
        Ok(false)
    }

    /// Decides whether a new action may lead from one state to the other.
    ///
    /// # Errors
    /// When the state would become too large. Then the perform fails.
    fn admit(&mut self, _before: &Self::State, _after: &Self::State) -> Result<(), Failure> {
        Ok(())
    }

    /// The state as bytes.
    ///
    /// # Errors
    /// When the state contains something that cannot be serialized.
    fn save(&mut self, state: &Self::State) -> Result<Vec<u8>, Failure>;

    /// The bytes of a cluster's first state, which need not be this node's initial `state`.
    ///
    /// # Errors
    /// As for [`Machine::save`].
    fn save_first(&mut self, state: &Self::State) -> Result<Vec<u8>, Failure> {
        self.save(state)
    }

    /// The state from the bytes that [`Machine::save`] returned.
    ///
    /// # Errors
    /// When the bytes are not such a state.
    fn load(&mut self, bytes: &[u8]) -> Result<Self::State, Failure>;

    /// The same for a state that an older version of the application has saved.
    ///
    /// # Errors
    /// When the bytes are not such a state.
    fn load_old(&mut self, bytes: &[u8]) -> Result<Self::State, Failure> {
        self.load(bytes)
    }

    /// Makes a state of this version of the application of a state of an older one. Returns it as
    /// bytes.
    ///
    /// # Errors
    /// When that is not possible. Then the cluster stays at the older version.
    fn migrate(&mut self, state: &Self::State, _from: u32) -> Result<Vec<u8>, Failure> {
        self.save(state)
    }

    /// The action at `index` was committed, or a snapshot that ends there was loaded, and the
    /// committed state is the result.
    fn committed(&mut self, index: Index);
}

/// What was committed: one action, or the many actions that a snapshot contains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    /// The position of the entry, or of the last entry of the snapshot.
    pub at: Position,
    /// The action and the node that performed it. `None` for a snapshot.
    pub action: Option<(Performer, Blob)>,
    /// The caller's number of the perform, if the user here has performed it.
    pub ticket: Option<u64>,
}

/// The node that opened a session.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Performer {
    /// The number of the node.
    pub id: NodeId,
    /// The name that the node had as a member when it opened the session; empty if it had none. It
    /// is kept here because the node may not be a member any more when the name is needed.
    pub name: Blob,
}

/// Who performs a method.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct User {
    /// The node.
    pub node: Performer,
    /// What else the user's token says, as JSON. It is not in the log.
    pub claims: Option<Blob>,
}

/// A call of user code. It must run while nothing of the store is borrowed, because user code may
/// call back into the node. The result must be the store's very next input.
#[derive(Debug)]
#[must_use = "the store waits for what the call returns"]
pub enum Call<S> {
    /// [`Machine::judge`]. The method sees the store's provisional state.
    Judge {
        /// The method's name.
        method: String,
        /// Its arguments.
        args: Blob,
        /// Who performs it.
        by: User,
        /// A number for this perform, the same in each run of its method, that no other one has.
        id: u64,
    },
    /// [`Machine::reduce`].
    Reduce {
        /// The state before.
        state: S,
        /// The action.
        action: Blob,
        /// The action is not in the log yet: a state that [`Machine::check`] or
        /// [`Machine::admit`] refuses is a failure of the perform. A state behind an entry is never
        /// refused, because nodes that check differently would have different states.
        proposed: bool,
        /// The action is of this older version ([`Machine::reduce_old`]). `proposed` then says that
        /// the state is migrated already.
        from: Option<u32>,
    },
    /// [`Machine::reduce_exact`], with the state before and the action.
    ReduceExact(S, Blob),
    /// [`Machine::is_change`], for each of these actions.
    CountChanges(Vec<Blob>),
    /// [`Machine::save`].
    Save(S),
    /// [`Machine::save_first`].
    SaveFirst(S),
    /// [`Machine::load`].
    Load(Blob),
    /// [`Machine::load_old`].
    LoadOld(Blob),
    /// [`Machine::migrate`].
    Migrate {
        /// The state of the older version.
        state: S,
        /// The older version.
        from: u32,
    },
    /// [`Machine::committed`].
    Committed(Committed),
}

/// What a [`Call`] returned.
#[derive(Debug)]
pub enum Return<S> {
    /// A state: from `Reduce`, `ReduceExact`, `Load` and `LoadOld`.
    State(Result<S, Failure>),
    /// A proposed state that is exact ([`Machine::check`]): from `Reduce`.
    Exact(S),
    /// A judgement: from `Judge`.
    Judged(Result<Option<Blob>, Failure>),
    /// Bytes: from `Save`, `SaveFirst` and `Migrate`.
    Saved(Result<Vec<u8>, Failure>),
    /// A number: from `CountChanges`.
    Count(usize),
    /// Nothing: from `Committed`.
    Done,
}

impl<S> Call<S> {
    /// Runs the call on a machine.
    pub fn run<M: Machine<State = S>>(self, machine: &mut M) -> Return<S> {
        match self {
            Self::Judge { method, args, .. } => {
                Return::Judged(machine.judge(&method, args.as_slice()))
            }
            Self::Reduce { state, action, proposed, from } => {
                let next = match from {
                    Some(from) => machine.reduce_old(&state, action.as_slice(), from, proposed),
                    None => machine.reduce(&state, action.as_slice()),
                };
                match next {
                    Ok(next) if proposed => match machine.check(&next) {
                        Ok(is_exact) if from.is_none() => match machine.admit(&state, &next) {
                            Ok(()) if is_exact => Return::Exact(next),
                            admitted => Return::State(admitted.map(|()| next)),
                        },
                        checked => Return::State(checked.map(|_| next)),
                    },
                    next => Return::State(next),
                }
            }
            Self::ReduceExact(state, action) => {
                Return::State(machine.reduce_exact(&state, action.as_slice()))
            }
            Self::CountChanges(actions) => {
                Return::Count(actions.iter().filter(|it| machine.is_change(it.as_slice())).count())
            }
            Self::Save(state) => Return::Saved(machine.save(&state)),
            Self::SaveFirst(state) => Return::Saved(machine.save_first(&state)),
            Self::Migrate { state, from } => Return::Saved(machine.migrate(&state, from)),
            Self::Load(bytes) => Return::State(machine.load(bytes.as_slice())),
            Self::LoadOld(bytes) => Return::State(machine.load_old(bytes.as_slice())),
            Self::Committed(committed) => {
                machine.committed(committed.at.index);
                Return::Done
            }
        }
    }
}
