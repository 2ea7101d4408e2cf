import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { main, spawnSynod, withFolder } from './synod.js';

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
    const { status, stdout, stderr } = spawnSynod(['explore', file, '--json'], { env });
    expect(stderr).toMatch(/^synod: out of memory at \d+ MB; .* NODE_OPTIONS=--max-old-space-size=\d+\n$/);
    expect({ status, error: JSON.parse(stdout) }).toMatchObject({ status: 2, error: { exitCode: 2 } });
  });
});

/** A specification with infinitely many states, which prints a line once the search has started. */
const endless = `---- MODULE Endless ----
EXTENDS Naturals, TLC
VARIABLE n
Init == n = 0
Next == n' = n + 1 /\\ (n = 9 => PrintT("begun"))
====
`;

it('a signal reaches the worker thread that runs a command', async () => {
  await withFolder(async (dir) => {
    const file = join(dir, 'Endless.tla');
    writeFileSync(file, endless);
    writeFileSync(join(dir, 'Endless.cfg'), 'INIT Init NEXT Next');
    const args = [main, 'explore', file, '--tier', 'values', '--json'];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    const printed = text(child.stdout);
    await once(child.stderr, 'data');
    child.kill('SIGINT');
    expect(await once(child, 'exit')).toEqual([130, null]);
    expect(JSON.parse(await printed)).toMatchObject({ outcome: 'cancelled', exitCode: 130 });
  });
});
