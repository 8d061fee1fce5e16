//! Identifiers, which are small integers. The scenario and the world (the simulation's state) store
//! the matching names; the trace and the policies see only the identifiers.

use crate::clock::Duration;
use serde::{Deserialize, Serialize};
use std::fmt;

// Defines an ID type from its name, its integer type and the prefix with which it is displayed.
macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $inner:ty, $prefix:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(transparent)]
        pub struct $name(pub $inner);

        impl $name {
            /// Returns the ID as a table index.
            pub fn index(self) -> usize {
                self.0 as usize
            }
        }

        impl fmt::Display for $name {
            /// Formats the default name, whose number counts from 1.
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!($prefix, "{}"), u64::from(self.0) + 1)
            }
        }
    };
}

id!(
    /// A task, numbered in the order of arrival.
    TaskId,
    u32,
    "T"
);
id!(
    /// A request of a client, numbered in the order in which they began.
    RequestId,
    u32,
    "R"
);
id!(
    /// A worker node, numbered in the order in which nodes joined.
    NodeId,
    u16,
    "w"
);
id!(
    /// A class of tasks: one source of the workload, one colour on the page.
    ClassId,
    u16,
    "class"
);
id!(
    /// A tenant, who owns tasks.
    TenantId,
    u16,
    "tenant"
);
id!(
    /// A region of the network.
    RegionId,
    u16,
    "region"
);

id!(
    /// A service: a set of identical containers.
    ServiceId,
    u16,
    "service"
);
id!(
    /// A container, numbered in the order in which they were recorded.
    ContainerId,
    u32,
    "c"
);

id!(
    /// A replica of the control plane; below `consensus::REPLICAS_MAX`.
    ReplicaId,
    u8,
    "s"
);

/// The number of an event in its trace, counted from 0. The same run gives the same numbers on
/// every host.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct Seq(pub u64);

impl fmt::Display for Seq {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// Amounts of the three resources of a node, or what a task needs of them while it runs.
///
/// The unit is a thousandth of what the scenario writes: `cpu: 0.5` is 500 here.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Resources {
    /// Processors, in thousandths.
    pub cpu: u32,
    /// Memory, in thousandths of the scenario's unit.
    pub memory: u32,
    /// Disk, in thousandths of the scenario's unit.
    pub disk: u32,
}

impl Resources {
    /// Returns `[cpu, memory, disk]`, converted to a type that can hold sums and differences.
    #[inline]
    pub fn amounts<T: From<u32>>(&self) -> [T; 3] {
        [self.cpu, self.memory, self.disk].map(T::from)
    }

    /// Returns whether `self` has at least `need` of every resource.
    pub fn fits(&self, need: &Self) -> bool {
        need.cpu <= self.cpu && need.memory <= self.memory && need.disk <= self.disk
    }

    /// Returns a copy with `cpu` set to 0.
    #[must_use]
    pub fn without_cpu(self) -> Self {
        Self { cpu: 0, ..self }
    }

    /// Returns the smaller amount of each resource.
    #[doc(hidden)]
    #[must_use]
    #[inline]
    pub fn min_of_each(self, other: Self) -> Self {
        Self {
            cpu: self.cpu.min(other.cpu),
            memory: self.memory.min(other.memory),
            disk: self.disk.min(other.disk),
        }
    }

    /// Subtracts `need`. The caller must have checked [`Resources::fits`].
    pub fn reserve(&mut self, need: &Self) {
        self.cpu -= need.cpu;
        self.memory -= need.memory;
        self.disk -= need.disk;
    }

    /// Adds the `released` resources.
    pub fn release(&mut self, released: &Self) {
        self.cpu += released.cpu;
        self.memory += released.memory;
        self.disk += released.disk;
    }
}

/// The speed of a worker, in thousandths: at 1000 it does one second of work per second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Speed(pub u32);

impl Speed {
    const NORMAL: u32 = 1_000;

    /// Returns the work that is done in `time`, rounded down.
    pub fn work_in(self, time: Duration) -> Duration {
        let work = u128::from(time.0) * u128::from(self.0) / u128::from(Self::NORMAL);
        Duration(u64::try_from(work).unwrap_or(u64::MAX))
    }

    /// Returns the time that `work` takes, rounded up.
    pub fn time_for(self, work: Duration) -> Duration {
        let time = (u128::from(work.0) * u128::from(Self::NORMAL)).div_ceil(self.0.max(1).into());
        Duration(u64::try_from(time).unwrap_or(u64::MAX))
    }
}

impl Default for Speed {
    fn default() -> Self {
        Self(Self::NORMAL)
    }
}
