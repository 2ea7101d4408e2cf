import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as tla from '../src/index.js';
import * as functions from '../src/values/functions.js';
import * as operators from '../src/values/operators.js';
import * as scalars from '../src/values/scalars.js';
import * as sequences from '../src/values/sequences.js';
import * as sets from '../src/values/standard-sets.js';

const page = readFileSync(new URL('../../../../docs/reference/tla-operators.md', import.meta.url), 'utf8');
const tables = page.match(/^\| TLA\+ \| TypeScript \|\n(?:\|.*\n)+/gm) ?? [];
const cells = tables.flatMap((table) => table.split('\n').map((row) => row.split(' | ')[1] ?? ''));
// Placeholders have one letter, or are arguments. A method's name follows a dot.
const names = cells.flatMap((cell) => cell.match(/(?<![.\w])\w{2,}(?=\()|(?<=`)[A-Z]\w+(?=`)/g) ?? []);

test('the tables of operators name only exports, and every operator', () => {
  expect(names.filter((name) => !(name in tla))).toEqual([]);
  const exported = Object.keys({ ...functions, ...operators, ...scalars, ...sequences, ...sets });
  const unlisted = exported.filter((name) => name in tla && !names.includes(name));
  expect(unlisted.toSorted()).toEqual(['equalSets', 'isFunctionOn']);
  const ordered = cells.flatMap((cell) => /tlcOrder\(names\)\.(\w+)/.exec(cell)?.[1] ?? []);
  expect(ordered).toEqual(Object.keys(tla.tlcOrder([])));
});

test('the examples give the results in their comments', () => {
  const results = Array.from(page.matchAll(/```ts\nimport (\{.*?\}).*?\n(.*?)```/gs), ([, imports, body]) => {
    const code = body?.replaceAll(/^(?!const)(\w.*); \/\/.*/gm, 'yield $1;');
    // oxlint-disable-next-line typescript/no-implied-eval
    return [...new Function(`return function* (${imports}) {${code}}`)()(tla)];
  });
  expect(results).toEqual([[2, true], ['working']]);
});
