import { describe, expect, it } from 'vitest';
import { searchHistory, type Verdict } from '../src/check.js';
import { type HistoryEvent, operationsOf } from '../src/history.js';
import type { Model } from '../src/model.js';
import { register } from '../src/models/register.js';
import { linearize, type SearchResult } from '../src/search/linearize.js';
import { isLinearizableByBruteForce, seededRandom } from './brute-force.js';
import { historyWithTimeouts, type Workload, workloads } from './timeouts.js';

const seeds = 100;

/** Only the very object that a built-in model's function returns gets shortcuts. */
const plain = (model: Model): Model => ({ ...model });

function search(events: readonly HistoryEvent[], model: Model, maxSteps = Infinity): SearchResult {
  const spans = operationsOf(events).map((operation) => ({
    operation,
    from: operation.called,
    to: operation.returned,
  }));
  return linearize(spans, model, { maxConfigurations: 1e6, maxSteps, isExpired: () => false });
}

/** Gives one result to another operation of the same name, which is often a violation. */
function withFault(events: readonly HistoryEvent[], seed: number): readonly HistoryEvent[] {
  const randomInt = seededRandom(seed);
  const results = events.filter(({ type, value }) => type === 'ok' && value !== null);
  const target = results[randomInt(results.length)];
  const others = results.filter(({ f, value }) => f === target?.f && value !== target.value);
  const source = others[randomInt(others.length)];
  return events.map((event) => (event === target && source ? { ...event, value: source.value } : event));
}

/** Reads a value that nobody wrote, at the end. */
function withPhantom(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const call = { process: 'last', f: 'read' };
  return [...events, { ...call, type: 'invoke' }, { ...call, type: 'ok', value: -1 }];
}

const summaryOf = (verdict: Verdict): object =>
  verdict.type === 'not-linearizable'
    ? { operation: verdict.operation, possible: verdict.possible }
    : { type: verdict.type };

const outcomeOf = (result: SearchResult): unknown =>
  result.type === 'stuck' ? result.operation : result.type;

describe('the shortcuts for unknown outcomes', () => {
  it.each<[string, Workload]>(Object.entries(workloads))(
    'agree with the plain search on %s',
    (_, workload) => {
      let violations = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const values = [2, 4, undefined][seed % 3];
        const twin = historyWithTimeouts(workload, {
          seed,
          operations: 14,
          clients: 3,
          lostPercent: 30,
          values,
        });
        const model = workload.model();
        expect(searchHistory(twin, model).type, `seed ${seed}`).toBe('linearizable');
        const faulty = withFault(twin, seed);
        const verdict = searchHistory(faulty, model);
        expect(summaryOf(verdict), `seed ${seed}`).toEqual(summaryOf(searchHistory(faulty, plain(model))));
        // The check finds most violations of a queue without a search.
        expect(outcomeOf(search(faulty, model)), `seed ${seed}`).toEqual(
          outcomeOf(search(faulty, plain(model))),
        );
        if (verdict.type !== 'not-linearizable') continue;
        violations++;
        expect(isLinearizableByBruteForce(verdict.part, model), `seed ${seed}`).toBe(false);
      }
      expect(violations).toBeGreaterThan(seeds / 10);
    },
  );

  it('name the first impossible operation, even if reusing an operation would get further', () => {
    const workload = workloads['compare-and-set'];
    const counts = { beforePhantom: 0, cutShort: 0 };
    for (let seed = 1; seed <= seeds; seed++) {
      const twin = historyWithTimeouts(workload, {
        seed,
        operations: 150,
        clients: 4,
        lostPercent: 10,
        values: 5,
      });
      const faulty = withPhantom(withFault(twin, seed));
      const expected = search(faulty, plain(register()), 2 ** 18);
      if (expected.type !== 'stuck') continue;
      const result = search(faulty, register());
      expect(outcomeOf(result), `seed ${seed}`).toEqual(expected.operation);
      if (expected.operation.process !== 'last') counts.beforePhantom++;
      if (result.steps < expected.steps / 2) counts.cutShort++;
    }
    expect(Math.min(counts.beforePhantom, counts.cutShort)).toBeGreaterThan(seeds / 10);
  });

  it('do not let one write take effect twice in a search that stalls', () => {
    const options = { seed: 1, operations: 400, clients: 4, lostPercent: 4, values: 5 };
    const done = (f: string, value: unknown): HistoryEvent[] => [
      { process: 'late', type: 'invoke', f, value },
      { process: 'late', type: 'ok', f, value },
    ];
    const events: readonly HistoryEvent[] = [
      ...historyWithTimeouts(workloads['compare-and-set'], options),
      { process: 'lost', type: 'invoke', f: 'write', value: 9 },
      ...done('read', 9),
      ...done('write', 0),
      ...done('read', 9),
    ];
    const result = search(withPhantom(events), register());
    expect(result).toMatchObject({ operation: { returned: events.length - 1 } });
    expect(result.steps).toBeGreaterThan(2 ** 12);
  });

  it('do not apply to a model that is derived from a built-in one, or modified', () => {
    const events: readonly HistoryEvent[] = [
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 1, type: 'invoke', f: 'read' },
      { process: 1, type: 'ok', f: 'read', value: 'torn' },
    ];
    const tearing = { outcomes: () => [1, 'torn'] };
    expect(searchHistory(events, register()).type).toBe('not-linearizable');
    expect(searchHistory(events, { ...register(), ...tearing }).type).toBe('linearizable');
    expect(searchHistory(events, Object.assign(register(), tearing)).type).toBe('linearizable');
  });
});

describe('the number of steps', () => {
  const options = { seed: 11, clients: 5, lostPercent: 2 };

  it.each([
    ['reads and writes', 30_000, undefined, 1.5],
    ['gets and puts', 10_000, undefined, 1.5],
    ['compare-and-set', 10_000, 5, 8],
    ['compare-and-set', 10_000, 20, 12],
  ] as const)('is linear with timeouts: %s, %i operations, %s values', (name, operations, values, factor) => {
    const workload = workloads[name];
    const clean = historyWithTimeouts(workload, { ...options, operations, values, lostPercent: 0 });
    const { steps } = search(clean, workload.model());
    const events = historyWithTimeouts(workload, { ...options, operations, values });
    expect(search(events, workload.model(), factor * steps).type).toBe('linearizable');
  });

  it('is linear for a read of a value that nobody wrote, among compare-and-sets that time out', () => {
    const events = historyWithTimeouts(workloads['compare-and-set'], {
      ...options,
      operations: 2000,
      values: 5,
    });
    expect(search(withPhantom(events), register(), 100 * 2000)).toMatchObject({
      operation: { process: 'last' },
    });
  });
});
