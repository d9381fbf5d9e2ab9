//! Hears of each action in a room, for programs that listen by HTTP.

use std::sync::Arc;

use conflux::host::transport::Message;
use conflux::room::{FromRelay, ToRelay};
use futures_util::stream::{self, Stream};

use super::contents::{Follower, News};
use super::link::Link;
use crate::random;
use crate::room::Registry;
use crate::tokens::Access;

/// How many bytes may wait for a program before its connection ends.
const MAX_QUEUE: usize = 8 << 20;

/// A guest inside the relay, which leaves its room when this is dropped.
struct Listener {
    link: Link,
    follower: Follower,
    news: std::collections::VecDeque<News>,
}

/// What happens in a room from now on; or, with the cursor of an action, from there on. If that is not in
/// the log any more, the room's state comes first.
pub(crate) async fn listen(
    registry: &Arc<Registry>,
    room: String,
    access: &Access,
    after: Option<String>,
) -> Result<impl Stream<Item = News> + use<>, String> {
    let name = room.clone();
    let opened = registry.with_log(move |log| match after {
        Some(after) => Follower::resume(log, &name, &after),
        None => Ok((Follower::open(log, &name, true)?.0, Vec::new())),
    });
    let (follower, news) = opened.await?;
    let link = Link::open(registry, &room, (access, random()), MAX_QUEUE);
    let link = link.map_err(|reason| reason.code_and_reason().1.to_string())?;
    link.send_to_relay(vec![ToRelay::Enter { from: follower.at() }]);
    let listener = Listener { link, follower, news: news.into() };
    Ok(stream::unfold(listener, |mut listener| async move {
        let news = listener.next().await?;
        Some((news, listener))
    }))
}

impl Listener {
    /// The next thing that happens. `None` when the connection to the room has ended.
    async fn next(&mut self) -> Option<News> {
        loop {
            if let Some(news) = self.news.pop_front() {
                return Some(news);
            }
            for message in self.link.receive().await.ok()?.1 {
                match message {
                    Message::Relay(FromRelay::Records(records)) => {
                        let news = records.iter().flat_map(|stored| self.follower.read(stored));
                        self.news.extend(news);
                    }
                    // The room has another history now: whoever listens has to read it anew.
                    Message::Relay(FromRelay::Welcome { anew: true, .. } | FromRelay::Chunk(_)) => {
                        return None;
                    }
                    _ => {}
                }
            }
        }
    }
}
