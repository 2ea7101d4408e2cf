import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, withFolder } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/prover.md'), 'utf8');
const [, loop] = /--emit-smt queries\n([^`]+)```/.exec(page) ?? [];

/** Each query is a script that prints the solver's answer. */
const solver = 'cvc5() { sh "$2"; }';

it.each([
  [['echo unsat', 'echo unsat'], 0],
  [['echo sat', 'echo unsat'], 1],
  [['echo unknown', 'echo unsat'], 1],
  [['echo "(error)"; echo unsat'], 1],
  [['echo unsat; exit 1'], 1],
  [[''], 1],
  [[], 1],
])('the documented cvc5 loop, given %j, exits with %i', (queries, status) =>
  withFolder((cwd) => {
    mkdirSync(join(cwd, 'queries'));
    for (const [index, text] of queries.entries()) writeFileSync(join(cwd, 'queries', `${index}.smt2`), text);
    expect(spawnSync('sh', ['-c', `${solver}\n${loop}`], { cwd }).status).toBe(status);
  }),
);
