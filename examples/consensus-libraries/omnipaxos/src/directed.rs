//! Directed runs that reproduce three bugs of OmniPaxos 0.2.4. The README has their conditions.

use crate::cluster::{Cluster, Command, config};

/// A follower that catches up loses decided entries from its snapshot.
pub fn delta_snapshot(cluster: &mut Cluster) {
    let (leader, [follower, other]) = decide_two_entries(cluster);
    cluster.disconnect(follower, leader);
    cluster.disconnect(follower, other);
    append(cluster, leader, [3, 4]);
    cluster.settle();
    for (pid, server) in &cluster.servers {
        eprintln!("server {pid} reads {:?}", server.node.read_decided_suffix(0).unwrap());
    }
}

/// Followers that reconnect count a stop sign twice, and the leader decides a slot that does not exist.
pub fn stop_sign(cluster: &mut Cluster) {
    let (leader, followers) = decide_two_entries(cluster);
    cluster.node(leader).reconfigure(config(2, vec![1, 2, 4]), None).unwrap();
    cluster.send(leader);
    for follower in followers {
        cluster.deliver((leader, follower));
        cluster.disconnect(leader, follower);
    }
    cluster.settle();
    for (pid, server) in &cluster.servers {
        eprintln!("server {pid} has decided {} slots, and reads {:?}", server.node.get_decided_idx(), server.node.read_decided_suffix(0));
    }
}

/// The leader trims entries that a follower has not decided, and the follower decides others in their slots.
pub fn trim(cluster: &mut Cluster) {
    let (leader, [follower, other]) = decide_two_entries(cluster);
    cluster.node(leader).append(Command(3)).unwrap();
    cluster.send(leader);
    cluster.deliver((leader, follower));
    cluster.deliver((follower, leader));
    cluster.disconnect(follower, leader);
    cluster.disconnect(follower, other);
    cluster.send_and_deliver_all(leader);
    cluster.node(leader).trim(None).unwrap();
    for pid in [other, leader] {
        cluster.node(pid).try_become_leader();
        cluster.send_and_deliver_all(pid);
    }
    cluster.settle();
    append(cluster, leader, [4, 5]);
    eprint!("{}", cluster.final_states());
}

fn decide_two_entries(cluster: &mut Cluster) -> (u64, [u64; 2]) {
    cluster.settle();
    let (leader, _) = cluster.node(1).get_current_leader().unwrap();
    append(cluster, leader, [1, 2]);
    (leader, [leader % 3 + 1, (leader + 1) % 3 + 1])
}

fn append(cluster: &mut Cluster, leader: u64, commands: [u64; 2]) {
    commands.into_iter().for_each(|n| cluster.node(leader).append(Command(n)).unwrap());
    cluster.send_and_deliver_all(leader);
}
