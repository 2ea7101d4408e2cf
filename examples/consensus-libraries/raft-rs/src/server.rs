//! The `Ready` loop of one server. Writes become durable later, in order, and a crash loses the pending ones.

use std::collections::VecDeque;
use std::fs::File;

use protobuf::Message as _;
use raft::StateRole;
use raft::prelude::*;

use crate::Counters;
use crate::disk::{Change, Disk};
use crate::observer::Observer;

struct PendingWrite {
    change: Change,
    ready_number: Option<u64>,
    then_send: Vec<Message>,
}

pub struct Server<'a> {
    pub node: RawNode<Disk>,
    pub conf: ConfState,
    pub durable: Disk,
    pub outbox: Vec<Message>,
    config: Config,
    applied: u64,
    /// The state machine: all commands, of eight bytes each.
    state: Vec<u8>,
    pending: VecDeque<PendingWrite>,
    observer: Observer<&'a File>,
    counters: &'a Counters,
}

impl<'a> Server<'a> {
    pub fn new(mut config: Config, durable: Disk, trace: &'a File, counters: &'a Counters) -> Self {
        // The state machine recovers from the snapshot, and replays the committed entries after it.
        config.applied = durable.snapshot_index();
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Self {
            node: RawNode::new(&config, durable.clone(), &logger).unwrap(),
            conf: durable.conf(),
            outbox: vec![],
            applied: config.applied,
            state: durable.snapshot_data(),
            pending: VecDeque::new(),
            observer: Observer::new(config.id, trace),
            durable,
            config,
            counters,
        }
    }

    pub fn restart(&mut self, trace: &'a File) {
        self.counters.add("restart", true);
        self.counters.add("lost-write", !self.pending.is_empty());
        *self = Self::new(self.config.clone(), self.durable.clone(), trace, self.counters);
        self.observer.restarted(&self.durable, self.applied).unwrap();
        self.observer.digest(self.applied, &self.state);
    }

    pub fn final_state(&self) -> String {
        let commands: Vec<_> = self.state.chunks(8).map(|bytes| u64::from_le_bytes(bytes.try_into().unwrap())).collect();
        format!("{{\"server\":{},\"index\":{},\"commands\":{commands:?}}}\n", self.config.id, self.applied)
    }

    pub fn is_leader(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }

    /// raft-rs leaves it to the application to stop a leader that has removed itself.
    pub fn is_removed_leader(&self) -> bool {
        self.is_leader() && self.node.raft.prs().get(self.config.id).is_none()
    }

    pub fn handle_ready(&mut self) {
        if !self.node.has_ready() {
            return;
        }
        let mut ready = self.node.ready();
        if ready.ss().is_some_and(|state| state.raft_state == StateRole::Leader) {
            self.counters.add("election", true);
            self.observer.leads(self.node.raft.term);
        }
        self.counters.add("send-before-durable", !ready.messages().is_empty() && !ready.entries().is_empty());
        self.outbox.extend(ready.take_messages());
        let snapshot = ready.snapshot().clone();
        let installing = !snapshot.is_empty();
        if installing {
            self.counters.add("install-snapshot", true);
            self.applied = snapshot.get_metadata().index;
            self.state = snapshot.data.to_vec();
            self.conf = snapshot.get_metadata().get_conf_state().clone();
        }
        let (entries, committed) = (ready.take_entries(), ready.take_committed_entries());
        let last_index = self.node.store().last_index().unwrap();
        self.counters.add("batch", entries.len() > 1);
        self.counters.add("overwrite", entries.first().is_some_and(|e| e.index <= last_index));
        let change = Change::Ready { snapshot, entries, state: ready.hs().cloned() };
        self.write(change, Some(ready.number()), ready.take_persisted_messages());
        self.node.advance_append_async(ready);
        committed.iter().for_each(|entry| self.apply(entry));
        // raft-rs cannot campaign while a snapshot is being written, so wait for that write.
        if installing {
            while self.sync() {}
            self.observer.digest(self.applied, &self.state);
        }
        self.node.advance_apply_to(self.applied);
    }

    /// Makes the oldest pending write durable. Returns false if there is none.
    pub fn sync(&mut self) -> bool {
        let Some(write) = self.pending.pop_front() else { return false };
        self.durable.write(&write.change);
        match &write.change {
            Change::Ready { snapshot, entries, state } => self.observer.persisted(snapshot, entries, state.as_ref(), &write.then_send),
            Change::Compact(snapshot) => self.observer.saved_snapshot(snapshot),
        }
        if let Some(number) = write.ready_number {
            self.node.on_persist_ready(number);
        }
        self.outbox.extend(write.then_send);
        true
    }

    pub fn compact(&mut self) {
        if self.applied <= self.node.store().snapshot_index() {
            return;
        }
        self.counters.add("compaction", true);
        let mut snapshot = Snapshot { data: self.state.clone().into(), ..Default::default() };
        let meta = snapshot.mut_metadata();
        meta.index = self.applied;
        meta.term = self.node.store().term(self.applied).unwrap();
        meta.set_conf_state(self.conf.clone());
        self.write(Change::Compact(snapshot), None, vec![]);
    }

    fn write(&mut self, change: Change, ready_number: Option<u64>, then_send: Vec<Message>) {
        self.node.mut_store().write(&change);
        self.pending.push_back(PendingWrite { change, ready_number, then_send });
    }

    fn apply(&mut self, entry: &Entry) {
        self.counters.add("apply", true);
        self.observer.applied(entry);
        self.applied = entry.index;
        if entry.get_entry_type() == EntryType::EntryNormal {
            self.state.extend_from_slice(&entry.data);
        }
        self.observer.digest(self.applied, &self.state);
        if entry.get_entry_type() != EntryType::EntryConfChangeV2 {
            return;
        }
        // An invalid change fails in the same way on every server.
        let change = ConfChangeV2::parse_from_bytes(&entry.data).unwrap();
        let Ok(conf) = self.node.apply_conf_change(&change) else { return };
        let joint = !conf.voters_outgoing.is_empty();
        self.counters.add("joint-change", joint);
        self.counters.add("single-change", !joint && conf.voters.len() != self.conf.voters.len());
        self.counters.add("learner", !conf.learners.is_empty());
        self.observer.configured(entry.index, &conf);
        self.conf = conf;
    }
}
