"""The adapter for `synod drive`: runs the acceptors and proposers in one process, one specification step at a time.

The adapter simulates only the client and the network, which keeps every message ever sent and delivers it on request.
The acceptors and proposers decide how to react; if they do not take the requested step, the adapter rejects it.
Each request and each response is one line of JSON:

{"reset": STATE}                                                       {"ok": true}
{"step": "Phase1b", "params": {"a": "a1"}, "expected": STATE}          {"ok": true}, or false if rejected
{"observe": true}                                                      {"state": STATE}
"""

from __future__ import annotations

import argparse
import itertools
import json
import sys
from collections.abc import Iterator
from typing import Optional

from acceptor import REFUSED, Acceptor
from broken import ACCEPTORS, PROPOSERS, acceptor_class, proposer_class
from storage import Memory
from tracelog import HEADER, NoTrace

NAMES = HEADER["constants"]["Acceptor"]
BALLOTS = HEADER["constants"]["Ballot"]


class World:
    def __init__(self, bug: str, restart: bool) -> None:
        self.bug, self.restart = bug, restart
        self.reset()

    def reset(self) -> None:
        self.msgs: list[dict] = []
        self.storage = {name: Memory() for name in NAMES}
        self.acceptors = {name: self.start_acceptor(name) for name in NAMES}
        self.proposers = {bal: proposer_class(self.bug)(bal, "", NoTrace()) for bal in BALLOTS}

    def start_acceptor(self, name: str) -> Acceptor:
        return acceptor_class(self.bug)(name, NoTrace(), self.storage[name])

    def step(self, action: str, params: dict, expected: Optional[dict]) -> bool:
        """Attempts the step, and returns whether an acceptor or proposer took it."""
        if action == "Phase1a":
            return self.send(self.proposers[params["b"]].prepare([]))
        if action == "Phase2a":
            return self.phase2a(params["b"], params["v"])
        return self.deliver(params["a"], {"Phase1b": "1a", "Phase2b": "2a"}[action], expected)

    def deliver(self, name: str, kind: str, expected: Optional[dict]) -> bool:
        """Delivers sent messages of one type until one is accepted. The expected state, if any, selects the ballot."""
        if self.restart:
            self.acceptors[name] = self.start_acceptor(name)
        for message in self.sent(kind):
            if expected is None or message["bal"] == expected["maxBal"][name]:
                response = self.acceptors[name].handle(message)
                if response is not REFUSED:
                    return self.send(response)
        return False

    def phase2a(self, bal: int, val: str) -> bool:
        """Asks the proposer to propose a value. Any subset of the promises may have arrived, so each is tried."""
        proposer = self.proposers[bal]
        proposer.value = val
        for promises in subsets([promise for promise in self.sent("1b") if promise["bal"] == bal]):
            proposer.contacted = {promise["acc"] for promise in promises}
            proposer.promises = {}
            for promise in promises:
                proposer.receive_promise(promise)
            if proposer.proposal() == val:
                return self.send(proposer.propose(val))
        return False

    def sent(self, kind: str) -> list[dict]:
        return [message for message in self.msgs if message["type"] == kind]

    def send(self, message: dict) -> bool:
        if message not in self.msgs:
            self.msgs.append(message)
        return True

    def observe(self) -> dict:
        """The current values of all the specification's variables."""
        acceptors = self.acceptors.values()
        return {
            "maxBal": {acceptor.name: acceptor.max_bal for acceptor in acceptors},
            "maxVBal": {acceptor.name: acceptor.max_vbal for acceptor in acceptors},
            "maxVal": {acceptor.name: acceptor.max_val for acceptor in acceptors},
            "msgs": {"#set": self.msgs},
        }

    def handle(self, line: dict) -> dict:
        if "reset" in line:
            self.reset()
            return {"ok": True}
        if "step" in line:
            return {"ok": self.step(line["step"], line["params"], line.get("expected"))}
        return {"state": self.observe()}


def subsets(messages: list[dict]) -> Iterator[tuple[dict, ...]]:
    return itertools.chain.from_iterable(
        itertools.combinations(messages, count) for count in range(len(messages) + 1)
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--broken", choices=[*ACCEPTORS, *PROPOSERS], default="", metavar="BUG")
    parser.add_argument("--restart", action="store_true", help="restart an acceptor before each step")
    args = parser.parse_args()
    world = World(args.broken, args.restart)
    for line in sys.stdin:
        print(json.dumps(world.handle(json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
