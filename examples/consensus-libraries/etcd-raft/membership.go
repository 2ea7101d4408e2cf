// Random membership changes.

package main

import (
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// proposeChange proposes a single-server change or a joint one, or to leave a joint configuration.
func (s *server) proposeChange() {
	change := &pb.ConfChangeV2{}
	if len(s.conf.GetVotersOutgoing()) == 0 {
		size := pick(s.random, 1, 1, 2, 3, 4)
		if size > 1 {
			change.Transition = pick(s.random, pb.ConfChangeTransitionJointImplicit, pb.ConfChangeTransitionJointExplicit).Enum()
		}
		for _, at := range s.random.Perm(len(s.servers))[:size] {
			id := s.servers[at].id
			kind := pick(s.random, pb.ConfChangeAddNode, pb.ConfChangeAddNode, pb.ConfChangeAddLearnerNode)
			if slices.Contains(s.conf.GetVoters(), id) {
				kind = pick(s.random, pb.ConfChangeRemoveNode, pb.ConfChangeAddLearnerNode)
			}
			change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: kind.Enum(), NodeId: &id})
		}
	}
	// Stay in a joint configuration for a while, so that entries are committed in it.
	if isValid(change, s.conf) && (!change.LeaveJoint() || s.random.IntN(4) == 0) {
		_ = s.node.ProposeConfChange(change)
	}
}

// isValid rejects the changes on which ApplyConfChange would panic. All servers decide alike.
func isValid(change *pb.ConfChangeV2, conf *pb.ConfState) bool {
	if isJoint := len(conf.GetVotersOutgoing()) > 0; isJoint || change.LeaveJoint() {
		return isJoint && change.LeaveJoint()
	}
	voters := slices.Clone(conf.GetVoters())
	for _, single := range change.GetChanges() {
		voters = slices.DeleteFunc(voters, func(id uint64) bool { return id == single.GetNodeId() })
		if single.GetType() == pb.ConfChangeAddNode {
			voters = append(voters, single.GetNodeId())
		}
	}
	return len(voters) > 0
}

func (c *cluster) countChange(before, after *pb.ConfState) {
	if len(after.GetVotersOutgoing()) > 0 {
		c.count("joint change")
	} else if len(before.GetVotersOutgoing()) == 0 && len(before.GetVoters()) != len(after.GetVoters()) {
		c.count("single-server change")
	}
	if len(after.GetLearners()) > 0 {
		c.count("learner")
	}
}
