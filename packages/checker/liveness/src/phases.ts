import { InputError } from '@synod/tla';
import { and, type Normal, no, type Owing, or, yes } from './temporal-formula.js';

/**
 * A part of a behaviour in which it has the same things to do, or to keep to. Formulas of `[]` and `<>` only ever become more or fewer: no way leads back to
 * a phase that was left, and all of a loop lies in one.
 */
export interface Phase {
  /** Each state and step must satisfy it as long as the phase lasts. */
  readonly stay: Normal;
  /** The next phase can begin right at a state or step that satisfies `when`. */
  readonly moves: readonly { readonly when: Normal; readonly to: number }[];
  /** Each must be true again and again if it lasts for ever; undefined where it must not. */
  readonly again: readonly Normal[] | undefined;
}

/** Phases that a behaviour may go through, the first `starts` of which it can begin with. */
export interface Phases {
  readonly phases: readonly Phase[];
  readonly starts: number;
}

/** Formulas that are owed together: by their keys. */
type Owed = ReadonlyMap<string, Owing>;

/** The number of phases grows as 2 to the power of the formulas that wait for something. */
const mostPhases = 1024;

/** The phases of a behaviour that satisfies all of these formulas of `[]` and `<>`. */
export function phasesOf(formulas: readonly Owing[]): Phases {
  const start: Owed = new Map(formulas.map((formula) => [formula.key, formula]));
  const known = new Map<string, number>();
  const all: Owed[] = [];
  const numberOf = (owed: Owed): number => {
    const name = [...owed.keys()].toSorted().join(';');
    const number = known.get(name) ?? all.push(owed) - 1;
    if (number >= mostPhases) throw tooMany();
    known.set(name, number);
    return number;
  };
  for (const more of subsets(belowBoxes(start))) numberOf(new Map([...start, ...more]));
  const starts = all.length;
  const phases: Phase[] = [];
  for (let number = 0; number < all.length; number++) {
    const owed = all[number] as Owed;
    const moves = next(owed).map(({ when, after }) => ({ when, to: numberOf(after) }));
    phases.push({ stay: condition(owed, owed), moves, again: againIn(owed) });
  }
  return { phases, starts };
}

/** A state or step must satisfy it for `owed` to hold from there, if `then` holds from the next one. */
function condition(owed: Owed, then: Owed): Normal {
  return and([...owed.values()].map((formula) => now(formula, then)));
}

function now(formula: Normal, then: Owed): Normal {
  switch (formula.type) {
    case 'and':
      return and(formula.items.map((item) => now(item, then)));
    case 'or':
      return or(formula.items.map((item) => now(item, then)));
    case 'always':
      return then.has(formula.key) ? now(formula.body, then) : no;
    case 'eventually':
      return then.has(formula.key) ? yes : now(formula.body, then);
    default:
      return formula;
  }
}

/** A phase lasts for ever only where each `<>` in it comes of a `[]`: any other is over once it is fulfilled. */
function againIn(owed: Owed): Phase['again'] {
  const below = belowBoxes(owed, true);
  const waiting = [...owed.values()].filter(({ type }) => type === 'eventually');
  if (waiting.some(({ key }) => !below.has(key))) return undefined;
  return waiting.map(({ body }) => now(body, owed));
}

/** The phases that can come next, each with what begins it. What is not needed for that is not taken on. */
function next(owed: Owed): readonly { readonly when: Normal; readonly after: Owed }[] {
  const inside = new Map([...owed.values()].flatMap((formula) => [...within(formula.body)]));
  const bound = belowBoxes(owed, true);
  const kept = [...owed].filter(([, { type }]) => type === 'always');
  const waiting = new Map([...owed].filter(([, { type }]) => type === 'eventually'));
  const fresh = new Map([...inside].filter(([key]) => !owed.has(key) && !bound.has(key)));
  const found: { readonly when: Normal; readonly after: Owed }[] = [];
  for (const added of subsets(fresh)) {
    for (const left of subsets(waiting)) {
      if (added.size === 0 && left.size === waiting.size) continue;
      const after: Owed = new Map([...kept, ...left, ...added]);
      const when = condition(owed, after);
      if (when.key !== no.key && [...added.values()].every((one) => isNeeded(one, owed, after, when)))
        found.push({ when, after });
    }
  }
  return found;
}

/** Whether a phase could not begin as easily without a formula. Of `<>` below a new `[]`, both ways are gone. */
function isNeeded(one: Owing, owed: Owed, then: Owed, when: Normal): boolean {
  const without = new Map([...then].filter(([key]) => key !== one.key));
  if (one.type === 'eventually' && belowBoxes(without).has(one.key)) return true;
  return condition(owed, without).key !== when.key;
}

/** The `<>` inside each `[]` that is owed and that are not owed themselves; with `all`, these too, and the `[]` that are. */
function belowBoxes(owed: Owed, all = false): Owed {
  const boxes = [...owed.values()].filter(({ type }) => type === 'always');
  const inside = boxes.flatMap(({ body }) => [...within(body)]);
  return new Map(inside.filter(([key, { type }]) => type === 'eventually' && (all || !owed.has(key))));
}

/** All formulas of `[]` and `<>` inside a formula, itself included. */
function within(formula: Normal): readonly (readonly [string, Owing])[] {
  if (formula.type === 'and' || formula.type === 'or') return formula.items.flatMap(within);
  if (formula.type !== 'always' && formula.type !== 'eventually') return [];
  return [[formula.key, formula], ...within(formula.body)];
}

function subsets(all: Owed): readonly Owed[] {
  if (2 ** all.size > mostPhases) throw tooMany();
  let found: readonly Owed[] = [new Map()];
  for (const entry of all) found = found.flatMap((some) => [some, new Map([...some, entry])]);
  return found;
}

function tooMany(): InputError {
  return new InputError(
    'liveness',
    'too many of its parts wait for something at the same time: give each a PROPERTY of its own',
  );
}
