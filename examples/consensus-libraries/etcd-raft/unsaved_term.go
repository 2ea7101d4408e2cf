// A fixed schedule in which AsyncStorageWrites lets two servers apply different commands at one index.
// README.md explains it.

package main

import (
	"fmt"
	"math"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

func unsavedTerm(c *cluster) {
	c.bootstrap(3, 3)
	s1, s2, s3 := c.server(1), c.server(2), c.server(3)

	// The disk of server 1 stalls. It wins term 2 with the other two votes, and sends a command to server 2.
	check(s1.node.Campaign())
	s1.takeReady()
	for _, voter := range []*server{s2, s3} {
		c.forward(s1, voter)
		voter.finish()
		c.forward(voter, s1)
	}
	if s1.node.Propose([]byte("first")) != nil {
		fmt.Println("server 1 was not elected before its term was durable")
		return
	}
	for range 3 {
		s1.takeReady()
		c.forward(s1, s2)
		s2.finish()
		c.forward(s2, s1)
	}

	// It restarts in term 1 and wins term 2 again, because server 3 repeats its vote.
	s1.crash()
	c.network = nil
	check(s1.node.Campaign())
	c.settle(s1, s3)
	check(s1.node.Propose([]byte("second")))
	c.settle(s1, s3)

	// Server 2 has an entry with the same index and term, so it keeps that entry, and learns that it is committed.
	s1.node.Tick()
	c.settle(s1, s2, s3)
	for _, s := range c.servers {
		entry := must(s.disk.Entries(s.applied, s.applied+1, math.MaxUint64))[0]
		fmt.Printf("server %d applied %q at index %d\n", s.id, entry.GetData(), entry.GetIndex())
	}
}

// forward delivers the messages from one server to another, and reports whether there were any.
func (c *cluster) forward(from, to *server) bool {
	before := len(c.network)
	c.network = slices.DeleteFunc(c.network, func(m *pb.Message) bool {
		matches := m.GetFrom() == from.id && m.GetTo() == to.id
		if matches {
			to.receive(m)
		}
		return matches
	})
	return len(c.network) < before
}

// settle runs these servers until they are idle.
func (c *cluster) settle(servers ...*server) {
	for busy := true; busy; {
		busy = false
		for _, from := range servers {
			from.finish()
			for _, to := range servers {
				busy = c.forward(from, to) || busy
			}
		}
	}
}
