// An intern table frees nothing. Trace validation reclaims values by moving the live states to a new engine.
import type { Label } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import type { TlaValue } from '@synod/tla';
import { itemAt } from './builtins/functions.js';
import { removeElement } from './builtins/sets.js';
import { bindInternTable } from './codegen/run.js';
import type { Engine } from './engine.js';
import type { Span } from './parse/syntax.js';
import { fromTla, toTla } from './values/convert.js';
import { copierFrom } from './values/copy.js';
import { unknownSpan } from './values/errors.js';
import { type InternTable, positionIn, type WithTable, wordOf } from './values/intern-table.js';
import { isIn } from './values/primitives.js';
import { type ConcreteValue, type InternedValue, isEnumerated, isFunction } from './values/types.js';

/** The interned values of an engine. */
export class EngineHeap {
  /** Creates an engine for the same model, whose heap has only the constants. */
  readonly createEngine: () => Engine;
  /** Every function of `internedValues` must be called through this. */
  readonly enter: WithTable;
  readonly #table: InternTable;
  readonly #copiers = new WeakMap<EngineHeap, ReturnType<typeof copierFrom>>();

  constructor(table: InternTable, createEngine: () => Engine) {
    this.#table = table;
    this.createEngine = createEngine;
    this.enter = bindInternTable(table);
  }

  get operations(): number {
    return this.#table.operations;
  }

  get bytes(): number {
    return this.#table.bytes;
  }

  /** Returns how many elements of large collections each formula has visited, and starts a new count. */
  takeScans(): readonly { readonly span: Span; readonly elements: number }[] {
    const scans = Array.from(this.#table.scans, ([span, elements]) => ({ span, elements }));
    this.#table.scans.clear();
    return scans.filter(({ span }) => span.file !== '');
  }

  valueAt(word: number): ConcreteValue {
    return (word & 1) === 1 ? word >> 1 : (this.#table.values[word >> 1] as ConcreteValue);
  }

  /** Like `Engine.label`, but leaves nothing in the heap, and builds the text on demand. */
  labelAt(word: number, actions: Engine['actions']): Label {
    return this.enter(() => {
      const { items } = this.valueAt(word) as InternedValue;
      const parameters: TlaValue[] = [];
      for (let i = 1; i < items.length; i++) parameters.push(toTla(items[i] as ConcreteValue));
      return new LazyLabel(actions[items[0] as number]?.name as string, parameters);
    });
  }

  /** The word of a set without one of its elements. */
  without(word: number, element: TlaValue): number {
    return this.enter(() =>
      wordOf(removeElement(this.valueAt(word), fromTla(element), unknownSpan) as ConcreteValue),
    );
  }

  /** Translates a state of another engine for the same model. */
  copyState(source: EngineHeap, words: Int32Array): Int32Array {
    if (source === this) return words;
    return this.enter(() => {
      const copy = this.#copiers.getOrInsertComputed(source, () => copierFrom(source.#table));
      return words.map((word) => wordOf(copy(source.valueAt(word))));
    });
  }
}

class LazyLabel implements Label {
  readonly action: string;
  readonly parameters: readonly TlaValue[];

  constructor(action: string, parameters: readonly TlaValue[]) {
    this.action = action;
    this.parameters = parameters;
  }

  get key(): string {
    return labelKey(this.action, this.parameters);
  }
}

/** Reads parts of a value without decoding the rest. A lookup may throw an EvaluationError. */
interface ValueReader {
  readonly decode: (value: ConcreteValue) => TlaValue;
  readonly entry: (f: ConcreteValue, argument: TlaValue) => ConcreteValue | undefined;
  readonly has: (set: ConcreteValue, element: TlaValue) => boolean;
}

export const internedValues: ValueReader = {
  decode: toTla,
  entry(f, argument) {
    if (!isFunction(f)) return undefined;
    const interned = fromTla(argument);
    const position = positionIn(f.shape, interned);
    return position < 0 ? undefined : (itemAt(f, position, interned, unknownSpan) as ConcreteValue);
  },
  has: (set, element) => isEnumerated(set) && isIn(fromTla(element), set, unknownSpan),
};
