// The servers, and the state that their goroutines share.

package harness

import (
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

type cluster struct {
	config  raft.Config
	servers []*server

	// The delay of each copy of a message that arrives. A lost message has none.
	route       func(from, to raft.ServerAddress, message any) []time.Duration
	diskLatency func() time.Duration
	// Turns off the workaround in snapshots_test.go.
	unguardedSnapshots bool
	// Handles heartbeats on the transport's goroutine, as raft.NetworkTransport does.
	fastHeartbeats bool

	mutex    sync.Mutex
	trace    io.Writer
	counters map[string]int
}

// bootstrap starts the servers s1..sN. The first few are voters, and the others have an empty disk.
func (c *cluster) bootstrap(size, voters int) {
	check(WriteHeader(c, true))
	var conf raft.Configuration
	for at := range size {
		name := fmt.Sprint("s", at+1)
		s := &server{cluster: c, address: raft.ServerAddress(name), disk: raft.NewInmemStore()}
		s.snapshots = &snapshots{server: s}
		c.servers = append(c.servers, s)
		if at < voters {
			conf.Servers = append(conf.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
		}
	}
	for _, s := range c.servers[:voters] {
		p, config := s.newProcess(), c.config
		config.LocalID = raft.ServerID(s.address)
		check(raft.BootstrapCluster(&config, p, p, p, p, conf))
	}
	for _, s := range c.servers {
		s.start()
	}
}

// stop crashes all servers, and waits until their goroutines and messages are gone.
func (c *cluster) stop() {
	for _, s := range c.servers {
		s.crash()
	}
	time.Sleep(time.Hour)
}

func (c *cluster) server(address raft.ServerAddress) *server {
	return c.servers[slices.IndexFunc(c.servers, func(s *server) bool { return s.address == address })]
}

func (c *cluster) transmit(from, to raft.ServerAddress, message any, arrive func()) {
	for _, delay := range c.route(from, to, message) {
		time.AfterFunc(delay, arrive)
	}
}

// Write appends a line to the trace.
func (c *cluster) Write(line []byte) (int, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.trace.Write(line)
}

func (c *cluster) count(feature string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.counters[feature]++
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
