// Fixed schedules that reproduce bugs of the library. README.md explains them.

package harness

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// script controls a cluster in which no timeout expires by itself.
type script struct {
	*cluster
	allowed atomic.Pointer[func(from, to raft.ServerAddress, message any) bool]
}

func newScript(c *cluster, size int) *script {
	sc := &script{cluster: c}
	c.config.HeartbeatTimeout, c.config.ElectionTimeout = time.Hour, time.Hour
	c.config.PreVoteDisabled = true
	c.diskLatency = func() time.Duration { return 0 }
	c.route = func(from, to raft.ServerAddress, message any) []time.Duration {
		if (*sc.allowed.Load())(from, to, message) {
			return []time.Duration{time.Millisecond}
		}
		return nil
	}
	c.bootstrap(size, size)
	sc.connect(c.servers...)
	return sc
}

// connect lets messages pass among these servers only.
func (sc *script) connect(servers ...*server) {
	sc.allowed.Store(new(func(from, to raft.ServerAddress, _ any) bool {
		return slices.Contains(servers, sc.server(from)) && slices.Contains(servers, sc.server(to))
	}))
}

// drop also loses the messages that match.
func (sc *script) drop(matches func(to *server, message any) bool) {
	allowed := *sc.allowed.Load()
	sc.allowed.Store(new(func(from, to raft.ServerAddress, message any) bool {
		return allowed(from, to, message) && !matches(sc.server(to), message)
	}))
}

// elect restarts all servers, so that none knows a leader, and lets this one time out first.
func (sc *script) elect(candidate *server) {
	for _, s := range sc.servers {
		s.crash()
	}
	sc.settle()
	for _, s := range sc.servers {
		sc.config.HeartbeatTimeout = time.Hour
		if s == candidate {
			sc.config.HeartbeatTimeout = sc.config.LeaderLeaseTimeout
		}
		s.start()
	}
	sc.settle()
}

func (sc *script) propose(leader *server, command string, times int) {
	for range times {
		leader.node().Apply([]byte(command), 0)
	}
	sc.settle()
}

// settle waits for longer than the library's longest retry interval.
func (*script) settle() { time.Sleep(30 * time.Second) }

func report(s *server, index uint64) {
	if command, ok := s.applied.Load(index); ok {
		fmt.Printf("%s applied %q at index %d\n", s.address, command, index)
	}
}

func isAppend(message any) bool {
	_, is := message.(*raft.AppendEntriesRequest)
	return is
}

func tornVote(c *cluster) {
	sc := newScript(c, 3)
	s1, s2, s3 := c.servers[0], c.servers[1], c.servers[2]

	// Term 2: s3 votes for s1.
	sc.elect(s1)

	// Term 3: s2 wins without the vote of s3, and commits a command without s1.
	sc.drop(func(to *server, message any) bool {
		_, isVote := message.(*raft.RequestVoteRequest)
		return to == s3 && isVote || to == s1 && isAppend(message)
	})
	sc.elect(s2)
	sc.propose(s2, "first", 1)
	report(s2, 4)

	// Term 4: s3 starts to vote for s2, and crashes after the first write. Its disk now has a vote for s1 in term 4.
	sc.connect(s2, s3)
	s3.tearVote.Store(true)
	sc.elect(s2)

	// Term 4: s3 takes the request of s1 for a duplicate, and grants it without comparing logs.
	sc.connect(s1, s3)
	sc.elect(s1)
	sc.propose(s1, "second", 1)
	report(s1, 4)
}

func heartbeatRace(c *cluster) {
	c.fastHeartbeats = true
	sc := newScript(c, 3)
	s1, s2, s3 := c.servers[0], c.servers[1], c.servers[2]

	// Term 2: s3 learns the term from a heartbeat, whose handler stalls before it saves the term.
	sc.connect(s1, s2)
	sc.elect(s1)
	s3.stallTerm.Store(true)
	sc.connect(s1, s2, s3)
	sc.drop(func(to *server, message any) bool { return to == s3 && !isHeartbeat(message) })
	sc.settle()

	// Term 3: the main loop of s3 votes for s2.
	sc.connect(s1, s2, s3)
	check(s1.node().LeadershipTransferToServer(raft.ServerID(s2.address), s2.address).Error())
	time.Sleep(time.Second)
	fmt.Println("s3 is in term", s3.node().CurrentTerm())

	// The handler continues.
	sc.connect()
	sc.settle()
	fmt.Println("s3 is in term", s3.node().CurrentTerm())
}

func staleEntries(c *cluster) {
	c.config.TrailingLogs = 100
	c.unguardedSnapshots = true
	sc := newScript(c, 5)
	s1, s2, s3, s4, s5 := c.servers[0], c.servers[1], c.servers[2], c.servers[3], c.servers[4]

	// Term 2: s1 is cut off with a full batch of entries that will never be committed.
	sc.elect(s1)
	sc.connect()
	sc.propose(s1, "never committed", c.config.MaxAppendEntries)

	// Term 3: s2 commits other entries, and compacts its log.
	sc.connect(s2, s3, s4)
	sc.elect(s2)
	sc.propose(s2, "committed", 200)
	check(s2.node().Snapshot().Error())

	// s1 installs the snapshot, but keeps its own entries as trailing logs.
	sc.connect(s1, s2, s3, s4)
	sc.settle()

	// Term 4: s1 leads, and sends those entries to s5 with its commit index.
	sc.connect(s1, s3, s4)
	sc.elect(s1)
	sc.connect(s1, s3, s4, s5)
	sc.settle()
	report(s3, 10)
	report(s5, 10)
}
