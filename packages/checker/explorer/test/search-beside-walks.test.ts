// Every run ends at its number of walks or with a verdict of the search, long before its duration.
import { type CheckModelOptions, type CheckResult, checkModel } from '@synod/explorer';
import { randomNumbers } from '@synod/spec/internal';
import { expect, it } from 'vitest';
import { writeModel } from './write-model.js';

function model(text: string, cfg: string): string {
  return writeModel('M', { M: `---- MODULE M ----\nEXTENDS Integers, TLC\n${text}\n====` }, cfg);
}

function timed(
  spec: string,
  simulate: CheckModelOptions['simulate'] = {},
  workers = 1,
): Promise<CheckResult> {
  return checkModel(spec, { workers, simulate: { durationMs: 1e9, ...simulate } });
}

/** A symmetric model with a history variable that the view hides. The larger ones take several turns. */
function generate(seed: number): string {
  const random = randomNumbers(seed);
  const below = (end: number): number => Math.floor(random() * end);
  const pick = (...items: string[]): string => items[below(items.length)] as string;
  const size = [3, 5, 14][below(3)] as number;
  const test = (): string => `${pick('f[n]', 'g')} ${pick('<', '#', '>=')} ${below(size)}`;
  const value = (): string => `(${pick('f[n] + 1', 'g + 1', 'f[n] + g + 1', '2 * g + 1')}) % ${size}`;
  const action = (): string =>
    `(${pick('TRUE', test())} /\\ ${pick(`f' = [f EXCEPT ![n] = ${value()}] /\\ g' = g`, `g' = ${value()} /\\ f' = f`)})`;
  const text = String.raw`CONSTANT N
VARIABLES f, g, h
Next == h' = 1 - h /\ \E n \in N : ${action()} \/ ${action()} \/ ${action()} \/ ${action()}
Spec == f = [n \in N |-> 0] /\ g = 0 /\ h = 0 /\ [][Next]_<<f, g, h>> /\ WF_<<f, g, h>>(Next)
Inv == \E n \in N : f[n] # ${below(size + 2)} \/ g # ${below(size)}
Step == [][g' - g < ${2 + below(size)}]_g
Live == []<>(g ${pick('#', '<=')} ${below(size + 2)})
View == <<f, g>>
Symmetry == Permutations(N)`;
  const check = ['INVARIANT Inv', 'PROPERTY Step', 'PROPERTY Live'][seed % 3];
  const reduction = ['', 'VIEW View', 'SYMMETRY Symmetry', 'VIEW View SYMMETRY Symmetry'][seed % 4];
  const nodes = size > 5 && seed % 3 === 2 ? '{a, b}' : '{a, b, c}';
  return model(text, `CONSTANT N = ${nodes} SPECIFICATION Spec CHECK_DEADLOCK FALSE ${check} ${reduction}`);
}

it('gives the verdict of the exhaustive search on generated models', async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 24; seed++) {
    const spec = generate(seed);
    const expected = await checkModel(spec, { workers: 1 });
    const result = await timed(spec, { seed, depth: 1000 });
    const essence = ({ verdict, violation, passed, stats }: CheckResult): object =>
      verdict === 'holds' ? { verdict, passed, states: stats.states } : { verdict, name: violation?.name };
    expect(essence(result), `seed ${seed}`).toEqual(essence(expected));
    seen.add(`${result.verdict} ${result.stats.walks === 0 ? 'before' : 'beside'} the walks`);
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['holds before the walks', 'holds beside the walks', 'violated before the walks']),
  );
});

const counter = (last: number, bad: number): string =>
  model(
    `VARIABLE x\nInit == x = 1\nNext == x' \\in {1, (x % ${last}) + 1}\nP == x # ${bad}`,
    'INIT Init NEXT Next INVARIANT P',
  );

it('stays within the depth, and reports how far every behaviour was checked', async () => {
  expect((await timed(counter(50, 20), { depth: 20, walks: 1 })).counterexample?.steps).toHaveLength(20);
  expect(await timed(counter(50, 21), { depth: 20, walks: 1 })).toMatchObject({
    verdict: 'holds',
    passed: [],
    stats: { walks: 1, simulation: { search: { states: 20, depth: 20, end: 'depth' } } },
  });
});

it('starts no worker for a small model', async () => {
  const { stats, unchecked } = await timed(counter(50, 0), {}, 2);
  expect(stats).toMatchObject({ states: 50, workers: 1, simulation: { search: { end: 'verdict' } } });
  expect(unchecked).toEqual([]);
});

it('stops the search when the walks end', async () => {
  const text = "VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' \\in x..(x + 9) /\\ y' \\in y..(y + 9)";
  const { passed, stats } = await timed(model(text, 'INIT Init NEXT Next'), { walks: 30 });
  expect([passed, stats.walks, stats.simulation?.search?.end]).toEqual([[], 30, 'stopped']);
});

it('finds what an unsound view hides from the search', async () => {
  const run = (bound: number): Promise<CheckResult> => {
    const text = `VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = 1 - x /\\ y' = (y + 1) % 9\nP == y < ${bound}`;
    return timed(model(`${text}\nV == x`, 'INIT Init NEXT Next INVARIANT P VIEW V'), { walks: 5 });
  };
  expect((await run(8)).verdict).toBe('violated');
  expect(await run(9)).toMatchObject({ verdict: 'holds', stats: { states: 2 } });
});

it('finds what a symmetry hides although nothing puts it in doubt', async () => {
  const run = (allowed: string): Promise<CheckResult> => {
    const text = String.raw`CONSTANT N
VARIABLES s, first, pick
Init == s = {} /\ first = {} /\ pick = {}
Add(n) == s' = s \cup {n} /\ first' = (IF s = {} THEN {n} ELSE first) /\ UNCHANGED pick
Pick == s # {} /\ pick' = {CHOOSE n \in s : TRUE} /\ UNCHANGED <<s, first>>
Next == Pick \/ \E n \in N \ s : Add(n)
Sym == Permutations(N)
P == pick \subseteq ${allowed}`;
    return timed(model(text, 'INIT Init NEXT Next SYMMETRY Sym INVARIANT P CONSTANT N = {a, b, c}'));
  };
  expect((await run('first')).verdict).toBe('violated');
  expect(await run('s')).toMatchObject({
    verdict: 'holds',
    stats: { simulation: { search: { end: 'verdict' } } },
  });
});

it('is inconclusive without an initial state', async () => {
  const spec = model("VARIABLE x\nInit == x \\in {}\nNext == x' = x", 'INIT Init NEXT Next');
  expect((await timed(spec)).verdict).toBe('inconclusive');
});

it('leaves liveness to the walks if the graph without the view is infinite', async () => {
  const run = (goal: number): Promise<CheckResult> => {
    const text = String.raw`VARIABLES x, n
Next == x' = 1 - x /\ n' = n + 1
Spec == x = 0 /\ n = 0 /\ [][Next]_<<x, n>>
P == x = 0 => <>(x = ${goal})
V == x`;
    return timed(model(text, 'SPECIFICATION Spec PROPERTY P VIEW V'), { walks: 60_000, depth: 5 });
  };
  expect((await run(2)).verdict).toBe('violated');
  const stats = { simulation: { search: { end: 'memory' } } };
  expect(await run(0)).toMatchObject({ verdict: 'holds', passed: [], stats });
});
