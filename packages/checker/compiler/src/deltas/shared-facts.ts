import type { SharedTableMemory } from '../memo/shared-table.js';
import { SharedValues } from '../memo/shared-values.js';
import { internString, textOf } from '../values/intern-table.js';
import type { ConcreteValue, InternedValue } from '../values/types.js';
import { Bailout } from './bailout.js';
import { Facts, type Kind, type Variable } from './facts.js';

/** What a worker needs to number facts as the main thread does. */
export interface FactsMemory {
  readonly table: SharedTableMemory;
  readonly kinds: readonly Kind[];
  /** The shared words of the state that gives the `fixed` variables their domains. */
  readonly state: readonly number[];
}

/** The owner of an element that is no slot and no fact, but the message of a failed self-check. */
const defect = 2 ** 31 - 1;

/**
 * Gives the slots and facts the same numbers in all threads: each thread adds them in the order of one shared list. An
 * element of that list is a slot (`~variable`, key) or a fact (slot, value). Trees and steps stay private.
 */
export class SharedFacts {
  readonly facts: Facts;
  readonly memory: FactsMemory;
  /** Its `catchUp` throws `Bailout` if any thread has found a value that does not fit, or a defect. */
  readonly values: SharedValues;
  #isImporting = false;

  /** @param from in the main thread, its facts and the state that they were created for */
  constructor(from: FactsMemory | { readonly facts: Facts; readonly state: readonly ConcreteValue[] }) {
    const values = new SharedValues(
      (owner, word) => this.#import(owner, word),
      'table' in from ? from.table : undefined,
    );
    this.values = values;
    this.facts =
      'table' in from
        ? new Facts(
            from.kinds,
            from.state.map((word) => values.valueOf(word)),
          )
        : from.facts;
    this.memory = 'table' in from ? from : this.#export(from.state);
    this.facts.publish = (owner, value, isKnown) =>
      values.publishElement(owner, values.wordOf(value), isKnown);
    this.#isImporting = true;
    values.catchUp();
  }

  /** What this thread has found so far cannot be trusted, so all threads must bail out. @throws Bailout */
  reportDefect({ message }: Bailout): void {
    this.facts.publish?.(defect, internString(message), () => false);
  }

  #export(state: readonly ConcreteValue[]): FactsMemory {
    const { facts, values } = this;
    const add = (owner: number, value: ConcreteValue | undefined): void =>
      values.publishElement(owner, values.wordOf(value as ConcreteValue), () => false);
    for (let slot = facts.fixedSlots; slot < facts.keys.length; slot++)
      add(~(facts.variableOf[slot] as number), facts.keys[slot]);
    for (let fact = 1; fact < facts.values.length; fact++) add(...facts.entryOf(fact));
    return {
      kinds: facts.variables.map(({ kind }) => kind),
      state: state.map((value) => values.wordOf(value)),
      table: values.share(),
    };
  }

  #import(owner: number, word: number): void {
    if (!this.#isImporting) return;
    const value = this.values.valueOf(word);
    if (owner === defect) throw new Bailout(textOf(value as InternedValue), 'defect');
    if (owner >= 0) this.facts.addFact(owner, value);
    else this.facts.addSlot(this.facts.variables[~owner] as Variable, value);
  }
}
