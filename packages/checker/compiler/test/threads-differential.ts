import { createHash } from 'node:crypto';
import { parseConfig } from '@synod/tla';
import { expect, it, vi } from 'vitest';
import { random, runs } from '../../tla/fuzz/random.js';
import { messaging } from './deltas/messaging.js';
import { modelOf as moduleOf, transcript } from './deltas/support.js';
import { protocol } from './differential/generate/protocol.js';
import type { Model } from './differential/model.js';

type Compiler = typeof import('@synod/compiler');

const threadCounts = [2, 3, 8];
const unchecked = { invariants: false, properties: false, deadlock: false };

/** `SYNOD_TEST_DELTAS` for each engine: the number of states up to which learned deltas search. */
const engines = { memo: 0, deltas: Infinity, 'deltas, then memo': 150 };

function digest(graph) {
  if (graph === undefined) return [];
  const cut = Array.from({ length: graph.size }, (_, state) => graph.isCut(state));
  return [graph.initial, graph.offsets, graph.targets, cut].map((list) =>
    createHash('sha256').update(list.join()).digest('hex'),
  );
}

/** Declares the tests that compare searches of generated models in several threads with the plain evaluator's. */
export function compareThreads({ compileModel, exploreEngine, loadModules }: Compiler, limit: number): void {
  async function explore({ root, texts, cfg }: Model, options: object, count?: number) {
    const modules = await loadModules(root, (name) => Promise.resolve(texts[name]));
    const config = parseConfig(cfg, `${root}.cfg`);
    const model = compileModel({ modules, root, config, memo: count !== undefined, countSteps: true });
    const threads = count === undefined ? {} : { threads: { ...model.threads(count), worth: 0 } };
    const result = await exploreEngine(model.engine, { sampleSize: Infinity, limit, ...options, ...threads });
    return { result, lines: [...transcript(result), ...digest(result.graph)] };
  }

  function modelOf(run: number): Model {
    if (run % 4 !== 3) return messaging(random(167, run));
    const { modules, cfg } = protocol(random(168, run));
    return { root: 'T', texts: modules, cfg };
  }

  it.each([
    ['memo', {}, 0],
    ['memo', { steps: true, check: unchecked }, 1],
    ['deltas', {}, 2],
    ['deltas', { check: unchecked }, 3],
    ['deltas, then memo', { check: unchecked }, 4],
  ] as const)('threads change no result of %s with %j', async (engine, options, index) => {
    vi.stubEnv('SYNOD_TEST_DELTAS', `${engines[engine]},3,50`);
    const count = runs(4, 4);
    let parallel = 0;
    for (let run = index * count; run < (index + 1) * count; run++) {
      const model = modelOf(run);
      const threads = threadCounts[run % threadCounts.length];
      const { lines: expected } = await explore(model, options);
      const { result, lines } = await explore(model, options, threads);
      const at = expected.findIndex((line, i) => line !== lines[i]);
      expect(lines[at], `${threads} threads\n${model.texts[model.root]}\n${model.cfg}`).toBe(expected[at]);
      if (result.threads === threads && (engine !== 'deltas' || result.usedLearnedDeltas)) parallel++;
    }
    expect(parallel).toBeGreaterThan(0);
  });

  // Neighbouring rows lead to one state in two orientations, and each has a fact that no thread has seen before.
  it('a thread recognises the permuted copy of a state that another has just found', async () => {
    vi.stubEnv('SYNOD_TEST_DELTAS', 'Infinity');
    const model = moduleOf(
      String.raw`VARIABLES a, note
First == CHOOSE p \in S : TRUE
Owner(n) == IF n % 2 = 0 THEN First ELSE CHOOSE p \in S : p # First
Init == a \in 0..199 /\ note = << <<First, 0, 0>> >>
Next == \E b \in {a, (a + 1) % 200} : a' = b /\ note' = << <<Owner(a), note[1][2] + 1, b>> >>
Symmetry == Permutations(S)`,
      'SYMMETRY Symmetry',
    );
    const { result, lines } = await explore(model, {}, 3);
    expect(result.usedLearnedDeltas).toBe(true);
    expect(lines).toEqual((await explore(model, {})).lines);
  });
}
