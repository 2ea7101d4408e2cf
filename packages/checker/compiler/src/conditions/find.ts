// Finds the conditions of a next-state relation.
import { operations } from '../builtins/table.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { subformulas } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import { findAlgorithm } from '../parse/pluscal.js';
import { parsedRange, type Span } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';

/** One place in the text. It stands for all its evaluations, through any call or instance. */
interface Condition {
  readonly formula: Formula;
  /** The module-level definition that contains it. */
  readonly definition: string;
}

/** An instance with parameters copies the text of its module, so spans are not compared by identity. */
export function isSamePlace(a: Span, b: Span): boolean {
  const keys = ['line', 'column', 'endLine', 'endColumn'] as const;
  return a.file === b.file && keys.every((key) => parsedRange(a)[key] === parsedRange(b)[key]);
}

const connectives: ReadonlySet<string> = new Set(['~', '=>', '<=>']);
const compounds: ReadonlySet<string> = new Set('and or forall exists if case let operator lambda'.split(' '));
/** Their operands select no step. */
const diagnostics: ReadonlySet<string> = new Set(['Assert', 'Print', 'PrintT']);

/** The smallest Boolean subformulas that do not read the next state, and the calls of shared predicates. */
export function findConditions({ nextAction: next, lowering }: Lowered, modules: Modules): Condition[] {
  if (next === undefined) return [];
  const { facts } = lowering;
  const standardFiles = new Set([...modules.values()].flatMap((item) => (item.isBuiltIn ? item.file : [])));
  const isOpaque = (definition: Definition): boolean =>
    facts.isEvaluatedOnce(definition) || standardFiles.has(definition.body.span.file);
  const calls = reachableFormulas([next]).filter((formula) => formula.op === 'call');
  const implicit = new Set(
    calls.flatMap(({ definition, arguments: operands, span }) =>
      definition.parameters.filter((_, index) => operands[index]?.span === span),
    ),
  );
  // An argument is judged where it is written, unless it is also assigned, or is implicit as in `Fold(Op, …)`.
  const isJudgedInBody = (local: Local): boolean => facts.isPrimed(local) || implicit.has(local);
  const isCondition = (formula: Formula, isTested: boolean): boolean => {
    if (standardFiles.has(formula.span.file)) return false;
    if (formula.op === 'builtin')
      return !connectives.has(formula.name) && (isTested || facts.isBoolean(formula));
    if (!isTested || compounds.has(formula.op)) return false;
    if (formula.op === 'constant') return !/^\W*(?:TRUE|FALSE)\W*$/.test(formula.span.text);
    if (formula.op === 'local') return !formula.local.isParameter || isJudgedInBody(formula.local);
    if (formula.op !== 'call' || isOpaque(formula.definition)) return true;
    // One caller can test the body while the call in another decides nothing.
    return calls.some(({ definition, span }) => definition === formula.definition && span !== formula.span);
  };
  const isBookkeeping = bookkeepingTest(modules);
  const found: Condition[] = [];
  const visited = new Set<string>();
  /** The names that each definition tests, which depends on whether its own value is tested. */
  const testedNames = new Map<string, Set<Local>>();
  const visit = (
    formula: Formula,
    isTested: boolean,
    owner: Definition | undefined,
    names: Set<Local>,
  ): void => {
    if ((formula.op === 'builtin' && diagnostics.has(formula.name)) || isBookkeeping(formula, owner)) return;
    const isKnown = (other: Condition): boolean => isSamePlace(other.formula.span, formula.span);
    if (isCondition(formula, isTested) && !isAction(formula) && !found.some(isKnown))
      found.push({ formula, definition: owner?.action ?? owner?.name ?? 'Next' });
    if (isTested && 'local' in formula && (formula.op === 'operator' || !isJudgedInBody(formula.local)))
      names.add(formula.local);
    let tested = testedParts(formula, isTested);
    if (formula.op === 'call' && !facts.isEvaluatedOnce(formula.definition)) {
      const { definition } = formula;
      const key = `${definition.id} ${isTested}`;
      const own = testedNames.getOrInsertComputed(key, () => new Set());
      const isNew = !visited.has(key);
      visited.add(key);
      if (isNew) visit(definition.body, isTested, definition.inner ? owner : definition, own);
      if (definition.inner) for (const local of own) names.add(local);
      tested = formula.arguments.filter((_, index) => own.has(definition.parameters[index] as Local));
    }
    for (const part of formula.op === 'let' ? [formula.body] : subformulas(formula))
      visit(part, tested.includes(part), owner, names);
  };
  // A recursive call can precede the test of its argument.
  const size = (): number => [...testedNames.values()].reduce((sum, names) => sum + names.size, 0);
  for (let before = -1; before < size(); visited.clear()) {
    before = size();
    visit(next, true, undefined, new Set());
  }
  return found.sort(
    ({ formula: { span: a } }, { formula: { span: b } }) =>
      a.file.localeCompare(b.file) || a.line - b.line || a.column - b.column,
  );
}

/** Unlike the read set, this also sees a primed parameter. */
export function isAction(formula: Formula): boolean {
  const parts = reachableFormulas([formula], ({ op }) => (op === 'enabled' ? [] : undefined));
  return parts.some(({ op }) => op === 'prime' || op === 'unchanged');
}

/** The subformulas whose value must be a Boolean. */
function testedParts(formula: Formula, isTested: boolean): readonly Formula[] {
  if (['and', 'or', 'enabled', 'compose'].includes(formula.op)) return subformulas(formula);
  if (formula.op === 'builtin' && operations.get(formula.name)?.takesPredicates)
    return formula.arguments.filter(({ op }) => op === 'lambda');
  if (formula.op === 'builtin') return connectives.has(formula.name) ? formula.arguments : [];
  if (formula.op === 'if') return isTested ? subformulas(formula) : [formula.condition];
  if (formula.op === 'case')
    return isTested ? subformulas(formula) : formula.arms.map((arm) => arm.condition);
  if (formula.op === 'let' || formula.op === 'lambda') return isTested ? [formula.body] : [];
  return 'body' in formula && ['forall', 'exists', 'choose', 'filter'].includes(formula.op)
    ? [formula.body]
    : [];
}

/** The PlusCal translator tests `pc` at the start of each label, and for termination. The author's own tests remain. */
function bookkeepingTest(modules: Modules): (formula: Formula, owner: Definition | undefined) => boolean {
  const translations = new Map(
    [...modules.values()].map((item) => [item.file, findAlgorithm(item)?.translation]),
  );
  return (formula, owner) => {
    const { span } = formula;
    if (owner === undefined || translations.get(span.file) === undefined) return false;
    if (formula.op !== 'builtin' || !/^pc(?:\[.*\])? = "\w+"$/s.test(span.text)) return false;
    const name = owner.name.split('!').at(-1);
    if (name === 'Terminating' || name === 'Next') return span.text.endsWith('"Done"');
    return span.text.endsWith(`"${name}"`) && subformulas(owner.body)[0] === formula;
  };
}
