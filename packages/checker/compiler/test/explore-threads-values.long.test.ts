import { compileModel, type Engine, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { loadEngine } from '../src/load-program.js';
import type { SharedEncoding } from '../src/memo/shared-values.js';

// Either thread may be the first to see the strings, sets, records, sequences and large integers in these states.
const text = `---- MODULE Values ----
EXTENDS Integers, Sequences, TLC
VARIABLES seen, log, last
Init == seen = {} /\\ log = <<>> /\\ last = [at |-> 0, name |-> "none"]
Next == \\E n \\in 1..9 :
  /\\ Len(log) < 4
  /\\ log' = Append(log, n * 200000000)
  /\\ seen' = seen \\cup {[n |-> n, text |-> ToString(n) \\o "é"]}
  /\\ last' = [at |-> Len(log), name |-> ToString(log')]
Some == last.name # ""
Longer == Len(last.name) < Len(last'.name)
Few == Len(log) + 1 < 4 \\/ \\E one \\in seen : one.n # 9
====`;

async function explore(count: number, checks = ''): Promise<unknown> {
  const modules = await loadModules('Values', async () => ({ text, file: 'Values.tla' }));
  const config = parseConfig(`INIT Init NEXT Next CHECK_DEADLOCK FALSE ${checks}`, 'Values.cfg');
  const { engine, threads } = compileModel({ modules, root: 'Values', config });
  const { bytes: _, ...result } = await exploreEngine(engine, {
    threads: { ...threads(count), worth: 0 },
  });
  return result;
}

it('a value that one thread interns decodes to the same value in the others', async () => {
  const complete = { ending: { type: 'complete' }, distinct: 7381, generated: 7381, depth: 5 };
  expect(await explore(1)).toEqual({ ...complete, threads: 1 });
  expect(await explore(3)).toEqual({ ...complete, threads: 3 });
  const { ending } = (await explore(1, 'INVARIANT Few')) as { readonly ending: object };
  expect(ending).toMatchObject({ type: 'invariant' });
  expect(await explore(2, 'INVARIANT Few')).toMatchObject({ ending, threads: 2 });
});

it('constraints are evaluated on values that another thread interned', async () => {
  const modules = await loadModules('Values', async () => ({ text, file: 'Values.tla' }));
  const config = parseConfig('INIT Init NEXT Next CONSTRAINT Some ACTION_CONSTRAINT Longer', 'Values.cfg');
  const { engine, programs } = compileModel({ modules, root: 'Values', config });
  const main = engine.forSearch?.() as Engine;
  const worker = loadEngine({ ...programs, joined: main.share?.() as SharedEncoding });
  let state = new Int32Array();
  main.init(() => void (state = main.successor.slice()));
  const result: boolean[] = [];
  worker.next(state, 0, () => {
    const next = worker.successor.slice();
    result.push(main.constraints[0]?.holds(next, 0) ?? false);
    result.push(main.actionConstraints[0]?.holds(state, 0, next, 0) ?? false);
  });
  expect(result).toEqual(Array.from({ length: 18 }, () => true));
});
