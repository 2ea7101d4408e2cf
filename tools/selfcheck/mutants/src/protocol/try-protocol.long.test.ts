import * as roles from '@synod/roles';
import { deployed, type Move, type Protocol, type Run, replay } from '@synod/simulator';
import { describe, expect, it } from 'vitest';
import { judge } from './judge-mistake.js';
import { loadRoles } from './load-copy.js';
import type { Mistake } from './mistake.js';
import { hiddenMistakes, mistakes } from './mistake-catalogue.js';
import { witnesses } from './mistakes/hidden-witnesses.js';
import { compacted, scenarios, three } from './scenario.js';
import { isCaught, type Trial, tryProtocol } from './try-protocol.js';

const bounds = { seeds: 2000, alone: 0 };

function known(id: string): Mistake {
  const found = [...mistakes, ...hiddenMistakes].find((one) => one.id === id);
  if (found === undefined) throw new Error(`there is no ${id}`);
  return found;
}

async function trial(mistake: Mistake, seeds: number = bounds.seeds): Promise<Trial> {
  return (await judge({ mistake, bounds: { ...bounds, seeds } })).trial;
}

describe('trying mistakes in the protocol', { timeout: 120_000 }, () => {
  it.each([
    ['acceptor/promise-lower', /^(?:action|parameters)$/, /^event \d+, Phase1b\(n\d\): /],
    ['restart/promise-forgotten', /^(?:action|parameters)$/, /Phase1b\(n\d\)/],
    ['proposer/no-first-phase', /^action$/, /Phase2a\(\d+, [ABC]\): Phase2a is not possible in this state$/],
    ['quorum/one-less', /^(?:action|parameters)$/, /Phase2a/],
    ['learner/one-vote-is-enough', /^observation$/, /learners know of [ABC], and chosen is \{\}$/],
  ])('%s is caught by validation', async (id, kind, sentence) => {
    const { validation, runs } = await trial(known(id));
    expect(validation).toMatchObject({
      kind: expect.stringMatching(kind),
      seed: runs,
      sentence: expect.stringMatching(sentence),
    });
  });

  it('agreement alone catches a quorum of less than half', async () => {
    const mistake = known('quorum/one-less');
    const { trial: tried } = await judge({ mistake, bounds: { seeds: 200, alone: 200 } });
    expect(tried.violations.agreement?.sentence).toMatch(
      /^n\d knows that [ABC] is chosen, n\d knew [ABC]\.$/,
    );
  });

  it('finds the same again', async () => {
    const mistake = known('acceptor/promise-lower');
    expect(await trial(mistake)).toEqual(await trial(mistake));
  });

  it('one that changes nothing survives', async () => {
    const [patch] = known('acceptor/vote-below-promise').patches;
    if (patch === undefined) throw new Error('it has no patch');
    const nothing = { ...known('acceptor/vote-below-promise'), patches: [{ ...patch, replace: patch.find }] };
    const tried = await trial(nothing, 40);
    expect(tried).toEqual({ runs: 40, violations: {} });
    expect(isCaught(tried)).toBe(false);
  });

  it('one whose text is gone is an error that names it', async () => {
    const gone = {
      ...known('acceptor/vote-below-promise'),
      patches: [{ file: 'ballot.js', find: 'no such text', replace: '' }],
    };
    await expect(trial(gone)).rejects.toMatchObject({
      code: 'file-changed',
      message: expect.stringMatching(
        /the source has changed: "no such text" is not there, .* acceptor\/vote-below-promise/,
      ),
      place: { file: 'roles/dist/ballot.js' },
    });
    const missing = { ...gone, patches: [{ file: 'none.js', find: 'a', replace: 'b' }] };
    await expect(trial(missing)).rejects.toMatchObject({
      code: 'file-changed',
      place: { file: 'roles/dist/none.js' },
    });
  });

  it('a copy is not the deployed code, which stays as it is', async () => {
    const damaged = await loadRoles(known('ballot/shared-slice'));
    const cluster = three.cluster;
    expect(damaged.nextBallot(cluster, 'n2', -1)).toBe(0);
    expect(roles.nextBallot(cluster, 'n2', -1)).toBe(1);
  });
});

describe('n1 and n2 have chosen A, n2 is emptied, and n3 wants B', () => {
  /** Two nodes choose what one of them wants. */
  const choose = (one: string, other: string, value: string, bal: number): readonly Move[] => {
    const deliver = (type: string, from: string, to: string): Move => ({
      move: 'deliver',
      from,
      to,
      type,
      bal,
    });
    const sync = [one, other].map((node): Move => ({ move: 'sync', node }));
    return [
      { move: 'propose', node: one, value },
      ...sync,
      ...[one, other].map((to) => deliver('1a', one, to)),
      ...sync,
      ...[one, other].map((from) => deliver('1b', from, one)),
      ...[one, other].map((to) => deliver('2a', one, to)),
      ...sync,
      ...[one, other].map((from) => deliver('2b', from, one)),
    ];
  };
  const greet = (from: string, to: string): Move => ({ move: 'greet', from, to });
  const moves: readonly Move[] = [
    ...choose('n1', 'n2', 'A', 0),
    { move: 'crash', node: 'n2' },
    { move: 'empty', node: 'n2' },
    { move: 'restart', node: 'n2' },
    ...['n1', 'n3'].flatMap((other) => [greet('n2', other), greet(other, 'n2')]),
    { move: 'crash', node: 'n1' },
    ...choose('n3', 'n2', 'B', 2),
  ];
  const run = (protocol: Protocol): Run => replay({ cluster: three.cluster, moves }, { protocol });

  it('B is not chosen', () => {
    const { learned, violations } = run(deployed);
    expect(learned).toEqual([{ node: 'n1', val: 'A', bal: 0 }]);
    expect(violations).toEqual([]);
  });

  it.each(['acquaintance/emptied-votes', 'acquaintance/newest-confirmed'])(
    'B is, too, with %s',
    async (id) => {
      const { violations } = run(await loadRoles(known(id)));
      expect(violations).toContainEqual(
        expect.objectContaining({
          type: 'agreement',
          message: 'n3 knows that B is chosen, n1 knew A.',
        }),
      );
    },
  );
});

describe('the deployed protocol', { timeout: 120_000 }, () => {
  it.each(scenarios)('is accepted: $name', async (scenario) => {
    const { trial: tried } = await judge({
      mistake: { id: 'none', patches: [], scenario },
      bounds: { seeds: 15, alone: 0 },
    });
    expect(tried).toEqual({ runs: scenario.check === undefined ? 15 : 1, violations: {} });
  });

  it('is not accepted where a role fails', () => {
    const broken = {
      ...roles,
      node: (): never => {
        throw new Error('no');
      },
    };
    expect(() => tryProtocol(broken as never, compacted, bounds)).toThrow('no');
  });
});

describe('what cannot be caught', { timeout: 120_000 }, () => {
  it.each(hiddenMistakes)('$id is accepted', async (mistake) => {
    expect(isCaught(await trial(mistake, 10))).toBe(false);
  });

  it.each([...witnesses])('%s is the same wherever its proof says so', async (id, witness) => {
    const { tried, difference } = witness(await loadRoles(known(id)), roles);
    expect(difference).toBeUndefined();
    expect(tried).toBeGreaterThan(500);
  });

  it.each([
    ['acceptor/votes-twice', 'acceptor/votes-old-value'],
    ['proposer/last-of-the-highest', 'proposer/last-reported'],
    ['host/picks-what-is-ready', 'host/does-not-wait'],
  ])('the witness of %s shows that %s is another thing', async (id, other) => {
    const witness = witnesses.get(id);
    expect(witness?.(await loadRoles(known(other)), roles).difference).toMatch(/./);
  });
});
