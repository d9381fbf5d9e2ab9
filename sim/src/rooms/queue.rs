//! The journals that a browser stores of its pages' performs, so that the next page can resend them.
//!
//! A page finds the journals of the pages that were open in its place before, and is the same guest.
//! The package's simulator covers locks, secrets and localStorage.

use conflux::client::{Journal, JournalId};

use super::*;

/// What is stored in one place.
#[derive(Debug, Default)]
pub(super) struct Queue {
    /// What is durable of each journal. The first is the present page's own, and the rest are those
    /// of earlier pages, oldest first. A deleted one is empty.
    files: Vec<Vec<u8>>,
    pub(super) writes: VecDeque<client::Record>,
    /// The performs that the present page has found.
    inherited: Vec<OpId>,
    /// What was asked before that page. The rest of it died with the pages of the time.
    before: OpId,
}

impl Page {
    /// Takes over the identity and the journals of a page that is gone, if it has stored any.
    pub(super) fn inherit(&mut self, gone: &mut Self) {
        let mut files = std::mem::take(&mut gone.queue.files);
        if !files.is_empty() {
            files.rotate_left(1);
            files.retain(|file| !file.is_empty());
            self.queue.files = [vec![Vec::new()], files].concat();
            self.user = gone.user.clone();
            (self.client, self.machine.client) = (gone.client, gone.client);
        }
    }
}

impl Queue {
    /// Whether the present page has to settle this.
    pub(super) fn has(&self, op: OpId) -> bool {
        op > self.before || self.inherited.contains(&op)
    }

    /// The next writes are durable. Returns the journal and the number of the last one.
    pub(super) fn finish(&mut self, count: usize) -> Option<(JournalId, u64)> {
        self.files.resize(self.files.len().max(1), Vec::new());
        let done = self.writes.drain(..count).map(|record| {
            let file = &mut self.files[record.journal as usize];
            if record.begins {
                file.clear();
            }
            if record.number > 0 {
                file.extend(record.bytes);
            }
            (record.journal, record.number)
        });
        done.last()
    }
}

impl World {
    /// The page resumes the journals of the earlier pages in its place, and may send from then on.
    pub(super) fn recover(&mut self, page: usize) -> Check {
        self.pages[page].queue.before = self.histories[0].ops().len() as OpId;
        self.resume_journals(page)
    }

    /// A page that has left its earlier journals takes them again once it works.
    pub(super) fn restart_recovery(&mut self, page: usize) -> Check {
        let it = &mut self.pages[page];
        if !it.asked.must_restart() || !it.queue.writes.is_empty() {
            return Ok(());
        }
        it.asked.hold(true);
        self.resume_journals(page)
    }

    fn resume_journals(&mut self, page: usize) -> Check {
        let it = &mut self.pages[page];
        let now = it.clock.read(self.now);
        for (id, file) in (0..).zip(&it.queue.files).skip(1).filter(|(_, it)| !it.is_empty()) {
            let journal =
                Journal::read(file, &[]).ok_or("a page has stored an unreadable journal")?;
            let op = |it: &client::Queued| postcard::from_bytes::<Args>(it.args.as_slice());
            let ops: Result<Vec<_>, _> =
                journal.performs().map(|it| op(it).map(|it| it.op)).collect();
            let ops = ops.map_err(|error| format!("a page has stored nonsense: {error}"))?;
            it.asked.resume(now, (id, journal), 0, ops.iter().copied().map(u64::from));
            ops.iter().for_each(|op| self.histories[0].convert(*op, it.machine.version));
            it.queue.inherited.extend(ops);
        }
        it.asked.hold(false);
        let inherited = it.queue.inherited.clone();
        self.stats.inherited += inherited.len() as u64;
        self.stats.chains += u64::from(it.queue.files.len() > 2);
        note!(self, "page {page} resumes {inherited:?}");
        self.write_queue(page);
        Ok(())
    }

    /// Begins to write what has changed.
    pub(super) fn write_queue(&mut self, page: usize) {
        while let Some(record) = self.pages[page].asked.take_record() {
            self.pages[page].queue.writes.push_back(record);
            let (start, at) = (self.pages[page].start, self.now + self.delay(20_000));
            self.schedule(at, Event::Kept { page, start });
        }
    }

    pub(super) fn queue_written(&mut self, page: usize) -> Check {
        let count = self.pages[page].queue.writes.len().min(1);
        let Some((journal, number)) = self.pages[page].queue.finish(count) else { return Ok(()) };
        self.ask_client(page, |client, _| client.kept(journal, number))
    }
}
