// An in-memory transport. The cluster decides the fate of each request and response.

package harness

import (
	"bytes"
	"errors"
	"io"
	"time"

	"github.com/hashicorp/raft"
)

const rpcTimeout = 60 * time.Millisecond

var errTimeout = errors.New("no response")

// call sends a request and waits for its response. The request may still arrive after the call has timed out.
func call[Request, Response any](p *process, target raft.ServerAddress, request *Request, response *Response, data []byte) error {
	p.exitIfCrashed()
	c := p.server.cluster
	responses := make(chan raft.RPCResponse, 2)
	// The library reuses its requests.
	sent := *request
	c.transmit(p.Address, target, &sent, func() {
		receiver, reply := c.server(target).process.Load(), make(chan raft.RPCResponse, 1)
		if receiver == nil || receiver.crashed.Load() {
			return
		}
		c.countRequest(&sent)
		rpc := raft.RPC{Command: &sent, RespChan: reply}
		if install, ok := rpc.Command.(*raft.InstallSnapshotRequest); ok {
			rpc.Reader = download{bytes.NewReader(data), install.LastLogIndex, receiver}
		}
		if c.fastHeartbeats && isHeartbeat(&sent) {
			c.count("fast heartbeat")
			receiver.onHeartbeat(rpc)
		} else {
			receiver.inbox <- rpc
		}
		select {
		case answer := <-reply:
			receiver.exitIfCrashed()
			c.transmit(target, p.Address, answer.Response, func() {
				select {
				case responses <- answer:
				default:
				}
			})
		case <-time.After(rpcTimeout):
		}
	})
	select {
	case answer := <-responses:
		p.exitIfCrashed()
		if answer.Error == nil {
			*response = *answer.Response.(*Response)
		}
		return answer.Error
	case <-time.After(rpcTimeout):
		return errTimeout
	}
}

func (c *cluster) countRequest(request any) {
	switch request.(type) {
	case *raft.RequestPreVoteRequest:
		c.count("pre-vote")
	case *raft.TimeoutNowRequest:
		c.count("leadership transfer")
	}
}

func (p *process) AppendEntries(_ raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) error {
	return call(p, to, request, response, nil)
}

func (p *process) RequestVote(_ raft.ServerID, to raft.ServerAddress, request *raft.RequestVoteRequest, response *raft.RequestVoteResponse) error {
	return call(p, to, request, response, nil)
}

func (p *process) RequestPreVote(_ raft.ServerID, to raft.ServerAddress, request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse) error {
	return call(p, to, request, response, nil)
}

func (p *process) TimeoutNow(_ raft.ServerID, to raft.ServerAddress, request *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse) error {
	return call(p, to, request, response, nil)
}

func (p *process) InstallSnapshot(_ raft.ServerID, to raft.ServerAddress, request *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse, data io.Reader) error {
	return call(p, to, request, response, must(io.ReadAll(data)))
}

func (*process) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (p *process) Consumer() <-chan raft.RPC     { return p.inbox }
func (p *process) LocalAddr() raft.ServerAddress { return p.Address }
func (*process) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	return []byte(address)
}
func (*process) DecodePeer(address []byte) raft.ServerAddress { return raft.ServerAddress(address) }

func (p *process) SetHeartbeatHandler(handler func(raft.RPC)) { p.onHeartbeat = handler }

// isHeartbeat selects the requests that raft.NetworkTransport passes to the heartbeat handler.
func isHeartbeat(message any) bool {
	request, is := message.(*raft.AppendEntriesRequest)
	return is && request.PrevLogEntry == 0 && len(request.Entries) == 0 && request.LeaderCommitIndex == 0
}
