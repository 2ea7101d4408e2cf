//! Reads any OmniPaxos storage and writes the lines of ObservedPaxos. Copy this file into your project.
//!
//! A server's log is its vote in its accepted round, and the log of that round's leader is the proposal.
//! Each configuration is a group, whose slots count from 0. A stop sign takes the last slot.

use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;

use omnipaxos::ClusterConfig;
use omnipaxos::ballot_leader_election::Ballot;
use omnipaxos::storage::{Entry, Storage, StorageResult};

pub struct PaxosObserver<W> {
    node: u64,
    group: u32,
    promise: Option<Ballot>,
    /// The slot, ballot and value of each vote that the last call saw.
    votes: Vec<String>,
    decided: usize,
    out: W,
}

impl<W: Write> PaxosObserver<W> {
    /// Call whenever a server starts. `out` should be unbuffered, so that a killed process loses no line.
    pub fn new<T: Entry>(node: u64, config: &ClusterConfig, storage: &impl Storage<T>, out: W) -> StorageResult<Self> {
        let decided = storage.get_decided_idx()?;
        let mut observer = Self { node, group: config.configuration_id, promise: None, votes: vec![], decided, out };
        observer.line("Configure", &format!("0,{:?}", config.nodes))?;
        Ok(observer)
    }

    /// Logs what has changed. Call after each call into OmniPaxos, before sending its messages.
    pub fn observe<T: Entry>(&mut self, storage: &impl Storage<T>) -> StorageResult<()> {
        let decided = storage.get_decided_idx()?;
        let first = self.decided.min(decided).max(storage.get_compacted_idx()?);
        let values = values_from(first, storage)?;
        let round = storage.get_accepted_round()?.unwrap_or_default();
        let is_leader = round.pid == self.node;

        // A follower learns the entries that arrive already decided: this round need not have proposed them.
        let voted = (first..).zip(&values).filter(|(slot, _)| is_leader || *slot >= decided);
        let votes: Vec<_> = voted.map(|(slot, value)| format!("{slot},{},{value}", ballot(round))).collect();
        let logged = std::mem::replace(&mut self.votes, votes.clone());
        for vote in votes.iter().filter(|vote| !logged.contains(vote)) {
            if is_leader {
                self.line("Propose", vote)?;
            }
            self.line("Accept", vote)?;
        }

        // OmniPaxos flushes its batch of votes before it saves a promise.
        if let Some(promise) = storage.get_promise()?.filter(|&promise| Some(promise) != self.promise) {
            self.line("PromiseAll", &ballot(promise))?;
            self.promise = Some(promise);
        }

        for slot in first..decided {
            let value = values.get(slot - first).map_or("\"missing\"", String::as_str);
            self.line("Decide", &format!("{slot},{value}"))?;
        }
        self.decided = decided;
        Ok(())
    }

    fn line(&mut self, action: &str, params: &str) -> StorageResult<()> {
        let line = format!("{{\"action\":\"{action}\",\"params\":[{},{params},{}]}}\n", self.node, self.group);
        Ok(self.out.write_all(line.as_bytes())?)
    }
}

fn values_from<T: Entry>(slot: usize, storage: &impl Storage<T>) -> StorageResult<Vec<String>> {
    if slot > storage.get_compacted_idx()? + storage.get_log_len()? {
        return Ok(vec![]);
    }
    Ok(storage.get_suffix(slot)?.iter().map(value).chain(storage.get_stopsign()?.iter().map(value)).collect())
}

/// The fields in the order in which OmniPaxos compares them.
fn ballot(Ballot { n, priority, pid, .. }: Ballot) -> String {
    format!("[{n},{priority},{pid}]")
}

/// A hash keeps user data out of the trace. The `Debug` text of equal entries must be equal.
fn value(entry: &impl Debug) -> String {
    let mut hasher = DefaultHasher::new();
    format!("{entry:?}").hash(&mut hasher);
    format!("\"{:016x}\"", hasher.finish())
}
