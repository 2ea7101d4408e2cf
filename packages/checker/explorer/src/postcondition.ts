import { type Conjunct, type Evaluator, evaluator, type FinishedRun } from '@synod/compiler';
import { type Ending, withTimeLimit } from '@synod/compiler/explore/internal';
import { EvaluationError, formatError, InputError, type TlaValue } from '@synod/tla';
import { type Behaviour, counterexampleValue } from './counterexample-value.js';
import type { Job } from './job.js';
import type { LivenessViolation } from './liveness/check.js';
import type { Search } from './search.js';

/** The result of one POSTCONDITION. */
export interface PostconditionResult {
  readonly name: string;
  readonly verdict: 'holds' | 'violated' | 'inconclusive';
  /** Why the verdict is inconclusive. */
  readonly reason?: string;
  /** If it is violated, finds the false conjuncts. */
  readonly explain?: () => readonly Conjunct[];
}

/**
 * Evaluates the postconditions in order until one is false, as TLC does: after a complete search or a simulation, and after a
 * violation, whose counterexample they can then print or save. Their values decide nothing in that case, because the run stopped early.
 */
export function checkPostconditions(
  job: Job,
  search: Search,
  outcome: Ending | LivenessViolation,
  durationMs: number,
): readonly PostconditionResult[] {
  const { postconditions: names = [] } = job.config;
  const behaviour = behaviourOf(outcome);
  if (behaviour === undefined) return names.map((name) => inconclusive(name, 'not all states were explored'));
  const { distinct, generated, uncounted, depth, registers, tlc } = search;
  let value: TlaValue | undefined;
  const run = {
    counterexample: () => (value ??= counterexampleValue(job, behaviour)),
    distinct,
    generated: uncounted === undefined ? generated : undefined,
    depth,
    // After `TLCSet("exit", TRUE)`, the diameter is the depth that the search reached, regardless of the search order.
    isDiameterUnknown: search.hasNonMinimalLevels === true && (search.left ?? 0) === 0,
    registers,
    seconds: durationMs / 1000,
    ...(tlc && {
      registers: tlc.registers,
      // After a simulation, TLC's diameter is 0, which says nothing about the model.
      tlcGet: (name: string) => (name === 'level' ? 0 : name === 'diameter' ? undefined : tlc.tlcGet?.(name)),
    }),
  };
  const results: PostconditionResult[] = [];
  withTimeLimit({ deadline: job.deadline })(() => evaluateAll(job, names, run, results));
  const all = names.map((name, index) => results[index] ?? inconclusive(name, 'timed out'));
  if (outcome.type === 'complete' || outcome.type === 'walked') return all;
  return all.map(({ name, verdict, reason = `it is ${verdict === 'holds' ? 'TRUE' : 'FALSE'}` }) =>
    inconclusive(
      name,
      `the run stopped at a counterexample, for which ${verdict === 'inconclusive' ? `it was not evaluated: ${reason}` : reason}`,
    ),
  );
}

/** The counterexample, which is empty after a run that found none. Undefined if the run ended for another reason. */
function behaviourOf(outcome: Ending | LivenessViolation): Behaviour | undefined {
  if (outcome.type === 'complete' || outcome.type === 'walked') return { type: 'finite', path: [] };
  if (outcome.type === 'liveness') return { type: 'lasso', path: outcome.path, loopStart: outcome.loopStart };
  return 'path' in outcome && outcome.path.length > 0 ? { type: 'finite', path: outcome.path } : undefined;
}

/** Appends to `results`, so that a timeout keeps those that are already decided. */
function evaluateAll(
  { source: { modules, root, config }, options }: Job,
  names: readonly string[],
  run: Omit<FinishedRun, 'print'>,
  results: PostconditionResult[],
): void {
  let violatedName: string | undefined;
  // Explaining a false postcondition evaluates it again, which must not repeat its output.
  const print = (line: string): void => {
    if (violatedName === undefined) options.onPrint?.(line);
  };
  const spec = evaluator(modules, root, config.constants, config, { ...run, print });
  const check = (name: string): PostconditionResult => {
    if (violatedName !== undefined)
      return inconclusive(name, `the earlier postcondition ${violatedName} is violated`);
    const value = evaluate(spec, name);
    if (typeof value !== 'boolean') return inconclusive(name, value);
    if (value) return { name, verdict: 'holds' };
    violatedName = name;
    return { name, verdict: 'violated', explain: () => spec.explainValue(name, undefined).conjuncts };
  };
  for (const name of names) results.push(check(name));
}

/** Returns the truth value, or the reason why there is none. */
function evaluate(spec: Evaluator, name: string): boolean | string {
  try {
    const value = spec.evaluate(name, undefined);
    return typeof value === 'boolean' ? value : 'its value is not a Boolean';
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return formatError(error);
    throw error;
  }
}

function inconclusive(name: string, reason: string): PostconditionResult {
  return { name, verdict: 'inconclusive', reason };
}
