import * as roles from '@synod/roles/internal';
import { type Move, type Protocol, productionProtocol, type Run, replay } from '@synod/simulator';
import { describe, expect, it } from 'vitest';
import type { SeededBug } from './bug.js';
import { seededBugs, undetectableBugs } from './catalogue.js';
import { equivalenceChecks } from './equivalence-checks.js';
import { evaluateBug } from './evaluate.js';
import { loadRoles } from './patch.js';
import { compacted, scenarios, threeNodes } from './scenario.js';
import { isKilled, type SimulationResult, testPaxos } from './simulate.js';

const limits = { seeds: 2000, crossCheckRuns: 0 };

function findBug(id: string): SeededBug {
  const match = [...seededBugs, ...undetectableBugs].find((bug) => bug.id === id);
  if (match === undefined) throw new Error(`unknown bug ${id}`);
  return match;
}

async function evaluate(bug: SeededBug, seeds: number = limits.seeds): Promise<SimulationResult> {
  return (await evaluateBug({ bug, limits: { ...limits, seeds } })).trial;
}

describe('seeded protocol bugs', () => {
  it.each([
    ['acceptor/promise-lower', /^(?:action|parameters)$/, /^event \d+, Phase1b\(n\d\): /],
    ['restart/promise-forgotten', /^(?:action|parameters)$/, /Phase1b\(n\d\)/],
    ['proposer/no-first-phase', /^action$/, /Phase2a\(\d+, [ABC]\): Phase2a is not enabled/],
    ['quorum/one-less', /^(?:action|parameters)$/, /Phase2a/],
    ['learner/one-vote-is-enough', /^observation$/, /have learned [ABC] .*but chosen is \{\}$/],
  ])('trace validation kills %s', async (id, kind, message) => {
    const { validation, runs } = await evaluate(findBug(id));
    expect(validation).toMatchObject({
      kind: expect.stringMatching(kind),
      seed: runs,
      sentence: expect.stringMatching(message),
    });
  });

  it('the agreement check alone detects that a minority is accepted as a quorum', async () => {
    const bug = findBug('quorum/one-less');
    const { trial } = await evaluateBug({ bug, limits: { seeds: 200, crossCheckRuns: 200 } });
    expect(trial.violations.agreement?.sentence).toMatch(
      /^n\d learned that [ABC] is chosen, but n\d had learned [ABC]\.$/,
    );
  });

  it('are tested deterministically', async () => {
    const bug = findBug('acceptor/promise-lower');
    expect(await evaluate(bug)).toEqual(await evaluate(bug));
  });

  it('a patch that changes nothing survives', async () => {
    const [patch] = findBug('acceptor/vote-below-promise').patches;
    if (patch === undefined) throw new Error('the bug has no patch');
    const noOp = { ...findBug('acceptor/vote-below-promise'), patches: [{ ...patch, replace: patch.find }] };
    const result = await evaluate(noOp, 40);
    expect(result).toEqual({ runs: 40, violations: {} });
    expect(isKilled(result)).toBe(false);
  });

  it('a patch that no longer applies is an error that names the bug', async () => {
    const stalePatch = {
      ...findBug('acceptor/vote-below-promise'),
      patches: [{ file: 'ballot.js', find: 'no such text', replace: '' }],
    };
    await expect(evaluate(stalePatch)).rejects.toMatchObject({
      code: 'file-changed',
      message: expect.stringMatching(
        /the source has changed: "no such text" does not occur; .* acceptor\/vote-below-promise/,
      ),
      place: { file: 'roles/dist/ballot.js' },
    });
    const missing = { ...stalePatch, patches: [{ file: 'none.js', find: 'a', replace: 'b' }] };
    await expect(evaluate(missing)).rejects.toMatchObject({
      code: 'file-changed',
      place: { file: 'roles/dist/none.js' },
    });
  });

  it('a patch affects only a copy of the code, not the production module', async () => {
    const patchedRoles = await loadRoles(findBug('ballot/shared-slice'));
    const cluster = threeNodes.cluster;
    expect(patchedRoles.nextBallot(cluster, 'n2', -1)).toBe(0);
    expect(roles.nextBallot(cluster, 'n2', -1)).toBe(1);
  });
});

describe('n1 and n2 have chosen A, n2 loses its disk, and n3 proposes B', () => {
  /** The moves in which `proposer` gets `value` chosen, with itself and `other` as the quorum. */
  const choose = (proposer: string, other: string, value: string, bal: number): readonly Move[] => {
    const deliver = (type: string, from: string, to: string): Move => ({
      move: 'deliver',
      from,
      to,
      type,
      bal,
    });
    const sync = [proposer, other].map((node): Move => ({ move: 'sync', node }));
    return [
      { move: 'propose', node: proposer, value },
      ...sync,
      ...[proposer, other].map((to) => deliver('1a', proposer, to)),
      ...sync,
      ...[proposer, other].map((from) => deliver('1b', from, proposer)),
      ...[proposer, other].map((to) => deliver('2a', proposer, to)),
      ...sync,
      ...[proposer, other].map((from) => deliver('2b', from, proposer)),
    ];
  };
  const handshake = (from: string, to: string): Move => ({ move: 'greet', from, to });
  const moves: readonly Move[] = [
    ...choose('n1', 'n2', 'A', 0),
    { move: 'crash', node: 'n2' },
    { move: 'empty', node: 'n2' },
    { move: 'restart', node: 'n2' },
    ...['n1', 'n3'].flatMap((other) => [handshake('n2', other), handshake(other, 'n2')]),
    { move: 'crash', node: 'n1' },
    ...choose('n3', 'n2', 'B', 2),
  ];
  const run = (protocol: Protocol): Run => replay({ cluster: threeNodes.cluster, moves }, { protocol });

  it('B is not chosen', () => {
    const { learned, violations } = run(productionProtocol);
    expect(learned).toEqual([{ node: 'n1', val: 'A', bal: 0 }]);
    expect(violations).toEqual([]);
  });

  it.each(['acquaintance/emptied-votes', 'acquaintance/newest-confirmed'])(
    'B is also chosen with %s',
    async (id) => {
      const { violations } = run(await loadRoles(findBug(id)));
      expect(violations).toContainEqual(
        expect.objectContaining({
          type: 'agreement',
          message: 'n3 learned that B is chosen, but n1 had learned A.',
        }),
      );
    },
  );
});

describe('the unmodified protocol', () => {
  it.each(scenarios)('passes all checks: $name', async (scenario) => {
    const { trial } = await evaluateBug({
      bug: { id: 'none', patches: [], scenario },
      limits: { seeds: 15, crossCheckRuns: 0 },
    });
    expect(trial).toEqual({ runs: scenario.check === undefined ? 15 : 1, violations: {} });
  });

  it('fails the test if a role throws', () => {
    const broken = {
      ...roles,
      node: (): never => {
        throw new Error('no');
      },
    };
    expect(() => testPaxos(broken as never, compacted, limits)).toThrow('no');
  });
});

describe('undetectable bugs', () => {
  it.each(undetectableBugs)('$id survives', async (bug) => {
    expect(isKilled(await evaluate(bug, 10))).toBe(false);
  });

  it.each([...equivalenceChecks])(
    '%s behaves like the production code in every case of its equivalence check',
    async (id, check) => {
      const { tried, difference } = check(await loadRoles(findBug(id)), roles);
      expect(difference).toBeUndefined();
      expect(tried).toBeGreaterThan(500);
    },
  );

  it.each([
    ['acceptor/votes-twice', 'acceptor/votes-old-value'],
    ['proposer/last-of-the-highest', 'proposer/last-reported'],
    ['host/picks-what-is-ready', 'host/does-not-wait'],
  ])('the equivalence check of %s distinguishes %s from the production code', async (id, other) => {
    const check = equivalenceChecks.get(id);
    expect(check?.(await loadRoles(findBug(other)), roles).difference).toMatch(/./);
  });
});
