import { TlaSet } from '@synod/tla';
import { instrument } from '../incremental/instrument.js';
import { unrestricted } from '../incremental/plan-tests.js';
import { readOperatorName } from '../incremental/reads.js';
import type { Loop } from '../incremental/view.js';
import { contains, isNondeterministic } from '../ir/analysis.js';
import type { Formula, FormulaBound } from '../ir/formula.js';
import type { Span } from '../parse/syntax.js';
import { maxFlatSize } from '../trees/store.js';
import { bindElement, declareLocal } from './definitions.js';
import { arrayCode, type CodeWriter, topLevelStates } from './writer.js';

/** Lets a loop skip the elements for which a test is FALSE. */
export interface Selection {
  readonly test: Formula;
  /** Whether the loop ends at the first element that passes. */
  readonly stopsAtFirst: boolean;
  readonly span: Span;
}

/** Returns the code that calls a method of an `IncrementalLoop` if the set is large, and is undefined otherwise. */
type LoopCall = (
  method: 'candidates' | 'result' | 'filter',
  set: string,
  ...operands: readonly string[]
) => string;

/** Declares the `IncrementalLoop` for a bound with one name or pattern. Undefined if the loop does not qualify. */
export function declareLoop(
  w: CodeWriter,
  kind: Loop['kind'],
  bound: FormulaBound,
  body: Formula,
  span: Span,
  stopsAtFirst: boolean = false,
): LoopCall | undefined {
  if (
    !w.isIncremental ||
    !mayBeLarge(w, bound.set) ||
    w.analysis.hasEffects(body) ||
    isNondeterministic(body)
  )
    return undefined;
  const isExpensive = (formula: Formula): boolean => contains(formula, (part) => isLoop(w, part));
  const instrumented = instrument(kind, bound.locals, body, w.lowering, {
    mayBeLarge: (set) => mayBeLarge(w, set),
    isExpensive,
  });
  if (instrumented === undefined) return undefined;
  // A constant loop runs only once.
  if (instrumented.inputs.length === 0 && w.analysis.isConstant(unrestricted(bound.set))) return undefined;
  const name = w.fresh('incremental');
  const parameters = [declareLocal(w, instrumented.run), 'element'];
  const code = w.with({ states: topLevelStates }).function(parameters, (inner) => {
    bindElement(inner, bound, 'element');
    return kind === 'filter' ? inner.boolean(instrumented.body) : inner.concrete(instrumented.body);
  });
  w.topLevel.push(
    `const ${name} = new ${w.call('IncrementalLoop', `'${kind}'`, code, span, String(stopsAtFirst), String(isExpensive(body)))};`,
  );
  const inputs = arrayCode(instrumented.inputs.map((input) => w.thunk(input)));
  return (method, set, ...operands) =>
    `(${w.call('isLargeSet', set)} ? ${name}.${method}(${[set, inputs, ...operands].join(', ')}) : undefined)`;
}

function isLoop({ analysis }: CodeWriter, formula: Formula): boolean {
  if (formula.op === 'call') return analysis.isRecursive(formula.definition);
  return ('bound' in formula || 'bounds' in formula) && !analysis.isConstant(formula);
}

/**
 * The code of the elements that one of several nested loops must visit.
 *
 * @param bounds those of the loops inside it, followed by its own
 */
export function candidatesCode(
  w: CodeWriter,
  bounds: readonly FormulaBound[],
  set: string,
  { test, stopsAtFirst, span }: Selection,
): string {
  const body: Formula =
    bounds.length === 1 ? test : { op: 'exists', bounds: bounds.slice(0, -1), body: test, span };
  const call = declareLoop(w, 'filter', bounds.at(-1) as FormulaBound, body, span, stopsAtFirst);
  const all = w.call('elementsOf', set, span);
  return call === undefined ? all : `${call('candidates', set)} ?? ${all}`;
}

const setOperators: ReadonlySet<string> = new Set(['\\cup', '\\cap', '\\', '\\subseteq']);

/** Declares a function for one occurrence of a binary operator on sets, if both may be large. */
export function declareSetOperation(
  w: CodeWriter,
  { name, arguments: operands, span }: Formula<'builtin'>,
): string | undefined {
  if (!w.isIncremental || !setOperators.has(name) || !operands.every((set) => mayBeLarge(w, set)))
    return undefined;
  const variable = w.fresh('operation');
  w.topLevel.push(`const ${variable} = ${w.call('incrementalSetOperation', JSON.stringify(name), span)};`);
  return variable;
}

/** Spares most loops the extra code. */
export function mayBeLarge(w: CodeWriter, formula: Formula): boolean {
  const set = unrestricted(formula);
  if (set.op === 'call') return w.analysis.isRecursive(set.definition) || mayBeLarge(w, set.definition.body);
  if (set.op === 'constant') return set.value instanceof TlaSet && set.value.size > maxFlatSize;
  if (set.op === 'set') return set.elements.length > maxFlatSize;
  if (set.op === 'filter') return mayBeLarge(w, set.bound.set);
  if (set.op !== 'builtin') return true;
  if (set.name === '\\') return mayBeLarge(w, set.arguments[0] as Formula);
  // Infinite sets such as Nat are never enumerated, and an instrumented body has no views of its own.
  return (
    set.arguments.length > 0 &&
    set.name !== readOperatorName('nested') &&
    set.name !== readOperatorName('candidates')
  );
}
