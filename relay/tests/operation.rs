//! What operators do with a relay, most of it while guests are there.
#![allow(missing_docs)]

mod common;

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::Duration;

use rusqlite::Connection;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::time::timeout;

use self::common::Relay;
use self::common::guest::Guest;

fn relay(args: &[&str], data: &Path) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_conflux-relay"));
    command.args(args).arg("--data").arg(data).output().expect("it runs")
}

fn start(data: &Path, more: &[&str]) -> Relay {
    Relay::start(&[&["--data", data.to_str().expect("text")], more].concat())
}

#[tokio::test]
async fn a_backup_has_everything_and_can_be_served() {
    let folder = tempfile::tempdir().expect("a folder");
    let [data, backup] = ["data", "backup"].map(|name| folder.path().join(name));
    let running = start(&data, &[]);
    let mut judge = Guest::judge(&running, "r", "a").await;
    judge.append(&["one"]).await;
    let output = relay(&["backup", backup.to_str().expect("text")], &data);
    assert!(output.status.success(), "{output:?}");
    judge.append(&["two"]).await;
    let again = relay(&["backup", backup.to_str().expect("text")], &data);
    assert!(String::from_utf8_lossy(&again.stderr).contains("another folder"), "{again:?}");
    let restored = start(&backup, &[]);
    assert_eq!(Guest::join(&restored, "r", "b").await.texts(), ["one"]);
}

#[tokio::test]
async fn a_room_that_is_deleted_while_it_is_in_use_begins_anew() {
    let folder = tempfile::tempdir().expect("a folder");
    let running = start(folder.path(), &[]);
    let mut judge = Guest::judge(&running, "r", "a").await;
    judge.append(&["one"]).await;
    assert!(relay(&["room", "delete", "r"], folder.path()).status.success());
    // The next action finds it out, and all guests connect anew.
    judge.propose(&["late"]).await;
    assert_eq!(judge.closed().await.0, 1012);
    let mut new = Guest::judge(&running, "r", "b").await;
    new.append(&["two"]).await;
    assert_eq!(new.texts(), ["two"]);
}

#[tokio::test]
async fn rooms_that_nobody_enters_are_forgotten_and_can_be_brought_back() {
    let folder = tempfile::tempdir().expect("a folder");
    let [data, archive] = ["data", "archive"].map(|name| folder.path().join(name));
    let running = start(&data, &[]);
    for room in ["old/room", "new"] {
        Guest::judge(&running, room, "a").await.append(&["one"]).await;
    }
    drop(running);
    let database = Connection::open(data.join("rooms.sqlite")).expect("a database");
    let long_ago = "UPDATE conflux_rooms SET used = used - 8 * 86400 WHERE name = 'old/room'";
    assert_eq!(database.execute(long_ago, []), Ok(1));
    drop(database);
    let options = ["--forget-after", "7", "--archive", archive.to_str().expect("text")];
    let running = start(&data, &options);
    let list = || String::from_utf8(relay(&["room", "list"], &data).stdout).expect("text");
    let forgotten = async {
        while list().contains("old/room") {
            tokio::task::yield_now().await;
        }
    };
    timeout(Duration::from_secs(20), forgotten).await.expect("it is forgotten");
    assert!(list().contains("new"));
    let file = fs::read_dir(&archive).expect("a folder").next().expect("a file").expect("a file");
    let path = file.path();
    let output = relay(&["room", "import", path.to_str().expect("text")], &data);
    assert_eq!(output.stdout, b"old/room\n", "{output:?}");
    assert_eq!(Guest::join(&running, "old/room", "b").await.texts(), ["one"]);
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn what_root_creates_belongs_to_whom_the_folder_belongs_to() {
    use std::os::unix::fs::{MetadataExt as _, chown};
    const SERVICE: u32 = 12_345;
    let folder = tempfile::tempdir().expect("a folder");
    let archive = folder.path().join("archive");
    let [old, new] = ["old", "new"].map(|name| folder.path().join(name));
    Guest::judge(&start(&old, &[]), "r", "a").await.append(&["one"]).await;
    let file = archive.to_str().expect("text");
    assert!(relay(&["room", "export", "r", file], &old).status.success());
    fs::create_dir(&new).expect("created");
    if chown(&new, Some(SERVICE), None).is_err() {
        return; // Only root can do that.
    }
    assert!(relay(&["room", "import", file], &new).status.success());
    for entry in fs::read_dir(&new).expect("a folder") {
        let entry = entry.expect("a file");
        assert_eq!(entry.metadata().expect("a file").uid(), SERVICE, "{entry:?}");
    }
}

#[tokio::test]
async fn a_folder_belongs_to_one_relay_and_goes_to_the_next_one() {
    let folder = tempfile::tempdir().expect("a folder");
    let first = start(folder.path(), &[]);
    Guest::judge(&first, "r", "a").await.append(&["one"]).await;
    let refused = relay(&["--port", "0"], folder.path());
    let why = String::from_utf8_lossy(&refused.stderr).to_string();
    assert!(!refused.status.success() && why.contains("another relay uses"), "{why}");
    let second = start(folder.path(), &[]);
    assert!(second.get("/healthz").await.ends_with("ok\n"), "it is alive");
    let ready = second.get("/readyz").await;
    assert!(ready.starts_with("HTTP/1.1 503") && ready.contains("being opened"), "{ready}");
    drop(first);
    Guest::join(&second, "r", "b").await.until(|it| it.entries.len() == 1).await;
    assert!(second.get("/readyz").await.starts_with("HTTP/1.1 200"));
}

#[tokio::test]
async fn kept_connections_stay_open_until_their_place_is_needed() {
    let relay = Relay::start(&["--memory", "--idle-timeout", "4", "--max-connections", "3"]);
    let connect = async || TcpStream::connect(&relay.address).await.expect("a connection");
    let mut idle = [connect().await, connect().await, connect().await];
    for connection in &mut idle {
        let request = b"GET /healthz HTTP/1.1\r\nhost: localhost\r\n\r\n";
        connection.write_all(request).await.expect("it takes a request");
        let mut answer = Vec::new();
        while !answer.ends_with(b"ok\n") {
            assert!(connection.read_buf(&mut answer).await.expect("an answer") > 0);
        }
    }
    // A fourth one takes the place of the idlest, and is closed because it sends no request.
    for connection in [&mut connect().await, &mut idle[0]] {
        let closed = timeout(Duration::from_secs(60), connection.read(&mut [0])).await;
        assert!(matches!(closed, Ok(Ok(0) | Err(_))), "{closed:?}");
    }
    for connection in &idle[1..] {
        let open = connection.try_read(&mut [0]).expect_err("it is open, and says nothing");
        assert_eq!(open.kind(), ErrorKind::WouldBlock);
    }
    Guest::join(&relay, "r", "a").await;
}

#[tokio::test]
async fn the_board_for_grafana_asks_for_numbers_that_there_are() {
    let board = fs::read_to_string("grafana.json").expect("a board");
    let names: BTreeSet<&str> = board
        .split(|char: char| !char.is_ascii_lowercase() && char != '_')
        .filter(|word| word.starts_with("conflux_"))
        .collect();
    assert!(names.len() > 8, "{names:?}");
    let relay = Relay::start(&["--memory"]);
    Guest::judge(&relay, "r", "a").await.append(&["one"]).await;
    Guest::connect_with(&relay, "r", "bad").await.closed().await;
    relay.try_join("room=r&id=", None).await.expect_err("refused");
    let metrics = relay.get("/metrics").await;
    for name in names {
        assert!(metrics.contains(&format!("\n{name}")), "{name} in {metrics}");
    }
}

#[test]
fn messages_can_be_json() {
    let mut process = Command::new(env!("CARGO_BIN_EXE_conflux-relay"))
        .args(["--port", "0", "--memory", "--log-format", "json"])
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it runs");
    let out = process.stderr.take().expect("its messages");
    let line = serde_json::Deserializer::from_reader(out).into_iter::<serde_json::Value>().next();
    let line = line.expect("a message").expect("JSON");
    assert!(line["message"].is_string() && line["level"].is_string(), "{line}");
    process.kill().expect("it runs until now");
    process.wait().expect("it ends");
}
