import { type RemarkOptions, raisedBy, remarkOptionKinds, uncheckedLines } from '@synod/checklist/internal';
import {
  assertDecided,
  type CoverageCount,
  type CoverageReport,
  concludeCoverage,
  coverageSuiteFor,
  type MissingStep,
  printUnchecked,
  rateText,
  type Thresholds,
  thresholdKinds,
} from '@synod/model-testing/internal';
import { type Model, type Vocabulary, withEvents } from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { checkOptions, thousands } from '@synod/tla/internal';
import {
  divergenceText,
  FileSpan,
  isJoinable,
  joinTraces,
  possibleRuns,
  shorten,
  splitInstances,
  type Trace,
  validateTrace,
} from '@synod/trace-validation/internal';
import { eventsToDivergence, type MatcherResult } from './failure.js';
import { assertModel, type TraceInput, validateInput, withLocation } from './trace-matchers.js';

/** The options of `toCover`. */
export interface CoverOptions extends Thresholds, RemarkOptions {
  /** Treats each trace as a run of its own, even if traces of different processes overlap in time or share clocks. */
  readonly separately?: boolean | undefined;
}

/**
 * Asserts that conforming traces meet the coverage thresholds. A step counts as covered only if a trace definitely
 * took it.
 *
 * @param thresholds the minimum coverage, in percent
 * @throws InputError if there are no traces or no thresholds, a trace is unreadable, diverges or violates an invariant, or the result is inconclusive
 */
export function toCover(
  received: readonly TraceInput[],
  model: Model<Vocabulary>,
  thresholds: CoverOptions,
): MatcherResult {
  assertModel(model, 'toCover');
  checkOptions(thresholds, { ...thresholdKinds, ...remarkOptionKinds, separately: 'boolean' }, 'toCover');
  assertCoverArguments(received, thresholds);
  const { separately, ...rest } = thresholds;
  const report = withLocation(() => measureCoverage(received, model, separately));

  const { conclusion, missed } = withLocation(() => concludeCoverage(model.space, report, rest));
  // An inconclusive result must not satisfy `.not` either.
  assertDecided(conclusion);
  const pass = conclusion.verdict === 'passed';
  if (pass) printUnchecked(conclusion.unchecked, model.name);
  return { pass, message: () => coverageMessage({ ...report, unchecked: conclusion.unchecked }, missed) };
}

function measureCoverage(
  traces: readonly TraceInput[],
  model: Model<Vocabulary>,
  separately = false,
): CoverageReport {
  const parts = new Map<FileSpan, Trace>();
  const suite = coverageSuiteFor(model);
  for (const [index, input] of traces.entries()) {
    // The suite lists the doubts again, and they are judged for all traces together.
    const checked = validateInput(input, model, `traces[${index}]`, { allow: raisedBy.trace });
    const { report, validation } = checked;
    const divergence = divergenceText(report);
    // A diverging trace is an error even with `.not`, which asserts only that coverage is below the thresholds.
    if (divergence !== undefined)
      throw withEvents(new InputError('diverges', divergence), eventsToDivergence(checked));
    // Only a parsed trace can be partitioned. Each of its instances counts as a trace.
    const validations =
      report.instances === undefined
        ? [validation]
        : splitInstances(input as Trace).map((instance) => validateTrace(instance, validation.space));
    for (const run of validations) suite.add(report.files, { type: 'judged', validation: run });
    const trace = report.instances === undefined ? validation.trace : (input as Trace);
    if (!separately && isJoinable(trace.header))
      parts.set(new FileSpan(report.files.join(), trace.header).add(trace.events), trace);
  }
  for (const run of possibleRuns([...parts.keys()]))
    assertConformsTogether(
      run.map((span) => parts.get(span) as Trace),
      model,
    );
  return suite.report();
}

function assertConformsTogether(parts: readonly Trace[], model: Model<Vocabulary>): void {
  const remedy = 'If they are one run, pass the result of joinTraces, and otherwise { separately: true }';
  let joined: Trace;
  try {
    // By itself, a log that is ordered by time may have a total order.
    joined = joinTraces(
      parts.map((part) =>
        part.header.byTime ? { ...part, header: { ...part.header, order: 'interval' } } : part,
      ),
    );
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const message = `these traces may be one run, but cannot be joined. ${remedy}.\n${formatError(error)}`;
    throw new InputError('together', message);
  }
  const divergence = divergenceText(
    validateInput(joined, model, 'the joined traces', { allow: raisedBy.trace }).report,
  );
  if (divergence === undefined) return;
  throw new InputError(
    'together',
    `these traces conform separately, but not together. ${remedy}.\n${divergence}`,
  );
}

function assertCoverArguments(traces: readonly TraceInput[], thresholds: Thresholds | undefined): void {
  if (!Array.isArray(traces) || traces.length === 0) {
    const actual = Array.isArray(traces) ? 'an empty array' : typeof traces;
    throw new InputError('no-traces', `toCover expects a non-empty array of traces, got ${actual}.`);
  }
  if (Object.values(thresholds ?? {}).some((threshold) => typeof threshold === 'number')) return;
  const message = 'toCover needs at least one threshold, in percent, such as { steps: 95 }.';
  throw new InputError('threshold', message);
}

/** The maximum number of behaviours in a message, and the maximum length of each in characters. */
const [maxBehaviours, maxBehaviourLength] = [5, 400];

/** Formats a coverage report as an assertion message. */
function coverageMessage(report: CoverageReport, missed: readonly string[]): string {
  const { actions, steps, states, against, byAction, missing, traces, unchecked = [] } = report;
  const isSingle = traces.length === 1;
  const suite = isSingle ? 'the trace' : `the ${thousands(traces.length)} traces`;
  const passVerb = isSingle ? 'covers' : 'cover';
  const failVerb = isSingle ? 'does not cover enough of' : 'do not cover enough of';
  const title = `${suite} ${missed.length === 0 ? passVerb : failVerb}`;
  const uncovered = byAction.filter(({ taken }) => !taken).map(({ action }) => action);
  const lines = missing.slice(0, maxBehaviours).map((step) => `  ${behaviourText(step)}`);
  const rest = missing.length - lines.length;
  return [
    `${title} ${against}`,
    ...missed.map((message) => `  ${message}`),
    '',
    rateLine('actions', actions),
    ...(report.unbounded === undefined ? [rateLine('transitions', steps), rateLine('states', states)] : []),
    ...(uncovered.length === 0 ? [] : [`actions not definitely covered: ${uncovered.join(', ')}`]),
    ...(lines.length === 0 ? [] : ['', 'shortest behaviour to an uncovered transition of each action:']),
    ...lines,
    ...(rest > 0 ? [`  and ${thousands(rest)} more`] : []),
    ...(unchecked.length === 0 ? [] : ['', ...uncheckedLines(unchecked)]),
  ].join('\n');
}

function rateLine(noun: string, count: CoverageCount): string {
  const possiblyText = count.perhaps > 0 ? `, possibly ${thousands(count.perhaps)} more` : '';
  return `${noun}: ${thousands(count.taken)} of ${thousands(count.total)} (${rateText(count)})${possiblyText}`;
}

function behaviourText({ behaviour, perhaps: isPossiblyCovered }: MissingStep): string {
  return `${shorten(behaviour.join(' → '), maxBehaviourLength)}${isPossiblyCovered ? ' (possibly covered)' : ''}`;
}
