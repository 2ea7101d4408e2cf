import { resolve } from 'node:path';
import {
  type DriveReport,
  driveBehaviours,
  generateBehaviours,
  type Model,
  openSpecification,
  type SpaceBehaviour,
} from '@synod/conformance';
import { acceptor, type Input, proposer, type Role } from '@synod/roles';
import { beforeAll, describe, expect, it } from 'vitest';
import type { DrivenRoles } from './roles.js';
import { type DriveRolesOptions, rolesAdapter } from './roles.js';

const acceptors = ['a1', 'a2', 'a3'];
const quorums = [
  ['a1', 'a2'],
  ['a1', 'a3'],
  ['a2', 'a3'],
];
const root = resolve(import.meta.dirname, '../../../../..');

let model: Model;
let behaviours: readonly SpaceBehaviour[];

beforeAll(async () => {
  model = await openSpecification({
    graph: resolve(root, 'traces/tlc/MCPaxosTiny'),
    spec: resolve(root, 'specs/MCPaxosTiny.tla'),
    cfg: resolve(root, 'specs/MCPaxosTiny.cfg'),
  });
  ({ behaviours } = generateBehaviours(model.graph(), { cover: 'steps' }));
});

/**
 * Drives the roles through behaviours that cover MCPaxosTiny, or through the first `maxBehaviours` of them. The report
 * includes the number of distinct transitions covered.
 */
async function drive(
  options: DriveRolesOptions,
  maxBehaviours?: number,
): Promise<DriveReport & { readonly coveredTransitions: number }> {
  const coveredTransitions = new Set<string>();
  const adapter = rolesAdapter({ acceptors, quorums, lastBallot: 1 }, options);
  const report = await driveBehaviours(model, adapter, behaviours.slice(0, maxBehaviours), {
    shrink: false,
    onStep: (from, { label, to }) => void coveredTransitions.add(`${from} ${to} ${label.key}`),
  });
  return { ...report, coveredTransitions: coveredTransitions.size };
}

describe('model-based test of the roles against MCPaxosTiny', () => {
  // To cover all transitions with restarts, run `synod drive --model MCPaxosTiny --roles --restart`.
  it('takes enabled steps and rejects disabled ones, with a restart before each step', async () => {
    const report = await drive({ restart: true }, 40);
    expect(report).toMatchObject({ verdict: 'conforms', behaviours: 40, left: 0, warnings: [] });
    expect(report.coveredTransitions).toBeGreaterThan(400);
    expect(report.refusals).toBeGreaterThan(100);
  });
});

/** Overrides some methods of a role. */
function withOverrides<S>(role: Role<S>, change: Partial<Role<S>>): Role<S> {
  return { ...role, ...change };
}

const losesPromise: DrivenRoles['acceptor'] = (id, cluster) =>
  withOverrides(acceptor(id, cluster), { restore: (state) => state });

const votesBelowPromise: DrivenRoles['acceptor'] = (id, cluster) => {
  const role = acceptor(id, cluster);
  const isVote = (input: Input): boolean => input.type === 'message' && input.message.type === '2a';
  return withOverrides(role, {
    step: (state, input) => role.step(isVote(input) ? { ...state, maxBal: -1 } : state, input),
  });
};

const promisesTwice: DrivenRoles['acceptor'] = (id, cluster) => {
  const role = acceptor(id, cluster);
  const isPrepare = (input: Input): boolean => input.type === 'message' && input.message.type === '1a';
  return withOverrides(role, {
    step: (state, input) => role.step(isPrepare(input) ? { ...state, maxBal: -1 } : state, input),
  });
};

const ignoresVotes: DrivenRoles['proposer'] = (id, cluster) => {
  const role = proposer(id, cluster);
  const dropVote = (input: Input): Input =>
    input.type === 'message' && input.message.type === '1b'
      ? { ...input, message: { ...input.message, mbal: -1, mval: undefined } }
      : input;
  return withOverrides(role, { step: (state, input) => role.step(state, dropVote(input)) });
};

const reusesBallot: DrivenRoles['proposer'] = (id, cluster) =>
  withOverrides(proposer(id, cluster), { restore: (state) => state });

const singletonQuorums: DrivenRoles['proposer'] = (id, cluster) =>
  proposer(id, { ...cluster, quorums: { type: 'explicit', quorums: acceptors.map((one) => [one]) } });

const onlyOneQuorum: DrivenRoles['proposer'] = (id, cluster) =>
  proposer(id, { ...cluster, quorums: { type: 'explicit', quorums: [['a1', 'a2']] } });

describe('model-based testing detects', () => {
  it.each<[string, boolean, Partial<DrivenRoles>, string]>([
    ['an acceptor that forgets its promise', true, { acceptor: losesPromise }, 'changed'],
    ['an acceptor that votes below its promise', false, { acceptor: votesBelowPromise }, 'not-allowed'],
    ['an acceptor that promises again', false, { acceptor: promisesTwice }, 'not-allowed'],
    ['a proposer that ignores reported votes', false, { proposer: ignoresVotes }, 'not-allowed'],
    ['a proposer that reuses its ballot', true, { proposer: reusesBallot }, 'not-allowed'],
    ['a proposer that treats one promise as a quorum', false, { proposer: singletonQuorums }, 'not-allowed'],
    ['a proposer that knows only one quorum', false, { proposer: onlyOneQuorum }, 'refused'],
  ])('%s (restart: %s)', async (_, restart, buggy, kind) => {
    const { failure } = await drive({ restart, roles: { acceptor, proposer, ...buggy } });
    expect(failure?.kind).toBe(kind);
  });

  it('recovery bugs only if restarts are enabled', async () => {
    const roles = { acceptor: losesPromise, proposer: reusesBallot };
    const without = await drive({ roles }, 10);
    expect(without).toMatchObject({ verdict: 'conforms', behaviours: 10 });
    const { verdict } = await drive({ roles, restart: true }, 10);
    expect(verdict).toBe('diverges');
  });
});
