"""Logs what one node does, for the Paxos kit: one file per node, without clocks or state."""

from __future__ import annotations

import json
from pathlib import Path

HEADER = {"trace": 1, "spec": "ObservedPaxos", "constants": {"Acceptor": ["a1", "a2", "a3"]}}


class EventLog:
    def __init__(self, directory: Path, node: str) -> None:
        self.node = node
        # A restarted node appends to its file.
        self.file = (directory / f"{node}.ndjson").open("a", encoding="utf-8")
        if self.file.tell() == 0:
            print(json.dumps(HEADER), file=self.file, flush=True)

    def write(self, action: str, **params: object) -> None:
        """Call this after a step is durable, and before its message is sent."""
        print(json.dumps({"action": action, "params": {"node": self.node, **params}}), file=self.file, flush=True)
