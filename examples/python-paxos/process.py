"""Runs one acceptor, proposer or learner as a process, and logs its events for the Paxos kit.

usage: process.py acceptor NAME LOGS TRACES BUG
       process.py proposer NAME LOGS TRACES BUG BALLOT VALUE
       process.py learner NAME LOGS TRACES BUG

Acceptors and the learner print the port that they listen on. A proposer runs one phase for each line on its standard
input: {"do": "prepare", "to": ["a1", "a2"], "ports": {"a1": 4001, ...}} requests promises from these acceptors, and
"propose" requests their votes and forwards them to the learner. It prints one line when the phase is complete.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from broken import acceptor_class, learner_class, proposer_class
from eventlog import EventLog
from proposer import Proposer
from storage import File
from tracelog import Trace
from wire import request, serve


def run_acceptor(log: EventLog, trace: Trace, bug: str) -> None:
    acceptor = acceptor_class(bug)(log.node, trace, File(trace.path.with_suffix(".json")))

    def handle(message: dict) -> dict:
        reply = acceptor.handle(message)
        if reply["type"] == "1b":
            vote = {"ballot": reply["mbal"], "value": reply["mval"]} if reply["mbal"] >= 0 else None
            log.write("Promise", ballot=reply["bal"], reported=vote)
        elif reply["type"] == "2b":
            log.write("Accept", ballot=reply["bal"], value=reply["val"])
        return reply

    serve(log.node, handle, trace)


def run_learner(log: EventLog, trace: Trace, bug: str) -> None:
    learner = learner_class(bug)()

    def handle(vote: dict) -> dict:
        value = learner.receive_vote(vote)
        if value is not None:
            log.write("Decide", value=value)
        return {"decided": value is not None}

    serve(log.node, handle, trace)


def run_proposer(log: EventLog, trace: Trace, bug: str, bal: str, value: str) -> None:
    proposer = proposer_class(bug)(int(bal), value, trace)
    for line in sys.stdin:
        command = json.loads(line)
        phase = prepare if command["do"] == "prepare" else propose
        print(json.dumps({"done": phase(proposer, log, command)}), flush=True)


def prepare(proposer: Proposer, log: EventLog, command: dict) -> str:
    log.write("Request", value=proposer.value)
    promises = request_all(proposer, command, proposer.prepare(command["to"]), "1b")
    for promise in promises:
        proposer.receive_promise(promise)
    return f"promised by {senders(promises)}"


def propose(proposer: Proposer, log: EventLog, command: dict) -> str:
    val = proposer.proposal()
    if val is None:
        return "no quorum, nothing proposed"
    log.write("Propose", ballot=proposer.bal, value=val)
    votes = request_all(proposer, command, proposer.propose(val), "2b")
    decided = [request(command["ports"]["learner"], vote, proposer.trace)["decided"] for vote in votes]
    return f"{val}, voted for by {senders(votes)}{'; decided' if any(decided) else ''}"


def request_all(proposer: Proposer, command: dict, message: dict, expected_type: str) -> list[dict]:
    responses = [request(command["ports"][name], message, proposer.trace) for name in command["to"]]
    return [response for response in responses if response["type"] == expected_type]


def senders(responses: list[dict]) -> str:
    return ", ".join(sorted(response["acc"] for response in responses)) or "no acceptor"


if __name__ == "__main__":
    role, node, logs, traces, *arguments = sys.argv[1:]
    run = {"acceptor": run_acceptor, "proposer": run_proposer, "learner": run_learner}[role]
    run(EventLog(Path(logs), node), Trace(Path(traces), node), *arguments)
