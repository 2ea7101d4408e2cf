// A random schedule with faults. The seed determines every step.

package main

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const steps = 8000

type simulation struct {
	*cluster
	// Messages pass only between servers on the same side.
	side     map[uint64]bool
	delayed  []*pb.Message
	commands int
	// The percentage of steps after which a server leaves its work pending.
	lag int
}

type action struct {
	weight int
	run    func(*server)
}

// simulate draws the library's options and the rate of each fault, because different bugs need different mixes.
func simulate(c *cluster, changeMembership bool) {
	random := c.random
	c.config.PreVote = random.IntN(3) == 0
	c.config.CheckQuorum = random.IntN(4) == 0
	c.config.StepDownOnRemoval = random.IntN(2) == 0
	c.config.MaxSizePerMsg = pick[uint64](random, 1, 1, 40, 1<<20)
	c.config.MaxInflightMsgs = pick(random, 1, 2, 8)
	c.config.MaxCommittedSizePerReady = pick[uint64](random, 40, 1<<20)
	changes := 0
	if changeMembership {
		changes = pick(random, 10, 30)
		c.bootstrap(5, pick(random, 1, 3, 3, 4))
	} else {
		size := pick(random, 3, 3, 4, 5)
		c.bootstrap(size, size)
	}

	sim := &simulation{cluster: c, side: map[uint64]bool{}, lag: pick(random, 10, 40, 80)}
	actions := []action{
		{600, sim.deliver},
		{100, func(s *server) { s.takeReady() }},
		{100, func(s *server) { s.write() }},
		{50, func(s *server) { s.applyNext() }},
		{25, sim.onLeader(func(s *server) { s.node.Tick() })},
		{pick(random, 10, 30, 60), sim.onLeader(sim.propose)},
		{changes, sim.onLeader((*server).proposeChange)},
		// A new server can only start from a snapshot in which it is a member.
		{changes, sim.onLeader(func(s *server) { s.compact(20) })},
		{2, sim.onLeader(func(s *server) { s.node.TransferLeader(pick(random, c.servers...).id) })},
		// Only leaders tick, because the library draws election timeouts from a source that cannot be seeded.
		{pick(random, 5, 10, 30), func(s *server) { check(s.node.Campaign()) }},
		{pick(random, 2, 8), (*server).crash},
		{2, sim.onLeader((*server).crash)},
		{pick(random, 3, 10), sim.partition},
		{pick(random, 2, 10), func(s *server) { s.compact(pick[uint64](random, 0, 3)) }},
		{5, sim.resume},
	}
	var lottery []func(*server)
	for _, action := range actions {
		lottery = append(lottery, slices.Repeat([]func(*server){action.run}, action.weight)...)
	}
	for range steps {
		s := pick(random, c.servers...)
		pick(random, lottery...)(s)
		sim.maybeFinish(s)
	}
}

func (sim *simulation) maybeFinish(s *server) {
	if sim.random.IntN(100) >= sim.lag {
		s.finish()
	}
}

// onLeader runs an action on one of the servers that believe that they are leader.
func (sim *simulation) onLeader(run func(*server)) func(*server) {
	return func(*server) {
		leaders := slices.DeleteFunc(slices.Clone(sim.servers), func(s *server) bool { return !s.isLeader() })
		if len(leaders) > 0 {
			leader := pick(sim.random, leaders...)
			run(leader)
			leader.takeReady()
		}
	}
}

func (sim *simulation) propose(s *server) {
	for range pick(sim.random, 1, 1, 3) {
		sim.commands++
		_ = s.node.Propose(fmt.Append(nil, "command ", sim.commands))
	}
}

// partition heals the network, isolates one server, or splits the servers at random.
func (sim *simulation) partition(isolated *server) {
	kind := sim.random.IntN(3)
	for _, s := range sim.servers {
		sim.side[s.id] = kind == 1 && s == isolated || kind == 2 && sim.random.IntN(2) == 0
	}
}

// deliver takes one of the oldest messages off the network.
func (sim *simulation) deliver(*server) {
	if len(sim.network) == 0 {
		return
	}
	at := sim.random.IntN(min(len(sim.network), 4))
	m := sim.network[at]
	sim.network = slices.Delete(sim.network, at, at+1)
	status := raft.SnapshotFailure
	switch chance := sim.random.IntN(100); {
	case sim.side[m.GetFrom()] != sim.side[m.GetTo()]:
		sim.count("partition")
	case chance < 4:
		sim.count("loss")
	case chance < 7:
		sim.count("delay")
		sim.delayed = append(sim.delayed, m)
	case chance < 10:
		sim.count("duplication")
		sim.send(m)
		sim.delayed = append(sim.delayed, proto.CloneOf(m))
		fallthrough
	default:
		status = raft.SnapshotFinish
		sim.arrive(m)
	}
	if m.GetType() == pb.MsgSnap {
		sim.server(m.GetFrom()).node.ReportSnapshot(m.GetTo(), status)
	}
}

func (sim *simulation) arrive(m *pb.Message) {
	switch m.GetType() {
	case pb.MsgPreVote:
		sim.count("pre-vote")
	case pb.MsgTimeoutNow:
		sim.count("leadership transfer")
	}
	to := sim.server(m.GetTo())
	to.receive(m)
	sim.maybeFinish(to)
}

// resume puts the delayed messages back on the network.
func (sim *simulation) resume(*server) {
	sim.network = append(sim.network, sim.delayed...)
	sim.delayed = nil
}
