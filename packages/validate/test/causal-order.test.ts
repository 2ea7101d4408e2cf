import { describe, expect, it } from 'vitest';
import { type RoomOptions, validateRoom } from './room.js';

const header = (order: string) => ({ trace: 1, spec: 'Room', order });

/** A ticket is checked only after it was issued. */
const module = String.raw`---- MODULE Room ----
EXTENDS Naturals
VARIABLES issued, used
Init == issued = 0 /\ used = 0
Issue == issued' = issued + 1 /\ UNCHANGED used
Use == used < issued /\ used' = used + 1 /\ UNCHANGED issued
Sneak == used' = used + 1 /\ UNCHANGED issued
Next == Issue \/ Use \/ Sneak
Paid == used <= issued
====`;

/** If `isEarly`, b uses its last ticket without having heard of it. The lines are still in an order that conforms. */
function tickets(count: number, isEarly: boolean, action = 'Use') {
  return Array.from({ length: count }, (_, seq) => [
    { process: 'a', seq, clock: { a: seq + 1, b: seq }, action: 'Issue' },
    { process: 'b', seq, clock: { a: seq + Number(!isEarly || seq < count - 1), b: seq + 1 }, action },
  ]).flat();
}

async function check(files: Parameters<typeof validateRoom>[0], options: RoomOptions = {}) {
  const { executions } = await validateRoom(files, { module, sections: 'INVARIANT Paid', ...options });
  return executions[0] as (typeof executions)[number];
}

describe.each([2, 5100])('a causal run with %i tickets', (count) => {
  it('conforms if each was heard of', async () => {
    const report = await check({ run: [header('causal'), ...tickets(count, false)] });
    expect(report).toMatchObject({ verdict: 'conforms', order: 'causal', matched: 2 * count, unchecked: [] });
  });

  it('names the step, its past and what it had not heard', async () => {
    const { divergence } = await check({ run: [header('causal'), ...tickets(count, true)] });
    expect(divergence).toMatchObject({
      first: { line: 2 * count + 1, index: 2 * count - 1 },
      causal: {
        observer: 'b',
        past: { a: count - 1, b: count - 1 },
        unheard: [{ line: 2 * count, index: 2 * count - 2 }],
      },
      prefixes: [{ cut: [count - 1, count - 1], next: [{ conjuncts: [{ text: 'used < issued' }] }] }],
      lanes: [{ process: 'a' }, { process: 'b' }],
    });
  });

  it.each([
    ['diverges', {}],
    ['diverges', { timeoutMs: 1e6 }],
  ])('%s with an invariant that only one pass violates: %o', async (verdict, options) => {
    const report = await check({ run: [header('causal'), ...tickets(count, true, 'Sneak')] }, options);
    const explanation = { event: { index: 2 * count - 1 }, causal: { observer: 'b' } };
    expect(report).toMatchObject({
      verdict,
      invariants: [{ status: 'violated', line: 2 * count + 1, explanation }],
    });
  });

  it('counts as "clock" if one file says so', async () => {
    const log = (name: string, order: string) => [
      header(order),
      ...tickets(count, true).filter(({ process }) => process === name),
    ];
    const together = (order: string) =>
      check({ a: log('a', 'causal'), b: log('b', order) }, { together: true, allow: ['order-dependent'] });
    expect(await together('causal')).toMatchObject({
      verdict: 'diverges',
      divergence: { first: { index: 2 * count - 1 } },
    });
    expect(await together('clock')).toMatchObject({
      verdict: 'conforms',
      order: 'clock',
      warnings: [expect.stringContaining('counts as "clock"')],
    });
  });
});

describe('a causal run', () => {
  const run = (...events: readonly object[]) => check({ run: [header('causal'), ...events] });
  const first = (process: string, action: string, clock: object) => ({
    process,
    seq: 0,
    action,
    clock: { [process]: 1, ...clock },
  });

  it.each([false, true])(
    'has a verdict that the order of its lines does not change (early: %s)',
    async (isEarly) => {
      expect((await run(...tickets(3, isEarly).toReversed())).verdict).toBe(
        isEarly ? 'diverges' : 'conforms',
      );
    },
  );

  it('hears of events through clocks that do not repeat them', async () => {
    const relay = { process: 'b', seq: 0, clock: { c: 1, b: 1 }, step: false, state: { issued: 1 } };
    expect((await run(first('c', 'Issue', {}), relay, first('a', 'Use', { b: 1 }))).verdict).toBe('conforms');
  });

  it('names several events if no single one allows the step', async () => {
    const count = { process: 'c', seq: 0, clock: { c: 1 }, step: false, state: { issued: 2 } };
    const { divergence } = await run(first('a', 'Issue', {}), first('b', 'Issue', {}), count);
    expect(divergence?.causal?.unheard).toMatchObject([{ line: 2 }, { line: 3 }]);
  });

  it('names no event that depends on the step', async () => {
    const { divergence } = await run(first('b', 'Use', {}), first('a', 'Issue', { b: 1 }));
    expect(divergence?.causal).toEqual({ observer: 'b', past: { a: 0, b: 0 } });
  });

  it.each([
    [
      'too many processes',
      Array.from({ length: 1001 }, (_, i) => first(`p${i}`, 'Issue', {})),
      'at most 1000',
    ],
    ['a missing log', [first('b', 'Use', { a: 1 })], 'no events of that process'],
    ['a cycle', [first('a', 'Issue', { b: 1 }), first('b', 'Issue', { a: 1 })], 'each precede the other'],
    [
      'clocks that start at 0',
      [first('a', 'Issue', { a: 0 }), first('b', 'Issue', { b: 0 })],
      'each precede the other',
    ],
    [
      'a gap',
      [{ ...first('a', 'Issue', {}), meta: { midRun: true } }, first('b', 'Use', {})],
      'were not traced',
    ],
    ['an unknown action', [first('a', 'Isue', {}), first('b', 'Use', {})], 'no action Isue'],
  ])('is inconclusive with %s', async (_, events, reason) => {
    expect(await run(...events)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringContaining(reason),
    });
  });

  it('ends --follow at a failure', async () => {
    const report = await check({ run: [header('causal'), ...tickets(2, true)] }, { follow: true });
    expect(report.divergence?.first.line).toBe(5);
  });
});

describe('a run with "clock"', () => {
  it.each(['Use', 'Sneak'])('doubts an early %s', async (action) => {
    const run = [header('clock'), ...tickets(2, true, action)];
    const unchecked = [{ waiver: 'order-dependent', name: expect.stringContaining('run.ndjson:5') }];
    expect(await check({ run }, { allow: ['order-dependent'] })).toMatchObject({
      verdict: 'conforms',
      unchecked,
    });
    expect((await check({ run })).verdict).toBe('could not tell');
    expect((await check({ run: [header('clock'), ...tickets(2, false, action)] })).unchecked).toEqual([]);
  });

  it('lists an early step near the start of a long run', async () => {
    const run = [header('clock'), ...tickets(500, true), ...tickets(5100, false).slice(1000)];
    expect((await check({ run })).unchecked).toMatchObject([
      { name: expect.stringContaining('run.ndjson:1001') },
    ]);
  });

  it.each([
    [true, 'could not tell', [expect.stringContaining('violates Paid, but another fits')]],
    [false, 'conforms', []],
  ])(
    'lists a violation that the search avoids, later than the passes reach (early: %s)',
    async (isEarly, verdict, reasons) => {
      const events = tickets(7000, isEarly, 'Sneak');
      const run = [header('clock'), ...events.slice(0, -2), ...events.slice(-2).toReversed()];
      const report = await check({ run });
      expect([report.verdict, report.unchecked?.map(({ reason }) => reason)]).toEqual([verdict, reasons]);
    },
  );
});

it.each([undefined, '$.id'])('reads the order from a mapping (partitionBy: %s)', async (partitionBy) => {
  const mapped = (order: string, isEarly: boolean) => {
    const every = { process: '$.process', seq: '$.seq', clock: '$.clock' };
    const lines = ['Issue', 'Use'].map((action) => ({ when: { '$.action': action }, action }));
    return check(
      { log: tickets(2, isEarly).map((event) => ({ ...event, id: 1 })) },
      { mapping: { order, partitionBy, every, lines } },
    );
  };
  expect(await mapped('causal', false)).toMatchObject({ verdict: 'conforms', unchecked: [] });
  expect((await mapped('causal', true)).divergence).toMatchObject({
    first: { line: 4 },
    causal: { unheard: [{ line: 3 }] },
  });
  expect((await mapped('clock', true)).unchecked).toMatchObject([{ waiver: 'order-dependent' }]);
});

describe('two critical sections', () => {
  const options = {
    module: String.raw`---- MODULE Room ----
VARIABLE inside
Init == inside = {}
Enter(p) == inside' = inside \cup {p}
Leave(p) == inside' = inside \ {p}
Next == \E p \in {"a", "b"} : Enter(p) \/ Leave(p)
Mutex == inside # {"a", "b"}
====`,
    sections: 'INVARIANT Mutex',
  };
  const section = (process: string, heard = {}) =>
    ['Enter', 'Leave'].map((action, seq) => ({
      process,
      seq,
      clock: { ...heard, [process]: seq + 1 },
      action,
      params: [process],
    }));

  it.each([false, true])(
    'must not overlap, although no process sees that (together: %s)',
    async (together) => {
      const run = (order: string, heard = {}) => {
        const lines = [...section('a'), ...section('b', heard)].toSorted((x, y) => x.seq - y.seq);
        const files = { a: [header(order), ...section('a')], b: [header(order), ...section('b', heard)] };
        return check(together ? files : { run: [header(order), ...lines] }, { ...options, together });
      };
      expect(await run('causal')).toMatchObject({
        verdict: 'diverges',
        invariants: [{ explanation: { causal: { observer: null } } }],
      });
      expect((await run('clock')).unchecked).toContainEqual(
        expect.objectContaining({ waiver: 'order-dependent' }),
      );
      expect(await run('causal', { a: 2 })).toMatchObject({ verdict: 'conforms', unchecked: [] });
      expect(await run('clock', { a: 2 })).toMatchObject({ verdict: 'conforms', unchecked: [] });
    },
  );
});
