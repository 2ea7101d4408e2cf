import { EvaluationError } from '../error.js';
import { set } from './constructors.js';
import { lazy } from './memo.js';
import { fail, failAtLimit } from './scalars.js';
import { binarySearch, key, nameOf, TlaSet, type TlaValue } from './value.js';

/** The most elements over which the compiler iterates. */
const maxEnumeratedSize = 4_000_000;

export interface SetDescription<T extends TlaValue> {
  readonly name: () => string;
  /** Infinity for an infinite set, and NaN if only enumerating a huge or infinite set would tell. */
  readonly size: () => number;
  /** As in TLC, it is an error to test any other value for membership, except an untyped model value. */
  readonly isComparable?: (value: TlaValue) => boolean;
  readonly has: (value: TlaValue) => boolean;
  readonly enumerate: () => Iterable<T>;
  /** Converts a member to the representation that the set's type declares. */
  readonly represent?: (member: TlaValue) => T;
  readonly bounds?: readonly [low: number, high: number];
  readonly powersetOf?: TlaSet;
  /** Whether it is a union or a filter of other sets. */
  readonly isDerived?: true;
}

/** A set that tests membership by a rule, and is enumerated when its elements are first read. */
export class LazySet<T extends TlaValue = TlaValue> extends TlaSet<T> {
  readonly #description: SetDescription<T>;
  #enumerated: TlaSet<T> | undefined;

  static {
    // A test runner compares constructors and own properties, and should find it equal to the enumerated set.
    LazySet.prototype.constructor = TlaSet;
  }

  constructor(description: SetDescription<T>) {
    super([], []);
    this.#description = description;
    Object.defineProperties(this, {
      elements: { get: () => this.#enumerate().elements },
      keys: { get: () => this.#enumerate().keys },
    });
  }

  get description(): SetDescription<T> {
    return this.#description;
  }

  /** Whether operators should leave it unenumerated. Otherwise a variable would hold a chain with a link for each step. */
  get isLazy(): boolean {
    const { bounds, isDerived } = this.#description;
    if (bounds !== undefined) return bounds[1] - bounds[0] >= 10_000;
    return !isDerived || this.#enumerated === undefined;
  }

  #enumerate(): TlaSet<T> {
    if (this.#enumerated !== undefined) return this.#enumerated;
    const { name, size, enumerate, bounds } = this.#description;
    const count = size();
    if (count === Infinity) failAtLimit('enumeration', `cannot enumerate the infinite set ${name()}`);
    if (count > (bounds === undefined ? maxEnumeratedSize : 10_000_000))
      failAtLimit('enumeration', `${name()} is too large to enumerate`);
    // An empty product may have an infinite factor.
    const elements = count === 0 ? [] : enumerate();
    return (this.#enumerated = elements instanceof TlaSet ? elements : set(elements));
  }

  override get size(): number {
    const size = this.#enumerated?.size ?? this.#description.size();
    if (Number.isNaN(size)) return this.elements.length;
    if (size <= 0x7fffffff) return size;
    return failAtLimit(
      'set-size',
      `cannot compute the cardinality of ${show(this)}: it is infinite or too large`,
    );
  }

  override has(value: TlaValue): boolean {
    const { isComparable, has, isDerived } = this.#description;
    if (isDerived && this.#enumerated !== undefined) return this.#enumerated.has(value);
    if (isComparable?.(value) !== false) return has(value);
    if (typeof value === 'symbol' && !/^._./.test(nameOf(value))) return false;
    return fail(`cannot compare ${show(value)} with the elements of ${show(this)}: their types differ`);
  }

  override filter(condition: (element: T) => boolean): TlaSet<T> {
    return this.isLazy ? lazyFilter(this, condition, false) : super.filter(condition);
  }

  override toString(): string {
    return this.#description.name();
  }
}

export function isLazy(source: TlaSet): boolean {
  return source instanceof LazySet && source.isLazy;
}

export function descriptionOf<T extends TlaValue>(source: TlaSet<T>): SetDescription<T> | undefined {
  return source instanceof LazySet ? (source as LazySet<T>).description : undefined;
}

/** The text of a value for a message. It does not enumerate a lazy set. */
export function show(value: TlaValue): string {
  return value instanceof LazySet ? value.description.name() : key(value);
}

/** The size of a set, which may be Infinity or NaN. A derived set is enumerated, if its sources can be. */
export function sizeOf(source: TlaSet): number {
  return descriptionOf(source)?.size() ?? source.size;
}

export function isTooLarge(source: TlaSet): boolean {
  return !(sizeOf(source) <= maxEnumeratedSize);
}

/** The element of a set that equals one of its members, which may be represented differently. */
export function elementOf<T extends TlaValue>(source: TlaSet<T>, member: TlaValue): T {
  if (typeof member !== 'object') return member as T;
  const represent = descriptionOf(source)?.represent;
  return represent?.(member) ?? (source.elements[binarySearch(source, member, key(member))] as T);
}

/**
 * Whether each value is in its set. TLC stops at the first that is not, in an order that is unknown here, so an
 * incomparable value is an error only if no other value decides.
 */
export function allAreMembers(values: readonly TlaValue[], setAt: (index: number) => TlaSet): boolean {
  let failure: EvaluationError | undefined;
  for (let i = 0; i < values.length; i++) {
    try {
      if (!setAt(i).has(values[i] as TlaValue)) return false;
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      failure ??= error;
    }
  }
  if (failure !== undefined) throw failure;
  return true;
}

/** @param inheritsInfinity whether the result is infinite if one of the sources is */
function derivedSet<T extends TlaValue>(
  sources: readonly TlaSet<T>[],
  inheritsInfinity: boolean,
  description: Pick<SetDescription<T>, 'name' | 'has' | 'enumerate'>,
): TlaSet<T> {
  const elements = lazy(() => set(description.enumerate()));
  const size = (): number => {
    if (inheritsInfinity && sources.some((source) => sizeOf(source) === Infinity)) return Infinity;
    return sources.some(isTooLarge) ? Number.NaN : elements().size;
  };
  const represent = (member: TlaValue): T =>
    elementOf(sources.find((source) => source.has(member)) as TlaSet<T>, member);
  return new LazySet({ ...description, size, enumerate: elements, represent, isDerived: true });
}

export function lazyFilter<T extends TlaValue>(
  source: TlaSet<T>,
  condition: (element: T) => boolean,
  inheritsInfinity: boolean,
): TlaSet<T> {
  return derivedSet([source], inheritsInfinity, {
    name: () => `a subset of ${show(source)}`,
    has: (value) => source.has(value) && condition(elementOf(source, value)),
    enumerate: () => source.elements.filter((element) => condition(element)),
  });
}

export function lazyUnion<T extends TlaValue>(parts: readonly TlaSet<T>[]): TlaSet<T> {
  // As in TLC, the enumerated parts are tested first: a lazy one may be unable to compare their elements.
  const ordered = parts.toSorted((a, b) => Number(isLazy(a)) - Number(isLazy(b)));
  return derivedSet(ordered, true, {
    name: () => parts.map(show).join(' \\cup '),
    has: (value) => ordered.some((part) => part.has(value)),
    enumerate: () => parts.flatMap((part) => part.elements),
  });
}
