// Runs hashicorp/raft under seeded faults, and writes a trace of ObservedRaft.
//
//	go test -scenario faults -seed 1 -out run.ndjson
//
// The harness is a test because only a test can use the virtual clock of testing/synctest.
// The last line that it prints counts the features that the run exercised.

package harness

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

var scenarios = map[string]func(*cluster){
	"faults":         func(c *cluster) { simulate(c, *seed, false) },
	"membership":     func(c *cluster) { simulate(c, *seed, true) },
	"torn-vote":      tornVote,
	"stale-entries":  staleEntries,
	"heartbeat-race": heartbeatRace,
	"fast-heartbeats": func(c *cluster) {
		c.fastHeartbeats = true
		simulate(c, *seed, false)
	},
}

var (
	scenario = flag.String("scenario", "faults", "the scenario to run")
	seed     = flag.Uint64("seed", 1, "the seed of a random scenario")
	out      = flag.String("out", "run.ndjson", "the trace to write")
	counters = map[string]int{}
)

func TestMain(m *testing.M) {
	m.Run()
	check(json.NewEncoder(os.Stdout).Encode(counters))
}

func TestScenario(t *testing.T) {
	run := scenarios[*scenario]
	if run == nil {
		t.Fatal("expected one of these scenarios:", slices.Sorted(maps.Keys(scenarios)))
	}
	config := raft.DefaultConfig()
	config.HeartbeatTimeout = 50 * time.Millisecond
	config.ElectionTimeout = 50 * time.Millisecond
	config.LeaderLeaseTimeout = 50 * time.Millisecond
	config.CommitTimeout = 10 * time.Millisecond
	config.ShutdownOnRemove = false
	config.Logger = hclog.NewNullLogger()
	// Unbuffered, so that the trace survives a panic in any of the library's goroutines.
	trace := must(os.Create(*out))
	defer trace.Close()
	finished := false
	defer func() {
		// synctest panics if goroutines are left, and a shutdown during a leadership transfer leaves one.
		if finished {
			_ = recover()
		}
	}()
	synctest.Test(t, func(*testing.T) {
		c := &cluster{config: *config, trace: trace, counters: counters}
		run(c)
		c.stop()
		check(os.WriteFile(*out+".states", c.finalStates(), 0o644))
		finished = true
	})
}
