//! The scene in a room: a judge dies.

use super::Click;
use super::film::Director;

/// The place of the relay: behind four guests.
const RELAY: usize = 4;

pub(super) fn judge_dies(d: &mut Director) {
    d.say(
        "Users share a room, each on their own device. Devices can join and leave at any time, so \
         there are no elections. The relay, in the middle, stores the log. The first guest joins.",
    );
    d.wait(30);
    d.click(Click::Restart(0));
    d.until("somebody judges", |lab| lab.judge() == Some(0));
    d.wait(60);
    d.say(
        "The relay has recorded in the log that g1 is the judge. The relay runs no application \
         code: the judge does, like the leader of a cluster. Two more guests join.",
    );
    d.click(Click::Restart(1));
    d.wait(40);
    d.click(Click::Restart(2));
    d.until("they have everything", |lab| [1, 2].iter().all(|g| lab.commit(*g) == lab.commit(0)));
    d.wait(60);
    d.say(
        "g2 writes x. Follow the write: through the relay to the judge, back to the relay as an \
         entry, and, once it is stored, to every guest.",
    );
    let x = d.request(Click::Write(1, 0));
    d.until("everybody has it", move |lab| lab.all_have(&[0, 1, 2], 0, x));
    d.wait(100);
    d.say(
        "g3 writes y. The judge runs the method, and at that moment its battery dies. Its entry \
         never reaches the relay. g3 only knows that there is no response.",
    );
    let y = d.request(Click::Write(2, 1));
    let entry = format!("y={y}");
    d.until("the judge has decided", |lab| lab.count_entries(0, &entry) == 1);
    d.click(Click::Kill(0));
    d.wait(40);
    d.claim("the relay never hears of it", d.lab.count_entries(RELAY, &entry) == 0);
    d.until("there is another judge", |lab| lab.judge().is_some());
    let judge = d.lab.judge().unwrap_or(1);
    d.say(format!(
        "The relay notices the closed connection, and records in the log that {} is now the judge. \
         Any late entry from the old judge is rejected. g3 retries, and its write is applied once.",
        d.name(judge),
    ));
    d.until("it is done", move |lab| lab.all_have(&[1, 2], 1, y));
    d.wait(100);
    d.claim("once", d.lab.count_entries(RELAY, &entry) == 1);
    d.say(
        "Next, the others leave, too. An empty room is fine: its data does not depend on any device \
         staying online.",
    );
    d.click(Click::Close(1));
    d.click(Click::Close(2));
    d.wait(500);
    d.claim("nobody judges", d.lab.judge().is_none());
    d.say("A new guest joins, receives the log from the relay, and sees x and y.");
    d.click(Click::Restart(3));
    d.until("the newcomer has everything", move |lab| {
        (lab.register(3, 0), lab.register(3, 1)) == (x, y)
    });
    d.wait(150);
}
