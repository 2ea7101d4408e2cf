import { newWindow } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { EventMerger } from '../../src/replicated-log/merge.js';
import type { RecordedEvent } from '../../src/replicated-log/read.js';
import { corruptRun, runOf, seededRandom } from './corrupt.js';
import { textOf } from './events.js';
import { header } from './generate.js';

const { Acceptor: acceptors, Quorum: quorums } = header.constants;

/** Summarizes the applied events and the disabled candidates for the next event. */
function verdict(run: readonly RecordedEvent[]): string {
  const window = newWindow({ acceptors, quorums }, { spare: 2 });
  const merger = new EventMerger(
    (event) => window.take(event),
    () => false,
  );
  for (const event of run) merger.add(event);
  try {
    merger.applyEnabled(Infinity);
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'window') throw error;
    return 'concurrent steps of an acceptor';
  }
  const positions = merger.lanes().map(({ process, appliedCount }) => `${process} ${appliedCount}`);
  const next =
    merger.pendingCount === 0 ? [] : merger.disabledEvents().map(({ event }) => textOf(event.event));
  return `${positions.join(', ')}: ${next.join(' ')}`;
}

describe('a run of several processes', () => {
  it('has the same verdict in every order that its clocks allow', () => {
    const mismatches: string[] = [];
    let disabled = 0;
    for (let seed = 0; seed < 80; seed += 1) {
      const pick = seededRandom(seed);
      const validRun = runOf({ slots: 8, seed: seed + 1, slotsPerLeader: 5, slotsPerSnapshot: 3 });
      const run = seed % 5 === 0 ? validRun : corruptRun(validRun, pick);
      const expected = verdict(run);
      if (!expected.endsWith(': ')) disabled += 1;
      for (let order = 0; order < 2; order += 1) {
        // The enabled event with the lowest clock sum is applied first, so random sums give a random order.
        const actual = verdict(run.map((event) => ({ ...event, clockSum: pick(1000) })));
        if (actual !== expected) mismatches.push(`seed ${seed}: expected ${expected}, got ${actual}`);
      }
    }
    expect(mismatches.slice(0, 3)).toEqual([]);
    expect(disabled).toBeGreaterThan(35);
    expect(disabled).toBeLessThan(70);
  });
});
