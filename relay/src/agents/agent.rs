//! Guests inside the relay, for programs that perform by HTTP.
//!
//! An agent follows the room's log as every guest does, and its performs go to the judge. It runs no code of
//! the application, so it never judges and knows no state.
//!
//! Its client sends a perform, and acknowledges an outcome, only when that is stored under the request's
//! `Idempotency-Key`.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use conflux::client::Client;
use conflux::host::transport::Message;
use conflux::node::{Durability, Input, Node};
use conflux::raft::{Blob, Saved};
use conflux::room::{FromRelay, GuestId};
use conflux::store::{CARETAKER, Config, Failure, Machine};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until, timeout_at};

use super::answers::Answer;
use super::calls::{Call, Caller, Calls};
use super::link::Link;
use crate::options::Options;
use crate::queue::{CloseReason, lock};
use crate::random;
use crate::room::Registry;
use crate::tokens::Access;

/// After how long without a request an agent leaves its room.
const IDLE: Duration = Duration::from_secs(10);
/// How long a caller waits beyond its deadline for an agent that is blocked by the storage.
const GRACE: Duration = Duration::from_secs(5);
/// How many bytes may wait for an agent, which reads at once.
const MAX_QUEUE: usize = 64 << 20;
/// The first and the longest pause between two attempts to connect, or to store something.
const PAUSES: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(2));
const NO_JUDGE: &str = "no client in the room can run its methods: run `serveRooms` for this room, or \
                        open a page of the application. With tokens, pages need --judges all";

/// Each agent's inbox, by the room and by the name and the claims of its user.
type Inboxes = Mutex<HashMap<[String; 3], mpsc::UnboundedSender<(Call, Caller)>>>;

/// The agents of all rooms.
pub(crate) struct Agents {
    registry: Arc<Registry>,
    config: Config,
    idle: Duration,
    inboxes: Arc<Inboxes>,
}

impl Agents {
    pub(crate) fn new(registry: Arc<Registry>, options: &Options) -> Self {
        let config = Config {
            version: CARETAKER,
            max_action_bytes: usize::MAX,
            max_frame: options.limits.max_message,
            max_pending_bytes: options.limits.max_ahead,
            ..Config::default()
        };
        Self { registry, config, idle: IDLE.min(options.idle_timeout), inboxes: Arc::default() }
    }

    /// Performs something in a room, as the user whom the token names. Returns `None` if another
    /// request has taken the call's key over.
    pub(crate) async fn perform(&self, room: &str, access: &Access, call: Call) -> Option<Answer> {
        let (caller, answer) = oneshot::channel();
        let latest = call.deadline + GRACE;
        self.submit(room, access.shared(), (call, caller));
        let answer = timeout_at(latest, answer).await.ok().and_then(Result::ok);
        answer.unwrap_or_else(|| Some(Answer::timeout()))
    }

    fn submit(&self, room: &str, access: Access, call: (Call, Caller)) {
        let id = [room.into(), access.name.clone(), access.claims_with_profile()];
        let mut inboxes = lock(&self.inboxes);
        if inboxes.get(&id).is_none_or(mpsc::UnboundedSender::is_closed) {
            let (sender, mut inbox) = mpsc::unbounded_channel();
            inboxes.insert(id.clone(), sender);
            let mut agent = Agent::new(self.registry.clone(), room, access, self.config);
            let (inboxes, id, idle) = (self.inboxes.clone(), id.clone(), self.idle);
            tokio::spawn(async move {
                loop {
                    agent.run(&mut inbox, idle).await;
                    // Under the lock, so that no call arrives while the agent leaves.
                    let mut inboxes = lock(&inboxes);
                    if inbox.is_empty() {
                        inboxes.remove(&id);
                        break;
                    }
                }
                agent.leave();
            });
        }
        // Fails only if the agent has panicked. Then the caller gets a timeout.
        let _ = inboxes[&id].send(call);
    }
}

/// The code of an application that an agent does not have.
struct NoCode;

impl Machine for NoCode {
    type State = ();

    fn judge(&mut self, _: &str, _: &[u8]) -> Result<Option<Blob>, Failure> {
        Err(Failure::new("NO_JUDGE", "a relay runs no methods"))
    }

    fn reduce(&mut self, (): &(), _: &[u8]) -> Result<(), Failure> {
        Ok(())
    }

    fn save(&mut self, (): &()) -> Result<Vec<u8>, Failure> {
        Ok(Vec::new())
    }

    fn load(&mut self, _: &[u8]) -> Result<(), Failure> {
        Ok(())
    }

    fn committed(&mut self, _: u64) {}
}

/// When to try something again that has failed.
#[derive(Default)]
struct Backoff {
    until: Option<Instant>,
    pause: Duration,
}

impl Backoff {
    fn fail(&mut self) {
        self.pause = (self.pause * 2).clamp(PAUSES.0, PAUSES.1);
        self.until = Some(Instant::now() + self.pause);
    }

    fn is_over(&mut self) -> bool {
        self.until.take_if(|until| *until <= Instant::now());
        self.until.is_none()
    }
}

/// A guest inside the relay.
struct Agent {
    registry: Arc<Registry>,
    room: String,
    access: Access,
    guest: GuestId,
    started: Instant,
    node: Node<()>,
    client: Client,
    calls: Calls,
    /// The connection to the room, or why there is none.
    link: Result<Link, String>,
    connecting: Backoff,
    storing: Backoff,
    /// The number of the client's last record, until all keys are up to date with it.
    unstored: Option<u64>,
}

impl Agent {
    fn new(registry: Arc<Registry>, room: &str, access: Access, config: Config) -> Self {
        let mut client = Client::new(config, random());
        client.keep_before_sending();
        let mut agent = Self {
            registry,
            room: room.into(),
            access,
            guest: random(),
            started: Instant::now(),
            node: Node::new(config, (), Durability::Volatile, random()),
            client,
            calls: Calls::default(),
            link: Err(NO_JUDGE.into()),
            connecting: Backoff::default(),
            storing: Backoff::default(),
            unstored: None,
        };
        agent.join();
        agent
    }

    /// Performs calls, until no caller has been waiting for `idle`.
    async fn run(&mut self, inbox: &mut mpsc::UnboundedReceiver<(Call, Caller)>, idle: Duration) {
        let mut leave_at = Instant::now() + idle;
        while Instant::now() < leave_at {
            if self.link.is_err() && self.connecting.is_over() && !self.calls.is_empty() {
                self.connect();
            }
            let timers = [self.node.deadline(), self.client.deadline()];
            let timers = timers.map(|at| Some(self.started + Duration::from_millis(at?)));
            let others = [self.calls.deadline(), self.connecting.until, self.storing.until];
            let next = timers.into_iter().chain(others).flatten().fold(leave_at, Instant::min);
            tokio::select! {
                Some(received) = async { Some(self.link.as_mut().ok()?.receive().await) } => {
                    match received {
                        Err(reason @ (CloseReason::Deleted | CloseReason::Recreated)) => {
                            self.forget_room(&reason);
                        }
                        Ok((from, messages)) => self.receive(from, messages),
                        Err(reason) => self.disconnect(&reason),
                    }
                }
                Some((call, caller)) = inbox.recv() => self.calls.push(call, caller),
                () = sleep_until(next) => self.feed(Input::Tick),
            }
            // Calls that arrive together share a transaction.
            while let Ok((call, caller)) = inbox.try_recv() {
                self.calls.push(call, caller);
            }
            let is_needed = self.calls.deadline().is_some();
            self.advance().await;
            if is_needed {
                leave_at = Instant::now() + idle;
            }
        }
    }

    /// Starts, expires and stores calls.
    async fn advance(&mut self) {
        let has_judge = self.node.order().is_some_and(|order| order.leader().is_some());
        let now = self.now();
        if has_judge && self.calls.start(&mut self.client, now) {
            self.feed(Input::Tick);
        }
        self.calls.expire(&mut self.client, self.link.as_ref().err().map_or(NO_JUDGE, |why| why));
        while self.storing.is_over() {
            self.unstored = self.client.take_record().map(|it| it.number).or(self.unstored);
            if self.store().await.is_err() {
                return self.storing.fail();
            }
            self.storing = Backoff::default();
            let Some(number) = self.unstored.take() else { return };
            self.client.kept(0, number);
            self.feed(Input::Tick);
        }
    }

    /// Brings the keys of all calls up to date.
    async fn store(&mut self) -> Result<(), String> {
        let (tickets, swaps): (Vec<_>, Vec<_>) =
            self.calls.unstored(&self.client, self.guest).into_iter().unzip();
        if !swaps.is_empty() {
            let stored = self.registry.with_log(|log| Ok((log.swap_requests(&swaps)?, swaps)));
            let (results, swaps) = stored.await?;
            for ((ticket, swap), is_stored) in tickets.into_iter().zip(swaps).zip(results) {
                self.calls.stored(&mut self.client, ticket, is_stored.then_some(swap.to));
            }
        }
        Ok(())
    }

    /// Closes the session, unless a retry may still need an outcome from it.
    fn leave(mut self) {
        if self.calls.is_empty() {
            let closed = Failure::new("CLOSED", "the agent has left");
            self.client.end(&closed, closed.clone());
            self.feed(Input::Tick);
        }
    }

    fn connect(&mut self) {
        match Link::open(&self.registry, &self.room, (&self.access, self.guest), MAX_QUEUE) {
            Ok(link) => {
                self.link = Ok(link);
                self.feed(Input::Connected(true));
            }
            Err(reason) => self.disconnect(&reason),
        }
    }

    /// Pending performs continue on the next connection.
    fn disconnect(&mut self, reason: &CloseReason) {
        self.link = Err(format!("cannot join the room: {}", reason.code_and_reason().1));
        self.connecting.fail();
        self.feed(Input::Connected(false));
    }

    /// Nothing that was meant for a deleted room may reach the next one of its name.
    fn forget_room(&mut self, reason: &CloseReason) {
        // Calls that have not started may be meant for the new room.
        self.calls.refuse(&Answer::deleted(), *reason == CloseReason::Deleted);
        let config = *self.node.store().config();
        let new = Self::new(self.registry.clone(), &self.room, self.access.clone(), config);
        *self = Self { calls: std::mem::take(&mut self.calls), ..new };
    }

    /// Begins to follow the room, with nothing.
    fn join(&mut self) {
        self.feed(Input::Join { id: self.guest, saved: Saved::default() });
    }

    fn now(&self) -> u64 {
        self.started.elapsed().as_millis() as u64
    }

    /// Handles a frame of the relay or of another guest.
    fn receive(&mut self, from: GuestId, messages: Vec<Message>) {
        self.connecting = Backoff::default();
        for message in messages {
            match message {
                Message::Relay(message) => {
                    if let FromRelay::Welcome { anew: true, .. } = message {
                        // The room has another history now.
                        let config = *self.node.store().config();
                        self.node = Node::new(config, (), Durability::Volatile, random());
                        self.client.leave_node();
                        self.client.forget_session(true);
                        self.join();
                    }
                    self.feed(Input::Relay(message));
                }
                // An agent never judges, so the sender's version does not matter.
                Message::Node(packet) => {
                    self.feed(Input::Receive { from, version: CARETAKER, packet })
                }
                _ => {}
            }
        }
    }

    /// Gives the node one input, and does what follows from it.
    fn feed(&mut self, input: Input<()>) {
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let output = self.node.handle(self.now(), input, Some(&mut self.client));
            self.client.take_settled().into_iter().for_each(|it| self.calls.settle(it));
            if let Ok(link) = &self.link {
                link.send_to_relay(output.requests);
                output.send.into_iter().for_each(|(to, packet)| link.send_to_guest(to, packet));
            }
            next = output.call.map(|call| Input::Returned(call.run(&mut NoCode)));
        }
    }
}
