// Loop-invariant code motion for action properties. Both states of a step are known, so a conjunct such as
// `UNCHANGED log` can rule out an `\E` before any binding is tried.
import type { Lowering } from '../lower/environment.js';
import { contains } from './analysis.js';
import { builtin, type Definition, type Formula, splitBounds } from './formula.js';
import { inlineCall } from './substitute.js';
import type { Name } from './traverse.js';

/**
 * A faster form of `action \/ unchanged`, or undefined if there is none. It only adds conjuncts, so it implies the
 * original. It may fail where the original does not, because a hoisted conjunct precedes those that protect it.
 */
export function cheapConjunctsFirst(
  action: Formula,
  unchanged: Formula,
  lowering: Lowering,
): Formula | undefined {
  // An Assert or a side effect must not be skipped.
  if (lowering.facts.hasEffects(action) || contains(action, isAssert)) return undefined;
  const changes = isCheap(unchanged, lowering) ? [builtin('~', [unchanged], unchanged.span)] : [];
  // The action has already been counted toward the size limit.
  const guarded = withGuards(action, changes, { ...lowering, count: () => undefined }, new Map());
  if (guarded === action) return undefined;
  // The conjunction hides `isActionProperty`, so that the result gets no fast path of its own.
  return {
    op: 'or',
    items: [{ op: 'and', items: [guarded], span: action.span }, unchanged],
    span: action.span,
  };
}

function isAssert(formula: Formula): boolean {
  return formula.op === 'builtin' && formula.name === 'Assert';
}

/** Visits only positive positions. Returns the same object if there is nothing to hoist. */
function withGuards(
  formula: Formula,
  changes: readonly Formula[],
  lowering: Lowering,
  copies: Map<Definition, Definition>,
): Formula {
  const visit = (part: Formula): Formula => withGuards(part, changes, lowering, copies);
  if (lowering.facts.reads(formula).next.size === 0) return formula;
  switch (formula.op) {
    case 'and':
    case 'or': {
      const items = formula.items.map(visit);
      return items.every((item, index) => item === formula.items[index]) ? formula : { ...formula, items };
    }
    case 'let':
    case 'forall':
    case 'exists': {
      const body = visit(formula.body);
      const visited = body === formula.body ? formula : { ...formula, body };
      const guards = formula.op === 'exists' ? guardsOf(formula, changes, lowering) : [];
      return guards.length === 0 ? visited : { op: 'and', items: [...guards, visited], span: formula.span };
    }
    case 'call': {
      const { definition } = formula;
      if (definition.inner || lowering.facts.isRecursive(definition)) return formula;
      // Arguments are passed by name, so a guard that uses a parameter evaluates its argument.
      if (!formula.arguments.every((operand) => isCheap(operand, lowering))) return formula;
      const copy = copies.getOrInsertComputed(definition, () => {
        const body = visit(definition.body);
        return body === definition.body ? definition : { ...definition, id: lowering.nextId(), body };
      });
      return copy === definition ? formula : { ...formula, definition: copy };
    }
    default:
      return formula;
  }
}

/** Inlining can take exponential space. */
const maxInlineDepth = 5;

/** The conditions to test before a quantifier. Only a set that depends on the state grows with a behaviour. */
function guardsOf(
  exists: Formula<'forall' | 'exists'>,
  changes: readonly Formula[],
  lowering: Lowering,
): readonly Formula[] {
  const { facts } = lowering;
  if (exists.bounds.every(({ set }) => facts.isConstant(set, facts.free(set)))) return [];
  const conditions = necessaryConditions(exists.body, facts.free(exists), lowering, maxInlineDepth);
  if (conditions.length === 0) return [];
  const { span } = exists;
  const sets = splitBounds(exists.bounds).map(({ set }) => set);
  const mayMatch: Formula = { op: 'and', items: [...changes, ...conditions], span };
  const items = [builtin('must evaluate', sets, span), mayMatch, builtin('skip quantifier', sets, span)];
  return [{ op: 'or', items, span }];
}

/** The cheap conditions that a formula implies, and that use only the names in `scope`. */
function necessaryConditions(
  formula: Formula,
  scope: ReadonlySet<Name>,
  lowering: Lowering,
  depth: number,
): readonly Formula[] {
  const { facts } = lowering;
  const { span } = formula;
  const of = (part: Formula): readonly Formula[] => necessaryConditions(part, scope, lowering, depth);
  if ([...facts.free(formula)].every((name) => scope.has(name)) && isCheap(formula, lowering))
    return [formula];
  if (formula.op === 'and') return formula.items.flatMap(of);
  if (formula.op === 'let' || formula.op === 'exists') return of(formula.body);
  if (formula.op === 'or') {
    const cases = formula.items.map(of);
    if (cases.some((items) => items.length === 0)) return [];
    return [{ op: 'or', items: cases.map((items) => ({ op: 'and', items, span })), span }];
  }
  if (formula.op !== 'call' || depth === 0 || facts.isRecursive(formula.definition)) return [];
  const body = inlineCall(formula.definition, formula.arguments, lowering);
  return necessaryConditions(body, scope, lowering, depth - 1);
}

const cheapKinds: ReadonlySet<string> = new Set(
  'constant variable local prime unchanged and or if apply except tuple set record'.split(' '),
);
const cheapOperators: ReadonlySet<string> = new Set(
  '= # < > <= >= + - ~ => \\in \\notin \\cup DOMAIN Len Head Tail Append'.split(' '),
);

/** Whether evaluation ends quickly in any state, even without the conjuncts that precede the formula. */
function isCheap(formula: Formula, { facts }: Lowering): boolean {
  return !contains(formula, (part) => {
    if (part.op === 'call') return facts.isRecursive(part.definition);
    return part.op === 'builtin' ? !cheapOperators.has(part.name) : !cheapKinds.has(part.op);
  });
}
