"""PySyncObj servers in one thread, with virtual time and journals on disk.

A link behaves like a TCP connection: it delivers in order and once, and loses messages only when it closes.
"""

import collections
import json
from typing import Any, TextIO

from pysyncobj import SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport

from observed import ObservedSyncObj

VOTERS = ["s1", "s2", "s3"]


class ReplicatedList(ObservedSyncObj):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.items: list[int] = []

    @replicated
    def append(self, item: int, padding: str) -> None:
        self.items.append(item)
        self.observeState(self.raftLastApplied + 1, self.items)


class MemoryTransport(Transport):
    def __init__(self, cluster: "Cluster", name: str) -> None:
        super().__init__(None, None, None)
        self.cluster, self.name = cluster, name

    def send(self, node: Node, message: dict) -> bool:
        if "serialized" in message and message["serialized"] is None:
            # While its snapshot is not ready, a leader repeats this message until the heartbeat interval has passed.
            self.cluster.now += 0.05
        link = self.cluster.links.get((self.name, node.id))
        if link is not None:
            link.append(message)
        return link is not None

    def dropNode(self, node: Node) -> None:
        self.cluster.disconnect(self.name, node.id)


class Cluster:
    def __init__(self, trace: TextIO, directory: str, **settings: Any) -> None:
        self.trace, self.directory, self.settings = trace, directory, settings
        self.now = 0.0
        self.servers: dict[str, ReplicatedList] = {}
        self.transports: dict[str, MemoryTransport] = {}
        self.links: dict[tuple[str, str], collections.deque] = {}
        self.counters: collections.Counter = collections.Counter()
        syncobj.monotonicTime = lambda: self.now
        constants = {"Voters": VOTERS, "FirstIndex": 2}
        print(json.dumps({"trace": 1, "spec": "ObservedRaft", "order": "total", "constants": constants}), file=trace)
        for name in VOTERS:
            self.start(name, VOTERS)

    def start(self, name: str, members: list[str]) -> None:
        path = f"{self.directory}/{name}"
        conf = SyncObjConf(autoTick=False, useFork=False, journalFile=path, fullDumpFile=f"{path}.dump", **self.settings)
        others = [Node(other) for other in members if other != name]
        self.transports[name] = MemoryTransport(self, name)
        self.servers[name] = ReplicatedList(Node(name), others, conf, nodeClass=Node, transport=self.transports[name], trace=self.trace)
        # A real server also loads its snapshot before it polls its sockets.
        self.servers[name].doTick()

    def stop(self, name: str) -> None:
        for other in self.servers:
            self.disconnect(name, other)
        self.servers.pop(name).destroy()

    def write_states(self, file: TextIO) -> None:
        for name, server in self.servers.items():
            server.observeState(server.raftLastApplied, server.items)
            print(json.dumps({"server": name, "index": server.raftLastApplied, "commands": server.items}), file=file)

    def connect(self, a: str, b: str) -> None:
        if (a, b) in self.links or Node(a) not in self.servers[b].otherNodes or Node(b) not in self.servers[a].otherNodes:
            return
        for source, target in (a, b), (b, a):
            self.links[source, target] = collections.deque()
            self.transports[source]._onNodeConnected(Node(target))

    def disconnect(self, a: str, b: str) -> None:
        for source, target in (a, b), (b, a):
            if (source, target) in self.links:
                self.counters["loss"] += len(self.links.pop((source, target)))
                self.transports[source]._onNodeDisconnected(Node(target))

    def deliver(self, source: str, target: str, limit: float = float("inf")) -> None:
        while self.links.get((source, target)) and limit > 0:
            message, limit = self.links[source, target].popleft(), limit - 1
            self.counters["batch"] += len(message.get("entries", [])) > 1
            self.counters["install-snapshot"] += bool(message.get("serialized") and message["serialized"][2])
            self.counters["transfer"] += message["type"] == "timeout_now"
            self.transports[target]._onMessageReceived(Node(source), message)

    def tick(self, name: str, seconds: float = 0.11) -> None:
        """The default is just over the heartbeat interval."""
        self.now += seconds
        self.servers[name].doTick()
