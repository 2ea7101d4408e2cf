"""Copies the installed PySyncObj and fixes its bugs in the copy, to show that they explain the rejected runs.

Usage: fix.py DIRECTORY
"""

import pathlib
import shutil
import sys

import pysyncobj

# Each fix replaces a piece of one line of syncobj.py; further lines get the same indentation.
FIXES = {
    "truncate only from the first conflicting entry": [
        (
            "if len(prevEntries) > 1:",
            "while newEntries and prevEntries[1:] and prevEntries[1][2] == newEntries[0][2]:",
            "    prevEntries, newEntries, prevLogIdx = prevEntries[1:], newEntries[1:], prevLogIdx + 1",
            "leaderCommitIndex = min(leaderCommitIndex, prevLogIdx + len(newEntries))",
            "if newEntries and prevEntries[1:]:",
        ),
    ],
    "keep the journal if it has the last entry of the snapshot": [
        (
            "if clearJournal or",
            "if self.__getEntries(data[1][1], 1) == [data[1]] or data[1][1] < self.__raftLog[0][1]:",
            "    pass",
            "elif clearJournal or",
        ),
        ("self.__sendNextNodeIdx(node, success=True)", "self.__sendNextNodeIdx(node, nextNodeIdx=self.__raftLastApplied + 1, success=True)"),
    ],
    "ignore the commit index of a message that has not matched the log": [
        ("if leaderCommitIndex > self.__raftCommitIndex:", "if 'prevLogIdx' in message and leaderCommitIndex > self.__raftCommitIndex:"),
    ],
    # After a restart, the library would have to adopt the changes in its journal instead.
    "adopt a change of members only on append": [
        ("#  This is required only after node restarts", "if commandType == _COMMAND_TYPE.MEMBERSHIP:", "    return", "#"),
    ],
}


def main() -> None:
    copy = pathlib.Path(sys.argv[1], "pysyncobj")
    shutil.copytree(pathlib.Path(pysyncobj.__file__).parent, copy, dirs_exist_ok=True)
    source = (copy / "syncobj.py").read_text()
    for edits in FIXES.values():
        for pattern, *lines in edits:
            [line] = [line for line in source.splitlines() if pattern in line]
            indentation = line[: len(line) - len(line.lstrip())]
            source = source.replace(pattern, f"\n{indentation}".join(lines))
    (copy / "syncobj.py").write_text(source)


if __name__ == "__main__":
    main()
