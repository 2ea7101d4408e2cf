import { resolve } from 'node:path';
import {
  type DriveReport,
  driveBehaviours,
  generateBehaviours,
  type Model,
  openSpecification,
  type SpaceBehaviour,
} from '@synod/conformance';
import { openReplica } from '@synod/replica';
import { beforeAll, describe, expect, it } from 'vitest';
import { type DriveLogOptions, logAdapter } from './log.js';

const root = resolve(import.meta.dirname, '../../../../..');
const acceptors = ['a1', 'a2'];

let model: Model;
let behaviours: readonly SpaceBehaviour[];

beforeAll(async () => {
  model = await openSpecification({
    graph: resolve(root, 'traces/tlc/MCMultiPaxosLeader'),
    spec: resolve(root, 'specs/MCMultiPaxosLeader.tla'),
    cfg: resolve(root, 'specs/MCMultiPaxosLeader.cfg'),
  });
  ({ behaviours } = generateBehaviours(model.graph(), { cover: 'steps' }));
});

/** Drives the replicas through behaviours that cover the graph, or through the first `maxBehaviours` of them. */
async function drive(
  options: DriveLogOptions,
  maxBehaviours?: number,
): Promise<DriveReport & { readonly coveredTransitions: number }> {
  const coveredTransitions = new Set<string>();
  const bounds = { acceptors, quorums: [acceptors], lastBallot: 1, lastSlot: 2, noop: 'noop' };
  const report = await driveBehaviours(
    model,
    logAdapter(bounds, options),
    behaviours.slice(0, maxBehaviours),
    {
      shrink: false,
      onStep: (from, { label, to }) => void coveredTransitions.add(`${from} ${to} ${label.key}`),
    },
  );
  return { ...report, coveredTransitions: coveredTransitions.size };
}

describe('model-based test of the replicas against MCMultiPaxosLeader', () => {
  // To cover all 3,880 transitions with restarts, run `synod drive --model MCMultiPaxosLeader --roles --restart`.
  it('takes enabled steps and rejects disabled ones, with a restart before each step', async () => {
    const report = await drive({ restart: true }, 5);
    expect(report.failure?.message).toBeUndefined();
    expect(report).toMatchObject({ verdict: 'conforms', left: 0, warnings: [] });
    expect(report.coveredTransitions).toBeGreaterThan(150);
    expect(report.refusals).toBeGreaterThan(500);
  });

  it('detects replicas that lose their promises on restart', async () => {
    const losesState: typeof openReplica = (options, { records } = { records: [] }) =>
      openReplica(options, { records: records.filter(({ type }) => type !== 'promise') });
    expect((await drive({ openReplica: losesState }, 1)).failure).toBeUndefined();
    expect((await drive({ openReplica: losesState, restart: true }, 1)).failure?.kind).toBe('not-allowed');
  });
});
