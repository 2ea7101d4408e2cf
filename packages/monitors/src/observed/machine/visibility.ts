import type { MonitorContext } from '../monitor.js';
import type { Step } from '../steps.js';

/** A line after which a client may have seen the entries up to an index. */
export interface Sighting {
  readonly index: number;
  readonly step: Step;
}

/** Of each server's sightings, at least this many are kept, and at most twice as many. */
const window = 1024;

/**
 * The variable `visible` for lines that are only partly ordered. The merge picks some order for concurrent lines, and a read
 * must not be judged by that choice.
 */
export class Visibility {
  /** For each server, in ascending order of indexes. */
  readonly #sightings = new Map<string, Sighting[]>();
  readonly #context: MonitorContext;

  constructor(context: MonitorContext) {
    this.#context = context;
  }

  add(step: Step, index: number): void {
    const list = this.#sightings.getOrInsertComputed(step.server, () => []);
    if (index <= (list.at(-1)?.index ?? this.#context.constants.firstIndex - 1)) return;
    if (list.push({ index, step }) > 2 * window) list.splice(0, window);
  }

  /** The highest sighting that is known to precede the step. */
  before(start: Step): Sighting | undefined {
    const { order, situations } = this.#context;
    let highest: Sighting | undefined;
    for (const [server, list] of this.#sightings) {
      const found =
        order === 'total' || server === start.server
          ? list.at(-1)
          : order && list.findLast(({ step }) => order(step.event, start.event));
      situations.note('a read of unknown order', found === undefined && list.length > window);
      if (found !== undefined && (highest === undefined || found.index > highest.index)) highest = found;
    }
    return highest;
  }
}
