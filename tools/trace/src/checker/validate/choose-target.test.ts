import { join } from 'node:path';
import { reportTrace } from '@synod/conformance';
import { openProject } from '@synod/models/internal';
import { beforeAll, describe, expect, it } from 'vitest';
import { chooser, type Target } from './choose-target.js';
import { type Execution, readExecutions } from './executions.js';

const root = join(import.meta.dirname, '../../../../..');
const options = { shrink: true, suggestHidden: true };

describe('an execution that diverges', () => {
  let execution: Execution;
  let target: Target;
  beforeAll(async () => {
    const file = join(root, 'traces/executions/consensus-two-values.ndjson');
    [execution] = (await readExecutions([file], {})) as [Execution];
    const choice = await chooser(() => openProject(root), { color: false, engine: 'graph' })(execution.trace);
    target = choice.target as Target;
  });

  it('is told with what would help', () => {
    const report = reportTrace(execution.trace, target, execution.files, options);
    expect(report).toMatchObject({ verdict: 'diverges', warnings: [] });
    expect(report.divergence?.shrunk?.events).toHaveLength(2);
  });

  it('diverges though the time is over before what would help is found', () => {
    let asked = 0;
    // Each of the two events is looked at once.
    const expired = (): boolean => ++asked > 2;
    const report = reportTrace(execution.trace, target, execution.files, { ...options, expired });
    expect(report.verdict).toBe('diverges');
    expect(report.divergence).not.toHaveProperty('shrunk');
    expect(report.warnings).toEqual([
      '--shrink gave up: time ran out when 1 event had been matched: give a longer --timeout.',
      expect.stringContaining('the invariants could not be checked: time ran out'),
    ]);
  });
});
