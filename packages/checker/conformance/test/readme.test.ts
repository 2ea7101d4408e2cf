import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import * as everything from '../src/index.js';
import { conforms } from './readme-example.js';
import { judge } from './readme-trace-example.js';

const file = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
const readme = file('../README.md');

const folder = mkdtempSync(join(tmpdir(), 'synod-readme-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

/** The module Switch, whose light is flipped like this. */
function moduleWith(flip: string): string {
  const path = join(folder, 'Switch.tla');
  const text = `VARIABLE on\nInit == on = FALSE\nFlip == ${flip}\nNext == Flip\nDark == ~on\n`;
  writeFileSync(path, `---- MODULE Switch ----\n${text}====\n`);
  writeFileSync(join(folder, 'Switch.cfg'), 'INIT Init NEXT Next');
  return path;
}

it.each(['readme-example.ts', 'readme-trace-example.ts'])('%s is the one in the README', (name) =>
  expect(readme).toContain(`\`\`\`ts\n${file(name)}\`\`\`\n`),
);

it('the example tells a switch that flips from one that sticks', async () => {
  const told = vi.spyOn(console, 'error').mockImplementation(() => {});
  expect(await conforms(moduleWith("on' = ~on"))).toBe(true);
  expect(told).not.toHaveBeenCalled();
  expect(await conforms(moduleWith("on' = TRUE"))).toBe(false);
  expect(told.mock.calls[0]?.[0]).toMatch(/^Switch in TypeScript differs from .*Flip/);
});

it('the example of traces tells one that conforms from one that does not', async () => {
  const flip = { action: 'Flip', state: { on: true } };
  const trace = (events: readonly object[]): string =>
    [{ trace: 1, spec: 'Switch' }, ...events].map((line) => JSON.stringify(line)).join('\n');
  const module = moduleWith("on' = ~on");
  expect(await judge(module, trace([flip]))).toBeUndefined();
  expect(await judge(module, trace([flip, flip]))).toMatch(/^line 3: Flip: Flip is possible in this state/);
});

it('a deprecated type of options is replaced by options', () => {
  const replaced = file('../src/deprecated.ts').matchAll(
    /@deprecated Use `(\w+)`\. \*\/\n {2}(\w*(?:Options|Limits|Source)),/g,
  );
  const pairs = Array.from(replaced, ([, by, name]) => `${name}: ${by}`);
  expect(pairs.length).toBeGreaterThan(5);
  expect(pairs.filter((pair) => !pair.endsWith('Options'))).toEqual([]);
});

it('every function that is not deprecated is in the README, and no other', () => {
  const deprecated = new Set(file('../src/deprecated.ts').match(/(?<=^ {2})\w+(?=,$)/gm));
  const documented = new Set(Array.from(readme.matchAll(/^\| `(\w+)` \|/gm), ([, name]) => name));
  expect([...documented].toSorted()).toEqual(
    Object.keys(everything)
      .filter((name) => !deprecated.has(name))
      .toSorted(),
  );
});
