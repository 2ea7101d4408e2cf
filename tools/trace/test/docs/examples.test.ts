import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Model, openSpecification } from '@synod/conformance/vitest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runInOneProcess } from '../../../../examples/two-phase-commit/src/in-one-process.js';
import { broken, rules } from '../../../../examples/two-phase-commit/src/protocol.js';
import { root } from '../synod.js';

// See also examples.long.test.ts (separate processes), example-pages.full.test.ts (READMEs) and installed.full.test.ts
// (installed copies).
describe('two-phase commit in one process', () => {
  const example = join(root, 'examples/two-phase-commit');
  const out = mkdtempSync(join(tmpdir(), 'synod-two-phase-'));
  const participants = ['p1', 'p2', 'p3'];
  let model: Model;

  beforeAll(async () => {
    model = await openSpecification({
      graph: join(example, 'export'),
      spec: join(example, 'TwoPhase.tla'),
      cfg: join(example, 'MCTwoPhase.cfg'),
    });
  });
  afterAll(() => rmSync(out, { recursive: true }));

  const runTrace = (seed: number, noVoters: readonly string[], activeRules = rules): string => {
    runInOneProcess({ participants, unable: noVoters, rules: activeRules, seed, out });
    return readFileSync(join(out, 'all.ndjson'), 'utf8');
  };

  it('conforms for any delivery order and any set of participants that cannot commit', () => {
    const runs = Array.from({ length: 16 }, (_, seed) =>
      runTrace(
        seed,
        participants.filter((_name, index) => (seed >> index) & 1),
      ),
    );
    expect(new Set(runs).size).toBeGreaterThan(8);
    for (const run of runs) expect(run).toConformTo(model);
  });

  it.each([
    ['hasty-coordinator', [], 'false: d = "commit" => yes = Participant '],
    ['deaf-coordinator', ['p2'], 'false: [type |-> "yes", from |-> p] \\in mail '],
    ['impatient-participant', [], 'false: [type |-> "decision", is |-> d] \\in mail '],
  ])('detects the bug %s', (bug, noVoters, conjunct) => {
    expect(() => expect(runTrace(1, noVoters, broken[bug])).toConformTo(model)).toThrow(conjunct);
  });
});
