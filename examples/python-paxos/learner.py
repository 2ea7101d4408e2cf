"""A Paxos learner. It decides a value when a majority has voted for it in one ballot."""

from __future__ import annotations

from typing import Optional

from proposer import ACCEPTORS


class Learner:
    def __init__(self) -> None:
        self.votes: list[dict] = []

    def receive_vote(self, vote: dict) -> Optional[str]:
        """Returns the vote's value if it is chosen."""
        self.votes.append(vote)
        return vote["val"] if 2 * self.support(vote) > len(ACCEPTORS) else None

    def support(self, vote: dict) -> int:
        return len({other["acc"] for other in self.votes if other["bal"] == vote["bal"]})
