import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkModel } from '../src/index.js';

it('reports a failed refinement that takes too long to explain', { timeout: 60_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-slow-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x' = 2]_x
Slow == x > 0 /\ \E s \in SUBSET (1..14) : \E t \in SUBSET (1..14) : s = t /\ x' = 9
R == x = 0 /\ [][Slow]_x
====`;
  writeFileSync(join(dir, 'M.tla'), text);
  writeFileSync(join(dir, 'M.cfg'), 'SPECIFICATION Spec PROPERTY R');
  expect((await checkModel(join(dir, 'M.tla'))).verdict).toBe('violated');
});
