import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import * as everything from '../src/index.js';
import { conforms } from './readme-example.js';
import { validate } from './readme-trace-example.js';

const file = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
const readme = file('../README.md');

const dir = mkdtempSync(join(tmpdir(), 'synod-readme-'));
afterAll(() => rmSync(dir, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

/** Writes the module Switch with the given definition of Flip. */
function moduleWith(flip: string): string {
  const path = join(dir, 'Switch.tla');
  const text = `VARIABLE on\nInit == on = FALSE\nFlip == ${flip}\nNext == Flip\nDark == ~on\n`;
  writeFileSync(path, `---- MODULE Switch ----\n${text}====\n`);
  writeFileSync(join(dir, 'Switch.cfg'), 'INIT Init NEXT Next');
  return path;
}

it.each(['readme-example.ts', 'readme-trace-example.ts'])('the README shows %s', (name) =>
  expect(readme).toContain(`\`\`\`ts\n${file(name).replaceAll("'@synod/", "'synod/")}\`\`\`\n`),
);

it('the transcription example distinguishes a working switch from a stuck one', async () => {
  const errorLog = vi.spyOn(console, 'error').mockImplementation(() => {});
  expect(await conforms(moduleWith("on' = ~on"))).toBe(true);
  expect(errorLog).not.toHaveBeenCalled();
  expect(await conforms(moduleWith("on' = TRUE"))).toBe(false);
  expect(errorLog.mock.calls[0]?.[0]).toMatch(/^Switch in TypeScript differs from .*Flip/);
});

it('the trace example distinguishes a conforming trace from a diverging one', async () => {
  const flip = { action: 'Flip', state: { on: true } };
  const trace = (events: readonly object[]): string =>
    [{ trace: 1, spec: 'Switch' }, ...events].map((line) => JSON.stringify(line)).join('\n');
  const module = moduleWith("on' = ~on");
  expect(await validate(module, trace([flip]))).toBeUndefined();
  expect(await validate(module, trace([flip, flip]))).toMatch(/^line 3: Flip: Flip is enabled in this state/);
});

it('the README lists exactly the exported functions', () => {
  const documented = new Set(Array.from(readme.matchAll(/^\| `(\w+)` \|/gm), ([, name]) => name));
  expect([...documented].toSorted()).toEqual(Object.keys(everything).toSorted());
});
