// Finds the conditions that a violation of a check needs. They are found by their polarity, so it does not matter whether
// one is written under `=>`, `~`, `\/` or IF.
import { getOrComputeRecursive } from '../cache.js';
import { contains } from '../ir/analysis.js';
import { evidentTruth } from '../ir/evident-truth.js';
import { builtin, constant, type Formula, type FormulaBound, isLibrary } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { type Name, subformulas } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { withUsedDefinitions } from '../lower/specification.js';

/** A formula, and the value that it has in a violation of the check. */
export interface Literal {
  readonly formula: Formula;
  readonly needed: boolean;
}

/** Something without which a part of a check cannot fail. */
export interface Condition extends Literal {
  /**
   * A `range` is a set that must have an element, and a `goal` is the P of `<>P`. A `guard` may well be false throughout a
   * model, and only decides whether the conditions behind it count. An `implicit premise` is the A of `~A \/ B`,
   * `~(A /\ B)` or `IF A THEN B ELSE TRUE`: without it, B is never evaluated.
   */
  readonly role: 'premise' | 'implicit premise' | 'guard' | 'comparison' | 'range' | 'goal';
  readonly position: Position;
}

/** Where a subformula occurs in a check. */
interface Position {
  /** Requires a formula in the subformula's place, for all values of the bound variables, and drops the rest of the check. */
  readonly wrap: (inner: Formula) => Formula;
  /** The names in scope that do not depend on the state. */
  readonly rigid: ReadonlySet<Name>;
  /** The enclosing premise or guard. */
  readonly premise?: Condition;
  /** Whether the check implies `wrap` of the subformula, or that it holds eventually. */
  readonly isRequired: boolean;
  /** Whether every violation of the check involves the subformula. */
  readonly isWhole: boolean;
  /** Whether another condition on the state can satisfy the check instead. Either of them may be what the check asserts. */
  readonly hasAlternative: boolean;
}

/** Definitions can expand exponentially. */
const maxInlinedCalls = 500;

export const isBuiltin = (formula: Formula, ...names: readonly string[]): boolean =>
  formula.op === 'builtin' && names.includes(formula.name);

/** `TRUE` or `FALSE` itself, as opposed to a constant that has this value in one model. */
export const isWrittenBoolean = ({ span }: Formula): boolean =>
  /^[(\s]*(?:TRUE|FALSE)[)\s]*$/.test(span.text);

const isImplication = (formula: Formula): boolean => isBuiltin(formula, '=>');

/** The formula that is true if the literal has its needed value. */
export function asFormula({ formula, needed }: Literal): Formula {
  return needed ? formula : builtin('~', [formula], formula.span);
}

/** The first arm of a CASE as an IF. A missing OTHER counts as TRUE. */
export function asConditional(formula: Formula<'case'>): Formula {
  const { span } = formula;
  const [arm, ...arms] = formula.arms;
  const other = formula.other ?? constant(true, span);
  if (arm === undefined) return other;
  const alternative = arms.length === 0 ? other : { ...formula, arms };
  return { op: 'if', condition: arm.condition, consequent: arm.value, alternative, span };
}

const isExponential = (set: Formula): boolean => set.op === 'functionSet' || isBuiltin(set, 'SUBSET');

const loopDepths = new WeakMap<Formula, number>();

/** The number of nested loops in the evaluation of a formula. Recursion and loops over subsets count as infinite. */
function loopDepth(formula: Formula): number {
  const compute = (): number => {
    const bounds = boundsOf(formula);
    if (bounds.some(({ set }) => contains(set, isExponential))) return Infinity;
    const parts = [...subformulas(formula), ...(formula.op === 'call' ? [formula.definition.body] : [])];
    return (
      bounds.flatMap(({ locals }) => locals).length +
      parts.reduce((max, part) => Math.max(max, loopDepth(part)), 0)
    );
  };
  return getOrComputeRecursive(loopDepths, formula, compute, Infinity);
}

/** A loop may be far too long without the conditions that precede it. */
const mayBeLong = (formula: Formula): boolean => loopDepth(formula) > 0 || contains(formula, isExponential);

const negated = ({ formula, needed }: Literal): Literal => ({ formula, needed: !needed });

function withoutNegation({ formula, needed }: Literal): Literal {
  const [operand] = isBuiltin(formula, '~') ? subformulas(formula) : [];
  return operand === undefined ? { formula, needed } : withoutNegation({ formula: operand, needed: !needed });
}

function boundsOf(formula: Formula): readonly FormulaBound[] {
  return 'bounds' in formula ? formula.bounds : 'bound' in formula ? [formula.bound] : [];
}

/** @param premisesOnly for a refinement, whose abstract specification is meant to allow more than the model does */
export function conditionsOf(root: Formula, lowering: Lowering, premisesOnly: boolean): readonly Condition[] {
  const finder = new ConditionFinder(lowering, premisesOnly ? 0 : maxInlinedCalls);
  const top: Position = {
    wrap: (inner) => inner,
    rigid: new Set(),
    isRequired: true,
    isWhole: true,
    hasAlternative: false,
  };
  finder.visit(root, false, top);
  return finder.found.filter(({ role }) => !premisesOnly || role === 'premise' || role === 'guard');
}

function inside(position: Position, around: Position['wrap']): Position {
  return { ...position, wrap: (inner) => position.wrap(around(inner)) };
}

function assuming(position: Position, literal: Literal): Position {
  return inside(position, (inner) => builtin('=>', [asFormula(literal), inner], literal.formula.span));
}

class ConditionFinder {
  readonly found: Condition[] = [];
  readonly #lowering: Lowering;
  /** Premises have a budget of their own, so that lesser doubts cannot crowd them out. */
  readonly #callsLeft: { premises: number; others: number };
  readonly #hasImplication = new Map<Formula, boolean>();

  constructor(lowering: Lowering, otherCalls: number) {
    this.#lowering = { ...lowering, count: () => undefined };
    this.#callsLeft = { premises: maxInlinedCalls, others: otherCalls };
  }

  visit(formula: Formula, needed: boolean, position: Position): void {
    const { span } = formula;
    const { facts } = this.#lowering;
    switch (formula.op) {
      case 'and':
      case 'or': {
        const literals = formula.items.map((item) => ({ formula: item, needed }));
        // The subscript is dropped, because in `[][P => UNCHANGED v]_v` the premise is true only if v is unchanged.
        if (formula.op === 'or' && literals.length === 2 && formula.items[1]?.op === 'unchanged')
          return this.visit(formula.items[0] as Formula, needed, position);
        return (formula.op === 'and') === needed
          ? this.#allOf(literals, position)
          : this.#anyOf(literals, position);
      }
      case 'forall':
      case 'exists':
        return this.#quantifier(formula, needed, position);
      case 'let':
      case 'call':
        return this.#expand(formula, position, (body, inner) => this.visit(body, needed, inner));
      case 'always':
      case 'eventually': {
        const { of } = formula;
        // Without its subscript, an action is not a valid operand.
        if (!facts.isTemporal(of) && facts.reads(of).next.size > 0) return;
        if ((formula.op === 'always') === needed) this.#add('goal', { formula: of, needed }, position);
        return this.visit(
          of,
          needed,
          inside(position, (inner) => ({ op: 'always', of: inner, span })),
        );
      }
      case 'if':
        return this.#conditional(formula, needed, position);
      case 'case':
        return this.visit(asConditional(formula), needed, { ...position, isRequired: false });
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '~') return this.visit(left, !needed, { ...position, isRequired: false });
        if (formula.name === '=>') return this.#implication(left, right, needed, position);
        break;
      }
      default:
    }
    if (facts.isTemporal(formula) || this.#isRigid(formula, position)) return;
    this.#add('comparison', { formula, needed }, position);
    // `{x \in S : Bad(x)} = {}` is a claim about the filter.
    const hasAlternative = position.hasAlternative || !comparesWithNothing(formula);
    if (formula.op === 'builtin')
      this.#filtersIn(formula, { ...position, isRequired: false, hasAlternative });
  }

  #isRigid(formula: Formula, { rigid }: Position): boolean {
    return this.#lowering.facts.isConstant(formula, rigid);
  }

  #add(role: Condition['role'], literal: Literal, position: Position): Condition {
    const condition = { ...literal, role, position };
    this.found.push(condition);
    return condition;
  }

  /** A violation needs only one of the literals. */
  #anyOf(literals: readonly Literal[], position: Position): void {
    const inner = literals.length === 1 ? position : { ...position, isWhole: false };
    for (const [index, { formula, needed }] of literals.entries()) {
      // The check stops at the first literal that has its needed value. Without an alternative, none has.
      const kept = position.hasAlternative && mayBeLong(formula) ? literals.slice(0, index) : [];
      this.visit(formula, needed, kept.map(negated).reduce(assuming, inner));
    }
  }

  /** A violation needs all of the literals. Each is sought on its own, because the check says that they never coincide. */
  #allOf(literals: readonly Literal[], position: Position): void {
    const tests = literals.filter(({ formula }) => !this.#reportsFailure(formula));
    const guards = tests.filter(({ formula }) => this.#isRigid(formula, position));
    const cases = tests.filter((literal) => !guards.includes(literal));
    const hasAlternative = position.hasAlternative || cases.length > 1;
    const inner: Position = { ...guards.reduce(assuming, position), isRequired: false, hasAlternative };
    for (const [index, { formula, needed }] of cases.entries()) {
      const kept = mayBeLong(formula) ? cases.slice(0, index) : [];
      this.visit(formula, needed, kept.reduce(assuming, inner));
    }
    if (cases.length > 1 && !position.hasAlternative) this.#implicitPremise(cases[0] as Literal, inner);
  }

  /** A disjunct without `~` or `#` is not taken for a negated premise, because it may be what the check asserts. */
  #implicitPremise(first: Literal, position: Position): void {
    const literal = withoutNegation(first);
    if (literal.needed || isBuiltin(literal.formula, '#')) this.#add('implicit premise', literal, position);
  }

  /** The second operand of `P \/ Print("…", FALSE)` is meant never to be evaluated. */
  #reportsFailure(formula: Formula): boolean {
    return contains(formula, (part) => isBuiltin(part, 'Assert', 'Print', 'PrintT'));
  }

  #implication(left: Formula, right: Formula, needed: boolean, position: Position): void {
    const premise = { formula: left, needed: !needed };
    if (needed) return this.#anyOf([premise, { formula: right, needed }], position);
    if (deniesPremise(left, right, this.#lowering))
      return this.visit(left, true, { ...position, isRequired: false });
    this.#guarded('premise', premise, { formula: right, needed }, position);
  }

  #conditional(
    { condition, consequent, alternative }: Formula<'if'>,
    needed: boolean,
    position: Position,
  ): void {
    const branches = [consequent, alternative].filter((branch) => evidentTruth(branch) !== !needed);
    const inner = { ...position, isWhole: position.isWhole && branches.length === 1 };
    for (const formula of branches)
      this.#guarded(
        'guard',
        { formula: condition, needed: formula === consequent },
        { formula, needed },
        inner,
      );
  }

  #guarded(
    role: 'premise' | 'guard',
    guard: Literal,
    { formula, needed }: Literal,
    position: Position,
  ): void {
    const { facts } = this.#lowering;
    if (!position.isRequired && !facts.isTemporal(formula))
      return this.#allOf([guard, { formula, needed }], position);
    const premise =
      position.isRequired && this.#add(facts.isConstant(guard.formula) ? 'guard' : role, guard, position);
    // The witness of a premise is also one of each of its conjuncts.
    const isCovered = premise && role === 'premise' && !contains(guard.formula, ({ op }) => op === 'or');
    if (!isCovered)
      this.visit(guard.formula, guard.needed, { ...position, isRequired: false, hasAlternative: true });
    const hasAlternative = position.hasAlternative || !this.#isRigid(guard.formula, position);
    this.visit(formula, needed, {
      ...assuming(position, guard),
      hasAlternative,
      ...(premise && { premise }),
    });
    const isClaim = evidentTruth(formula) === needed || this.#reportsFailure(formula);
    if (role === 'guard' && hasAlternative && !position.hasAlternative && !isClaim)
      this.#implicitPremise(guard, position);
  }

  #quantifier(formula: Formula<'forall' | 'exists'>, needed: boolean, position: Position): void {
    const { op, bounds, body } = formula;
    if ((op === 'forall') === needed) {
      // A violation needs every element, and to try them all may take far longer than the check does.
      const literal = withoutNegation({ formula: body, needed });
      const inner = inside(position, (part) => ({ ...formula, op: 'exists', body: part }));
      if (isBuiltin(literal.formula, '=', '#'))
        this.#add('comparison', literal, { ...inner, isWhole: false });
      return;
    }
    const rigid = new Set(position.rigid);
    for (const { set, locals } of bounds) {
      if (this.#isRigid(set, position)) for (const local of locals) rigid.add(local);
      else if (evidentTruth(body) !== needed) this.#add('range', { formula: set, needed: true }, position);
    }
    const inner = inside(position, (part) => ({ ...formula, op: 'forall', body: part }));
    this.visit(body, needed, { ...inner, rigid });
  }

  #expand(
    formula: Formula<'let' | 'call'>,
    position: Position,
    visit: (body: Formula, inner: Position) => void,
  ): void {
    if (formula.op === 'let') {
      const rigid = new Set([...position.rigid, ...formula.definitions]);
      return visit(formula.body, {
        ...inside(position, (body) => withUsedDefinitions(formula, body)),
        rigid,
      });
    }
    const { definition, arguments: operands } = formula;
    if (isLibrary(definition) || this.#lowering.facts.isRecursive(definition)) return;
    const hasPremise =
      position.isRequired &&
      this.#hasImplication.getOrInsertComputed(formula, () => contains(formula, isImplication));
    if (!hasPremise && this.#isRigid(formula, position)) return;
    if (this.#callsLeft[hasPremise ? 'premises' : 'others']-- > 0)
      visit(inlineCall(definition, operands, this.#lowering), position);
  }

  /** Treats each `{x \in S : P}` among the operands of a comparison as `\E x \in S : P`. */
  #filtersIn(term: Formula, position: Position): void {
    if (term.op === 'filter' && loopDepth(term) < Infinity)
      this.visit({ op: 'exists', bounds: [term.bound], body: term.body, span: term.span }, true, position);
    else if (term.op === 'if')
      this.visit(term.condition, true, { ...position, isWhole: false, hasAlternative: true });
    else if (term.op === 'builtin') {
      const operands = subformulas(term).filter((operand) => !this.#isRigid(operand, position));
      const isWhole = position.isWhole && operands.length === 1;
      // The S of `x \in S` is a type, which the check need not enumerate.
      const type = isBuiltin(term, '\\in', '\\notin', '\\subseteq') ? term.arguments[1] : undefined;
      for (const operand of operands)
        if (operand !== type) this.#filtersIn(operand, { ...position, isWhole });
    } else if (
      (term.op === 'call' || term.op === 'let') &&
      contains(term, ({ op }) => op === 'filter' || op === 'if')
    )
      this.#expand(term, position, (body, inner) => this.#filtersIn(body, inner));
  }
}

/** Whether one side of a comparison is `{}` or 0, or it says `n < 1`. */
function comparesWithNothing(comparison: Formula): boolean {
  return subformulas(comparison).some((side) =>
    side.op === 'set'
      ? side.elements.length === 0
      : side.op === 'constant' && side.value === (isBuiltin(comparison, '<') ? 1 : 0),
  );
}

/**
 * Whether a false premise is the expected way to satisfy an implication: `P => FALSE`, and `[]P => <>Q` or
 * `<>[]P => []<>Q`, which say that P does not last unless Q happens.
 */
function deniesPremise(premise: Formula, conclusion: Formula, { facts }: Lowering): boolean {
  const lasting = premise.op === 'eventually' ? premise.of : premise;
  const isAwaited = (conclusion.op === 'always' ? conclusion.of : conclusion).op === 'eventually';
  return (
    evidentTruth(conclusion) === false ||
    (lasting.op === 'always' && !facts.isTemporal(lasting.of) && isAwaited)
  );
}
