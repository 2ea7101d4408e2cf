import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { entryPoints, recommendedEntryPoints } from '../packages.mjs';
import { root } from './run.js';

const entries = entryPoints(root);

function tierOf(name: string): string {
  if (recommendedEntryPoints.includes(name)) return 'Recommended';
  return name.endsWith('/internal') ? 'Internal' : 'Low-level';
}

it('every recommended entry point exists', () => {
  expect(entries.map(({ name }) => name)).toEqual(expect.arrayContaining([...recommendedEntryPoints]));
});

it.each(entries)('$name states its API tier in its package doc comment', ({ name, dir, types }) => {
  const declarations = readFileSync(join(root, dir, types), 'utf8');
  const [header = ''] = /^\/\*\*.*?\*\//s.exec(declarations) ?? [];
  expect(header).toContain('@packageDocumentation');
  expect(/(Low-level|Internal) API\b/.exec(header)?.[1] ?? 'Recommended').toBe(tierOf(name));
});

it.each(['Recommended', 'Low-level'])('docs/reference/api.md lists exactly the %s entry points', (tier) => {
  const sections = readFileSync(join(root, 'docs/reference/api.md'), 'utf8').split(/^## /m);
  const section = sections.find((text) => text.startsWith(tier)) ?? '';
  const firstCells = section.match(/^\|[^|]*/gm)?.join() ?? '';
  const listed = Array.from(firstCells.matchAll(/`(synod[^`]*)`/g), ([, name]) => name);
  const expected = entries.map(({ name }) => name).filter((name) => tierOf(name) === tier);
  expect(listed.toSorted()).toEqual(expected.toSorted());
});

it('the installed package exports every entry point except the internal ones', () => {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const names = entries.map(({ name }) => name).filter((name) => tierOf(name) !== 'Internal');
  expect(
    Object.keys(exports)
      .map((path) => path.replace('.', 'synod'))
      .toSorted(),
  ).toEqual([...names, 'synod/package.json'].toSorted());
});
