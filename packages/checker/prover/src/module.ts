import { existsSync } from 'node:fs';
import {
  type Allowance,
  allowancesOf,
  type Checklist,
  type Conclusion,
  describeCheck,
  settle,
  uncheckedLines,
} from '@synod/checklist/internal';
import { checklistFor, librariesOf, lowerTheory, syntaxWarnings } from '@synod/compiler/internal';
import { loadSpecification, modelConfig, openConfig } from '@synod/compiler/node/internal';
import { type Config, InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { provePolicy, theoremCheck } from './checklist.js';
import { CrossChecker, type CrossCheckResult, type ProvableClaim } from './cross-check.js';
import { createDeadline } from './deadline.js';
import type { Source } from './diagnose.js';
import { loadHints, saveHints } from './files.js';
import { type ProveOptions, validateOptions } from './options.js';
import { checkInstanceAssumptions, listImportedTheorems, refinementAssumptions } from './other-modules.js';
import { splitTheorem } from './proof/claim.js';
import type { Hints } from './proof/discharge.js';
import type { ProofResult, TheoremResult } from './result.js';
import { selectTasks, type Task } from './select.js';
import { Session } from './session.js';
import type { ProvedQuery } from './smt/script.js';
import { createSolver } from './smt/solver.js';
import { claimsOf, proveTheorem, type TheoremContext } from './theorem.js';
import { listDoubts } from './vacuity/doubts.js';

export interface ModuleProof {
  readonly result: ProofResult;
  readonly conclusion: Conclusion;
}

export function verdictOf({ verdict }: Conclusion): ProofResult['verdict'] {
  return ({ passed: 'proved', violated: 'failed', inconclusive: 'unknown' } as const)[verdict];
}

/**
 * Implements `prove`, and also returns the conclusion from which its verdict follows.
 *
 * @param onQueries receives each result with the queries of the proofs that were completed for it. Later theorems may
 * rest on those proofs, even if this one is not proved.
 * @param isAlone false if the caller accounts for the theorems of other modules, and for the unneeded allowances
 */
export async function proveModule(
  spec: string | URL,
  options: ProveOptions,
  onQueries?: (theorem: TheoremResult, queries: readonly ProvedQuery[]) => void,
  isAlone = true,
): Promise<ModuleProof> {
  validateOptions(options);
  const deadline = createDeadline(options);
  const limits = { signal: options.signal, deadline: deadline.at };
  const purpose = options.infer === true ? ', which invariant inference needs to build a small model' : '';
  const cfgFile = openConfig(spec, options.cfg, `the cfg file${purpose}`);
  const { file, root, modules } = await loadSpecification(spec, {
    cfgFile,
    libraries: librariesOf(options),
    ...limits,
  });
  const source = { modules, root, theory: lowerTheory(modules, root) };
  const tasks = (await selectTasks(source, options)).filter(({ extended }) => isAlone || !extended);
  const model = await findConfig(cfgFile, source, options);
  const config = model instanceof InputError ? undefined : model;
  // The ASSUMEs are premises of every theorem, so they are not checks.
  const checklist = checklistFor({ modules, config, assumptions: [] }, provePolicy);
  for (const { name } of tasks) checklist.add(theoremCheck(root, name));
  const isWhole = (options.theorems ?? options.invariants) === undefined;
  if (isAlone && isWhole) listImportedTheorems(checklist, source, tasks);
  const crossCheck = model && (await createCrossCheck(source, model, options));
  const [hints, recorded]: [Hints, Hints] = [await loadAllHints(file, tasks), new Map()];
  const solver = createSolver(deadline);
  let theorem = '';
  const onProgress = (done: number, total: number): void => options.onProgress?.({ theorem, done, total });
  const proofs: (readonly ProvedQuery[])[] = [];
  const onProved = (queries: readonly ProvedQuery[]): void => void proofs.push(queries);
  const rounds = options.rounds ?? 2;
  const session = new Session(source, { solver, rounds, hints, recorded, onProgress, onProved });
  const inferenceConfig = options.infer === true ? config : undefined;
  const theorems: TheoremResult[] = [];
  const checkedInstances = new Map<number, string>();
  const run = async (task: Task, checkClaim?: TheoremContext['crossCheck']): Promise<void> => {
    const claims = claimsOf(source.theory, task);
    for (const claim of 'outcome' in claims ? [] : claims)
      for (const assumption of refinementAssumptions(source, claim, checkedInstances)) await run(assumption);
    theorem = task.name;
    onProgress(0, 0);
    const result = await proveTheorem(
      { session, checklist, config, inferenceConfig, crossCheck: checkClaim },
      task,
      claims,
    );
    theorems.push(result);
    const queries = proofs.splice(0).flat();
    onQueries?.(result, queries);
    options.onResult?.(result);
  };
  try {
    for (const [index, task] of tasks.entries())
      await run(task, crossCheck && ((claim) => crossCheck(index, claim)));
    await checkInstanceAssumptions(checklist, session, tasks, checkedInstances);
    await listDoubts(checklist, session);
  } finally {
    await solver.close();
  }
  const isPartial = !isWhole || deadline.signal.aborted;
  if (options.record === true) await saveHints(file, isPartial ? new Map([...hints, ...recorded]) : recorded);
  const warnings = [...syntaxWarnings(modules), ...session.warnings];
  const judged = [
    ...(isAlone ? (options.allow ?? []) : []),
    ...(isWhole ? allowancesOf('proof', checklist.allowed) : []),
  ];
  return conclude(checklist, { module: root, theorems, warnings }, options, judged);
}

/** An extended module has its own strategies, and those of the root module replace them. */
async function loadAllHints(file: string, tasks: readonly Task[]): Promise<Hints> {
  const files = new Set([file, ...tasks.map(({ span }) => span.file)]);
  return new Map((await Promise.all([...files].toReversed().map(loadHints))).flatMap((hints) => [...hints]));
}

/** The module's cfg file, if it has one. A proof does not need it, so its error is thrown only if an option asks for the file. */
async function findConfig(
  { file, read }: ReturnType<typeof openConfig>,
  { modules, root }: Source,
  { cfg, constant, infer }: ProveOptions,
): Promise<Config | InputError | undefined> {
  const isRequired = infer === true || cfg !== undefined || Boolean(constant?.length);
  if (!isRequired && !existsSync(file)) return undefined;
  try {
    return modelConfig(await read(), file, { modules, root, constant }).config;
  } catch (error) {
    if (isRequired || !(error instanceof InputError)) throw error;
    return error;
  }
}

/** Returns a function that cross-checks a claim, given the index of its task and its own index in that task. */
async function createCrossCheck(
  { modules, root }: Source,
  config: Config | InputError,
  options: ProveOptions,
): Promise<(task: number, claim: number) => CrossCheckResult> {
  if (config instanceof InputError)
    return () => ({ kind: 'skipped', reason: `the cfg file is invalid: ${config.message}` });
  const copy = { modules, root, theory: lowerTheory(modules, root) };
  const tasks = await selectTasks(copy, options);
  const checker = new CrossChecker(copy, config);
  return (task, claim) =>
    checker.check(() => splitTheorem(copy.theory, (tasks[task] as Task).lower())[claim] as ProvableClaim);
}

function conclude(
  checklist: Checklist,
  report: Pick<ProofResult, 'module' | 'theorems' | 'warnings'>,
  { allow = [], deny }: ProveOptions,
  judged: readonly Allowance[],
): ModuleProof {
  const { module, theorems } = report;
  const attempted = theorems.filter(({ outcome }) => outcome !== 'not attempted');
  const noTheorem = `${module} has no safety theorem. Add a THEOREM, or name an invariant to prove.`;
  // Remarks alone must not add up to a proof.
  if (attempted.length === 0) {
    const check = { kind: 'theorem', name: `the safety of ${module}` } as const;
    checklist.add(check);
    checklist.leaveUndecided(check, 'there is no safety theorem');
  }
  const conclusion = settle(checklist.conclude({ allow, deny }), { allow, deny }, judged);
  const message = attempted.length === 0 ? noTheorem : summarize(module, attempted, conclusion);
  const result = { verdict: verdictOf(conclusion), message, ...report, unchecked: conclusion.unchecked };
  return { result, conclusion };
}

function summarize(module: string, attempted: readonly TheoremResult[], conclusion: Conclusion): string {
  const theorem =
    attempted.find(({ outcome }) => outcome === 'failed') ??
    attempted.find(({ outcome }) => outcome === 'unknown');
  if (theorem !== undefined) return `${module}, ${theorem.name}: ${theorem.reason}`;
  const [violated] = conclusion.violated;
  if (violated !== undefined) return `${module}: the check of ${describeCheck(violated)} failed.`;
  const undecided = conclusion.unchecked.filter(({ status }) => status === 'undecided');
  if (undecided.length > 0) return `${module}: ${uncheckedLines(undecided).join('\n')}`;
  const assumed = [...new Set(attempted.flatMap(({ assuming }) => assuming))].join(' and ');
  return `Proved ${counted(attempted.length, 'theorem')} of ${module}${assumed && `, assuming ${assumed}`}.`;
}
