import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkTrace, reportTrace } from '../src/run/check-trace.js';
import { modelOfText, partitionedTrace, traceOfLines } from './text-model.js';

const stock = String.raw`---- MODULE Stock ----
EXTENDS Integers
VARIABLE n
Init == n \in {0, 1}
Add(k) == n + k \in -3..3 /\ n' = n + k
Reset == n' = 0
Next == Reset \/ \E k \in {-1, 1, 2} : Add(k)
Spec == Init /\ [][Next]_n
StartsEmpty == n = 0
NeverNegative == [](n >= 0)
NeverShrinks == [][n' > n]_n
SmallSteps == \A limit \in {1, 2} : [][n' - n <= limit]_n
Live == <>(n = 3)
SafeAndLive == NeverNegative /\ Live
StaysFull == [](n = 2 => [](n = 2))
Latched == \A k \in {1, 2} : [](n = k => [](n >= k - 1))
OneSided == [](n >= 0) \/ ~<>(n > 0)
Settles == [](n = 2 => [][n' > n]_n)
Mixed == [](n < 3 /\ <>(n = 0))
Either == [](n = 0) \/ <>(n = 3)
Endless == \A k \in Nat : [](n = k => [](n >= k))
BrokenLater == [](n = 1 => [](6 \div n > 0))
Broken == [][6 \div n' > 0]_n
  ---- MODULE Counter ----
  VARIABLE c
  Counts == c = 0 /\ [][c' = c + 1]_c
  ====
NonNegative == n >= 0
NotTwo == n # 2
Defined == 6 \div (n + 1) >= 0
NeverTwo == Spec /\ ~<>(n = 2)
Fair == Spec /\ WF_n(Reset) /\ \A k \in {1, 2} : SF_n(Add(k)) /\ []<>(n = 0)
Skips == [][(\E k \in n..n + 200 : k > 0 /\ n' = 9) \/ n' > n]_n
Refines == LET C == INSTANCE Counter WITH c <- n IN C!Counts
====`;

const add = (k?: number) => ({ action: 'Add', ...(k === undefined ? {} : { params: [k] }) });
const open = (cfg: string) => modelOfText(stock, `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${cfg}`);
const traceOf = (events: readonly object[], header: object = {}) =>
  traceOfLines({ trace: 1, spec: 'Stock', init: { n: 0 }, ...header }, events);

describe('a property', () => {
  it.each([
    [
      'StartsEmpty',
      [add(1)],
      { init: { n: 1 } },
      'run:1: property StartsEmpty is violated in the initial state',
    ],
    ['NeverNegative', [add(1), add(-1), add(-1)], {}, 'run:4: property NeverNegative is violated'],
    ['NeverShrinks', [add(1), { action: 'Reset' }], {}, 'run:3: property NeverShrinks is violated'],
    ['SmallSteps', [add(1), add(2)], {}, 'run:3: property SmallSteps is violated'],
    ['SafeAndLive', [add(-1)], {}, 'run:2: property SafeAndLive is violated'],
    ['StaysFull', [add(2), add(1)], {}, 'run:3: property StaysFull is violated'],
    ['Mixed', [add(2), add(1)], {}, 'run:3: property Mixed is violated'],
    ['Refines', [add(1), add(2)], {}, 'run:3: property Refines is violated'],
    [
      'NeverShrinks',
      [add(2), { ...add(1), state: { n: 1 } }],
      { hidden: ['Reset'] },
      'run:3: property NeverShrinks',
    ],
  ])('%s fails the trace %j', async (name, events, header, reason) => {
    const model = await open(`PROPERTY ${name}`);
    const trace = traceOf(events, header);
    const expected = { verdict: 'diverges', reason: expect.stringContaining(reason) };
    expect(reportTrace(trace, model, ['run'])).toMatchObject(expected);
    const { report } = checkTrace(trace, model, ['run']);
    expect(report).toMatchObject(expected);
    expect(report.invariants?.[0]?.explanation).not.toHaveProperty('unexplained');
    expect(reportTrace(trace, model, ['run'], { invariants: false })).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ kind: 'property', name, status: 'waived' }],
    });
  });

  it.each([
    ['NeverNegative NeverShrinks SmallSteps Refines StaysFull BrokenLater', []],
    ['NonNegative', []],
    ['NonNegative INVARIANT NonNegative', []],
    ['Mixed Either', [{ status: 'waived' }, { status: 'waived' }]],
    ['Endless', [{ status: 'waived' }]],
    ['Live', [{ name: 'Live', status: 'waived' }]],
    ['SafeAndLive', [{ name: 'SafeAndLive', status: 'waived' }]],
  ])('%s passes a correct trace with a stuttering step', async (names, unchecked) => {
    const trace = traceOf([{ action: 'Reset' }, add(1), { ...add(), state: { n: 2 } }]);
    const report = reportTrace(trace, await open(`PROPERTY ${names}`), ['run']);
    expect(report).toMatchObject({ verdict: 'conforms', unchecked });
  });

  it.each([
    ['BrokenLater', [add(1), add(-1)], 'property BrokenLater could not be checked'],
    ['Broken', [add(1), add(-1)], 'property Broken could not be checked'],
    [
      'NeverShrinks',
      [add(1), add(), { action: 'Add', params: [1] }],
      'property NeverShrinks may be violated',
    ],
  ])('%s is inconclusive if it cannot be decided', async (name, events, reason) => {
    const report = reportTrace(traceOf(events), await open(`PROPERTY ${name}`), ['run'], {});
    expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringContaining(reason) });
  });

  it.each([
    [-1, 'diverges'],
    [1, 'conforms'],
  ])('has its own history in each instance of a log', async (k, verdict) => {
    const runs = [[add(1)], [add(-1)], [add(1), add(-1), add(k)]];
    const trace = partitionedTrace({ trace: 1, spec: 'Stock', init: { n: 0 } }, runs);
    expect(reportTrace(trace, await open('PROPERTY Latched'), ['run']).verdict).toBe(verdict);
  });

  const since = (path: number[], n: number) => (path.includes(n) ? path.slice(path.indexOf(n)) : []);

  it.each<[string, (path: number[]) => boolean]>([
    [
      'StartsEmpty NeverNegative SmallSteps',
      (path) =>
        path[0] === 0 && path.every((n, i) => n >= 0 && (i === 0 || n - (path[i - 1] as number) <= 1)),
    ],
    ['Latched', (path) => [1, 2].every((k) => since(path, k).every((n) => n >= k - 1))],
    ['OneSided', (path) => path.every((n) => n >= 0) || path.every((n) => n <= 0)],
    ['Settles', (path) => since(path, 2).every((n, i, rest) => n > (rest[i - 1] ?? 0))],
  ])('%s agrees with an enumeration of the matching behaviours', async (names, isSafe) => {
    const model = await open(`PROPERTY ${names}\n\\* synod: allow initial-states-only`);
    const seen = new Set<string>();
    const amounts = fc.array(fc.constantFrom(undefined, 1, 1, -1, 2), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(fc.constantFrom([0], [0], [0, 1]), amounts, (starts, logged) => {
        let paths: number[][] = starts.map((n) => [n]);
        for (const k of logged) {
          const steps = k === undefined ? [-1, 1, 2] : [k];
          paths = paths.flatMap((path) => steps.map((step) => [...path, (path.at(-1) as number) + step]));
          paths = paths.filter((path) => Math.abs(path.at(-1) as number) <= 3);
        }
        const safe = paths.filter(isSafe).length;
        const expected = safe === 0 ? 'diverges' : safe === paths.length ? 'conforms' : 'could not tell';
        const trace = traceOf(logged.map(add), starts.length === 1 ? {} : { init: undefined });
        const { verdict, invariants } = reportTrace(trace, model, ['run']);
        expect(verdict).toBe(expected);
        expect(invariants?.[0]?.explanation?.unexplained).toBeUndefined();
        seen.add(expected);
      }),
      { numRuns: 300 },
    );
    expect(seen.size).toBe(3);
  });
});

describe('after the first failure along a trace', () => {
  const trace = traceOf([add(-1), add(1), add(2)]);

  it('a later violation of another invariant is reported too', async () => {
    const report = reportTrace(trace, await open('INVARIANT NonNegative NotTwo'), ['run']);
    expect(report.invariants).toMatchObject([
      { status: 'violated', names: ['NonNegative'], line: 2 },
      { status: 'violated', names: ['NotTwo'], line: 4 },
    ]);
  });

  it('an evaluation error does not hide a later violation', async () => {
    const report = reportTrace(trace, await open('INVARIANT Defined NotTwo'), ['run']);
    expect(report).toMatchObject({
      verdict: 'diverges',
      reason: 'run:4: invariant NotTwo is violated at this event',
    });
  });

  it('a timeout keeps the violation, and leaves the other invariants undecided', async () => {
    const model = await open('INVARIANT NonNegative NotTwo');
    let isLate = false;
    const invariants = [
      { name: 'NonNegative', holds: (state: number) => model.space.values(state)[0] !== -1 },
      {
        name: 'NotTwo',
        holds: (state: number) => {
          isLate ||= model.space.values(state)[0] === -2;
          return true;
        },
      },
    ];
    const late = { ...model, space: { ...model.space, invariants } };
    const options = { expired: () => isLate };
    expect(checkTrace(traceOf([add(-1), add(-1), add(2)]), late, ['run'], options).report).toMatchObject({
      verdict: 'diverges',
      unchecked: [{ name: 'NotTwo', status: 'undecided' }],
    });
  });

  it('a name that is also a property is reported as the invariant', async () => {
    const model = await open('INVARIANT NotTwo PROPERTY NotTwo');
    expect(reportTrace(trace, model, ['run']).reason).toContain('invariant NotTwo');
  });
});

describe('a further conjunct of the specification', () => {
  const report = async (name: string) => {
    const model = await modelOfText(stock, `SPECIFICATION ${name} CHECK_DEADLOCK FALSE`);
    return reportTrace(traceOf([add(2)]), model, ['run']);
  };

  it('is undecided if it may be a safety property', async () => {
    expect(await report('NeverTwo')).toMatchObject({
      verdict: 'could not tell',
      unchecked: [{ name: expect.stringContaining('`~<>(n = 2)`'), status: 'undecided' }],
    });
  });

  it('does not matter if it is pure liveness', async () => {
    expect(await report('Fair')).toMatchObject({ verdict: 'conforms', unchecked: [] });
  });
});

it.each(['Skips', 'Skips StaysFull'])('passes a skipped quantifier with PROPERTY %s', async (names) => {
  const report = reportTrace(traceOf([add(1)]), await open(`PROPERTY ${names}`), ['run'], {});
  expect(report).toMatchObject({
    verdict: 'conforms',
    unchecked: [],
  });
});
