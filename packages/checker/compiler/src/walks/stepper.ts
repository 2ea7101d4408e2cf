import type { Engine } from '../engine.js';
import { type CheckOptions, selectChecks } from '../search/checks.js';
import { createExpander, type Expander } from '../search/expand.js';
import type { SearchFailure } from '../search/failure.js';
import { batchEntry } from '../search/insert.js';
import type { Rows } from '../search/seen-set.js';
import { stateKeys } from '../search/state-keys.js';

/** Generates and checks the successors of one state at a time, with the code of the exhaustive search. */
export class Stepper {
  readonly engine: Engine;
  /** After `start`: the initial states that the constraints allow. */
  readonly initial: Int32Array[] = [];
  /** After `step`: a random one of the successors that the constraints allow, other than the state itself. */
  chosen: Int32Array | undefined;
  readonly #expander: Expander;
  #from: Int32Array | undefined;
  #choices = 0;
  #generated = 0;

  /** @param previous a stepper whose counts this one continues */
  constructor(engine: Engine, check: CheckOptions | undefined, random: () => number, previous?: Stepper) {
    // A walk continues from the actual state, not from its representative under VIEW or SYMMETRY.
    const unreduced: Engine = { ...engine, view: undefined, representative: undefined };
    const rows: Rows = {
      layout: stateKeys(unreduced).layout,
      rows: 0,
      segment: () => this.#from as Int32Array,
      start: () => 0,
      prefetch: () => undefined,
    };
    const add = (entries: Int32Array, at: number): number => {
      const start = at + batchEntry.row;
      if (this.#from === undefined) this.initial.push(entries.slice(start, start + engine.width));
      // Reservoir sampling: each successor is equally likely to be chosen.
      else if (random() * ++this.#choices < 1) this.chosen = entries.slice(start, start + engine.width);
      return 0;
    };
    this.engine = engine;
    this.#expander = createExpander(unreduced, rows, undefined, selectChecks(engine, check), {
      add,
      defersChecks: false,
      limit: Number.POSITIVE_INFINITY,
      reserve: () => undefined,
      exclude: () => undefined,
    });
    this.#generated = previous?.generated ?? 0;
    this.actionSteps.set(previous?.actionSteps ?? []);
  }

  get generated(): number {
    return this.#generated + this.#expander.generated;
  }

  get actionSteps(): Float64Array {
    return this.#expander.actionSteps;
  }

  start(): SearchFailure | undefined {
    return this.#expander.expand(-1, 0);
  }

  step(from: Int32Array): SearchFailure | undefined {
    this.#from = from;
    this.chosen = undefined;
    this.#choices = 0;
    this.#generated = this.generated;
    return this.#expander.expand(0, 1);
  }
}
