"""Wraps the journal of PySyncObj and writes the lines of ObservedRaft. Copy this file into your project.

Derive your class from ObservedSyncObj instead of SyncObj. The header of the trace needs "FirstIndex": 2,
because every journal starts with a fixed entry.
"""

import hashlib
import json
from typing import Any, Callable, Optional, TextIO
from unittest import mock

from pysyncobj import SyncObj, syncobj
from pysyncobj.journal import Journal, createJournal

MEMBERSHIP = bytes([syncobj._COMMAND_TYPE.MEMBERSHIP])


class ObservedJournal:
    def __init__(self, inner: Journal, server: str, trace: TextIO, voters: Callable[[], list[str]]) -> None:
        self._inner, self._server, self._trace, self._voters = inner, server, trace, voters
        self._logged_voters = voters() if len(inner) == 0 else []
        self._logged_commit = 0
        self._installing = False
        if len(inner) > 0:
            self._line("Restart", inner.getCurrentTerm(), inner.getVotedForNodeId() or "None", inner[-1][1])

    def setCurrentTerm(self, term: int, vote: Optional[str]) -> None:
        self._configure()
        self._inner.setCurrentTerm(term, vote)
        self._line("Vote", vote or "None", term)

    def add(self, command: bytes, index: int, term: int) -> None:
        self._inner.add(command, index, term)
        if self._installing or command.startswith(MEMBERSHIP):
            # A new server starts with its members already set, so log them even if the entry changes nothing.
            self._logged_voters = []
        if not self._installing:
            self._line("Store", index, term, hashlib.sha256(command).hexdigest()[:16])
        elif len(self._inner) == 2:
            # To load a snapshot, PySyncObj clears the journal and adds the snapshot's last two entries.
            # Snapshot alone would claim that later entries were kept.
            self._installing = False
            self._line("Snapshot", index, term)
            self._line("Truncate", index)

    def clear(self) -> None:
        self._inner.clear()
        self._installing = True

    def deleteEntriesFrom(self, position: int) -> None:
        self._inner.deleteEntriesFrom(position)
        self._line("Truncate", self._inner[-1][1])

    def setRaftCommitIndex(self, index: int) -> None:
        self._configure()
        self._inner.setRaftCommitIndex(index)
        if index != self._logged_commit:
            self._logged_commit = index
            self._line("Commit", index)

    def _configure(self) -> None:
        """There is no callback for membership changes, so look for one before each step that counts a quorum."""
        voters = self._voters()
        if voters != self._logged_voters:
            self._logged_voters = voters
            changes = [index for command, index, _ in self._inner[:] if command.startswith(MEMBERSHIP)]
            self._line("Configure", max(changes, default=self._inner[0][1]), voters, [])

    def _line(self, action: str, *params: Any) -> None:
        self._trace.write(json.dumps({"action": action, "params": [self._server, *params]}) + "\n")
        self._trace.flush()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._inner, name)

    def __getitem__(self, position: Any) -> Any:
        return self._inner[position]

    def __len__(self) -> int:
        return len(self._inner)


class ObservedSyncObj(SyncObj):
    """A voting member that writes to `trace`. Construct one at a time: the constructor patches a global."""

    def __init__(self, *args: Any, trace: TextIO, **kwargs: Any) -> None:
        def voters() -> list[str]:
            return sorted(node.id for node in self.otherNodes | {self.selfNode})

        def create(path: Optional[str]) -> ObservedJournal:
            self.__journal = ObservedJournal(createJournal(path), self.selfNode.id, trace, voters)
            return self.__journal

        # SyncObj has no option for a custom journal.
        with mock.patch.object(syncobj, "createJournal", create):
            super().__init__(*args, **kwargs)

    def observeState(self, index: int, state: Any) -> None:
        """Logs the state after the entries up to `index`. In a replicated method, that is `raftLastApplied + 1`."""
        self.__journal._line("Digest", index, hashlib.sha256(json.dumps(state, sort_keys=True).encode()).hexdigest()[:16])
