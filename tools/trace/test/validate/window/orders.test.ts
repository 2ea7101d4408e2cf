import { newWindow } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { Merge } from '../../../src/checker/validate/window/merge-logs.js';
import type { LoggedEvent } from '../../../src/checker/validate/window/read-log.js';
import { chanceFrom, damaged, runOf } from './damage.js';
import { textOf } from './events.js';
import { header } from './run.js';

const { Acceptor: acceptors, Quorum: quorums } = header.constants;

/** The events that are taken, and those that could be next but are refused. */
function verdict(run: readonly LoggedEvent[]): string {
  const window = newWindow({ acceptors, quorums }, { spare: 2 });
  const merge = new Merge(
    (event) => window.take(event),
    () => false,
  );
  for (const event of run) merge.add(event);
  try {
    merge.take(Infinity);
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'window') throw error;
    return 'steps of an acceptor without an order';
  }
  const stops = merge.lanes().map(({ process, taken }) => `${process} ${taken}`);
  const next = merge.waiting === 0 ? [] : merge.refused().map(({ event }) => textOf(event.event));
  return `${stops.join(', ')}: ${next.join(' ')}`;
}

describe('a run of several processes', () => {
  it('has one verdict, in whatever order its clocks allow the events are taken', () => {
    const differ: string[] = [];
    let refused = 0;
    for (let seed = 0; seed < 80; seed += 1) {
      const chance = chanceFrom(seed);
      const right = runOf({ slots: 8, seed: seed + 1, leadership: 5, snapshots: 3 });
      const run = seed % 5 === 0 ? right : damaged(right, chance);
      const expected = verdict(run);
      if (!expected.endsWith(': ')) refused += 1;
      for (let order = 0; order < 2; order += 1) {
        // The lightest one that is possible is taken first: by chance, here.
        const found = verdict(run.map((event) => ({ ...event, weight: chance(1000) })));
        if (found !== expected) differ.push(`seed ${seed}: ${found}, not ${expected}`);
      }
    }
    expect(differ.slice(0, 3)).toEqual([]);
    expect(refused).toBeGreaterThan(35);
    expect(refused).toBeLessThan(70);
  });
});
