//! Entries committed per second on 3 and 5 replicas in one thread, 16-byte entries, pipelined in
//! batches of 1, 16 and 256, and elections per second: our six protocols, OmniPaxos, TiKV's Raft.
//! Ratios hold on other machines, times do not.
//!
//! `cargo bench --manifest-path tests/peers/Cargo.toml`

#![allow(missing_docs)]

use cpu_time::ThreadTime;
use criterion::measurement::{Measurement, ValueFormatter, WallTime};
use criterion::{
    BatchSize, BenchmarkGroup, BenchmarkId, Criterion, Throughput, criterion_group, criterion_main,
};
use std::hint::black_box;
use std::mem::forget;
use std::time::Duration;
use switchyard_consensus::{multi_paxos, paxos, primary_backup, raft, vr, zab};
use switchyard_peers::{Cluster, OmniPaxosCluster, SwitchyardCluster, TikvCluster, commit};

type Group<'a> = BenchmarkGroup<'a, CpuTime>;

const ENTRIES: u64 = 16_384;
const ELECTIONS: u64 = 100;

/// A measurement of the thread's CPU time, which excludes time taken by other processes.
struct CpuTime;

impl Measurement for CpuTime {
    type Intermediate = ThreadTime;
    type Value = Duration;

    fn start(&self) -> ThreadTime {
        ThreadTime::now()
    }

    fn end(&self, start: ThreadTime) -> Duration {
        start.elapsed()
    }

    fn add(&self, left: &Duration, right: &Duration) -> Duration {
        *left + *right
    }

    fn zero(&self) -> Duration {
        Duration::ZERO
    }

    fn to_f64(&self, time: &Duration) -> f64 {
        WallTime.to_f64(time)
    }

    fn formatter(&self) -> &dyn ValueFormatter {
        WallTime.formatter()
    }
}

fn bench_commits<C: Cluster>(group: &mut Group, name: &str, replicas: usize, batch: u64) {
    let id = BenchmarkId::new(name, format!("{replicas} replicas, batch {batch}"));
    group.bench_function(id, |bencher| {
        let run = |mut cluster: C| {
            commit(&mut cluster, ENTRIES, batch);
            cluster
        };
        bencher.iter_batched(|| C::new(replicas, batch), run, BatchSize::PerIteration);
    });
}

fn bench_elections<C: Cluster>(group: &mut Group, name: &str, replicas: usize) {
    group.bench_function(BenchmarkId::new(name, format!("{replicas} replicas")), |bencher| {
        let run = |mut cluster: C| {
            for election in 1..=ELECTIONS as usize {
                cluster.elect(election % replicas);
            }
            cluster
        };
        bencher.iter_batched(|| C::new(replicas, 1), run, BatchSize::PerIteration);
    });
}

/// Makes the allocator retain freed memory. Otherwise it returns each dropped cluster's logs to the
/// operating system, and the next benchmark pays for the page faults. They cost as much as the
/// entries themselves, and whether they occur depends on what was freed earlier.
fn warm_up() {
    let allocate = |bytes| black_box(Vec::<u8>::with_capacity(bytes));
    // Once a large block has been freed, glibc serves blocks of that size from its heap.
    drop(allocate(30 << 20));
    // The heap only shrinks from its end, so free memory below a leaked block is retained.
    let free: Vec<_> = (0..8).map(|_| allocate(30 << 20)).collect();
    forget(allocate(1 << 20));
    drop(free);
}

/// Runs all benchmarks. Compared implementations run back to back, so that background load affects
/// them alike.
fn bench_all(c: &mut Criterion<CpuTime>) {
    warm_up();

    let mut group = c.benchmark_group("commit");
    group.throughput(Throughput::Elements(ENTRIES));
    for (replicas, batch) in [(3, 1), (5, 1), (3, 16), (5, 16), (3, 256), (5, 256)] {
        bench_commits::<SwitchyardCluster<primary_backup::PrimaryBackup<_, _>>>(
            &mut group,
            "primary_backup",
            replicas,
            batch,
        );
        bench_commits::<SwitchyardCluster<vr::Vr<_, _>>>(&mut group, "vr", replicas, batch);
        bench_commits::<SwitchyardCluster<zab::Zab<_, _>>>(&mut group, "zab", replicas, batch);
        bench_commits::<SwitchyardCluster<paxos::Paxos<_, _>>>(
            &mut group, "paxos", replicas, batch,
        );
        bench_commits::<SwitchyardCluster<multi_paxos::MultiPaxos<_, _>>>(
            &mut group,
            "multi_paxos",
            replicas,
            batch,
        );
        bench_commits::<SwitchyardCluster<raft::Raft<_, _>>>(&mut group, "raft", replicas, batch);
        bench_commits::<OmniPaxosCluster>(&mut group, "omnipaxos", replicas, batch);
        bench_commits::<TikvCluster>(&mut group, "tikv", replicas, batch);
    }
    group.finish();

    let mut group = c.benchmark_group("elect");
    group.throughput(Throughput::Elements(ELECTIONS));
    for replicas in [3, 5] {
        bench_elections::<SwitchyardCluster<primary_backup::PrimaryBackup<_, _>>>(
            &mut group,
            "primary_backup",
            replicas,
        );
        bench_elections::<SwitchyardCluster<vr::Vr<_, _>>>(&mut group, "vr", replicas);
        bench_elections::<SwitchyardCluster<zab::Zab<_, _>>>(&mut group, "zab", replicas);
        bench_elections::<SwitchyardCluster<paxos::Paxos<_, _>>>(&mut group, "paxos", replicas);
        bench_elections::<SwitchyardCluster<multi_paxos::MultiPaxos<_, _>>>(
            &mut group,
            "multi_paxos",
            replicas,
        );
        bench_elections::<SwitchyardCluster<raft::Raft<_, _>>>(&mut group, "raft", replicas);
        bench_elections::<OmniPaxosCluster>(&mut group, "omnipaxos", replicas);
        bench_elections::<TikvCluster>(&mut group, "tikv", replicas);
    }
}

criterion_group! {
    name = benches;
    config = Criterion::default()
        .with_measurement(CpuTime)
        .sample_size(30)
        .warm_up_time(Duration::from_millis(300))
        .measurement_time(Duration::from_secs(1));
    targets = bench_all
}
criterion_main!(benches);
