import { expect, it } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { orderEvents } from '../../src/order.js';
import { joinTraces } from '../../src/read/join.js';
import { readTrace } from '../../src/read/parser.js';
import { type Draft, linesOfDraft, split } from './draft.js';
import { jobs } from './jobs.js';
import { type TraceLines, textOf } from './lines.js';
import { mutateTrace } from './mutate.js';
import { predecessors } from './predecessors.js';
import { randomTrace } from './random-trace.js';

const spec = jobs();

/** The transitive closure of each event's predecessors. */
function transitiveClosure(before: readonly ReadonlySet<number>[]): readonly string[] {
  return before.map((_, event) => {
    const all = new Set(before[event]);
    for (const earlier of all) for (const left of before[earlier] ?? []) all.add(left);
    return [...all].toSorted((left, right) => left - right).join(' ');
  });
}

/** The predecessors of each event, as the validation engines compute them. */
async function enginePredecessors(files: readonly TraceLines[]): Promise<readonly ReadonlySet<number>[]> {
  const parts = files.map((file, part) =>
    readTrace({ chunks: [Buffer.from(textOf(file))], file: `part ${part}`, part: true }),
  );
  const trace = joinTraces(await Promise.all(parts));
  const { logs, needs } = orderEvents(trace);
  const before = trace.events.map(() => new Set<number>());
  logs.forEach((log, process) => {
    log.forEach((event, index) => {
      const cut = needs(process, index);
      const earlier = logs.flatMap((other, otherProcess) => other.slice(0, cut[otherProcess]));
      before[trace.events.indexOf(event)] = new Set(earlier.map((left) => trace.events.indexOf(left)));
    });
  });
  return before;
}

it.each<Draft['order']>(['clock', 'interval'])(
  'the %s order agrees with its pairwise definition',
  async (order) => {
    const count = runs(60);
    let pairs = 0;
    for (let run = 0; run < count; run++) {
      const rng = random(6, run);
      const lines = linesOfDraft(mutateTrace(randomTrace(spec, rng, { order }), spec, rng));
      for (const files of [[lines], split(lines)]) {
        const expected = transitiveClosure(
          predecessors(
            files,
            files.flatMap(({ events }) => events),
          ).map((earlier) => new Set(earlier)),
        );
        pairs += expected.join(' ').split(' ').length;
        expect(transitiveClosure(await enginePredecessors(files)), `run ${run}:\n${textOf(lines)}`).toEqual(
          expected,
        );
      }
    }
    expect(pairs).toBeGreaterThan(count * 20);
  },
);
