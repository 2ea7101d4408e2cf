// Runs go.etcd.io/raft under seeded faults, and writes a trace of ObservedRaft.
//
//	go run . SCENARIO SEED FILE
//
// The last line of the output counts the features that the run exercised. FILE.states gets the final states.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3"
)

var scenarios = map[string]func(*cluster){
	"faults":     func(c *cluster) { simulate(c, false) },
	"membership": func(c *cluster) { simulate(c, true) },
	"async": func(c *cluster) {
		c.config.AsyncStorageWrites, c.waitForTerm = true, true
		simulate(c, c.random.IntN(2) == 0)
	},
	"unsaved-term": func(c *cluster) {
		c.config.AsyncStorageWrites = true
		unsavedTerm(c)
	},
	"forget-vote": func(c *cluster) {
		c.damage = forgetVote
		simulate(c, false)
	},
	"replay": func(c *cluster) {
		c.replaysSnapshot = true
		simulate(c, false)
	},
	"lose-tail": func(c *cluster) {
		c.damage = loseTail
		simulate(c, false)
	},
}

func main() {
	if len(os.Args) != 4 || scenarios[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: go run . SCENARIO SEED FILE\nscenarios:", slices.Sorted(maps.Keys(scenarios)))
		os.Exit(2)
	}
	seed := must(strconv.ParseUint(os.Args[2], 10, 64))
	trace := bufio.NewWriter(must(os.Create(os.Args[3])))
	// Deferred, so that the trace survives a panic of the library.
	defer func() { check(trace.Flush()) }()

	c := &cluster{
		trace:    trace,
		random:   rand.New(rand.NewPCG(seed, 0)),
		counters: map[string]int{},
		config:   raft.Config{ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 8},
	}
	scenarios[os.Args[1]](c)
	states := json.NewEncoder(must(os.Create(os.Args[3] + ".states")))
	for _, s := range c.servers {
		commands := strings.FieldsFunc(s.state, func(r rune) bool { return r == '\n' })
		check(states.Encode(map[string]any{"server": s.id, "index": s.applied, "commands": commands}))
	}
	check(json.NewEncoder(os.Stdout).Encode(c.counters))
}
