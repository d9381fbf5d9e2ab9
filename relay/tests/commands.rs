//! Tests of `conflux-relay room ...`.
#![allow(missing_docs)]

mod common;

use std::path::Path;
use std::process::Command;

use self::common::Relay;
use self::common::guest::Guest;

/// Runs `conflux-relay room ARGS`; returns what it prints, or its error.
fn room(data: &Path, args: &[&str]) -> Result<String, String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_conflux-relay"));
    let output = command.arg("room").args(args).arg("--data").arg(data).output().expect("it runs");
    let text = |bytes| String::from_utf8(bytes).expect("text");
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

fn start(data: &Path) -> Relay {
    Relay::start(&["--data", data.to_str().expect("text")])
}

fn assert_fails(result: Result<String, String>, why: &str) {
    let said = result.expect_err(why);
    assert!(said.contains(why), "{said}");
}

#[tokio::test]
async fn a_room_can_be_listed_exported_deleted_and_brought_back() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().join("data");
    let archive = folder.path().join("archive");
    let file = archive.to_str().expect("text");
    assert_fails(room(&data, &["list"]), "no rooms in");
    let relay = start(&data);
    let mut judge = Guest::judge(&relay, "old", "a").await;
    judge.append(&["one", "two"]).await;
    judge.send_snapshot(5).await;
    judge.append(&["three"]).await;
    Guest::judge(&relay, "other", "a").await.append(&["four"]).await;

    // The relay goes on.
    let list = room(&data, &["list"]).expect("a list");
    let lines: Vec<Vec<&str>> = list.lines().map(|line| line.split('\t').collect()).collect();
    assert_eq!((lines[0][0], lines[0][1], lines[0][3]), ("4", "3", "old"), "{list}");
    assert_eq!((lines[1][0], lines[1][1], lines[1][3]), ("2", "0", "other"), "{list}");
    assert_fails(room(&data, &["export", "nobody", file]), "no room \"nobody\"");
    assert!(!archive.exists());
    room(&data, &["export", "old", file]).expect("exported");
    assert_fails(room(&data, &["export", "old", file]), "cannot create");
    assert_fails(room(&data, &["import", file]), "already");
    room(&data, &["delete", "old"]).expect("deleted");
    assert_fails(room(&data, &["delete", "old"]), "no room \"old\"");
    assert_eq!(room(&data, &["import", file]).expect("imported"), "old\n");
    drop(relay);
    let elsewhere = folder.path().join("elsewhere");
    room(&elsewhere, &["import", file, "--name", "new"]).expect("imported");

    for (data, name) in [(&data, "old"), (&elsewhere, "new")] {
        let relay = start(data);
        let mut guest = Guest::judge(&relay, name, "b").await;
        assert!(guest.chunks > 1, "it begins with the snapshot");
        assert_eq!(guest.entries, judge.entries);
        guest.append(&["five"]).await;
    }
}

#[tokio::test]
async fn a_change_from_before_the_relay_started_disconnects_nobody() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().join("data");
    let relay = start(&data);
    Guest::judge(&relay, "recreated", "a").await.append(&["one"]).await;
    drop(relay);
    room(&data, &["delete", "recreated", "--permanent"]).expect("deleted");
    room(&data, &["create", "recreated"]).expect("created");

    let relay = start(&data);
    let mut guest = Guest::judge(&relay, "recreated", "b").await;
    // Changes are handled in order, so once this guest is closed, the earlier ones are done.
    let mut other = Guest::judge(&relay, "other", "c").await;
    other.append(&["two"]).await;
    room(&data, &["delete", "other", "--permanent"]).expect("deleted");
    other.closed().await;
    guest.append(&["three"]).await;
}

#[tokio::test]
async fn an_archive_that_is_damaged_or_cut_off_changes_nothing() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().join("data");
    let archive = folder.path().join("archive");
    let file = archive.to_str().expect("text");
    let relay = start(&data);
    Guest::judge(&relay, "r", "a").await.append(&["one"]).await;
    drop(relay);
    room(&data, &["export", "r", file]).expect("exported");
    room(&data, &["delete", "r"]).expect("deleted");
    let good = std::fs::read(&archive).expect("an archive");
    for end in [0, 7, 12, good.len() / 2, good.len() - 1] {
        std::fs::write(&archive, &good[..end]).expect("written");
        assert_fails(room(&data, &["import", file]), "not a complete archive");
    }
    for place in [0, 10, good.len() / 2, good.len() - 1] {
        let mut bad = good.clone();
        bad[place] ^= 4;
        std::fs::write(&archive, &bad).expect("written");
        assert_fails(room(&data, &["import", file]), "not a complete archive");
    }
    assert_eq!(room(&data, &["list"]), Ok(String::new()));
}
