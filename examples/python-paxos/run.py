"""Runs three acceptors and two proposers as separate processes, and writes their traces to a directory.

A scenario specifies which messages are delivered and when, and drops all others, so it reproduces a bug every time.
"""

from __future__ import annotations

import argparse
import json
import random
import subprocess
import sys
from pathlib import Path
from typing import Union

from broken import ACCEPTORS, PROPOSERS

PROCESS = Path(__file__).resolve().parent / "process.py"
NAMES = ["a1", "a2", "a3"]
VALUES = {0: "v1", 1: "v2"}

Step = Union[tuple[str, int, str], tuple[str, str]]
"""("prepare", 0, "a1 a2"): ballot 0 runs phase 1 with a1 and a2. ("restart", "a1"): a1 is killed and restarted."""

SCENARIOS: dict[str, list[Step]] = {
    # One ballot, without contention.
    "calm": [("prepare", 0, "a1 a2 a3"), ("propose", 0, "a1 a2 a3")],
    # Ballot 1 starts before ballot 0 has proposed a value.
    "overtaken": [("prepare", 0, "a1 a2"), ("prepare", 1, "a1 a2"), ("propose", 0, "a1 a2")],
    # Ballot 1 starts after ballot 0 has chosen a value.
    "takeover": [
        ("prepare", 0, "a1 a2"),
        ("propose", 0, "a1 a2"),
        ("prepare", 1, "a1 a2"),
        ("propose", 1, "a1 a2 a3"),
    ],
    # An acceptor restarts after it promises ballot 1, and before it receives the delayed 1a message for ballot 0.
    "restart": [
        ("prepare", 1, "a1 a2"),
        ("restart", "a1"),
        ("prepare", 0, "a1 a2"),
        ("propose", 1, "a1 a2"),
    ],
    # Only one acceptor is reachable.
    "alone": [("prepare", 0, "a1"), ("propose", 0, "a1")],
}


class Child:
    """A child process that reads and writes lines of JSON."""

    def __init__(self, *arguments: str) -> None:
        command = [sys.executable, str(PROCESS), *arguments]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def send(self, message: dict) -> None:
        self.process.stdin.write(json.dumps(message) + "\n")
        self.process.stdin.flush()

    def receive(self) -> dict:
        line = self.process.stdout.readline()
        if line == "":
            raise SystemExit(f"run.py: {' '.join(self.process.args)} exited unexpectedly")
        return json.loads(line)

    def kill(self) -> None:
        self.process.kill()
        self.process.communicate()


class Cluster:
    def __init__(self, directory: Path, bug: str) -> None:
        self.directory, self.bug = str(directory), bug
        self.ports: dict[str, int] = {}
        self.acceptors: dict[str, Child] = {}
        self.proposers: dict[int, Child] = {}

    def start(self) -> None:
        for name in NAMES:
            self.start_acceptor(name)
        for bal, value in VALUES.items():
            self.proposers[bal] = Child("proposer", str(bal), value, self.directory, self.bug)

    def start_acceptor(self, name: str) -> None:
        self.acceptors[name] = Child("acceptor", name, self.directory, self.bug)
        self.ports[name] = self.acceptors[name].receive()["port"]

    def begin(self, phase: str, bal: int, acceptors: list[str]) -> None:
        self.proposers[bal].send({"do": phase, "acceptors": {name: self.ports[name] for name in acceptors}})

    def end(self, phase: str, bal: int) -> None:
        print(f"ballot {bal}, {phase}: {self.proposers[bal].receive()['done']}")

    def restart(self, name: str) -> None:
        self.acceptors[name].kill()
        self.start_acceptor(name)
        print(f"{name} is killed and restarted")

    def stop(self) -> None:
        for child in [*self.acceptors.values(), *self.proposers.values()]:
            child.kill()


def run_scenario(cluster: Cluster, steps: list[Step]) -> None:
    """Runs a scenario's steps sequentially."""
    for step in steps:
        if step[0] == "restart":
            cluster.restart(step[1])
            continue
        phase, bal, acceptors = step
        cluster.begin(phase, bal, acceptors.split())
        cluster.end(phase, bal)


def run_race(cluster: Cluster, seed: int) -> None:
    """Runs both ballots concurrently, with messages in any order. The seed determines which messages are lost."""
    rng = random.Random(seed)
    for phase in ["prepare", "propose"]:
        for bal in VALUES:
            cluster.begin(phase, bal, rng.sample(NAMES, rng.choice([2, 3])))
        for bal in VALUES:
            cluster.end(phase, bal)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario", choices=[*SCENARIOS, "race"])
    parser.add_argument("--broken", choices=[*ACCEPTORS, *PROPOSERS], default="", metavar="BUG")
    parser.add_argument("--seed", type=int, default=1, help="random seed for the race scenario")
    parser.add_argument("--out", type=Path, default=Path("traces"), metavar="DIR")
    args = parser.parse_args()
    args.out.mkdir(parents=True, exist_ok=True)
    for name in [*NAMES, *(f"p{bal}" for bal in VALUES)]:
        for suffix in [".ndjson", ".json"]:
            (args.out / f"{name}{suffix}").unlink(missing_ok=True)
    cluster = Cluster(args.out, args.broken)
    try:
        cluster.start()
        if args.scenario == "race":
            run_race(cluster, args.seed)
        else:
            run_scenario(cluster, SCENARIOS[args.scenario])
    finally:
        cluster.stop()


if __name__ == "__main__":
    main()
