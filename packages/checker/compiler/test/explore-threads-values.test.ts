import { compileModel, type Engine, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { load } from '../src/load-program.js';
import type { SharedEncoding } from '../src/memo/shared-values.js';

// States have strings, sets, records, sequences and large integers that are met for the first time by either thread.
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
  const { bytes: _, ...found } = await exploreEngine(engine, {
    threads: { ...threads(count), worth: 0 },
  });
  return found;
}

it('values that one thread meets mean the same in the others', async () => {
  const whole = { ending: { type: 'complete' }, distinct: 7381, generated: 7381, depth: 5 };
  expect(await explore(1)).toEqual({ ...whole, threads: 1 });
  expect(await explore(3)).toEqual({ ...whole, threads: 3 });
  const { ending } = (await explore(1, 'INVARIANT Few')) as { readonly ending: object };
  expect(ending).toMatchObject({ type: 'invariant' });
  expect(await explore(2, 'INVARIANT Few')).toMatchObject({ ending, threads: 2 });
}, 60_000);

it('a constraint is asked of values that another thread has met', async () => {
  const modules = await loadModules('Values', async () => ({ text, file: 'Values.tla' }));
  const config = parseConfig('INIT Init NEXT Next CONSTRAINT Some ACTION_CONSTRAINT Longer', 'Values.cfg');
  const { engine, programs } = compileModel({ modules, root: 'Values', config });
  const own = engine.forSearch?.() as Engine;
  const other = load({ ...programs, joined: own.share?.() as SharedEncoding });
  let state = new Int32Array();
  own.init(() => void (state = own.successor.slice()));
  const found: boolean[] = [];
  other.next(state, 0, () => {
    const next = other.successor.slice();
    found.push(own.constraints[0]?.holds(next, 0) ?? false);
    found.push(own.actionConstraints[0]?.holds(state, 0, next, 0) ?? false);
  });
  expect(found).toEqual(Array.from({ length: 18 }, () => true));
});
