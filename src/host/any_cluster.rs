//! A cluster of the kind that the settings name.
//!
//! Without the feature `clusters` it can only be a room. The compiler then sees through each call, and
//! drops the host's code for answers that a room never gives.

use std::ops::{Deref, DerefMut};

use super::cluster::Cluster;
use super::room::RoomCluster;
use super::types::{Kind, Settings};
use crate::raft::Time;

#[cfg(feature = "clusters")]
type Inner = dyn Cluster;
#[cfg(not(feature = "clusters"))]
type Inner = RoomCluster;

/// See the [module](self).
#[derive(Debug)]
pub(super) struct AnyCluster(Box<Inner>);

impl AnyCluster {
    pub(super) fn new(settings: &Settings, visible: bool, now: Time, seed: u64) -> Self {
        Self(match &settings.kind {
            Kind::Room { alone, .. } => Box::new(RoomCluster::new(settings, *alone)),
            #[cfg(feature = "clusters")]
            Kind::Fixed { id, plan, replace_after, learners } => {
                let node = (id.clone(), plan.clone(), *replace_after, *learners);
                Box::new(super::fixed::FixedCluster::new(settings, node, now, seed))
            }
            #[cfg(feature = "clusters")]
            Kind::Elastic { max_voters, .. } => {
                let (max, version) = (*max_voters, settings.store.version);
                Box::new(super::elastic::ElasticCluster::new(max, version, visible, now, seed))
            }
            #[cfg(not(feature = "clusters"))]
            _ => unreachable!("this build has only rooms"),
        })
    }
}

impl Deref for AnyCluster {
    type Target = dyn Cluster;

    fn deref(&self) -> &Self::Target {
        &*self.0
    }
}

impl DerefMut for AnyCluster {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut *self.0
    }
}
