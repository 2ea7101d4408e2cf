import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import {
  graphSpace,
  readExecution,
  type TraceCoverage,
  traceCoverage,
  validateTrace,
} from '@synod/conformance/internal';
import { beforeAll, describe, expect, it } from 'vitest';
import { openSubject, type Subject } from '../engines-agree/subjects.js';

const executions = join(import.meta.dirname, '../../../../../traces/executions');
const actions = ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'];

describe('coverage of MCPaxosTiny by the recorded executions', () => {
  let paxos: Subject;

  beforeAll(async () => {
    paxos = await openSubject('MCPaxosTiny');
  });

  async function measureCoverage(name: string): Promise<TraceCoverage> {
    const { formals, operators } = paxos.sampled;
    const space = graphSpace(paxos.graph, { parameters: true, formals, operators });
    const trace = await readExecution({
      chunks: createReadStream(join(executions, `${name}.ndjson`)),
      file: name,
    });
    return traceCoverage(validateTrace(trace, space), paxos.graph);
  }

  function labels({ steps }: TraceCoverage): readonly (string | undefined)[] {
    return steps.taken
      .map((step) => paxos.graph.labels[paxos.graph.stepLabels[step] as number]?.key)
      .toSorted();
  }

  it('includes every step if every step is traced', async () => {
    const coverage = await measureCoverage('paxos');
    expect(labels(coverage)).toEqual([
      'Phase1a(0)',
      'Phase1b(a1)',
      'Phase1b(a3)',
      'Phase2a(0, v2)',
      'Phase2b(a1)',
      'Phase2b(a2)',
      'Phase2b(a3)',
    ]);
    expect(coverage).toMatchObject({
      conforms: true,
      exact: true,
      steps: { perhaps: [] },
      states: { perhaps: [] },
      actions: { taken: actions, perhaps: [] },
    });
  });

  it('is smaller if only acceptors are traced', async () => {
    const coverage = await measureCoverage('paxos-acceptors-only');
    // From a3's promise on, all earlier messages have been sent in some order, so only one state is possible.
    expect(labels(coverage)).toEqual([
      'Phase1b(a2)',
      'Phase1b(a3)',
      'Phase2a(1, v2)',
      'Phase2b(a2)',
      'Phase2b(a3)',
    ]);
    expect(coverage.steps.perhaps).toHaveLength(42);
    // The leaders' actions are not traced, but count as covered because every matching behaviour takes them.
    expect(coverage).toMatchObject({ exact: true, actions: { taken: actions, perhaps: [] } });
  });

  it('includes only steps common to all orders if the time intervals of events overlap', async () => {
    const coverage = await measureCoverage('paxos-interval');
    // The two promises can occur in either order, giving two possible steps each. a2's vote must precede a1's.
    expect(labels(coverage)).toEqual([
      'Phase1a(0)',
      'Phase2a(0, v1)',
      'Phase2b(a1)',
      'Phase2b(a2)',
      'Phase2b(a3)',
    ]);
    expect(coverage.steps.perhaps).toHaveLength(4);
    expect(coverage).toMatchObject({ exact: true, actions: { taken: actions, perhaps: [] } });
  });
});
