//! Compaction, InstallSnapshot (paper §7), and the chunks in which a snapshot or a large entry
//! travels.

use super::Raft;
use super::chunks::{IncomingChunks, OutgoingChunks};
use super::entry::{Entry, Payload, Snapshot};
use super::message::{AppendResult, Body, Chunked, Wants};
use super::output::{Committed, Invalid};
use super::progress::ProgressState;
use super::role::Role;
use super::trail;
use super::types::{Blob, MAX_INDEX, NodeId, Position};
use crate::mistakes::{Mistake, made};

impl Raft {
    /// A log that has a committed entry also has all committed entries before it (paper §5.3).
    pub(super) fn learn_commit(&mut self, at: Position) {
        if at.index > self.commit && self.log.contains(at) {
            self.set_commit(at.index);
        }
    }

    /// Replaces the entries up to `last` by a snapshot with the state machine's bytes `data`.
    pub(super) fn compact(&mut self, last: Position, data: Blob) {
        // The log may be compacted further already, by a snapshot from the leader.
        if last.index <= self.log.base().index || last.index > self.commit {
            return;
        }
        debug_assert!(self.log.contains(last), "a snapshot of this node's own state");
        self.log.compact(last, self.with_trail(last, data));
        self.unsaved.snapshot = true;
        if let Role::Leader(leader) = &mut self.role {
            leader.offered.take_if(|offered| offered.last.index <= last.index);
        }
    }

    /// Keeps a snapshot for peers that need one.
    pub(super) fn offer(&mut self, last: Position, data: Blob) {
        let is_good = (self.log.base().index + 1..=self.commit).contains(&last.index);
        if !is_good || !self.is_leader() {
            return;
        }
        let snapshot = self.log.snapshot_at(last, self.with_trail(last, data));
        if let Role::Leader(leader) = &mut self.role {
            leader.offered = Some(snapshot);
        }
    }

    fn with_trail(&self, last: Position, data: Blob) -> Blob {
        if self.config.has_trails { trail::append(&self.log, last.index, &data) } else { data }
    }

    /// The snapshot that was offered last, if none with as much replaces the log's beginning.
    pub(super) fn offered(&self) -> Option<&Snapshot> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.offered.as_ref()
    }

    /// Starts to send the newest snapshot to a peer in chunks: InstallSnapshot (paper §7).
    pub(super) fn send_snapshot(&mut self, id: NodeId) {
        let Role::Leader(leader) = &self.role else { return };
        let snapshot = leader.offered.as_ref().or(self.log.snapshot());
        let snapshot = snapshot.expect("what is compacted is in a snapshot");
        let of = Chunked::Snapshot { last: snapshot.last };
        // Many tabs may open at once, and the snapshot may be large.
        let same = leader.peers.values().find_map(|peer| match &peer.state {
            ProgressState::Chunks(out) if out.of == of => Some(out.data.clone()),
            _ => None,
        });
        let data = same.unwrap_or_else(|| snapshot.pack().into());
        self.begin_chunks(id, of, data);
    }

    /// Starts to send an item to a peer in chunks.
    pub(super) fn begin_chunks(&mut self, id: NodeId, of: Chunked, data: Blob) {
        let (max, patience) = (self.config.max_message_bytes, self.config.election_timeout.0);
        let Some((peer, _)) = self.peer(id) else { return };
        peer.state = ProgressState::Chunks(OutgoingChunks::new(of, data, max, patience));
        self.send_chunks(id);
    }

    /// Sends as many chunks of the item on its way to a peer as may be on their way.
    pub(super) fn send_chunks(&mut self, id: NodeId) {
        let now = self.now;
        while let Some((peer, round)) = self.peer(id)
            && let ProgressState::Chunks(chunks) = &mut peer.state
            && let Some(next) = chunks.next()
        {
            let (of, bytes) = (chunks.of, chunks.data.as_slice());
            let is_last = next.end == bytes.len();
            let body = Body::Chunk {
                of,
                total: bytes.len() as u64,
                offset: next.start as u64,
                round,
                data: Blob::from(&bytes[next.clone()]),
            };
            chunks.sent(next.end, now);
            peer.sent = Some(now);
            peer.wake(now);
            peer.round_sent = round;
            self.send(id, body);
            if is_last && let Chunked::Snapshot { last } = of {
                self.send_behind(id, last, round);
            }
        }
    }

    /// Sends the entries behind a snapshot whose last chunk is on its way. The peer would otherwise wait
    /// until its reply, which says that the snapshot is stored, has come here.
    fn send_behind(&mut self, id: NodeId, prev: Position, round: u64) {
        let (reach, max) = (self.reach(id), self.room(id));
        let mut entries = self.log.slice(prev.index + 1, max);
        entries.retain(|entry| entry.at.index <= reach && entry.payload.size() <= max);
        // The log may have been compacted further meanwhile.
        if !entries.is_empty() && self.log.contains(prev) {
            let commit = self.commit;
            self.send(id, Body::Append { prev, commit, round, entries, wants: Wants::Reply });
        }
    }

    pub(super) fn handle_chunk_reply(
        &mut self,
        from: NodeId,
        of: Chunked,
        offset: u64,
        round: u64,
    ) -> Result<(), Invalid> {
        let (now, beat) = (self.now, self.config.heartbeat_interval);
        let Some(peer) = self.record_reply(from, round)? else { return Ok(()) };
        peer.chunk_replied(of, offset, now, beat)?;
        self.release_reads();
        Ok(())
    }

    /// Takes a chunk from the leader. The item is installed or appended once all of it has arrived.
    pub(super) fn handle_chunk(
        &mut self,
        from: NodeId,
        of: Chunked,
        total: u64,
        offset: u64,
        round: u64,
        data: &Blob,
    ) -> Result<(), Invalid> {
        self.note_round(round);
        let length = data.len() as u64;
        let end = offset.checked_add(length).ok_or(Invalid::Chunk)?;
        if end > total || total > self.config.max_transfer_bytes || (length == 0 && total > 0) {
            return Err(Invalid::Chunk);
        }
        if let Some(result) = self.reply_if_not_needed(of)? {
            self.send_durable(from, Body::AppendReply { round, result });
            return Ok(());
        }
        let mut incoming = match self.incoming.take() {
            Some(incoming) if incoming.of == of && incoming.total == total => incoming,
            // A vector that grows is copied again and again. What is larger may be an error.
            _ => {
                IncomingChunks { of, total, data: Vec::with_capacity(total.min(16 << 20) as usize) }
            }
        };
        if offset == incoming.data.len() as u64 {
            incoming.data.extend_from_slice(data.as_slice());
        }
        let have = incoming.data.len() as u64;
        if have < total {
            self.incoming = Some(incoming);
            self.send_durable(from, Body::ChunkReply { of, offset: have, round });
            return Ok(());
        }
        let result = match of {
            Chunked::Snapshot { last } => {
                let snapshot = Snapshot::unpack(last, &incoming.data).ok_or(Invalid::Snapshot)?;
                self.install(snapshot)
            }
            Chunked::Entry { prev, at } => {
                let entry = Entry { at, payload: Payload::Command(incoming.data.into()) };
                self.append_entries(prev, self.commit, vec![entry])?
            }
        };
        self.send_durable(from, Body::AppendReply { round, result });
        Ok(())
    }

    /// The reply to a chunk of an item that is not needed: this log has it already, or the log
    /// check rejects the entry. `None` when the chunk is needed.
    fn reply_if_not_needed(&mut self, of: Chunked) -> Result<Option<AppendResult>, Invalid> {
        match of {
            Chunked::Snapshot { last } => {
                let possible = (1..=MAX_INDEX).contains(&last.index)
                    && (1..=self.hard.term).contains(&last.term);
                if !possible {
                    return Err(Invalid::Entries);
                }
                let overwrite = last.index > self.commit && made(Mistake::SnapshotOverNewerLog);
                if !overwrite {
                    // The log may have all entries that the snapshot covers, and perhaps more.
                    self.learn_commit(last);
                }
                let have = last.index <= self.commit && !overwrite;
                Ok(have.then_some(AppendResult::Accepted { matched: last.index }))
            }
            Chunked::Entry { prev, at } => {
                let entry = Entry { at, payload: Payload::Noop };
                self.check_entries(prev, std::slice::from_ref(&entry))?;
                if at.index <= self.commit || self.log.contains(at) {
                    Ok(Some(AppendResult::Accepted { matched: at.index }))
                } else if !self.log.contains(prev) {
                    let hint = self.log.agreement(prev);
                    Ok(Some(AppendResult::Rejected { prev: prev.index, hint }))
                } else {
                    Ok(None)
                }
            }
        }
    }

    /// Replaces the log and the state by a snapshot, which is newer than the commit index.
    fn install(&mut self, snapshot: Snapshot) -> AppendResult {
        debug_assert!(
            snapshot.last.index > self.commit,
            "`reply_if_not_needed` sorted the others out"
        );
        let last = snapshot.last;
        self.log.reset(snapshot.clone());
        self.durable = 0;
        self.commit_when_durable = last.index;
        self.unsaved.entries_from = None;
        self.unsaved.snapshot = true;
        self.unsaved.reset = true;
        self.set_commit(last.index);
        self.reported = last.index;
        self.out.committed.push(Committed::Snapshot(snapshot));
        AppendResult::Accepted { matched: last.index }
    }
}
