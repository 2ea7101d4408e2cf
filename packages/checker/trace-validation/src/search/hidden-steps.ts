// Decides which hidden steps an event needs. Any other can wait: taken after the event, or not at all, it leads to the
// same state. So the states that are left out are all reached later, by hidden steps from those that are kept, and a
// lost message never has to be tried before a receive. A step that may falsify a check never waits, since its place in
// the run may decide the result.
import type { Access, EntryAccesses } from '@synod/compiler/internal';
import { type Renewal, renewalOf } from '@synod/state-space/core/internal';
import type { StateSpace, StepQuery } from '@synod/state-space/internal';
import { at, DOMAIN, difference, equal, type TlaMapping, TlaSet, type TlaValue } from '@synod/tla';
import { isElement } from '@synod/tla/internal';
import { type EventKind, mayStutter } from './bind.js';
import { isWrite, mayEnable, mayOverlap } from './partial/event-footprints.js';

/** A hidden action that an event needs. With `selects`, it needs only some of its steps. */
export interface Need {
  readonly query: StepQuery;
  readonly selects?: (from: readonly TlaValue[], to: readonly TlaValue[]) => boolean;
  /** For a loss of any element of a variable, those that `selects` accepts. Listing all steps of a large set is slow. */
  readonly loses?:
    | { readonly variable: number; readonly elements: (of: TlaSet) => readonly TlaValue[] }
    | undefined;
  /** Whether its steps can only enable the event, and so can wait in a state in which that is enabled already. */
  readonly onlyEnables?: boolean;
}

interface HiddenAction {
  readonly query: StepQuery;
  readonly accesses: readonly Access[];
  /** Set if its steps on different entries are independent. */
  readonly entry: EntryAccesses | undefined;
  /** Whether it only removes one element from a set. Then its `entry` lacks the test that the set has it. */
  readonly isLoss: boolean;
  readonly mayFalsify: boolean;
  readonly mayRepair: boolean;
}

type Footprints = ReturnType<NonNullable<Renewal['footprints']>>;

function someOverlap(
  ours: readonly Access[],
  theirs: readonly Access[],
  test: (own: Access, other: Access) => boolean,
): boolean {
  return ours.some((own) =>
    theirs.some(
      (other) => test(own, other) && mayOverlap(own, other) && !isAbove(own, other) && !isAbove(other, own),
    ),
  );
}

/** A change inside an entry leaves the domain of its function as it is. */
const isAbove = (read: Access, write: Access): boolean =>
  read.tests === 'argument' && write.keys.length > read.keys.length;

const mayFalsify = (read: Access, write: Access): boolean =>
  !isWrite(read) && isWrite(write) && read.trend * write.trend <= 0;

/** Whether an entry gets a value from the set that a check demands. */
const keepsType = (check: Access, { type, keys, value, isPresent }: Access): boolean =>
  type === 'assign' && keys.length === 1 && isPresent === undefined && isElement(value, check.value) === true;

const writesCommute = (own: Access, other: Access): boolean =>
  own.type === other.type && (own.type === 'offset' || own.trend * other.trend > 0);

const isRemoval = ({ type, trend, isConditional }: Access): boolean =>
  type === 'element' && trend < 0 && isConditional !== true;

/** Whether a hidden step may have to come before another step. */
function mayPrecede(own: readonly Access[], isLoss: boolean, later: readonly Access[]): boolean {
  // If the later step writes a lost element, then the loss leaves no trace. If not, it is still possible afterwards.
  const conflict = (a: Access, b: Access): boolean =>
    !isLoss && isWrite(a) && isWrite(b) && !writesCommute(a, b);
  return someOverlap(own, later, (a, b) => mayEnable(b, a) || mayFalsify(a, b) || conflict(a, b));
}

const partOf = (whole: TlaValue, key: TlaValue): TlaValue => at(whole as TlaMapping, key);

/** The keys of the one entry in which two values differ. */
function changedKeys(before: TlaValue, after: TlaValue, depth: number): readonly TlaValue[] {
  if (depth === 0) return [];
  const [a, b] = [before, after].map((value) =>
    value instanceof TlaSet ? value : DOMAIN<TlaValue>(value as TlaMapping),
  ) as [TlaSet, TlaSet];
  if (a.size !== b.size) return (a.size > b.size ? difference(a, b) : difference(b, a)).elements;
  if (before instanceof TlaSet) return [];
  const key = a.elements.find((one) => !equal(partOf(before, one), partOf(after, one)));
  return key === undefined ? [] : [key, ...changedKeys(partOf(before, key), partOf(after, key), depth - 1)];
}

function hiddenAction(query: StepQuery, footprints: Footprints): HiddenAction {
  const { accesses, entry: entryOf } = footprints.ofStep(query);
  const found = entryOf?.();
  const effects = {
    mayFalsify: someOverlap(
      footprints.ofAllChecks(),
      accesses,
      (a, b) => mayFalsify(a, b) && !keepsType(a, b),
    ),
    mayRepair: someOverlap(footprints.ofAllChecks(), accesses, mayEnable),
  };
  if (found === undefined || someOverlap(found.outside, found.inside, (_, other) => isWrite(other)))
    return { query, accesses, entry: undefined, isLoss: false, ...effects };
  const isLoss = found.inside.every((access) => (isWrite(access) ? isRemoval(access) : access.trend > 0));
  const entry = isLoss ? { ...found, inside: found.inside.filter(isWrite) } : found;
  return { query, accesses, entry, isLoss, ...effects };
}

export class HiddenSteps {
  readonly #footprints: Footprints;
  readonly #actions: readonly HiddenAction[];
  /** By an event's action and what it observes. */
  readonly #isFree = new Map<string, boolean>();

  /** Undefined if every hidden step has to be tried before every event. */
  static of(space: StateSpace, hidden: readonly StepQuery[]): HiddenSteps | undefined {
    const footprints = hidden.length > 0 ? renewalOf(space).footprints?.() : undefined;
    const steps = footprints && new HiddenSteps(footprints, hidden);
    return steps !== undefined && steps.#actions.some((action) => !action.mayFalsify) ? steps : undefined;
  }

  private constructor(footprints: Footprints, hidden: readonly StepQuery[]) {
    this.#footprints = footprints;
    this.#actions = hidden.map((query) => hiddenAction(query, footprints));
  }

  /**
   * Whether an event needs no hidden step, whatever its values.
   *
   * @param isChecked whether a check or a constraint has excluded a step, so that it is a guard of every event
   */
  isFree(kind: EventKind, isChecked: boolean): boolean {
    const { steps, checks, step } = kind;
    const name = `${isChecked} ${step} ${steps.action} ${steps.or?.size} ${checks.map(({ source }) => source).join()}`;
    return this.#isFree.getOrInsertComputed(
      name,
      () => this.#needed(this.#accessesOf(kind, true), isChecked).length === 0,
    );
  }

  before(kind: EventKind, isChecked: boolean): readonly Need[] {
    if (this.isFree(kind, isChecked)) return [];
    const event = this.#accessesOf(kind);
    const needed = this.#needed(event, isChecked);
    const step = kind.step === false ? undefined : this.#footprints.ofStep(kind.steps);
    const hasOneResult = step === undefined || (step.isDeterministic && !mayStutter(kind));
    const operands = step?.accesses.filter(({ type }) => type === 'read') ?? [];
    return needed.map((action): Need => {
      const { query, entry, isLoss } = action;
      const later = [...event, ...needed.flatMap((other) => (other === action ? [] : other.accesses))];
      if (entry === undefined || isForced(action, isChecked) || mayPrecede(entry.outside, false, later))
        return { query };
      const { variable, depth, inside } = entry;
      const isNeeded = (changed: readonly TlaValue[]): boolean => {
        const own = inside.map((access) => ({
          ...access,
          keys: access.keys.map((key, i) => changed[i] ?? key),
        }));
        return mayPrecede(own, isLoss, later);
      };
      const selects: Need['selects'] = (from, to) =>
        isNeeded(changedKeys(from[variable] as TlaValue, to[variable] as TlaValue, depth));
      const elements = (of: TlaSet): readonly TlaValue[] =>
        of.elements.filter((element) => isNeeded([element]));
      const loses = isLoss && entry.takesAnyElement ? { variable, elements } : undefined;
      const onlyEnables = isLoss && hasOneResult && !someOverlap(operands, inside, () => true);
      return { query, selects, loses, onlyEnables };
    });
  }

  #accessesOf({ step, steps, checks }: EventKind, hasAnyValues = false): readonly Access[] {
    const observed = checks.flatMap(({ source = '', pattern }) =>
      this.#footprints.ofObservation(source, pattern),
    );
    const own =
      step === false
        ? []
        : this.#footprints.ofStep(hasAnyValues ? { ...steps, parameters: [] } : steps).accesses;
    return [...own, ...(hasAnyValues ? observed.map((read) => ({ ...read, keys: [] })) : observed)];
  }

  /** An action can wait only if it can also wait for each one that cannot. */
  #needed(event: readonly Access[], isChecked: boolean): readonly HiddenAction[] {
    const precedes = ({ accesses, entry, isLoss }: HiddenAction, later: readonly Access[]): boolean =>
      mayPrecede(entry ? [...entry.inside, ...entry.outside] : accesses, isLoss, later);
    const needed = new Set(
      this.#actions.filter((action) => isForced(action, isChecked) || precedes(action, event)),
    );
    for (const { accesses } of needed)
      for (const action of this.#actions) if (precedes(action, accesses)) needed.add(action);
    return this.#actions.filter((action) => needed.has(action));
  }
}

function isForced(action: HiddenAction, isChecked: boolean): boolean {
  return action.mayFalsify || (isChecked && action.mayRepair);
}
