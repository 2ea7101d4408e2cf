import type { Check, CheckResult, IncompleteCheck, InconclusiveReason, Trace } from '@synod/explorer';
import type { CheckRun } from '@synod/explorer/internal';
import type { ModelEntry } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import type { ExploreFlags } from './flags.js';

/** Everything that `synod explore` prints. */
export interface Report extends CheckRun {
  readonly search: NonNullable<CheckRun['search']>;
  readonly flags: ExploreFlags;
  /** The state counts recorded from TLC. Set only for a bundled model that is checked with its default cfg file. */
  readonly expected: ModelEntry | undefined;
  /** The peak memory of the process. */
  readonly peakBytes: number;
}

/** @throws InputError for the inconclusive results that the command reports as a one-line error */
export function toReport(run: CheckRun, flags: ExploreFlags, expected: ModelEntry | undefined): Report {
  const { result, search } = run;
  if (search === undefined)
    throw new InputError(
      'timeout',
      `${result.model}: inconclusive: timed out after ${flags.timeout} seconds`,
    );
  // `walked`: a simulation (random walks) ended without a violation.
  if (search.outcome.type === 'walked' && flags.until === undefined) {
    if (result.stats.states === 0)
      throw new InputError('options', '--simulate checked nothing: the model has no initial state');
    const [first] = undecidedChecks(result);
    if (first !== undefined)
      throw new InputError('options', `--simulate could not check property ${first.name}: ${first.reason}`);
  }
  return { ...run, search, flags, expected, peakBytes: process.resourceUsage().maxRSS * 1024 };
}

/** If a result is inconclusive for one of these reasons, the command exits with 0 and lists what was not checked. */
const acceptedReasons: ReadonlySet<InconclusiveReason> = new Set([
  'skipped',
  'simulated',
  'exit',
  'no-initial-state',
]);

/**
 * Whether an exhaustive search found no state that satisfies `--until`. This includes a model with no states:
 * @synod/explorer does not report that case as unreachable, and the command adds a warning for it.
 */
export function isUnreachable({ search, flags }: Report): boolean {
  const unexpandedStates = search.left ?? 0;
  return flags.until !== undefined && search.outcome.type === 'complete' && unexpandedStates === 0;
}

/** 0: no violation, or the `--until` state was found. 1: violation. 2: inconclusive. 130: interrupted. */
export function exitCodeOf(report: Report): 0 | 1 | 2 | 130 {
  const { result, flags } = report;
  if (result.verdict === 'violated' || isUnreachable(report)) return 1;
  if (result.verdict === 'inconclusive') {
    if (result.reason === 'aborted') return 130;
    if (flags.until !== undefined || !acceptedReasons.has(result.reason)) return 2;
  }
  return countMismatch(report) === undefined ? 0 : 2;
}

/** Describes how the counts of a complete search differ from those in models.json. Undefined if they match or none are recorded. */
export function countMismatch({
  result: { stats, symmetry },
  search,
  expected,
  flags,
}: Report): string | undefined {
  if (expected === undefined || symmetry !== undefined || search.outcome.type !== 'complete')
    return undefined;
  const { distinct, generated, depth } = expected;
  const depthMatches = flags.depthFirst === true || stats.depth === depth;
  if (stats.states === distinct && search.generated === generated && depthMatches) return undefined;
  return `expected ${distinct} distinct states, ${generated} generated and depth ${depth} (specs/models.json), got ${stats.states}, ${search.generated} and ${stats.depth}`;
}

/**
 * The trace that is printed before the summary. An `--always-possible` counterexample is excluded, because it is
 * printed after the summary.
 */
export function mainTrace(result: CheckResult): Trace | undefined {
  if (result.verdict === 'holds') return result.witness;
  if (result.verdict === 'inconclusive') return result.errorTrace;
  const { kind } = result.violation;
  return kind === 'dead-end' || kind === 'unreachable' ? undefined : result.counterexample;
}

/** The properties and postconditions that could not be decided. */
export function undecidedChecks({ unchecked }: CheckResult): readonly IncompleteCheck[] {
  return unchecked.filter(({ kind, status }) => status === 'undecided' && kind !== 'always-possible');
}

/** The checks that were evaluated, even if only on some of the states. */
export function evaluatedChecks({ enabled, result }: Report): readonly Check[] {
  const undecided = undecidedChecks(result);
  return enabled.filter(
    ({ kind, name }) => !undecided.some((check) => check.kind === kind && check.name === name),
  );
}

/** The names of the checks, grouped by cfg section. */
export function namesBySection(
  checks: readonly Check[],
): Readonly<Record<'invariants' | 'properties' | 'postconditions', readonly string[]>> {
  const names = (kind: Check['kind']): string[] =>
    checks.filter((check) => check.kind === kind).map(({ name }) => name);
  return {
    invariants: names('invariant'),
    properties: names('property'),
    postconditions: names('postcondition'),
  };
}
