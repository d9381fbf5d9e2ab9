//! Finds a seed in which a mistake that is made on purpose shows.

use std::sync::Mutex;

use conflux::mistakes::{Mistake, make};

use crate::lab::known_mistakes;
use crate::parallel::for_each_seed;
use crate::plan::Plan;
use crate::watch::Kind;
use crate::{rooms, tabs, world};

/// A mistake that was found.
#[derive(Clone, Debug)]
pub struct Found {
    /// The mistake.
    pub mistake: Mistake,
    /// A seed that shows it.
    pub seed: u64,
    /// What did not hold.
    pub failure: String,
}

/// A seed that showed the mistake, and is tried first: to come to it by counting would take minutes.
/// After a change of the simulators another one may show it.
fn known_seed(mistake: Mistake) -> u64 {
    match mistake {
        Mistake::SessionsNotInSnapshot
        | Mistake::DeletedTooEarly
        | Mistake::SessionsLostWithJudge
        | Mistake::VoteGrantedTwice => 2,
        Mistake::LearnerCounted
        | Mistake::ZombieRunsOn
        | Mistake::UnknownTakenForNo
        | Mistake::JudgesAfterReconnect
        | Mistake::RestoredLogContinued => 3,
        Mistake::StaleLogElected | Mistake::PreVoteTermIgnored | Mistake::ChangeBeforeTerm => 4,
        Mistake::StaleRoundEchoed => 5,
        Mistake::VoteNotReset => 6,
        Mistake::SessionWithoutNonce | Mistake::ClientRevived | Mistake::NextClusterDeleted => 7,
        Mistake::MajorityOffByOne | Mistake::HeartbeatUnchecked | Mistake::OutdatedJudges => 8,
        Mistake::SenderUnchecked => 10,
        Mistake::VerdictUnconfirmed => 11,
        Mistake::DuplicateTruncates => 12,
        Mistake::FrozenKeepsLock => 16,
        Mistake::OldQuorum => 22,
        Mistake::OldPerformJudged => 24,
        Mistake::VoteBeforeFormed => 34,
        Mistake::CommitClampedToTail | Mistake::DivergedLeads | Mistake::SnapshotUnconfirmed => 35,
        Mistake::OldJudgeAccepted => 65,
        Mistake::EmptyStart => 62,
        Mistake::VerdictJudgedAgain => 86,
        Mistake::ChangeNotRolledBack => 90,
        Mistake::VoteNotPersisted => 97,
        Mistake::RemovedDisrupts => 111,
        Mistake::EndNotNoticed => 148,
        Mistake::ExpiredSessionRuns => 165,
        Mistake::TwoChanges => 172,
        Mistake::CommitBeforeDurable => 197,
        Mistake::NodesDeletedFirst => 178,
        Mistake::NeverWoken => 232,
        Mistake::ReadMissesTold => 326,
        Mistake::EpochUnchecked => 87,
        Mistake::RegisteredInNextCluster => 627,
        Mistake::FoundedWithoutNode => 476,
        Mistake::RegistryDeletedLate => 519,
        Mistake::FirstIndexKept => 930,
        Mistake::ReadUnconfirmed => 1_954,
        Mistake::UnwrittenRelied => 610,
        Mistake::SnapshotOverNewerLog => 3_586,
        Mistake::AppendedByIndex => 38_147,
        Mistake::DemotedForgets => 416_867,
        Mistake::IndexRewound | Mistake::DeletedWorkSent => 20_000_006,
        Mistake::SlowJudgeReturns => 20_000_007,
        Mistake::ResentOnTimer => 30_000_000,
        _ => 1,
    }
}

/// What does not hold in a seed, in its first line.
fn failure(mistake: Mistake, seed: u64) -> Option<String> {
    let known = known_mistakes().into_iter().find(|known| known.number == mistake as usize);
    let failure = match known.expect("the lab describes every mistake").kind {
        Kind::Browser => tabs::run(&Plan::new(seed)).failure,
        Kind::Room => rooms::run(&Plan::new(seed)).failure,
        Kind::Cluster => world::run(&Plan::new(seed)).failure,
    };
    failure.map(|failure| failure.lines().next().unwrap_or_default().to_string())
}

/// Makes a mistake and runs one seed after another, at most `seeds`, until the mistake shows. Then
/// the mistake is no longer made.
pub fn find(mistake: Mistake, seeds: u64) -> Option<Found> {
    make(Some(mistake));
    let seed = known_seed(mistake);
    let known = failure(mistake, seed).map(|failure| Found { mistake, seed, failure });
    let found = known.or_else(|| search(mistake, seeds));
    make(None);
    found
}

fn search(mistake: Mistake, seeds: u64) -> Option<Found> {
    let found = Mutex::new(None::<Found>);
    let starts = [Plan::BANDWIDTH, Plan::LIFE_CYCLE];
    let start = starts.into_iter().find(|start| known_seed(mistake) >= *start).unwrap_or(1);
    for_each_seed(start.., None, |seed| {
        let first = found.lock().expect("no panic").as_ref().map(|found| found.seed);
        if seed >= start + seeds || first.is_some_and(|first| first < seed) {
            return false;
        }
        if let Some(failure) = failure(mistake, seed) {
            let mut found = found.lock().expect("no panic");
            if found.as_ref().is_none_or(|first| seed < first.seed) {
                *found = Some(Found { mistake, seed, failure });
            }
        }
        true
    });
    found.into_inner().expect("no panic")
}
