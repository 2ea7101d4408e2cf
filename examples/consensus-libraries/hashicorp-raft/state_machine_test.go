// The state machine: the list of all commands.

package harness

import (
	"encoding/json"
	"io"

	"github.com/hashicorp/raft"
)

type state struct {
	Index    uint64   `json:"index"`
	Commands []string `json:"commands"`
}

func (p *process) Apply(entry *raft.Log) any {
	if !p.crashed.Load() {
		p.server.count("apply")
		p.Applied(entry)
		p.server.applied.Store(entry.Index, entry.Data)
		p.setState(state{entry.Index, append(p.state.Commands, string(entry.Data))})
	}
	return nil
}

func (p *process) Restore(snapshot io.ReadCloser) error {
	var restored state
	check(json.NewDecoder(snapshot).Decode(&restored))
	if !p.crashed.Load() {
		p.setState(restored)
	}
	return nil
}

func (p *process) setState(next state) {
	p.state = next
	p.Digest(next.Index, must(json.Marshal(next.Commands)))
}

func (p *process) Snapshot() (raft.FSMSnapshot, error) { return p.state, nil }

func (s state) Persist(sink raft.SnapshotSink) error {
	check(json.NewEncoder(sink).Encode(s))
	return sink.Close()
}

func (state) Release() {}

// finalStates has one line for each server.
func (c *cluster) finalStates() (lines []byte) {
	for _, s := range c.servers {
		final := s.process.Load().state
		line := map[string]any{"server": s.address, "index": final.Index, "commands": final.Commands}
		lines = append(append(lines, must(json.Marshal(line))...), '\n')
	}
	return lines
}
