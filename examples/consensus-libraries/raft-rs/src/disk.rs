//! In-memory storage with atomic writes. A server has two copies: its cache and its durable state.

use raft::prelude::{ConfState, Entry, HardState, RaftState, Snapshot, Storage};
use raft::{GetEntriesContext, StorageError};

pub enum Change {
    Ready { snapshot: Snapshot, entries: Vec<Entry>, state: Option<HardState> },
    Compact(Snapshot),
}

#[derive(Clone, Default)]
pub struct Disk {
    state: HardState,
    snapshot: Snapshot,
    entries: Vec<Entry>,
}

impl Disk {
    pub fn new(voters: &[u64]) -> Self {
        let mut disk = Self::default();
        disk.snapshot.mut_metadata().mut_conf_state().voters = voters.to_vec();
        disk
    }

    pub fn snapshot_index(&self) -> u64 {
        self.snapshot.get_metadata().index
    }

    pub fn snapshot_data(&self) -> Vec<u8> {
        self.snapshot.data.to_vec()
    }

    pub fn conf(&self) -> ConfState {
        self.snapshot.get_metadata().get_conf_state().clone()
    }

    pub fn forget_vote(&mut self) {
        self.state.vote = raft::INVALID_ID;
    }

    pub fn write(&mut self, change: &Change) {
        match change {
            Change::Ready { snapshot, entries, state } => {
                if !snapshot.is_empty() {
                    self.snapshot = snapshot.clone();
                    self.entries.clear();
                }
                if let Some(first) = entries.first() {
                    self.entries.retain(|e| e.index < first.index);
                    self.entries.extend_from_slice(entries);
                }
                if let Some(state) = state {
                    self.state = state.clone();
                }
            }
            Change::Compact(snapshot) => {
                self.entries.retain(|e| e.index > snapshot.get_metadata().index);
                self.snapshot = snapshot.clone();
            }
        }
    }
}

impl Storage for Disk {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.state.clone(), self.conf()))
    }

    fn entries(&self, low: u64, high: u64, max_size: impl Into<Option<u64>>, _: GetEntriesContext) -> raft::Result<Vec<Entry>> {
        let start = low.checked_sub(self.first_index()?).ok_or(StorageError::Compacted)? as usize;
        let mut entries = self.entries[start..start + (high - low) as usize].to_vec();
        raft::util::limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        match index.checked_sub(self.snapshot_index()).ok_or(StorageError::Compacted)? {
            0 => Ok(self.snapshot.get_metadata().term),
            offset => Ok(self.entries.get(offset as usize - 1).ok_or(StorageError::Unavailable)?.term),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot_index() + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot_index() + self.entries.len() as u64)
    }

    fn snapshot(&self, request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        if self.snapshot_index() < request_index.max(1) {
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        }
        Ok(self.snapshot.clone())
    }
}
