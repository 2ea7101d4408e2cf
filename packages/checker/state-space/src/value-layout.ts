// Converts between TLA+ values and the ordinary JavaScript values of a program.
import type { Label } from '@synod/spec';
import { key, mapping, nameOf, set, TlaSet, type TlaValue } from '@synod/tla';
import { fieldsOf } from '@synod/tla/internal';
import { entriesOf } from './space/pattern.js';

/**
 * What occurs at one position of a model's values, such as `msgs[].acc`. JavaScript alone cannot tell a string from a
 * model value, the key "1" from 1, or a sequence from a function on 0..N-1, so the model decides.
 */
export class ValueLayout {
  /** The strings and model values that occur here, by name. */
  readonly #names = new Map<string, string | symbol>();
  readonly #integers = new Set<number>();
  /** How the non-empty functions that occur here could be written. */
  readonly #forms = new Set<Form>();
  /** The layout of the functions' values, by the key of the argument. */
  readonly #entries = new Map<string, ValueLayout>();
  #arguments: ValueLayout | undefined;
  #elements: ValueLayout | undefined;
  /** The model values of all positions, for reading a name in a place where the model never has it. */
  readonly #modelValues: Map<string, symbol>;
  /** States share most of their values, so each object is visited only once. */
  readonly #seen = new WeakSet<object>();
  /** The names that are both a string and a model value at one position, here or below. */
  readonly ambiguous: Set<string>;

  constructor(parent?: ValueLayout) {
    this.#modelValues = parent === undefined ? new Map() : parent.#modelValues;
    this.ambiguous = parent?.ambiguous ?? new Set();
  }

  get elements(): ValueLayout {
    return (this.#elements ??= new ValueLayout(this));
  }

  get arguments(): ValueLayout {
    return (this.#arguments ??= new ValueLayout(this));
  }

  at(argument: TlaValue): ValueLayout {
    return this.#entries.getOrInsertComputed(key(argument), () => new ValueLayout(this));
  }

  add(value: TlaValue): void {
    if (typeof value === 'number') this.#integers.add(value);
    if (typeof value === 'string' || typeof value === 'symbol') this.#addName(value);
    if (typeof value !== 'object' || this.#seen.has(value)) return;
    this.#seen.add(value);
    if (value instanceof TlaSet) {
      for (const element of value.elements) this.elements.add(element);
      return;
    }
    const { domain, values } = entriesOf(value);
    if (domain.length > 0) this.#forms.add(formOf(domain));
    for (const [i, argument] of domain.entries()) {
      this.arguments.add(argument);
      this.at(argument).add(values[i] as TlaValue);
    }
  }

  #addName(value: string | symbol): void {
    const name = typeof value === 'string' ? value : nameOf(value);
    if (typeof value === 'symbol') this.#modelValues.set(name, value);
    if (this.#names.getOrInsertComputed(name, () => value) !== value) this.ambiguous.add(name);
  }

  /** Writes a value as a program would. The result of `fromNative` is the value again. */
  toNative(value: TlaValue): unknown {
    if (typeof value === 'symbol') return Symbol.keyFor(value) ?? printedAs(nameOf(value).slice(1));
    if (typeof value !== 'object') return value;
    if (value instanceof TlaSet) return new Set(value.elements.map((item) => this.elements.toNative(item)));
    const { domain, values } = entriesOf(value);
    const entries = domain.map((argument, i): [unknown, unknown] => [
      this.arguments.toNative(argument),
      this.at(argument).toNative(values[i] as TlaValue),
    ]);
    const [usualForm = 'sequence'] = this.#forms;
    const form = domain.length === 0 ? usualForm : formOf(domain);
    if (form === 'object') return Object.fromEntries(entries);
    // A partial function on integers stays a Map when its domain happens to be 1..n.
    const isArray = form !== 'map' && [...this.#forms].every((other) => other === form || other === 'object');
    return isArray ? entries.map(([, item]) => item) : new Map(entries);
  }

  /** Reads an acyclic value exactly. A part that TLA+ lacks, such as `undefined`, equals no value of any model. */
  fromNative(value: unknown): TlaValue {
    switch (typeof value) {
      case 'boolean':
        return value;
      case 'string':
        return this.#names.get(value) ?? this.#modelValues.get(value) ?? value;
      case 'number':
        // Adding 0 turns -0 into 0.
        return Number.isSafeInteger(value) ? value + 0 : foreign(String(value));
      case 'bigint':
        return Number.isSafeInteger(Number(value)) ? Number(value) : value;
      case 'object':
        return value === null ? foreign('null') : this.#fromObject(value);
      case 'undefined':
        return foreign('undefined');
      case 'symbol': {
        const name = Symbol.keyFor(value);
        return name === undefined ? foreign('[a symbol]') : this.fromNative(name);
      }
      case 'function':
        return foreign('[a function]');
    }
  }

  #fromObject(value: object): TlaValue {
    if (Array.isArray(value)) {
      const extra = Object.keys(value)[value.length];
      if (extra !== undefined) return foreign(`[an array with the property ${extra}]`);
      const first = this.arguments.#integers.has(0) ? 0 : 1;
      return this.#fromEntries(Array.from(value, (item, i) => [first + i, item]));
    }
    // Unlike `instanceof`, the tag also works across realms, as under Jest.
    const tag = Object.prototype.toString.call(value);
    if (tag === '[object Set]') {
      const items = Array.from(value as Set<unknown>, (item) => this.elements.fromNative(item));
      const elements = set(items);
      return elements.size === items.length ? elements : set([...items, duplicateIn(items)]);
    }
    if (tag === '[object Map]') {
      const entries = [...(value as Map<unknown, unknown>)];
      return this.#fromEntries(entries.map(([name, item]) => [this.arguments.fromNative(name), item]));
    }
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
      return foreign(`[an instance of ${value.constructor.name}]`);
    return this.#fromEntries(fieldsOf(value).map(([name, item]) => [this.arguments.#fromKey(name), item]));
  }

  #fromKey(name: string): TlaValue {
    const isInteger = this.#integers.size > 0 && !this.#names.has(name) && /^(?:0|-?[1-9]\d*)$/.test(name);
    return this.fromNative(isInteger ? BigInt(name) : name);
  }

  #fromEntries(entries: readonly (readonly [TlaValue, unknown])[]): TlaValue {
    const result = mapping(entries.map(([argument, item]) => [argument, this.at(argument).fromNative(item)]));
    return result.domain.length === entries.length
      ? result
      : duplicateIn(entries.map(([argument]) => argument));
  }
}

type Form = 'object' | 'sequence' | 'zero-based' | 'map';

const isName = (argument: TlaValue): boolean =>
  typeof argument === 'string' || (typeof argument === 'symbol' && Symbol.keyFor(argument) !== undefined);

function formOf(domain: readonly TlaValue[]): Form {
  if (domain.every(isName)) return 'object';
  if (domain.every((argument, i) => argument === i + 1)) return 'sequence';
  return domain.every((argument, i) => argument === i) ? 'zero-based' : 'map';
}

/** Stands for a value that TLA+ lacks. The prefix keeps its key apart from that of a model value such as `null`. */
function foreign(text: string): symbol {
  return Symbol(`?${text}`);
}

/** A Set or a Map compares objects by identity, so it can hold one TLA+ value twice. */
function duplicateIn(values: readonly TlaValue[]): symbol {
  const repeated = values.map(key).find((text, i, texts) => texts.indexOf(text) < i);
  return foreign(`[a second object equal to ${repeated}]`);
}

function printedAs(text: string): object {
  return { [Symbol.for('nodejs.util.inspect.custom')]: () => text };
}

/** A step of a specification, as a reducer receives it: the name of the action, and a field for each parameter. */
export interface NativeEvent {
  readonly type: string;
  readonly [parameter: string]: unknown;
}

/** @param layout receives the values of the parameters */
export function nativeEvents(
  labels: readonly Pick<Label, 'action' | 'parameters'>[],
  formalsOf: (action: string) => readonly string[] | undefined,
  layout: ValueLayout = new ValueLayout(),
): readonly NativeEvent[] {
  for (const { action, parameters } of labels) layout.at(action).add(parameters);
  return labels.map(({ action, parameters }) => {
    const fields = parameters.map((value, i): [string, unknown] => {
      const name = formalsOf(action)?.[i] ?? String(i);
      // No TLA+ name contains `$`.
      return [
        name === 'type' ? '$type' : name,
        layout
          .at(action)
          .at(i + 1)
          .toNative(value),
      ];
    });
    return { type: action, ...Object.fromEntries(fields) };
  });
}
