"""Runs PySyncObj with faults that the seed determines, and writes a trace of ObservedRaft.

Usage: harness.py faults|snapshots|membership|lost-write|lost-on-restart|stale-commit SEED OUT
With the suffix -fixed, a scenario runs the copy that `fix.py fixed` has made.
"""

import json
import logging
import random
import sys
import tempfile

if len(sys.argv) > 1 and sys.argv[1].endswith("-fixed"):
    sys.path.insert(0, "fixed")

from pysyncobj import FAIL_REASON

import directed
from cluster import VOTERS, Cluster

STEPS = 10_000
DIRECTED = {"lost-write": directed.lost_write, "lost-on-restart": directed.lost_on_restart, "stale-commit": directed.stale_commit}


class Operator:
    """Changes the membership as the library's documentation asks: one server at a time, waiting for each change."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.members, self.busy = cluster, list(VOTERS), False

    def change(self, leader: str) -> None:
        if self.busy:
            return
        self.busy = True
        server = self.cluster.servers[leader]
        if len(self.members) == 3:
            name = f"s{len(self.cluster.transports) + 1}"
            server.addNodeToCluster(name, lambda _, error: self.done(name, error))
        else:
            name = random.choice([member for member in self.members if member != leader])
            server.removeNodeFromCluster(name, lambda _, error: self.done(name, error))

    def done(self, name: str, error: int) -> None:
        # After any other error the change may still take effect.
        self.busy = error not in (FAIL_REASON.SUCCESS, FAIL_REASON.REQUEST_DENIED, FAIL_REASON.DISCARDED)
        if error == FAIL_REASON.SUCCESS and name in self.members:
            self.cluster.counters["remove-server"] += 1
            self.members.remove(name)
            self.cluster.stop(name)
        elif error == FAIL_REASON.SUCCESS:
            self.cluster.counters["add-server"] += 1
            self.members.append(name)
            self.cluster.start(name, self.members)


def run(cluster: Cluster, scenario: str) -> None:
    operator = Operator(cluster)
    for step in range(STEPS):
        cluster.now += 0.004
        name, other = random.sample(list(cluster.servers), 2)
        server, choice = cluster.servers[name], random.randrange(1000)
        if choice < 6:
            cluster.disconnect(name, other)
        elif choice < 24:
            cluster.connect(name, other)
        elif choice < 26 and scenario != "membership":
            cluster.counters["restart"] += 1
            cluster.stop(name)
            cluster.start(name, VOTERS)
        elif 26 <= choice < 36 and scenario == "snapshots":
            server.forceLogCompaction()
        elif 26 <= choice < 36 and scenario == "membership" and server._isLeader():
            operator.change(name)
        elif 36 <= choice < 40:
            server.transferLeadership(other)
        elif 40 <= choice < 60:
            server.append(step, "x" * 60, callback=lambda _, error: cluster.counters.update(write=int(error == FAIL_REASON.SUCCESS)))
        elif 60 <= choice < 300:
            server.doTick()
        else:
            cluster.deliver(name, other, 1)


def main() -> None:
    scenario, seed, out = sys.argv[1:]
    scenario = scenario.removesuffix("-fixed")
    random.seed(int(seed))
    logging.disable()
    with open(out, "w") as trace, open(f"{out}.states", "w") as states, tempfile.TemporaryDirectory() as directory:
        if scenario in DIRECTED:
            cluster = Cluster(trace, directory)
            DIRECTED[scenario](cluster)
        elif scenario in ("faults", "snapshots", "membership"):
            # A batch holds about three commands.
            cluster = Cluster(trace, directory, appendEntriesBatchSizeBytes=256, dynamicMembershipChange=scenario == "membership")
            run(cluster, scenario)
            print(json.dumps(cluster.counters))
        else:
            sys.exit(f"unknown scenario {scenario}")
        cluster.write_states(states)


if __name__ == "__main__":
    main()
