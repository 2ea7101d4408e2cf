// @module-tag go
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { buildHarness, runHarness } from '../src/libraries/harness.js';
import { readLibrary } from '../src/libraries/manifest.js';
import { problemsOf } from '../src/libraries/problems.js';
import { runTrial } from '../src/libraries/trial.js';
import { withTempDir } from '../src/measure/temp-dir.js';
import { goSuffix, hasGo } from './cluster.js';

// `npm run trials libraries` runs all seeds, bugs and libraries.
describe.skipIf(!hasGo)(`etcd-io/raft${goSuffix}`, { timeout: 600_000 }, () => {
  const library = readLibrary('etcd-raft');

  it('conforms under faults, and is rejected for its known bug and for seeded ones', async () => {
    const trial = await runTrial(library, { seeds: 6, bugs: ['figure-8', 'forgotten-vote', 'replay'] });
    expect(problemsOf(trial)).toEqual([]);
    const rules = [...trial.scenarios, ...trial.bugs]
      .flatMap(({ runs }) => runs.flatMap(({ oneFile, perServer }) => [oneFile, perServer]))
      .filter(({ verdict }) => verdict === 'diverges')
      .map(({ reason }) => reason);
    expect(new Set(rules)).toEqual(
      new Set(['LeaderHasMajority', 'CommitRule', 'PersistentState', 'ReplicasAgree']),
    );
    const replayed = trial.bugs.find(({ bug }) => bug.name === 'replay');
    expect(replayed?.runs.some(({ wrongState }) => wrongState !== undefined)).toBe(true);
  });

  it('writes the same trace for the same seed', () =>
    withTempDir(tmpdir(), async (dir, signal) => {
      const harness = await buildHarness(library, join(dir, 'harness'), signal);
      const traceOf = async (seed: number): Promise<string> => {
        await runHarness(harness, 'membership', seed, join(dir, 'run.ndjson'));
        return readFile(join(dir, 'run.ndjson'), 'utf8');
      };
      const first = await traceOf(2);
      expect(await traceOf(2)).toBe(first);
      expect(await traceOf(3)).not.toBe(first);
    }));
});
