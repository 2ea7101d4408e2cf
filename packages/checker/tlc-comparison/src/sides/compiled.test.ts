import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Engine } from '@synod/compiler';
import type { Signature } from '@synod/state-space/internal';
import { openEngine } from '@synod/state-space/node/internal';
import { key, product, set, type TlaValue } from '@synod/tla';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exploreCompiled } from './compiled.js';
import type { CompiledResult } from './result.js';

const text = `---- MODULE Steps ----
EXTENDS Integers
CONSTANT Few
VARIABLES n, seen
Init == n = 0 /\\ seen = [i \\in Few |-> {}]
Next == \\E i \\in Few :
  /\\ n' = (n + i) % 5
  /\\ (n = 3 \\/ i = 1 \\/ n = 0)
  /\\ seen' = [seen EXCEPT ![i] = @ \\cup {n}]
i0 == IF seen[1] = {} THEN 0 ELSE 1
Sum == n * 10 + i0
IsSeen(i, j) == i \\in seen[j]
\\* An evaluation error only if nothing is in range, which is not known statically.
Apart == <<n, 7>>[IF 4 \\in seen[1] /\\ ~ (0 \\in seen[1]) /\\ ~ (0 \\in seen[2]) THEN 3 ELSE 1]
Never == <<5, 6>>[n]
====
`;

const operators: readonly Signature[] = [
  { name: 'Sum', formals: [] },
  { name: 'Apart', formals: [] },
  { name: 'i0', formals: [] },
  {
    name: 'IsSeen',
    formals: [
      { name: 'i', constant: 'Few' },
      { name: 'j', constant: 'Few' },
    ],
  },
];

let dir = '';
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'synod-'));
  await writeFile(join(dir, 'Steps.tla'), text);
  await writeFile(join(dir, 'Steps.cfg'), 'CONSTANT Few = {1, 2}\nINIT Init NEXT Next\n');
});
afterAll(() => rm(dir, { recursive: true }));

const domain = (): readonly number[] => [1, 2];

async function exploreWith(
  requested: readonly Signature[],
): Promise<{ found: CompiledResult; engine: Engine }> {
  const { engine } = await openEngine({ spec: join(dir, 'Steps.tla') });
  return { found: exploreCompiled(engine, { expected: 1000, operators: requested, domain }), engine };
}

describe('exploring a compiled specification', () => {
  it('gives the value of each operator in each state despite memoization', async () => {
    const { found, engine } = await exploreWith(operators);
    const { graph, operators: table } = found;
    expect(graph.size).toBeGreaterThan(50);
    expect(table.arguments).toEqual([1, 1, 1, 4]);
    const valuesOf = (state: number): readonly unknown[] => {
      engine.encode(graph.values(state));
      const value = (name: string, ...args: number[]): unknown =>
        engine.operator(name)?.value(engine.successor, 0, args);
      const seen = [...product([domain(), domain()])].filter(
        ([i, j]) => value('IsSeen', i as number, j as number) === true,
      );
      return [
        ...['Sum', 'Apart', 'i0'].map((name) => key(value(name) as TlaValue)),
        key(set<TlaValue>(seen)),
      ];
    };
    for (let state = 0; state < graph.size; state++)
      expect(table.signatures.map((_, operator) => table.value(state, operator))).toEqual(valuesOf(state));
  });

  it('reports an evaluation error in an operator', async () => {
    await expect(exploreWith([{ name: 'Never', formals: [] }])).rejects.toThrow('0 is outside the domain');
  });

  it('rejects an exported operator that the specification lacks', async () => {
    const other: readonly Signature[] = [{ name: 'Other', formals: [] }];
    await expect(exploreWith(other)).rejects.toMatchObject({ code: 'operators-differ' });
  });
});
