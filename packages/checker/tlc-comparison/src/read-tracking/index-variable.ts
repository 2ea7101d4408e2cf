import { identityIds, lookUpAll } from '@synod/state-space/internal';
import { isTuple, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { createApplicationCache } from './application-cache.js';
import {
  type Component,
  NondeterministicOperatorError,
  type StateRead,
  type Variable,
} from './state-read.js';

/**
 * Prepares a variable for read tracking, given its value in each state. A read (`StateRead`) is one way to access the
 * variable, such as a membership test, with a table of its results. A component is the variable or, if the variable is
 * a function, one of its entries.
 */
export function indexVariable(valuesInStates: readonly TlaValue[]): Variable {
  const { ids, distinct } = intern(valuesInStates);
  const identity = identityIds(distinct.length);
  const component = createComponent(ids, identity, distinct, undefined);
  const entries: Component[] = [];
  return {
    ...component,
    isFunction: haveSameDomain(distinct),
    entryAt(index) {
      return (entries[index] ??= indexEntry(index));
    },
    value: (state) => distinct[ids[state] as number] as TlaValue,
  };

  function indexEntry(index: number): Component {
    const images = distinct.map((f) => (f as TlaFunction).values[index] as TlaValue);
    const image = intern(images);
    return createComponent(ids, image.ids, image.distinct, component.fullRead);
  }
}

/**
 * @param values for each state, the ID of the variable's value
 * @param results for each of those IDs, the index of the component's value in `distinct`
 */
function createComponent(
  values: Int32Array,
  results: Int32Array,
  distinct: readonly TlaValue[],
  impliedBy: StateRead | undefined,
): Component {
  const valueCount = results.length;
  const fullRead = {
    values,
    valueCount,
    results,
    compute: undefined,
    resultCount: distinct.length,
    impliedBy,
    lastEvaluation: 0,
  };
  const applications = createApplicationCache((operator, constants, args) => {
    const truthValues = new Int32Array(distinct.length).fill(-1);
    const operatorResults = new Int32Array(valueCount).fill(-1);
    const compute = (state: number): number => {
      const valueId = values[state] as number;
      const value = results[valueId] as number;
      if (truthValues[value] === -1)
        truthValues[value] = operator(constants, distinct[value], ...args) ? 1 : 0;
      return (operatorResults[valueId] = truthValues[value] as number);
    };
    return {
      values,
      valueCount,
      results: operatorResults,
      compute,
      resultCount: 2,
      impliedBy: fullRead,
      lastEvaluation: 0,
    };
  });
  return {
    fullRead,
    isSet: distinct.every((value) => value instanceof TlaSet),
    ...setReads(fullRead, distinct as readonly TlaSet[]),
    operatorRead: applications.find,
  };
}

/** Whether all values are functions with the same domain. */
function haveSameDomain(values: readonly TlaValue[]): boolean {
  const [first] = values;
  if (!(first instanceof TlaFunction)) return false;
  const domain = key(first.domain);
  return values.every(
    (f) => f instanceof TlaFunction && (f.domain === first.domain || key(f.domain) === domain),
  );
}

/** Interns values: returns the distinct ones in order of first occurrence, and the index of each input among them. */
function intern(values: readonly TlaValue[]): {
  readonly ids: Int32Array;
  readonly distinct: readonly TlaValue[];
} {
  const objects = new Map<TlaValue, number>();
  const keys = new Map<string, number>();
  const distinct: TlaValue[] = [];
  let [last, lastId]: [TlaValue | undefined, number] = [undefined, 0];
  const ids = new Int32Array(values.length);
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as TlaValue;
    // Consecutive states share most of their values.
    if (value !== last) [last, lastId] = [value, internValue(value)];
    ids[i] = lastId;
  }
  return { ids, distinct };

  function internValue(value: TlaValue): number {
    const cached = objects.get(value);
    if (cached !== undefined) return cached;
    const text = key(value);
    const id = keys.get(text) ?? distinct.push(value) - 1;
    keys.set(text, id);
    objects.set(value, id);
    return id;
  }
}

/**
 * Limits on membership reads per component, and on distinct elements and sets. Beyond them, a read counts as a read of
 * the entire set.
 */
const [maxMembershipReads, maxElements, maxSets] = [100, 1000, 10_000];

/**
 * The partial reads of a set-valued component.
 *
 * @param fullRead the read of the entire set, whose results index `sets`
 */
function setReads(
  fullRead: StateRead,
  sets: readonly TlaSet[],
): Pick<Component, 'membershipRead' | 'predicateRead'> {
  const membershipReads = new Map<string, StateRead>();
  /** The reads for atoms and flat tuples, which can be found without computing a key. */
  const simpleReads: { readonly element: TlaValue; readonly read: StateRead }[] = [];
  const cache = new Map<string, StateRead>();
  let elementIndex: ElementIndex | undefined;
  const getElementIndex = (): ElementIndex => (elementIndex ??= indexElements(sets));

  /** Returns the read that tests which `selected` elements the set contains, or only whether it contains any. */
  const subsetRead = (
    selected: readonly number[],
    existenceOnly: boolean,
    onCacheMiss?: () => void,
  ): StateRead => {
    const text = `${existenceOnly} ${selected.join()}`;
    let read = cache.get(text);
    if (read === undefined) {
      onCacheMiss?.();
      const { ids, count } = existenceOnly
        ? getElementIndex().classifyByOverlap(selected)
        : getElementIndex().classifyBySubset(selected);
      const results = lookUpAll(ids, fullRead.results);
      read = {
        values: fullRead.values,
        valueCount: fullRead.valueCount,
        results,
        compute: undefined,
        resultCount: count,
        impliedBy: fullRead,
        lastEvaluation: 0,
      };
      cache.set(text, read);
    }
    return read;
  };

  return {
    membershipRead(element) {
      const isSimple = isAtom(element) || (isTuple(element) && element.every(isAtom));
      const simple = isSimple ? simpleReads.find((entry) => isSame(entry.element, element)) : undefined;
      if (simple !== undefined) return simple.read;
      if (sets.length > maxSets) return fullRead;
      // Reuse an element's existing read even at the limit, or the operator would appear to be nondeterministic.
      const text = key(element);
      const existing = membershipReads.get(text);
      if (existing !== undefined || membershipReads.size >= maxMembershipReads) return existing ?? fullRead;
      const index = getElementIndex().indexOf(text);
      const read = subsetRead(index === undefined ? [] : [index], true);
      membershipReads.set(text, read);
      if (isSimple) simpleReads.push({ element, read });
      return read;
    },
    predicateRead(condition, existenceOnly) {
      if (sets.length > maxSets || getElementIndex().elements.length > maxElements) return fullRead;
      const { selected, isCertain } = selectElements(getElementIndex().elements, condition);
      if (selected.length === 0) return undefined;
      return subsetRead(selected, existenceOnly && isCertain, () => {
        // A stateful predicate selects different elements the second time.
        if (selectElements(getElementIndex().elements, condition).selected.join() !== selected.join())
          throw new NondeterministicOperatorError();
      });
    },
  };
}

function isAtom(value: TlaValue): boolean {
  return typeof value !== 'object';
}

/** A cheap, conservative equality test: identity, or element-wise identity for tuples. */
function isSame(left: TlaValue, right: TlaValue): boolean {
  if (!isTuple(left) || !isTuple(right)) return left === right;
  if (left.length !== right.length) return false;
  for (let i = 0; i < left.length; i++) if (left[i] !== right[i]) return false;
  return true;
}

/** Returns the indices of the elements that may satisfy a predicate, and whether all of them certainly do. */
function selectElements(
  elements: readonly TlaValue[],
  condition: (element: TlaValue) => boolean | undefined,
): { readonly selected: readonly number[]; readonly isCertain: boolean } {
  const selected: number[] = [];
  let isCertain = true;
  for (let i = 0; i < elements.length; i++) {
    const result = condition(elements[i] as TlaValue);
    if (result !== false) selected.push(i);
    if (result === undefined) isCertain = false;
  }
  return { selected, isCertain };
}

/** An inverted index from elements to the sets that contain them. */
interface ElementIndex {
  /** The union of the sets, in order of first occurrence. */
  readonly elements: readonly TlaValue[];
  /** Returns the index of an element by its canonical text, or undefined if no set contains it. */
  indexOf(text: string): number | undefined;
  /** Classifies the sets: two sets get the same ID if and only if they contain the same subset of these elements. */
  classifyBySubset(elements: readonly number[]): Classification;
  /** Returns 1 for each set that contains one of these elements, and 0 for the others. */
  classifyByOverlap(elements: readonly number[]): Classification;
}

/** IDs in the range `[0, count)`. */
interface Classification {
  readonly ids: Int32Array;
  readonly count: number;
}

function indexElements(sets: readonly TlaSet[]): ElementIndex {
  const elements: TlaValue[] = [];
  const ids = new Map<string, number>();
  /** For each element, the indices of the sets that contain it. */
  const containingSets: number[][] = [];
  for (let i = 0; i < sets.length; i++) {
    const { keys, elements: setElements } = sets[i] as TlaSet;
    for (let j = 0; j < keys.length; j++) {
      let id = ids.get(keys[j] as string);
      if (id === undefined) {
        id = elements.push(setElements[j] as TlaValue) - 1;
        ids.set(keys[j] as string, id);
        containingSets.push([]);
      }
      containingSets[id]?.push(i);
    }
  }
  return {
    elements,
    indexOf: (text) => ids.get(text),
    classifyBySubset(selected) {
      const classes = new Int32Array(sets.length);
      let count = 1;
      for (const element of selected) {
        // Each element splits the classes of sets that have agreed so far.
        const splitIds = new Map<number, number>();
        for (const set of containingSets[element] ?? []) {
          const oldClass = classes[set] as number;
          if (!splitIds.has(oldClass)) splitIds.set(oldClass, count++);
          classes[set] = splitIds.get(oldClass) as number;
        }
      }
      return { ids: classes, count };
    },
    classifyByOverlap(selected) {
      const overlaps = new Int32Array(sets.length);
      for (const element of selected) for (const set of containingSets[element] ?? []) overlaps[set] = 1;
      return { ids: overlaps, count: 2 };
    },
  };
}
