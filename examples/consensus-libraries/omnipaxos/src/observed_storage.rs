//! Wraps any OmniPaxos storage and writes the lines of ObservedLog. Copy this file into your project.
//!
//! OmniPaxos counts entries from 0 and starts a new log in each configuration. The trace has one log,
//! counted from 1, in which a stop sign takes a slot and the next configuration continues after it.

use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;
use std::sync::{Arc, Mutex, MutexGuard};

use omnipaxos::ballot_leader_election::Ballot;
use omnipaxos::storage::{Entry, StopSign, Storage, StorageOp, StorageResult};

#[derive(Clone)]
pub struct ObservedStorage<S, W> {
    server: u64,
    /// The number of slots in earlier configurations.
    offset: usize,
    /// Clones share the storage, so that a test can restart a server on it.
    inner: Arc<Mutex<S>>,
    out: W,
}

/// Prefix lengths of one configuration's log. `end` does not count a stop sign.
struct Extent {
    compacted: usize,
    decided: usize,
    end: usize,
}

impl<S, W: Write> ObservedStorage<S, W> {
    /// `out` should be unbuffered, so that a killed process loses no line.
    pub fn new(server: u64, offset: usize, inner: S, out: W) -> Self {
        Self { server, offset, inner: Arc::new(Mutex::new(inner)), out }
    }

    /// Call once, when the server has the state of all earlier configurations and starts a later one.
    pub fn joined(&mut self, voters: &[u64]) -> StorageResult<()> {
        self.line("Snapshot", self.offset.to_string())?;
        self.line("Truncate", self.offset.to_string())?;
        self.line("Configure", format!("{},{voters:?}", self.offset + 1))
    }

    /// Call when the application applies the decided entry at `idx`.
    pub fn applied(&mut self, idx: usize, entry: &impl Debug) -> StorageResult<()> {
        self.line("Apply", format!("{},{}", self.offset + idx + 1, value(entry)))
    }

    /// Call with the application's state after each entry or snapshot, which brings it to `len` entries of this
    /// configuration. Without it, the contents of snapshots are not checked.
    pub fn digest(&mut self, len: usize, state: &impl Hash) -> StorageResult<()> {
        self.line("Digest", format!("{},{}", self.offset + len, hash(state)))
    }

    /// Call before a restarted application applies entries again.
    pub fn restarted(&mut self) -> StorageResult<()> {
        let line = format!("{{\"action\":\"Restart\",\"params\":[{}]}}\n", self.server);
        Ok(self.out.write_all(line.as_bytes())?)
    }

    fn inner(&self) -> MutexGuard<'_, S> {
        self.inner.lock().unwrap()
    }

    fn extent<T: Entry>(&self) -> StorageResult<Extent>
    where
        S: Storage<T>,
    {
        let inner = self.inner();
        let compacted = inner.get_compacted_idx()?;
        Ok(Extent { compacted, decided: inner.get_decided_idx()?, end: compacted + inner.get_log_len()? })
    }

    /// The values of the slots from `idx` on, with the stop sign as the last.
    fn values<T: Entry>(&self, idx: usize) -> StorageResult<Vec<String>>
    where
        S: Storage<T>,
    {
        let inner = self.inner();
        Ok(inner.get_suffix(idx)?.iter().map(value).chain(inner.get_stopsign()?.iter().map(value)).collect())
    }

    /// Performs a write, then reads back and logs what it changed. It may change the log from `changed` on, or append.
    fn observe<T: Entry>(&mut self, changed: Option<usize>, write: impl FnOnce(&mut S) -> StorageResult<()>) -> StorageResult<()>
    where
        S: Storage<T>,
    {
        let before = self.extent()?;
        write(&mut self.inner())?;
        // The slots after a decided stop sign belong to the next configuration.
        if before.decided > before.end && self.inner().get_stopsign()?.is_some() {
            return Ok(());
        }
        let after = self.extent()?;
        if after.compacted > before.compacted && self.inner().get_snapshot()?.is_some() {
            self.line("Snapshot", (self.offset + after.compacted).to_string())?;
        }
        if let Some(idx) = changed.map(|idx| idx.min(before.end).max(after.compacted)) {
            self.line("WriteBatch", format!("{},[{}]", self.offset + idx + 1, self.values(idx)?.join(",")))?;
        }
        let undecided = before.decided.max(after.compacted);
        if undecided < after.decided {
            let mut values = self.values(undecided)?.into_iter();
            for idx in undecided..after.decided {
                let value = values.next().unwrap_or("\"missing\"".to_string());
                self.line("Decide", format!("{},{value}", self.offset + idx + 1))?;
            }
        }
        Ok(())
    }

    fn line(&mut self, action: &str, params: String) -> StorageResult<()> {
        let line = format!("{{\"action\":\"{action}\",\"params\":[{},{params}]}}\n", self.server);
        Ok(self.out.write_all(line.as_bytes())?)
    }
}

/// A hash keeps user data out of the trace. The `Debug` text of equal entries must be equal.
fn value(entry: &impl Debug) -> String {
    hash(&format!("{entry:?}"))
}

fn hash(value: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("\"{:016x}\"", hasher.finish())
}

/// A write that changes the log only from its present end.
const AT_END: Option<usize> = Some(usize::MAX);

impl<T: Entry, S: Storage<T>, W: Write> Storage<T> for ObservedStorage<S, W> {
    fn write_atomically(&mut self, ops: Vec<StorageOp<T>>) -> StorageResult<()> {
        let changed = ops.iter().filter_map(|op| match op {
            StorageOp::AppendOnPrefix(idx, _) => Some(*idx),
            StorageOp::AppendEntry(_) | StorageOp::AppendEntries(_) | StorageOp::SetStopsign(_) => AT_END,
            _ => None,
        });
        self.observe(changed.min(), |s| s.write_atomically(ops))
    }
    fn append_entry(&mut self, entry: T) -> StorageResult<()> {
        self.observe(AT_END, |s| s.append_entry(entry))
    }
    fn append_entries(&mut self, entries: Vec<T>) -> StorageResult<()> {
        self.observe(AT_END.filter(|_| !entries.is_empty()), |s| s.append_entries(entries))
    }
    fn append_on_prefix(&mut self, from_idx: usize, entries: Vec<T>) -> StorageResult<()> {
        self.observe(Some(from_idx), |s| s.append_on_prefix(from_idx, entries))
    }
    fn set_stopsign(&mut self, stop_sign: Option<StopSign>) -> StorageResult<()> {
        self.observe(AT_END, |s| s.set_stopsign(stop_sign))
    }
    fn set_decided_idx(&mut self, idx: usize) -> StorageResult<()> {
        self.observe(None, |s| s.set_decided_idx(idx))
    }

    // OmniPaxos compacts only through `write_atomically`, and ObservedLog has no ballots, so the rest is forwarded.
    fn set_promise(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.inner().set_promise(ballot)
    }
    fn set_accepted_round(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.inner().set_accepted_round(ballot)
    }
    fn trim(&mut self, idx: usize) -> StorageResult<()> {
        self.inner().trim(idx)
    }
    fn set_compacted_idx(&mut self, idx: usize) -> StorageResult<()> {
        self.inner().set_compacted_idx(idx)
    }
    fn set_snapshot(&mut self, snapshot: Option<T::Snapshot>) -> StorageResult<()> {
        self.inner().set_snapshot(snapshot)
    }
    fn get_decided_idx(&self) -> StorageResult<usize> {
        self.inner().get_decided_idx()
    }
    fn get_accepted_round(&self) -> StorageResult<Option<Ballot>> {
        self.inner().get_accepted_round()
    }
    fn get_entries(&self, from: usize, to: usize) -> StorageResult<Vec<T>> {
        self.inner().get_entries(from, to)
    }
    fn get_log_len(&self) -> StorageResult<usize> {
        self.inner().get_log_len()
    }
    fn get_suffix(&self, from: usize) -> StorageResult<Vec<T>> {
        self.inner().get_suffix(from)
    }
    fn get_promise(&self) -> StorageResult<Option<Ballot>> {
        self.inner().get_promise()
    }
    fn get_stopsign(&self) -> StorageResult<Option<StopSign>> {
        self.inner().get_stopsign()
    }
    fn get_compacted_idx(&self) -> StorageResult<usize> {
        self.inner().get_compacted_idx()
    }
    fn get_snapshot(&self) -> StorageResult<Option<T::Snapshot>> {
        self.inner().get_snapshot()
    }
}
