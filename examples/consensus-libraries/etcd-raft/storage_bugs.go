// Seeded bugs of the application's storage. Each strikes when a server crashes.

package main

import (
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func forgetVote(s *server) {
	check(s.disk.SetHardState(&pb.HardState{Term: new(s.saved().GetTerm()), Commit: new(s.saved().GetCommit())}))
}

// loseTail drops the last entry, unless the server knows it to be committed, which the library would notice.
func loseTail(s *server) {
	last, snapshot := must(s.disk.LastIndex()), must(s.disk.Snapshot())
	if last <= s.saved().GetCommit() {
		return
	}
	disk := raft.NewMemoryStorage()
	check(disk.ApplySnapshot(snapshot))
	check(disk.SetHardState(s.saved()))
	check(disk.Append(must(s.disk.Entries(snapshot.GetMetadata().GetIndex()+1, last, math.MaxUint64))))
	s.disk = disk
}
