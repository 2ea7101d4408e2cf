// Records the durable state of a hashicorp/raft server as a trace of ObservedRaft.
// This file depends on no other in the directory, so you can copy it.

package harness

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// The keys under which the library saves its term and vote.
const (
	keyCurrentTerm  = "CurrentTerm"
	keyLastVoteTerm = "LastVoteTerm"
	keyLastVoteCand = "LastVoteCand"
)

// TracedStorage wraps the three stores of a server, and writes a line to Trace after each write. Pass it to
// raft.NewRaft in place of all three. Each line is one call of Trace.Write.
//
// Servers are named by their address, because that is how the library saves a vote.
type TracedStorage struct {
	raft.LogStore
	raft.StableStore
	raft.SnapshotStore
	Address raft.ServerAddress
	Trace   io.Writer

	// Keeps the lines in the order of the writes, which come from several goroutines.
	mutex sync.Mutex
}

// WriteHeader starts a trace. Set shared if all servers write to this one trace.
func WriteHeader(trace io.Writer, shared bool) error {
	// BootstrapCluster writes entry 1, which has the initial voters, without an election.
	constants := map[string]any{"FirstIndex": 2, "AdoptsOnAppend": true}
	header := map[string]any{"trace": 1, "spec": "ObservedRaft", "constants": constants}
	if shared {
		header["order"] = "total"
	}
	return json.NewEncoder(trace).Encode(header)
}

// Restarted records what is on disk. Call it before raft.NewRaft.
func (s *TracedStorage) Restarted() error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	snapshot, err := s.newestSnapshot()
	if err != nil {
		return err
	}
	last, err := s.LastIndex()
	if err != nil {
		return err
	}
	// The stores report a missing key with an error that has no type.
	term, _ := s.GetUint64([]byte(keyCurrentTerm))
	voteTerm, _ := s.GetUint64([]byte(keyLastVoteTerm))
	vote, _ := s.Get([]byte(keyLastVoteCand))
	if voteTerm != term || len(vote) == 0 {
		vote = []byte("None")
	}
	s.log("Restart", term, string(vote), max(last, snapshot.Index))
	return nil
}

// Applied records that the state machine has applied an entry. Call it from FSM.Apply: the stores do not see commits.
func (s *TracedStorage) Applied(entry *raft.Log) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.log("Apply", entry.Index, entry.Term, command(entry))
}

// Digest records the state after the entries up to this index. Equal states must have equal bytes. It is optional.
func (s *TracedStorage) Digest(index uint64, state []byte) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.log("Digest", index, fmt.Sprintf("%08x", crc32.ChecksumIEEE(state)))
}

func (s *TracedStorage) SetUint64(key []byte, value uint64) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	err := s.StableStore.SetUint64(key, value)
	if err == nil && string(key) == keyCurrentTerm {
		s.log("Enter", value)
	}
	return err
}

// Set completes a vote, whose term the library has saved just before.
func (s *TracedStorage) Set(key, value []byte) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if err := s.StableStore.Set(key, value); err != nil || string(key) != keyLastVoteCand {
		return err
	}
	term, err := s.GetUint64([]byte(keyLastVoteTerm))
	if err == nil {
		s.log("Vote", string(value), term)
	}
	return err
}

func (s *TracedStorage) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s *TracedStorage) StoreLogs(entries []*raft.Log) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if err := s.LogStore.StoreLogs(entries); err != nil || len(entries) == 0 {
		return err
	}
	batch := make([][2]any, len(entries))
	for i, entry := range entries {
		batch[i] = [2]any{entry.Term, command(entry)}
	}
	s.log("StoreBatch", entries[0].Index, batch)
	// The library adopts a configuration as soon as it has stored the entry.
	for _, entry := range entries {
		if entry.Type == raft.LogConfiguration {
			s.logConfiguration(entry.Index, raft.DecodeConfiguration(entry.Data))
		}
	}
	return nil
}

// DeleteRange either compacts entries that the snapshot covers, which needs no line, or truncates the log.
func (s *TracedStorage) DeleteRange(from, to uint64) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if err := s.LogStore.DeleteRange(from, to); err != nil {
		return err
	}
	snapshot, err := s.newestSnapshot()
	if err == nil && to > snapshot.Index {
		s.log("Truncate", max(from, snapshot.Index+1)-1)
	}
	return err
}

// IsMonotonic forwards an optional interface, which the wrapper would otherwise hide.
func (s *TracedStorage) IsMonotonic() bool {
	store, ok := s.LogStore.(raft.MonotonicLogStore)
	return ok && store.IsMonotonic()
}

// Create starts a snapshot, either the server's own or one from the leader. It is durable once the sink is closed.
func (s *TracedStorage) Create(version raft.SnapshotVersion, index, term uint64, conf raft.Configuration,
	confIndex uint64, transport raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, conf, confIndex, transport)
	if err != nil {
		return nil, err
	}
	meta := raft.SnapshotMeta{Index: index, Term: term, Configuration: conf, ConfigurationIndex: confIndex}
	return &tracedSink{SnapshotSink: sink, storage: s, meta: meta}, nil
}

type tracedSink struct {
	raft.SnapshotSink
	storage *TracedStorage
	meta    raft.SnapshotMeta
	closed  bool
}

func (sink *tracedSink) Close() error {
	s, meta := sink.storage, sink.meta
	s.mutex.Lock()
	defer s.mutex.Unlock()
	before, err := s.newestSnapshot()
	if err != nil {
		return err
	}
	// Both the state machine and the library close the sink.
	if err := sink.SnapshotSink.Close(); err != nil || sink.closed {
		return err
	}
	sink.closed = true
	s.log("Snapshot", meta.Index, meta.Term)
	var last raft.Log
	if meta.Index > before.Index && (s.GetLog(meta.Index, &last) != nil || last.Term != meta.Term) {
		s.logConfiguration(meta.ConfigurationIndex, meta.Configuration)
	}
	return nil
}

func (s *TracedStorage) newestSnapshot() (*raft.SnapshotMeta, error) {
	snapshots, err := s.List()
	if len(snapshots) == 0 {
		return &raft.SnapshotMeta{}, err
	}
	return snapshots[0], err
}

func (s *TracedStorage) logConfiguration(index uint64, conf raft.Configuration) {
	voters := []raft.ServerAddress{}
	for _, server := range conf.Servers {
		if server.Suffrage == raft.Voter {
			voters = append(voters, server.Address)
		}
	}
	s.log("Configure", index, voters, []raft.ServerAddress{})
}

func (s *TracedStorage) log(action string, params ...any) {
	line := map[string]any{"action": action, "params": append([]any{s.Address}, params...)}
	if err := json.NewEncoder(s.Trace).Encode(line); err != nil {
		// A missing line would be reported as a bug of the server.
		panic(err)
	}
}

// command is a checksum, which keeps the lines short and the application's data out of the trace.
func command(entry *raft.Log) string {
	return fmt.Sprintf("%d:%08x", entry.Type, crc32.ChecksumIEEE(entry.Data))
}
