import { type Check, Checklist, type Conclusion } from '@synod/checklist/internal';
import type { CheckResult, Trace } from '@synod/explorer';
import type { CheckRun } from '@synod/explorer/internal';
import { possibilityOf } from '@synod/explorer/internal';
import type { ModelEntry } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { withLeftOut } from '../../terminal/left-out.js';
import type { ExploreFlags } from './flags.js';
import { TlcFailure } from './tlc/failure.js';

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
  if (search.outcome.type === 'walked' && flags.until === undefined && result.stats.states > 0) {
    const first = result.unchecked.find(({ status }) => status === 'undecided');
    if (first !== undefined && result.verdict !== 'violated')
      throw new InputError(
        'options',
        `--simulate could not check ${first.kind} ${first.name}: ${first.reason}`,
      );
  }
  const report = { ...run, search, flags, expected, peakBytes: process.resourceUsage().maxRSS * 1024 };
  return { ...report, conclusion: withLeftOut(withCountCheck(report), flags) };
}

/** Counts that differ from TLC's mean that the wrong states were checked. */
function withCountCheck(report: Report): Conclusion {
  const mismatch = countMismatch(report);
  if (mismatch === undefined) return report.conclusion;
  const check = { kind: 'comparison', name: 'the state counts' } as const;
  const checklist = new Checklist([check]);
  checklist.include(report.conclusion, report.result.model);
  checklist.leaveUndecided(check, mismatch);
  return checklist.conclude();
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
  // TLC's other counts vary with its threads and workers.
  if (search.externalEngine !== undefined && stats.states === distinct) return undefined;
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
  if (result.verdict === 'inconclusive')
    return result.error instanceof TlcFailure ? undefined : result.errorTrace;
  const { kind } = result.violation;
  return kind === 'dead-end' || kind === 'unreachable' ? undefined : result.counterexample;
}

/** With `--continue`, one report for each violation. Otherwise the report itself. */
export function perViolation(report: Report): readonly Report[] {
  const { result } = report;
  if (result.verdict !== 'violated' || result.violations === undefined) return [report];
  return result.violations.map((found) => ({ ...report, result: { ...result, ...found } }));
}

/** Whether the result comes from random walks, and not from the exhaustive search, which may run beside them. */
export function isSampled({ stats }: CheckResult): boolean {
  return stats.walks !== undefined && stats.simulation?.search?.end !== 'verdict';
}

/** The checks that passed or failed. */
export function decidedChecks({ passed, violated }: Conclusion): readonly Check[] {
  return [...passed, ...violated];
}

/** The names of the checks, grouped by cfg section. */
export function namesBySection(checks: readonly Check[]): Readonly<
  Record<'invariants' | 'properties' | 'postconditions', readonly string[]>
> & {
  readonly possible?: readonly string[];
} {
  const possible = checks.flatMap((check) => possibilityOf(check) ?? []);
  const names = (kind: Check['kind']): string[] =>
    checks.filter((check) => check.kind === kind).map(({ name }) => name);
  return {
    invariants: names('invariant'),
    properties: names('property'),
    postconditions: names('postcondition'),
    ...(possible.length > 0 && { possible }),
  };
}
