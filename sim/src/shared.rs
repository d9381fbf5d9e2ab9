//! What the three simulators share. Their worlds have different events but the same fields for time,
//! the schedule and the trace, so these are macros.

/// Adds a line to the trace, if the plan asks for one.
macro_rules! note {
    ($world:expr, $($text:tt)*) => {
        if $world.plan.trace {
            let line = format!($($text)*);
            $world.trace.push(format!("{:>12.3} ms  {line}", $world.now as f64 / 1000.0));
        }
    };
}

/// The methods that run a `World`. `$who` names its participants in failure messages.
macro_rules! event_loop {
    ($who:literal) => {
        /// A run that a plan decides, with somebody who watches.
        pub(crate) fn watched(plan: &Plan) -> Self {
            Self { told: Some(Vec::new()), ..Self::new(plan) }
        }

        fn schedule(&mut self, at: Micros, event: Event) {
            self.schedule.push(at, event);
        }

        fn run(&mut self) -> Check {
            while !self.done {
                self.step()?;
            }
            self.histories().iter().try_for_each(History::check)
        }

        /// The next event happens.
        fn step(&mut self) -> Check {
            let Some((at, event)) = self.schedule.pop() else {
                return Err("the run has not ended, but no event is scheduled".into());
            };
            self.now = at;
            self.stats.events += 1;
            self.dispatch(event)?;
            if self.stats.events >= self.plan.steps && self.healed.is_none() && !self.by_hand {
                self.heal()?;
            }
            if self.stats.events >= self.plan.steps + MAX_EVENTS_AFTER_FAULTS && !self.by_hand {
                return Err(format!("the {} are not done long after the faults stopped", $who));
            }
            Ok(())
        }
    };
}

/// The methods of [`crate::watch::Watched`] that are the same in every `World`.
macro_rules! watched_accessors {
    () => {
        fn now(&self) -> Micros {
            self.now
        }

        fn wait(&mut self, at: Micros) {
            debug_assert!(self.next_at().is_none_or(|next| next >= at), "no event is left out");
            self.now = self.now.max(at);
        }

        fn events(&self) -> u64 {
            self.stats.events
        }

        fn next_at(&self) -> Option<Micros> {
            self.schedule.next_at().filter(|_| !self.done)
        }

        fn happen(&mut self) -> Check {
            self.step()
        }

        fn is_by_hand(&self) -> bool {
            self.by_hand
        }

        fn told(&mut self) -> &mut Option<Vec<Told>> {
            &mut self.told
        }

        fn glance(&self, node: usize) -> Glance {
            self.glance_at(node)
        }

        fn view(&self) -> View {
            self.view_all()
        }
    };
}
