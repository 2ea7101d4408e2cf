import { afterEach, describe, expect, it, vi } from 'vitest';
import { searchWithCausalPasses } from '../src/causal/audit.js';
import { failedPass } from '../src/causal/failed-pass.js';
import { ProcessLogs } from '../src/causal/process-logs.js';
import { reportRun } from '../src/run/report-run.js';
import { modelOfText, traceOfLines } from './text-model.js';

const module = String.raw`---- MODULE Tickets ----
EXTENDS Naturals
VARIABLES issued, used
Init == issued = 0 /\ used = 0
Issue == issued' = issued + 1 /\ UNCHANGED used
Use == used < issued /\ used' = used + 1 /\ UNCHANGED issued
Next == Issue \/ Use
====`;

/** b uses its last ticket without having heard of it. */
function tickets(count: number) {
  const events = Array.from({ length: count }, (_, seq) => [
    { process: 'a', seq, clock: { a: seq + 1, b: seq }, action: 'Issue' },
    { process: 'b', seq, clock: { a: Math.min(seq + 1, count - 1), b: seq + 1 }, action: 'Use' },
  ]);
  return traceOfLines({ trace: 1, spec: 'Tickets', order: 'clock' }, events.flat());
}

afterEach(() => vi.restoreAllMocks());

describe.each([0, 5000])('if each reading of the clock adds %i ms', (tickMs) => {
  it.each([
    { count: 20, stalledPairs: 0, waivers: ['order-dependent'] },
    { count: 7000, stalledPairs: 19_000, waivers: [] },
    { count: 7000, stalledPairs: 20_000, waivers: ['order-dependent'] },
  ])(
    'ticket $count after $stalledPairs stalled pairs gives $waivers',
    async ({ count, stalledPairs, waivers }) => {
      const model = await modelOfText(module, 'INIT Init NEXT Next');
      const log = tickets(count);
      const files = ['run'];
      const onSuspicion = vi.fn<() => void>();
      let now = 0;
      vi.spyOn(performance, 'now').mockImplementation(() => (now += tickMs));
      const { report } = searchWithCausalPasses(
        { log, model, files, options: {}, onSuspicion },
        () => new ProcessLogs(files).add(log.events),
        ({ onPair }) => {
          for (let pair = 0; pair < stalledPairs; pair++) {
            now += 100 * tickMs;
            onPair?.(model.space, false);
          }
          return reportRun(log, model, files, {});
        },
      );
      expect(report.verdict).toBe('conforms');
      expect(report.unchecked?.map(({ waiver }) => waiver)).toEqual(waivers);
      expect(onSuspicion).toHaveBeenCalledTimes(Number(tickMs > 0 && stalledPairs > 0));
    },
  );
});

it.each([
  ['nothing costly', 'issued >= 0', true],
  ['a recursive operator', 'Tree(issued, 13) > 0', false],
  [
    'a local one',
    'LET RECURSIVE T(_) T(n) == IF n = 0 THEN issued ELSE T(n - 1) + T(n - 1) IN T(13) >= 0',
    false,
  ],
  [
    'a recursive function',
    String.raw`LET f[n \in Nat] == IF n > 8000 THEN issued ELSE f[2 * n] + f[2 * n + 1] IN f[1] >= 0`,
    false,
  ],
  [
    'loops over small sets',
    String.raw`\A a \in 1..60 : \A b \in 1..60 : \A c \in 1..60 : a + b + c > 0 - issued`,
    false,
  ],
  [
    'loops that stop at their first witness',
    String.raw`\A a, b \in 1..40 : \E c \in 1..60 : a + b + c > 0 - issued`,
    true,
  ],
  ['one loop over several', String.raw`\A a, b, c \in 1..60 : a + b + c > 0 - issued`, false],
])('charges the passes for an invariant with %s', async (_, invariant, isFound) => {
  const definitions = `RECURSIVE Tree(_, _)
Tree(k, n) == IF n = 0 THEN 1 ELSE Tree(2 * k, n - 1) + Tree(2 * k + 1, n - 1)
Costly == ${invariant}
====`;
  const model = await modelOfText(
    module.replace('====', definitions),
    'INIT Init NEXT Next INVARIANT Costly',
  );
  const log = tickets(60);
  const request = { log, model, files: ['run'], options: {} };
  const passes = failedPass(request, new ProcessLogs(['run']).add(log.events), model.space, { work: 2000 });
  let step = passes.next();
  while (step.done !== true) step = passes.next();
  expect(step.value !== undefined).toBe(isFound);
});
