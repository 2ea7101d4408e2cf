import { createHash } from 'node:crypto';
import {
  type CompiledModel,
  compileModel,
  type Engine,
  type EngineExploration,
  exploreEngine,
  loadModules,
} from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';

const module = new URL('./toy-random.mjs', import.meta.url).href;
const { load } = (await import(module)) as { readonly load: (from: object) => Promise<Engine> };

/** The result of a search, with its output. */
async function exploreWith(seed: number, count: number): Promise<EngineExploration & { printed: string[] }> {
  const printed: string[] = [];
  const threads = { count, module, from: { seed }, worth: 0 };
  const onPrint = (line: string): void => void printed.push(line);
  const explored = await exploreEngine(await load({ seed }), { threads, onPrint });
  return { ...explored, threads: 0, printed };
}

// The seed selects a scenario in `toy-random.mjs`. See also explore-threads.long.test.ts.
it.each([
  ['warnings', 92, 'complete'],
  ['an invariant violation', 94, 'invariant'],
  ['printed output', 95, 'complete'],
])(
  'two threads give the same result and output as one, in the same order: %s',
  async (_, seed, ending) => {
    const single = await exploreWith(seed, 1);
    expect(single.ending.type).toBe(ending);
    expect(await exploreWith(seed, 2)).toEqual(single);
  },
  120_000,
);

const text = `---- MODULE Boxes ----
EXTENDS Integers, Sequences
CONSTANT P
VARIABLES log, sent, box
Init == log = [p \\in P |-> <<>>] /\\ sent = {} /\\ box = <<>>
Put(p) == \\E v \\in {"a", "b", "c"} :
  /\\ Len(log[p]) < 2
  /\\ log' = [log EXCEPT ![p] = Append(@, v)]
  /\\ sent' = sent \\cup {[from |-> p, at |-> Len(log[p]), text |-> v]}
  /\\ UNCHANGED box
Keep(p) ==
  /\\ box' = <<p, log[p], {2000000000 + Len(log[p])}, log[p] = <<>>>>
  /\\ UNCHANGED <<log, sent>>
Next == \\E p \\in P : Put(p) \\/ Keep(p)
Little == ~ \\E p \\in P : log[p] = <<"c", "c">>
Few == ~ \\E p \\in P : log[p] = <<"b", "c">> /\\ box = <<p, <<"b">>, {2000000001}, FALSE>> /\\ sent # {} /\\ \\A q \\in P : Len(log[q]) = 2
====`;

async function boxes(checks: string): Promise<CompiledModel> {
  const modules = await loadModules('Boxes', async (name) => (name === 'Boxes' ? text : undefined));
  const config = parseConfig(`CONSTANT P = {p1, p2, p3} INIT Init NEXT Next ${checks}`);
  return compileModel({ modules, root: 'Boxes', config });
}

it('threads record the same graph as one thread, including the steps that a constraint excludes', async () => {
  const model = await boxes('CONSTRAINT Little CHECK_DEADLOCK FALSE');
  const steps = async (count: number): Promise<unknown> => {
    const threads = { ...model.threads(count), worth: 0 };
    const { graph, ...rest } = await exploreEngine(model.engine, { threads, steps: true });
    const { size, offsets, targets } = graph as NonNullable<typeof graph>;
    const cut = Array.from({ length: size }, (_, state) => graph?.isCut(state));
    expect(new Set(cut)).toEqual(new Set([false, true]));
    // Compare hashes, because printing a diff of such large arrays takes minutes.
    const hashes = [offsets, targets, cut].map((list) =>
      createHash('sha256').update(list.join()).digest('hex'),
    );
    return { ...rest, threads: 0, hashes };
  };
  expect(await steps(2)).toEqual(await steps(1));
});

it('threads decode the values that other threads interned first', async () => {
  const model = await boxes('INVARIANT Few');
  const explored = async (count: number): Promise<EngineExploration> =>
    exploreEngine(model.engine, { threads: { ...model.threads(count), worth: 0 } });
  const single = await explored(1);
  expect(single.ending.type).toBe('invariant');
  expect(single.distinct).toBeGreaterThan(3000);
  expect(await explored(2)).toEqual({ ...single, threads: 2 });
});
