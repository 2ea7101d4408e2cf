"""Acceptors and proposers with one seeded bug each. Each bug needs a specific message order or crash to trigger."""

from __future__ import annotations

from acceptor import Acceptor
from proposer import Proposer


class VotesBelowPromise(Acceptor):
    """Votes in any ballot, even one lower than the ballot it has promised."""

    def may_vote(self, bal: int) -> bool:
        return True


class ForgetsPromise(Acceptor):
    """Does not recover its state, so it restarts as a fresh acceptor with the same name."""

    def start(self) -> None:
        pass


class HidesVote(Acceptor):
    """Omits its last vote from its promises."""

    def last_vote(self) -> tuple[int, str]:
        return -1, "None"


class IgnoresVotes(Proposer):
    """Proposes its own value, ignoring the votes that the promises report."""

    def choose(self) -> str:
        return self.value


class TakesAnyMajority(Proposer):
    """Treats a majority of the acceptors that it contacted as a quorum."""

    def has_quorum(self) -> bool:
        return 2 * len(self.promises) > len(self.contacted)


ACCEPTORS = {
    "votes-below-promise": VotesBelowPromise,
    "forgets-promise": ForgetsPromise,
    "hides-vote": HidesVote,
}
PROPOSERS = {"ignores-votes": IgnoresVotes, "takes-any-majority": TakesAnyMajority}


def acceptor_class(bug: str) -> type[Acceptor]:
    return ACCEPTORS.get(bug, Acceptor)


def proposer_class(bug: str) -> type[Proposer]:
    return PROPOSERS.get(bug, Proposer)
