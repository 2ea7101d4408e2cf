import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import type { Place } from '@synod/tla';
import type { Validation } from '../trace/validate-trace.js';
import type {
  ActionCoverage,
  CoverageCount,
  CoverageReport,
  CoverageSets,
  CoveredTrace,
  MissingStep,
} from './coverage-report.js';
import {
  actionsIn,
  addTally,
  addTrace,
  countsOf,
  hasBit,
  noTally,
  settled,
  type Tally,
  textOfBits,
} from './coverage-tally.js';
import { graphDigest } from './graph-digest.js';
import { actionOf } from './lattice.js';
import { readReport } from './read-report.js';
import { type CoverageLimits, traceCoverage } from './trace-coverage.js';

/** The graph in which coverage is counted, and options. */
export interface CoverageSuiteOptions {
  readonly graph: StateGraph;
  /** The module. */
  readonly spec: string;
  /** The name of the model or the graph, for people. */
  readonly against: string;
  readonly limits?: CoverageLimits;
}

/** The result of comparing one execution with the graph. */
export type TraceOutcome =
  /** It could be judged. `reason` says in what it diverges, if it does. */
  | { readonly type: 'judged'; readonly validation: Validation; readonly reason?: string }
  /** It could not: a file cannot be read, or a limit was reached. */
  | { readonly type: 'could not tell'; readonly events: number; readonly reason: string };

/** Counts what executions exercise. */
export interface CoverageSuite {
  /**
   * Counts one execution, from one file or from several. Only one that conforms counts for more than being there.
   *
   * @param outcome held against a space in which states have the numbers of the graph
   */
  add(files: readonly string[], outcome: TraceOutcome): CoveredTrace;
  /**
   * Counts what another suite has counted in the same graph, as if all of its executions had been added here; but its
   * `fresh` stays what it was there.
   *
   * @param report as `report` gave it, or as it was read from a file
   * @throws InputError if it is damaged, of another version of the format, or of another graph
   */
  merge(report: unknown, place?: Place): void;
  report(): CoverageReport;
}

/** Counts what executions exercise of a state graph. */
export function coverageSuite({ graph, spec, against, limits }: CoverageSuiteOptions): CoverageSuite {
  const tally = noTally(graph);
  const traces: CoveredTrace[] = [];
  const warnings = new Set<string>();
  let paths: Paths | undefined;
  return {
    add(files, outcome) {
      const trace = counted(files, outcome);
      traces.push(trace);
      return trace;
    },
    merge(json, place = {}) {
      const { report, tally: other } = readReport(json, graph, against, place);
      addTally(tally, other);
      traces.push(...report.traces);
      for (const warning of report.warnings) warnings.add(warning);
    },
    report() {
      paths ??= shortestPaths(graph);
      const now = settled(tally);
      return {
        coverage: 1,
        spec,
        against,
        graph: graphDigest(graph),
        ...countsOf(now, graph),
        byAction: countByAction(now, graph),
        byDepth: countByDepth(now, graph, paths),
        missing: missingSteps(now, graph, paths),
        traces: [...traces],
        sets: setsOf(now),
        warnings: [...warnings].toSorted(),
      };
    },
  };

  function counted(files: readonly string[], outcome: TraceOutcome): CoveredTrace {
    if (outcome.type === 'could not tell') {
      const { events, reason } = outcome;
      return { files, events, verdict: 'could not tell', reason, steps: 0, fresh: 0, exact: true };
    }
    for (const warning of outcome.validation.warnings) warnings.add(warning);
    const coverage = traceCoverage(outcome.validation, graph, limits);
    const { conforms, events, exact } = coverage;
    if (!exact) {
      const why =
        limits?.expired?.() === true
          ? 'time ran out before all behaviours that it allows were looked at'
          : 'it allows too many behaviours to look at all of them';
      warnings.add(`${files.join(', ')}: ${why}: only the actions that it names are counted.`);
    }
    return {
      files,
      events,
      verdict: conforms ? 'conforms' : 'diverges',
      ...(outcome.reason !== undefined && { reason: outcome.reason }),
      steps: coverage.steps.taken.length,
      fresh: addTrace(tally, coverage),
      exact,
    };
  }
}

function setsOf(tally: Tally): CoverageSets {
  return {
    stepsTaken: textOfBits(tally.stepsTaken),
    stepsPerhaps: textOfBits(tally.stepsPerhaps),
    statesTaken: textOfBits(tally.statesTaken),
    statesPerhaps: textOfBits(tally.statesPerhaps),
    actionsTaken: [...tally.actionsTaken].toSorted(),
    actionsPerhaps: [...tally.actionsPerhaps].toSorted(),
  };
}

interface Found {
  readonly from: number;
  readonly step: number;
  readonly perhaps: boolean;
}

/**
 * For each action with steps that were not surely taken, a shortest behaviour that ends with one: of those that are as
 * short, with one that no execution may have taken. Shortest first.
 */
function missingSteps(tally: Tally, graph: StateGraph, paths: Paths): readonly MissingStep[] {
  const found = new Map<string, Found>();
  for (const from of paths.order) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      if (hasBit(tally.stepsTaken, step)) continue;
      const action = actionOf(graph, step);
      const known = found.get(action);
      const perhaps = hasBit(tally.stepsPerhaps, step);
      // States come by their distance: only as near a one can be better than one that is known.
      const isBetter =
        known === undefined ||
        (known.perhaps && !perhaps && paths.distances[from] === paths.distances[known.from]);
      if (isBetter) found.set(action, { from, step, perhaps });
    }
  }
  return Array.from(found, ([action, { from, step, perhaps }]) => ({
    action,
    behaviour: [...paths.to(from), step].map(
      (taken) => (graph.labels[graph.stepLabels[taken] as number] as Label).key,
    ),
    from,
    to: graph.targets[step] as number,
    perhaps,
  })).toSorted(
    (one, other) => one.behaviour.length - other.behaviour.length || (one.action < other.action ? -1 : 1),
  );
}

/** A count that grows. */
type Counting = { -readonly [field in keyof CoverageCount]: CoverageCount[field] };

function none(): Counting {
  return { total: 0, taken: 0, perhaps: 0 };
}

function countStep(count: Counting, { stepsTaken, stepsPerhaps }: Tally, step: number): void {
  count.total++;
  if (hasBit(stepsTaken, step)) count.taken++;
  else if (hasBit(stepsPerhaps, step)) count.perhaps++;
}

/** Each action: those never taken first, then by the share of their steps taken, then by name. */
function countByAction(tally: Tally, graph: StateGraph): readonly ActionCoverage[] {
  const counts = new Map(actionsIn(graph).map((action) => [action, none()]));
  for (let step = 0; step < graph.targets.length; step++) {
    const count = counts.get(actionOf(graph, step));
    if (count !== undefined) countStep(count, tally, step);
  }
  return Array.from(counts, ([action, steps]) => ({
    action,
    steps,
    taken: tally.actionsTaken.has(action),
  })).toSorted(
    (one, other) =>
      Number(one.taken) - Number(other.taken) ||
      one.steps.taken * other.steps.total - other.steps.taken * one.steps.total ||
      (one.action < other.action ? -1 : 1),
  );
}

/** By distance from the initial states. What no way leads to is nowhere. */
function countByDepth(tally: Tally, graph: StateGraph, paths: Paths): CoverageReport['byDepth'] {
  const depths: { depth: number; states: Counting; steps: Counting }[] = [];
  for (const state of paths.order) {
    const depth = paths.distances[state] as number;
    const { states, steps } = (depths[depth] ??= { depth, states: none(), steps: none() });
    states.total++;
    if (hasBit(tally.statesTaken, state)) states.taken++;
    else if (hasBit(tally.statesPerhaps, state)) states.perhaps++;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      countStep(steps, tally, step);
    }
  }
  return depths;
}
