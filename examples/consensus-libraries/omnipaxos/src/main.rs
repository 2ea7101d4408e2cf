//! Runs OmniPaxos with faults that the seed determines, and writes a trace of ObservedLog or ObservedPaxos.
//! Usage: harness [paxos-]SCENARIO SEED OUT

mod cluster;
mod directed;
mod observed_storage;
mod paxos_observer;

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::sync::atomic::Ordering;

use omnipaxos::messages::{Message, sequence_paxos::PaxosMsg};

use cluster::{Cluster, Command, USE_SNAPSHOTS, config};

const STEPS: u64 = 20_000;

struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
        (self.0 >> 33) as usize % bound
    }

    fn key<K: Copy, V>(&mut self, map: &BTreeMap<K, V>) -> K {
        *map.keys().nth(self.below(map.len())).unwrap()
    }
}

/// Moves to other members, and returns whether it did. There are no faults meanwhile: see `directed::stop_sign`.
fn reconfigure(cluster: &mut Cluster, pid: u64, nodes: Vec<u64>) -> bool {
    cluster.settle();
    let Some((leader, true)) = cluster.node(pid).get_current_leader() else { return false };
    let next = config(cluster.servers[&leader].config.configuration_id + 1, nodes);
    cluster.node(leader).reconfigure(next.clone(), None).unwrap();
    cluster.send_and_deliver_all(leader);
    let server = &cluster.servers[&leader];
    assert!(server.node.is_reconfigured().is_some(), "the stop sign was not decided");
    cluster.start_configuration(&next, server.offset + server.node.get_decided_idx());
    true
}

/// Loses or repeats the oldest message of some link, without ending its session. Returns the feature.
fn drop_or_duplicate(cluster: &mut Cluster, random: &mut Random) -> &'static str {
    let link = random.key(&cluster.links);
    if random.below(4) == 0 {
        cluster.take(link);
        return "drop";
    }
    let queue = cluster.links.get_mut(&link).unwrap();
    queue.insert(1 + random.below(queue.len()), queue[0].clone());
    "duplicate"
}

/// The feature that a message shows to be in use.
fn feature(message: &Message<Command>) -> Option<&'static str> {
    let Message::SequencePaxos(message) = message else { return None };
    match &message.msg {
        PaxosMsg::AcceptSync(sync) if sync.log_sync.decided_snapshot.is_some() => Some("install-snapshot"),
        PaxosMsg::Promise(promise) if promise.log_sync.is_some() => Some("leader-catch-up"),
        PaxosMsg::AcceptDecide(accept) if accept.entries.len() > 1 => Some("batch"),
        PaxosMsg::Decide(_) => Some("decide"),
        PaxosMsg::Compaction(_) => Some("compaction"),
        _ => None,
    }
}

/// Returns how often each feature occurred, so that the trial can require it.
fn run(cluster: &mut Cluster, scenario: &str, mut random: Random) -> BTreeMap<&'static str, usize> {
    let mut counters = BTreeMap::new();
    let mut count = |name, n| *counters.entry(name).or_default() += n;
    for step in 0..STEPS {
        let (pid, peer) = (random.key(&cluster.servers), random.key(&cluster.servers));
        match random.below(1000) {
            0..6 if pid != peer => count("loss", cluster.disconnect(pid, peer)),
            6..18 => cluster.connect(pid, peer),
            18..20 => {
                count("restart", 1);
                cluster.restart(pid);
            }
            20..22 => cluster.node(pid).try_become_leader(),
            22..25 if scenario == "snapshots" => _ = cluster.node(pid).snapshot(None, random.below(2) == 0),
            22..25 => {
                // By default, OmniPaxos may trim entries that a follower still needs: see `directed::trim`.
                let decided_everywhere = cluster.servers.values().map(|server| server.node.get_decided_idx()).min();
                _ = cluster.node(pid).trim(decided_everywhere);
            }
            25 if scenario.ends_with("reconfiguration") => {
                let first = random.below(5) as u64;
                let nodes = (0..3 + random.below(3) as u64).map(|n| (first + n) % 5 + 1).collect();
                count("reconfiguration", reconfigure(cluster, pid, nodes).into());
                continue;
            }
            26..56 => _ = cluster.node(pid).append(Command(step)),
            56..226 => cluster.node(pid).tick(),
            226..266 if scenario.starts_with("lossy") && !cluster.links.is_empty() => count(drop_or_duplicate(cluster, &mut random), 1),
            _ if !cluster.links.is_empty() => {
                let link = random.key(&cluster.links);
                feature(&cluster.links[&link][0]).into_iter().for_each(|name| count(name, 1));
                cluster.deliver(link);
            }
            _ => {}
        }
        cluster.send(pid);
    }
    counters
}

fn main() -> std::io::Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [scenario, seed, out] = &args[..] else { panic!("usage: harness SCENARIO SEED OUT") };
    let seed: u64 = seed.parse().expect("the seed must be a number");
    USE_SNAPSHOTS.store(scenario.contains("snapshot"), Ordering::Relaxed);
    let voters: Vec<u64> = (1..=if seed % 4 == 0 { 5 } else { 3 }).collect();
    let (scenario, log_path, paxos_path) = match scenario.strip_prefix("paxos-") {
        Some(scenario) => (scenario, "/dev/null", out.as_str()),
        None => (scenario.as_str(), out.as_str(), "/dev/null"),
    };
    let (log_trace, paxos_trace) = (File::create(log_path)?, File::create(paxos_path)?);
    writeln!(&paxos_trace, r#"{{"trace":1,"spec":"ObservedPaxos","order":"total","constants":{{"Acceptor":{voters:?},"Waived":["AdoptsHighestVote"]}}}}"#)?;
    writeln!(&log_trace, r#"{{"trace":1,"spec":"ObservedLog","order":"total","constants":{{"Voters":{voters:?}}}}}"#)?;
    let mut cluster = Cluster::new(&config(1, voters), if seed % 3 == 0 { 3 } else { 1 }, &log_trace, &paxos_trace);
    match scenario {
        "delta-snapshot" => directed::delta_snapshot(&mut cluster),
        "trim" => directed::trim(&mut cluster),
        "stop-sign" => directed::stop_sign(&mut cluster),
        "faults" | "snapshots" | "reconfiguration" | "lossy" | "lossy-reconfiguration" => {
            println!("{:?}", run(&mut cluster, scenario, Random(seed)))
        }
        _ => panic!("unknown scenario {scenario}"),
    }
    std::fs::write(format!("{out}.states"), cluster.final_states())
}
