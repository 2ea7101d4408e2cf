import type { Formula } from '@synod/compiler';
import { lowerTheory } from '@synod/compiler/internal';
import { loadConfig, loadSpecification } from '@synod/compiler/node/internal';
import { type Config, counted } from '@synod/tla';
import { type Diagnosis, placeOf, unprovedReasonPrefix } from './diagnose.js';
import { loadHints, saveHints } from './files.js';
import { proveByInference } from './infer/infer.js';
import { type ProveOptions, validateOptions } from './options.js';
import { type Claim, classify } from './proof/claim.js';
import { implicitAssumptions } from './proof/constants.js';
import type { Hints } from './proof/discharge.js';
import type { ProofResult, TheoremResult } from './result.js';
import { selectTasks, type Task, taskOf } from './select.js';
import { describeUnsupported, Session } from './session.js';
import { createSolver } from './smt/solver.js';
import { proveFormula, proveSafety } from './tactics.js';

/**
 * Proves the safety theorems of a TLA+ module for all values of its constants that satisfy its ASSUMEs, as `synod prove`
 * does. It needs the optional dependency `z3-solver`, which runs in a child process.
 *
 * A counterexample, an open obligation and a timeout are results, not exceptions. **Test for `verdict === 'proved'`.**
 *
 * @example
 * ```ts
 * import { prove } from 'synod/prover';
 *
 * const result = await prove('specs/LockServer.tla', { invariants: ['Mutex'] });
 * if (result.verdict !== 'proved') throw new Error(result.message);
 * ```
 *
 * @param spec - the module, as a path or a `file:` URL that ends in `.tla`
 * @throws `InputError` (from `synod/tla`) if a file or an option is invalid, or with the code `no-solver` if Z3 is not installed
 */
export async function prove(spec: string | URL, options: ProveOptions = {}): Promise<ProofResult> {
  validateOptions(options);
  const deadline = options.timeoutMs === undefined ? undefined : performance.now() + options.timeoutMs;
  const { file, root, modules } = await loadSpecification(spec, {
    libraries: options.libraries,
    signal: options.signal,
    deadline,
  });
  const source = { modules, root, theory: lowerTheory(modules, root) };
  const tasks = await selectTasks(source, options);
  const cfgRole = 'the cfg file, which invariant inference needs to build a small model';
  const config = options.infer === true ? (await loadConfig(file, options.cfg, cfgRole)).config : undefined;
  const hints = await loadHints(file);
  const timeoutSignals =
    options.timeoutMs === undefined ? [] : [AbortSignal.timeout(Math.ceil(options.timeoutMs))];
  const signal = AbortSignal.any([...timeoutSignals, ...(options.signal ? [options.signal] : [])]);
  const solver = createSolver(signal);
  const recorded: Hints = new Map();
  let theorem = '';
  const onProgress = (done: number, total: number): void => options.onProgress?.({ theorem, done, total });
  const session = new Session(source, { solver, rounds: options.rounds ?? 2, hints, recorded, onProgress });
  const theorems: TheoremResult[] = [];
  const checkedInstances = new Set<number>();
  const run = async (task: Task): Promise<void> => {
    const claim = claimOf(session, task);
    // The abstract module's theorems carry over through a refinement only if that module's assumptions hold.
    for (const instance of 'refinedInstances' in claim ? claim.refinedInstances : []) {
      if (checkedInstances.has(instance)) continue;
      checkedInstances.add(instance);
      for (const assumption of source.theory.assumptionsOf(instance)) await run(taskOf(assumption));
    }
    theorem = task.name;
    onProgress(0, 0);
    const start = performance.now();
    const claimResult =
      'outcome' in claim
        ? claim
        : await untilAborted(signal, timeoutSignals, () => proveClaim(session, task.name, claim, config));
    const result: TheoremResult = {
      name: task.name,
      statement: task.statement,
      place: placeOf(task.span),
      hasLiveness:
        'kind' in claim && (claim.kind === 'liveness' || (claim.kind === 'safety' && claim.hasLiveness)),
      using: [],
      ...claimResult,
      assuming: claimResult.outcome === 'not attempted' ? [] : implicitAssumptions(session.uses),
      seconds: Math.round(performance.now() - start) / 1000,
    };
    theorems.push(result);
    options.onResult?.(result);
  };
  try {
    for (const task of tasks) await run(task);
  } finally {
    await solver.close();
  }
  const isPartial =
    tasks.length !== source.theory.theorems.length || options.invariants !== undefined || signal.aborted;
  if (options.record === true) await saveHints(file, isPartial ? new Map([...hints, ...recorded]) : recorded);
  return {
    ...summarize(source.root, theorems),
    module: source.root,
    theorems,
    warnings: [...session.warnings],
  };
}

function claimOf({ source: { theory } }: Session, { lower, isSequent, span }: Task): Claim | Diagnosis {
  try {
    const formula: Formula = lower();
    const claim = classify(theory, formula);
    if (!isSequent || claim.kind !== 'safety') return claim;
    return {
      outcome: 'unknown',
      reason: 'A temporal ASSUME … PROVE is not supported by the prover; write it with "=>".',
      at: placeOf(span),
    };
  } catch (error) {
    return describeUnsupported(error);
  }
}

type ClaimResult = Diagnosis & Partial<Pick<TheoremResult, 'using' | 'inferred'>>;

async function proveClaim(
  session: Session,
  name: string,
  claim: Claim,
  config: Config | undefined,
): Promise<ClaimResult> {
  if (claim.kind === 'liveness')
    return { outcome: 'not attempted', reason: 'Liveness properties are not proved.' };
  if (claim.kind === 'formula') return proveFormula(session, name, claim.formula);
  let claimResult: ClaimResult = await proveSafety(session, name, claim);
  const mayBeTrue =
    (claimResult.outcome === 'unknown' && claimResult.reason?.startsWith(unprovedReasonPrefix) === true) ||
    claimResult.counterexample?.kind === 'induction';
  if (config !== undefined && mayBeTrue) {
    const inference = await proveByInference(session, name, claim, config);
    claimResult =
      typeof inference === 'string'
        ? { ...claimResult, reason: `${claimResult.reason} ${inference}` }
        : inference;
  }
  const auxiliary = session
    .invariantsOf(claim.system)
    .filter(({ formulas }) => formulas !== claim.safety.always);
  return { ...claimResult, using: auxiliary.map((invariant) => invariant.name) };
}

async function untilAborted(
  signal: AbortSignal,
  timeoutSignals: readonly AbortSignal[],
  work: () => Promise<ClaimResult>,
): Promise<ClaimResult> {
  try {
    return await work();
  } catch (error) {
    if (!signal.aborted || error !== signal.reason) throw error;
    return {
      outcome: 'unknown',
      reason: timeoutSignals.some(({ aborted }) => aborted)
        ? 'The proof timed out.'
        : 'The proof was interrupted.',
    };
  }
}

function summarize(
  module: string,
  theorems: readonly TheoremResult[],
): Pick<ProofResult, 'verdict' | 'message'> {
  const attempted = theorems.filter(({ outcome }) => outcome !== 'not attempted');
  const first =
    attempted.find(({ outcome }) => outcome === 'failed') ??
    attempted.find(({ outcome }) => outcome === 'unknown');
  if (first !== undefined)
    return {
      verdict: first.outcome === 'failed' ? 'failed' : 'unknown',
      message: `${module}, ${first.name}: ${first.reason}`,
    };
  if (attempted.length === 0)
    return {
      verdict: 'unknown',
      message: `${module} has no safety theorem. Add a THEOREM, or name an invariant to prove.`,
    };
  const assumed = [...new Set(attempted.flatMap(({ assuming }) => assuming))].join(' and ');
  return {
    verdict: 'proved',
    message: `Proved ${counted(attempted.length, 'theorem')} of ${module}${assumed && `, assuming ${assumed}`}.`,
  };
}
