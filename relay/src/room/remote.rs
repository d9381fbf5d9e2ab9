//! A branch whose room is at another relay.

use std::sync::Arc;

use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep_until};

use super::branch::Branch;
use super::bus::Bus;
use super::events::Event;
use super::messages::{RelayId, ToBranch, ToRoom};
use super::occupancy::Occupancy;
use super::task::End;
use crate::queue::CloseReason;
use crate::socket::stopped;

/// A branch whose room is at another relay.
pub(super) struct Remote {
    room: Arc<str>,
    keeper: RelayId,
    branch: Branch,
    bus: Bus,
    occupancy: Occupancy,
}

impl Remote {
    pub(super) fn new(
        room: Arc<str>,
        keeper: RelayId,
        branch: Branch,
        bus: Bus,
        occupancy: Occupancy,
    ) -> Self {
        Self { room, keeper, branch, bus, occupancy }
    }

    /// Passes everything on to the relay that keeps the room, and back, until there is a reason to end.
    pub(super) async fn run(
        &mut self,
        events: &mut mpsc::UnboundedReceiver<Event>,
        stopping: &mut watch::Receiver<bool>,
    ) -> End {
        let mut quiet_since = Instant::now();
        loop {
            let is_quiet = self.branch.is_empty();
            let quiet_at = quiet_since + self.occupancy.linger();
            tokio::select! {
                biased;
                () = stopped(stopping) => return End::Stopping,
                () = sleep_until(quiet_at), if is_quiet => return End::Quiet,
                Some(event) = events.recv() => {
                    if let Some(end) = self.handle(event) {
                        return end;
                    }
                }
            }
            for message in self.branch.take() {
                quiet_since = Instant::now();
                if matches!(message, ToRoom::Arrived(_) | ToRoom::Left(_)) {
                    self.occupancy.update(self.branch.visitors());
                }
                self.bus.to_room(self.keeper, &self.room, message);
            }
        }
    }

    /// Closes the connections of all guests, who are gone for the room as well.
    pub(super) fn close_all(&mut self, reason: &CloseReason) {
        self.branch.close_all(reason);
        for message in self.branch.leave_all() {
            self.bus.to_room(self.keeper, &self.room, message);
        }
    }

    fn handle(&mut self, event: Event) -> Option<End> {
        match self.branch.handle(event)? {
            Event::FromRoom(relay, ToBranch::CloseAll(reason)) if relay == self.keeper => {
                self.branch.close_all(&reason);
                return Some(End::Over);
            }
            Event::FromRoom(relay, message) if relay == self.keeper => self.branch.receive(message),
            Event::RelayLost(relay) if relay == self.keeper => return Some(End::Over),
            // That one believes that the room is here.
            Event::FromBranch(relay, ToRoom::Arrived(_)) => {
                let over = ToBranch::CloseAll(CloseReason::Reopened);
                self.bus.to_branch(relay, &self.room, over);
            }
            Event::Failed(error) => return Some(End::Failed(error)),
            _ => {}
        }
        None
    }
}
