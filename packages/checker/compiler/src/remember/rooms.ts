import { randomNumbers } from '@synod/spec';
import type { Engine } from '../run/engine.js';
import { FUNCTION, Item, SET, type Stored } from '../values/item.js';
import { valueOf } from '../values/store.js';

/** The words of a variable that is held by its parts: a set that grows, or a function that keeps its domain. */
export interface Room {
  readonly words: number;
  /** How many bits a part has: 1 for an element of a set, more for the value that a function has for an argument. */
  readonly bits: number;
  /** How many arguments a function has; 0 for a set. */
  readonly size: number;
}

export type Rooms = ReadonlyMap<number, Room>;

/** A variable that needs more words than this is held as one value. */
const mostWords = { set: 32, function: 8 };

/** The room for a set, or a function of that size, with so many different parts; undefined if it is too much. */
function roomFor(size: number, parts: number): Room | undefined {
  if (size === 0) {
    const words = Math.ceil(parts / 32);
    return words > mostWords.set ? undefined : { words, bits: 1, size };
  }
  const bits = Math.max(2, Math.ceil(Math.log2(parts + 1)));
  if (bits > 31) return undefined;
  const words = Math.ceil(size / Math.floor(32 / bits));
  // The words are used to the last bit.
  const most = Math.min(31, Math.floor(32 / Math.ceil(size / words)));
  return words > mostWords.function ? undefined : { words, bits: most, size };
}

/** More room for a variable that is full. One that has no room is held as one value. */
export function changedRoom(rooms: Rooms, variable: number, isFull: boolean): Rooms {
  const { words, bits, size } = rooms.get(variable) as Room;
  const more = isFull ? roomFor(size, size === 0 ? words * 64 : 2 ** (bits + 4) - 1) : undefined;
  const others = [...rooms].filter(([other]) => other !== variable);
  return new Map(more === undefined ? others : [...others, [variable, more]]);
}

/** The variables that the read-set analysis allows to be packed: as sets, or as functions. */
export interface Packable {
  readonly sets: readonly number[];
  readonly functions: readonly number[];
}

/** The room that each of the variables is likely to need, as a few walks through the model show; and a value of each. */
export function roomsFor(
  plain: Engine,
  { sets, functions }: Packable,
): { readonly rooms: Rooms; readonly values: ReadonlyMap<number, Item> } {
  const parts = new Map([...sets, ...functions].map((variable) => [variable, new Set<Stored>()]));
  const values = new Map<number, Item>();
  const meet = (): void => {
    for (const [variable, met] of parts) {
      const value = valueOf(plain.successor[variable] as number);
      if (isPackable(value, sets.includes(variable) ? SET : FUNCTION, values.get(variable))) {
        values.set(variable, value);
        for (const part of value.items) met.add(part);
      } else parts.delete(variable);
    }
  };
  try {
    walk(plain, meet);
  } catch {
    // What is wrong with a state is found by the search.
  }
  const rooms = new Map<number, Room>();
  for (const [variable, { size: met }] of parts) {
    const { size } = values.get(variable)?.shape ?? { size: 1 };
    const room = size === 1 ? undefined : roomFor(size, size === 0 ? met * 1.2 + 4 : met * 8 + 8);
    if (room !== undefined) rooms.set(variable, room);
  }
  return { rooms, values };
}

/** Whether a value is of the expected kind and, if it is a function, has the domain of the previous one. */
function isPackable(value: Stored, kind: number, previous: Item | undefined): value is Item {
  return value instanceof Item && value.kind === kind && value.shape === (previous ?? value).shape;
}

/** Walks at random, each time the same way. @param meet is called for each state that is met, in `successor` */
function walk(plain: Engine, meet: () => void): void {
  const random = randomNumbers(1);
  const initial: Int32Array[] = [];
  plain.init(() => {
    meet();
    if (initial.length < 1000) initial.push(plain.successor.slice());
  });
  for (let walks = 0; walks < 4; walks++) {
    let state = initial[Math.floor(random() * initial.length)];
    for (let step = 0; step < 40 && state !== undefined; step++) {
      const from: Int32Array = state;
      // Beyond the states that the search would expand, values may grow without bound.
      if (![...plain.constraints, ...plain.invariants].every(({ holds }) => holds(from, 0))) break;
      let count = 0;
      state = undefined;
      plain.next(from, 0, () => {
        meet();
        if (!plain.actionConstraints.every(({ holds }) => holds(from, 0, plain.successor, 0))) return;
        count += 1;
        if (random() * count < 1) state = plain.successor.slice();
      });
    }
  }
}
