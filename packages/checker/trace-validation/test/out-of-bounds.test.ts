import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSpecification } from '@synod/state-space/node/internal';
import { afterAll, expect, it } from 'vitest';
import { readTrace } from '../src/read/parser.js';
import { checkTrace } from '../src/run/check-trace.js';
import { rejectionOf } from './traces.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-bounds-'));
afterAll(() => rmSync(dir, { recursive: true }));

/** Validates a trace of increasing round numbers against a model bounded to 0..2. */
async function verdictFor(name: string, range: string, cfg: string, rounds: readonly number[]) {
  const module = `---- MODULE ${name} ----
EXTENDS Integers
CONSTANTS Most, Other
VARIABLE round
Small == 0..2
Init == round = -1
Begin(n) == n > round /\\ round' = n
Next == \\E n \\in ${range} : Begin(n)
====
`;
  const [spec, config] = [join(dir, `${name}.tla`), join(dir, `${name}.cfg`)];
  writeFileSync(spec, module);
  writeFileSync(config, `CONSTANTS Other = 7\n${cfg}\nINIT Init\nNEXT Next\n`);
  const events = rounds.map((n) => ({ action: 'Begin', params: [n] }));
  const lines = [{ trace: 1, spec: name }, ...events].map((line) => `${JSON.stringify(line)}\n`);
  const trace = await readTrace({ chunks: lines, file: 'run' });
  return checkTrace(trace, await openSpecification({ spec, cfg: config }), ['run']).report.verdict;
}

it.each([
  ['Highest', '0..Most', 'Most = 2', 'Most is 2'],
  ['Count', '0..(Most - 1)', 'Most = 3', 'Most is 3'],
  ['Naturals2', 'Nat', 'Most = 1 Nat <- Small', 'Nat is {0, 1, 2}'],
])(
  'a number outside the bounds of the model %s is inconclusive, not a divergence',
  async (name, range, cfg, bound) => {
    expect(await rejectionOf(() => verdictFor(name, range, cfg, [1, 5]))).toContain(
      `Begin has n = 5, but ${bound} in the model`,
    );
    expect(await verdictFor(name, range, cfg, [1, 0, 5])).toBe('diverges');
    expect(await verdictFor(name, range, cfg, [1, 2])).toBe('conforms');
  },
);

it('a number outside a range that does not depend on a constant is a divergence', async () => {
  expect(await verdictFor('Fixed', '0..2', 'Most = 5', [1, 5])).toBe('diverges');
});
