// Explains the invariants and properties that a trace violates. The verdict is settled by now, and nothing here changes it.
import { type ExtendedSpace, explainCheck, interruptible, namedValues } from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import { nextEvents } from '../order.js';
import type { InvariantReport, ViolationReport } from '../report/report.js';
import { resumedStarts, type Witness } from '../run/run.js';
import { type RunValidation, searchAgain, searchTotal } from '../run/validate.js';
import { type InvariantOptions, monitoredValidation, safetyEvaluatorOf } from '../safety/invariants.js';
import type { SafetyEvaluator } from '../safety/safety-evaluator.js';
import { type Cut, cutSize, type Walk } from '../search/search.js';
import { type Restriction, violationOf } from '../stream/checkpoint.js';
import { behaviourOf, type MatchedBehaviour } from './behaviour.js';
import { earliestFailure } from './earliest.js';
import { createEventReporter, graceMs, stateReport } from './explain.js';
import { latestValues, readReports } from './reads.js';

/** The explanation of a violation about which nothing more is known. */
export function unexplained(reason: string): ViolationReport {
  return { conjuncts: [], reads: [], unexplained: reason };
}

/** Adds an explanation to a violation. If none is found, it says why. */
export function explainViolation(
  problem: InvariantReport,
  validate: () => RunValidation,
  options: InvariantOptions,
): InvariantReport {
  if (problem.status !== 'violated' || problem.explanation !== undefined) return problem;
  const explanation = attempt(options, () => {
    const validation = monitoredValidation(validate(), options);
    const found = violatingBehaviour(validation, problem, options);
    return found === undefined
      ? 'the violating step is not among the steps that were kept'
      : violationReport(validation, found.name, found.behaviour, options);
  });
  return {
    ...problem,
    explanation: typeof explanation === 'string' ? unexplained(explanation) : explanation,
  };
}

/** Returns the result of some work, or why there is none. No error of an explanation is worth losing the verdict. */
function attempt<T>({ expired }: InvariantOptions, work: () => T): T | string {
  try {
    return interruptible(expired, work, graceMs);
  } catch (error) {
    const isExpected = error instanceof InputError || error instanceof EvaluationError;
    return `the explanation failed: ${isExpected ? formatError(error) : String(error)}`;
  }
}

function violationReport(
  validation: RunValidation,
  name: string,
  behaviour: MatchedBehaviour,
  options: InvariantOptions,
): ViolationReport {
  const space: ExtendedSpace = validation.space;
  const { start, steps } = behaviour;
  const isInvariant = space.invariants?.some((invariant) => invariant.name === name) === true;
  const history = isInvariant
    ? [space.values(steps.at(-1)?.to ?? start)]
    : [...latestValues(space, behaviour)];
  const states = history.toReversed().map((values) => namedValues(space.variables, values));
  const isComplete = states.length > steps.length && behaviour.isFromStart;
  const found =
    attempt(options, () => explainCheck(space.checks, name, { states, isComplete }, options.expired)) ??
    'the model has no TLA+ module';
  const { conjuncts = [], reads = [] } = typeof found === 'string' ? {} : found;
  const parts = conjuncts.length > 0 ? reads : space.variables.map((variable) => ({ variable, path: [] }));
  const report = createEventReporter(validation, validation.from?.position);
  const last = steps.at(-1);
  const reason = typeof found === 'string' ? found : 'a formula of this form is not explained';
  return {
    ...(last && { event: report(last.process, last.index) }),
    ...(last?.isHidden === true && { hiddenStep: last.label ?? '' }),
    conjuncts,
    reads: readReports(space, behaviour, parts, report),
    state: stateReport(space, last?.to ?? start),
    ...(conjuncts.length === 0 && { unexplained: reason }),
  };
}

/** A matching behaviour up to the step that violates one of the checks, and the name of that check. */
function violatingBehaviour(
  validation: RunValidation,
  problem: InvariantReport,
  options: InvariantOptions,
): { readonly name: string; readonly behaviour: MatchedBehaviour } | undefined {
  const { trace, space, progress } = validation;
  const evaluator = safetyEvaluatorOf(space, options);
  const restriction = violationOf(problem.names.length === 1 ? problem.names[0] : undefined);
  for (const { behaviour, from, witness } of candidates(
    validation,
    problem,
    evaluator,
    restriction,
    options,
  )) {
    const { start, steps } = behaviour;
    const atStart = behaviour.isFromStart ? evaluator.failuresAtStart(start) : evaluator.failuresIn(start);
    for (let length = from; length <= steps.length; length++) {
      const step = steps[length - 1];
      const failures = step ? evaluator.failuresOn(steps[length - 2]?.to ?? start, step.to) : atStart;
      const name = failures.find(restriction.excludes)?.name;
      if (name === undefined) continue;
      if (witness && progress && trace.header.order !== 'total') progress.witness ??= witness;
      return { name, behaviour: { ...behaviour, steps: steps.slice(0, length) } };
    }
  }
  return undefined;
}

/**
 * First the behaviours that satisfy the check for as long as possible, each with one more event. If they end because
 * they contradict the trace, any behaviour that matches it will do: it has violated the check earlier.
 *
 * @returns each behaviour with the number of steps from which to look for the violation
 */
function* candidates(
  validation: RunValidation,
  { file, line }: InvariantReport,
  evaluator: SafetyEvaluator,
  { key, excludes }: Restriction,
  options: InvariantOptions,
): Iterable<{ readonly behaviour: MatchedBehaviour; readonly from: number; readonly witness?: Witness }> {
  const { trace, space, search, order, outcome } = validation;
  const starts =
    resumedStarts(validation, key) ??
    search.starts.filter((state) => !evaluator.failuresAtStart(state).some(excludes));
  const matcher = search.matcher.restricted(evaluator.restrict(space, excludes));
  const safe = 'event' in starts ? undefined : searchAgain(validation, matcher, starts, options);
  const earliest = earliestFailure(validation, safe?.maximal ?? []);
  const ends = (safe?.maximal ?? []).flatMap(({ cut, states }) =>
    nextEvents(order, cut).map(({ process, index }) => {
      const place = order.event(process, index)?.place;
      const isReported = place?.line === line && place?.file === file;
      // In another cut, a process that was only waiting may have gone first.
      return { cut, states, process, index, rank: 2 * Number(isReported) + Number(cut === earliest?.cut) };
    }),
  );
  const whole = outcome.maximal[0]?.cut ?? order.counts;
  const matching = search.walk(whole);
  let tries = 0;
  for (const { cut, states, process, index } of ends.toSorted((a, b) => b.rank - a.rank)) {
    const next = cut.with(process, index + 1);
    const later = matching === undefined ? [] : kindsAfter(validation, next, matching);
    for (const end of states)
      for (const state of search.matcher.after(search.kinds[process]?.[index] as number, end)) {
        // Later events may rule out a step that matches this one.
        if (++tries > maxTries) break;
        if (searchTotal(trace, later, search.matcher, [state], options).matched < later.length) continue;
        const walk = safe?.walk(cut, cutSize(cut), end);
        if (walk === undefined) continue;
        const extended = { ...walk, steps: [...walk.steps, { process, state }] };
        const behaviour = behaviourOf(validation, next, extended);
        const from = 1 + behaviour.steps.findIndex((at) => at.process === process && at.index === index);
        yield { behaviour, from, witness: { space, cut: next, walk: () => extended } };
      }
  }
  if (matching !== undefined) yield { behaviour: behaviourOf(validation, whole, matching), from: 0 };
}

/** Each try matches the rest of the trace again. */
const maxTries = 20;

/** The events after a cut, in the order of a behaviour that matches the whole trace. */
function kindsAfter({ search }: RunValidation, cut: Cut, matching: Walk): readonly number[] {
  const counts = cut.map(() => 0);
  return matching.steps.flatMap(({ process }) => {
    const index = counts[process] as number;
    counts[process] = index + 1;
    return index < (cut[process] as number) ? [] : [search.kinds[process]?.[index] as number];
  });
}
