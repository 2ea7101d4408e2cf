import { Checklist } from '@synod/checklist/internal';
import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import {
  type ExtendedSpace,
  type Model,
  type StateSpace,
  type Vocabulary,
} from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import {
  reportInMemory,
  type SearchOptions,
  type Trace,
  type Validation,
  validateAgainstSpace,
} from '@synod/trace-validation/internal';
import { headline } from '@synod/trace-validation/text/internal';
import { encodeBits, hasBit } from './bit-set.js';
import { addTraceCheck, coverageChecklist } from './conclusion.js';
import { graphDigest } from './graph-digest.js';
import { actionOf } from './lattice.js';
import { actionCoverage, actionsOnlyGraph } from './on-demand.js';
import { type CoverageLimits, coverageLimitKinds, type TraceCoverage, traceCoverage } from './per-trace.js';
import { carriedOver, readReport } from './read-report.js';
import type {
  ActionCoverage,
  CoverageCount,
  CoverageReport,
  CoverageSets,
  CoveredTrace,
  MissingStep,
} from './report.js';
import { actionsIn, addTally, addTrace, countsOf, emptyTally, normalizeTally, type Tally } from './tally.js';
import { undefinedMeasureReason } from './thresholds.js';

/** Options for `coverageSuite`. */
export interface CoverageSuiteOptions {
  readonly graph: StateGraph;
  /** The name of the module. */
  readonly spec: string;
  /** The name of the model or graph, for reports. */
  readonly against: string;
  readonly limits?: CoverageLimits;
}

/** The result of validating one trace against the graph. */
export type TraceOutcome =
  /** Validation finished with a verdict (`judged`). If the trace diverges, `reason` explains why. */
  | { readonly type: 'judged'; readonly validation: Validation; readonly reason?: string }
  /** Validation was inconclusive: a file could not be read, or a limit was reached. */
  | { readonly type: 'could not tell'; readonly events: number; readonly reason: string };

/** Accumulates the coverage of traces. */
export interface CoverageSuite {
  /**
   * Adds one trace, read from one or more files. A trace that does not conform, or violates an invariant or a safety property, is listed but contributes no coverage.
   *
   * @param outcome the result of validation against a state space with the same state IDs as the graph
   */
  add(files: readonly string[], outcome: TraceOutcome): CoveredTrace;
  /**
   * Merges another suite's report for the same graph, as if its traces had been added here. Each trace's count of newly
   * covered transitions (`fresh`) is not recomputed.
   *
   * @param report the result of `report()`, possibly parsed from a file
   * @throws InputError if the report is corrupt, has another format version, or belongs to another graph
   */
  merge(report: unknown, place?: Place): void;
  report(): CoverageReport;
}

/** Creates a suite that measures how much of a state graph a set of traces covers. */
export function coverageSuite(options: CoverageSuiteOptions): CoverageSuite {
  checkOptions(
    options,
    { graph: 'object', spec: 'string', against: 'string', limits: 'object' },
    'coverageSuite',
  );
  checkOptions(options.limits, coverageLimitKinds, 'coverageSuite (limits)');
  return createSuite(options, undefined);
}

/**
 * Creates a suite for a model. If the model has no complete state graph, the suite measures only action coverage, and
 * its report has the field `unbounded`.
 */
export function coverageSuiteFor(model: Model<Vocabulary>, limits: CoverageLimits = {}): CoverageSuite {
  checkOptions(limits, coverageLimitKinds, 'coverageSuiteFor');
  const { spec, name: against } = model;
  const space: ExtendedSpace = model.space;
  const reason = space.unbounded?.reason;
  const graph = reason === undefined ? model.graph() : actionsOnlyGraph(spec, space);
  return createSuite({ graph, spec, against, limits }, reason);
}

/** @param unbounded why the graph has only actions, if it does */
function createSuite(options: CoverageSuiteOptions, unbounded: string | undefined): CoverageSuite {
  const { graph, spec, against: graphName, limits } = options;
  const measure = (validation: Validation): TraceCoverage =>
    (unbounded === undefined ? traceCoverage : actionCoverage)(validation, graph, limits);
  const tally = emptyTally(graph);
  const traces: CoveredTrace[] = [];
  const warnings = new Set<string>();
  const checklist = new Checklist();
  if (unbounded !== undefined) {
    checklist.remark(
      { kind: 'transitions', name: 'the coverage of states and transitions' },
      'unbounded',
      undefinedMeasureReason(unbounded),
    );
  }
  let listedSpace: StateSpace | undefined;
  let paths: Paths | undefined;
  return {
    add(files, outcome) {
      const validation = outcome.type === 'judged' ? outcome.validation : undefined;
      if (validation !== undefined && validation.space !== listedSpace) {
        listedSpace = validation.space;
        const { unchecked } = coverageChecklist(listedSpace).conclude();
        checklist.addUnchecked(unchecked.filter(({ kind }) => kind !== 'invariant' && kind !== 'property'));
      }
      const judged = validation?.outcome.conforms ? judge(files, validation, options, checklist) : outcome;
      const trace = countTrace(files, judged, { measure, limits }, tally, warnings);
      traces.push(trace);
      addTraceCheck(checklist, trace);
      return trace;
    },
    merge(json, place = {}) {
      const { report, tally: other } = readReport(json, graph, graphName, place);
      addTally(tally, other);
      traces.push(...report.traces);
      checklist.addUnchecked(carriedOver(report.unchecked));
      for (const trace of report.traces) addTraceCheck(checklist, trace);
      for (const warning of report.warnings) warnings.add(warning);
    },
    report() {
      paths ??= shortestPaths(graph);
      const normalized = normalizeTally(tally);
      return {
        coverage: 1,
        spec,
        against: graphName,
        graph: graphDigest(graph),
        ...(unbounded === undefined ? {} : { unbounded }),
        ...countsOf(normalized, graph),
        byAction: countByAction(normalized, graph),
        byDepth: countByDepth(normalized, graph, paths),
        missing: missingSteps(normalized, graph, paths),
        traces: [...traces],
        sets: encodeSets(normalized),
        warnings: [...warnings].toSorted(),
        unchecked: checklist.conclude().unchecked,
      };
    },
  };
}

/** The verdict of `synod validate` on a trace whose events match, with its invariants. Lists its remarks. */
function judge(
  files: readonly string[],
  validation: Validation,
  { against: name, limits }: CoverageSuiteOptions,
  checklist: Checklist,
): TraceOutcome {
  const { space, trace, warnings: uncompared } = validation;
  const { expired = () => false } = limits ?? {};
  const model = {
    name,
    warnings: [],
    judge: (run: Trace, search: SearchOptions) =>
      validateAgainstSpace(run, { space, guards: undefined, checkHeader: () => uncompared }, search),
  };
  const report = reportInMemory(trace, { model, files, options: { expired } });
  const { verdict, events, reason = headline(report) ?? 'inconclusive', unchecked = [] } = report;
  if (verdict === 'could not tell') return { type: verdict, events, reason };
  if (verdict === 'diverges') return { type: 'judged', validation, reason };
  // Whether there is any step is judged for all traces together.
  checklist.addUnchecked(unchecked.filter(({ waiver }) => waiver !== 'no-steps'));
  return { type: 'judged', validation };
}

function countTrace(
  files: readonly string[],
  outcome: TraceOutcome,
  {
    measure,
    limits,
  }: {
    readonly measure: (validation: Validation) => TraceCoverage;
    readonly limits: CoverageLimits | undefined;
  },
  tally: Tally,
  warnings: Set<string>,
): CoveredTrace {
  if (outcome.type === 'could not tell') {
    const { events, reason } = outcome;
    return { files, events, verdict: 'could not tell', reason, steps: 0, fresh: 0, exact: true };
  }
  for (const warning of outcome.validation.warnings) warnings.add(warning);
  const { validation, reason: failure } = outcome;
  // The events of a trace that violates an invariant match, but it covers nothing.
  const coverage = measure(
    failure === undefined
      ? validation
      : { ...validation, outcome: { ...validation.outcome, conforms: false } },
  );
  const { conforms, events, exact } = coverage;
  if (!exact) {
    const reason =
      limits?.expired?.() === true
        ? 'timed out before all matching behaviours were explored'
        : 'too many matching behaviours to explore';
    warnings.add(`${files.join(', ')}: ${reason}; only the actions named in the trace are counted.`);
  }
  return {
    files,
    events,
    verdict: conforms ? 'conforms' : 'diverges',
    ...(failure !== undefined && { reason: failure }),
    steps: coverage.steps.taken.length,
    fresh: addTrace(tally, coverage),
    exact,
  };
}

function encodeSets(tally: Tally): CoverageSets {
  return {
    stepsTaken: encodeBits(tally.coveredSteps),
    stepsPerhaps: encodeBits(tally.possiblyCoveredSteps),
    statesTaken: encodeBits(tally.coveredStates),
    statesPerhaps: encodeBits(tally.possiblyCoveredStates),
    actionsTaken: [...tally.coveredActions].toSorted(),
    actionsPerhaps: [...tally.possiblyCoveredActions].toSorted(),
  };
}

interface UncoveredStep {
  readonly from: number;
  readonly step: number;
  readonly isPossiblyCovered: boolean;
}

/**
 * For each action, finds a shortest behaviour that ends in an uncovered or only possibly covered transition of that
 * action. Ties go to uncovered transitions. The result is sorted by length. A transition is possibly covered if only
 * some of the behaviours that match a trace take it.
 */
function missingSteps(tally: Tally, graph: StateGraph, paths: Paths): readonly MissingStep[] {
  const nearestByAction = new Map<string, UncoveredStep>();
  for (const from of paths.order) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      if (hasBit(tally.coveredSteps, step)) continue;
      const action = actionOf(graph, step);
      const best = nearestByAction.get(action);
      const isPossiblyCovered = hasBit(tally.possiblyCoveredSteps, step);
      // States are visited in order of distance, so only a transition at the same distance can replace the current choice.
      const isBetter =
        best === undefined ||
        (best.isPossiblyCovered &&
          !isPossiblyCovered &&
          paths.distances[from] === paths.distances[best.from]);
      if (isBetter) nearestByAction.set(action, { from, step, isPossiblyCovered });
    }
  }
  return Array.from(nearestByAction, ([action, { from, step, isPossiblyCovered }]) => ({
    action,
    behaviour: [...paths.to(from), step].map(
      (pathStep) => (graph.labels[graph.stepLabels[pathStep] as number] as Label).key,
    ),
    from,
    to: graph.targets[step] as number,
    perhaps: isPossiblyCovered,
  })).toSorted((a, b) => a.behaviour.length - b.behaviour.length || (a.action < b.action ? -1 : 1));
}

type MutableCount = { -readonly [field in keyof CoverageCount]: CoverageCount[field] };

function zeroCount(): MutableCount {
  return { total: 0, taken: 0, perhaps: 0 };
}

function countStep(count: MutableCount, { coveredSteps, possiblyCoveredSteps }: Tally, step: number): void {
  count.total++;
  if (hasBit(coveredSteps, step)) count.taken++;
  else if (hasBit(possiblyCoveredSteps, step)) count.perhaps++;
}

/** Coverage per action: uncovered actions first, then by the fraction of transitions covered, then by name. */
function countByAction(tally: Tally, graph: StateGraph): readonly ActionCoverage[] {
  const counts = new Map(actionsIn(graph).map((action) => [action, zeroCount()]));
  for (let step = 0; step < graph.targets.length; step++) {
    const count = counts.get(actionOf(graph, step));
    if (count !== undefined) countStep(count, tally, step);
  }
  return Array.from(counts, ([action, steps]) => ({
    action,
    steps,
    taken: tally.coveredActions.has(action),
  })).toSorted(
    (a, b) =>
      Number(a.taken) - Number(b.taken) ||
      a.steps.taken * b.steps.total - b.steps.taken * a.steps.total ||
      (a.action < b.action ? -1 : 1),
  );
}

/** Coverage by distance from the initial states. Unreachable states are not counted. */
function countByDepth(tally: Tally, graph: StateGraph, paths: Paths): CoverageReport['byDepth'] {
  const depths: { depth: number; states: MutableCount; steps: MutableCount }[] = [];
  for (const state of paths.order) {
    const depth = paths.distances[state] as number;
    const { states, steps } = (depths[depth] ??= { depth, states: zeroCount(), steps: zeroCount() });
    states.total++;
    if (hasBit(tally.coveredStates, state)) states.taken++;
    else if (hasBit(tally.possiblyCoveredStates, state)) states.perhaps++;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      countStep(steps, tally, step);
    }
  }
  return depths;
}
