import { withRoom } from '@synod/spec';
import { memo } from '../formula/formula.js';
import { type Engine, SearchAgain } from '../run/engine.js';
import type { Item, Stored } from '../values/item.js';
import { sortedSet, wordOf } from '../values/store.js';
import { OtherRooms, type Parted, type State, searchLayout, speculate } from './layout.js';
import { Memory, Parts, type Reads } from './parts.js';
import { type Packable, type Rooms, roomsFor } from './rooms.js';
import type { Joined } from './state-words.js';
import { type Leaf, Successors } from './successors.js';

type Within = <T>(act: () => T) => T;

/** The parts of a program that can be remembered. */
export interface Rememberable {
  readonly leaves: readonly Leaf[];
  readonly invariants: readonly { readonly tests: Tests }[];
  readonly properties: readonly { readonly tests: Tests; readonly terms?: () => readonly Term[] }[];
}

/**
 * An engine for a long search. What an action finds, and whether a condition holds, is evaluated once for all states that agree in what it
 * reads. Sets to which something is added, and functions, are held by their parts.
 *
 * @param plain the engine that has a word for each variable
 * @param make makes the parts of the engine for the words of a layout
 * @param joined what `share` gave in another thread, for an engine with the same states
 */
export function searchEngine(
  plain: Engine,
  packable: Packable,
  within: Within,
  make: (held: Parts) => { readonly engine: Engine; readonly parts: Rememberable },
  joined?: Joined,
): Engine {
  const withRooms = (rooms: Rooms, values: ReadonlyMap<number, Item>): Engine => {
    let parts: Parts | undefined;
    const met: Parameters<typeof searchLayout>[2] = ({ variable }, element, index) =>
      parts?.met(variable, element, index);
    const layout = searchLayout(plain.variables.length, rooms, met, joined?.memory);
    const { meaning } = layout;
    for (const { variable } of layout.functions) {
      const { domain } = values.get(variable)?.shape ?? {};
      // Another thread tells it.
      if (domain !== undefined) meaning.meet(variable, sortedSet(domain), () => false);
    }
    meaning.catchUp();
    parts = new Parts(layout);
    const made = make(parts);
    const successors = new Successors(parts, made.parts.leaves);
    const again = <T>(act: () => T): T => {
      try {
        return within(act);
      } catch (error) {
        if (!(error instanceof OtherRooms)) throw error;
        throw new SearchAgain(() => within(() => withRooms(error.change(rooms), values)));
      }
    };
    /** For what may be given a state that another thread has found. */
    const caughtUp =
      <Given extends readonly unknown[], Result>(act: (...given: Given) => Result) =>
      (...given: Given): Result => {
        again(() => meaning.catchUp());
        return act(...given);
      };
    const { constraints, actionConstraints, behaviour } = made.engine;
    return {
      ...made.engine,
      constraints: constraints.map((one) => ({ ...one, holds: caughtUp(one.holds) })),
      actionConstraints: actionConstraints.map((one) => ({ ...one, holds: caughtUp(one.holds) })),
      ...(behaviour && { behaviour: caughtUp(behaviour) }),
      decode: caughtUp((states: Int32Array, at: number) => made.engine.decode(states, at)),
      ...rememberedChecks(made.engine, made.parts, parts, within),
      get multiplicity() {
        return successors.multiplicity;
      },
      init: (emit) => again(() => made.engine.init(emit)),
      next: (states, at, emit) =>
        again(() => {
          meaning.catchUp();
          successors.find(states, at, emit);
        }),
      share: (): Joined => ({ rooms, memory: meaning.memory }),
    };
  };
  return within(() => {
    if (joined !== undefined) return withRooms(joined.rooms, new Map());
    const { rooms, values } = roomsFor(plain, packable);
    return withRooms(rooms, values);
  });
}

/** The invariants and properties of an engine, asked by what they read. */
export function rememberedChecks(
  engine: Engine,
  { invariants, properties }: Rememberable,
  parts: Parts,
  within: Within,
): Pick<Engine, 'invariants' | 'properties'> {
  const remembered = (tests: Tests, holds: State<boolean>): State<boolean> => {
    const known = rememberedTests(tests, parts);
    // What is not TRUE by parts is asked as a whole, as it is written.
    return (states, at) => within(() => known(states, at)) || holds(states, at);
  };
  return {
    invariants: engine.invariants.map((one, index) => ({
      ...one,
      holds: remembered((invariants[index] as (typeof invariants)[number]).tests, one.holds),
    })),
    properties: engine.properties.map((one, index) => {
      const { tests, terms } = properties[index] as (typeof properties)[number];
      return {
        ...one,
        always: one.always && remembered(tests, one.always),
        step: one.step && terms ? rememberedStep(terms(), one.step, parts, within) : one.step,
      };
    }),
  };
}

/** A value on which the steps of a property depend: that of something in this state, in the next one, or in both. */
interface Term {
  /** The variable that it is, if it is one. */
  readonly variable?: number;
  readonly value: State<Stored>;
  readonly reads: Reads;
  readonly now: boolean;
  readonly next: boolean;
}

type Step = (from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;

/** The number of a term that cannot be evaluated in a state. */
const failed = 1;

/**
 * Whether a step is allowed, asked once for all steps between states in which the terms have the same values. Terms are evaluated before
 * the guards that protect them; where one fails, the step is evaluated as it is written.
 */
function rememberedStep(terms: readonly Term[], step: Step, parts: Parts, within: Within): Step {
  const { words, width } = parts.layout;
  const numbers = new Map<number, number>();
  const values = terms.map((term): State<number> => {
    const [own, more] = words[term.variable ?? -1] ?? [];
    if (own !== undefined && more === undefined) return (states, at) => states[at + own] as number;
    return parts.part(term.reads, (states, at) => {
      const word = speculate(() => wordOf(term.value(states, at)));
      return word === undefined ? failed : memo(numbers, word, () => failed + 1 + numbers.size);
    });
  });
  const now = values.filter((_, index) => terms[index]?.now);
  const next = values.filter((_, index) => terms[index]?.next);
  const keyed = [...terms.filter((term) => term.now), ...terms.filter((term) => term.next)];
  const key = new Int32Array(now.length + next.length);
  const memory = new Memory(key.length);
  for (const word of key.keys()) memory.widen(word, -1);
  // Steps of one state come one after the other.
  const last = new Int32Array(width);
  let hasLast = false;
  const isLast = (states: Int32Array, at: number): boolean => {
    for (let i = 0; i < width; i++) if (states[at + i] !== last[i]) return false;
    return hasLast;
  };
  return (from, fromAt, to, toAt) => {
    if (memory.isLost) return step(from, fromAt, to, toAt);
    const known = within(() => {
      if (!isLast(from, fromAt)) {
        for (let i = 0; i < now.length; i++) key[i] = now[i]?.(from, fromAt) as number;
        for (let i = 0; i < width; i++) last[i] = from[fromAt + i] as number;
        hasLast = true;
      }
      for (let i = 0; i < next.length; i++) key[now.length + i] = next[i]?.(to, toAt) as number;
      return memory.get(key, 0);
    });
    if (known !== 0) return known === 1;
    const holds = step(from, fromAt, to, toAt);
    const hasFailed = keyed.some(({ variable }, i) => variable === undefined && key[i] === failed);
    if (!hasFailed) memory.set(key, 0, holds ? 1 : 2);
    return holds;
  };
}

/** A condition on a state, what it reads, and the name of its place in the text. */
type Add = (test: State<boolean>, reads: Reads, place: string) => void;
/** Conditions on every element of a set that a variable holds. */
type Each = (variable: number, tests: (element: Stored, add: Add) => void) => void;
export type Tests = (add: Add, each: Each) => void;

/** One place in the text, with a condition for each element of a set. */
interface Site {
  /** Its results are rows of `good`. */
  readonly memory: Memory;
  readonly tests: (State<boolean> | undefined)[];
  /** The elements that have a condition here. */
  readonly relevant: Int32Array;
  /** The elements for which it is known to hold, for each state that differs in what is read. */
  good: Int32Array;
}

/**
 * Whether all conditions hold in a state. What is known of one state holds in all that agree in what was read: of a set only the
 * elements are looked at whose condition was not yet asked.
 */
function rememberedTests(write: Tests, parts: Parts): State<boolean> {
  const checks: State<boolean>[] = [];
  const add: Add = (test, reads) => {
    const verdict = parts.part(reads, (states, at) => (isTrue(test, states, at) ? 1 : 2));
    checks.push((states, at) => verdict(states, at) === 1);
  };
  const each: Each = (variable, tests) => {
    const set = parts.layout.sets.find((one) => one.variable === variable);
    checks.push(set === undefined ? () => false : eachElement(set, tests, parts));
  };
  if (!succeeds(() => write(add, each))) return () => false;
  return (states, at) => {
    for (let i = 0; i < checks.length; i++) if (checks[i]?.(states, at) !== true) return false;
    return true;
  };
}

function eachElement(set: Parted, write: Parameters<Each>[1], parts: Parts): State<boolean> {
  const { from, count, elements } = set;
  const sites = new Map<string, Site>();
  let list: readonly Site[] = [];
  let prepared = 0;
  let isComplete = true;
  const prepare = (index: number): void =>
    write(elements[index] as Stored, (test, reads, place) => {
      const known = sites.get(place);
      if (known !== undefined) parts.alsoReads(known.memory, reads);
      const site = known ?? newSite(parts.remember(reads), count);
      site.tests[index] = test;
      site.relevant[index >> 5] = (site.relevant[index >> 5] as number) | (1 << (index & 31));
      sites.set(place, site);
      list = [...sites.values()];
    });
  const holdsAt = (site: Site, states: Int32Array, at: number): boolean => {
    const row = rowOf(site, states, at) * count;
    for (let word = 0; word < count; word++) {
      const asked = (states[at + from + word] as number) & (site.relevant[word] as number);
      for (let open = asked & ~(site.good[row + word] as number); open !== 0; open &= open - 1) {
        const bit = 31 - Math.clz32(open & -open);
        const test = site.tests[word * 32 + bit] as State<boolean>;
        if (!isTrue(test, parts.masked(site.memory, states, at), 0)) return false;
        site.good[row + word] = (site.good[row + word] as number) | (1 << bit);
      }
    }
    return true;
  };
  return (states, at) => {
    while (isComplete && prepared < elements.length) isComplete = succeeds(() => prepare(prepared++));
    if (!isComplete) return false;
    for (let i = 0; i < list.length; i++) if (!holdsAt(list[i] as Site, states, at)) return false;
    return true;
  };
}

function newSite(memory: Memory, count: number): Site {
  return { memory, tests: [], relevant: new Int32Array(count), good: new Int32Array(count << 4) };
}

/** The row of what is known of a state: the first is for those of which nothing is. */
function rowOf(site: Site, states: Int32Array, at: number): number {
  const { memory, relevant, good } = site;
  if (memory.isLost) {
    good.fill(0, 0, relevant.length);
    return 0;
  }
  const known = memory.get(states, at);
  if (known !== 0) return known;
  const row = memory.size + 1;
  memory.set(states, at, row);
  site.good = withRoom(good, (row + 1) * relevant.length);
  return row;
}

function isTrue(test: State<boolean>, states: Int32Array, at: number): boolean {
  return speculate(() => test(states, at)) === true;
}

/** Splitting a formula into tests evaluates its constant guards. If one fails, there are not all tests. */
function succeeds(split: () => void): boolean {
  const done = speculate(() => {
    split();
    return true;
  });
  return done === true;
}
