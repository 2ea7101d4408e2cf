// The key of a term in normal form. It ignores the names of bound variables, the order of unordered operands, and how
// the `\E`s of a conjunction, or the `\A`s of a disjunction, are nested.
import { hash } from 'node:crypto';
import { mentions, operands, spend, type Term, type Variable } from './term.js';

/** The operators whose operands are unordered. */
export const unordered: ReadonlySet<string> = new Set(
  '/\\ \\/ = + * max min \\cup \\cap set record recordSet'.split(' '),
);

/** The names of the variables that are bound around a term. Any other variable is known by its identity. */
export type Names = ReadonlyMap<Variable | undefined, string>;

/** A quantifier of a block. Two of them can have the same variable, if one term is used twice. */
export interface Slot {
  readonly binder: Term;
  readonly around: readonly Slot[];
}

/** A conjunction with its `\E`s moved to the front, or the dual. */
export interface Block {
  readonly slots: readonly Slot[];
  readonly parts: readonly { readonly t: Term; readonly around: readonly Slot[] }[];
}

const junctions = new Map([
  ['/\\', '/\\'],
  ['\\E', '/\\'],
  ['\\/', '\\/'],
  ['\\A', '\\/'],
]);

export const junctionOf = ({ op }: Term): string | undefined => junctions.get(op);

export function blockOf(whole: Term, junction: string | undefined = junctionOf(whole)): Block {
  const [slots, parts]: [Slot[], Block['parts'][number][]] = [[], []];
  const visit = (t: Term, around: readonly Slot[]): void => {
    if (junctionOf(t) !== junction) parts.push({ t, around });
    else if (t.variable === undefined) for (const arg of t.args) visit(arg, around);
    else {
      const slot = { binder: t, around };
      slots.push(slot);
      visit(operands(t)[1], [...around, slot]);
    }
  };
  visit(whole, []);
  return { slots, parts };
}

export function namesWithin(around: readonly Slot[], outer: Names, nameOf: (slot: Slot) => string): Names {
  if (around.length === 0) return outer;
  return new Map([...outer, ...around.map((slot) => [slot.binder.variable, nameOf(slot)] as const)]);
}

interface Scope {
  readonly names: Names;
  readonly depth: number;
  /** Whether to give all variables of a block the same name, which is cheaper, and enough to order them. */
  readonly isRough: boolean;
  readonly known: Map<Term, string>;
}

export function keyOf(normal: Term, names: Names = new Map()): string {
  return keyIn(normal, { names, depth: 0, isRough: false, known: new Map() });
}

export const isSameNormalForm = (a: Term, b: Term): boolean =>
  a === b || (a.op === b.op && keyOf(a) === keyOf(b));

function keyIn(t: Term, scope: Scope): string {
  spend();
  const { variable } = t;
  if (t.op === 'bound') return scope.names.get(variable) ?? `free${variable?.id}`;
  return scope.known.getOrInsertComputed(t, () => {
    const text = junctionOf(t) === undefined ? operatorKey(t, scope) : blockKey(t, scope);
    return text.length < 100 ? text : hash('sha256', text, 'base64');
  });
}

function operatorKey({ op, name, args, variable }: Term, scope: Scope): string {
  const { depth } = scope;
  const names = variable && new Map(scope.names).set(variable, `#${depth}`);
  const inner = names === undefined ? scope : { ...scope, names, depth: depth + 1, known: new Map() };
  const keys = args.map((arg, index) => keyIn(arg, index === 1 ? inner : scope));
  return `${op}${JSON.stringify([name])}(${(unordered.has(op) ? keys.toSorted() : keys).join()})`;
}

/** In a normal form, every quantifier ranges over anything. So any order of the slots gives the same formula. */
function blockKey(whole: Term, scope: Scope): string {
  const { slots, parts } = blockOf(whole);
  const order: Slot[] = [];
  const keysOf = (some: Block['parts'], marked: Slot | undefined): string => {
    const nameOf = (slot: Slot): string =>
      slot === marked ? `*${scope.depth}` : `#${scope.depth}.${order.indexOf(slot)}`;
    const scopes = new Map<readonly Slot[], Scope>();
    const isRough = scope.isRough || marked !== undefined;
    const within = (around: readonly Slot[]): Scope =>
      slots.length === 0
        ? scope
        : {
            names: namesWithin(around, scope.names, nameOf),
            depth: scope.depth + 1,
            isRough,
            known: new Map(),
          };
    return some
      .map(({ t, around }) => keyIn(t, scopes.getOrInsertComputed(around, within)))
      .toSorted()
      .join();
  };
  // The slots are ordered by how they are used. Naming one of several that look alike may tell the others apart.
  while (!scope.isRough && order.length < slots.length) {
    const rest = slots.filter((slot) => !order.includes(slot));
    const usesOf = (slot: Slot): Block['parts'] =>
      parts.filter(({ t, around }) => around.includes(slot) && mentions(t, slot.binder.variable));
    const ranked = rest
      .map((slot) => ({ slot, uses: rest.length > 1 ? keysOf(usesOf(slot), slot) : '' }))
      .toSorted((a, b) => (a.uses < b.uses ? -1 : Number(a.uses > b.uses)));
    const tie = ranked.findIndex(({ uses }, index) => uses === ranked[index + 1]?.uses);
    order.push(...ranked.slice(0, tie < 0 ? undefined : tie + 1).map(({ slot }) => slot));
  }
  return `${junctionOf(whole)}${slots.length}(${keysOf(parts, undefined)})`;
}
