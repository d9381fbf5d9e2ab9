//! Commands for rooms: `conflux-relay room ...` and `conflux-relay backup`.

use std::fs::{self, File};
use std::io::BufReader;

use anyhow::{Context as _, Error, ensure};
use conflux::wire::relay::MAX_ID;
use conflux_relay::log::{
    Database, DatabaseLog, Forgotten, History as _, Inventory as _, Log as _, Moment, PostgresLog,
    SqliteLog, now_ms,
};

use crate::folder::{FILE, check_current, has_logs, open_logs};
use crate::options::{Command, Options, RoomCommand};
use crate::output::escaped;
use crate::recent::{recent_actions, utc};

/// How far the clock that has produced a time may be ahead, in ms.
const CLOCK_SKEW: u64 = 60_000;

/// Runs a command.
pub(crate) fn run(command: &Command, options: &Options) -> anyhow::Result<()> {
    if let Some(address) = &options.database {
        let why =
            "the rooms are in a database: copy its tables `conflux_*`, for example with pg_dump";
        let Command::Room(command) = command else { anyhow::bail!(why) };
        return room(&PostgresLog::connect(address).map_err(Error::msg)?, command);
    }
    let data = &options.data;
    let is_import = matches!(command, Command::Room(RoomCommand::Import { .. }));
    let has_logs = has_logs(data).map_err(Error::msg)?;
    ensure!(is_import || has_logs, "there are no rooms in {}: see --data", data.display());
    let log = open_logs(data, SqliteLog::open_shared).map_err(Error::msg)?;
    match command {
        Command::Backup { folder } => {
            check_current(data).map_err(Error::msg)?;
            let file = folder.join(FILE);
            // SQLite would apply the WAL of an earlier database to the copy.
            let wal = fs::metadata(folder.join(format!("{FILE}-wal")));
            let exists = file.exists() || wal.is_ok_and(|wal| wal.len() > 0);
            ensure!(!exists, "{} already exists: choose another folder", file.display());
            fs::create_dir_all(folder)?;
            log.copy(&file).map_err(Error::msg)
        }
        Command::Room(command) => {
            if let Err(why) = check_current(data) {
                // Moving the rooms to the database needs the commands that only read.
                use RoomCommand::{Export, Files, List, Log};
                ensure!(matches!(command, List | Log { .. } | Files { .. } | Export { .. }), why);
                tracing::warn!("{why}");
            }
            room(&log, command)?;
            if matches!(command, RoomCommand::Delete { .. } | RoomCommand::Import { .. }) {
                log.shrink().map_err(Error::msg)?;
            }
            Ok(())
        }
    }
}

fn room<D: Database>(log: &DatabaseLog<D>, command: &RoomCommand) -> anyhow::Result<()> {
    match command {
        RoomCommand::List => {
            for room in log.rooms()? {
                let name = escaped(&room.name);
                println!("{}\t{}\t{}\t{name}", room.end.index, room.snapshot, room.bytes);
            }
        }
        RoomCommand::Log { room, limit } => {
            for columns in recent_actions(log, room, *limit)? {
                println!("{}", columns.map(|it| escaped(&it)).join("\t"));
            }
        }
        RoomCommand::Files { room } => print_files(log, room)?,
        RoomCommand::Export { room, file, at, copy } => {
            ensure!(!file.exists(), "cannot create {}: it already exists", file.display());
            match (at, copy) {
                (None, None) => log.export_to(room, file)?,
                (None, Some(copy)) => log.export_copy(room, *copy, file)?,
                (Some(time), _) => log.export_at(room, moment(log, room, *time)?, file)?,
            }
        }
        RoomCommand::Forget { room, before, force } => forget(log, room, *before, *force)?,
        RoomCommand::Import { file, name, replace } => {
            let length = name.as_ref().map_or(1, String::len);
            ensure!(
                (1..=MAX_ID).contains(&length),
                "--name must be 1 to {MAX_ID} bytes, got {length}"
            );
            let input = File::open(file);
            let input = input.with_context(|| format!("cannot read {}", file.display()))?;
            let name = log.import_or_replace(&mut BufReader::new(input), name.clone(), *replace)?;
            println!("{}", escaped(&name));
        }
        RoomCommand::Delete { room, permanent } => {
            let status = log.status(room)?;
            // A typo must not block a name.
            let exists = status.end.index > 0 || status.life.is_deleted;
            let is_done = if *permanent {
                exists && log.delete_for_good(room)? > 0
            } else {
                log.delete(room)?
            };
            ensure!(is_done, "there is no room {room:?}");
        }
        RoomCommand::Create { room } => {
            ensure!(
                log.create(room)?,
                "the room {room:?} is not deleted: its first guest creates it"
            );
        }
    }
    Ok(())
}

fn print_files<D: Database>(log: &DatabaseLog<D>, room: &str) -> anyhow::Result<()> {
    ensure!(log.status(room)?.end.index > 0, "there is no room {room:?}");
    let list = log.list_files(room)?;
    for file in list.files {
        let uploaded = file.uploaded_at.map_or(Ok("uploading".into()), utc)?;
        let unused = file.unused_since.map_or(Ok("-".into()), utc)?;
        println!("{}\t{}\t{uploaded}\t{unused}", file.id, file.size);
    }
    println!("total\t{}", list.bytes);
    Ok(())
}

/// The last moment of a room's history up to a time.
fn moment<D: Database>(log: &DatabaseLog<D>, room: &str, time: u64) -> anyhow::Result<Moment> {
    ensure!(log.status(room)?.end.index > 0, "there is no room {room:?}");
    let why = || format!("the room {room:?} has no history that far back: see --history");
    log.moment(room, time)?.with_context(why)
}

fn forget<D: Database>(
    log: &DatabaseLog<D>,
    room: &str,
    time: u64,
    force: bool,
) -> anyhow::Result<()> {
    ensure!(
        time <= now_ms() + CLOCK_SKEW,
        "--before is in the future, so nothing was deleted: to delete everything, pass the current time"
    );
    // Copies exist without a history too.
    if log.moment(room, now_ms())?.is_none()
        && let copies @ 1.. = log.delete_copies(room)?
    {
        println!("deleted {copies} copies");
        return Ok(());
    }
    let before = moment(log, room, time.saturating_sub(1))?.index + 1;
    let cost = log.cost_of_forgetting(room, before)?;
    ensure!(
        force || cost == 0,
        "nothing was deleted: no state is saved at that time, so the states after {cost} later \
         actions could no longer be shown or restored. Call history.forget() in your app, which \
         saves that state first, or add --force"
    );
    let Forgotten { actions, states, unavailable } = log.forget_before(room, before)?;
    println!("deleted {actions} actions and {states} saved states");
    if unavailable > 0 {
        println!("the states after {unavailable} later actions can no longer be shown");
    }
    Ok(())
}
