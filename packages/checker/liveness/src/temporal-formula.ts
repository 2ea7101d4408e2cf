/**
 * A formula about behaviours, over numbered atoms. The formulas of a specification's text have more fields: where they stand.
 * A step atom under `always` must let a behaviour stay where it is, one under `eventually` must not: TLA+ has no others.
 */
export type Temporal =
  | { readonly type: 'state' | 'step' | 'enabled'; readonly atom: number }
  | { readonly type: 'always' | 'eventually' | 'not'; readonly of: Temporal }
  | { readonly type: 'and' | 'or'; readonly items: readonly Temporal[] }
  /** `WF_v(A)` if weak, `SF_v(A)` if strong: the atom is the step `<<A>>_v`. */
  | { readonly type: 'fair'; readonly kind: 'weak' | 'strong'; readonly atom: number };

/** Tells whether atoms are true in the states and steps of a graph. Each is asked once for each of them, and only where it matters. */
export interface GraphAtoms {
  readonly state: (atom: number, state: number) => boolean;
  /** A step of the graph by its index, or -1 where a behaviour stays in a state. */
  readonly step: (atom: number, from: number, to: number, step: number) => boolean;
  /** Whether the step atom of that number is enabled in a state. */
  readonly enabled: (atom: number, state: number) => boolean;
}

/**
 * A temporal formula with negations at its atoms only. What does not depend on where a behaviour begins (`recurs` is `[]<>`,
 * `settles` is `<>[]`) stands outside of all other temporal operators, and is about single states and steps.
 */
export type Normal =
  | NormalAtom
  /** Without items, `and` is TRUE and `or` is FALSE. */
  | { readonly type: 'and' | 'or'; readonly items: readonly Normal[]; readonly key: string }
  | Owing
  | { readonly type: 'recurs' | 'settles'; readonly body: Normal; readonly key: string }
  /** `SF_v(A)`: if `enabled` recurs, so does `step`. */
  | { readonly type: 'strong'; readonly enabled: Normal; readonly step: Normal; readonly key: string };

export interface NormalAtom {
  readonly type: 'atom';
  readonly of: 'state' | 'step' | 'enabled';
  readonly atom: number;
  readonly is: boolean;
  readonly key: string;
}

/** A formula that a behaviour has to keep to, or to fulfil, from some moment on. */
export interface Owing {
  readonly type: 'always' | 'eventually';
  readonly body: Normal;
  /** Formulas with one key are the same. */
  readonly key: string;
}

type Unary = 'always' | 'eventually' | 'recurs' | 'settles';

export const yes: Normal = { type: 'and', items: [], key: 'and()' };
export const no: Normal = { type: 'or', items: [], key: 'or()' };

/** A formula, or its negation. */
export function normalForm(formula: Temporal, is = true): Normal {
  switch (formula.type) {
    case 'state':
    case 'step':
    case 'enabled':
      return atom(formula.type, formula.atom, is);
    case 'not':
      return normalForm(formula.of, !is);
    case 'and':
    case 'or': {
      const items = formula.items.map((item) => normalForm(item, is));
      return (formula.type === 'and') === is ? and(items) : or(items);
    }
    case 'always':
    case 'eventually':
      return temporal(
        (formula.type === 'always') === is ? 'always' : 'eventually',
        normalForm(formula.of, is),
      );
    case 'fair':
      return fair(formula, is);
  }
}

function atom(of: 'state' | 'step' | 'enabled', number: number, is: boolean): NormalAtom {
  return { type: 'atom', of, atom: number, is, key: `${is ? '' : '~'}${of}${number}` };
}

function fair({ kind, atom: number }: Extract<Temporal, { type: 'fair' }>, is: boolean): Normal {
  const [enabled, step] = [atom('enabled', number, true), atom('step', number, true)];
  const never = atom('step', number, false);
  if (kind === 'weak') {
    return is
      ? temporal('recurs', or([atom('enabled', number, false), step]))
      : temporal('settles', and([enabled, never]));
  }
  if (!is) return and([temporal('recurs', enabled), temporal('settles', never)]);
  return { type: 'strong', enabled, step, key: `strong(${number})` };
}

export function and(items: readonly Normal[]): Normal {
  return joined('and', no, items);
}

export function or(items: readonly Normal[]): Normal {
  return joined('or', yes, items);
}

function joined(type: 'and' | 'or', decisive: Normal, items: readonly Normal[]): Normal {
  const flat = items.flatMap((item) => (item.type === type ? item.items : [item]));
  const each = new Map(flat.map((item) => [item.key, item]));
  if (each.has(decisive.key)) return decisive;
  const [only] = each.values();
  if (each.size === 1 && only !== undefined) return only;
  return { type, items: [...each.values()], key: `${type}(${[...each.keys()].join()})` };
}

/** Puts an operator before a formula: as far inside as it can go, and what does not depend on time outside of it. */
function temporal(type: Unary, body: Normal): Normal {
  const inLoop = type === 'recurs' || type === 'settles';
  const inner = inLoop ? limitOf(body) : body;
  const timeless = timelessIn(inner);
  if (timeless !== undefined) {
    // It is true all the time, or never is; and where it is TRUE, the formula is no less true.
    const withIt = and([timeless, temporal(type, replaced(inner, timeless, yes))]);
    return or([withIt, temporal(type, replaced(inner, timeless, no))]);
  }
  if (inner.key === yes.key || inner.key === no.key || inner.type === type) return inner;
  if (type === 'always' && inner.type === 'eventually') return temporal('recurs', inner.body);
  if (type === 'eventually' && inner.type === 'always') return temporal('settles', inner.body);
  if (type === 'always' && inner.type === 'and') return and(inner.items.map((item) => temporal(type, item)));
  if (type === 'eventually' && inner.type === 'or')
    return or(inner.items.map((item) => temporal(type, item)));
  return { type, body: inner, key: `${type}(${inner.key})` };
}

/** A formula as it is in the long run, where `<>P` is true for ever or false for ever. */
function limitOf(formula: Normal): Normal {
  if (formula.type === 'and') return and(formula.items.map(limitOf));
  if (formula.type === 'or') return or(formula.items.map(limitOf));
  if (formula.type === 'always') return temporal('settles', formula.body);
  if (formula.type === 'eventually') return temporal('recurs', formula.body);
  return formula;
}

function timelessIn(formula: Normal): Normal | undefined {
  if (formula.type === 'recurs' || formula.type === 'settles' || formula.type === 'strong') return formula;
  if (formula.type !== 'and' && formula.type !== 'or') return undefined;
  for (const item of formula.items) {
    const found = timelessIn(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

function replaced(formula: Normal, { key }: Normal, by: Normal): Normal {
  if (formula.key === key) return by;
  if (formula.type === 'and') return and(formula.items.map((item) => replaced(item, { key } as Normal, by)));
  if (formula.type === 'or') return or(formula.items.map((item) => replaced(item, { key } as Normal, by)));
  return formula;
}

/** Whether a formula is about a single state or step. */
export function isMomentary(formula: Normal): boolean {
  if (formula.type === 'atom') return true;
  return (formula.type === 'and' || formula.type === 'or') && formula.items.every(isMomentary);
}

/** The conjunctions that a formula is a disjunction of. */
export function casesOf(formula: Normal): readonly (readonly Normal[])[] {
  if (isMomentary(formula) || (formula.type !== 'and' && formula.type !== 'or')) return [[formula]];
  if (formula.type === 'or') return formula.items.flatMap(casesOf);
  return formula.items.reduce<readonly (readonly Normal[])[]>(
    (found, item) => found.flatMap((before) => casesOf(item).map((more) => [...before, ...more])),
    [[]],
  );
}
