import { isDoubt, isWarning, remarkOn, type Unchecked } from '@synod/checklist/internal';
import type { StateGraph } from '@synod/spec';
import { InputError, type Place } from '@synod/tla';
import { describeValue, firstViolation, formatFieldPath } from '@synod/trace-validation/internal';
import { zod } from '@synod/trace-validation/zod/internal';
import type * as z from 'zod';
import { type Bits, decodeBits } from './bit-set.js';
import { graphDigest } from './graph-digest.js';
import { legacyNumbering, type Numbering, translateTally } from './legacy-numbering.js';
import type { CoverageReport, CoverageSets } from './report.js';
import { actionsIn, countsOf, normalizeTally, type Tally } from './tally.js';

/** A parsed report, and its decoded sets of covered (`taken`) and possibly covered (`perhaps`) actions, steps and states. */
interface ParsedReport {
  readonly report: StoredReport;
  readonly tally: Tally;
}

/**
 * Parses a coverage report for a graph.
 *
 * @param graphName the graph's name, for messages
 * @throws InputError if the report is corrupt, has another format version, or belongs to another graph
 */
export function readReport(
  json: unknown,
  graph: StateGraph,
  graphName: string,
  location: Place,
): ParsedReport {
  const report = checkReport(json, location);
  const numbering =
    report.graph === graphDigest(graph) ? undefined : findNumbering(report, graph, graphName, location);
  const tally = decodeTally(report.sets, graph, location);
  const counts = countsOf(tally, graph);
  for (const kind of ['actions', 'steps', 'states'] as const) {
    for (const field of ['total', 'taken', 'perhaps'] as const) {
      const [stated, counted] = [report[kind][field], counts[kind][field]];
      if (stated === counted) continue;
      const source = field === 'total' ? 'the graph has' : 'its sets have';
      throw corruptReport(`${kind}.${field}`, `is ${stated}, but ${source} ${counted}`, location);
    }
  }
  return { report, tally: numbering === undefined ? tally : translateTally(tally, numbering) };
}

/** @throws InputError unless the report is for the same graph, with the state numbering of an earlier version */
function findNumbering(
  report: StoredReport,
  graph: StateGraph,
  graphName: string,
  location: Place,
): Numbering {
  const isSameSize = report.states.total === graph.size && report.steps.total === graph.targets.length;
  const numbering = isSameSize ? legacyNumbering(graph, report.graph) : undefined;
  if (numbering !== undefined) return numbering;
  const message = `graph: this coverage report is for a different graph than ${graphName}. Measure coverage again, or pass the graph that the report is for.`;
  throw new InputError('coverage-graph', message, location);
}

function checkReport(json: unknown, location: Place): StoredReport {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, 'coverage')) {
    const message =
      'not a coverage report; expected an object with "coverage": 1, as printed by synod coverage --json.';
    throw new InputError('coverage-report', message, location);
  }
  const version = (json as { readonly coverage: unknown }).coverage;
  if (version !== 1) {
    const message = `coverage: unsupported format version ${describeValue(version)}; expected 1.`;
    throw new InputError('coverage-version', message, location);
  }
  const reportSchema = createReportSchema();
  const violation = firstViolation(json, reportSchema);
  if (violation === undefined) return reportSchema.parse(json);
  const { issue, actual } = violation;
  throw corruptReport(formatFieldPath(issue.path), `${issue.message}, but is ${actual}`, location);
}

function decodeTally(sets: CoverageSets, graph: StateGraph, location: Place): Tally {
  const bits = (name: 'stepsTaken' | 'stepsPerhaps' | 'statesTaken' | 'statesPerhaps'): Bits => {
    const [size, noun] = name.startsWith('steps')
      ? [graph.targets.length, 'transitions']
      : [graph.size, 'states'];
    const decoded = decodeBits(sets[name], size);
    if (decoded === undefined)
      throw corruptReport(`sets.${name}`, `is not a base64 bit set of ${size} ${noun}`, location);
    return decoded;
  };
  const graphActions = new Set(actionsIn(graph));
  const actions = (name: 'actionsTaken' | 'actionsPerhaps'): Set<string> => {
    const names = new Set(sets[name]);
    if (names.size < sets[name].length)
      throw corruptReport(`sets.${name}`, 'lists an action twice', location);
    const unknown = sets[name].find((action) => !graphActions.has(action));
    if (unknown === undefined) return names;
    throw corruptReport(
      `sets.${name}`,
      `lists ${describeValue(unknown)}, which is not an action of the graph`,
      location,
    );
  };
  const tally: Tally = {
    coveredSteps: bits('stepsTaken'),
    possiblyCoveredSteps: bits('stepsPerhaps'),
    coveredStates: bits('statesTaken'),
    possiblyCoveredStates: bits('statesPerhaps'),
    coveredActions: actions('actionsTaken'),
    possiblyCoveredActions: actions('actionsPerhaps'),
  };
  const counts = countsOf(tally, graph);
  const disjoint = countsOf(normalizeTally(tally), graph);
  for (const kind of ['actions', 'steps', 'states'] as const) {
    if (counts[kind].perhaps === disjoint[kind].perhaps) continue;
    throw corruptReport(`sets.${kind}Perhaps`, `overlaps ${kind}Taken`, location);
  }
  return tally;
}

/** Stands in for the list that the report of an earlier version lacks. */
const unlisted = remarkOn({ kind: 'cfg', name: 'the invariants and properties' }, 'needs-search');

/** What an earlier version's names are today, where that is not the same name or scope. */
const renamed = new Map([
  ['not-strict', 'skipped-lines'],
  ['dropped-value', 'skipped-lines'],
  ['outside-range', 'unsent-values'],
]);

/**
 * The checks that a stored report left open. Thresholds and allowances belong to the run that set them, so each doubt
 * must be allowed again, and so must one that an earlier version waived.
 */
export function carriedOver(stored: readonly Unchecked[] = [unlisted]): readonly Unchecked[] {
  return stored.flatMap(({ waiver, ...check }) => {
    const name: string | undefined = renamed.get(waiver ?? '') ?? waiver;
    if (check.kind === 'threshold' || name === 'unused-allowance' || name === 'no-steps') return [];
    const isRemark = isDoubt(name) || (isWarning(name) && check.status === 'waived');
    return isRemark ? remarkOn(check, name, check.reason) : check;
  });
}

function corruptReport(field: string, problem: string, location: Place): InputError {
  return new InputError('coverage-report', `${field} ${problem}. Measure coverage again.`, location);
}

/**
 * The fields of a report that merging reads. Its counts are checked against its sets, and everything else is
 * recomputed.
 */
type StoredReport = Pick<
  CoverageReport,
  'graph' | 'actions' | 'steps' | 'states' | 'traces' | 'sets' | 'warnings' | 'unchecked'
>;

function createReportSchema(): z.ZodType<StoredReport> {
  const z = zod();
  const countSchema = z.int('must be an integer').min(0, 'must not be negative');
  const textSchema = z.string('must be a string');
  const textsSchema = z.array(textSchema, 'must be an array of strings');
  const countsSchema = z.object(
    { total: countSchema, taken: countSchema, perhaps: countSchema },
    'must be an object with "total", "taken" and "perhaps"',
  );

  const setsSchema = z.object(
    {
      stepsTaken: textSchema,
      stepsPerhaps: textSchema,
      statesTaken: textSchema,
      statesPerhaps: textSchema,
      actionsTaken: textsSchema,
      actionsPerhaps: textsSchema,
    },
    'must be an object with six sets',
  );

  const verdicts = ['conforms', 'diverges', 'could not tell'] as const;
  const traceSchema = z.object(
    {
      files: textsSchema,
      events: countSchema,
      verdict: z.literal(verdicts, `must be one of ${verdicts.join(', ')}`),
      reason: z.exactOptional(textSchema),
      steps: countSchema,
      // The number of transitions that this trace was the first to cover.
      fresh: countSchema,
      exact: z.boolean('must be true or false'),
    },
    'must be an object',
  );

  // Other versions have other kinds and names. See `carriedOver`.
  const uncheckedSchema = z.object(
    {
      kind: textSchema,
      name: textSchema,
      status: z.literal(['undecided', 'waived'], 'must be undecided or waived'),
      waiver: z.exactOptional(textSchema),
      reason: textSchema,
    },
    'must be an object',
  ) as z.ZodType<Unchecked>;

  // Unknown fields are allowed.
  return z.object({
    graph: textSchema,
    actions: countsSchema,
    steps: countsSchema,
    states: countsSchema,
    traces: z.array(traceSchema, 'must be an array of traces'),
    sets: setsSchema,
    warnings: textsSchema,
    unchecked: z.exactOptional(z.array(uncheckedSchema, 'must be an array of checks')),
  });
}
