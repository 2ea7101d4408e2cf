// An event races with a concurrent one if it may write what that one, or a check that both affect, reads. Only then can
// a step that is allowed by its causal past fail because the other event came first.
import type { Access, Footprint } from '@synod/compiler/internal';
import { AccessIndex } from '../search/partial/access-index.js';
import { isWrite, mayOverlap, type Relation } from '../search/partial/event-footprints.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import type { TraceEvent } from '../trace.js';
import type { Logs } from './passes.js';

/** For each process, by its position among the logs, the first event after a cut that an event races with. */
export type Races = (lane: number, seq: number, cut: readonly number[]) => readonly (number | undefined)[];

const mayDisturb: Relation = (own, other) => isWrite(own) && !isWrite(other) && own.trend * other.trend <= 0;

/** Without footprints, every event races with every other. */
export function racesIn(logs: Logs, matcher: BlockMatcher): Races {
  const footprintOf = matcher.footprints(withoutCarriedReads);
  if (footprintOf === undefined) return (_lane, _seq, cut) => cut;
  const lanes = [...logs.values()];
  const eventOf = (id: number): TraceEvent =>
    lanes[id % lanes.length]?.at(Math.floor(id / lanes.length)) as TraceEvent;
  const accesses = new AccessIndex((id) => footprintOf(eventOf(id)), false);
  for (const [lane, { length }] of lanes.entries())
    for (let seq = 0; seq < length; seq++) accesses.add(lane, seq * lanes.length + lane);
  return (lane, seq, cut) => {
    const firsts: (number | undefined)[] = [];
    accesses.relatedToEvent(lane, seq, mayDisturb, cut, (other, index) => {
      firsts[other] = Math.min(index, firsts[other] ?? index);
      return false;
    });
    return firsts;
  };
}

/**
 * A step that appends to a queue, or rebuilds a network to add a message, reads what it only carries over. That cannot
 * make it fail, and an event or a check that tests the result has a race of its own.
 */
function withoutCarriedReads({ accesses, isDeterministic }: Footprint): readonly Access[] {
  const writes = accesses.filter(isWrite);
  // In a nondeterministic step, a condition may have the type `read` too.
  const isCarried = (read: Access): boolean =>
    read.aspect === 'back' ||
    (isDeterministic && read.type === 'read' && writes.some((write) => mayOverlap(write, read)));
  return accesses.filter((access) => isWrite(access) || !isCarried(access));
}
