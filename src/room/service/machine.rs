//! Routes inputs and messages between a relay's branch and the room's owner.

use std::mem;

use super::branch::Branch;
use super::close::CloseReason;
use super::frames::Frames;
use super::messages::{RelayId, ToBranch, ToRoom};
use super::owner::Owner;
use super::types::{Config, Demand, Effect, Input, StopReason};
use super::visitor::Visitor;
use crate::raft::Time;
use crate::room::protocol::{GuestId, Position};

/// Where the room's owner runs.
#[derive(Debug)]
enum Location {
    Local(Box<Owner>),
    Remote(RelayId),
}

/// One room at one relay.
#[derive(Debug)]
pub struct Service {
    branch: Branch,
    owner: Location,
}

impl Service {
    /// Owns a room whose log ends at `end`, with its newest snapshot at `newest`.
    pub fn owning(
        room: &str,
        config: Config,
        end: Position,
        newest: Option<Position>,
        seed: u64,
    ) -> Self {
        let frames = Frames::new(room);
        let owner = Location::Local(Box::new(Owner::new(frames, config, end, newest, seed)));
        Self { branch: Branch::new(frames, config, seed), owner }
    }

    /// Serves the local guests of a room that another relay owns.
    pub fn branch_of(room: &str, config: Config, owner: RelayId, seed: u64) -> Self {
        let branch = Branch::new(Frames::new(room), config, seed);
        Self { branch, owner: Location::Remote(owner) }
    }

    fn local(&self) -> Option<&Owner> {
        if let Location::Local(owner) = &self.owner { Some(owner) } else { None }
    }

    /// When to pass [`Input::Tick`], in ms.
    pub fn deadline(&self) -> Option<Time> {
        self.local()?.deadline()
    }

    /// The last position known to be durable; `None` if another relay owns the room.
    pub fn end(&self) -> Option<Position> {
        self.local().map(|owner| owner.keeper.end())
    }

    /// The current judge; `None` also if another relay owns the room.
    pub fn judge(&self) -> Option<GuestId> {
        self.local()?.judge()
    }

    /// What the room needs from servers; `None` also if another relay owns it.
    pub fn demand(&self) -> Option<Demand> {
        self.local()?.demand()
    }

    /// Whether all guests only serve HTTP requests; `None` without guests.
    pub fn is_for_requests(&self) -> Option<bool> {
        // Users have higher connection ids than requests.
        let last = self.local().map_or(self.branch.last_visitor(), Owner::last_visitor);
        last.map(Visitor::is_for_requests)
    }

    /// Handles an input at this time, in ms.
    #[must_use]
    pub fn handle(&mut self, now: Time, input: Input) -> Vec<Effect> {
        let is_last = matches!(input, Input::Close(_));
        let branch = &mut self.branch;
        match (input, &mut self.owner) {
            (Input::Connected(visitor, order), _) => branch.handle_connect(visitor, order),
            (Input::Remembers(socket, epoch), _) => branch.handle_memory(socket, epoch),
            (Input::Received(socket, received), _) => branch.handle_received(socket, received),
            (Input::Progress(socket), _) => branch.handle_progress(socket),
            (Input::Silent(socket, is_silent), _) => branch.handle_silence(socket, is_silent),
            (Input::Renewed(socket, name, claims), _) => {
                branch.handle_renewal(socket, name, claims)
            }
            (Input::Expired(socket), _) => branch.handle_expiry(socket),
            (Input::Disconnected(socket), _) => branch.handle_disconnect(socket),
            (Input::Revoked(guest), _) => branch.to_owner.push(ToRoom::Revoked(guest)),
            (Input::Replayed(replay), _) => branch.handle_replayed(replay),
            (input, Location::Local(owner)) => owner.handle(now, input),
            (input, Location::Remote(owner)) => handle_remote(branch, *owner, input),
        }
        match &mut self.owner {
            Location::Remote(owner) => {
                let messages = branch.to_owner.drain(..).map(|it| Effect::ToOwner(*owner, it));
                branch.effects.extend(messages);
            }
            Location::Local(owner) => loop {
                branch.effects.append(&mut owner.effects);
                owner.to_branch.drain(..).for_each(|message| branch.handle_owner(message));
                // A closing room must not appoint a new judge for each guest that leaves.
                if branch.to_owner.is_empty() || is_last {
                    break;
                }
                branch.to_owner.drain(..).for_each(|it| owner.handle_branch(now, None, it));
            },
        }
        mem::take(&mut branch.effects)
    }
}

/// Handles the remaining inputs of a branch whose owner is another relay.
fn handle_remote(branch: &mut Branch, owner: RelayId, input: Input) {
    let stop = Effect::Stop(StopReason::Superseded);
    match input {
        Input::FromOwner(relay, message) if relay == owner => {
            let stops = matches!(message, ToBranch::CloseAll(_));
            branch.handle_owner(message);
            branch.effects.extend(stops.then_some(stop));
        }
        Input::RelayLost(relay) if relay == owner => branch.effects.push(stop),
        // That relay believes that this one owns the room.
        Input::FromBranch(relay, ToRoom::Arrived(_)) => {
            branch.effects.push(Effect::ToBranch(relay, ToBranch::CloseAll(CloseReason::Reopened)));
        }
        Input::Close(reason) => branch.handle_owner(ToBranch::CloseAll(reason)),
        _ => {}
    }
}
