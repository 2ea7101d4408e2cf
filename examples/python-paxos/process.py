"""Runs one acceptor or proposer as a process.

usage: process.py acceptor NAME DIR [BUG]
       process.py proposer BALLOT VALUE DIR [BUG]

An acceptor prints the port that it listens on. A proposer runs one phase for each line on its standard input:
{"do": "prepare", "acceptors": {"a1": 4001, "a2": 4002}} requests promises from the acceptors at these ports, and
"propose" requests their votes. The proposer prints one line when the phase is complete.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from broken import acceptor_class, proposer_class
from proposer import Proposer
from storage import File
from tracelog import Trace
from wire import request, serve


def run_acceptor(name: str, directory: str, bug: str = "") -> None:
    trace = Trace(Path(directory), name)
    acceptor = acceptor_class(bug)(name, trace, File(Path(directory) / f"{name}.json"))
    serve(name, acceptor.handle, trace)


def run_proposer(bal: str, value: str, directory: str, bug: str = "") -> None:
    proposer = proposer_class(bug)(int(bal), value, Trace(Path(directory), f"p{bal}"))
    for line in sys.stdin:
        command = json.loads(line)
        phase = prepare if command["do"] == "prepare" else propose
        print(json.dumps({"done": phase(proposer, command["acceptors"])}), flush=True)


def prepare(proposer: Proposer, acceptors: dict[str, int]) -> str:
    message = proposer.prepare(acceptors)
    promises = request_all(proposer, acceptors, message, "1b")
    for promise in promises:
        proposer.receive_promise(promise)
    return f"promised by {senders(promises)}"


def propose(proposer: Proposer, acceptors: dict[str, int]) -> str:
    val = proposer.proposal()
    if val is None:
        return "no quorum, nothing proposed"
    votes = request_all(proposer, acceptors, proposer.propose(val), "2b")
    return f"{val}, voted for by {senders(votes)}"


def request_all(proposer: Proposer, acceptors: dict[str, int], message: dict, expected_type: str) -> list[dict]:
    responses = [request(port, message, proposer.trace) for port in acceptors.values()]
    return [response for response in responses if response["type"] == expected_type]


def senders(responses: list[dict]) -> str:
    return ", ".join(sorted(response["acc"] for response in responses)) or "no acceptor"


if __name__ == "__main__":
    role, *arguments = sys.argv[1:]
    (run_acceptor if role == "acceptor" else run_proposer)(*arguments)
