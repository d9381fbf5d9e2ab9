//! The scene in a browser: nodes outlive tabs.

use super::film::Director;
use super::{Click, Lab};

/// Where nodes are that no tab runs: behind four tabs.
const STORAGE: usize = 4;

/// Whether these nodes are the only ones that are left, each in a tab of its own, and one leads.
fn settled(lab: &Lab, nodes: &[usize]) -> bool {
    let is_member = |node: usize| lab.is_voter(node) && lab.own_node_is(node);
    lab.leads(nodes).is_some() && nodes.iter().all(|node| is_member(*node))
}

pub(super) fn outlive(d: &mut Director) {
    d.say(
        "This is one browser. No tab is open, and its storage, in the middle, is empty. Now a user \
         opens a tab. It creates a node, stores it, and starts a cluster.",
    );
    d.wait(30);
    d.click(Click::Restart(0));
    d.until("the first node leads", |lab| lab.leader() == Some(0));
    d.wait(60);
    d.say(
        "Two more tabs open. Each creates its own node and announces it. The leader adds the new \
         nodes one at a time.",
    );
    d.click(Click::Restart(1));
    d.wait(40);
    d.click(Click::Restart(2));
    d.until("three voters", |lab| lab.world.nodes() == 3 && settled(lab, &[0, 1, 2]));
    d.wait(100);
    d.say(
        "A client writes x in tab 3. Every node receives the entry, and the browser stores each \
         node's log.",
    );
    let value = d.request(Click::Write(2, 0));
    d.until("all tabs have it", move |lab| (0..3).all(|tab| lab.register_in(tab, 0) == value));
    d.wait(100);
    let leader = d.lab.leads(&[0, 1, 2]).unwrap_or(0);
    let tab = d.lab.place(leader).unwrap_or(0);
    d.say(format!(
        "Tab {} crashes, and the leader with it. But a tab only hosts a node. The browser has \
         stored the data of {}, and grants its lock to a waiting tab.",
        tab + 1,
        d.name(leader),
    ));
    d.wait(30);
    d.click(Click::Kill(tab));
    d.until("another tab runs the node", move |lab| {
        lab.place(leader).is_some_and(|place| place != tab && place != STORAGE)
    });
    let host = d.lab.place(leader).unwrap_or(0);
    d.say(format!(
        "Tab {} now runs two nodes, so no member is missing. Next, a leader is elected, and the \
         cluster shrinks: {} is removed, and its data is deleted.",
        host + 1,
        d.name(leader),
    ));
    let rest = d.without(&[leader]);
    d.until("the node has left", {
        let rest = rest.clone();
        move |lab| lab.place(leader).is_none() && settled(lab, &rest)
    });
    d.wait(100);
    d.say(
        "The other two tabs crash at the same time. No tab is open now, and no server has a copy. \
         But the nodes are still in storage.",
    );
    for tab in [0, 1, 2] {
        d.click(Click::Kill(tab));
    }
    d.wait(200);
    d.claim("both are stored", rest.iter().all(|node| d.lab.place(*node) == Some(STORAGE)));
    d.say(
        "Days later, a user opens one tab. It loads one stored node as its own, and runs the other \
         for as long as a majority needs it. And x is still there.",
    );
    d.click(Click::Restart(3));
    d.until("the value is there", move |lab| lab.register_in(3, 0) == value);
    d.request(Click::Read(3, 0));
    let answer = format!("reads x = {value}");
    d.until("the read is answered", move |lab| lab.has_said(3, &answer));
    d.until("one node is left", move |lab| {
        rest.iter().filter(|node| lab.place(**node).is_some()).count() == 1
    });
    d.wait(150);
}
