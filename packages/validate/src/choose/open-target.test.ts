import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { reportTrace } from '@synod/trace-validation/internal';
import { beforeAll, describe, expect, it } from 'vitest';
import { searchOptions } from '../context.js';
import { type Execution, readExecutions } from '../run/executions.js';
import { createTargetOpener, type Target } from './open-target.js';

const root = join(import.meta.dirname, '../../../..');
const options = { shrink: true, suggestHidden: true };

describe('a diverging trace', () => {
  let execution: Execution;
  let target: Target;
  beforeAll(async () => {
    const file = join(root, 'traces/executions/consensus-two-values.ndjson');
    [execution] = (await readExecutions([file], {})) as [Execution];
    const choice = await createTargetOpener({
      options: { engine: 'graph' },
      search: searchOptions({}),
      progress: () => {},
      host: { openProject: () => openProject(root) },
    })(execution.trace);
    target = choice.target as Target;
  });

  it('is reported with a shrunk trace', () => {
    const report = reportTrace(execution.trace, target, execution.files, options);
    expect(report).toMatchObject({ verdict: 'diverges', warnings: [] });
    expect(report.divergence?.shrunk?.events).toHaveLength(2);
  });

  it('is still reported as diverging if shrinking times out', () => {
    let checks = 0;
    // The deadline is checked once for each of the two events.
    const expired = (): boolean => ++checks > 2;
    const report = reportTrace(execution.trace, target, execution.files, { ...options, expired });
    expect(report.verdict).toBe('diverges');
    expect(report.divergence).not.toHaveProperty('shrunk');
    expect(report.warnings).toEqual([
      expect.stringContaining('--shrink gave up: timed out after matching 1 event'),
      expect.stringContaining('the invariants could not be checked: timed out'),
    ]);
  });
});
