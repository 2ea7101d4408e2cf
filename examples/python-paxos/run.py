"""Runs three acceptors, a learner and one proposer per ballot as separate processes, which record what they do.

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

from broken import ACCEPTORS, LEARNERS, PROPOSERS

PROCESS = Path(__file__).resolve().parent / "process.py"
NAMES = ["a1", "a2", "a3"]
SERVERS = [*NAMES, "learner"]
BALLOTS = range(5)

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
    # The proposal reaches only one acceptor, but twice.
    "duplicate": [("prepare", 0, "a1 a2"), ("propose", 0, "a1 a1")],
    # Two ballots get one vote each, for the same value.
    "split": [("prepare", 0, "a1 a2"), ("propose", 0, "a1"), ("prepare", 1, "a1 a2"), ("propose", 1, "a2")],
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
    def __init__(self, logs: Path, traces: Path, bug: str) -> None:
        self.arguments = [str(logs), str(traces), bug]
        self.ports: dict[str, int] = {}
        self.servers: dict[str, Child] = {}
        self.proposers: dict[int, Child] = {}

    def start(self, name: str) -> None:
        self.servers[name] = Child("acceptor" if name in NAMES else "learner", name, *self.arguments)
        self.ports[name] = self.servers[name].receive()["port"]

    def begin(self, phase: str, bal: int, acceptors: list[str]) -> None:
        if bal not in self.proposers:
            self.proposers[bal] = Child("proposer", f"p{bal}", *self.arguments, str(bal), f"v{bal + 1}")
        self.proposers[bal].send({"do": phase, "to": acceptors, "ports": self.ports})

    def end(self, phase: str, bal: int) -> None:
        print(f"ballot {bal}, {phase}: {self.proposers[bal].receive()['done']}")

    def restart(self, name: str) -> None:
        self.servers[name].kill()
        self.start(name)
        print(f"{name} is killed and restarted")

    def stop(self) -> None:
        for child in [*self.servers.values(), *self.proposers.values()]:
            child.kill()


def random_faults(seed: int) -> list[Step]:
    """A scenario of overlapping ballots, in which messages are lost or duplicated, and servers restart."""
    rng = random.Random(seed)
    steps: list[Step] = []
    started: set[int] = set()
    for bal in sorted([*BALLOTS, *BALLOTS], key=lambda bal: bal + 2.5 * rng.random()):
        receivers = [name for name in NAMES for _ in range(rng.choice([0, 1, 1, 2]))]
        steps.append(("propose" if bal in started else "prepare", bal, " ".join(receivers)))
        started.add(bal)
        if rng.random() < 0.3:
            steps.append(("restart", rng.choice(SERVERS)))
    return steps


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
    """Runs two ballots concurrently, with messages in any order. The seed determines which messages are lost."""
    rng = random.Random(seed)
    for phase in ["prepare", "propose"]:
        for bal in [0, 1]:
            cluster.begin(phase, bal, rng.sample(NAMES, rng.choice([2, 3])))
        for bal in [0, 1]:
            cluster.end(phase, bal)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario", choices=[*SCENARIOS, "faults", "race"])
    parser.add_argument("--broken", choices=[*ACCEPTORS, *PROPOSERS, *LEARNERS], default="", metavar="BUG")
    parser.add_argument("--seed", type=int, default=1, help="random seed for faults and race")
    parser.add_argument("--logs", type=Path, default=Path("logs"), metavar="DIR", help="for the Paxos kit's logs")
    parser.add_argument("--out", type=Path, default=Path("traces"), metavar="DIR", help="for traces and storage")
    args = parser.parse_args()
    if args.logs.resolve() == args.out.resolve():
        parser.error("--logs and --out must be different directories")
    for directory in [args.logs, args.out]:
        directory.mkdir(parents=True, exist_ok=True)
        for name in [*SERVERS, *(f"p{bal}" for bal in BALLOTS)]:
            for suffix in [".ndjson", ".json"]:
                (directory / f"{name}{suffix}").unlink(missing_ok=True)
    cluster = Cluster(args.logs, args.out, args.broken)
    try:
        for name in SERVERS:
            cluster.start(name)
        if args.scenario == "race":
            run_race(cluster, args.seed)
        else:
            run_scenario(cluster, SCENARIOS.get(args.scenario) or random_faults(args.seed))
    finally:
        cluster.stop()


if __name__ == "__main__":
    main()
