//! How a page gets its connection and keeps it: the core's [`Connection`] decides.

use super::*;

impl World {
    /// Something happens to a page's connection. Does what it then wants, and sets its timer.
    pub(super) fn line(
        &mut self,
        page: usize,
        happens: impl FnOnce(&mut Connection, Time) -> Vec<Action>,
    ) -> Check {
        let (now, it) = (self.now, &mut self.pages[page]);
        let start = it.start;
        for action in happens(&mut it.connection, it.clock.read(now)) {
            match action {
                Action::GetToken => {
                    let is_good = self.rng.random_ratio(2, 3);
                    let at = self.now + self.delay(15_000_000);
                    self.schedule(at, Event::Token { page, start, is_good });
                }
                Action::Connect => self.connect(page),
                Action::Drop => {
                    if let Some(link) = self.pages[page].link.take() {
                        note!(self, "page {page} drops connection {link}, which is silent");
                        self.close_link(link, Side::Guest);
                        self.feed(page, node::Input::Connected(false))?;
                    }
                }
                Action::Ask => self.send(page, Frame::Ask),
                Action::Explain => self.stats.explained += 1,
            }
        }
        self.arm_line(page);
        Ok(())
    }

    pub(super) fn arm_line(&mut self, page: usize) {
        let (now, it) = (self.now, &mut self.pages[page]);
        let Some(deadline) = it.connection.deadline().filter(|_| it.open) else { return };
        let at = it.clock.when(now, deadline).max(now + 1);
        if it.line_timer.is_none_or(|timer| timer > at) {
            it.line_timer = Some(at);
            let start = it.start;
            self.schedule(at, Event::Line { page, start });
        }
    }

    /// The timer fires, or fired before it was put off.
    pub(super) fn line_timer(&mut self, page: usize) -> Check {
        if self.pages[page].line_timer.is_none_or(|timer| timer > self.now) {
            return Ok(());
        }
        self.pages[page].line_timer = None;
        self.line(page, Connection::tick)
    }

    /// A page has a network again, which its browser tells it.
    pub(super) fn online(&mut self, page: usize) -> Check {
        self.pages[page].offline = false;
        match self.pages[page].frozen {
            Frozen::No => self.line(page, Connection::woke),
            _ => Ok(()),
        }
    }

    /// A page has heard something.
    pub(super) fn heard(&mut self, page: usize) -> Check {
        self.line(page, |it, now| {
            it.heard(now);
            Vec::new()
        })
    }
}
