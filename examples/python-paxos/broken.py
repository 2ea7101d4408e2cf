"""Acceptors, proposers and learners with one seeded bug each. Most need a specific message order or crash."""

from __future__ import annotations

from acceptor import Acceptor
from learner import Learner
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


class AdoptsPlaceholder(Proposer):
    """Takes the "None" of an acceptor that has never voted for a value."""

    def choose(self) -> str:
        return max((promise["mbal"], promise["mval"]) for promise in self.promises.values())[1]


class CountsDuplicates(Learner):
    """Counts messages instead of acceptors."""

    def support(self, vote: dict) -> int:
        return sum(other["bal"] == vote["bal"] for other in self.votes)


class MixesBallots(Learner):
    """Adds up the votes for a value in different ballots."""

    def support(self, vote: dict) -> int:
        return len({other["acc"] for other in self.votes if other["val"] == vote["val"]})


ACCEPTORS = {
    "votes-below-promise": VotesBelowPromise,
    "forgets-promise": ForgetsPromise,
    "hides-vote": HidesVote,
}
PROPOSERS = {
    "ignores-votes": IgnoresVotes,
    "takes-any-majority": TakesAnyMajority,
    "adopts-placeholder": AdoptsPlaceholder,
}
LEARNERS = {"counts-duplicates": CountsDuplicates, "mixes-ballots": MixesBallots}


def acceptor_class(bug: str) -> type[Acceptor]:
    return ACCEPTORS.get(bug, Acceptor)


def proposer_class(bug: str) -> type[Proposer]:
    return PROPOSERS.get(bug, Proposer)


def learner_class(bug: str) -> type[Learner]:
    return LEARNERS.get(bug, Learner)
