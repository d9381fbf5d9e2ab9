//! What happens in the scenes: who does what, what is said, and what must be true.

use conflux::mistakes::Mistake;
use conflux::raft::RoleName;

use super::film::Director;
use super::{Click, Lab};

fn make(mistake: Mistake) -> Click {
    Click::Mistake(mistake as usize)
}

const FIVE: [usize; 5] = [0, 1, 2, 3, 4];

pub(super) fn election(d: &mut Director) {
    d.say(
        "Five nodes keep copies of one log. One of them must be the leader, so that all copies get \
         the same entries in the same order. Each node waits for a leader. The ring around it \
         shows its election timeout.",
    );
    d.until("a ring has run out", Lab::any_campaigns);
    let first = d.who(|lab, p| lab.is(p, RoleName::PreCandidate));
    d.say(format!(
        "The election timeout of {} expires, so it requests votes from the others. The dots are \
         messages: click one to read it. Timeouts are randomized, so two nodes rarely start an \
         election at the same time.",
        d.name(first)
    ));
    let leader = d.leader_of(&FIVE);
    let asked = d.lab.lines().iter().filter(|line| line.text.contains("asks who would")).count();
    d.claim("one node asks, and wins", leader == first && asked == 1);
    d.say(format!(
        "Three of five are a majority, and there can be only one majority. So {} is the only \
         leader, as long as its heartbeats reset the other nodes' timeouts. It starts its term \
         with an empty entry (“no-op”), and then logs the app's first state. With “read?”, each \
         node asks how many entries it needs to be up to date.",
        d.name(leader)
    ));
    d.wait(220);
}

pub(super) fn write(d: &mut Director) {
    let leader = d.leader_of(&FIVE);
    d.write_all(&FIVE, 0, leader);
    let follower = d.other(&[leader]);
    d.wait(40);
    d.say(format!(
        "{} is the leader. A client writes y at another node, {}. That node decides nothing: it \
         forwards the request to the leader. As this is its first request, the leader first logs \
         a “session” for it, which detects retries.",
        d.name(leader),
        d.name(follower)
    ));
    let op = d.request(Click::Write(follower, 1));
    let entry = format!("y={op}");
    d.until("the leader has it in its log", |lab| lab.count_entries(leader, &entry) == 1);
    d.claim("it is not committed", d.lab.register(leader, 1) != op);
    d.say(format!(
        "The leader has appended {entry} to its log, and sends it to all followers. Look at the \
         logs: the entry is only outlined, because it is not committed yet.",
    ));
    d.until("the leader commits it", move |lab| lab.register(leader, 1) == op);
    d.say(
        "A majority has stored it. Now the entry is committed: whatever happens, it cannot be \
         lost. It is drawn in solid colour, and the leader notifies the followers.",
    );
    d.until("everybody has it", move |lab| lab.all_have(&FIVE, 1, op));
    d.wait(60);
}

pub(super) fn leader_dies(d: &mut Director) {
    let leader = d.leader_of(&FIVE);
    let op = d.write_all(&FIVE, 0, leader);
    d.wait(30);
    d.say(format!("{} is the leader, and x = {op} is committed. Now {0} crashes.", d.name(leader)));
    d.wait(40);
    d.click(Click::Kill(leader));
    let rest = d.without(&[leader]);
    d.until("somebody notices", |lab| lab.any_campaigns());
    d.say("The heartbeats stop. The first node whose election timeout expires requests votes.");
    let next = d.leader_of(&rest);
    d.say(format!(
        "{} is the leader of a new term, which has its own colour. Only a node that has every \
         committed entry can win, so x = {op} is still there. A client writes again.",
        d.name(next)
    ));
    d.write_all(&rest, 1, next);
    d.say(format!(
        "{} restarts. It discovers the newer term, becomes a follower, and catches up.",
        d.name(leader),
    ));
    d.click(Click::Restart(leader));
    d.until("it has everything", move |lab| {
        lab.log_end(leader) == lab.commit(next) && lab.commit(leader) == lab.commit(next)
    });
    d.claim("x is still there", d.lab.register(leader, 0) == op);
    d.wait(60);
}

pub(super) fn lost_majority(d: &mut Director) {
    let leader = d.leader_of(&FIVE);
    d.write_all(&FIVE, 0, leader);
    d.wait(30);
    let dead: Vec<_> = d.without(&[leader]).into_iter().take(3).collect();
    d.say(format!(
        "{} is the leader. Next, three of the five nodes crash, which leaves it one follower.",
        d.name(leader)
    ));
    d.wait(30);
    dead.iter().for_each(|p| d.click(Click::Kill(*p)));
    d.wait(50);
    d.say(
        "A client writes. The entry reaches two of five nodes. That is not a majority, so the \
         write is not acknowledged.",
    );
    let op = d.request(Click::Write(leader, 1));
    d.until("the leader gives up", move |lab| !lab.is(leader, RoleName::Leader));
    d.claim("nothing was committed", d.lab.register(leader, 1) == 0);
    d.say(
        "The leader has not heard from a majority for too long, so it steps down: the others may \
         have elected a new leader. Two nodes cannot elect a leader, so they wait.",
    );
    d.wait(250);
    d.say(format!("{} restarts. Now three of five nodes are running.", d.name(dead[0])));
    d.click(Click::Restart(dead[0]));
    let three = d.without(&dead[1..]);
    d.leader_of(&three);
    d.until("the write is committed", move |lab| lab.all_have(&three, 1, op));
    d.say(
        "There is a leader again, and the pending write is committed. Only now does the client get \
         its response.",
    );
    d.wait(100);
}

/// A leader is cut off, with a slow clock, and another one is elected. Returns both, and the write
/// that the old one knows.
fn two_leaders(d: &mut Director, begin: &str) -> (usize, usize) {
    let old = d.leader_of(&FIVE);
    let op = d.write_all(&FIVE, 0, old);
    d.wait(30);
    d.say(format!(
        "{} is the leader, and x = {op}. {begin} Then it is disconnected, and because its clock is \
         slow, it does not notice.",
        d.name(old),
    ));
    d.wait(40);
    d.click(Click::Clock(old, 100));
    d.click(Click::Part(1 << old));
    let rest = d.without(&[old]);
    let new = d.leader_of(&rest);
    d.say(format!(
        "The others have elected {}. Now two nodes consider themselves the leader. Next, a client \
         writes a new x at {0}, and a majority stores it.",
        d.name(new),
    ));
    let op = d.request(Click::Write(new, 0));
    d.until("the new value is committed", move |lab| lab.all_have(&rest, 0, op));
    d.claim("the old leader still believes that it leads", d.lab.is(old, RoleName::Leader));
    (old, new)
}

pub(super) fn stale_read(d: &mut Director) {
    d.click(make(Mistake::ReadUnconfirmed));
    let (old, _) = two_leaders(
        d,
        "One line of the code was changed: a leader now serves reads without confirming its \
         leadership.",
    );
    d.say(format!("A client reads x at {}, which has not seen the new value.", d.name(old)));
    d.wait(20);
    d.request(Click::Read(old, 0));
    d.until("something breaks", |lab| lab.broken().is_some());
    d.say(
        "A client read the old value after the new one was acknowledged. The released code checks \
         with a majority first. The scene “A read that waits” shows the result.",
    );
}

pub(super) fn read_index(d: &mut Director) {
    let (old, new) = two_leaders(d, "");
    let value = d.lab.register(new, 0);
    d.say(format!(
        "A client reads x at {}. It could respond at once, with the old value. Instead it first \
         asks the others whether it is still the leader. It cannot reach them, so the read waits.",
        d.name(old)
    ));
    d.wait(20);
    d.request(Click::Read(old, 0));
    d.wait(200);
    d.claim("no answer", !d.answered(old, "reads x"));
    d.say(
        "The connection is restored. The old leader discovers the new term and becomes a follower, \
         and the read returns the new value.",
    );
    d.click(Click::Heal);
    let answer = format!("reads x = {value}");
    d.until("the read is answered with the new value", move |lab| lab.has_said(old, &answer));
    d.wait(80);
}

pub(super) fn split_vote(d: &mut Director) {
    let four = [0, 1, 2, 3];
    d.say("Four nodes wait for a leader. Two of them have almost the same election timeout.");
    d.until("two candidates", |lab| {
        four.iter().filter(|p| lab.is(**p, RoleName::Candidate)).count() > 1
    });
    let term = d.lab.term(d.who(|lab, p| lab.is(p, RoleName::Candidate)));
    d.say(format!(
        "Two nodes request votes in term {term}. Each node has one vote per term, and a candidate \
         votes for itself. A majority of four is three.",
    ));
    d.wait(40);
    d.claim("nobody leads", d.lab.leads(&four).is_none());
    d.say(
        "Each gets two votes, so this term has no leader. Every node picks a new random timeout, \
         and the shortest one expires first.",
    );
    let leader = d.leader_of(&four);
    d.claim("another term", d.lab.term(leader) > term);
    d.say(format!(
        "In term {}, {} is the only candidate, and wins.",
        d.lab.term(leader),
        d.name(leader)
    ));
    d.wait(120);
}

pub(super) fn prevote(d: &mut Director) {
    let three = [0, 1, 2];
    let leader = d.leader_of(&three);
    let lonely = d.other(&[leader]);
    let term = d.lab.term(leader);
    d.wait(60);
    d.say(format!(
        "{} loses its links to the others. It receives no heartbeats, and its election timeout \
         expires.",
        d.name(lonely)
    ));
    d.wait(20);
    d.click(Click::Part(1 << lonely));
    d.until("it asks", move |lab| lab.is(lonely, RoleName::PreCandidate));
    d.say(format!(
        "It only asks whether the others would vote for it (PreVote). No node agrees, so it stays \
         in term {term} however often it asks. Without PreVote, it would keep increasing its term."
    ));
    d.wait(500);
    d.claim("its term is the old one", d.lab.term(lonely) == term);
    d.say(format!(
        "The links are restored. The others still have a leader, so they would not vote for {}. It \
         becomes a follower again, without disrupting the cluster.",
        d.name(lonely),
    ));
    d.click(Click::Heal);
    d.until("it follows", move |lab| lab.leads(&three) == Some(leader));
    d.claim("the same leader in the same term", d.lab.term(leader) == term);
    d.wait(150);
}

pub(super) fn overwrite(d: &mut Director) {
    let old = d.leader_of(&FIVE);
    d.write_all(&FIVE, 0, old);
    d.wait(30);
    let friend = d.other(&[old]);
    d.say(format!(
        "The network is partitioned: {} and {} on one side, the other three on the other.",
        d.name(old),
        d.name(friend)
    ));
    d.wait(30);
    d.click(Click::Part(1 << old | 1 << friend));
    d.wait(20);
    d.say(format!(
        "{} is still the leader on its side, and accepts two writes. They reach two of five nodes, \
         and are never committed.",
        d.name(old),
    ));
    d.request(Click::Write(old, 1));
    d.wait(20);
    d.request(Click::Write(old, 1));
    let rest = d.without(&[old, friend]);
    let new = d.leader_of(&rest);
    d.say(format!(
        "The other side has a majority and elects {}. Next, a write there is committed. The \
         logs then have entries from different terms at the same indexes.",
        d.name(new),
    ));
    let op = d.request(Click::Write(new, 2));
    d.until("it is committed", {
        let rest = rest.clone();
        move |lab| lab.all_have(&rest, 2, op)
    });
    d.claim("the old half has other entries", d.lab.log_end(old) > d.lab.commit(old));
    d.wait(40);
    d.say(format!(
        "The partition heals. The logs of {} and {} must match the leader's, so their uncommitted \
         entries are removed.",
        d.name(old),
        d.name(friend),
    ));
    d.click(Click::Heal);
    d.until("all logs are equal", move |lab| lab.all_have(&FIVE, 2, op));
    d.say(
        "Those two writes were never acknowledged. Their client is still waiting, so it retries \
         with the new leader, which will commit them after all.",
    );
    d.until("they are committed after all", |lab| {
        lab.register(old, 1) != 0
            && FIVE.iter().all(|p| lab.register(*p, 1) == lab.register(old, 1))
    });
    d.wait(80);
}

/// Figure 8 up to (c): an entry of an older term is on a majority. Returns the leader of (c) and the
/// node with another entry at the same place.
fn figure_8_begins(d: &mut Director) -> (usize, usize) {
    let s1 = d.leader_of(&FIVE);
    d.write_all(&FIVE, 0, s1);
    d.wait(100);
    let s2 = d.other(&[s1]);
    let rest = d.without(&[s1, s2]);
    d.say(format!(
        "(a) {} is the leader. Its next entry reaches only {}, because all other links are cut. \
         Then {0} crashes.",
        d.name(s1),
        d.name(s2),
    ));
    d.click(Click::Part(1 << s1 | 1 << s2));
    d.wait(10);
    d.request(Click::Write(s1, 1));
    d.until("its follower has the entry", move |lab| {
        lab.log_end(s2) == lab.log_end(s1) && lab.log_end(s1) > lab.commit(s1)
    });
    d.wait(5);
    d.click(Click::Kill(s1));
    d.click(Click::Part(1 << s2));
    d.until("one of the others leads", {
        let rest = rest.clone();
        move |lab| rest.iter().any(|p| lab.is(*p, RoleName::Leader))
    });
    let s5 = d.who(|lab, p| lab.is(p, RoleName::Leader));
    d.click(Click::Part(1 << s5 | 1 << s2));
    d.say(format!(
        "(b) The other three elect {}. It appends an entry at the same index, and crashes before \
         replicating it.",
        d.name(s5),
    ));
    d.wait(15);
    d.click(Click::Kill(s5));
    d.click(Click::Part(1 << s2));
    d.wait(30);
    d.say(format!(
        "(c) {} restarts and wins the next election. It continues to replicate its old entry, and \
         soon three of five have it: a majority.",
        d.name(s1),
    ));
    d.click(Click::Restart(s1));
    d.until("it leads", move |lab| lab.is(s1, RoleName::Leader));
    (s1, s5)
}

pub(super) fn figure_8(d: &mut Director) {
    let (s1, s5) = figure_8_begins(d);
    let place = d.lab.commit(s5).max(d.lab.log_end(s1) - 1);
    let others: Vec<_> = d.without(&[s1, s5]);
    let has = move |lab: &Lab, p: &usize| lab.log_end(*p) >= place;
    // Only the old entry gets through, and not the one of the new term behind it.
    d.until_losing("a majority has the old entry", place, s1, {
        let others = others.clone();
        move |lab| others.iter().filter(|p| has(lab, p)).count() > 1
    });
    d.wait(2);
    d.claim("it is not committed", d.lab.commit(s1) < place);
    d.say(format!(
        "Is it committed? No. {} only commits entries from its own term, and earlier entries along \
         with them. That matters, because now it crashes.",
        d.name(s1),
    ));
    d.click(Click::Kill(s1));
    d.wait(30);
    d.say(format!(
        "(d) {} restarts. Its last entry has a newer term than theirs, so the others can vote for \
         it. It overwrites the entry that a majority had.",
        d.name(s5),
    ));
    d.click(Click::Heal);
    d.click(Click::Restart(s5));
    let rest = d.without(&[s1]);
    let next = d.leader_of(&rest);
    d.claim("that node wins", next == s5);
    d.until("the entry is replaced", move |lab| rest.iter().all(|p| lab.commit(*p) >= place));
    d.say(
        "The entry was never reported as committed, so nothing is lost. This is figure 8 of the \
         Raft paper.",
    );
    d.wait(100);
}

pub(super) fn figure_8_broken(d: &mut Director) {
    d.click(make(Mistake::OldTermCounted));
    figure_8_begins(d);
    d.until("something breaks", |lab| lab.broken().is_some());
    d.say(
        "The leader marks the old entry as committed, because three of five have it. If it crashes \
         now, a node with a newer term can still overwrite that entry, and an acknowledged write \
         is lost.",
    );
}

/// Two learners, and a leader that is alone with them and makes one a voter, as the first of two `wishes`.
/// Returns the leader and the others.
fn two_learners(d: &mut Director, wishes: &str) -> (usize, Vec<usize>) {
    let three = [0, 1, 2];
    let leader = d.leader_of(&three);
    d.write_all(&three, 0, leader);
    d.wait(30);
    d.say(
        "A cluster has three nodes, and two more are joining. They start as learners: they receive \
         the log, but do not vote.",
    );
    for new in [3, 4] {
        d.click(Click::Add(new));
        d.until("it has everything", move |lab| {
            lab.commit(new) == lab.commit(leader)
                && lab.log_end(new) == lab.log_end(leader)
                && lab.log_end(leader) == lab.commit(leader)
        });
    }
    d.wait(100);
    let rest: Vec<_> = three.into_iter().filter(|p| *p != leader).collect();
    d.say(format!(
        "At a bad moment, {} is cut off from the two old members, and reaches only the learners. \
         Then it is asked to {wishes}.",
        d.name(leader),
    ));
    d.wait(20);
    d.click(Click::Part(1 << leader | 0b11000));
    d.wait(20);
    d.click(Click::Promote(3));
    d.wait(40);
    (leader, rest)
}

pub(super) fn members(d: &mut Director) {
    let (leader, rest) = two_learners(d, "make both voters");
    d.click(Click::Promote(4));
    d.wait(60);
    d.claim("the second change was refused", d.answered(leader, "refuses to change"));
    d.say(format!(
        "{} starts the first change and rejects the second. It needs three of four voters, and \
         reaches two. So nothing is committed on this side.",
        d.name(leader),
    ));
    let new = d.leader_of(&rest);
    d.say(format!(
        "The two old members still count three voters, and two of three are a majority. They elect \
         {}, which accepts a write. That is safe, because the other side cannot commit anything.",
        d.name(new),
    ));
    let op = d.request(Click::Write(new, 1));
    d.until("it is committed", move |lab| lab.all_have(&rest, 1, op));
    d.wait(40);
    d.say(
        "All links are restored. The uncommitted change is removed from the log, and its voter is \
         a learner again. Now the two join one at a time.",
    );
    d.click(Click::Heal);
    d.until("the change is gone", move |lab| lab.all_have(&[0, 1, 2], 1, op));
    for new in [3, 4] {
        d.until("it can be promoted", move |lab| {
            lab.leads(&[0, 1, 2]).is_some_and(|l| {
                lab.log_end(new) == lab.commit(l) && lab.commit(new) == lab.commit(l)
            })
        });
        d.wait(60);
        d.click(Click::Promote(new));
        d.until("it votes", move |lab| lab.is_voter(new));
    }
    d.wait(120);
}

pub(super) fn members_broken(d: &mut Director) {
    d.click(make(Mistake::TwoChanges));
    let wishes = "make one of them a voter, and an old member a learner";
    let (leader, rest) = two_learners(d, wishes);
    d.click(Click::Demote(rest[0]));
    d.wait(20);
    d.say(format!(
        "One line of the code was changed: {} does not wait for the first change. Now it counts \
         three voters and reaches two of them: a majority!",
        d.name(leader),
    ));
    d.wait(80);
    d.say(
        "The two old members have not seen that change. They also count three voters, of which \
         they are a majority. They elect their own leader.",
    );
    d.until("something breaks", |lab| lab.broken().is_some());
    d.say(
        "Each side has a majority by its own count. The new leader is missing an entry that the \
         other side has committed: this is a split brain.",
    );
}

pub(super) fn exactly_once(d: &mut Director) {
    let leader = d.leader_of(&FIVE);
    let client = d.other(&[leader]);
    d.write_all(&FIVE, 0, client);
    d.wait(60);
    d.say(format!(
        "A client writes y at {}, which forwards the request to the leader, {}.",
        d.name(client),
        d.name(leader)
    ));
    let op = d.request(Click::Write(client, 1));
    d.until("the leader has it", move |lab| lab.log_end(leader) > lab.commit(leader));
    d.click(Click::Cut(leader, client));
    d.say(format!(
        "Now the link between the two fails. The others will receive the entry, which commits it, \
         but {} will not be notified.",
        d.name(client)
    ));
    d.until("it is committed", move |lab| lab.register(leader, 1) == op);
    d.click(Click::Kill(leader));
    d.say(
        "Then the leader crashes. Was the write applied? The client cannot know. Should it retry?",
    );
    let rest = d.without(&[leader]);
    let next = d.leader_of(&rest);
    d.say(format!(
        "It asks the new leader, {}. Every write has a sequence number, and the log shows which \
         ones have arrived. This one has, so it is neither sent nor applied twice.",
        d.name(next)
    ));
    let answer = format!("y = {op} is committed");
    d.until("the client knows", move |lab| lab.has_said(client, &answer));
    d.wait(40);
    d.claim("there is one such entry", d.lab.count_entries(next, &format!("y={op}")) == 1);
    let asked = format!("perform y = {op}");
    let lines = d.lab.lines().iter();
    let times = lines.filter(|line| line.kind == "message" && line.text.contains(&asked)).count();
    d.claim("it was sent once", times == 1);
}

pub(super) fn disk(d: &mut Director) {
    let three = [0, 1, 2];
    let leader = d.leader_of(&three);
    d.write_all(&three, 0, leader);
    d.wait(60);
    let victim = d.other(&[leader]);
    d.say(format!(
        "A client writes at {}. Each node first holds the entry in memory, and then writes it to \
         disk. Watch the dashed outlines in the logs.",
        d.name(leader),
    ));
    let op = d.request(Click::Write(leader, 1));
    d.until("the entry is in memory only", move |lab| lab.log_end(victim) == lab.log_end(leader));
    d.claim("its disk does not have it", !lab_durable(d, victim));
    d.say(format!(
        "{} crashes at this moment. The entry may or may not be on its disk. That does not matter, \
         because a node acknowledges an entry only after it is on disk.",
        d.name(victim),
    ));
    d.click(Click::Kill(victim));
    d.until("the others go on", move |lab| lab.register(leader, 1) == op);
    d.wait(60);
    d.say(
        "It restarts with what is on its disk: the term, its vote and the log. The leader sends it \
         the missing entries.",
    );
    d.click(Click::Restart(victim));
    d.until("it has everything", move |lab| lab.all_have(&three, 1, op));
    d.wait(80);
}

fn lab_durable(d: &Director, process: usize) -> bool {
    d.lab.see().view.nodes[process].log.last().is_some_and(|entry| entry.durable)
}
