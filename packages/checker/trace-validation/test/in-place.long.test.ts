import { InPlaceEngine } from '@synod/compiler/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { Watch } from '../../compiler/dist/in-place/loops/watches.js';
import { reportTrace } from '../src/run/check-trace.js';
import { InPlaceMatcher } from '../src/stream/in-place.js';
import { modelOfText, traceOfLines } from './text-model.js';

afterEach(() => void vi.restoreAllMocks());

const text = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES users, posts, clock, list
Init == users = 1..30 /\ posts = {[id |-> u, by |-> u] : u \in 1..20} /\ clock = 0 /\ list = <<>>
Tick == clock' = clock + 1 /\ UNCHANGED <<users, posts, list>>
Leave(u) == users' = users \ {u} /\ UNCHANGED <<posts, clock, list>>
Probe == ENABLED Tick /\ UNCHANGED <<users, posts, clock, list>>
Push == list' = <<clock, list>> /\ UNCHANGED <<users, posts, clock>>
Next == Tick \/ Probe \/ Push \/ \E u \in users : Leave(u)
AuthorsExist == \A p \in posts : p.by \in users
Eventually == <>(clock < 0)
Always == [](clock >= 0)
Never == [](clock < 5)
Advances == [][clock' > clock]_clock
Stands == [][clock < 5]_clock
Stable == [](clock > 5 => [](clock > 5))
====`;

const leave = (u: number) => ({ action: 'Leave', params: [u] });

/** Validates ticks with some other events among them, and counts the events that the in-place engine was given. */
async function validate(length: number, eventAt: (index: number) => object | undefined, checks = '') {
  const model = await modelOfText(text, `INIT Init NEXT Next INVARIANT AuthorsExist ${checks}`);
  const events = Array.from({ length }, (_, i) => eventAt(i) ?? { action: 'Tick' });
  const { mock } = vi.spyOn(InPlaceEngine.prototype, 'run').mockClear();
  const report = reportTrace(traceOfLines({ trace: 1, spec: 'M' }, events), model, ['run'], {});
  const counts = { accepted: 0, wasted: 0 };
  mock.calls.forEach(
    ([, block], i) => (counts[mock.results[i]?.value ? 'accepted' : 'wasted'] += block.length),
  );
  return { ...report, ...counts };
}

it('takes all of a run that is longer than one block', async () => {
  expect(await validate(250, () => undefined)).toMatchObject({
    verdict: 'conforms',
    accepted: 0,
    wasted: 0,
  });
  expect(await validate(251, () => undefined)).toMatchObject({ verdict: 'conforms', accepted: 251 });
});

it.each([
  ['Eventually', 'conforms', 2000],
  ['Always', 'conforms', 2000],
  ['Advances', 'conforms', 2000],
  ['Never', 'diverges', 4],
  ['Stands', 'diverges', 4],
  ['Stable', 'conforms', 0],
])('with the property %s, the run %s, and %i events are in place', async (name, verdict, accepted) => {
  const report = await validate(2000, () => undefined, `PROPERTY ${name}`);
  expect(report).toMatchObject({ verdict, accepted });
});

it('stops matching a short run once its report needs all of it', async () => {
  const { invariants, accepted } = await validate(9000, (i) => (i === 500 ? leave(1) : undefined));
  expect(invariants).toMatchObject([{ status: 'violated', line: 502 }]);
  expect(accepted).toBeLessThan(500);
});

it('does not let an earlier run change the verdict of a later one', async () => {
  const module = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES filed, clerk
Result(n) == [answer \in BOOLEAN |-> IF answer THEN n ELSE 0]
Init == filed = {} /\ clerk = [at |-> "desk"]
File(n) == Result(n) \notin filed /\ filed' = filed \cup {Result(n)} /\ UNCHANGED clerk
Leave == \E n \in {1, 2} : clerk' = [at |-> "lunch", hours |-> n] /\ UNCHANGED filed
Return == clerk' = [at |-> "desk"] /\ UNCHANGED filed
Next == Leave \/ Return \/ \E n \in Nat : File(n)
====`;
  const model = await modelOfText(module, 'INIT Init NEXT Next');
  const good = Array.from({ length: 12_000 }, (_, n): object => ({ action: 'File', params: [n] }));
  const bad = good.toSpliced(400, 0, { action: 'Leave' }, { action: 'Return' }).with(11_500, good[5] ?? {});
  const reports = [good, bad].map((events) =>
    reportTrace(traceOfLines({ trace: 1, spec: 'M' }, events), model, ['run']),
  );
  expect(reports.map(({ matched }) => matched)).toEqual([12_000, 11_500]);
});

it('finds a missing dependency of an invariant at run time', async () => {
  const leaving = (last: number) =>
    validate(30_000, (i) => ({ 100: leave(30), 200: leave(29), 5000: leave(last) })[i]);
  const faulty = await leaving(1);
  expect(faulty.invariants).toMatchObject([{ status: 'violated', line: 5002 }]);
  expect(faulty.accepted).toBeGreaterThan(29_000);
  vi.spyOn(Watch.prototype, 'update').mockImplementation(function (this: Watch, value) {
    this.value = value;
  });
  expect((await leaving(28)).verdict).toBe('conforms');
  await expect(leaving(1)).rejects.toThrow('disagree');
});

it.each([
  [100, 0],
  [5000, 20_000],
])('wastes little if it gives up at every %ith event', async (interval, minAccepted) => {
  const { verdict, accepted, wasted } = await validate(30_000, (i) =>
    i % interval === 99 ? { action: 'Probe' } : undefined,
  );
  expect(verdict).toBe('conforms');
  expect(wasted).toBeGreaterThan(0);
  expect(wasted).toBeLessThan(2000);
  expect(accepted).toBeGreaterThan(minAccepted);
});

it('hands over a linked list of any length', async () => {
  const { verdict, accepted } = await validate(30_000, (i) => ({ action: i === 29_000 ? 'Probe' : 'Push' }));
  expect(verdict).toBe('conforms');
  expect(accepted).toBeGreaterThan(28_000);
});

it.each([
  [
    'an invariant that fails to evaluate while nothing moves',
    '1 \\div n < 2',
    { step: false, state: { n: 0 } },
    { action: 'Shut' },
  ],
  ['the explanation of an omitted parameter', 'TRUE', { action: 'Inc' }, { action: 'Inc' }],
])('reports as the ordinary engine does: %s', async (_, invariant, first, last) => {
  const module = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES n, open
Init == n = 0 /\ open = TRUE
Inc(c) == open /\ n' = n + 1 /\ UNCHANGED open
Shut == open' = FALSE /\ UNCHANGED n
Next == Shut \/ \E c \in {"a", "b", "c"} : Inc(c)
Inv == ${invariant}
====`;
  const events = [
    first,
    ...Array.from({ length: 12_000 }, () => ({ action: 'Inc' })),
    { action: 'Shut' },
    last,
  ];
  const report = async () => ({
    ...reportTrace(
      traceOfLines({ trace: 1, spec: 'M' }, events),
      await modelOfText(module, 'INIT Init NEXT Next INVARIANT Inv'),
      ['run'],
    ),
    seconds: 0,
  });
  const actual = await report();
  vi.spyOn(InPlaceMatcher, 'open').mockReturnValue('');
  expect(actual).toEqual(await report());
});
