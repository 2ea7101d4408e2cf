import type { Formula } from '@synod/compiler';
import { builtin, contains, splitImplication, type Theory } from '@synod/compiler/internal';
import { UnsupportedError } from '../encode/encoding.js';
import { isConstantLevel, unfold } from './conjuncts.js';
import { stabilityOf } from './stability.js';

/** The safety part of a specification, `Init /\ [][Next]_vars`. */
export interface System {
  /** The cfg entries that select this system (`SPECIFICATION …` or `INIT … NEXT …`). Undefined if a cfg file cannot name its formulas. */
  readonly cfg: string | undefined;
  /** Constant formulas that are assumed in addition to the ASSUMEs. */
  readonly premises: readonly Formula[];
  readonly init: readonly Formula[];
  readonly next: Formula;
  /** The other temporal conjuncts. They may exclude a behaviour of `init` and `next`. */
  readonly unusedPremises: readonly Formula[];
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

/** A conjunct of a theorem. */
export type Claim = { readonly span: Formula['span'] } & (
  | /** A constant, state or action formula. */ { readonly kind: 'formula'; readonly formula: Formula }
  | {
      readonly kind: 'safety';
      readonly system: System;
      readonly safety: Safety;
      /** The module instances (`INSTANCE`) whose actions or specifications the conclusion uses. */
      readonly refinedInstances: readonly number[];
      /** For `[](P => []Q)`: action properties of which one must be proved in addition to `safety`. */
      readonly sufficientSteps?: readonly Formula[];
    }
  /** A known pure liveness form, which the prover skips. */
  | { readonly kind: 'liveness'; readonly premises: readonly Formula[] }
  | { readonly kind: 'unsupported'; readonly error: UnsupportedError }
);

const unsupported = (construct: string, { span }: Formula): UnsupportedError =>
  new UnsupportedError(`${construct} is not supported by the prover`, span);

/** Splits a theorem into claims whose conjunction is equivalent to it. */
export function splitTheorem(theory: Theory, theorem: Formula): readonly Claim[] {
  if (!theory.analysis.isTemporal(theorem))
    return [{ kind: 'formula', formula: theorem, span: theorem.span }];
  const visit = (premises: readonly Formula[], conclusion: Formula): readonly Claim[] => {
    const { initial, always, steps, temporal } = theory.split(conclusion);
    const actions = steps.map(
      ({ action, unchanged, span }): Formula => ({ op: 'or', items: [action, unchanged], span }),
    );
    const others = temporal.flatMap((part): readonly Claim[] => {
      const sides = splitImplication(part);
      if (sides !== undefined) return visit([...premises, sides[0]], sides[1]);
      if (theory.isPureLiveness(part)) return [{ kind: 'liveness', premises, span: bodyOf(part).span }];
      const stability = stabilityOf(theory, part);
      if (stability !== undefined)
        return safetyClaims(theory, premises, part, stability.safety).map((claim) =>
          claim.kind === 'safety' ? { ...claim, sufficientSteps: stability.sufficientSteps } : claim,
        );
      return [{ kind: 'unsupported', error: explainUnsplit(theory, premises, part), span: part.span }];
    });
    if (initial.length + always.length + steps.length === 0) return others;
    return [...safetyClaims(theory, premises, conclusion, { initial, always, steps: actions }), ...others];
  };
  return visit([], theorem);
}

/** A conjunct as it is written, without the quantifiers and LETs that it shares with other conjuncts. */
const bodyOf = (formula: Formula): Formula =>
  formula.op === 'let' || formula.op === 'forall' ? bodyOf(formula.body) : formula;

function explainUnsplit(theory: Theory, premises: readonly Formula[], part: Formula): UnsupportedError {
  for (let inner = part; inner.op === 'let' || inner.op === 'forall'; inner = inner.body) {
    const bound =
      'bounds' in inner ? inner.bounds.find(({ set }) => !isConstantLevel(theory, set)) : undefined;
    if (bound === undefined) continue;
    const construct = `a temporal formula that quantifies over the non-constant set \`${bound.set.span.text}\``;
    return unsupported(construct, bound.set);
  }
  return part.op === 'forall' && !premises.some((premise) => theory.analysis.isTemporal(premise))
    ? unsupported('a quantifier around a specification', part)
    : unsupported(
        'a temporal formula that is neither []P, [][A]_v, [](P => []Q) nor a known form of liveness',
        part,
      );
}

function safetyClaims(
  theory: Theory,
  premises: readonly Formula[],
  conclusion: Formula,
  safety: Safety,
): readonly Claim[] {
  const { span } = conclusion;
  const isTemporal = premises.some((premise) => theory.analysis.isTemporal(premise));
  if (safety.always.length + safety.steps.length === 0 && !isTemporal)
    return safety.initial.map((part) => ({
      kind: 'formula',
      formula: premises.reduceRight<Formula>((rest, premise) => builtin('=>', [premise, rest], span), part),
      span: part.span,
    }));
  const system = systemOf(theory, premises, conclusion);
  return system instanceof UnsupportedError
    ? [{ kind: 'unsupported', error: system, span }]
    : [{ kind: 'safety', system, safety, refinedInstances: refinedInstances(theory, conclusion), span }];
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

function systemOf(
  theory: Theory,
  premises: readonly Formula[],
  conclusion: Formula,
): System | UnsupportedError {
  const { variables } = theory;
  const { initial, always, steps, temporal } = theory.split({
    op: 'and',
    items: premises,
    span: conclusion.span,
  });
  const [step, second] = steps;
  if (step === undefined || second !== undefined || always.length > 0 || step.unchanged.op !== 'unchanged')
    return unsupported(
      'a premise that is not of the form Init /\\ [][Next]_vars',
      premises.at(-1) ?? conclusion,
    );
  const subscript = theory.components(step.unchanged.of);
  const missing = variables.find(
    (_, index) => !subscript.some((part) => part.op === 'variable' && part.index === index),
  );
  if (missing !== undefined) {
    const message = `the subscript of [Next]_vars omits the variable ${missing}, so a stuttering step may change it`;
    return new UnsupportedError(message, step.unchanged.span, 'Add the variable to the subscript.');
  }
  const isConstant = (formula: Formula): boolean => isConstantLevel(theory, formula);
  const leaves = (formula: Formula): readonly Formula[] => {
    const body = unfold(formula);
    if (body.op === 'and') return body.items.flatMap(leaves);
    return hasSafety(theory, body) ? [body] : [];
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
    unusedPremises: temporal,
    conjuncts: new Set(premises.flatMap(leaves)),
  };
}

/** If the list is a single reference to a definition that a cfg file can name, returns the definition's name. */
function soleDefinitionName([first, second]: readonly Formula[]): string | undefined {
  const name =
    first?.op === 'call' && first.arguments.length === 0 && !first.definition.inner && second === undefined
      ? first.definition.name
      : '';
  return /^\w+$/.test(name) ? name : undefined;
}

function hasSafety(theory: Theory, formula: Formula): boolean {
  const { initial, always, steps } = theory.split(formula);
  return initial.length + always.length + steps.length > 0;
}
