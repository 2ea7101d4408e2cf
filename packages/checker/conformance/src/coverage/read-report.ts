import type { StateGraph } from '@synod/spec';
import { InputError, type Place } from '@synod/tla';
import * as z from 'zod';
import { fieldText, firstFault, shown } from '../trace/read/event-object.js';
import type { CoverageReport, CoverageSets } from './coverage-report.js';
import { actionsIn, type Bits, bitsOfText, countsOf, settled, type Tally } from './coverage-tally.js';
import { graphDigest } from './graph-digest.js';
import { legacyNumbering, type Numbering, translateTally } from './legacy-numbering.js';

/** A report, and what its sets say. */
interface MergedReport {
  readonly report: ReadReport;
  readonly tally: Tally;
}

/**
 * Reads a coverage report of a graph.
 *
 * @param against what the graph is called for people
 * @throws InputError if it is damaged, of another version of the format, or of another graph
 */
export function readReport(json: unknown, graph: StateGraph, against: string, place: Place): MergedReport {
  const report = checkReport(json, place);
  const numbering =
    report.graph === graphDigest(graph) ? undefined : numberingOf(report, graph, against, place);
  const tally = tallyOf(report.sets, graph, place);
  const counts = countsOf(tally, graph);
  for (const kind of ['actions', 'steps', 'states'] as const) {
    for (const field of ['total', 'taken', 'perhaps'] as const) {
      const [said, counted] = [report[kind][field], counts[kind][field]];
      if (said === counted) continue;
      const what = field === 'total' ? 'the graph has' : 'its sets have';
      throw damaged(`${kind}.${field}`, `is ${said}, and ${what} ${counted}`, place);
    }
  }
  return { report, tally: numbering === undefined ? tally : translateTally(tally, numbering) };
}

/** @throws InputError unless the report is for the same graph, as an earlier version numbered it */
function numberingOf(report: ReadReport, graph: StateGraph, against: string, place: Place): Numbering {
  const isSameSize = report.states.total === graph.size && report.steps.total === graph.targets.length;
  const numbering = isSameSize ? legacyNumbering(graph, report.graph) : undefined;
  if (numbering !== undefined) return numbering;
  const message = `graph: this coverage was counted in another graph than ${against}: count it again there, or name the graph that it was counted in.`;
  throw new InputError('coverage-graph', message, place);
}

function checkReport(json: unknown, place: Place): ReadReport {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, 'coverage')) {
    const message =
      'this is not a coverage report: that is an object with "coverage": 1, as synod coverage --json prints it.';
    throw new InputError('coverage-report', message, place);
  }
  const version = (json as { readonly coverage: unknown }).coverage;
  if (version !== 1) {
    const message = `coverage: this is format version ${shown(version)}; this program reads 1.`;
    throw new InputError('coverage-version', message, place);
  }
  const fault = firstFault(json, reportSchema);
  if (fault === undefined) return reportSchema.parse(json);
  const { issue, found } = fault;
  throw damaged(fieldText(issue.path), `${issue.message}; it is ${found}`, place);
}

function tallyOf(sets: CoverageSets, graph: StateGraph, place: Place): Tally {
  const bits = (name: 'stepsTaken' | 'stepsPerhaps' | 'statesTaken' | 'statesPerhaps'): Bits => {
    const [size, things] = name.startsWith('steps')
      ? [graph.targets.length, 'steps']
      : [graph.size, 'states'];
    const found = bitsOfText(sets[name], size);
    if (found === undefined)
      throw damaged(`sets.${name}`, `is not a set of ${size} ${things} in base64`, place);
    return found;
  };
  const known = new Set(actionsIn(graph));
  const actions = (name: 'actionsTaken' | 'actionsPerhaps'): Set<string> => {
    const found = new Set(sets[name]);
    if (found.size < sets[name].length) throw damaged(`sets.${name}`, 'names an action twice', place);
    const other = sets[name].find((action) => !known.has(action));
    if (other === undefined) return found;
    throw damaged(`sets.${name}`, `names ${shown(other)}, which is not an action of the graph`, place);
  };
  const tally: Tally = {
    stepsTaken: bits('stepsTaken'),
    stepsPerhaps: bits('stepsPerhaps'),
    statesTaken: bits('statesTaken'),
    statesPerhaps: bits('statesPerhaps'),
    actionsTaken: actions('actionsTaken'),
    actionsPerhaps: actions('actionsPerhaps'),
  };
  const counts = countsOf(tally, graph);
  const apart = countsOf(settled(tally), graph);
  for (const kind of ['actions', 'steps', 'states'] as const) {
    if (counts[kind].perhaps === apart[kind].perhaps) continue;
    throw damaged(`sets.${kind}Perhaps`, `has some of what ${kind}Taken has`, place);
  }
  return tally;
}

function damaged(field: string, what: string, place: Place): InputError {
  return new InputError('coverage-report', `${field} ${what}: count the coverage again.`, place);
}

/**
 * The fields that are read of a report to be merged: the sets, the executions, and the graph. Its counts are
 * compared with the sets; everything else is computed anew.
 */
type ReadReport = Pick<
  CoverageReport,
  'graph' | 'actions' | 'steps' | 'states' | 'traces' | 'sets' | 'warnings'
>;

const countSchema = z.int('must be a whole number').min(0, 'must not be negative');
const textSchema = z.string('must be a text');
const textsSchema = z.array(textSchema, 'must be an array of texts');
const countsSchema = z.object(
  { total: countSchema, taken: countSchema, perhaps: countSchema },
  'must be an object with total, taken and perhaps',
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
    verdict: z.literal(verdicts, `must be ${verdicts.join(', ')}`),
    reason: z.exactOptional(textSchema),
    steps: countSchema,
    fresh: countSchema,
    exact: z.boolean('must be true or false'),
  },
  'must be an object',
);

/** Its fields, as far as they are read; others may be there. */
const reportSchema: z.ZodType<ReadReport> = z.object({
  graph: textSchema,
  actions: countsSchema,
  steps: countsSchema,
  states: countsSchema,
  traces: z.array(traceSchema, 'must be an array of executions'),
  sets: setsSchema,
  warnings: textsSchema,
});
