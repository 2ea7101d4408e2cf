"""Directed runs in which PySyncObj 0.3.17, with default settings, loses writes that it reported as successful."""

import sys

from pysyncobj import FAIL_REASON

from cluster import Cluster


def exchange(cluster: Cluster, leader: str, follower: str) -> None:
    for _ in range(4):
        cluster.deliver(leader, follower)
        cluster.deliver(follower, leader)
        cluster.tick(leader)


def elect(cluster: Cluster, candidate: str, voter: str) -> None:
    cluster.connect(candidate, voter)
    cluster.tick(candidate, 1.5)
    exchange(cluster, candidate, voter)


def write(cluster: Cluster, items: range, size: int, successful: list[int]) -> None:
    for item in items:
        def done(_result: None, error: int, item: int = item) -> None:
            if error == FAIL_REASON.SUCCESS:
                successful.append(item)

        cluster.servers["s1"].append(item, "x" * size, callback=done)
    cluster.tick("s1")  # appends them
    cluster.tick("s1")  # sends them


def fail_over(cluster: Cluster, successful: list[int]) -> None:
    """Cuts s1 off, and lets s2 and s3 continue."""
    cluster.disconnect("s1", "s2")
    elect(cluster, "s2", "s3")
    cluster.servers["s2"].append(99, "")
    exchange(cluster, "s2", "s3")
    report(cluster, successful)


def report(cluster: Cluster, successful: list[int]) -> None:
    print(f"reported as successful: {successful}; list on the new leader: {cluster.servers['s2'].items}", file=sys.stderr)


def lost_write(cluster: Cluster) -> None:
    """A follower truncates acknowledged entries when an earlier batch arrives again."""
    successful: list[int] = []
    elect(cluster, "s1", "s2")
    cluster.deliver("s1", "s2")
    write(cluster, range(4), 40_000, successful)  # two batches
    cluster.disconnect("s1", "s2")  # both are lost
    cluster.connect("s1", "s2")
    cluster.tick("s1")
    cluster.tick("s1")
    cluster.deliver("s1", "s2")  # s2 rejects two heartbeats
    for _ in range(2):  # s1 sends both batches again after each rejection
        cluster.deliver("s2", "s1", 1)
        cluster.tick("s1")
    cluster.deliver("s1", "s2", 2)  # s2 stores and acknowledges both
    cluster.deliver("s2", "s1")
    cluster.tick("s1")  # s1 commits
    cluster.deliver("s1", "s2", 1)  # the first batch arrives again, and s2 deletes the second
    fail_over(cluster, successful)


def lost_on_restart(cluster: Cluster) -> None:
    """A server that stops between writing a snapshot and trimming its journal discards the journal when it restarts."""
    successful: list[int] = []
    elect(cluster, "s1", "s2")
    write(cluster, range(2), 0, successful)
    exchange(cluster, "s1", "s2")
    write(cluster, range(2, 4), 0, successful)
    cluster.deliver("s1", "s2")  # s2 stores and acknowledges them
    cluster.deliver("s2", "s1")
    cluster.tick("s1")  # s1 commits
    cluster.servers["s2"].forceLogCompaction()
    cluster.tick("s2", 0)  # s2 writes a snapshot of the first two, and would trim its journal in the next tick
    cluster.stop("s2")
    cluster.start("s2", ["s1", "s2", "s3"])
    fail_over(cluster, successful)


def stale_commit(cluster: Cluster) -> None:
    """The first chunk of a snapshot makes a follower commit its own, conflicting entries."""
    successful: list[int] = []
    elect(cluster, "s1", "s2")
    cluster.disconnect("s1", "s2")
    write(cluster, range(2), 0, successful)  # only s1 has them
    elect(cluster, "s2", "s3")
    for item in 97, 98, 99:
        cluster.servers["s2"].append(item, "")
    exchange(cluster, "s2", "s3")
    cluster.servers["s2"].forceLogCompaction()
    exchange(cluster, "s2", "s3")
    cluster.connect("s1", "s2")
    cluster.tick("s2")
    cluster.deliver("s2", "s1", 1)  # the first chunk, with the commit index of s2
    cluster.tick("s1", 0)  # s1 applies its entries
    report(cluster, successful)
