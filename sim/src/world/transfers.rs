//! Large performs and bursts on slow links, in a cluster without faults. Two rules must hold: the
//! bytes sent stay close to the bytes needed, and afterwards the delay returns to its floor.

use super::*;

/// How many transfers a run has.
const TRANSFERS: u64 = 3;
/// How many bytes a node may send for every 100 that it must.
const MAX_PERCENT: u64 = 120;
/// What heartbeats and their replies may take, in bytes per second and member.
const IDLE_RATE: u64 = 3_000;
/// What a perform needs besides its padding, in bytes: its fields, a frame and acknowledgements.
const OVERHEAD: usize = 150;

/// One member's performs, and a small one after all members have applied them.
#[derive(Debug)]
pub(super) struct Transfer {
    client: usize,
    leader: usize,
    /// The size of the performs.
    bytes: u64,
    began: Micros,
    /// What each process had sent before.
    sent: Vec<u64>,
    /// When the small perform was issued.
    followed: Option<Micros>,
    /// When the last perform settled.
    pub(super) settled: Micros,
}

impl World {
    /// All members have applied everything. Starts the next step, or ends the run.
    pub(super) fn advance_transfers(&mut self, members: &[usize]) -> Check {
        if let Some(transfer) = self.transfer.as_mut().filter(|it| it.followed.is_none()) {
            transfer.followed = Some(self.now);
            let client = transfer.client;
            return self.upload(client, 1, 0);
        }
        if let Some(transfer) = self.transfer.take() {
            self.check_transfer(&transfer)?;
        }
        if self.stats.transfers == TRANSFERS {
            self.done = true;
            return Ok(());
        }
        self.stats.transfers += 1;
        let leads = |p: &Process| p.node.raft().is_some_and(raft::Raft::is_leader);
        let leader = self.processes.iter().position(leads).ok_or("the leader is lost")?;
        let client = members[self.rng.random_range(0..members.len())];
        let (count, most) =
            [(1, 1_000_000), (4, 900_000), (8, 250_000), (60, 30_000)][self.rng.random_range(0..4)];
        let size = self.rng.random_range(most / 4..most);
        note!(self, "{} performs {count} times {size} bytes", name(client));
        let sent = self.links.iter().map(|link| link.up.bytes).collect();
        let bytes = (count * (size + OVERHEAD)) as u64;
        self.transfer = Some(Transfer {
            client,
            leader,
            bytes,
            began: self.now,
            sent,
            followed: None,
            settled: 0,
        });
        // Each transfer has the whole time to settle.
        self.leader_agreed = Some(self.now);
        self.upload(client, count, size)
    }

    fn upload(&mut self, process: usize, count: usize, size: usize) -> Check {
        let (now, padding) = (self.local(process), Blob::from(vec![b'.'; size]));
        for _ in 0..count {
            let op = self.call(process, Asked::Perform(Method::Set));
            let perform = self.history.op(op).perform(op, Method::Set, padding.clone(), None);
            self.processes[process].asked.perform(now, perform);
        }
        self.feed(process, node::Input::Tick)
    }

    fn check_transfer(&mut self, transfer: &Transfer) -> Check {
        let mut broken = Vec::new();
        let members = self.size as u64;
        let idle = IDLE_RATE * members * (self.now - transfer.began).div_ceil(1_000_000);
        for (process, before) in transfer.sent.iter().enumerate() {
            let is_client = process == transfer.client;
            let copies = if process == transfer.leader { members - 1 } else { is_client.into() };
            let (sent, needed) = (self.links[process].up.bytes - before, copies * transfer.bytes);
            self.stats.bytes_sent += sent;
            self.stats.bytes_needed += needed;
            if sent > needed * MAX_PERCENT / 100 + idle {
                broken.push(format!(
                    "{} sends {sent} bytes where {needed} are needed",
                    name(process)
                ));
            }
        }
        // Two round trips, and a heartbeat interval for storage and small messages.
        let floor = 4 * self.conditions.latency.1 + 1_000 * self.conditions.heartbeat;
        let delay = transfer.followed.map_or(0, |at| transfer.settled - at);
        if delay > floor {
            broken.push(format!("a small perform takes {} ms after a transfer", delay / 1000));
        }
        if self.clusters.iter().any(|(_, cluster)| cluster.elections() > 1) {
            broken.push("a transfer causes an election".into());
        }
        if broken.is_empty() { Ok(()) } else { Err(broken.join("; ")) }
    }
}
