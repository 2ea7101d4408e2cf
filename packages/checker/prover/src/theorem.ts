import { basename } from 'node:path';
import type { Check, Checklist } from '@synod/checklist/internal';
import type { Span } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import type { Config } from '@synod/tla';
import { recordOutcome, theoremCheck } from './checklist.js';
import type { CrossCheckResult, ProvableClaim } from './cross-check.js';
import { type Diagnosis, placeOf, withRemedy } from './diagnose.js';
import { UnsupportedError } from './encode/encoding.js';
import { proveByInference } from './infer/infer.js';
import { type Claim, splitTheorem } from './proof/claim.js';
import { isConstantLevel } from './proof/conjuncts.js';
import { implicitAssumptions } from './proof/constants.js';
import { refuteLiveness } from './refute-liveness.js';
import type { TheoremResult } from './result.js';
import { oneLine, type Task } from './select.js';
import { describeUnsupported, type SafetyClaim, type Session } from './session.js';
import { proveFormula, proveSafety } from './tactics.js';

export interface TheoremContext {
  readonly session: Session;
  readonly checklist: Checklist;
  /** The model that inference samples. Undefined without the `infer` option. */
  readonly inferenceConfig: Config | undefined;
  /** The model that may refute liveness. */
  readonly config?: Config | undefined;
  /** Evaluates the claim with this index on the model of the cfg file. Undefined if there is none. */
  readonly crossCheck: ((index: number) => CrossCheckResult) | undefined;
}

type ClaimResult = Diagnosis & Partial<Pick<TheoremResult, 'using' | 'inferred'>>;

const notAttempted: Diagnosis = { outcome: 'not attempted', reason: 'Liveness properties are not proved.' };

/** The conjuncts of a theorem, or the reason why it cannot be split. */
export function claimsOf(theory: Theory, { lower, isSequent, span }: Task): readonly Claim[] | Diagnosis {
  try {
    const claims = splitTheorem(theory, lower());
    if (!isSequent || claims.every(({ kind }) => kind !== 'safety')) return claims;
    const message = 'a temporal ASSUME … PROVE is not supported by the prover; write it with "=>"';
    return describeUnsupported(new UnsupportedError(message, span));
  } catch (error) {
    return describeUnsupported(error);
  }
}

/** Decides each conjunct of a theorem on the checklist. The theorem's result is the worst of theirs. */
export async function proveTheorem(
  context: TheoremContext,
  task: Task,
  split: readonly Claim[] | Diagnosis,
): Promise<TheoremResult> {
  const { session, checklist, config } = context;
  const start = performance.now();
  const whole = theoremCheck(session.source.root, task.name);
  const [claims, results]: [readonly Claim[], ClaimResult[]] =
    'outcome' in split ? [[], [split]] : [split, []];
  const checks = claims.map(
    ({ span }): Check =>
      claims.length === 1
        ? whole
        : { kind: 'theorem', name: `the conjunct ${describeSpan(span)} of ${task.name}` },
  );
  for (const check of [whole, ...checks]) checklist.add(check);
  for (const [index, claim] of claims.entries()) {
    const result = await decideClaim(context, task.name, claim, index);
    recordOutcome(checklist, checks[index] as Check, result);
    results.push(result);
    if (claim.kind === 'safety' && result.outcome === 'proved') session.provedClaims.push(claim);
  }
  const skipped = claims.filter((claim) => claim.kind === 'liveness');
  for (const premises of new Set(skipped.map((claim) => claim.premises))) {
    const { signal } = session.options.solver.deadline;
    const refutation =
      config && (await refuteLiveness(session.source, config, task.lower(), premises, signal));
    if (refutation !== undefined) results.push(refutation);
  }
  const [worst = { outcome: 'unknown', reason: 'The theorem states nothing.' }] = (
    ['failed', 'unknown', 'proved', 'not attempted'] as const
  ).flatMap((outcome) => results.filter((result) => result.outcome === outcome));
  recordOutcome(checklist, whole, worst);
  if (worst.outcome === 'proved' && claims.every((claim) => isStatePredicate(session.source.theory, claim))) {
    const reason = `${claims.map(({ span }) => describeSpan(span)).join(', ')} is a state predicate, so it was proved only in the initial states. Put [] before it to prove an invariant`;
    checklist.remark(whole, 'initial-states-only', reason);
  }
  const inferred = results.flatMap((result) => result.inferred ?? []);
  return {
    name: task.name,
    statement: task.statement,
    place: placeOf(task.span),
    hasLiveness: skipped.length > 0,
    skipped: skipped.map(({ span }) => ({ formula: oneLine(span.text), place: placeOf(span) })),
    ...withRemedy(worst, task.span),
    ...(inferred.length > 0 ? { inferred } : {}),
    using: [...new Set(results.flatMap(({ using = [] }) => using))],
    assuming: worst.outcome === 'not attempted' ? [] : implicitAssumptions(session.uses),
    seconds: Math.round(performance.now() - start) / 1000,
  };
}

/** Whether a claim has the form `Spec => P`, which is usually a mistake for `Spec => []P`, unless P is an abstract Init. */
function isStatePredicate(theory: Theory, claim: Claim): boolean {
  if (claim.kind !== 'safety') return false;
  const { initial, always, steps } = claim.safety;
  return (
    always.length + steps.length === 0 &&
    initial.some((part) => !isConstantLevel(theory, part) && !theory.isAbstractInit(part))
  );
}

const describeSpan = ({ text, file, line }: Span): string => `${oneLine(text)} (${basename(file)}:${line})`;

async function decideClaim(
  context: TheoremContext,
  name: string,
  claim: Claim,
  index: number,
): Promise<ClaimResult> {
  if (claim.kind === 'liveness') return notAttempted;
  if (claim.kind === 'unsupported') return describeUnsupported(claim.error);
  const { deadline } = context.session.options.solver;
  try {
    const attempt = await proveClaim(context, name, claim);
    const { theory } = context.session.source;
    return deadline.run(() => withUnusedPremise(theory, claim, crossChecked(context, name, attempt, index)));
  } catch (error) {
    if (!deadline.signal.aborted || error !== deadline.signal.reason) throw error;
    if (!deadline.hasTimedOut()) return { outcome: 'unknown', reason: 'The proof was interrupted.' };
    const remedy = 'Raise the time limit, or prove fewer theorems at a time.';
    return { outcome: 'unknown', reason: 'The proof timed out.', remedy };
  }
}

async function proveClaim(
  { session, inferenceConfig }: TheoremContext,
  name: string,
  claim: ProvableClaim,
): Promise<ClaimResult> {
  if (claim.kind === 'formula') return proveFormula(session, name, claim.formula);
  let claimResult: ClaimResult = await proveSafety(session, name, claim);
  const mayBeTrue = claimResult.isOpen === true || claimResult.counterexample?.kind === 'induction';
  if (inferenceConfig !== undefined && mayBeTrue) {
    const inference = await proveByInference(session, name, claim, inferenceConfig);
    claimResult =
      typeof inference === 'string'
        ? { ...claimResult, reason: `${claimResult.reason} ${inference}` }
        : inference;
  }
  if (claimResult.outcome === 'proved' && !(await provesSufficientStep(session, name, claim))) {
    const reason =
      'Could not prove [](P => []Q), which needs every step to preserve Q, or every step to preserve P. Add an invariant from which that follows, or state it for a stronger Q.';
    claimResult = { outcome: 'unknown', reason, at: placeOf(claim.span) };
  }
  const auxiliary = session
    .invariantsOf(claim.system)
    .filter(({ formulas }) => formulas !== claim.safety.always);
  return { ...claimResult, using: auxiliary.map((invariant) => invariant.name) };
}

async function provesSufficientStep(session: Session, name: string, claim: SafetyClaim): Promise<boolean> {
  for (const step of claim.sufficientSteps ?? []) {
    const safety = { initial: [], always: [], steps: [step] };
    if ((await proveSafety(session, `${name} stable`, { ...claim, safety })).outcome === 'proved')
      return true;
  }
  return claim.sufficientSteps === undefined;
}

/** Looks for a violation in the model of the cfg file. It overrules a proof, and settles an attempt that was inconclusive. */
function crossChecked(
  { session, checklist, crossCheck }: TheoremContext,
  name: string,
  attempt: ClaimResult,
  index: number,
): ClaimResult {
  const isRefuted = attempt.outcome === 'failed' && attempt.counterexample?.kind !== 'induction';
  if (crossCheck === undefined || isRefuted) return attempt;
  const result = crossCheck(index);
  if (attempt.outcome !== 'proved')
    return result.kind === 'violated' && result.diagnosis.outcome === 'failed' ? result.diagnosis : attempt;
  if (result.kind === 'violated') {
    session.forgetProofs();
    session.warnings.add(
      `the model of the cfg file contradicts the proof of ${name}; unless its constants violate an implicit assumption, this is a bug in Synod`,
    );
    return result.diagnosis;
  }
  const check: Check = { kind: 'search', name: `the cross-check of ${name}` };
  checklist.add(check);
  if (result.kind === 'held') checklist.pass(check, { unit: 'states', count: result.states });
  else checklist.remark(check, 'no-instance', result.reason);
  return attempt;
}

/** A behaviour of `Init /\ [][Next]_vars` refutes a theorem only if no other premise can exclude it. */
function withUnusedPremise(theory: Theory, claim: ProvableClaim, result: ClaimResult): ClaimResult {
  const { counterexample } = result;
  if (claim.kind !== 'safety' || counterexample === undefined) return result;
  const { unusedPremises, next } = claim.system;
  const constants = theory.constants.map(({ name }) => counterexample.constants[name] ?? false);
  const premise = unusedPremises.find((part) => !theory.isMachineClosed(part, next, constants));
  if (premise === undefined) return result;
  const reason = 'The theorem could not be proved without a temporal premise that the prover cannot use.';
  const remedy =
    'Express the premise in Init and Next, remove it to see the counterexample, or model-check the theorem.';
  return { outcome: 'unknown', reason, remedy, at: placeOf(premise.span) };
}
