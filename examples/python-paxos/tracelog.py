"""Records each process's steps as a trace of the Paxos specification: one file per process, with vector clocks."""

from __future__ import annotations

import json
from pathlib import Path

HEADER = {
    "trace": 1,
    "spec": "Paxos",
    "constants": {
        "Acceptor": ["a1", "a2", "a3"],
        "Value": ["v1", "v2"],
        "Quorum": [["a1", "a2"], ["a1", "a3"], ["a2", "a3"]],
        "Ballot": [0, 1],
    },
    "order": "causal",
}


class Trace:
    """The trace of one process. After a restart, the existing file is resumed."""

    def __init__(self, directory: Path, process: str) -> None:
        self.process = process
        self.path = directory / f"{process}.ndjson"
        events = self._complete_lines()[1:]
        self.length = len(events)
        self.clock: dict[str, int] = events[-1]["clock"] if events else {}

    def merge_clock(self, clock: dict[str, int]) -> None:
        """Merges a received message's vector clock, so that later events are ordered after the message was sent."""
        for process, count in clock.items():
            self.clock[process] = max(count, self.clock.get(process, 0))

    def event(self, action: str, params: dict, state: dict, sent: dict) -> dict:
        """Builds the next event without writing it. `sent` is the message that the step sends."""
        clock = {**self.clock, self.process: self.length + 1}
        observed = {**state, "msgs": {"#contains": [sent]}}
        position = {"process": self.process, "seq": self.length, "clock": clock}
        return {**position, "action": action, "params": params, "state": observed}

    def write(self, event: dict) -> None:
        """Appends an event, unless it was already written before a crash."""
        if event["seq"] < self.length:
            return
        with self.path.open("a", encoding="utf-8") as file:
            if file.tell() == 0:
                file.write(json.dumps(HEADER) + "\n")
            file.write(json.dumps(event) + "\n")
        self.length = event["seq"] + 1
        self.clock = event["clock"]

    def _complete_lines(self) -> list[dict]:
        """Returns the file's complete lines, and truncates a partial last line left by a crash."""
        if not self.path.exists():
            return []
        content = self.path.read_bytes()
        complete = content[: content.rfind(b"\n") + 1]
        if complete != content:
            self.path.write_bytes(complete)
        return [json.loads(line) for line in complete.splitlines()]


class NoTrace:
    """A trace that records nothing, for acceptors and proposers whose state is inspected in-process."""

    def event(self, action: str, params: dict, state: dict, sent: dict) -> dict:
        return {}

    def write(self, event: dict) -> None:
        pass
