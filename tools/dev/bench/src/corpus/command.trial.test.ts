import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';

const bench = fileURLToPath(new URL('../../dist/bench-main.js', import.meta.url));

const counter = String.raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n < 3 /\ n' = n + 1
Low == n < 2
====`;

it('compares Synod with TLC on a directory of models, and exits with 1 on a disagreement', {
  timeout: 300_000,
}, () => {
  const scratch = mkdtempSync(join(tmpdir(), 'synod-corpus-'));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const [dir, cache] = [join(scratch, 'models'), join(scratch, 'tlc.json')];
  mkdirSync(dir);
  writeFileSync(join(dir, 'Counter.tla'), counter);
  writeFileSync(join(dir, 'Counter.cfg'), 'INIT Init NEXT Next');
  writeFileSync(join(dir, 'CounterLow.cfg'), 'INIT Init NEXT Next INVARIANT Low');
  writeFileSync(join(dir, 'CounterTypo.cfg'), 'INIT Init NEXT Nxet');
  const files = readdirSync(dir);
  const run = (...options: string[]): { status: number | null; stdout: string } =>
    spawnSync(process.execPath, [bench, 'corpus', dir, '--tlc', cache, ...options], { encoding: 'utf8' });

  const first = run();
  expect(first.stdout).toContain('4 models: agrees 4, unsupported 0, not comparable 0, disagrees 0');
  expect(first.stdout).toMatch(/^Counter \(no deadlock check\) +4 +4 +holds/m);
  expect(first.status).toBe(0);
  expect(readdirSync(dir)).toEqual(files);

  writeFileSync(cache, readFileSync(cache, 'utf8').replace('"distinct": 4', '"distinct": 5'));
  const second = run();
  expect(second.stdout).toContain('Counter (no deadlock check): Synod: 4 distinct states; TLC: 5');
  expect(second.status).toBe(1);
  expect(run('--only', 'Nothing').status).toBe(2);
});
