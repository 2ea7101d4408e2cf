import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { spawnSynod, withFolder } from './synod.js';

/** A specification whose states grow without bound. */
const growing = `---- MODULE Grow ----
EXTENDS Naturals
VARIABLES s, n
Init == s = {} /\\ n = 0
Next == s' = s \\cup {[a |-> n, b |-> [i \\in 1..3000 |-> i + n]]} /\\ n' = n + 1
====
`;

it('running out of memory gives a one-line error with advice', async () => {
  await withFolder((dir) => {
    const file = join(dir, 'Grow.tla');
    writeFileSync(file, growing);
    writeFileSync(join(dir, 'Grow.cfg'), 'INIT Init NEXT Next');
    const env = { NODE_OPTIONS: '--max-old-space-size=40' };
    const { status, stdout, stderr } = spawnSynod(
      ['generate', '--spec', file, '--cover', 'steps', '--out', join(dir, 'out'), '--json'],
      { env },
    );
    expect(stderr).toMatch(/^synod: out of memory at \d+ MB; .* NODE_OPTIONS=--max-old-space-size=\d+\n$/);
    expect({ status, error: JSON.parse(stdout) }).toMatchObject({ status: 2, error: { exitCode: 2 } });
  });
});
