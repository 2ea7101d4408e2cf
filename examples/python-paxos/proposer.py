"""A Paxos proposer. It leads one ballot, one phase at a time."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional, Union

from tracelog import HEADER, NoTrace, Trace

ACCEPTORS = HEADER["constants"]["Acceptor"]


class Proposer:
    def __init__(self, bal: int, value: str, trace: Union[Trace, NoTrace]) -> None:
        self.bal = bal
        self.value = value
        self.trace = trace
        self.promises: dict[str, dict] = {}
        self.contacted: set[str] = set()
        self.has_proposed = False

    def prepare(self, acceptors: Iterable[str]) -> dict:
        """Starts phase 1, and returns the 1a message to send to these acceptors."""
        self.contacted.update(acceptors)
        return self.step("Phase1a", {"b": self.bal}, {"type": "1a", "bal": self.bal})

    def receive_promise(self, promise: dict) -> None:
        self.promises[promise["acc"]] = promise

    def proposal(self) -> Optional[str]:
        """The value to propose, or None if there is no quorum of promises or a value was already proposed."""
        return self.choose() if self.has_quorum() and not self.has_proposed else None

    def propose(self, val: str) -> dict:
        """Starts phase 2, and returns the 2a message."""
        self.has_proposed = True
        return self.step("Phase2a", {"b": self.bal, "v": val}, {"type": "2a", "bal": self.bal, "val": val})

    def has_quorum(self) -> bool:
        return 2 * len(self.promises) > len(ACCEPTORS)

    def choose(self) -> str:
        """The value of the reported vote with the highest ballot, or the proposer's own value if there is none."""
        votes = [(promise["mbal"], promise["mval"]) for promise in self.promises.values() if promise["mbal"] >= 0]
        return max(votes)[1] if votes else self.value

    def step(self, action: str, params: dict, sent: dict) -> dict:
        """Traces a step before its message is sent."""
        self.trace.write(self.trace.event(action, params, {}, sent))
        return sent
