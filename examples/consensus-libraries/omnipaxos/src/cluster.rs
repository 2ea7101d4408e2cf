//! OmniPaxos servers in one thread. Unless a scenario interferes, a link delivers in order, and loses messages only when its session ends.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fs::File;
use std::sync::atomic::{AtomicBool, Ordering};

use omnipaxos::messages::Message;
use omnipaxos::storage::{Entry, Snapshot};
use omnipaxos::util::LogEntry;
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig};
use omnipaxos_storage::memory_storage::MemoryStorage;
use serde::{Deserialize, Serialize};

use crate::observed_storage::ObservedStorage;
use crate::paxos_observer::PaxosObserver;

pub static USE_SNAPSHOTS: AtomicBool = AtomicBool::new(false);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Command(pub u64);

/// A snapshot that keeps every command, so that it can be compared with the log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct History(pub Vec<Command>);

impl Entry for Command {
    type Snapshot = History;
}

impl Snapshot<Command> for History {
    fn create(entries: &[Command]) -> Self {
        Self(entries.to_vec())
    }
    fn merge(&mut self, delta: Self) {
        self.0.extend(delta.0);
    }
    fn use_snapshots() -> bool {
        USE_SNAPSHOTS.load(Ordering::Relaxed)
    }
}

pub fn config(configuration_id: u32, nodes: Vec<u64>) -> ClusterConfig {
    ClusterConfig { configuration_id, nodes, flexible_quorum: None }
}

type Disk<'a> = ObservedStorage<MemoryStorage<Command>, &'a File>;

/// The state machine: the list of all commands.
#[derive(Default)]
struct State {
    /// The number of entries that it has applied in this configuration.
    applied: usize,
    commands: Vec<u64>,
}

pub struct Server<'a> {
    pub node: OmniPaxos<Command, Disk<'a>>,
    pub disk: Disk<'a>,
    pub config: ClusterConfig,
    pub offset: usize,
    state: State,
    observer: PaxosObserver<&'a File>,
}

pub struct Cluster<'a> {
    pub servers: BTreeMap<u64, Server<'a>>,
    /// Messages in transit, by sender and recipient.
    pub links: BTreeMap<(u64, u64), VecDeque<Message<Command>>>,
    /// The command that was first applied in each slot. It shows a loss even if all servers share it.
    decided: BTreeMap<usize, u64>,
    cut: BTreeSet<(u64, u64)>,
    batch_size: usize,
    log_trace: &'a File,
    paxos_trace: &'a File,
}

impl<'a> Cluster<'a> {
    pub fn new(config: &ClusterConfig, batch_size: usize, log_trace: &'a File, paxos_trace: &'a File) -> Self {
        let mut cluster = Self {
            servers: BTreeMap::new(),
            links: BTreeMap::new(),
            decided: BTreeMap::new(),
            cut: BTreeSet::new(),
            batch_size,
            log_trace,
            paxos_trace,
        };
        cluster.start_configuration(config, 0);
        cluster
    }

    /// Replaces the running configuration with one whose log continues after `offset` slots.
    pub fn start_configuration(&mut self, config: &ClusterConfig, offset: usize) {
        self.servers.clear();
        self.links.clear();
        for &pid in &config.nodes {
            let mut disk = ObservedStorage::new(pid, offset, MemoryStorage::default(), self.log_trace);
            if offset > 0 {
                disk.joined(&config.nodes).unwrap();
            }
            let state = State { applied: 0, commands: self.decided.values().copied().collect() };
            self.start(pid, config.clone(), offset, disk, state);
        }
    }

    pub fn restart(&mut self, pid: u64) {
        let Server { config, offset, mut disk, state, .. } = self.servers.remove(&pid).unwrap();
        disk.restarted().unwrap();
        // An application that trims its log has to keep its own state durable.
        let state = if History::use_snapshots() { State::default() } else { state };
        self.start(pid, config.clone(), offset, disk, state);
        for peer in config.nodes {
            if peer != pid && !self.cut.contains(&(pid, peer)) {
                self.disconnect(pid, peer);
                self.connect(pid, peer);
            }
        }
    }

    fn start(&mut self, pid: u64, config: ClusterConfig, offset: usize, disk: Disk<'a>, state: State) {
        let settings = ServerConfig {
            pid,
            batch_size: self.batch_size,
            election_tick_timeout: 5,
            resend_message_tick_timeout: 7,
            flush_batch_tick_timeout: 3,
            buffer_size: 16,
            ..Default::default()
        };
        let node = config.clone().build_for_server(settings, disk.clone()).unwrap();
        let observer = PaxosObserver::new(pid, &config, &disk, self.paxos_trace).unwrap();
        self.servers.insert(pid, Server { node, disk, config, offset, state, observer });
    }

    fn apply_decided(&mut self, pid: u64) {
        let Server { node, disk, offset, state, .. } = self.servers.get_mut(&pid).unwrap();
        for entry in node.read_decided_suffix(state.applied).unwrap_or_default() {
            match entry {
                LogEntry::Decided(command) => {
                    disk.applied(state.applied, &command).unwrap();
                    state.applied += 1;
                    state.commands.push(command.0);
                    self.decided.entry(*offset + state.applied).or_insert(command.0);
                }
                LogEntry::Snapshotted(entry) => {
                    state.applied = entry.trimmed_idx;
                    state.commands = entry.snapshot.0.iter().map(|command| command.0).collect();
                }
                _ => break,
            }
            disk.digest(state.applied, &state.commands).unwrap();
        }
    }

    /// One line for each server, and one for the decided log.
    pub fn final_states(&self) -> String {
        let line = |server: &str, index: usize, commands: &[u64]| {
            format!("{{\"server\":\"{server}\",\"index\":{index},\"commands\":{commands:?}}}\n")
        };
        let decided: Vec<_> = self.decided.values().copied().collect();
        let mut lines = line("the decided log", *self.decided.keys().last().unwrap_or(&0), &decided);
        for (pid, Server { offset, state, .. }) in &self.servers {
            lines += &line(&pid.to_string(), offset + state.applied, &state.commands);
        }
        lines
    }

    pub fn node(&mut self, pid: u64) -> &mut OmniPaxos<Command, Disk<'a>> {
        &mut self.servers.get_mut(&pid).unwrap().node
    }

    /// Ends the session between two servers, and returns the number of lost messages.
    pub fn disconnect(&mut self, a: u64, b: u64) -> usize {
        self.cut.extend([(a, b), (b, a)]);
        [(a, b), (b, a)].iter().filter_map(|link| self.links.remove(link)).map(|queue| queue.len()).sum()
    }

    pub fn connect(&mut self, a: u64, b: u64) {
        for (pid, peer) in [(a, b), (b, a)] {
            if self.cut.remove(&(pid, peer)) {
                self.node(pid).reconnected(peer);
            }
        }
    }

    /// Completes a step of a server: logs it, applies what it has decided, and sends its messages.
    pub fn send(&mut self, pid: u64) {
        let Server { observer, disk, .. } = self.servers.get_mut(&pid).unwrap();
        observer.observe(disk).unwrap();
        self.apply_decided(pid);
        let mut messages = vec![];
        self.node(pid).take_outgoing_messages(&mut messages);
        for message in messages {
            let link = (pid, message.get_receiver());
            if !self.cut.contains(&link) {
                self.links.entry(link).or_default().push_back(message);
            }
        }
    }

    pub fn send_and_deliver_all(&mut self, pid: u64) {
        self.send(pid);
        while let Some(&link) = self.links.keys().next() {
            self.deliver(link);
        }
    }

    /// Restores all links, and runs without faults for several election timeouts.
    pub fn settle(&mut self) {
        self.cut.clone().into_iter().for_each(|(a, b)| self.connect(a, b));
        for pid in self.servers.keys().copied().collect::<Vec<_>>().repeat(30) {
            self.node(pid).tick();
            self.send_and_deliver_all(pid);
        }
    }

    /// Removes the oldest message of a link that has one.
    pub fn take(&mut self, link: (u64, u64)) -> Message<Command> {
        let queue = self.links.get_mut(&link).unwrap();
        let message = queue.pop_front().unwrap();
        if queue.is_empty() {
            self.links.remove(&link);
        }
        message
    }

    pub fn deliver(&mut self, link: (u64, u64)) {
        let message = self.take(link);
        self.node(link.1).handle_incoming(message);
        self.send(link.1);
    }
}
