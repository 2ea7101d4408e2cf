// A random schedule with faults. The seed determines the options and the rates of the faults, but not how Go schedules
// the library's goroutines, so two runs with one seed differ.

package harness

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

const steps = 1000

type simulation struct {
	*cluster
	random *rand.Rand
	// One bit for each server. Messages pass only between servers with the same bit.
	sides    atomic.Uint32
	commands int
}

type action struct {
	weight int
	run    func(*server)
}

// simulate draws the library's options and the rate of each fault, because different bugs need different mixes.
func simulate(c *cluster, seed uint64, changeMembership bool) {
	random := rand.New(rand.NewPCG(seed, 0))
	sim := &simulation{cluster: c, random: random}
	shared := rand.New(&lockedSource{source: rand.NewPCG(seed, 1)})
	c.route = func(from, to raft.ServerAddress, _ any) []time.Duration { return sim.route(shared, from, to) }
	c.diskLatency = func() time.Duration { return between(shared, 0, 3*time.Millisecond) }
	c.config.PreVoteDisabled = random.IntN(2) == 0
	c.config.MaxAppendEntries = pick(random, 1, 2, 64)
	c.config.BatchApplyCh = random.IntN(2) == 0
	c.config.SnapshotInterval = pick(random, 300*time.Millisecond, 2*time.Second)
	c.config.SnapshotThreshold = 4
	c.config.TrailingLogs = pick[uint64](random, 2, 10, 40)
	changes := 0
	if changeMembership {
		changes = pick(random, 3, 10)
		c.bootstrap(5, pick(random, 1, 3, 3, 4))
	} else {
		size := pick(random, 3, 3, 4, 5)
		c.bootstrap(size, size)
	}

	actions := []action{
		{100, sim.restart},
		{pick(random, 20, 60), sim.onLeader(sim.propose)},
		// Two at once, so that the library has to hold back the second.
		{changes, sim.onLeader(func(s *server) { sim.changeMembership(s); sim.changeMembership(s) })},
		{2, sim.onLeader(func(s *server) { go s.node().LeadershipTransfer() })},
		{pick(random, 2, 8), (*server).crash},
		{2, sim.onLeader((*server).crash)},
		{pick(random, 3, 10), sim.partition},
	}
	var lottery []func(*server)
	for _, action := range actions {
		lottery = append(lottery, slices.Repeat([]func(*server){action.run}, action.weight)...)
	}
	for range steps {
		time.Sleep(between(random, time.Millisecond, 20*time.Millisecond))
		pick(random, lottery...)(pick(random, c.servers...))
	}
}

func (sim *simulation) route(random *rand.Rand, from, to raft.ServerAddress) []time.Duration {
	sides := sim.sides.Load()
	prompt, late := between(random, 0, 5*time.Millisecond), between(random, 0, 400*time.Millisecond)
	switch chance := random.IntN(100); {
	case (sides&sim.bit(from) == 0) != (sides&sim.bit(to) == 0):
		sim.count("partition")
		return nil
	case chance < 2:
		sim.count("loss")
		return nil
	case chance < 4:
		sim.count("delay")
		return []time.Duration{late}
	case chance < 8:
		sim.count("duplication")
		return []time.Duration{prompt, late}
	}
	return []time.Duration{prompt}
}

func (sim *simulation) bit(address raft.ServerAddress) uint32 {
	return 1 << slices.Index(sim.servers, sim.server(address))
}

// partition heals the network, isolates one server, or splits the servers at random.
func (sim *simulation) partition(isolated *server) {
	sim.sides.Store(pick(sim.random, 0, sim.bit(isolated.address), sim.random.Uint32()))
}

func (sim *simulation) restart(s *server) {
	if !s.isUp() {
		sim.count("restart")
		s.start()
	}
}

// onLeader runs an action on one of the servers that believe that they are leader.
func (sim *simulation) onLeader(run func(*server)) func(*server) {
	return func(*server) {
		leaders := slices.DeleteFunc(slices.Clone(sim.servers), func(s *server) bool { return s.node().State() != raft.Leader })
		if len(leaders) > 0 {
			run(pick(sim.random, leaders...))
		}
	}
}

func (sim *simulation) propose(s *server) {
	for range pick(sim.random, 1, 1, 3) {
		sim.commands++
		go s.node().Apply(fmt.Append(nil, "command ", sim.commands), rpcTimeout)
	}
}

// changeMembership adds, promotes, demotes or removes one server. The library has no joint configurations.
func (sim *simulation) changeMembership(leader *server) {
	node, address := leader.node(), pick(sim.random, sim.servers...).address
	id := raft.ServerID(address)
	change := pick(sim.random,
		func() raft.Future { return node.AddVoter(id, address, 0, rpcTimeout) },
		func() raft.Future { return node.AddVoter(id, address, 0, rpcTimeout) },
		func() raft.Future { return node.AddNonvoter(id, address, 0, rpcTimeout) },
		func() raft.Future { return node.DemoteVoter(id, 0, rpcTimeout) },
		func() raft.Future { return node.RemoveServer(id, 0, rpcTimeout) },
	)
	go change()
}

type lockedSource struct {
	mutex  sync.Mutex
	source rand.Source
}

func (s *lockedSource) Uint64() uint64 {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.source.Uint64()
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func between(random *rand.Rand, low, high time.Duration) time.Duration {
	return low + time.Duration(random.Int64N(int64(high-low)))
}
