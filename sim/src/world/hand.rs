//! A world in which nothing happens by itself, and what somebody can do in it: for the lab.

use conflux::formation::Member;

use super::*;
use crate::watch::{Click, FAULTS_GO_ON, Glance, View, words};

/// How a world begins that somebody drives by hand.
#[derive(Clone, Debug)]
pub(crate) struct Start {
    /// Decides latencies and timeouts.
    pub(crate) seed: u64,
    /// How many members the cluster has.
    pub(crate) members: usize,
    /// How many more processes run, which the cluster can take in.
    pub(crate) spares: usize,
    /// How many bytes go into one message; 0 for the usual.
    pub(crate) max_message: usize,
}

impl World {
    /// A cluster that has just formed. Messages and writes take a while, and nothing goes wrong.
    pub(crate) fn by_hand(start: &Start) -> Self {
        let Start { seed, members: size, spares, max_message } = *start;
        let rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let plan = MemberPlan::Size(size);
        let mut world = Self::empty(rng, Conditions::calm(), size, plan);
        if max_message > 0 {
            world.conditions.max_message_bytes = max_message;
        }
        (world.by_hand, world.told) = (true, Some(Vec::new()));
        let nonce = |process: usize| match process {
            _ if process < size => process as u64 + 1,
            _ => JOINER + process as u64 + 1,
        };
        let member = |p| Member { id: name(p).to_string(), nonce: nonce(p) };
        let set = Set::new((0..size).map(member).collect()).expect("ids and nonces differ");
        world.joined = (size..size + spares).collect();
        for process in 0..size + spares {
            let (number, set) = (process as u64 + 1, set.clone());
            let disk = Disk::of(Identity { number, nonce: nonce(process), set });
            let new = world.new_process(process, disk, 0);
            world.processes.push(new);
            world.schedule(world.now, Event::Restart { process });
        }
        world
    }

    /// A process that was killed starts again.
    fn restart(&mut self, process: usize) -> Check {
        if !self.processes[process].up {
            self.tell(process, |_| "starts again, with what its disk has".into());
        }
        self.start(process)
    }

    /// A process stands still, or goes on.
    fn set_frozen(&mut self, process: usize, frozen: bool) -> Check {
        let p = &mut self.processes[process];
        if !p.up || (p.frozen != Frozen::No) == frozen {
            return Ok(());
        }
        if !frozen {
            self.tell(process, |_| "goes on".into());
            self.thaw(process)?;
            if self.processes[process].up {
                self.rearm(process);
            }
            return Ok(());
        }
        p.frozen = Frozen::Everything;
        self.tell(process, |_| "freezes".into());
        Ok(())
    }

    /// Cuts the link between two processes, in both directions, or mends it. What is in flight there
    /// is lost.
    fn set_link(&mut self, one: usize, other: usize, cut: bool) {
        for (from, to) in [(one, other), (other, one)] {
            let bit = 1 << to;
            self.cut[from] = if cut { self.cut[from] | bit } else { self.cut[from] & !bit };
        }
        self.lose_what_is_cut();
    }

    /// What is in flight on links that are cut is lost.
    fn lose_what_is_cut(&mut self) {
        let lost = |m: &InFlight| self.cut[m.from] & (1 << m.to) != 0;
        let ids: Vec<_> =
            self.in_flight().filter(|(_, _, m)| lost(m)).map(|(_, id, _)| id).collect();
        ids.into_iter().for_each(|id| drop(self.take_message(id)));
    }

    /// Cuts every link between the processes in `half` and the others, and mends all others. What
    /// is in flight there is lost.
    fn part(&mut self, half: u8) {
        self.cut = [0; MAX_PROCESSES];
        let all = (1u8 << (self.processes.len() - 1) << 1).wrapping_sub(1);
        self.cut_between(half & all, all & !half);
        self.lose_what_is_cut();
    }

    /// The messages in flight: when each arrives, and its number.
    pub(super) fn in_flight(&self) -> impl Iterator<Item = (Micros, u64, &InFlight)> {
        self.schedule.iter().filter_map(|(at, id, event)| match event {
            Event::Deliver(in_flight) => Some((at, id, in_flight)),
            _ => None,
        })
    }

    /// Takes a message out of the network. Gives it, and when it would have arrived.
    fn take_message(&mut self, id: u64) -> Option<(Micros, InFlight)> {
        self.in_flight().find(|(_, other, _)| *other == id)?;
        match self.schedule.remove(id)? {
            (at, Event::Deliver(in_flight)) => Some((at, in_flight)),
            _ => None,
        }
    }

    /// A message in flight arrives later, by so many µs, and others overtake it.
    fn delay(&mut self, id: u64, by: Micros) {
        if let Some((at, in_flight)) = self.take_message(id) {
            self.schedule(at + by, Event::Deliver(in_flight));
        }
    }

    /// A message in flight arrives once more, so many µs later.
    fn repeat(&mut self, id: u64, by: Micros) {
        let found = self.in_flight().find(|(_, other, _)| *other == id).map(|(at, _, m)| {
            let InFlight { from, to, header, ref message, .. } = *m;
            (at, InFlight { from, to, sent: self.now, header, message: message.clone() })
        });
        if let Some((at, again)) = found {
            self.schedule(at + by, Event::Deliver(again));
        }
    }

    /// From now on the process's clock runs at this rate, in thousandths.
    fn set_clock(&mut self, process: usize, rate: u64) {
        let now = self.now;
        self.processes[process].clock.set_rate(now, rate);
        self.rearm(process);
    }

    /// The process's clock jumps so far forward that its timer fires now.
    fn time_out(&mut self, process: usize) -> Check {
        let now = self.local(process);
        let p = &mut self.processes[process];
        let deadline =
            p.node.raft().filter(|_| p.up && p.frozen == Frozen::No).map(raft::Raft::deadline);
        let Some(left) = deadline.filter(|at| *at < Time::MAX).map(|at| at.saturating_sub(now))
        else {
            return Ok(());
        };
        p.clock.jump(self.now, i64::try_from(left * 1000).unwrap_or(i64::MAX));
        self.tell(process, |_| format!("its clock jumps ahead by {left} ms"));
        self.rearm(process);
        self.tick(process)
    }

    /// Somebody asks a node for something.
    fn request(&mut self, process: usize, asked: Asked, key: u8, expected: u32) -> Check {
        let p = &self.processes[process];
        if !p.up || p.frozen != Frozen::No {
            self.tell(process, |_| words::SILENT.into());
            return Ok(());
        }
        let op = Op::new(asked, process, (p.client, p.machine.version), key, expected);
        let id = self.history.call(op);
        self.stats.ops += 1;
        self.tell(process, |world| words::asked(id, world.history.op(id)));
        let perform = self.history.op(id).by_hand(id);
        self.ask_client(process, |client, now| match perform {
            Some(perform) => client.perform(now, perform),
            None => client.read(u64::from(id)),
        })
    }

    /// The node with this number in Raft is added, promoted, demoted or removed: whoever leads is
    /// asked for that.
    fn request_change(&mut self, change: Change) -> Check {
        let Some(leader) = self.leader() else {
            self.tell(0, |_| "✗ nobody leads, so nobody can change the members".into());
            return Ok(());
        };
        self.tell(leader, |_| format!("is asked to {change:?}"));
        self.feed(leader, node::Input::Change(change))
    }

    /// The process that leads. Of two leaders, that of the newer term is the real one.
    fn leader(&self) -> Option<usize> {
        let term = |process: &usize| {
            let p = &self.processes[*process];
            let hears = p.up && p.frozen == Frozen::No;
            let raft = p.node.raft().filter(|raft| hears && raft.is_leader());
            raft.map(raft::Raft::term)
        };
        let leaders = (0..self.processes.len()).filter(|process| term(process).is_some());
        leaders.max_by_key(term)
    }

    /// The node is asked to hand leadership over.
    fn request_transfer(&mut self, process: usize, to: u64) -> Check {
        let p = &self.processes[process];
        match p.up && p.frozen == Frozen::No {
            true => self.feed(process, node::Input::Transfer(Some(to))),
            false => Ok(()),
        }
    }
}

impl Watched for World {
    watched_accessors!();

    fn do_click(&mut self, click: Click) -> Check {
        if !self.by_hand && self.healed.take().is_some() {
            // The faults go on for a while. Then everything must recover once more.
            self.probed = false;
            self.plan.steps = self.stats.events + FAULTS_GO_ON;
        }
        let all = self.processes.len();
        if let Some((p, asked, key, expected)) = click.request().filter(|(p, ..)| *p < all) {
            return self.request(p, asked, key, expected);
        }
        match click {
            Click::Kill(p) if p < all => self.crash(p, "is killed"),
            Click::Restart(p) if p < all => return self.restart(p),
            Click::Freeze(p) if p < all => return self.set_frozen(p, true),
            Click::Thaw(p) if p < all => return self.set_frozen(p, false),
            Click::Cut(a, b) if a < all && b < all && a != b => self.set_link(a, b, true),
            Click::Mend(a, b) if a < all && b < all && a != b => self.set_link(a, b, false),
            Click::Part(half) => self.part(half),
            Click::Heal => self.part(0),
            Click::Lose(id) => drop(self.take_message(id)),
            Click::Delay(id) => self.delay(id, 100_000),
            Click::Repeat(id) => self.repeat(id, 20_000),
            Click::Clock(p, rate) if p < all && (1..=10_000).contains(&rate) => {
                self.set_clock(p, rate)
            }
            Click::TimeOut(p) if p < all => return self.time_out(p),
            Click::FailDisk(p) if p < all => self.processes[p].disk_fails = true,
            Click::Add(p) if p < all => {
                let (id, name) = (self.number(p), String::new());
                return self.request_change(Change::Add { id, name });
            }
            Click::Promote(p) if p < all => {
                return self.request_change(Change::Promote(self.number(p)));
            }
            Click::Demote(p) if p < all => {
                return self.request_change(Change::Demote(self.number(p)));
            }
            Click::Remove(p) if p < all => {
                return self.request_change(Change::Remove(self.number(p)));
            }
            Click::Transfer(p, to) if p < all && to < all => {
                return self.request_transfer(p, self.number(to));
            }
            _ => {}
        }
        Ok(())
    }

    fn histories(&self) -> &[History] {
        std::slice::from_ref(&self.history)
    }

    fn label(&self, process: usize) -> String {
        let Some(p) = self.processes.get(process) else { return "nobody".into() };
        match &p.membership {
            Some(membership) if membership.number < 1_000 => Self::named(membership.number),
            _ => name(process).to_string(),
        }
    }

    fn nodes(&self) -> usize {
        self.processes.len()
    }

    fn has_entry(&self, node: usize, at: Position) -> bool {
        let log = self.processes[node].node.raft().map(raft::Raft::log);
        log.is_none_or(|log| at.index <= log.base().index || log.contains(at))
    }

    fn deadline(&self, node: usize) -> Option<Micros> {
        self.timer_of(node)
    }
}
