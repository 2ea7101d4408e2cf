//! Writes the lines of ObservedRaft for one raft-rs server. Copy this file into your project.
//!
//! The `Storage` trait of raft-rs is read-only: the application writes each `Ready` itself.
//! So the methods here are called from the `Ready` loop, next to the application's own writes.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;

use raft::prelude::{ConfState, Entry, HardState, Message, MessageType, Snapshot, Storage};

pub struct Observer<W: Write> {
    server: u64,
    out: W,
}

impl<W: Write> Observer<W> {
    /// `out` should be unbuffered, so that a killed process loses no line.
    pub fn new(server: u64, out: W) -> Self {
        Self { server, out }
    }

    /// Call when the writes of a `Ready` are durable, before sending its `persisted_messages`.
    pub fn persisted(&mut self, snapshot: &Snapshot, entries: &[Entry], state: Option<&HardState>, messages: &[Message]) {
        if !snapshot.is_empty() {
            let meta = snapshot.get_metadata();
            self.saved_snapshot(snapshot);
            self.configured(meta.index, meta.get_conf_state());
        }
        if let Some(first) = entries.first() {
            // A sole voter elects itself and creates an entry in the same `Ready`.
            if state.is_some_and(|state| state.vote == self.server && state.term == first.term) && !messages.iter().any(is_vote) {
                self.line("Vote", format!("{},{}", self.server, first.term));
            }
            let pairs: Vec<_> = entries.iter().map(|e| format!("[{},{}]", e.term, command(e))).collect();
            self.line("StoreBatch", format!("{},[{}]", first.index, pairs.join(",")));
        }
        if let Some(state) = state {
            // The hard state shows only the last term of a `Ready`, but votes in earlier ones are still sent.
            for vote in messages.iter().filter(|message| is_vote(message) && message.term < state.term) {
                self.line("Vote", format!("{},{}", vote.to, vote.term));
            }
            self.line("Vote", format!("{},{}", candidate(state), state.term));
            self.line("Commit", state.commit.to_string());
        }
    }

    /// Call when a snapshot of the server's own state machine is durable.
    pub fn saved_snapshot(&mut self, snapshot: &Snapshot) {
        let meta = snapshot.get_metadata();
        self.line("Snapshot", format!("{},{}", meta.index, meta.term));
    }

    /// Call for each committed entry, before applying it.
    pub fn applied(&mut self, entry: &Entry) {
        self.line("Apply", format!("{},{},{}", entry.index, entry.term, command(entry)));
    }

    /// Call with the state after applying an entry, loading a snapshot or restarting. Optional.
    pub fn digest(&mut self, index: u64, state: &impl Hash) {
        self.line("Digest", format!("{index},{}", hash(state)));
    }

    /// Call with the index of a configuration change and the result of `apply_conf_change`.
    pub fn configured(&mut self, index: u64, conf: &ConfState) {
        self.line("Configure", format!("{index},{:?},{:?}", conf.voters, conf.voters_outgoing));
    }

    /// Call when the soft state of a `Ready` has the role `Leader`; with a sole voter, after `persisted`. Optional.
    pub fn leads(&mut self, term: u64) {
        self.line("Lead", term.to_string());
    }

    /// Call before `RawNode::new` on existing storage, with the value of `Config::applied`.
    pub fn restarted(&mut self, storage: &impl Storage, applied: u64) -> raft::Result<()> {
        let saved = storage.initial_state()?;
        let state = &saved.hard_state;
        self.line("Restart", format!("{},{},{}", state.term, candidate(state), storage.last_index()?));
        self.configured(applied, &saved.conf_state);
        Ok(())
    }

    fn line(&mut self, action: &str, params: String) {
        let line = format!("{{\"action\":\"{action}\",\"params\":[{},{params}]}}\n", self.server);
        self.out.write_all(line.as_bytes()).expect("cannot write the trace");
    }
}

fn is_vote(message: &Message) -> bool {
    message.get_msg_type() == MessageType::MsgRequestVoteResponse && !message.reject
}

fn candidate(state: &HardState) -> String {
    match state.vote {
        raft::INVALID_ID => "\"None\"".to_string(),
        id => id.to_string(),
    }
}

fn command(entry: &Entry) -> String {
    hash(&(entry.get_entry_type() as i32, entry.get_data(), entry.get_context()))
}

/// A hash keeps user data out of the trace. It is the same in all processes of one binary.
fn hash(value: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("\"{:016x}\"", hasher.finish())
}
