//! The life of a connection. `tests/node/websocket-alone.test.mjs` has the same with a socket.

use conflux::connection::{Action, Connection, End};

/// Lets time pass, and returns everything that is to be done, and when.
fn pass(connection: &mut Connection, now: &mut u64, ms: u64) -> Vec<(u64, Action)> {
    let (end, mut done) = (*now + ms, Vec::new());
    while let Some(at) = connection.deadline().filter(|at| *at <= end) {
        *now = at.max(*now);
        done.extend(connection.tick(*now).into_iter().map(|action| (*now, action)));
    }
    *now = end;
    done
}

#[test]
fn a_thousand_pages_that_lose_a_relay_come_back_over_a_while() {
    let mut attempts = [0; 20];
    for seed in 0..1_000 {
        let (mut connection, mut now) = (Connection::new(false, seed), 0);
        connection.start(now);
        connection.opened(now);
        connection.heard(now);
        now = 60_000;
        connection.ended(now, End::Lost);
        while now < 62_000 {
            for (at, action) in pass(&mut connection, &mut now, 10) {
                assert_eq!(action, Action::Connect);
                attempts[((at as usize - 60_000) / 100).min(19)] += 1;
                connection.ended(now, End::Lost);
            }
        }
    }
    // Nobody waits for long, and the longer the relay is away, the more its pages are spread.
    let late = &attempts[10..];
    assert!(attempts.iter().all(|count| *count < 400), "{attempts:?}");
    assert!(late.iter().all(|count| *count < 150), "{attempts:?}");
    assert!(late.iter().sum::<i32>() > 500, "{attempts:?}");
}

#[test]
fn a_socket_that_waits_for_its_turn_times_out_only_when_no_other_opens() {
    let (mut connection, mut now) = (Connection::new(false, 1), 0);
    connection.start(now);
    for _ in 0..5 {
        assert_eq!(pass(&mut connection, &mut now, 9_000), []);
        connection.advanced(now);
    }
    let done = pass(&mut connection, &mut now, 10_000);
    assert_eq!(done, [(now, Action::Explain), (now, Action::Drop)]);
}

#[test]
fn an_outage_is_explained_once_and_the_next_one_again() {
    let (mut connection, mut now) = (Connection::new(false, 1), 0);
    connection.start(now);
    for _ in 0..2 {
        let began = now;
        let done = pass(&mut connection, &mut now, 100_000);
        let explained: Vec<_> =
            done.iter().filter(|(_, action)| *action == Action::Explain).collect();
        assert_eq!(explained, [&(began + 10_000, Action::Explain)]);
        // It is connecting again.
        while !pass(&mut connection, &mut now, 100).iter().any(|it| it.1 == Action::Connect) {}
        connection.opened(now);
        connection.heard(now);
        assert!(connection.ended(now, End::Lost).is_empty());
    }
}

#[test]
fn a_connection_that_is_over_does_nothing_more() {
    let mut connection = Connection::new(true, 1);
    assert_eq!(connection.start(0), [Action::GetToken]);
    assert_eq!(connection.got_token(5, true), [Action::Connect]);
    connection.opened(6);
    assert!(connection.ended(7, End::Final).is_empty());
    assert_eq!((connection.deadline(), connection.woke(8)), (None, Vec::new()));
    assert!(connection.got_token(9, true).is_empty());
}

/// A connection whose token function has just failed for the twentieth time, and the time.
fn in_long_backoff(seed: u64) -> (Connection, u64) {
    let (mut connection, mut now) = (Connection::new(true, seed), 0);
    connection.start(now);
    connection.got_token(now, false);
    for _ in 1..20 {
        now = connection.deadline().expect("it retries");
        assert_eq!(connection.tick(now), [Action::GetToken]);
        connection.got_token(now, false);
    }
    (connection, now)
}

#[test]
fn performs_and_reconnect_end_a_backoff_at_a_limited_rate() {
    let reconnect: fn(&mut Connection, u64) = |it, now| assert_eq!(it.reconnect(now), []);
    for (act, attempts_in_a_minute) in [(reconnect, 60), (|it, _| it.performed(), 20)] {
        for seed in 0..20 {
            let (mut connection, mut now) = in_long_backoff(seed);
            assert_eq!(pass(&mut connection, &mut now, 30_000), []);
            let (start, mut attempts) = (now, Vec::new());
            while now < start + 59_500 {
                act(&mut connection, now);
                attempts.extend(pass(&mut connection, &mut now, 100));
                connection.got_token(now, false);
            }
            assert_eq!(attempts[0], (start, Action::GetToken));
            assert_eq!(attempts.len(), attempts_in_a_minute);
        }
    }
}

#[test]
fn a_perform_during_a_failing_attempt_causes_one_more() {
    let (mut connection, _) = in_long_backoff(1);
    let mut now = connection.deadline().expect("it retries");
    connection.tick(now);
    connection.performed();
    for expected in [vec![(now + 3_000, Action::GetToken)], Vec::new()] {
        connection.got_token(now, false);
        assert_eq!(pass(&mut connection, &mut now, 30_000), expected);
    }
}

#[test]
fn reconnect_discards_a_token_that_was_requested_before_it() {
    let mut connection = Connection::new(true, 1);
    connection.start(0);
    connection.reconnect(100);
    assert_eq!(connection.got_token(200, true), []);
    assert_eq!(pass(&mut connection, &mut 200, 5_000), [(1_000, Action::GetToken)]);
    // A perform does not make a token outdated.
    connection.performed();
    assert_eq!(connection.got_token(5_200, true), [Action::Connect]);
}
