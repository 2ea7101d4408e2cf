// A server, with a slow disk that survives its crashes.

package harness

import (
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

type server struct {
	*cluster
	address   raft.ServerAddress
	disk      *raft.InmemStore
	snapshots *snapshots
	process   atomic.Pointer[process]
	// The command that the server last applied at each index.
	applied sync.Map
	// The server will crash between the two writes of its next vote.
	tearVote atomic.Bool
	// The server's next write of a term will take a minute.
	stallTerm atomic.Bool
}

// process is one run of a server, from a start to a crash. It is the library's storage, transport and state machine.
type process struct {
	*TracedStorage
	server  *server
	node    *raft.Raft
	inbox   chan raft.RPC
	crashed atomic.Bool
	state   state
	// The library's fast path for heartbeats.
	onHeartbeat func(raft.RPC)
}

func (s *server) newProcess() *process {
	storage := &TracedStorage{LogStore: s.disk, StableStore: s.disk, SnapshotStore: s.snapshots, Address: s.address, Trace: s.cluster}
	return &process{TracedStorage: storage, server: s, inbox: make(chan raft.RPC, 1024), state: state{Commands: []string{}}}
}

func (s *server) start() {
	p := s.newProcess()
	check(p.Restarted())
	config := s.config
	config.LocalID = raft.ServerID(s.address)
	p.node = must(raft.NewRaft(&config, p, p, p, p, p))
	s.process.Store(p)
}

func (s *server) node() *raft.Raft { return s.process.Load().node }

func (s *server) isUp() bool { return !s.process.Load().crashed.Load() }

func (s *server) crash() {
	s.process.Load().crashed.Store(true)
	s.node().Shutdown()
}

// exitIfCrashed ends a goroutine of a crashed process before it has any further effect.
func (p *process) exitIfCrashed() {
	if p.crashed.Load() {
		runtime.Goexit()
	}
}

// awaitDisk delays a write, which is lost if the process crashes in the meantime.
func (p *process) awaitDisk() {
	time.Sleep(p.server.diskLatency())
	p.exitIfCrashed()
}

func (p *process) SetUint64(key []byte, value uint64) error {
	if p.server.stallTerm.CompareAndSwap(true, false) {
		time.Sleep(time.Minute)
	}
	p.awaitDisk()
	return p.TracedStorage.SetUint64(key, value)
}

// Set has no delay, so a random crash never separates the two writes of a vote; see README.md.
func (p *process) Set(key, value []byte) error {
	if p.server.tearVote.CompareAndSwap(true, false) {
		p.server.crash()
		runtime.Goexit()
	}
	return p.TracedStorage.Set(key, value)
}

func (p *process) StoreLogs(entries []*raft.Log) error {
	p.awaitDisk()
	if len(entries) > 1 {
		p.server.count("batch of entries")
	}
	if entries[0].Type == raft.LogNoop && p.server.node().State() == raft.Leader {
		p.server.count("election")
	}
	return p.TracedStorage.StoreLogs(entries)
}

func (p *process) DeleteRange(from, to uint64) error {
	p.awaitDisk()
	if to > must(p.newestSnapshot()).Index {
		p.server.count("conflict")
	} else {
		p.server.count("compaction")
	}
	// InmemStore miscomputes its last index if an empty log is compacted from 0.
	return p.TracedStorage.DeleteRange(max(from, 1), to)
}

func (p *process) GetLog(index uint64, entry *raft.Log) error {
	p.exitIfCrashed()
	return p.TracedStorage.GetLog(index, entry)
}

func (p *process) Create(version raft.SnapshotVersion, index, term uint64, conf raft.Configuration,
	confIndex uint64, transport raft.Transport) (raft.SnapshotSink, error) {
	p.awaitDisk()
	if index > must(p.LastIndex()) {
		p.server.count("snapshot installed")
	}
	return p.TracedStorage.Create(version, index, term, conf, confIndex, transport)
}

// StoreConfiguration is called with each committed configuration.
func (p *process) StoreConfiguration(index uint64, conf raft.Configuration) {
	if index > 1 {
		p.server.count("single-server change")
	}
	if slices.ContainsFunc(conf.Servers, func(s raft.Server) bool { return s.Suffrage == raft.Nonvoter }) {
		p.server.count("learner")
	}
}
