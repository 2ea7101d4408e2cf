import { isTuple, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { applications } from './applications.js';
import { Fickle, type Place, type Question, type Variable } from './state-question.js';

/** A variable that has these values in the states. */
export function variableOf(valuesInStates: readonly TlaValue[]): Variable {
  const { numbers, distinct } = numbered(valuesInStates);
  const identity = Int32Array.from(distinct, (_, number) => number);
  const all = placeOf(numbers, identity, distinct, undefined);
  const places: Place[] = [];
  return {
    ...all,
    isFunction: onSameArguments(distinct),
    at(index) {
      return (places[index] ??= argumentOf(index));
    },
    value: (state) => distinct[numbers[state] as number] as TlaValue,
  };

  function argumentOf(index: number): Place {
    const images = distinct.map((f) => (f as TlaFunction).values[index] as TlaValue);
    const image = numbered(images);
    return placeOf(numbers, image.numbers, image.distinct, all.whole);
  }
}

/** @param distinct the values of the place, each once; `answers` numbers them */
function placeOf(
  values: Int32Array,
  answers: Int32Array,
  distinct: readonly TlaValue[],
  within: Question | undefined,
): Place {
  const kinds = answers.length;
  const whole = { values, kinds, answers, count: distinct.length, within, asked: 0 };
  const applied = applications((operator, k, formals) => {
    const truths = new Int32Array(distinct.length).fill(-1);
    const known = new Int32Array(kinds).fill(-1);
    const settle = (state: number): number => {
      const number = values[state] as number;
      const value = answers[number] as number;
      if (truths[value] === -1) truths[value] = operator(k, distinct[value], ...formals) ? 1 : 0;
      return (known[number] = truths[value] as number);
    };
    return { values, kinds, answers: known, settle, count: 2, within: whole, asked: 0 };
  });
  return {
    whole,
    isSet: distinct.every((value) => value instanceof TlaSet),
    ...questionsOfSet(whole, distinct as readonly TlaSet[]),
    is: applied.find,
  };
}

/** Whether all are functions on the same arguments. */
function onSameArguments(values: readonly TlaValue[]): boolean {
  const [first] = values;
  if (!(first instanceof TlaFunction)) return false;
  const domain = key(first.domain);
  return values.every(
    (f) => f instanceof TlaFunction && (f.domain === first.domain || key(f.domain) === domain),
  );
}

/** The values, each once in the order in which they are first seen, and for each the number of it. */
function numbered(values: readonly TlaValue[]): {
  readonly numbers: Int32Array;
  readonly distinct: readonly TlaValue[];
} {
  const objects = new Map<TlaValue, number>();
  const keys = new Map<string, number>();
  const distinct: TlaValue[] = [];
  let [last, lastNumber]: [TlaValue | undefined, number] = [undefined, 0];
  const numbers = new Int32Array(values.length);
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as TlaValue;
    // States found one after the other have much in common.
    if (value !== last) [last, lastNumber] = [value, numberOf(value)];
    numbers[i] = lastNumber;
  }
  return { numbers, distinct };

  function numberOf(value: TlaValue): number {
    const met = objects.get(value);
    if (met !== undefined) return met;
    const text = key(value);
    const number = keys.get(text) ?? distinct.push(value) - 1;
    keys.set(text, number);
    objects.set(value, number);
    return number;
  }
}

/** How many elements are asked for one by one; how many there may be in all, and how many sets, to be asked for some. */
const [mostAsked, mostElements, mostSets] = [100, 1000, 10_000];

/**
 * The questions that can be asked of a place that is a set, beyond the whole of it.
 *
 * @param whole the question what it is; its answers are the numbers of these sets
 */
function questionsOfSet(whole: Question, sets: readonly TlaSet[]): Pick<Place, 'has' | 'where'> {
  const asked: { readonly element: TlaValue; readonly question: Question }[] = [];
  const known = new Map<string, Question>();
  let listed: Members | undefined;
  const members = (): Members => (listed ??= membersOf(sets));

  /** The question which of these members it has, or whether it has any. */
  const about = (chosen: readonly number[], isAny: boolean, beforeFirst?: () => void): Question => {
    const text = `${isAny} ${chosen.join()}`;
    let question = known.get(text);
    if (question === undefined) {
      beforeFirst?.();
      const { numbers, count } = isAny ? members().any(chosen) : members().shared(chosen);
      const answers = whole.answers.map((set) => numbers[set] as number);
      question = { values: whole.values, kinds: whole.kinds, answers, count, within: whole, asked: 0 };
      known.set(text, question);
    }
    return question;
  };

  return {
    has(element) {
      for (let i = 0; i < asked.length; i++) {
        const before = asked[i] as (typeof asked)[number];
        if (isSame(before.element, element)) return before.question;
      }
      if (sets.length > mostSets || asked.length >= mostAsked) return whole;
      const number = members().numberOf(key(element));
      const question = about(number === undefined ? [] : [number], true);
      asked.push({ element, question });
      return question;
    },
    where(condition, isAny) {
      if (sets.length > mostSets || members().elements.length > mostElements) return whole;
      const { chosen, isKnown } = choose(members().elements, condition);
      if (chosen.length === 0) return undefined;
      return about(chosen, isAny && isKnown, () => {
        // A condition that notes what it is asked chooses others now.
        if (choose(members().elements, condition).chosen.join() !== chosen.join()) throw new Fickle();
      });
    },
  };
}

/** Whether two values are seen to be equal without looking into them, beyond the elements of tuples. */
function isSame(left: TlaValue, right: TlaValue): boolean {
  if (!isTuple(left) || !isTuple(right)) return left === right;
  if (left.length !== right.length) return false;
  for (let i = 0; i < left.length; i++) if (left[i] !== right[i]) return false;
  return true;
}

/** The indices of the elements that a condition may be TRUE of, and whether it is known to be TRUE of all these. */
function choose(
  elements: readonly TlaValue[],
  condition: (element: TlaValue) => boolean | undefined,
): { readonly chosen: readonly number[]; readonly isKnown: boolean } {
  const chosen: number[] = [];
  let isKnown = true;
  for (let i = 0; i < elements.length; i++) {
    const truth = condition(elements[i] as TlaValue);
    if (truth !== false) chosen.push(i);
    if (truth === undefined) isKnown = false;
  }
  return { chosen, isKnown };
}

/** The elements of some sets, and which of the sets have them. */
interface Members {
  /** Each element that one of the sets has, in the order in which they are met. */
  readonly elements: readonly TlaValue[];
  /** The number of an element, given its key; undefined if no set has it. */
  numberOf(text: string): number | undefined;
  /** For each set, a number that it shares with exactly those that have the same of these elements. */
  shared(elements: readonly number[]): Numbered;
  /** For each set, 1 if it has one of these elements, or 0. */
  any(elements: readonly number[]): Numbered;
}

/** Numbers below a count. */
interface Numbered {
  readonly numbers: Int32Array;
  readonly count: number;
}

function membersOf(sets: readonly TlaSet[]): Members {
  const elements: TlaValue[] = [];
  const numbers = new Map<string, number>();
  /** By element: the indices of the sets that have it. */
  const holders: number[][] = [];
  for (let i = 0; i < sets.length; i++) {
    const { keys, elements: own } = sets[i] as TlaSet;
    for (let j = 0; j < keys.length; j++) {
      let number = numbers.get(keys[j] as string);
      if (number === undefined) {
        number = elements.push(own[j] as TlaValue) - 1;
        numbers.set(keys[j] as string, number);
        holders.push([]);
      }
      holders[number]?.push(i);
    }
  }
  return {
    elements,
    numberOf: (text) => numbers.get(text),
    shared(asked) {
      const shared = new Int32Array(sets.length);
      let count = 1;
      for (const element of asked) {
        // Each element divides the sets that agreed so far.
        const divided = new Map<number, number>();
        for (const set of holders[element] ?? []) {
          const before = shared[set] as number;
          if (!divided.has(before)) divided.set(before, count++);
          shared[set] = divided.get(before) as number;
        }
      }
      return { numbers: shared, count };
    },
    any(asked) {
      const hasOne = new Int32Array(sets.length);
      for (const element of asked) for (const set of holders[element] ?? []) hasOne[set] = 1;
      return { numbers: hasOne, count: 2 };
    },
  };
}
