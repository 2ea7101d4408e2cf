//! Runs raft-rs in one thread, with faults that the seed determines, and writes a trace of ObservedRaft.
//! Usage: harness faults|membership|forget-vote SEED OUT

mod disk;
mod observer;
mod server;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;

use raft::prelude::*;

use disk::Disk;
use server::Server;

const STEPS: u64 = 30_000;
const VOTERS: [u64; 3] = [1, 2, 3];

/// How often each feature occurred, so that the trial can require it.
#[derive(Default)]
pub struct Counters(RefCell<BTreeMap<&'static str, u64>>);

impl Counters {
    pub fn add(&self, name: &'static str, occurred: bool) {
        *self.0.borrow_mut().entry(name).or_default() += u64::from(occurred);
    }
}

struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
        (self.0 >> 33) as usize % bound
    }
}

struct Cluster<'a> {
    servers: Vec<Server<'a>>,
    network: Vec<Message>,
    /// The side of the partition that each server is on.
    sides: Vec<bool>,
    random: Random,
    counters: &'a Counters,
}

fn config(id: u64, seed: u64) -> Config {
    // A range of one value keeps the library's own random generator out of the run.
    let timeout = 10 + id as usize;
    Config {
        id,
        election_tick: 10,
        min_election_tick: timeout,
        max_election_tick: timeout + 1,
        heartbeat_tick: 2,
        pre_vote: seed % 2 == 0,
        check_quorum: seed % 4 == 0,
        // One entry per message lets a leader replicate old entries without one of its own term.
        max_size_per_msg: if seed % 3 == 0 { 1024 } else { 0 },
        max_inflight_msgs: 4,
        ..Default::default()
    }
}

impl Cluster<'_> {
    /// Delivers, drops or duplicates a random message, and returns its recipient.
    fn deliver(&mut self) -> usize {
        let message = self.network.swap_remove(self.random.below(self.network.len()));
        let (from, to) = (message.from as usize - 1, message.to as usize - 1);
        let (cut, fate) = (self.sides[from] != self.sides[to], self.random.below(20));
        let lost = cut || fate == 0;
        self.counters.add("partition", cut);
        self.counters.add("loss", !cut && lost);
        self.counters.add("pre-vote", message.get_msg_type() == MessageType::MsgRequestPreVote);
        self.counters.add("transfer", message.get_msg_type() == MessageType::MsgTimeoutNow);
        if message.get_msg_type() == MessageType::MsgSnapshot {
            let status = if lost { SnapshotStatus::Failure } else { SnapshotStatus::Finish };
            self.servers[from].node.report_snapshot(message.to, status);
        }
        if !lost {
            if fate == 1 {
                self.counters.add("duplicate", true);
                self.network.push(message.clone());
            }
            let _ = self.servers[to].node.step(message);
        }
        to
    }

    /// Proposes a change of one server, or a joint change of two.
    fn change_membership(&mut self, leader: usize) {
        let mut change = ConfChangeV2::default();
        let mut voters = self.servers[leader].conf.voters.clone();
        if self.servers[leader].conf.voters_outgoing.is_empty() {
            for _ in 0..=self.random.below(2) {
                let kinds = [ConfChangeType::AddNode, ConfChangeType::AddNode, ConfChangeType::AddLearnerNode, ConfChangeType::RemoveNode];
                let (change_type, node_id) = (kinds[self.random.below(4)], 1 + self.random.below(self.servers.len()) as u64);
                voters.retain(|&id| id != node_id);
                voters.extend((change_type == ConfChangeType::AddNode).then_some(node_id));
                change.changes.push(ConfChangeSingle { change_type, node_id, ..Default::default() });
            }
            if self.random.below(4) == 0 {
                change.transition = ConfChangeTransition::Explicit;
            }
        }
        // A sole voter would lead before its vote is durable, because `Server` writes asynchronously.
        if voters.len() >= 2 {
            let _ = self.servers[leader].node.propose_conf_change(vec![], change);
        }
    }
}

fn main() -> std::io::Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [scenario, seed, out] = &args[..] else { panic!("usage: harness SCENARIO SEED OUT") };
    assert!(["faults", "membership", "forget-vote"].contains(&scenario.as_str()), "unknown scenario {scenario}");
    let seed: u64 = seed.parse().expect("the seed must be a number");
    let size = if scenario == "membership" { 5 } else { 3 };
    let (trace, counters) = (File::create(out)?, Counters::default());
    writeln!(&trace, r#"{{"trace":1,"spec":"ObservedRaft","order":"total","constants":{{"Voters":{VOTERS:?}}}}}"#)?;
    let servers = (1..=size as u64).map(|id| Server::new(config(id, seed), Disk::new(&VOTERS), &trace, &counters)).collect();
    let mut cluster = Cluster { servers, network: vec![], sides: vec![false; size], random: Random(seed), counters: &counters };
    for step in 0..STEPS {
        let mut at = cluster.random.below(size);
        let other = 1 + cluster.random.below(size) as u64;
        let server = &mut cluster.servers[at];
        match cluster.random.below(1000) {
            0..3 => cluster.sides.fill_with(|| cluster.random.below(4) == 0),
            3..6 => {
                if scenario == "forget-vote" {
                    server.durable.forget_vote();
                }
                server.restart(&trace);
            }
            6..9 => server.compact(),
            9..12 if server.node.raft.promotable() => drop(server.node.campaign()),
            12..14 => server.node.transfer_leader(other),
            14..29 if scenario == "membership" && server.is_leader() => cluster.change_membership(at),
            29..50 => drop(server.node.propose(vec![], step.to_le_bytes().to_vec())),
            50..170 => drop(server.node.tick()),
            170..400 => while server.sync() && cluster.random.below(4) > 0 {},
            _ if !cluster.network.is_empty() => at = cluster.deliver(),
            _ => {}
        }
        let server = &mut cluster.servers[at];
        // Skipping a turn lets several inputs share one `Ready`.
        if cluster.random.below(4) > 0 {
            server.handle_ready();
        }
        cluster.network.append(&mut server.outbox);
        if server.is_removed_leader() {
            server.restart(&trace);
        }
    }
    println!("{:?}", counters.0.borrow());
    std::fs::write(format!("{out}.states"), cluster.servers.iter().map(Server::final_state).collect::<String>())
}
