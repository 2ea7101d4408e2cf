import {
  type ExtendedSpace,
  interruptible,
  type Model,
  onDemandOf,
  type Vocabulary,
  withStableStateIds,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import type { AuditRequest } from '../causal/audit.js';
import { eventCount } from '../events.js';
import { reportInstances } from '../partition/validator.js';
import { batchesOf } from '../read/parser.js';
import { withUncheckedDecisions } from '../report/decisions.js';
import type { TraceReport } from '../report/report.js';
import { settleReport } from '../report/settle-report.js';
import type { InvariantOptions } from '../safety/invariants.js';
import { reportOptionKinds, searchOptionsOf } from '../search/options.js';
import { countShortRun } from '../stream/shared-states.js';
import type { Trace } from '../trace.js';
import { createRunValidator, reportWhole } from './by-order.js';
import { planRun } from './plan.js';
import { type ReportOptions, type TraceValidator } from './report-run.js';
import { asClockRun, type Validation, validateRun } from './validate.js';

/** The result of validating a trace against a model. */
export interface CheckedTrace {
  /** For a partitioned log, that of one instance: the first that diverges, if any does. */
  readonly validation: Validation;
  /** The report. Its verdict is `conforms` or `diverges`, and it explains any divergence. */
  readonly report: TraceReport;
}

/**
 * Validates a trace against a model, and evaluates the model's invariants along it. If the model has a complete state
 * graph, the result has its state IDs. Otherwise, states are generated only as the trace reaches them.
 *
 * @param files the trace's file names, for messages
 * @throws InputError if the result is inconclusive: the trace does not fit the model or its bounds, diverges after a
 * corrupt line, reaches a search limit (code `limit`), or leaves an invariant (code `invariant`) or another
 * check (code `unchecked`) undecided
 */
export function checkTrace(
  trace: Trace,
  model: Model<Vocabulary>,
  files: readonly string[],
  options: InvariantOptions = {},
): CheckedTrace {
  checkOptions<object>(options, reportOptionKinds, 'checkTrace');
  // Callers compute coverage from the result, so it must have the graph's state IDs.
  const needsGraph = interruptible(options.expired, () => hasGraph(model));
  const checked = decideTrace(trace, withStableStateIds(model), files, options, needsGraph);
  const { trace: pass, space, outcome } = checked.validation;
  if (pass.header.observer === undefined || !outcome.conforms || trace.header.partition) return checked;
  // The run need not have taken the transitions of that pass.
  return {
    ...checked,
    validation: validateRun({ trace: asClockRun(trace), space }, searchOptionsOf(options)),
  };
}

function hasGraph(model: Model<Vocabulary>): boolean {
  const space: ExtendedSpace = model.space;
  const mergesStates = (space.checks?.config?.symmetry ?? space.checks?.config?.view) !== undefined;
  return !(mergesStates && onDemandOf(model) !== undefined) && space.unbounded === undefined;
}

/** Like `reportTrace`, but throws an InputError if the result is inconclusive. */
export function decideTrace(
  trace: Trace,
  model: Model<Vocabulary>,
  files: readonly string[],
  options: ReportOptions,
  needsGraph = false,
): CheckedTrace {
  const { report: found, result } = reporterOf(trace)(trace, { model, files, options }, { needsGraph });
  const report = settleReport(withUncheckedDecisions(found, trace), options);
  if (result instanceof InputError) throw result;
  const { validation, reason, code = 'left-out' } = result;
  if (report.verdict !== 'could not tell') return { validation, report };
  if (reason !== undefined) throw new InputError(code, reason, validation.outcome.first?.place);
  const isInvariant = hingesOnInvariant(report);
  throw new InputError(isInvariant ? 'invariant' : 'unchecked', report.reason as string);
}

/** Whether an invariant or a property has a problem, while the comparison of the events is decided. */
function hingesOnInvariant({ instances, invariants, unchecked = [] }: TraceReport): boolean {
  const [first, ...others] = (instances?.reports ?? []).map(
    (instance) => instance.invariants?.map(({ names }) => names.join()) ?? [],
  );
  // A problem that several instances share was released with the code `unchecked`.
  if (first !== undefined) return first[0] !== undefined && !others.flat().includes(first[0]);
  const undecided = unchecked.filter(({ status }) => status === 'undecided');
  return invariants !== undefined && !undecided.some(({ kind }) => kind === 'trace' || kind === 'comparison');
}

/**
 * Validates a trace against a model, and returns the same report as `synod validate`. An inconclusive result is a
 * report with the verdict `could not tell` and a reason.
 *
 * @param files the trace's file names, for messages
 */
export function reportTrace(
  trace: Trace,
  model: Model<Vocabulary> | TraceValidator,
  files: readonly string[],
  options: ReportOptions = {},
): TraceReport {
  checkOptions<object>(options, reportOptionKinds, 'reportTrace');
  const found = reportInMemory(trace, { model, files, options });
  return settleReport(withUncheckedDecisions(found, trace), options);
}

/** Like `reportTrace`, before `settleReport`. */
export function reportInMemory(trace: Trace, request: Omit<AuditRequest, 'log'>): TraceReport {
  const { model, options } = request;
  const needsStates = options.onJudged !== undefined;
  const events = eventCount(trace);
  if (planRun(trace.header, model, { ...options, needsStates, events }).mode === 'whole') {
    if (!('judge' in model)) countShortRun(model, events, false);
    return reporterOf(trace)(trace, { ...request, needsStates }).report;
  }
  const validator = createRunValidator({ ...request, log: trace });
  for (const batch of batchesOf(trace)) validator.push(batch);
  return validator.finish().report;
}

function reporterOf({ header }: Trace): typeof reportInstances {
  return header.partition === undefined ? reportWhole : reportInstances;
}
