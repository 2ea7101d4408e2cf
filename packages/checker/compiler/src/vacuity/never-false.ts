// An invariant that relates parts of the state should be false in some mixture of reachable states.
import { EvaluationError, InputError, type TlaValue } from '@synod/tla';
import { lazily } from '../cache.js';
import { bindInternTable } from '../codegen/run.js';
import { type Formula, isSamePath } from '../ir/formula.js';
import type { Lowered, Named } from '../ir/model.js';
import { subformulas } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import type { Lowering } from '../lower/environment.js';
import { nodeProcess } from '../platform.js';
import type { PathState } from '../search/types.js';
import { fromTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import { isBuiltin } from './conditions.js';
import { compilePredicate } from './evaluate.js';
import { Mixer } from './mixtures.js';

const mixtureCount = 2000;
/** An invariant that exceeds one of these gets the benefit of the doubt. */
const maxErrors = 200;
const maxMixingCost = 300_000;

/** The invariants that a mixture can be expected to violate. A type or a bound on a single value survives any mixing. */
export function relationalInvariants({ invariants, lowering }: Lowered): readonly Named[] {
  // A browser cannot interrupt an evaluation.
  if (nodeProcess === undefined) return [];
  return invariants.filter(
    ({ name, body }) =>
      !/^\w*type\w*$/i.test(name) &&
      !lowering.facts.hasEffects(body) &&
      !reachableFormulas([body]).some((part) => isBuiltin(part, 'Assert')) &&
      !mayFillHeap(body, lowering) &&
      isRelational(body, lowering),
  );
}

/** In an unreachable state, a recursion can double a string faster than a time limit stops it. */
function mayFillHeap(formula: Formula, { facts }: Lowering): boolean {
  const parts = reachableFormulas([formula]);
  const isRecursive = (part: Formula): boolean =>
    part.op === 'call'
      ? facts.isRecursive(part.definition)
      : part.op === 'function' && part.self !== undefined;
  return parts.some(isRecursive) && parts.some((part) => isBuiltin(part, '\\o'));
}

/** `x = a \/ x = b`, which is a type. */
function isEnumeration(formula: Formula, { facts }: Lowering): boolean {
  const sides = subformulas(formula).map((item) => (isBuiltin(item, '=') ? subformulas(item) : []));
  const subject = sides[0]?.[0];
  if (formula.op !== 'or' || subject === undefined) return false;
  return sides.every(
    ([left, right]) => left && right && isSamePath(left, subject) && facts.isConstant(right),
  );
}

/**
 * Whether some conjunct reads the state more than once.
 *
 * @param outerReads the number of enclosing bound names that range over the state
 */
function isRelational(formula: Formula, lowering: Lowering, outerReads = 0): boolean {
  const { facts } = lowering;
  const inPart = (part: Formula, reads = 0): boolean => isRelational(part, lowering, outerReads + reads);
  const readsState = (part: Formula): boolean => facts.reads(part).now.size > 0;
  if (formula.op === 'and') return formula.items.some((item) => inPart(item));
  if (formula.op === 'let') return inPart(formula.body);
  if (formula.op === 'call' && !formula.arguments.some(readsState) && !facts.isRecursive(formula.definition))
    return inPart(formula.definition.body);
  if (formula.op === 'forall') {
    const names = formula.bounds.flatMap(({ set, locals }) => (readsState(set) ? locals : []));
    // An index belongs to the read of its entry.
    const hasIndex = formula.bounds.some(({ set }) => readsState(set) && isBuiltin(set, 'DOMAIN', '..'));
    return inPart(formula.body, names.length - Number(hasIndex));
  }
  const [, set] = isBuiltin(formula, '\\in', '\\subseteq') ? subformulas(formula) : [];
  if (set !== undefined && facts.isConstant(set)) return false;
  if (isEnumeration(formula, lowering)) return false;
  // A constant may switch the check off.
  const isConditional = formula.op === 'or' || formula.op === 'if' || isBuiltin(formula, '=>');
  if (isConditional && subformulas(formula).some((part) => facts.isConstant(part))) return false;
  const reads = subformulas(formula)
    .flatMap((part) => reachableFormulas([part]))
    .filter(({ op }) => op === 'variable');
  return outerReads + reads.length > 1;
}

/** The strings that a formula compares with some part of a variable, as in `pc[i] = "cs"`. */
function comparedStrings(formula: Formula, variable: number, { facts }: Lowering): readonly ConcreteValue[] {
  return reachableFormulas([formula])
    .filter((part) => isBuiltin(part, '=', '#') && facts.reads(part).now.has(variable))
    .flatMap(subformulas)
    .flatMap((side) =>
      side.op === 'constant' && typeof side.value === 'string' ? [fromTla(side.value)] : [],
    );
}

/** Whether a state predicate is true in every mixture of the states. Call it under a time limit. */
export function isNeverFalse(formula: Formula, sample: readonly PathState[], lowered: Lowered): boolean {
  const read = [...lowered.lowering.facts.reads(formula).now];
  const varying = read.filter((index) => sample.some((state) => state[index] !== sample[0]?.[index]));
  const isScalar = (index: number): boolean => sample.every((state) => typeof state[index] !== 'object');
  // Every mixture of one scalar is reachable.
  if (varying.length <= 1 && varying.every(isScalar)) return false;
  const states = sample.map((state) => lazily(() => read.map((index) => fromTla(state[index] as TlaValue))));
  return bindInternTable(new InternTable(lowered.texts))(() => {
    const holds = compilePredicate(formula, lowered, (index) => {
      const at = read.indexOf(index);
      return (state: readonly ConcreteValue[]) => state[at] as ConcreteValue;
    });
    const strings = read.map((index) => comparedStrings(formula, index, lowered.lowering));
    const mixer = new Mixer();
    let errors = 0;
    for (let i = 0; i < mixtureCount; i++) {
      try {
        if (!holds(mixer.next(states, strings))) return false;
      } catch (error) {
        if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
        errors++;
      }
      if (errors > maxErrors || mixer.cost > maxMixingCost) return false;
    }
    return true;
  });
}
