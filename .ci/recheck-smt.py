"""usage: recheck-smt.py DIR [OPEN]

Checks the queries that `synod prove --emit-smt DIR` wrote with cvc5, from the PyPI package `cvc5`. Exits with 1 unless every
query is unsatisfiable. The file OPEN lists goals, as `Module: goal`, for which the answer may also be `unknown`.
"""

import json
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import cvc5

# Unlike a timeout, a resource limit gives the same answer on every machine. One unit takes about 5 microseconds.
ATTEMPTS = [
    {"rlimit-per": "300000"},
    {"rlimit-per": "300000", "enum-inst": "true"},
    {"rlimit-per": "300000", "mbqi": "true"},
]
# The time limit only stops work that cvc5 does not count.
COMMON_OPTIONS = {"strict-parsing": "true", "incremental": "false", "tlimit-per": "120000"}


def run(file: Path, options: dict) -> str:
    solver = cvc5.Solver(cvc5.TermManager())
    for name, value in {**COMMON_OPTIONS, **options}.items():
        solver.setOption(name, value)
    parser = cvc5.InputParser(solver)
    output = ""
    try:
        parser.setFileInput(cvc5.InputLanguage.SMT_LIB_2_6, str(file))
        while not (command := parser.nextCommand()).isNull():
            output += command.invoke(solver, parser.getSymbolManager())
    except RuntimeError as error:
        return f"error: {error}"
    return output.strip() or "no answer"


def answer(file: Path) -> str:
    """`unsat`, `sat`, `unknown`, or the description of an error."""
    for options in ATTEMPTS:
        if (result := run(file, options)) != "unknown":
            break
    return result


def recheck(directory: Path, open_goals: set, report=print) -> bool:
    theorems = json.loads((directory / "index.json").read_text("utf-8"))["theorems"]
    goals = {
        query["file"]: f"{theorem['module']}: {query['goal']}" for theorem in theorems for query in theorem["queries"]
    }
    with ProcessPoolExecutor() as pool:
        answers = dict(zip(goals, pool.map(answer, [directory / file for file in goals])))
    unclosed = {file: result for file, result in answers.items() if result != "unsat"}
    failed = [file for file, result in unclosed.items() if result != "unknown" or goals[file] not in open_goals]
    for file, result in unclosed.items():
        report(f"{'FAILED' if file in failed else 'open'}: {goals[file]} ({file}): {result}")
    for goal in sorted(open_goals - {goals[file] for file in unclosed}):
        report(f"no longer open: {goal}")
    report(f"cvc5 {cvc5.__version__} closed {len(goals) - len(unclosed)} of {len(goals)} queries")
    return len(goals) > 0 and not failed


def accepts(assertion: str, is_listed: bool) -> bool:
    """Whether the check passes on a directory with one planted query."""
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        (directory / "q.smt2").write_text(f"(set-logic UFLIA) (declare-fun f (Int) Int) (assert {assertion}) (check-sat)")
        index = {"theorems": [{"module": "M", "queries": [{"file": "q.smt2", "goal": "planted"}]}]}
        (directory / "index.json").write_text(json.dumps(index))
        return recheck(directory, {"M: planted"} if is_listed else set(), lambda line: None)


def check_planted_queries() -> None:
    # Its only models are infinite, so cvc5 cannot decide it.
    undecided = "(forall ((x Int) (y Int)) (=> (< x y) (< (f x) (f y) (f (f y)))))"
    for assertion, is_listed, expected in [
        ("(< (f 0) (f 0))", False, True),
        ("(< (f 0) (f 1))", True, False),
        ("(and false undeclared)", True, False),
        (undecided, False, False),
    ]:
        if accepts(assertion, is_listed) != expected:
            sys.exit(f"the check {'rejects' if expected else 'accepts'} the planted query {assertion}")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    lines = Path(sys.argv[2]).read_text("utf-8").splitlines() if len(sys.argv) == 3 else []
    check_planted_queries()
    sys.exit(0 if recheck(Path(sys.argv[1]), {line for line in lines if line and not line.startswith("#")}) else 1)
