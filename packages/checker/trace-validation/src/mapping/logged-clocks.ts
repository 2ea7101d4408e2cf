// A vector clock advances on every send and receive, although a mapping usually ignores those lines. A clock entry
// therefore refers to a missing event only if no line of that process, ignored or not, reaches it.
import type { Json, Place } from '@synod/tla';
import { Absent } from './convert.js';
import type { Rule } from './rule.js';
import type { TemplateContext } from './template.js';

/** Collects the vector clocks of a log's lines, whether or not they are events. */
export class ClockTally {
  /** See `TraceHeader.loggedClocks`. */
  readonly entries: Map<string, { logged: number; seen: number; place: Place }> = new Map();
  readonly #rules: readonly Rule[];

  constructor(rules: readonly Rule[]) {
    const clocked = rules.filter(({ fields }) => fields.has('process') && fields.has('clock'));
    const inheriting = clocked.find(({ inheritsClock }) => inheritsClock === true);
    this.#rules = inheriting === undefined ? clocked : [inheriting];
  }

  addEvent({ process, clock }: { readonly [field: string]: Json | Absent | undefined }, place: Place): void {
    if (typeof process !== 'string' || typeof clock !== 'object' || clock === null) return;
    if (!Object.hasOwn(clock, process)) return;
    for (const [name, count] of Object.entries(clock) as [string, unknown][]) {
      if (typeof count !== 'number' || !Number.isSafeInteger(count)) continue;
      const entry = this.entries.getOrInsertComputed(name, () => ({ logged: 0, seen: 0, place }));
      if (name === process) entry.logged = Math.max(entry.logged, count);
      if (count > entry.seen) Object.assign(entry, { seen: count, place });
    }
  }

  /** Reads a line that is not an event with `every`, or else with the rules if they agree on its process. */
  addOtherLine(context: TemplateContext, place: Place): void {
    const readings = this.#rules
      .map(({ fields }) => ({
        process: fields.get('process')?.(context),
        clock: fields.get('clock')?.(context),
      }))
      .filter(({ process, clock }) => !(process instanceof Absent || clock instanceof Absent));
    const [first] = readings;
    if (first !== undefined && readings.every(({ process }) => process === first.process))
      this.addEvent(first, place);
  }
}
