import { positionIn } from '../values/intern-table.js';
import type { ConcreteValue, Value } from '../values/types.js';
import { Bailout } from './bailout.js';
import type { Entry, Kind } from './facts.js';
import type { Source } from './source.js';
import type { Frame } from './trees.js';

/** What generated code passes around while a memoized function is evaluated. */
export type Operand = Value | TrackedValue;

type Patch = ReadonlyMap<number, ConcreteValue | undefined>;

const noPatch: Patch = new Map();

/**
 * Takes the place of a value that is part of the state, and records what is read of it. It is a variable with some
 * slots replaced, or the domain of that, or one slot. It is immutable, and means the same in every state.
 */
export class TrackedValue {
  readonly source: Source;
  /** `set` for the domain of a map, and `scalar` for one slot. */
  readonly form: Kind;
  readonly patch: Patch;
  /** The slot of a `scalar`. */
  readonly slot: number;
  #value: ConcreteValue = false;
  #forcedIn: Frame | undefined;

  constructor(source: Source, form: Kind, patch: Patch = noPatch, slot = -1) {
    this.source = source;
    this.form = form;
    this.patch = patch;
    this.slot = slot;
  }

  /** Every operation on values reads `kind` or `id` first. */
  get kind(): never {
    throw new Bailout('an operation does not know tracked values');
  }

  get id(): never {
    return this.kind;
  }

  /** Whether it is the variable itself, except for its patch. */
  get isVariable(): boolean {
    return this.form === this.source.variable.kind && this.source.filters.length === 0;
  }

  /** Ignores the filters. */
  get(slot: number): ConcreteValue | undefined {
    const { tables, side } = this.source;
    return this.patch.has(slot)
      ? this.patch.get(slot)
      : tables.facts.values[tables.trees.read(2 * slot + side)];
  }

  /** Like {@link get}, but the slot is read only if the value is used. */
  at(slot: number): Operand {
    return this.patch.get(slot) ?? new TrackedValue(this.source, 'scalar', noPatch, slot);
  }

  slotFor(key: ConcreteValue): number {
    return this.source.tables.facts.slot(this.source.variable, key);
  }

  /** The slot of a key that is present, or -1. Ignores the filters. */
  find(key: ConcreteValue): number {
    const { shape, slots } = this.source.variable;
    if (shape !== undefined) return slots[positionIn(shape, key)] ?? -1;
    const slot = this.slotFor(key);
    return this.get(slot) === undefined ? -1 : slot;
  }

  with(entries: Iterable<Entry>): TrackedValue {
    const patch = new Map(this.patch);
    for (const [slot, value] of entries) patch.set(slot, value);
    return new TrackedValue(this.source, this.form, patch);
  }

  /** The changes that turn the variable into this value. */
  changes(): Patch {
    const { source, patch } = this;
    if (source.filters.length === 0) return patch;
    const removed = source
      .select('rejected keys')
      .map((fact): Entry => [source.tables.facts.slotOf[fact] as number, undefined]);
    return new Map([...removed, ...patch]);
  }

  /** Reads all of it. */
  force(): ConcreteValue {
    if (this.form === 'scalar') return this.get(this.slot) as ConcreteValue;
    const { facts, trees } = this.source.tables;
    if (this.#forcedIn !== trees.frame) this.#value = facts.join(this.form, this.#entries());
    this.#forcedIn = trees.frame;
    return this.#value;
  }

  #entries(): readonly Entry[] {
    const { source, form, patch } = this;
    if (form === 'fixed') return source.variable.slots.map((slot) => [slot, this.get(slot)]);
    const { facts } = source.tables;
    const entries = source.select(form === 'set' ? 'keys' : 'entries').map((fact) => facts.entryOf(fact));
    if (patch.size === 0) return entries;
    return facts.sorted(new Map([...entries, ...patch])).filter(([, value]) => value !== undefined);
  }
}

export function force(value: Operand): Value {
  return value instanceof TrackedValue ? value.force() : value;
}

export function hasForm<Form extends Kind>(
  value: unknown,
  form: Form,
): value is TrackedValue & { form: Form } {
  return value instanceof TrackedValue && value.form === form;
}

/** The source of a set whose elements are exactly the keys of that source. */
export function sourceOf(set: Operand): Source | undefined {
  return hasForm(set, 'set') && set.patch.size === 0 ? set.source : undefined;
}
