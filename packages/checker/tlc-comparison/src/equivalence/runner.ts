// Calls a program's functions, and checks that they are pure, because the search relies on that.

import { types } from 'node:util';
import type { NativeEvent } from '@synod/state-space/internal';
import {
  type Identity,
  inOneLine,
  isObject,
  type Part,
  StateInterner,
  UnreadableValue,
} from '@synod/state-space/node/internal';
import { SynodError } from '@synod/tla';
import { isIterable, type Program } from './program.js';

/** A program that cannot be explored. The search adds the events that led to it. */
export class ProgramError extends SynodError {}

/** A state of a program, with its view. */
export interface Observed extends Identity {
  readonly state: unknown;
  readonly view: unknown;
  readonly viewRoot: Part | undefined;
}

export class ProgramRunner {
  readonly interner: StateInterner = new StateInterner();
  readonly #program: Program<unknown, NativeEvent>;
  readonly #outsideEvents: ReadonlySet<NativeEvent>;
  readonly #name: 'reduce' | 'successors';
  readonly #next: (state: unknown, event: NativeEvent) => unknown;
  #current: readonly [Observed] | undefined;
  /** Whether the state can be compared by reference. A snapshot or a getter may return new objects each time. */
  #hasStableParts = false;

  /** @param outsideEvents those that the specification does not have, so that throwing is a fair response */
  constructor(program: Program<unknown, NativeEvent>, outsideEvents: ReadonlySet<NativeEvent>) {
    this.#outsideEvents = outsideEvents;
    this.#program = program;
    this.#name = program.reduce === undefined ? 'successors' : 'reduce';
    this.#next = (program as Required<typeof program>)[this.#name].bind(program);
  }

  /** Whether the program has one result for each event. */
  get isDeterministic(): boolean {
    return this.#name === 'reduce';
  }

  initialStates(): readonly Observed[] {
    const { initial, initialStates = [initial] } = this.#program;
    return this.#observeAll(initialStates);
  }

  /** Makes a state the one that `step` starts from. */
  enter(current: Observed): void {
    this.#current = [current];
    this.interner.pin(current.root);
    this.#hasStableParts = this.#program.snapshot === undefined && this.interner.isPinnedIntact();
    if (this.#hasStableParts) return;
    this.interner.pin(undefined);
    if (this.observe(current.state).exact === current.exact) return;
    const message = `a state changed after it was returned. No function of the program may mutate an earlier state, or depend on anything but its arguments`;
    throw new ProgramError('mutated-state', message);
  }

  /** The successors of the current state. */
  step(event: NativeEvent): readonly Observed[] {
    const unchanged = this.#current as readonly [Observed];
    const { state, exact } = unchanged[0];
    let result: unknown;
    try {
      result = this.#next(state, copyOf(event));
    } catch (error) {
      if (!this.#outsideEvents.has(event)) throw thrownBy(this.#name, error);
      result = this.#name === 'reduce' ? state : [];
    }
    const isUnchanged = this.#name === 'reduce' && result === state;
    const successors = isUnchanged ? unchanged : this.#successorsIn(result);
    if (this.#hasStableParts ? this.interner.isPinnedIntact() : this.observe(state).exact === exact)
      return successors;
    const message = `${this.#name} mutates its argument. Copy the state before you change it`;
    throw new ProgramError('mutated-state', message);
  }

  /** Takes a step again, and checks that the result is the same. A memoized function may share other objects then. */
  assertRepeatable(event: NativeEvent, first: readonly Observed[]): void {
    const second = this.step(event);
    if (second.length === first.length && second.every(({ content }, i) => content === first[i]?.content))
      return;
    const results = [first, second].map((successors) => {
      const states = successors.map(({ state }) => inOneLine(this.dataOf(state)));
      return `\n  ${states.join(', ') || 'no state'}`;
    });
    const message = `${this.#name} is not deterministic. Put times, random choices and counters in the state or the event, or return every possibility from "successors". Leave newly created functions out of a "snapshot". Two calls with the same arguments returned:${results.join('')}`;
    throw new ProgramError('nondeterministic', message);
  }

  /** The data that identifies a state. */
  dataOf(state: unknown): unknown {
    return this.#apply('snapshot', state);
  }

  #successorsIn(result: unknown): readonly Observed[] {
    if (result === undefined) {
      const message = `${this.#name} returned undefined. For an event that is not allowed, return ${this.#name === 'reduce' ? 'the state' : '[]'}`;
      throw new ProgramError('program-failed', message);
    }
    if (types.isPromise(result))
      throw new ProgramError('program-failed', `${this.#name} returned a Promise, but must be synchronous`);
    if (this.#name === 'reduce') return [this.observe(result)];
    if (isIterable(result)) return this.#observeAll(result);
    throw new ProgramError('program-failed', 'successors must return an array or another iterable of states');
  }

  /** Reads each state as it is yielded, so that a generator that reuses one object is noticed. */
  #observeAll(states: Iterable<unknown>): readonly Observed[] {
    const name = this.#current === undefined ? 'initialStates' : this.#name;
    const observed: Observed[] = [];
    try {
      for (const state of states) {
        if (observed.push(this.observe(state)) > maxStatesPerCall)
          throw new ProgramError('limit', `${name} yields more than ${maxStatesPerCall} states`);
      }
    } catch (error) {
      throw error instanceof ProgramError ? error : thrownBy(name, error);
    }
    return observed;
  }

  observe(state: unknown): Observed {
    const { snapshot } = this.#program;
    const name = snapshot === undefined ? 'state' : 'snapshot(state)';
    const data = this.dataOf(state);
    if (snapshot !== undefined && data === undefined)
      throw new ProgramError('program-failed', 'snapshot returned undefined');
    const { content, exact, root } = this.#identify(name, data);
    const view = this.#apply('view', state);
    if (view === data) return { state, view, content, exact, root, viewRoot: root };
    // States with different views stay apart, even if a snapshot omits the cause.
    const { content: viewId, root: viewRoot } = this.#identify('view(state)', view);
    const { interner } = this;
    return {
      state,
      view,
      content: interner.pair(content, viewId),
      exact: interner.pair(exact, viewId),
      root,
      viewRoot,
    };
  }

  #apply(name: 'view' | 'snapshot', state: unknown): unknown {
    try {
      return this.#program[name] === undefined ? state : this.#program[name](state);
    } catch (error) {
      throw thrownBy(name, error);
    }
  }

  #identify(name: string, value: unknown): Identity {
    try {
      return this.interner.identify(value);
    } catch (error) {
      if (!(error instanceof UnreadableValue)) throw error;
      const remedy = name === 'state' ? 'Add a "snapshot" function that returns' : 'Return';
      const message = `cannot compare states, because ${name}${error.path} ${error.message}. ${remedy} the data as objects, arrays, Sets and Maps`;
      throw new ProgramError('unreadable-state', message);
    }
  }
}

const maxStatesPerCall = 1_000_000;

/** Real events are new objects. If one were sent twice, a Set of objects would seem to drop duplicates. */
function copyOf<T extends object>(record: T): T {
  const copy = { ...record };
  for (const name in copy) if (isObject(copy[name])) copy[name] = copyOfValue(copy[name]) as never;
  return copy;
}

function copyOfValue(value: unknown): unknown {
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.map(copyOfValue);
  if (value instanceof Set) return new Set(Array.from(value, copyOfValue));
  if (value instanceof Map)
    return new Map(Array.from(value, ([key, item]) => [copyOfValue(key), copyOfValue(item)]));
  return copyOf(value);
}

function thrownBy(name: string, cause: unknown): ProgramError {
  const text = Error.isError(cause) ? `${cause.name}: ${cause.message}` : inOneLine(cause);
  const remedy =
    name === 'reduce' ? '\nIf that is how it rejects an event, catch the error and return the state' : '';
  return new ProgramError('program-failed', `${name} threw ${text}${remedy}`, { cause });
}
