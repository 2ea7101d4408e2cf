// Servers and an in-memory network, in one goroutine.

package main

import (
	"io"
	"math/rand/v2"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type cluster struct {
	trace    io.Writer
	random   *rand.Rand
	counters map[string]int

	config raft.Config
	// With AsyncStorageWrites: hold a server's messages until its term is durable.
	waitForTerm bool
	// A seeded storage bug, which strikes when a server crashes.
	damage func(*server)
	// A seeded bug: without Config.Applied, a restart replays the entries that compaction has kept.
	replaysSnapshot bool

	servers []*server
	network []*pb.Message
}

// bootstrap starts the servers 1..size. The first few are voters, and the others have an empty disk.
func (c *cluster) bootstrap(size, voters int) {
	conf := &pb.ConfState{}
	for id := range voters {
		conf.Voters = append(conf.Voters, uint64(id+1))
	}
	check(WriteHeader(c.trace, conf.Voters, 2, true))
	for at := range size {
		s := &server{cluster: c, id: uint64(at + 1), disk: raft.NewMemoryStorage()}
		if at < voters {
			one := new(uint64(1))
			snapshot := &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: one, Term: one, ConfState: conf}}
			storage := TracedStorage{Storage: s.disk, ID: s.id, Trace: c.trace}
			check(storage.Save(snapshot, nil, &pb.HardState{Term: one, Commit: one}, nil))
		}
		s.start()
		c.servers = append(c.servers, s)
	}
}

func (c *cluster) server(id uint64) *server { return c.servers[id-1] }

func (c *cluster) send(messages ...*pb.Message) {
	for _, m := range messages {
		c.network = append(c.network, proto.CloneOf(m))
	}
}

func (c *cluster) count(feature string) { c.counters[feature]++ }

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
