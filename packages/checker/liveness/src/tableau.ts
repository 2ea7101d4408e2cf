import { InputError } from '@synod/tla';
import { and, FALSE, type NormalForm, type Obligation, or, TRUE } from './normal-form.js';

/**
 * A node of the tableau: a stretch of a behaviour during which it has the same obligations. A `[]` is only ever added
 * and a `<>` only ever discharged, so the tableau is acyclic and every cycle of a behaviour lies within one node.
 */
export interface TableauNode {
  /** Every state and step must satisfy this while the behaviour is in the node. */
  readonly invariant: NormalForm;
  /** The behaviour may move to another node at a state or step that satisfies `when`. */
  readonly transitions: readonly { readonly when: NormalForm; readonly to: number }[];
  /**
   * To stay in the node forever, a behaviour must satisfy each of these infinitely often. Undefined if it may not stay.
   */
  readonly acceptance: readonly NormalForm[] | undefined;
}

/** The tableau of a formula. Its first `initialCount` nodes are initial. */
export interface Tableau {
  readonly nodes: readonly TableauNode[];
  readonly initialCount: number;
}

/** A set of obligations, by key. */
type Obligations = ReadonlyMap<string, Obligation>;

/** The number of nodes is exponential in the number of `<>` subformulas. */
const maxNodes = 1024;

/** Builds the tableau of a conjunction of `[]` and `<>` formulas. */
export function buildTableau(formulas: readonly Obligation[]): Tableau {
  const start: Obligations = new Map(formulas.map((formula) => [formula.key, formula]));
  const known = new Map<string, number>();
  const all: Obligations[] = [];
  const numberOf = (obligations: Obligations): number => {
    const name = [...obligations.keys()].toSorted().join(';');
    const number = known.get(name) ?? all.push(obligations) - 1;
    if (number >= maxNodes) throw tooMany();
    known.set(name, number);
    return number;
  };
  for (const more of subsets(eventualitiesUnderBoxes(start))) numberOf(new Map([...start, ...more]));
  const initialCount = all.length;
  const nodes: TableauNode[] = [];
  for (let number = 0; number < all.length; number++) {
    const obligations = all[number] as Obligations;
    const transitions = successorsOf(obligations).map(({ when, after }) => ({ when, to: numberOf(after) }));
    nodes.push({
      invariant: condition(obligations, obligations),
      transitions,
      acceptance: acceptanceOf(obligations),
    });
  }
  return { nodes, initialCount };
}

/** What a state or step must satisfy for `obligations` to hold from it, given that `then` holds from the next one. */
function condition(obligations: Obligations, then: Obligations): NormalForm {
  return and([...obligations.values()].map((formula) => currentCondition(formula, then)));
}

function currentCondition(formula: NormalForm, then: Obligations): NormalForm {
  switch (formula.type) {
    case 'and':
      return and(formula.items.map((item) => currentCondition(item, then)));
    case 'or':
      return or(formula.items.map((item) => currentCondition(item, then)));
    case 'always':
      return then.has(formula.key) ? currentCondition(formula.body, then) : FALSE;
    case 'eventually':
      return then.has(formula.key) ? TRUE : currentCondition(formula.body, then);
    default:
      return formula;
  }
}

/**
 * A behaviour can stay in a node only if each of its `<>` comes from a `[]`. Any other must eventually be discharged.
 */
function acceptanceOf(obligations: Obligations): TableauNode['acceptance'] {
  const below = eventualitiesUnderBoxes(obligations, true);
  const eventualities = [...obligations.values()].filter(({ type }) => type === 'eventually');
  if (eventualities.some(({ key }) => !below.has(key))) return undefined;
  return eventualities.map(({ body }) => currentCondition(body, obligations));
}

/** The successors of a node, each with its entry condition. Successors with unnecessary obligations are omitted. */
function successorsOf(
  obligations: Obligations,
): readonly { readonly when: NormalForm; readonly after: Obligations }[] {
  const inside = new Map(
    [...obligations.values()].flatMap((formula) => [...temporalSubformulas(formula.body)]),
  );
  const bound = eventualitiesUnderBoxes(obligations, true);
  const boxes = [...obligations].filter(([, { type }]) => type === 'always');
  const eventualities = new Map([...obligations].filter(([, { type }]) => type === 'eventually'));
  const fresh = new Map([...inside].filter(([key]) => !obligations.has(key) && !bound.has(key)));
  const found: { readonly when: NormalForm; readonly after: Obligations }[] = [];
  for (const added of subsets(fresh)) {
    for (const remaining of subsets(eventualities)) {
      if (added.size === 0 && remaining.size === eventualities.size) continue;
      const after: Obligations = new Map([...boxes, ...remaining, ...added]);
      const when = condition(obligations, after);
      if (
        when.key !== FALSE.key &&
        [...added.values()].every((obligation) => isNeeded(obligation, obligations, after, when))
      )
        found.push({ when, after });
    }
  }
  return found;
}

/**
 * Whether dropping an obligation would change the entry condition. For a `<>` under a new `[]`, both choices are kept.
 */
function isNeeded(
  obligation: Obligation,
  obligations: Obligations,
  then: Obligations,
  when: NormalForm,
): boolean {
  const without = new Map([...then].filter(([key]) => key !== obligation.key));
  if (obligation.type === 'eventually' && eventualitiesUnderBoxes(without).has(obligation.key)) return true;
  return condition(obligations, without).key !== when.key;
}

/** The `<>` subformulas of the `[]` obligations. Those that are obligations themselves are included only with `all`. */
function eventualitiesUnderBoxes(obligations: Obligations, all = false): Obligations {
  const boxes = [...obligations.values()].filter(({ type }) => type === 'always');
  const inside = boxes.flatMap(({ body }) => [...temporalSubformulas(body)]);
  return new Map(inside.filter(([key, { type }]) => type === 'eventually' && (all || !obligations.has(key))));
}

/** All `[]` and `<>` subformulas of a formula, including itself. */
function temporalSubformulas(formula: NormalForm): readonly (readonly [string, Obligation])[] {
  if (formula.type === 'and' || formula.type === 'or') return formula.items.flatMap(temporalSubformulas);
  if (formula.type !== 'always' && formula.type !== 'eventually') return [];
  return [[formula.key, formula], ...temporalSubformulas(formula.body)];
}

function subsets(all: Obligations): readonly Obligations[] {
  if (2 ** all.size > maxNodes) throw tooMany();
  let found: readonly Obligations[] = [new Map()];
  for (const entry of all) found = found.flatMap((some) => [some, new Map([...some, entry])]);
  return found;
}

function tooMany(): InputError {
  return new InputError(
    'liveness',
    'the property has too many simultaneous temporal obligations: split it into separate PROPERTY entries',
  );
}
