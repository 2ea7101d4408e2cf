import { type Answering, answer, type Truth } from '@synod/spec';
import { key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Place, Question, Variable } from './state-question.js';

/**
 * The result of a function in a state, and the questions that it asked of the state, in the order in which it
 * first asked them.
 */
export interface Watched<T> {
  readonly value: T;
  readonly asked: readonly Question[];
  /** Whether all of every variable has been asked: then no other state is like this one. */
  readonly isAllAsked: boolean;
}

/** Evaluates functions in states, and sees what they ask of them. */
export interface Watch<S> {
  evaluate<T>(number: number, evaluate: (state: S) => T): Watched<T>;
}

/** Whether an operator is TRUE in a state. */
export interface Known {
  readonly question: Question;
  in(state: number): boolean;
}

/**
 * Watches states that have each variable as a field.
 *
 * @param known looks up operators that are asked for; nothing if one must be evaluated
 */
export function watchStates<S>(
  names: readonly string[],
  variables: readonly Variable[],
  known: (operator: Truth, k: unknown, formals: readonly unknown[]) => Known | undefined,
): Watch<S> {
  const notes = newNotes();

  /** A state. Its number is not a field: a copy with other values is not a state of these. */
  class WatchedState implements Answering {
    readonly #number: number;

    constructor(number: number) {
      this.#number = number;
    }

    [answer](operator: Truth, k: unknown, formals: readonly unknown[]): boolean {
      const truth = known(operator, k, formals);
      if (truth === undefined) return operator(k, this, ...formals);
      notes.ask(truth.question);
      return truth.in(this.#number);
    }
  }

  const stateOf = (number: number): S => {
    const state = new WatchedState(number) as unknown as Record<string, TlaValue>;
    for (let i = 0; i < names.length; i++) {
      const [name, variable] = [names[i] as string, variables[i] as Variable];
      const value = variable.value(number);
      const seen = watched(variable, value, notes);
      const get = (): TlaValue => {
        notes.ask(variable.whole);
        return value;
      };
      if (seen === undefined) Object.defineProperty(state, name, { enumerable: true, get });
      else state[name] = seen;
    }
    return state as S;
  };

  return {
    evaluate: (number, evaluate) =>
      notes.during(() => ({
        value: evaluate(stateOf(number)),
        isAllAsked: variables.every(({ whole }) => notes.isAsked(whole)),
      })),
  };
}

/** The questions that are asked while functions are evaluated, one of them sometimes within another. */
interface Notes extends Listener {
  /** The result of an evaluation, and what it asked. */
  during<T>(evaluate: () => T): T & { readonly asked: readonly Question[] };
  /** Whether the evaluation that goes on has asked this. */
  isAsked(question: Question): boolean;
}

function newNotes(): Notes {
  let asked: Question[] = [];
  let turn = 0;
  let [mayAsk, refusals] = [true, 0];
  return {
    ask(question) {
      for (let more: Question | undefined = question; more !== undefined; more = more.within)
        if (more.asked === turn) return;
      if (!mayAsk) {
        refusals++;
        throw refusal;
      }
      question.asked = turn;
      asked.push(question);
    },
    unasked(condition, element) {
      const [outer, before] = [mayAsk, refusals];
      mayAsk = false;
      try {
        const truth = condition(element);
        return refusals === before ? truth : undefined;
      } catch {
        return undefined;
      } finally {
        mayAsk = outer;
      }
    },
    during(evaluate) {
      const outer = [asked, turn, mayAsk] as const;
      const own: Question[] = [];
      [asked, turn, mayAsk] = [own, ++turns, true];
      try {
        return { ...evaluate(), asked: own };
      } finally {
        [asked, turn, mayAsk] = outer;
        // Mark the questions of the operator that uses this one again.
        for (const question of asked) question.asked = turn;
      }
    },
    isAsked: (question) => question.asked === turn,
  };
}

/** Thrown where something is asked that must not be. */
const refusal = new Error('asked');

/** Of all watches, so that what one has asked is not taken for asked by another. */
let turns = 0;

/** Told of what is asked. */
export interface Listener {
  ask(question: Question): void;
  /** Whether a condition is TRUE of an element; undefined if it asks something new for that, or fails. */
  unasked(condition: (element: TlaValue) => boolean, element: TlaValue): boolean | undefined;
}

/**
 * A set like another one, which tells what is asked of it: whether it has an element, or anything else, which counts as
 * all of it.
 */
class WatchedSet {
  readonly actual: TlaSet;
  readonly place: Place;
  readonly listener: Listener;

  constructor(actual: TlaSet, place: Place, listener: Listener) {
    this.actual = actual;
    this.place = place;
    this.listener = listener;
  }

  has(element: TlaValue): boolean {
    this.listener.ask(this.place.has(element));
    return this.actual.has(element);
  }

  some(condition: (element: TlaValue) => boolean): boolean {
    return this.#where(condition, true).some(condition);
  }

  every(condition: (element: TlaValue) => boolean): boolean {
    return !this.some((element) => !condition(element));
  }

  filter(condition: (element: TlaValue) => boolean): TlaSet {
    return this.#where(condition, false).filter(condition);
  }

  /** Asks for as much as must be known to say which elements a condition is TRUE of, or whether it is of any. */
  #where(condition: (element: TlaValue) => boolean, isAny: boolean): TlaSet {
    const question = this.place.where((element) => this.listener.unasked(condition, element), isAny);
    if (question !== undefined) this.listener.ask(question);
    return this.actual;
  }

  [answer](operator: Truth, k: unknown, formals: readonly unknown[]): boolean {
    const question = this.place.is(operator, k, formals);
    if (question !== undefined) this.listener.ask(question);
    return operator(k, question === undefined ? this.all() : this.actual, ...formals);
  }

  all(): TlaSet {
    this.listener.ask(this.place.whole);
    return this.actual;
  }

  get elements(): readonly TlaValue[] {
    return this.all().elements;
  }

  get keys(): readonly string[] {
    return this.all().keys;
  }

  get hash(): number {
    return this.all().hash;
  }

  get key(): string {
    return this.all().key;
  }

  get size(): number {
    return this.all().size;
  }

  [Symbol.iterator](): Iterator<TlaValue> {
    return this.all()[Symbol.iterator]();
  }
}

/** A function like another one, which tells which of its values are looked at. Its arguments are always the same. */
class WatchedFunction {
  readonly domain: readonly TlaValue[];
  readonly actual: TlaFunction;
  readonly variable: Variable;
  readonly listener: Listener;

  constructor(actual: TlaFunction, variable: Variable, listener: Listener) {
    this.domain = actual.domain;
    this.actual = actual;
    this.variable = variable;
    this.listener = listener;
  }

  valueAt(index: number): TlaValue {
    const value = this.actual.values[index] as TlaValue;
    const place = this.variable.at(index);
    if (place.isSet) return watchedSet(value as TlaSet, place, this.listener);
    this.listener.ask(place.whole);
    return value;
  }

  all(): TlaFunction {
    this.listener.ask(this.variable.whole);
    return this.actual;
  }

  get values(): readonly TlaValue[] {
    return this.all().values;
  }

  get key(): string {
    return this.all().key;
  }
}

// They are sets and functions, but have not got the fields of these, which could be looked at unseen.
Object.setPrototypeOf(WatchedSet.prototype, TlaSet.prototype);
Object.setPrototypeOf(WatchedFunction.prototype, TlaFunction.prototype);

function watchedSet(actual: TlaSet, place: Place, listener: Listener): TlaValue {
  return new WatchedSet(actual, place, listener) as unknown as TlaSet;
}

/** The value of a variable, watched; nothing if it is of a kind that cannot be. */
function watched(variable: Variable, value: TlaValue, listener: Listener): TlaValue | undefined {
  if (variable.isSet) return watchedSet(value as TlaSet, variable, listener);
  if (!variable.isFunction) return undefined;
  const f = new WatchedFunction(value as TlaFunction, variable, listener);
  return f as unknown as TlaFunction;
}

/** Whether a value tells what is asked of it. */
export function isWatched(value: object): boolean {
  return value instanceof WatchedSet || value instanceof WatchedFunction;
}

/** The value that a value stands for. What it holds is looked at: all of it is asked. */
export function unwatched(value: TlaValue): TlaValue {
  if (typeof value !== 'object') return value;
  if (value instanceof WatchedSet || value instanceof WatchedFunction) return value.all();
  key(value);
  return value;
}
