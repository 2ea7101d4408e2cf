import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const grid = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == \E i \in 1..8 : x' = (x * 7 + i) % 1000
TypeOK == x \in Nat
====`;

const writeGrid = (): string => writeModel('M', { M: grid }, 'INIT Init NEXT Next INVARIANT TypeOK');

describe('checkModel', () => {
  it('gets the same counts with workers', async () => {
    const [one, two] = await Promise.all([1, 2].map((workers) => checkModel(writeGrid(), { workers })));
    const { generated, depth } = one?.stats ?? {};
    expect(two).toMatchObject({ verdict: 'holds', stats: { workers: 2, states: 1000, generated, depth } });
  });

  it('starts its workers in a script that Node reads from the command line', () => {
    const script = `const { checkModel } = await import('${new URL('../dist/index.js', import.meta.url).href}');
      const { verdict, stats } = await checkModel(process.argv[1], { workers: 2 });
      console.log(verdict, stats.workers);`;
    const args = ['--input-type=module', '-e', script, writeGrid()];
    expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toBe('holds 2\n');
  });
});
