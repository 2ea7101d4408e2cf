import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

/** Infinitely many states follow "done", and the only loop lies before it. */
const module = `---- MODULE M ----
EXTENDS Naturals
VARIABLES phase, sent
vars == <<phase, sent>>
Init == phase = "idle" /\\ sent = 0
Go(from, to) == phase = from /\\ phase' = to /\\ UNCHANGED sent
Finish == Go("waiting", "done")
Send == phase = "done" /\\ sent' = sent + 1 /\\ UNCHANGED phase
Next == Go("idle", "waiting") \\/ Go("waiting", "idle") \\/ Finish \\/ Send
Weak == Init /\\ [][Next]_vars /\\ WF_vars(Next)
Strong == Weak /\\ SF_vars(Finish)
Finishes == <>(phase = "done")
SendsMany == <>(sent = 1000000)
\\* Keeps the search far below the size at which it checks its graph unasked.
Slow == \\A i \\in 1..3000 : i + sent > 0
====`;

function aborted(): CheckModelOptions {
  const controller = new AbortController();
  return { signal: controller.signal, onProgress: ({ states }) => void (states > 3 && controller.abort()) };
}

describe.each([
  ['a small limit', 'max-states', (): CheckModelOptions => ({ maxStates: 10 })],
  ['a limit', 'max-states', (): CheckModelOptions => ({ maxStates: 1000 })],
  [
    'a limit, without memoization',
    'max-states',
    (): CheckModelOptions => ({ maxStates: 1000, memoize: false }),
  ],
  ['the signal', 'aborted', aborted],
])('a search that is stopped by %s', (_, reason, options) => {
  const check = (cfg: string) =>
    checkModel(writeModel('M', { M: module }, `${cfg} INVARIANT Slow`), options());

  it('reports a fair loop among the states that it found', async () => {
    expect(await check('SPECIFICATION Weak PROPERTY Finishes')).toMatchObject({
      violation: { kind: 'liveness', name: 'Finishes' },
      counterexample: { steps: { length: 2 }, loop: { start: 0, stuttering: false } },
      passed: [],
    });
  });

  it('takes neither an unfair loop nor an unexpanded state for a violation, and passes nothing', async () => {
    expect(await check('SPECIFICATION Strong PROPERTIES Finishes SendsMany')).toMatchObject({
      verdict: 'inconclusive',
      reason,
      passed: [],
    });
  });
});

it('reports a signal that stops the second search under SYMMETRY as the cause', async () => {
  const symmetric = `---- MODULE M ----
EXTENDS TLC
CONSTANT P
VARIABLE done
Spec == done = {} /\\ [][\\E p \\in P : done' = done \\cup {p}]_done
Ends == <>(done = P)
Announce == done = P => PrintT("the last state")
Same == Permutations(P)
====`;
  const cfg = 'SPECIFICATION Spec CONSTANT P = {a, b} SYMMETRY Same INVARIANT Announce PROPERTY Ends';
  const controller = new AbortController();
  const options = { signal: controller.signal, onPrint: () => controller.abort() };
  expect(await checkModel(writeModel('M', { M: symmetric }, cfg), options)).toMatchObject({
    verdict: 'inconclusive',
    reason: 'aborted',
  });
});
