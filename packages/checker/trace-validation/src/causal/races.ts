// An event races with a concurrent one if it may write what that one, or a check that both affect, reads, or if it keeps
// a value that the other may change. Only then can it matter that its process stops there while the other goes on.
import type { Access, Footprint } from '@synod/compiler/internal';
import { kindKey } from '../search/bind.js';
import { AccessIndex } from '../search/partial/access-index.js';
import { isWrite, mayOverlap, type Relation } from '../search/partial/event-footprints.js';
import { precedes } from '../stamps.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import type { TraceEvent } from '../trace.js';
import type { Logs } from './passes.js';

export class Races {
  readonly #logs: Logs;
  readonly #processes: readonly string[];
  /** Without footprints, every event races with every other. */
  readonly #accesses: AccessIndex | undefined;
  /** A variable that is only appended to, such as a history, decides nothing. */
  readonly #readVariables = new Set<number>();
  /** For each process, a number of events that are known not to have heard of `#latest`. */
  #unaware: number[] = [];
  #latest: TraceEvent | undefined;

  constructor(logs: Logs, matcher: BlockMatcher) {
    this.#logs = logs;
    this.#processes = [...logs.keys()];
    const footprintOf = matcher.footprints(withoutCarriedReads);
    if (footprintOf === undefined) return;
    const lanes = [...logs.values()];
    this.#accesses = new AccessIndex((id) => {
      const footprint = footprintOf(
        lanes[id % lanes.length]?.at(Math.floor(id / lanes.length)) as TraceEvent,
      );
      for (const access of footprint.accesses)
        if (!isWrite(access) && access.aspect !== 'back') this.#readVariables.add(access.variable);
      return footprint;
    }, false);
    for (const [lane, { length }] of lanes.entries())
      for (let seq = 0; seq < length; seq++) this.#accesses.add(lane, seq * lanes.length + lane);
  }

  /**
   * The other processes that have an event after the cut which races with this one, and has heard of no stop. The
   * process that was stopped first may be one of them.
   */
  rivals(
    stops: readonly TraceEvent[],
    event: TraceEvent,
    cut: ReadonlyMap<string, number>,
  ): readonly string[] {
    const processes = this.#processes;
    const counts = processes.map((process) => cut.get(process) ?? 0);
    const firsts = this.#accesses === undefined ? counts : counts.map(() => Infinity);
    const lane = processes.indexOf(event.process ?? '');
    this.#accesses?.relatedToEvent(lane, event.seq ?? 0, this.#mayRace, counts, (other, index) => {
      firsts[other] = Math.min(index, firsts[other] as number);
      return false;
    });
    const [first, ...later] = [...stops, event];
    return processes.filter((process, other) => {
      const seq = firsts[other] as number;
      const log = this.#logs.get(process) ?? [];
      if (other === lane || seq >= log.length) return false;
      if (process !== first.process && this.#countUnaware(first, other, seq + 1) <= seq) return false;
      return !later.some((stop) => precedes(stop, log.at(seq) as TraceEvent, 'causal'));
    });
  }

  /** Equal keys mean the same events of the rivals, and then the same steps of the stopped process up to `seq`. */
  keyOf(stop: TraceEvent, rivals: readonly string[], cut: ReadonlyMap<string, number>, seq: number): string {
    const others = (entries: Iterable<readonly [string, number]> = []): unknown =>
      [...entries].filter(([process]) => process !== stop.process);
    const own = this.#logs.get(stop.process ?? '') ?? [];
    const resumed: unknown[] = [];
    for (let next = (stop.seq ?? 0) + 1; next <= seq && next < own.length; next++) {
      const event = own.at(next) as TraceEvent;
      resumed.push(kindKey(event), others(event.clock));
    }
    const ends = this.#processes.map((process, lane) =>
      process === stop.process ? 0 : this.#countUnaware(stop, lane, Infinity),
    );
    return JSON.stringify([rivals, others(cut), ends, resumed]);
  }

  readonly #mayRace: Relation = (own, other) =>
    this.#readVariables.has(own.variable) &&
    own.trend * other.trend <= 0 &&
    (isWrite(own) ? !isWrite(other) : own.type === 'read' && isWrite(other));

  /**
   * How many events of a process have not heard of a stop, counted up to `max`. What has not heard of one event has not
   * heard of the next, so this reads each log once for all stops of a process.
   */
  #countUnaware(stop: TraceEvent, lane: number, max: number): number {
    const log = this.#logs.get(this.#processes[lane] as string) ?? [];
    const latest = this.#latest;
    if (latest?.process !== stop.process || (latest?.seq ?? 0) > (stop.seq ?? 0)) this.#unaware = [];
    this.#latest = stop;
    let count = this.#unaware[lane] ?? 0;
    while (count < Math.min(max, log.length) && !precedes(stop, log.at(count) as TraceEvent, 'causal'))
      count += 1;
    this.#unaware[lane] = count;
    return count;
  }
}

/**
 * A step that rebuilds a network to add a message reads what it only carries over. That cannot make it fail, and an
 * event or a check that tests the result has a race of its own.
 */
function withoutCarriedReads({ accesses }: Footprint): readonly Access[] {
  const rebuilt = accesses.filter(({ type, value }) => type === 'assign' && value === undefined);
  const isCarried = (read: Access): boolean =>
    read.type === 'read' && read.feeds === read.variable && rebuilt.some((write) => mayOverlap(write, read));
  return accesses.filter((access) => !isCarried(access));
}
