import { onDemandOf, type StateSpace } from '@synod/state-space/internal';
import { toJson } from '@synod/tla';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';
import { reportTrace } from '../src/run/check-trace.js';
import { HiddenSteps, type Need } from '../src/search/hidden-steps.js';
import { randomRun, randomSpecification } from './oracle/generated-runs.js';
import { modelOfText, traceOfLines } from './text-model.js';

afterEach(() => void vi.restoreAllMocks());

const variables = ['s', 'n', 'f', 'd', 'q', 'm', 'r'];

/** Losses, and steps that only resemble one. */
const losses = [
  ['s', String.raw`\E e \in s : s' = s \ {e}`],
  ['s', String.raw`a \in s /\ s' = s \ {a}`],
  ['s', String.raw`\E e \in s : Cardinality(s) > 1 /\ s' = s \ {e}`],
  ['s', String.raw`\E e \in s : e + 1 \notin s /\ s' = s \ {e}`],
  ['s', String.raw`\E e \in s : e >= n /\ s' = s \ {e}`],
  ['s', String.raw`\E e \in s : s' = s \ {e, e + 1}`],
  ['m', String.raw`\E e \in m : m' = m \ {e}`],
  ['m', String.raw`\E e \in m : e.v \notin s /\ m' = m \ {e}`],
  ['m', String.raw`m' = {e \in m : e.v # a}`],
  ['r', String.raw`\E y \in {P1, P2} : \E e \in r[y].s : r' = [r EXCEPT ![y].s = @ \ {e}]`],
  ['r', String.raw`\E y \in DOMAIN r : \E e \in r[y].s : r' = [r EXCEPT ![y].s = @ \ {e}]`],
  ['r', String.raw`\E y \in DOMAIN r : r[y].n > 1 /\ r' = [r EXCEPT ![y] = [n |-> 1, s |-> {}]]`],
  ['f', String.raw`f[a] > 0 /\ f' = [f EXCEPT ![a] = @ - 1]`],
  ['f', String.raw`f[a] # 0 /\ f' = [f EXCEPT ![a] = 0]`],
  ['f', String.raw`f[1] > 0 /\ f' = [f EXCEPT ![a] = 0]`],
  ['d', String.raw`\E e \in DOMAIN d : d[e] = 1 /\ d' = [x \in DOMAIN d \ {e} |-> d[x]]`],
  ['d', String.raw`a \in DOMAIN d /\ d' = [x \in DOMAIN d \ {a} |-> d[x]]`],
  ['q', String.raw`q # <<>> /\ q' = Tail(q)`],
] as const;

function withLosses(text: string, rng: Random): string {
  const inUse = losses.filter(([name]) => text.split(`${name}' =`).length > 2);
  const definitions = ['L', 'N'].map((action) => {
    const [name, step] = rng.pick(inUse.length > 0 ? inUse : losses);
    return `${action}(a) == (${step}) /\\ UNCHANGED <<${variables.filter((other) => other !== name).join()}>>\n`;
  });
  return text.replace(/Next == .*? :/, (start) => `${definitions.join('')}${start} L(a) \\/ N(a) \\/`);
}

/** A behaviour without its hidden steps, and sometimes with an event that it did not take. */
function totalRun(space: StateSpace, hidden: readonly string[], rng: Random): readonly object[] {
  let state = space.initial[0] as number;
  const take = (action: string) => {
    const steps = [...space.steps(state, { action, parameters: [] })];
    const step = steps.length > 0 ? rng.pick(steps) : undefined;
    state = step?.to ?? state;
    return step?.label.parameters.map((value) => toJson(value));
  };
  return Array.from({ length: 7 }).flatMap(() => {
    while (rng.below(2) === 0) take(rng.pick(hidden));
    const action = rng.pick(['A', 'B', 'C', 'D']);
    const params = take(action);
    if (params === undefined)
      return rng.below(4) > 0 ? [] : [{ action, params: [1 + rng.below(3), 2, 'P1'] }];
    const [s, n, , , , m] = space.values(state).map((value) => toJson(value));
    return [{ action, params, state: rng.pick([{}, {}, {}, {}, { s }, { m }, { n }]) }];
  });
}

it('hidden steps that wait give the result of trying them before every event', async () => {
  const tally = { runs: 0, actionWaits: 0, entryWaits: 0, conforms: 0, diverges: 0, violated: 0, unknown: 0 };
  for (let seed = 0; seed < runs(50, 20); seed++) {
    const rng = random(165, seed);
    const generated = randomSpecification(rng);
    const text = withLosses(generated.text, rng);
    const model = await modelOfText(text, generated.config);
    const { space } = onDemandOf(model) ?? model;
    if (space.initial.length === 0) continue;
    for (let run = 0; run < 12; run++) {
      const hidden = rng.pick([['L'], ['L'], ['L', 'N'], ['L', 'G'], ['G', 'H']]);
      const { header, events } =
        run % 4 === 0
          ? randomRun(space, rng)
          : { header: { trace: 1, spec: 'M' }, events: totalRun(space, hidden, rng) };
      if (events.length === 0) continue;
      const lines = [{ ...header, hidden }, ...events.slice(0, 'order' in header ? 5 : 7)];
      // A best-first search takes no hidden step that it does not need, so it may not see that a result is unknown.
      const isBestFirst = run % 4 === 1;
      const check = (patience?: number) => {
        const options = { invariants: run % 3 > 0, patience };
        const report = reportTrace(traceOfLines(lines[0] as object, lines.slice(1)), model, ['run'], options);
        const invariants = report.invariants?.map(({ status, line }) => ({
          status,
          line: status === 'violated' && line,
        }));
        const isUnknown = isBestFirst && invariants?.[0]?.status === 'unknown';
        const outcome = isUnknown ? { verdict: 'conforms' } : { verdict: report.verdict, invariants };
        return { ...outcome, matched: report.matched };
      };
      const before = vi.spyOn(HiddenSteps.prototype, 'before');
      const result = check(isBestFirst ? 0 : undefined);
      const needs = before.mock.results.map(({ value }) => value as readonly Need[]);
      vi.spyOn(HiddenSteps, 'of').mockReturnValue(undefined);
      const plain = check();
      expect(before).toHaveBeenCalledTimes(needs.length);
      vi.restoreAllMocks();
      const context = [seed, run, text, generated.config, ...lines.map((line) => JSON.stringify(line))];
      expect(result, context.join('\n')).toEqual(plain);
      tally.runs++;
      tally.actionWaits += Number(needs.some(({ length }) => length < hidden.length));
      tally.entryWaits += Number(needs.flat().some(({ selects }) => selects !== undefined));
      if (plain.verdict === 'conforms' || plain.verdict === 'diverges') tally[plain.verdict]++;
      for (const { status } of plain.invariants ?? []) tally[status]++;
    }
  }
  for (const count of Object.values(tally)) expect(count).toBeGreaterThan(tally.runs / 100);
});

describe('a run that loses messages', () => {
  const text = String.raw`---- MODULE Net ----
EXTENDS Naturals, FiniteSets
VARIABLES next, net, got
Init == next = 1 /\ net = {} /\ got = {}
Send(n) == n = next /\ next' = n + 1 /\ net' = net \cup {n} /\ UNCHANGED got
Receive(n) == n \in net /\ net' = net \ {n} /\ got' = got \cup {n} /\ UNCHANGED next
Resend(n) == n < next /\ n \notin net /\ net' = net \cup {n} /\ UNCHANGED <<next, got>>
Drop == \E n \in net : net' = net \ {n} /\ UNCHANGED <<next, got>>
Next == Drop \/ \E n \in Nat : Send(n) \/ Receive(n) \/ Resend(n)
Sent == \A n \in got \cup net : n < next
NoLoss == \A n \in 1..(next - 1) : n \in net \cup got
Window == Cardinality(net) <= 2
====`;
  const step = (action: string, n: number) => ({ action, params: [n] });
  /** Every tenth message is lost. */
  const lossy = (messages: number) =>
    Array.from({ length: messages }, (_, index) => index + 1).flatMap((n) =>
      n % 10 === 0 ? [step('Send', n)] : [step('Send', n), step('Receive', n)],
    );
  const check = async (events: readonly object[], checks = 'INVARIANT Sent') =>
    reportTrace(
      traceOfLines({ trace: 1, spec: 'Net', hidden: ['Drop'] }, events),
      await modelOfText(text, `INIT Init NEXT Next ${checks}`),
      ['run'],
      { maxFrontier: 100 },
    );

  it.each([
    ['no further event', [], 'conforms'],
    ['a late receipt', [step('Receive', 10)], 'conforms'],
    ['a second receipt', [step('Receive', 11)], 'diverges'],
    ['a step that needs a loss', [step('Resend', 20), step('Receive', 20), step('Receive', 30)], 'conforms'],
    [
      'two receipts of the second copy',
      [step('Resend', 20), step('Receive', 20), step('Receive', 20)],
      'diverges',
    ],
  ])('is decided with 100 losses, in 100 states per event: %s', async (_, more, verdict) => {
    const events = [...lossy(1000), ...more];
    const matched = events.length - Number(verdict === 'diverges');
    expect(await check(events)).toMatchObject({ verdict, matched });
  });

  it('violates an invariant that only a needed loss breaks', async () => {
    const report = await check([...lossy(10), step('Resend', 10)], 'INVARIANT NoLoss');
    expect(report.invariants).toMatchObject([{ status: 'violated', names: ['NoLoss'], line: 21 }]);
  });

  it.each(['INVARIANT', 'CONSTRAINT'])('satisfies an %s that holds only after losses', async (section) => {
    expect(await check(lossy(40), `${section} Window`)).toMatchObject({ matched: 76 });
    expect((await check(lossy(40), `${section} Window`)).invariants ?? []).not.toMatchObject([
      { status: 'violated' },
    ]);
  });

  it('names the action that multiplies the states', async () => {
    const events = [...lossy(160), { step: false, state: { net: { '#set': [7] } } }];
    const report = await check(events);
    expect(report.verdict).toBe('could not tell');
    expect(JSON.stringify(report)).toContain('more than 100 states, most of them by Drop');
  });
});

describe('a hidden step that may break a check is tried in every place', () => {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES net, stable, cache
Init == net = {} /\ stable = FALSE /\ cache = [k \in 1..30 |-> 0]
Send(n) == net' = net \cup {n} /\ UNCHANGED <<stable, cache>>
Heal == stable' = TRUE /\ UNCHANGED <<net, cache>>
Timeout(n) == n \notin net /\ UNCHANGED <<net, stable, cache>>
Quiet(n) == (\E m \in net : m >= n /\ \A o \in net : o <= m) /\ UNCHANGED <<net, stable, cache>>
Put(k) == cache' = [cache EXCEPT ![k] = 1] /\ UNCHANGED <<net, stable>>
Miss(k) == cache[k] = 0 /\ UNCHANGED <<net, stable, cache>>
Drop == \E n \in net : net' = net \ {n} /\ UNCHANGED <<stable, cache>>
Evict == \E k \in 1..30 : cache[k] = 1 /\ cache' = [cache EXCEPT ![k] = 0] /\ UNCHANGED <<net, stable>>
Spoil == \E k \in 1..30 : cache[k] = 1 /\ cache' = [cache EXCEPT ![k] = 2] /\ UNCHANGED <<net, stable>>
Next == Heal \/ Drop \/ Evict \/ Spoil \/ \E n \in 1..30 : Send(n) \/ Timeout(n) \/ Quiet(n) \/ Put(n) \/ Miss(n)
TypeOK == net \subseteq Nat /\ cache \in [1..30 -> {0, 1}]
NoLateLoss == [][stable => net \subseteq net']_net
====`;
  const check = async (hidden: string, checks: string, events: readonly (readonly [string, number?])[]) =>
    reportTrace(
      traceOfLines(
        { trace: 1, spec: 'M', hidden: [hidden] },
        events.map(([action, ...params]) => ({ action, params })),
      ),
      await modelOfText(text, `INIT Init NEXT Next ${checks}`),
      ['run'],
      { maxFrontier: 100 },
    );
  const each = (action: string) => Array.from({ length: 30 }, (_, index) => [action, index + 1] as const);

  it('so a loss may come before the step that forbids it', async () => {
    const events = [['Send', 1], ['Heal'], ['Timeout', 1]] as const;
    expect(await check('Drop', 'PROPERTY NoLateLoss', events)).toMatchObject({ verdict: 'conforms' });
    const late = await check('Drop', 'PROPERTY NoLateLoss', [['Heal'], ['Send', 1], ['Timeout', 1]]);
    expect(late.invariants).toMatchObject([{ status: 'violated' }]);
  });

  it('but an eviction that keeps the type waits', async () => {
    const events = [...each('Put'), ...each('Miss')];
    expect(await check('Evict', 'INVARIANT TypeOK', events)).toMatchObject({ verdict: 'conforms' });
    const spoilt = await check('Spoil', 'INVARIANT TypeOK', events.slice(0, 2));
    expect(spoilt.invariants).toMatchObject([{ status: 'unknown' }]);
  });

  it('and so do the losses that could enable an event which is enabled without them', async () => {
    const events = [...each('Send'), ...each('Quiet')];
    expect(await check('Drop', 'INVARIANT TypeOK', events)).toMatchObject({ verdict: 'conforms' });
  });
});
