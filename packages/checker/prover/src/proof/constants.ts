import type { Formula } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import { type Condition, type ConstantUses, type Encoding, UnsupportedError } from '../encode/encoding.js';
import { Evaluator, scopeOf, UnassignedError } from '../encode/evaluate.js';
import { symbolic } from '../encode/symbolic.js';
import { constantSort, elementSort, type Shape, type Value } from '../encode/value.js';
import type { Term } from '../smt/term.js';
import { type Conjunct, distinctConjuncts, isBuiltin, unfold } from './conjuncts.js';
import { shapesFromFacts } from './typing.js';

/** A conjunct with its translation to an SMT term. */
export interface Fact extends Conjunct {
  readonly term: Term;
  readonly conditions: readonly Condition[];
}

/** The background theory of a proof: symbolic values for the constants, and the assumptions about them. */
export interface Background {
  readonly evaluator: Evaluator;
  readonly constants: readonly Value[];
  readonly assumptions: readonly Fact[];
  /** All assumed formulas, including any that could not be translated. */
  readonly formulas: readonly Formula[];
  readonly warnings: readonly string[];
}

/** The name prefix of the symbols that represent constants. */
export const constantPrefix = 'constant ';

/** @param premises constant-level formulas to assume in addition to the module's ASSUMEs */
export function encodeConstants(
  encoding: Encoding,
  theory: Theory,
  premises: readonly Formula[],
): Background {
  const formulas = [...theory.assumptions, ...premises];
  const conjuncts = distinctConjuncts(formulas, 'ASSUME');
  const values = new Map<number, Value | undefined>();
  const valueOf = (position: number): Value => {
    const index = theory.variables.length + position;
    if (!values.has(position)) {
      values.set(position, undefined);
      values.set(position, encodeConstant(evaluator, position, conjuncts));
    }
    const value = values.get(position);
    // The constant is still being encoded. Throwing skips the assumption that defines its type in terms of itself.
    if (value === undefined) throw new UnassignedError(index, false);
    return value;
  };
  const evaluator: Evaluator = new Evaluator(encoding, theory, valueOf);
  const constants = theory.constants.map((_, position) => valueOf(position));
  const warnings: string[] = [];
  const assumptions = conjuncts.flatMap((conjunct): Fact[] => {
    try {
      const [term, conditions] = encoding.collect(() => evaluator.predicate(conjunct.formula, scopeOf([])));
      return [{ ...conjunct, term, conditions }];
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      warnings.push(
        `the assumption at ${conjunct.span.file}:${conjunct.span.line} is not used: ${error.message}`,
      );
      return [];
    }
  });
  return { evaluator, constants, assumptions, formulas, warnings };
}

function encodeConstant(evaluator: Evaluator, position: number, facts: readonly Conjunct[]): Value {
  const { encoding, theory } = evaluator;
  const { name, isDeclared } = theory.constants[position] as Theory['constants'][number];
  const index = theory.variables.length + position;
  const { sets, integers, finite } = encoding.uses;
  const typed = shapesFromFacts(evaluator, facts, index, scopeOf([]));
  const isSet = isDeclared && sets.has(name);
  const sort =
    isDeclared && integers.has(name) ? 'Int' : encoding.sortOf((isSet ? elementSort : constantSort)(name));
  const untyped: Shape = isSet
    ? { kind: 'set', elements: [{ kind: 'scalar', sort }] }
    : { kind: 'scalar', sort };
  const value = symbolic(encoding, typed ?? [untyped], `${constantPrefix}${position} ${name}`);
  if (value.kind === 'scalar')
    return isDeclared && typed === undefined && sort !== 'Int' ? { ...value, constant: name } : value;
  if (value.kind !== 'set') return value;
  const isAssumedFinite = facts.some(({ formula }) => {
    const subject = isBuiltin(formula, 'IsFiniteSet') ? unfold(formula.arguments[0]) : formula;
    return subject !== formula && subject.op === 'variable' && subject.index === index;
  });
  return {
    ...value,
    constant: name,
    ...(isAssumedFinite || finite.has(name) ? { isFinite: () => true } : {}),
  };
}

/** The assumptions that the prover added to the module's ASSUMEs, as TLA+ formulas. */
export function implicitAssumptions({ sets, integers, finite }: ConstantUses): readonly string[] {
  return [
    ...[...integers].map((name) => `${name} ${sets.has(name) ? '\\subseteq' : '\\in'} Int`),
    ...[...finite].map((name) => `IsFiniteSet(${name})`),
  ];
}
