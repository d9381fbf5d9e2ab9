//! What a quiet room's judge stores, and when.

use conflux::node::{Input, Packet};
use conflux::raft::Time;
use conflux::room::{FromRelay, Position, ToKeeper, ToRelay};
use conflux::store::{self, Body, Command, Message, Performer, Request, SessionRef};

use crate::common::node_rig::encode;
use crate::common::room_rig::{Guest, founded};

/// The guest that edits, and its session.
const USER: u64 = 9;
const SESSION: SessionRef = SessionRef { id: 3, nonce: 5 };

/// A server's judge, with a relay that stores everything at once.
struct Server {
    judge: Guest,
    /// The user's last perform.
    seq: u64,
    /// Each transaction of the relay, with its time.
    commits: Vec<(Time, String)>,
}

impl Server {
    fn new() -> Self {
        let changes_after = Some(store::Config::CHANGES_AFTER);
        let config = store::Config { is_service: true, changes_after, ..store::Config::default() };
        let mut judge = Guest::with(config, 2);
        judge.begin(1, true);
        let [found, _] = founded();
        let by = Performer { id: USER, ..Performer::default() };
        judge.append([found, encode(&Command::Open { nonce: SESSION.nonce, by })]);
        judge.requests.clear();
        Self { judge, seq: 0, commits: Vec::new() }
    }

    fn receive(&mut self, ack: u64, requests: Vec<Request>) {
        let body = Body::Perform { session: SESSION, ack, first: ack, requests };
        let packet = Packet::Store(Message { term: 1, body });
        self.judge.handle(Input::Receive { from: USER, version: 1, packet });
        self.store();
    }

    /// The action `change` is a change.
    fn edit(&mut self, action: &str) {
        self.seq += 1;
        self.receive(self.seq, vec![Request { method: Some("add".into()), args: action.into() }]);
    }

    /// The user is idle, and knows all outcomes.
    fn acknowledge(&mut self) {
        self.receive(self.seq + 1, Vec::new());
    }

    fn store(&mut self) {
        while !self.judge.requests.is_empty() {
            let (what, answer) = match self.judge.requests.remove(0) {
                ToRelay::Keeper(ToKeeper::Propose { prev, entries }) => {
                    let kinds: Vec<_> = entries.iter().map(|it| kind(it.as_slice())).collect();
                    let end = Position::new(prev.index + entries.len() as u64, prev.epoch);
                    (kinds.join(" "), FromRelay::Durable(end))
                }
                ToRelay::Chunk(_) => ("snapshot".into(), FromRelay::ChunkStored),
                _ => continue,
            };
            self.commits.push((self.judge.now, what));
            self.judge.hear(answer);
        }
    }

    /// Wakes the judge only when it asks for that.
    fn wait(&mut self, ms: Time) {
        let end = self.judge.now + ms;
        while let Some(due) = self.judge.node.deadline().filter(|due| *due <= end) {
            assert!(due > self.judge.now, "the timer spins");
            self.judge.now = due;
            self.judge.handle(Input::Tick);
            self.store();
        }
        self.judge.now = end;
    }

    fn commits(&self) -> Vec<(Time, &str)> {
        self.commits.iter().map(|(at, what)| (*at, what.as_str())).collect()
    }
}

fn kind(entry: &[u8]) -> String {
    let command: Command = postcard::from_bytes(entry).expect("a command");
    format!("{command:?}").chars().take_while(char::is_ascii_alphabetic).collect()
}

#[test]
fn saving_takes_two_commits_and_a_change_waits_ten_seconds_for_it() {
    for (action, pause) in [("change", 10_000), ("other", 750)] {
        let mut server = Server::new();
        server.edit(action);
        server.wait(pause);
        server.acknowledge();
        server.wait(60_000);
        let expected = [(0, "Action"), (pause, "Check Checked"), (pause, "snapshot")];
        assert_eq!(server.commits(), expected);
    }
}

#[test]
fn isolated_changes_share_a_check_every_ten_seconds() {
    let mut server = Server::new();
    for _ in 0..14 {
        server.edit("change");
        server.wait(1_500);
    }
    let others: Vec<_> = server.commits().into_iter().filter(|it| it.1 != "Action").collect();
    assert_eq!(others, [(10_000, "Check Checked"), (20_500, "Check Checked")]);
    server.wait(60_000);
    assert_eq!(server.commits()[16..], [(29_500, "snapshot")]);
}

#[test]
fn one_other_action_shortens_the_pause_until_it_is_saved() {
    for actions in [["change", "other"], ["other", "change"]] {
        let mut server = Server::new();
        actions.into_iter().for_each(|action| server.edit(action));
        server.wait(1_000);
        server.edit("change");
        server.wait(60_000);
        let snapshots = server.commits().into_iter().filter(|it| it.1 == "snapshot");
        assert_eq!(snapshots.map(|it| it.0).collect::<Vec<_>>(), [750, 11_000]);
    }
}

#[test]
fn another_action_in_a_stream_of_changes_is_checked_within_five_seconds() {
    let mut server = Server::new();
    for n in 0..20 {
        server.edit(if n == 2 { "other" } else { "change" });
        server.wait(500);
    }
    let check = server.commits().into_iter().find(|it| it.1 != "Action");
    assert_eq!(check, Some((6_000, "Check Checked")));
}

#[test]
fn a_change_is_saved_at_once_on_request_and_when_the_server_leaves() {
    for input in [Input::Rest, Input::SnapshotWanted, Input::SaveRequested] {
        let mut server = Server::new();
        server.edit("change");
        server.judge.handle(input);
        server.store();
        assert_eq!(server.commits(), [(0, "Action"), (0, "Check Checked"), (0, "snapshot")]);
        assert_eq!(server.judge.node.rest_progress(), None);
    }
}

#[test]
fn a_request_to_save_stores_nothing_in_a_room_at_rest() {
    let mut server = Server::new();
    server.edit("change");
    for _ in 0..3 {
        server.judge.handle(Input::SaveRequested);
        server.store();
        server.wait(5_000);
    }
    assert_eq!(server.commits(), [(0, "Action"), (0, "Check Checked"), (0, "snapshot")]);
}

#[test]
fn requested_saves_are_a_pause_apart_and_the_last_request_is_not_lost() {
    let mut server = Server::new();
    for _ in 0..10 {
        server.edit("change");
        server.judge.handle(Input::SaveRequested);
        server.store();
        server.wait(100);
    }
    server.wait(60_000);
    let snapshots = server.commits().into_iter().filter(|it| it.1 == "snapshot");
    assert_eq!(snapshots.map(|it| it.0).collect::<Vec<_>>(), [0, 750, 1_500]);
}

#[test]
fn a_requested_save_waits_for_the_acknowledgement_of_a_large_result() {
    let has_saved = |server: &Server| server.commits().iter().any(|it| it.1 == "snapshot");
    for is_acknowledged in [true, false] {
        let mut server = Server::new();
        server.edit(&"x".repeat(100_000));
        server.judge.handle(Input::SaveRequested);
        server.store();
        assert!(!has_saved(&server));
        if is_acknowledged {
            server.acknowledge();
        } else {
            server.wait(5_000);
        }
        assert!(has_saved(&server), "acknowledged: {is_acknowledged}");
    }
}

#[test]
fn an_idle_users_acknowledgement_goes_with_the_next_check() {
    let mut server = Server::new();
    server.edit("change");
    server.acknowledge();
    server.wait(60_000);
    assert_eq!(
        server.commits()[1..],
        [(10_000, "Acknowledge Check Checked"), (10_000, "snapshot")]
    );
}

#[test]
fn a_server_that_leaves_waits_until_it_has_stored_the_acknowledgements() {
    let mut server = Server::new();
    server.edit("change");
    server.wait(10_000);
    server.acknowledge();
    server.judge.handle(Input::Rest);
    assert!(server.judge.node.rest_progress().is_some());
    server.store();
    assert_eq!(server.commits()[3..], [(10_000, "Acknowledge")]);
    assert_eq!(server.judge.node.rest_progress(), None);
}

#[test]
fn a_page_acknowledges_once_when_it_may_leave_and_again_for_a_new_judge() {
    let mut page = Guest::new(1);
    page.open_session();
    page.confirm_all();
    let (verdicts, action) = (Vec::new(), "x".into());
    page.append([encode(&Command::Action {
        version: 1,
        session: 3,
        seq: 1,
        ack: 1,
        verdicts,
        action,
    })]);
    let acknowledgements = |page: &mut Guest| {
        page.handle(Input::Tick);
        page.handle(Input::Tick);
        let is_ack = |(_, packet): &(u64, Packet)| {
            matches!(packet, Packet::Store(Message { body: Body::Perform { ack: 2, .. }, .. }))
        };
        page.sent.drain(..).filter(is_ack).count()
    };
    assert_eq!(acknowledgements(&mut page), 0);
    page.client.set_leaving(true);
    assert_eq!(acknowledgements(&mut page), 1);
    page.begin(2, false);
    assert_eq!(acknowledgements(&mut page), 1);
}

#[test]
fn the_session_of_a_user_who_leaves_is_closed_with_the_next_check() {
    let mut server = Server::new();
    server.edit("change");
    let packet = Packet::Store(Message { term: 1, body: Body::Close { session: SESSION } });
    server.judge.handle(Input::Receive { from: USER, version: 1, packet });
    server.store();
    server.wait(60_000);
    let expected = [(0, "Action"), (10_000, "Close Check Checked"), (10_000, "snapshot")];
    assert_eq!(server.commits(), expected);
}

#[test]
fn the_session_of_a_long_absent_user_is_closed_at_once_because_they_may_return() {
    let mut server = Server::new();
    for _ in 0..2 {
        server.judge.handle(Input::Tick);
        server.judge.hear(FromRelay::Present(Vec::new()));
        server.store();
        server.wait(8 * 24 * 60 * 60_000);
    }
    assert_eq!(server.commits(), [(8 * 24 * 60 * 60_000, "Close")]);
}

#[test]
fn a_state_that_cannot_be_saved_gets_no_hash() {
    let mut server = Server::new();
    server.judge.machine.fail = "save";
    server.edit("other");
    server.wait(5_000);
    assert_eq!(server.commits(), [(0, "Action"), (750, "Check")]);
}
