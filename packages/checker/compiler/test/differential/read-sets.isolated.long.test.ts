// Compares the read sets of ENABLED, the splitting of checks by element and the generated symmetry code with the plain
// evaluator and with TLC. A CONSTRAINT is split as an invariant is, and each of its values shows in the state counts.
// @module-tag tlc
import { parseConfig } from '@synod/tla';
import { expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../../tla/fuzz/random.js';
import { type Engine, RestartSearch } from '../../src/engine.js';
import { compileModel, exploreEngine, loadModules } from '../../src/index.js';
import { installedTlc, tlcRun } from './tlc/tlc.js';

// This splits each check in the first state. A file that resets modules gets a process of its own.
vi.hoisted(() => {
  vi.stubEnv('SYNOD_TEST_STRESS', '1');
  vi.resetModules();
});

const { raw } = String;
const tlc = await installedTlc();

function condition(rng: Random, depth: number): string {
  const [p, q] = [rng.pick(['p', 'q']), rng.pick(['p', 'q'])];
  if (depth > 0 && rng.below(3) > 0) return `(${rng.pick(['', '~'])}ENABLED (${action(rng, depth - 1)}))`;
  return rng.pick([
    `f[${p}] < 2`,
    `f[${p}] # f[g[${q}]]`,
    `g[${p}] = ${q}`,
    `n = f[${p}]`,
    raw`${p} \notin h`,
    raw`(\E m \in h : m # ${p})`,
    raw`(ENABLED <<f' = [f EXCEPT ![${p}] = n] /\ h' = h \cup {${q}}>>_<<f, h>>)`,
    `Can(Set(f, ${p}, n))`,
  ]);
}

function action(rng: Random, depth: number): string {
  return [
    condition(rng, depth),
    rng.pick([
      'UNCHANGED f',
      "f' = [f EXCEPT ![p] = (@ + 1) % 3]",
      'Set(f, q, n)',
      "f' = [f EXCEPT ![g[p]] = 0]",
    ]),
    rng.pick(["g' = g", "g' = [g EXCEPT ![p] = q]", "g' = (IF n = 0 THEN g ELSE [g EXCEPT ![q] = p])"]),
    rng.pick(['UNCHANGED h', raw`h' = h \cup {p}`, raw`h' = h \ {q}`]),
    rng.pick(["n' = n", "n' = 1 - n", raw`n' \in 0..1`]),
    rng.pick(['TRUE', 'TRUE', "f'[q] < 2", raw`q \in h'`, "n' = 1", "g'[q] # p", 'UNCHANGED h', "f' # f"]),
  ].join(raw` /\ `);
}

function model(run: number, size: number) {
  const rng = random(91, run);
  const range = (): string => rng.pick(['S', raw`S \ h`, raw`S \ {k \in S : f[k] = n}`]);
  const text = raw`---- MODULE T ----
EXTENDS Integers, TLC
CONSTANT S
VARIABLES f, g, h, n
Set(v, k, x) == v[k] # x /\ v' = [v EXCEPT ![k] = x]
Can(A) == ENABLED A
Init == f = [p \in S |-> 0] /\ g = [p \in S |-> p] /\ h = {} /\ n = 0
Next == \E p, q \in S :
  \/ f' = [f EXCEPT ![p] = (@ + 1) % 3] /\ n' = 1 - n /\ UNCHANGED <<g, h>>
  \/ f[p] = 1 /\ h' = h \cup {p} /\ g' = [g EXCEPT ![p] = q] /\ UNCHANGED <<f, n>>
  \/ ${action(rng, 2)}
  \/ ${action(rng, 1)}
Bound == \A p \in ${range()} : \A q \in ${range()} : f[p] + f[q] # 3 \/ ${condition(rng, 2)}
Symmetry == Permutations(S)
====`;
  const values = ['a', 'b', 'c'].slice(0, size).join();
  const symmetry = size > 2 || run % 2 === 0 ? 'SYMMETRY Symmetry' : '';
  return { text, cfg: `CONSTANT S = {${values}} INIT Init NEXT Next CONSTRAINT Bound ${symmetry}` };
}

async function countsOf(createEngine: () => Engine): Promise<object> {
  try {
    const { ending, distinct, generated } = await exploreEngine(createEngine());
    expect(ending).toEqual({ type: 'complete' });
    return { distinct, generated };
  } catch (error) {
    if (error instanceof RestartSearch) return countsOf(error.engine);
    throw error;
  }
}

async function counts({ text, cfg }: ReturnType<typeof model>, memo: boolean): Promise<object> {
  const modules = await loadModules('T', async (name) => (name === 'T' ? text : undefined));
  const { engine } = compileModel({ modules, root: 'T', config: parseConfig(cfg), memo });
  expect(engine.forSearch !== undefined).toBe(memo);
  return countsOf(engine.forSearch ?? (() => engine));
}

it('finds the states that the plain evaluator finds', async () => {
  const results = new Set<string>();
  for (let run = 0; run < runs(40); run++) {
    const generated = model(run, run % 4 === 0 ? 3 : 2);
    const expected = await counts(generated, false);
    expect(await counts(generated, true), generated.text).toEqual(expected);
    results.add(JSON.stringify(expected));
  }
  expect(results.size).toBeGreaterThan(Math.min(20, runs(20)));
});

it.skipIf(tlc === undefined).each(Array.from({ length: runs(6) }, (_, run) => run))(
  'finds the states that TLC finds in module %i',
  async (run) => {
    const { text, cfg } = model(run, run % 3 === 0 ? 3 : 2);
    const { outcome } = await tlcRun(tlc as NonNullable<typeof tlc>, 'T', { 'T.tla': text, 'T.cfg': cfg });
    expect(outcome.errors, text).toEqual([]);
    expect(await counts({ text, cfg }, true), text).toMatchObject({ distinct: outcome.counts?.distinct });
  },
);
