import { InputError } from '@synod/tla';
import { and, FALSE, type NormalForm, type Obligation, or, TRUE } from './normal-form.js';

/**
 * A node of the tableau: a segment of a behaviour in which the obligations (the `[]` and `<>` formulas that must hold)
 * stay the same. A `[]` is only ever added and a `<>` only ever discharged,
 * so the tableau is acyclic and every cycle of a behaviour lies within one node.
 */
export interface TableauNode {
  /** Every state and step must satisfy this while the behaviour is in the node. */
  readonly invariant: NormalForm;
  /** The behaviour may move to another node at a state or step that satisfies `guard`. */
  readonly transitions: readonly { readonly guard: NormalForm; readonly to: number }[];
  /**
   * To stay in the node forever, a behaviour must satisfy each of these infinitely often. Undefined if the node is not accepting.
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
  const nodeIds = new Map<string, number>();
  const nodeObligations: Obligations[] = [];
  const internNode = (obligations: Obligations): number => {
    const name = [...obligations.keys()].toSorted().join(';');
    const number = nodeIds.get(name) ?? nodeObligations.push(obligations) - 1;
    if (number >= maxNodes) throw tableauTooLarge();
    nodeIds.set(name, number);
    return number;
  };
  for (const eventualities of subsets(eventualitiesUnderAlways(start)))
    internNode(new Map([...start, ...eventualities]));
  const initialCount = nodeObligations.length;
  const nodes: TableauNode[] = [];
  for (let number = 0; number < nodeObligations.length; number++) {
    const obligations = nodeObligations[number] as Obligations;
    const transitions = successorsOf(obligations).map(({ guard, next }) => ({ guard, to: internNode(next) }));
    nodes.push({
      invariant: condition(obligations, obligations),
      transitions,
      acceptance: acceptanceOf(obligations),
    });
  }
  return { nodes, initialCount };
}

/**
 * The condition on the current state or step under which `obligations` hold, given that `next` holds in the next state.
 */
function condition(obligations: Obligations, next: Obligations): NormalForm {
  return and([...obligations.values()].map((formula) => currentCondition(formula, next)));
}

function currentCondition(formula: NormalForm, next: Obligations): NormalForm {
  switch (formula.type) {
    case 'and':
      return and(formula.items.map((item) => currentCondition(item, next)));
    case 'or':
      return or(formula.items.map((item) => currentCondition(item, next)));
    case 'always':
      return next.has(formula.key) ? currentCondition(formula.body, next) : FALSE;
    case 'eventually':
      return next.has(formula.key) ? TRUE : currentCondition(formula.body, next);
    default:
      return formula;
  }
}

/**
 * A behaviour can stay in a node only if each of its `<>` obligations is nested in a `[]`. Any other `<>` must eventually be discharged.
 */
function acceptanceOf(obligations: Obligations): TableauNode['acceptance'] {
  const underAlways = eventualitiesUnderAlways(obligations, true);
  const eventualities = [...obligations.values()].filter(({ type }) => type === 'eventually');
  if (eventualities.some(({ key }) => !underAlways.has(key))) return undefined;
  return eventualities.map(({ body }) => currentCondition(body, obligations));
}

/** The successors of a node, each with its entry condition. Successors with unnecessary obligations are omitted. */
function successorsOf(
  obligations: Obligations,
): readonly { readonly guard: NormalForm; readonly next: Obligations }[] {
  const nested = new Map(
    [...obligations.values()].flatMap((formula) => [...temporalSubformulas(formula.body)]),
  );
  const underAlways = eventualitiesUnderAlways(obligations, true);
  const alwaysFormulas = [...obligations].filter(([, { type }]) => type === 'always');
  const eventualities = new Map([...obligations].filter(([, { type }]) => type === 'eventually'));
  const candidates = new Map([...nested].filter(([key]) => !obligations.has(key) && !underAlways.has(key)));
  const successors: { readonly guard: NormalForm; readonly next: Obligations }[] = [];
  for (const added of subsets(candidates)) {
    for (const remaining of subsets(eventualities)) {
      if (added.size === 0 && remaining.size === eventualities.size) continue;
      const next: Obligations = new Map([...alwaysFormulas, ...remaining, ...added]);
      const guard = condition(obligations, next);
      if (
        guard.key !== FALSE.key &&
        [...added.values()].every((obligation) => isNeeded(obligation, obligations, next, guard))
      )
        successors.push({ guard, next });
    }
  }
  return successors;
}

/**
 * Whether dropping an obligation would change the entry condition. A `<>` nested in a `[]` always counts as needed, so
 * that the successors with and without it are both kept.
 */
function isNeeded(
  obligation: Obligation,
  obligations: Obligations,
  next: Obligations,
  guard: NormalForm,
): boolean {
  const otherObligations = new Map([...next].filter(([key]) => key !== obligation.key));
  if (obligation.type === 'eventually' && eventualitiesUnderAlways(otherObligations).has(obligation.key))
    return true;
  return condition(obligations, otherObligations).key !== guard.key;
}

/** The `<>` subformulas of the `[]` obligations. Those that are obligations themselves are included only with `includeActive`. */
function eventualitiesUnderAlways(obligations: Obligations, includeActive = false): Obligations {
  const alwaysFormulas = [...obligations.values()].filter(({ type }) => type === 'always');
  const nested = alwaysFormulas.flatMap(({ body }) => [...temporalSubformulas(body)]);
  return new Map(
    nested.filter(([key, { type }]) => type === 'eventually' && (includeActive || !obligations.has(key))),
  );
}

/** All `[]` and `<>` subformulas of a formula, including itself. */
function temporalSubformulas(formula: NormalForm): readonly (readonly [string, Obligation])[] {
  if (formula.type === 'and' || formula.type === 'or') return formula.items.flatMap(temporalSubformulas);
  if (formula.type !== 'always' && formula.type !== 'eventually') return [];
  return [[formula.key, formula], ...temporalSubformulas(formula.body)];
}

function subsets(obligations: Obligations): readonly Obligations[] {
  if (2 ** obligations.size > maxNodes) throw tableauTooLarge();
  let result: readonly Obligations[] = [new Map()];
  for (const entry of obligations) result = result.flatMap((subset) => [subset, new Map([...subset, entry])]);
  return result;
}

function tableauTooLarge(): InputError {
  return new InputError(
    'liveness',
    'the property has too many simultaneous temporal obligations: split it into separate PROPERTY entries',
  );
}
