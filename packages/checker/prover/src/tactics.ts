import type { Formula } from '@synod/compiler';
import { builtin } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import type { Diagnosis } from './diagnose.js';
import { isConstantLevel } from './proof/conjuncts.js';
import { type Invariant, includesConjuncts, type SafetyClaim, type Session } from './session.js';

export const typeInvariantName: RegExp = /Type_?(?:OK|Ok|Inv\w*|Correct\w*)$/;
const invariantName = /^(?!.*Type)\w*Inv(?:ariants?)?\d*$/;

/** The module's state predicates whose names match `pattern`. They are tried as auxiliary invariants. */
async function candidateInvariants(
  { source: { theory } }: Session,
  pattern: RegExp,
): Promise<readonly Invariant[]> {
  const invariants: Invariant[] = [];
  for (const name of theory.definitions.filter((candidate) => pattern.test(candidate))) {
    try {
      const formula = await theory.parse(name);
      if (!theory.analysis.isTemporal(formula) && theory.analysis.reads(formula).next.size === 0)
        invariants.push({ name, formulas: [formula] });
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
  }
  return invariants;
}

/** Proves a formula for all values of the variables. If the result is unknown, retries under the type invariant, which may yield a counterexample. */
export async function proveFormula(session: Session, name: string, formula: Formula): Promise<Diagnosis> {
  const diagnosis = await session.proveFormula(name, formula);
  const [types] = await candidateInvariants(session, typeInvariantName);
  const [premise] = types?.formulas ?? [];
  const readsState = !isConstantLevel(session.source.theory, formula);
  if (diagnosis.outcome !== 'unknown' || premise === undefined || !readsState) return diagnosis;
  const typed = await session.proveFormula(name, builtin('=>', [premise, formula], formula.span));
  if (typed.outcome !== 'proved') return typed.outcome === 'failed' ? typed : diagnosis;
  return {
    ...diagnosis,
    reason: `The formula holds in every state that satisfies ${types?.name}, but could not be proved for all states. Add ${types?.name} as a premise.`,
  };
}

/** Proves a safety property. If the proved invariants do not suffice, tries the module's other invariants as auxiliaries. */
export async function proveSafety(session: Session, name: string, claim: SafetyClaim): Promise<Diagnosis> {
  const { system, safety } = claim;
  const goal: Invariant = {
    name: safety.always.map(({ span }) => span.text.replaceAll(/\s+/g, ' ')).join(', '),
    formulas: safety.always,
  };
  const proveAuxiliary = async (invariant: Invariant): Promise<boolean> =>
    !session.isProved(system, invariant.formulas) &&
    (await session.proveAuxiliaryInvariant(claim, invariant));
  const attempt = async (): Promise<Diagnosis> => {
    const diagnosis = await session.proveInvariant(claim, goal);
    return diagnosis.outcome === 'proved' ? session.proveSteps(name, claim) : diagnosis;
  };
  const types = await candidateInvariants(session, typeInvariantName);
  for (const invariant of types)
    if (!includesConjuncts(goal.formulas, invariant.formulas)) await proveAuxiliary(invariant);
  const first = await attempt();
  if (first.outcome === 'proved' || (first.counterexample && first.counterexample.kind !== 'induction'))
    return first;
  const unproved = types.filter(({ formulas }) => !session.isProved(system, formulas));
  const count = session.invariantsOf(system).length;
  for (const invariant of [...(await candidateInvariants(session, invariantName)), goal]) {
    const isGoal =
      includesConjuncts(invariant.formulas, goal.formulas) &&
      includesConjuncts(goal.formulas, invariant.formulas);
    if (!isGoal && (await proveAuxiliary(invariant))) continue;
    // A type invariant may be inductive only in conjunction with another invariant.
    const typeInvariants = unproved.filter(
      ({ formulas }) => !includesConjuncts(invariant.formulas, formulas),
    );
    if (typeInvariants.length === 0 || invariant.formulas.length === 0) continue;
    const combined = [...typeInvariants, invariant];
    await proveAuxiliary({
      name: combined.map((part) => part.name).join(', '),
      formulas: combined.flatMap(({ formulas }) => formulas),
    });
  }
  return session.invariantsOf(system).length > count ? attempt() : first;
}
