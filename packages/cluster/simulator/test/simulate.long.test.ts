import { createHash } from 'node:crypto';
import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { allFaults, outcomeOf, productionProtocol, replay, scheduleText, simulate } from '../src/index.js';
import { type FaultName, faultNames, noFaults } from '../src/simulation/fault-rates.js';
import { conforms, run, shapes } from './support.js';

const seeds = (count: number): readonly number[] => Array.from({ length: count }, (_, seed) => seed);

describe('determinism', () => {
  it('the same seed gives the same run', () => {
    for (const seed of seeds(5)) expect(JSON.stringify(run(seed))).toBe(JSON.stringify(run(seed)));
  });

  it.each<[string, ReadonlySet<FaultName>, string, string]>([
    [
      'with all faults',
      allFaults,
      '161f325c7b10ef231549c0aa75874b08157232471599b2232a0634aa8a93c501',
      '987fa801566a66935417d93fe8dac875daeb285b473d5b38dd34533c33ef367f',
    ],
    [
      'without failed syncs and lost WALs',
      new Set(faultNames.filter((fault) => fault !== 'failed-sync' && fault !== 'lost-ledger')),
      '2d8bf5445097a6c67d1d3adc422883121e0e559d38b7a79ae718be927e52a7a7',
      'a4bf2b271203822b28cd28e3d70368b34c1a237f4e9621a74264a2e9f28dbaf2',
    ],
  ])('schedules match the recorded digests, %s', (_, faults, one, many) => {
    const digest = (sample: readonly number[]): string =>
      createHash('sha256')
        .update(sample.map((seed) => scheduleText(run(seed, { faults }).schedule)).join(''))
        .digest('hex');
    expect([digest([1]), digest(seeds(50))]).toEqual([one, many]);
  });

  it('seeds across the whole range give distinct runs', () => {
    const sample = [0, 1, 2 ** 31, 2 ** 32, 2 ** 32 + 1, 2 ** 53 - 1];
    const texts = sample.map((seed) => JSON.stringify(run(seed).schedule.moves));
    expect(new Set(texts).size).toBe(sample.length);
  });

  it('a replay reproduces the run', () => {
    for (const seed of seeds(10)) {
      const first = run(seed);
      expect(replay(first.schedule)).toEqual(first);
    }
  });

  it('rejects an empty list of values', () => {
    expect(() => run(0, { values: [] })).toThrow('at least one value');
  });
});

describe('faults', () => {
  const countFaults = (faults: ReadonlySet<FaultName>, runs = 15): Map<FaultName, number> => {
    const counts = new Map<FaultName, number>();
    for (const seed of seeds(runs)) {
      run(seed, { faults, count: (fault) => counts.set(fault, (counts.get(fault) ?? 0) + 1) });
    }
    return counts;
  };

  it('every fault occurs', () => {
    const counts = countFaults(allFaults, 60);
    for (const fault of faultNames) expect([fault, (counts.get(fault) ?? 0) > 2]).toEqual([fault, true]);
  });

  it.each(faultNames.filter((fault) => fault !== 'torn'))('%s can be injected alone', (fault) => {
    expect([...countFaults(new Set([fault])).keys()]).toEqual([fault]);
  });

  it('none occur if none are enabled, and all learners learn the value', () => {
    expect(countFaults(noFaults).size).toBe(0);
    for (const seed of seeds(10)) {
      const { learned, schedule } = run(seed, { faults: noFaults });
      expect(new Set(learned.map(({ node }) => node)).size).toBe(3);
      expect(schedule.moves.every(({ move }) => move !== 'lose' && move !== 'crash')).toBe(true);
    }
  });

  it('crashes occur at every crash point', () => {
    const crashes = seeds(100)
      .flatMap((seed) => run(seed).schedule.moves)
      .filter((move) => move.move === 'crash');
    expect(crashes.some(({ between }) => between === 'ledger')).toBe(true);
    expect(crashes.some(({ between }) => between === 'trace')).toBe(true);
    expect(crashes.some(({ kept = 0 }) => kept > 0)).toBe(true);
    expect(crashes.some(({ sync }) => sync === 'failed')).toBe(true);
    expect(crashes.some((crash) => Object.keys(crash).length === 2)).toBe(true);
  });
});

describe.each(Object.entries(shapes))('with all faults, in the cluster: %s', (_, cluster) => {
  const count = 10;

  it('no property is violated, and every trace conforms to Paxos.tla', async () => {
    for (const seed of seeds(count)) {
      const one = run(seed, { cluster });
      expect([seed, one.violations]).toEqual([seed, []]);
      expect([seed, await conforms(one)]).toEqual([seed, true]);
    }
  });

  it('the full state, under the refinement mapping, conforms at every step', async () => {
    for (const seed of seeds(2)) expect(await conforms(run(seed, { cluster, observe: 'all' }))).toBe(true);
  });

  it('traces conform when ordered only by vector clocks', async () => {
    for (const seed of seeds(2)) {
      expect(await conforms(run(seed, { cluster, moves: 60 }), 'clock')).toBe(true);
    }
  });

  it('a value is chosen unless the ballots run out', () => {
    const outcomes = seeds(count).map((seed) => outcomeOf(run(seed, { cluster })));
    const undecided = outcomes.filter((outcome) => outcome === 'undecided');
    expect(undecided.length).toBeLessThanOrEqual(cluster.lastBallot === undefined ? 0 : count / 2);
    expect(outcomes.filter((outcome) => outcome === 'decided').length).toBeGreaterThan(count / 2);
  });
});

it('an exception in a role is reported as a violation', () => {
  const protocol: typeof productionProtocol = {
    ...productionProtocol,
    node(id, cluster) {
      const role = productionProtocol.node(id, cluster);
      const step: typeof role.step = (state, input) => {
        if (input.type === 'message' && input.message.type === '2b') throw new Error('injected failure');
        return role.step(state, input);
      };
      return { ...role, step };
    },
  };
  const { violations } = simulate(1, {
    cluster: clusterOf(['a1']),
    values: ['v'],
    faults: noFaults,
    protocol,
  });
  expect(violations).toEqual([{ type: 'crash', message: 'a1 failed: injected failure', moves: 12 }]);
});
