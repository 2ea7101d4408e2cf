// The application around one RawNode. Writing and applying are separate steps, so that the simulation can deliver
// messages, or crash the server, while they are in progress.

package main

import (
	"io"
	"log"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type server struct {
	*cluster
	id      uint64
	disk    *raft.MemoryStorage
	storage *TracedStorage
	volatile
}

// volatile is the state that a crash loses.
type volatile struct {
	node    *raft.RawNode
	applied uint64
	conf    *pb.ConfState
	ledTerm uint64
	// The state machine: all commands, each followed by a newline.
	state string

	// Without AsyncStorageWrites: the Ready that is being written, and whether its messages were sent first.
	ready     *raft.Ready
	sentEarly bool

	// With AsyncStorageWrites: the queues of the two storage threads, and the messages that wait for their term.
	appends, applies, held []*pb.Message
}

func (s *server) start() {
	s.storage = &TracedStorage{Storage: s.disk, ID: s.id, Trace: s.trace}
	snapshot := must(s.disk.Snapshot())
	s.volatile = volatile{}
	s.restore(snapshot)
	config := s.config
	config.ID, config.Storage = s.id, s.storage
	if !s.replaysSnapshot {
		config.Applied = s.applied
	}
	config.Logger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	s.node = must(raft.NewRawNode(&config))
}

func (s *server) restore(snapshot *pb.Snapshot) {
	s.applied = snapshot.GetMetadata().GetIndex()
	s.conf = snapshot.GetMetadata().GetConfState()
	s.state = string(snapshot.GetData())
}

func (s *server) logState() { s.storage.Digest(s.applied, []byte(s.state)) }

// crash loses all unfinished writes and restarts the server.
func (s *server) crash() {
	s.count("restart")
	if s.isLeader() && s.hasUnsavedEntries() {
		s.count("leader crashed between sending and saving")
	}
	if s.damage != nil {
		s.damage(s)
	}
	s.start()
	check(s.storage.Restarted())
	s.logState()
}

func (s *server) isLeader() bool { return s.node.BasicStatus().RaftState == raft.StateLeader }

func (s *server) saved() *pb.HardState {
	state, _, err := s.disk.InitialState()
	check(err)
	return state
}

func (s *server) hasUnsavedEntries() bool {
	for _, m := range s.appends {
		if len(m.GetEntries()) > 0 {
			return true
		}
	}
	return s.ready != nil && s.sentEarly && len(s.ready.Entries) > 0
}

func (s *server) receive(m *pb.Message) {
	if m.GetType() == pb.MsgSnap {
		// A snapshot replaces the configuration at once, so no earlier change may be applied after it.
		s.finish()
	}
	// Like a real transport, ignore the errors: a dropped proposal, or a response from a removed server.
	_ = s.node.Step(m)
}

// finish does all the work that is pending.
func (s *server) finish() {
	for s.takeReady() || s.write() || s.applyNext() {
	}
}

// takeReady starts on the next Ready, and reports whether there was one.
func (s *server) takeReady() bool {
	if s.ready != nil || !s.node.HasReady() {
		return false
	}
	ready := s.node.Ready()
	if len(ready.Messages) > 2 {
		s.count("several messages in a Ready")
	}
	if !s.config.AsyncStorageWrites {
		// Like etcd, a leader sends its entries while it writes them (section 10.2.1 of the Raft thesis).
		s.ready, s.sentEarly = &ready, s.isLeader()
		if s.sentEarly {
			s.logElection()
			s.send(ready.Messages...)
		}
		return true
	}
	for _, m := range ready.Messages {
		switch m.GetTo() {
		case raft.LocalAppendThread:
			s.appends = append(s.appends, m)
		case raft.LocalApplyThread:
			s.applies = append(s.applies, m)
		default:
			s.held = append(s.held, m)
		}
	}
	s.release()
	return true
}

// release sends the messages of an asynchronous Ready. The library allows that at once; see README.md for why it is
// safe only when the term is durable.
func (s *server) release() {
	if s.waitForTerm && s.node.BasicStatus().GetTerm() > s.saved().GetTerm() {
		return
	}
	s.logElection()
	s.send(s.held...)
	s.held = nil
}

func (s *server) logElection() {
	if term := s.node.BasicStatus().GetTerm(); s.isLeader() && term != s.ledTerm {
		s.ledTerm = term
		s.count("election")
		s.storage.Elected(term)
	}
}

// write completes the oldest write, and reports whether there was one.
func (s *server) write() bool {
	if ready := s.ready; ready != nil {
		s.ready = nil
		s.save(ready.Snapshot, ready.Entries, ready.HardState, ready.Messages)
		if !s.sentEarly {
			s.send(ready.Messages...)
		}
		s.apply(ready.CommittedEntries)
		s.node.Advance(*ready)
		return true
	}
	if len(s.appends) == 0 {
		return false
	}
	m := s.appends[0]
	s.appends = s.appends[1:]
	s.save(m.GetSnapshot(), m.GetEntries(), &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}, m.GetResponses())
	s.release()
	s.respond(m)
	return true
}

func (s *server) save(snapshot *pb.Snapshot, entries []*pb.Entry, state *pb.HardState, messages []*pb.Message) {
	if len(entries) > 1 {
		s.count("batch of entries")
	}
	if len(entries) > 0 && entries[0].GetIndex() <= must(s.disk.LastIndex()) {
		s.count("conflict")
	}
	check(s.storage.Save(snapshot, entries, state, messages))
	if !raft.IsEmptySnap(snapshot) {
		s.count("snapshot installed")
		s.restore(snapshot)
		s.logState()
	}
}

// applyNext completes the oldest MsgStorageApply, and reports whether there was one.
func (s *server) applyNext() bool {
	if len(s.applies) == 0 {
		return false
	}
	m := s.applies[0]
	s.applies = s.applies[1:]
	s.apply(m.GetEntries())
	s.respond(m)
	return true
}

func (s *server) respond(request *pb.Message) {
	for _, m := range request.GetResponses() {
		if m.GetTo() == s.id {
			s.receive(m)
		} else {
			s.send(m)
		}
	}
}

func (s *server) apply(entries []*pb.Entry) {
	for _, entry := range entries {
		s.applied = entry.GetIndex()
		s.count("apply")
		s.storage.Applied(entry)
		if entry.GetType() == pb.EntryNormal && len(entry.GetData()) > 0 {
			s.state += string(entry.GetData()) + "\n"
		}
		s.logState()
		if entry.GetType() != pb.EntryConfChangeV2 {
			continue
		}
		change := &pb.ConfChangeV2{}
		check(proto.Unmarshal(entry.GetData(), change))
		if !isValid(change, s.conf) {
			continue
		}
		before := s.conf
		s.conf = s.node.ApplyConfChange(change)
		s.storage.Configured(entry.GetIndex(), s.conf)
		s.countChange(before, s.conf)
	}
}

// compact takes a snapshot and discards the log, except for the last few entries.
func (s *server) compact(keep uint64) {
	// The library refuses to start from a snapshot that is ahead of the saved commit index.
	if s.applied <= must(s.disk.Snapshot()).GetMetadata().GetIndex() || s.applied > s.saved().GetCommit() {
		return
	}
	must(s.storage.CreateSnapshot(s.applied, s.conf, []byte(s.state)))
	if s.applied >= must(s.disk.FirstIndex())+keep {
		s.count("compaction")
		check(s.disk.Compact(s.applied - keep))
	}
}
