import type { Encoder } from '../engine-internals.js';
import { copierFrom } from '../values/copy.js';
import type { InternTable } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import type { Tables } from './source.js';

/** Gives states to another engine of the model. It builds only the values that differ from the last state's. */
export class Translator {
  readonly #tables: Tables;
  readonly #table: InternTable;
  #target: Encoder | undefined;
  #copy: ((value: ConcreteValue) => ConcreteValue) | undefined;
  readonly #values: ConcreteValue[] = [];
  #loadedAt = 0;
  #step = 0;
  #stepMask = 0;

  /** @param table the intern table of the facts */
  constructor(tables: Tables, table: InternTable) {
    this.#tables = tables;
    this.#table = table;
  }

  encode(address: number, step: number, target: Encoder): void {
    const { facts, cursor } = this.#tables;
    cursor.moveTo(address, step);
    const age = cursor.loads - this.#loadedAt;
    let stale =
      age === 0 && step === this.#step
        ? 0
        : (cursor.changedWithin[age] ?? -1) | this.#stepMask | cursor.stepMask;
    if (target !== this.#target) {
      this.#target = target;
      this.#copy = copierFrom(this.#table);
      stale = -1;
    }
    target(() => {
      for (const variable of facts.variables)
        if ((stale & variable.bit) !== 0) this.#values[variable.index] = cursor.value(variable, this.#copy);
      this.#loadedAt = cursor.loads;
      this.#step = step;
      this.#stepMask = cursor.stepMask;
      return this.#values;
    });
  }
}
