import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import 'synod/conformance/vitest';
import { afterAll, expect, it } from 'vitest';
import { runInOneProcess } from '../src/in-one-process.ts';
import { rules } from '../src/protocol.ts';
import { model } from './model.ts';

const participants = ['p1', 'p2', 'p3'];
const dir = mkdtempSync(join(tmpdir(), 'two-phase-commit-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Runs of the program, which vary in the participants that vote no and in the order of message delivery. */
const runs = Array.from({ length: 200 }, (_, seed) => {
  const out = join(dir, `${seed}`);
  mkdirSync(out);
  const unable = participants.filter((_, index) => (seed >> index) & 1);
  runInOneProcess({ participants, unable, rules, seed, out });
  return join(out, 'all.ndjson');
});

// The specification allows more than the program does, such as aborting without a reason or receiving a message twice.
it("the program's recorded runs cover a third of the transitions", () => {
  expect(runs).toCover(model, { actions: 100, states: 46, steps: 32 });
});
