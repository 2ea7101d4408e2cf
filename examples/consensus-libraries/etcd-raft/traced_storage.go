// Records the durable state of a go.etcd.io/raft server as a trace of ObservedRaft.
// This file depends on no other in the directory, so you can copy it.

package main

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// Storage is the part of raft.MemoryStorage that TracedStorage needs. A write is durable when it returns.
type Storage interface {
	raft.Storage
	Append([]*pb.Entry) error
	SetHardState(*pb.HardState) error
	ApplySnapshot(*pb.Snapshot) error
	CreateSnapshot(index uint64, conf *pb.ConfState, data []byte) (*pb.Snapshot, error)
}

// TracedStorage writes a line to Trace after each write. Each line is one call of Trace.Write.
type TracedStorage struct {
	Storage
	ID    uint64
	Trace io.Writer
}

// WriteHeader starts a trace. firstIndex is the first index after the bootstrap snapshot or entries.
// Set shared if all servers write to this one trace.
func WriteHeader(trace io.Writer, voters []uint64, firstIndex uint64, shared bool) error {
	header := map[string]any{
		"trace":     1,
		"spec":      "ObservedRaft",
		"constants": map[string]any{"Voters": voters, "FirstIndex": firstIndex},
	}
	if shared {
		header["order"] = "total"
	}
	return json.NewEncoder(trace).Encode(header)
}

// Save stores the snapshot, entries and hard state of a Ready. Pass its Messages too, and send them afterwards.
// With AsyncStorageWrites, pass the fields of a MsgStorageAppend and its Responses.
func (s *TracedStorage) Save(snapshot *pb.Snapshot, entries []*pb.Entry, state *pb.HardState, messages []*pb.Message) error {
	before, _, err := s.InitialState()
	if err != nil {
		return err
	}
	if !raft.IsEmptySnap(snapshot) {
		if err := s.ApplySnapshot(snapshot); err != nil {
			return err
		}
	}
	if err := s.Append(entries); err != nil {
		return err
	}
	if raft.IsEmptyHardState(state) {
		state = before
	} else if err := s.SetHardState(state); err != nil {
		return err
	}

	// A vote precedes everything that the server received from the leaders of its term and of later terms.
	for _, vote := range newVotes(before, state, messages) {
		if snapshot.GetMetadata().GetTerm() < vote.term {
			s.logSnapshot(snapshot)
			snapshot = nil
		}
		earlier := 0
		for earlier < len(entries) && entries[earlier].GetTerm() < vote.term {
			earlier++
		}
		s.logEntries(entries[:earlier])
		entries = entries[earlier:]
		s.log("Vote", candidate(vote.candidate), vote.term)
	}
	s.logSnapshot(snapshot)
	s.logEntries(entries)
	if state.GetCommit() > before.GetCommit() {
		s.log("Commit", state.GetCommit())
	}
	return nil
}

// CreateSnapshot saves a snapshot of the server's own state machine. Compacting the log needs no line.
func (s *TracedStorage) CreateSnapshot(index uint64, conf *pb.ConfState, data []byte) (*pb.Snapshot, error) {
	snapshot, err := s.Storage.CreateSnapshot(index, conf, data)
	if err == nil {
		s.log("Snapshot", index, snapshot.GetMetadata().GetTerm())
	}
	return snapshot, err
}

// Restarted records what is on disk. Call it before raft.RestartNode or raft.NewRawNode.
func (s *TracedStorage) Restarted() error {
	state, _, err := s.InitialState()
	if err != nil {
		return err
	}
	last, err := s.LastIndex()
	if err != nil {
		return err
	}
	snapshot, err := s.Snapshot()
	if err != nil {
		return err
	}
	s.log("Restart", state.GetTerm(), candidate(state.GetVote()), last)
	if !raft.IsEmptySnap(snapshot) {
		s.Configured(snapshot.GetMetadata().GetIndex(), snapshot.GetMetadata().GetConfState())
	}
	return nil
}

// Configured records the result of ApplyConfChange for the entry at this index.
func (s *TracedStorage) Configured(index uint64, conf *pb.ConfState) {
	// A nil slice would be written as null.
	s.log("Configure", index, append([]uint64{}, conf.GetVoters()...), append([]uint64{}, conf.GetVotersOutgoing()...))
}

// Applied records that the state machine has applied an entry. It is optional.
func (s *TracedStorage) Applied(entry *pb.Entry) {
	s.log("Apply", entry.GetIndex(), entry.GetTerm(), command(entry))
}

// Digest records the state after the entries up to this index. Equal states must have equal bytes. It is optional.
func (s *TracedStorage) Digest(index uint64, state []byte) {
	s.log("Digest", index, fmt.Sprintf("%08x", crc32.ChecksumIEEE(state)))
}

// Elected records that the server has become leader. It is optional.
func (s *TracedStorage) Elected(term uint64) {
	s.log("Lead", term)
}

type vote struct{ term, candidate uint64 }

// newVotes lists the votes of one write by term. A Ready may span several terms, and its hard state has only the last
// vote. The earlier ones count all the same, because their messages are sent.
func newVotes(before, after *pb.HardState, messages []*pb.Message) []vote {
	var votes []vote
	for _, m := range messages {
		if m.GetTerm() >= after.GetTerm() {
			continue
		}
		if m.GetType() == pb.MsgVote {
			votes = append(votes, vote{m.GetTerm(), m.GetFrom()})
		} else if m.GetType() == pb.MsgVoteResp && !m.GetReject() {
			votes = append(votes, vote{m.GetTerm(), m.GetTo()})
		}
	}
	slices.SortStableFunc(votes, func(a, b vote) int { return int(a.term - b.term) })
	if after.GetTerm() != before.GetTerm() || after.GetVote() != before.GetVote() {
		votes = append(votes, vote{after.GetTerm(), after.GetVote()})
	}
	return slices.Compact(votes)
}

func (s *TracedStorage) logSnapshot(snapshot *pb.Snapshot) {
	if raft.IsEmptySnap(snapshot) {
		return
	}
	meta := snapshot.GetMetadata()
	s.log("Snapshot", meta.GetIndex(), meta.GetTerm())
	s.Configured(meta.GetIndex(), meta.GetConfState())
}

func (s *TracedStorage) logEntries(entries []*pb.Entry) {
	if len(entries) == 0 {
		return
	}
	batch := make([][2]any, len(entries))
	for i, entry := range entries {
		batch[i] = [2]any{entry.GetTerm(), command(entry)}
	}
	s.log("StoreBatch", entries[0].GetIndex(), batch)
}

func (s *TracedStorage) log(action string, params ...any) {
	line := map[string]any{"action": action, "params": append([]any{s.ID}, params...)}
	if err := json.NewEncoder(s.Trace).Encode(line); err != nil {
		// A missing line would be reported as a bug of the server.
		panic(err)
	}
}

// command is a checksum, which keeps the lines short and the application's data out of the trace.
func command(entry *pb.Entry) string {
	return fmt.Sprintf("%d:%08x", entry.GetType(), crc32.ChecksumIEEE(entry.GetData()))
}

func candidate(id uint64) any {
	if id == raft.None {
		return "None"
	}
	return id
}
