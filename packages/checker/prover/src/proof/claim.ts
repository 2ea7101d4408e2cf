import type { Formula } from '@synod/compiler';
import { contains, type Theory } from '@synod/compiler/internal';
import { UnsupportedError } from '../encode/encoding.js';
import { isBuiltin, isConstantLevel, unfold } from './conjuncts.js';

/** The safety part of a specification, `Init /\ [][Next]_vars`. */
export interface System {
  /** The cfg entries that select this system (`SPECIFICATION …` or `INIT … NEXT …`). Undefined if a cfg file cannot name its formulas. */
  readonly cfg: string | undefined;
  /** Constant formulas that are assumed in addition to the ASSUMEs. */
  readonly premises: readonly Formula[];
  readonly init: readonly Formula[];
  readonly next: Formula;
  /** Compared by identity. A property proved for one system holds for every system with a superset of its conjuncts. */
  readonly conjuncts: ReadonlySet<Formula>;
}

/** The parts of a safety property. */
export interface Safety {
  readonly initial: readonly Formula[];
  readonly always: readonly Formula[];
  /** Each is of the form `[A]_v`. */
  readonly steps: readonly Formula[];
}

/** What a theorem states. */
export type Claim =
  /** A constant, state or action formula. */
  | { readonly kind: 'formula'; readonly formula: Formula }
  | {
      readonly kind: 'safety';
      readonly system: System;
      readonly safety: Safety;
      readonly hasLiveness: boolean;
      /** The module instances (`INSTANCE`) whose actions or specifications the conclusion uses. */
      readonly refinedInstances: readonly number[];
    }
  | { readonly kind: 'liveness' };

/** Whether a formula requires that something happens eventually. `~<>P` does not, and `~[]P` does. */
function isLiveness(formula: Formula, isPositive = true): boolean {
  const [first, second] = formula.op === 'builtin' ? formula.arguments : [];
  if (first && formula.op === 'builtin' && (formula.name === '~' || formula.name === '=>'))
    return isLiveness(first, !isPositive) || (second !== undefined && isLiveness(second, isPositive));
  if (formula.op === 'always' || formula.op === 'eventually')
    return (formula.op === 'eventually') === isPositive || isLiveness(formula.of, isPositive);
  if ('items' in formula) return formula.items.some((item) => isLiveness(item, isPositive));
  if ('body' in formula) return isLiveness(formula.body, isPositive);
  const unfolded = unfold(formula);
  if (unfolded !== formula) return isLiveness(unfolded, isPositive);
  return isPositive && contains(formula, ({ op }) => op === 'eventually' || op === 'fair');
}

function unsupported(construct: string, { span }: Formula): never {
  throw new UnsupportedError(`${construct} is not supported by the prover`, span);
}

/** @throws UnsupportedError for a temporal formula that is neither `Spec => Property` nor a liveness property */
export function classify(theory: Theory, theorem: Formula): Claim {
  if (!theory.analysis.isTemporal(theorem)) return { kind: 'formula', formula: theorem };
  const premises: Formula[] = [];
  let [original, isQuantified] = [theorem, false];
  for (;;) {
    const formula = unfold(original);
    if (isBuiltin(formula, '=>')) {
      premises.push(formula.arguments[0]);
      original = formula.arguments[1];
    } else if (formula.op === 'forall' && !premises.some((premise) => theory.analysis.isTemporal(premise))) {
      [original, isQuantified] = [formula.body, true];
    } else break;
  }
  const { initial, always, steps, temporal } = theory.split(original);
  const nested = temporal.find((part) => !isLiveness(part));
  if (nested !== undefined) unsupported('a temporal formula that is not of the form []P or [][A]_v', nested);
  if (initial.length + always.length + steps.length === 0) return { kind: 'liveness' };
  if (isQuantified) unsupported('a quantifier around a specification', theorem);
  const actions = steps.map(
    ({ action, unchanged, span }): Formula => ({ op: 'or', items: [action, unchanged], span }),
  );
  const safety = { initial, always, steps: actions };
  return {
    kind: 'safety',
    system: systemOf(theory, premises, theorem),
    safety,
    hasLiveness: temporal.length > 0,
    refinedInstances: refinedInstances(theory, original),
  };
}

function refinedInstances({ analysis }: Theory, conclusion: Formula): readonly number[] {
  const instances = new Set<number>();
  contains(conclusion, (part) => {
    if (part.op === 'call' && (analysis.isTemporal(part) || analysis.reads(part).next.size > 0))
      for (const instance of part.enters ?? []) instances.add(instance);
    return false;
  });
  return [...instances];
}

function systemOf(theory: Theory, premises: readonly Formula[], theorem: Formula): System {
  const { variables } = theory;
  const { initial, always, steps } = theory.split({ op: 'and', items: premises, span: theorem.span });
  const [step, second] = steps;
  if (step === undefined || second !== undefined || always.length > 0 || step.unchanged.op !== 'unchanged')
    unsupported('a premise that is not of the form Init /\\ [][Next]_vars', premises.at(-1) ?? theorem);
  const subscript = theory.components(step.unchanged.of);
  const missing = variables.find(
    (_, index) => !subscript.some((part) => part.op === 'variable' && part.index === index),
  );
  if (missing !== undefined) {
    const message = `the subscript of [Next]_vars omits the variable ${missing}, so a stuttering step may change it`;
    throw new UnsupportedError(message, step.unchanged.span);
  }
  const isConstant = (formula: Formula): boolean => isConstantLevel(theory, formula);
  const leaves = (formula: Formula): readonly Formula[] => {
    const body = unfold(formula);
    return body.op === 'and'
      ? body.items.flatMap(leaves)
      : isLiveness(body) && !hasSafety(theory, body)
        ? []
        : [body];
  };
  const init = initial.filter((formula) => !isConstant(formula));
  const specification = soleDefinitionName(premises.filter((premise) => !isConstant(premise)));
  const [initName, nextName] = [soleDefinitionName(init), soleDefinitionName([step.action])];
  return {
    cfg: specification
      ? `SPECIFICATION ${specification}`
      : initName && nextName && `INIT ${initName} NEXT ${nextName}`,
    premises: initial.filter(isConstant),
    init,
    next: step.action,
    conjuncts: new Set(premises.flatMap(leaves)),
  };
}

/** If the list is a single reference to a definition that a cfg file can name, returns the definition's name. */
function soleDefinitionName([first, second]: readonly Formula[]): string | undefined {
  const name =
    first?.op === 'call' && first.arguments.length === 0 && second === undefined ? first.definition.name : '';
  return /^\w+$/.test(name) ? name : undefined;
}

function hasSafety(theory: Theory, formula: Formula): boolean {
  const { initial, always, steps } = theory.split(formula);
  return initial.length + always.length + steps.length > 0;
}
