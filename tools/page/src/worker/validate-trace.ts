import { evaluator } from '@synod/compiler';
import {
  type EventReport,
  modulesModel,
  readExecution,
  readMappedLog,
  readMapping,
  reportTrace,
  type Trace,
  type TraceReport,
} from '@synod/conformance/browser';
import {
  type BehaviourStep,
  eventReport,
  type ModelValidation,
  type TraceEvent,
} from '@synod/conformance/browser/internal';
import { joinParts, type RunValidation, silentLogWarning } from '@synod/conformance/internal';
import { escapeInvisible, laneRows, listedRuns, orderedPrefixes } from '@synod/conformance/text/internal';
import { InputError, type TlaValue } from '@synod/tla';
import { toBallotState } from '../state/ballot-state.js';
import { valueText } from '../state/values.js';
import { withStates } from '../state-budget.js';
import type { ModelSource, OpenedFile, StateText, TraceStep, ValidatedTrace } from '../types.js';
import { ballotMarks } from './ballot-marks.js';
import { findCauses } from './causes.js';
import { withModel } from './load.js';

/** A trace file as bytes, because traces can be large. */
export interface TraceFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** How to read and validate trace files. */
export interface ValidationOptions {
  /** A mapping file, if the files are application logs. */
  readonly mapping?: OpenedFile | undefined;
  /** Enables the search for missing events, and sets its timeout. After a timeout, the report may be incomplete. */
  readonly suggestTimeoutMs?: number;
}

/** The length of the longest value of a variable for which `ChosenAt` is evaluated. */
const maxMarkedLength = 10_000;

/**
 * The number of final events whose states are sent to the page. The states before and after each step that caused a
 * divergence are sent as well. Large states are further limited by `withStates`.
 */
const retainedStates = 500;

/**
 * Validates the trace files of one execution against a specification.
 *
 * @throws InputError if a trace or the specification cannot be parsed
 */
export async function validateTraceFiles(
  files: readonly TraceFile[],
  source: ModelSource,
  { mapping, suggestTimeoutMs }: ValidationOptions = {},
): Promise<ValidatedTrace> {
  const model = await withModel(source, ({ modules, root, config }) => modulesModel(modules, root, config));
  const trace = withoutConstants(await readTraceFiles(files, mapping), source.quotedConstants ?? []);
  const names = files.map(({ name }) => name);
  let validationResult: ModelValidation | undefined;
  const deadline = performance.now() + (suggestTimeoutMs ?? 0);
  const report = reportTrace(trace, model, names, {
    onJudged: (result) => {
      validationResult = result;
    },
    ...(suggestTimeoutMs !== undefined && {
      suggestHidden: true,
      expired: () => performance.now() > deadline,
    }),
  });
  const result = await withBallotMarks(toValidatedTrace(report, validationResult), source);
  return escapeInvisible(result);
}

// Evaluation takes time in proportion to the state, so the large states of a long trace are left unshaded.
const isSmall = (state: StateText): boolean =>
  Object.values(state).every(({ length }) => length < maxMarkedLength);

async function withBallotMarks(result: ValidatedTrace, source: ModelSource): Promise<ValidatedTrace> {
  const last = result.steps.findLast(({ state }) => state !== undefined)?.state;
  if (last === undefined || toBallotState(last) === undefined) return result;
  const operators = await withModel(source, ({ modules, root, config }) =>
    evaluator(modules, root, config.constants, config),
  );
  const steps = result.steps.map((step) =>
    step.state !== undefined && isSmall(step.state)
      ? { ...step, marks: ballotMarks(operators, step.state) }
      : step,
  );
  return { ...result, steps };
}

function withoutConstants(trace: Trace, names: readonly string[]): Trace {
  if (names.length === 0) return trace;
  const constants = new Map([...trace.header.constants].filter(([name]) => !names.includes(name)));
  return { ...trace, header: { ...trace.header, constants } };
}

/** @param isKit the Paxos kit reads parameters as they were logged, and needs no order between files */
export async function readTraceFiles(
  files: readonly TraceFile[],
  mappingFile: OpenedFile | undefined,
  isKit: boolean = false,
): Promise<Trace> {
  const mapping = mappingFile && readMapping(mappingFile.text, mappingFile.name);
  const counts = new Map<string, number>();
  const traces: Trace[] = [];
  const blank = files.filter(({ bytes }) => bytes.every((byte) => byte <= 32));
  const silent = blank.length < files.length ? blank : [];
  for (const { name, bytes } of files.filter((file) => !silent.includes(file))) {
    const source = { file: name, chunks: [bytes], part: files.length > 1, rawParameters: isKit };
    traces.push(await (mapping ? readMappedLog(mapping, { ...source, counts }) : readExecution(source)));
  }
  const trace = files.length === 1 ? (traces[0] as Trace) : joinParts(traces, isKit);
  return silent.length === 0
    ? trace
    : { ...trace, warnings: [...trace.warnings, ...silent.map(({ name }) => silentLogWarning(name))] };
}

/**
 * Prepares a validation result for the page. Lists the matched events in the order in which the matching behaviour
 * takes them, followed by the unmatched events.
 */
export function toValidatedTrace(
  report: TraceReport,
  validationResult: ModelValidation | undefined,
): ValidatedTrace {
  const { divergence } = report;
  if (report.instances !== undefined) {
    const instances = listedRuns(report).map((run, i) =>
      toValidatedTrace(run, validationResult?.instances?.[i]),
    );
    return { report, start: undefined, steps: [], allowed: 0, instances };
  }
  if (validationResult === undefined || report.verdict === 'could not tell')
    return { report, start: undefined, ...listedSteps(report) };
  const validation: RunValidation = validationResult.validation;
  const { order, outcome, search, progress: { witness } = {} } = validation;
  const { space } = witness ?? validation;
  // The number of matched events per process.
  const cut = witness?.cut ?? outcome.maximal[0]?.cut ?? order.counts;
  const walk =
    (divergence && reconstructBehaviour(search, cut)) ?? (witness ?? search).walk(cut, retainedStates);
  const { start, steps: walkSteps = [] } = walk ?? {};
  const causes =
    divergence && walk && findCauses(divergence, space, [walk.start, ...walkSteps.map(({ state }) => state)]);
  const addedCounts = cut.map(() => 0);
  const steps: TraceStep[] = [];
  const add = (process: number, extraFields?: Partial<TraceStep>): void => {
    const index = addedCounts[process] as number;
    addedCounts[process] = index + 1;
    steps.push({
      ...toTraceStep(eventReport(order.event(process, index) as TraceEvent, index, space)),
      ...extraFields,
    });
  };
  const walkStepCount = (process: number): number =>
    walkSteps.filter((step) => step.process === process).length;
  const addUpTo = (counts: readonly number[]): void => {
    for (const [process, count] of counts.entries())
      while ((addedCounts[process] as number) < count) add(process);
  };
  addUpTo(cut.map((count, process) => count - walkStepCount(process)));
  const states = new Map<number, () => StateText>();
  if (start !== undefined) states.set(-1, () => stateText(space, start));
  const hidden = hiddenStepsByEvent(divergence?.prefixes[0]?.behaviour ?? []);
  for (const [index, { process, state }] of walkSteps.entries()) {
    for (const text of hidden.at(index - walkSteps.length) ?? []) steps.push({ text, isHidden: true });
    const isCause = causes?.has(index) === true;
    const keepsState =
      isCause || causes?.has(index + 1) === true || index >= walkSteps.length - retainedStates;
    if (keepsState) states.set(steps.length, () => stateText(space, state));
    add(process, { ...(isCause && { isCause }) });
  }
  const allowed = steps.length;
  // The diverging event comes next, whichever process recorded it.
  if (divergence !== undefined) add(Math.max(0, order.processes.indexOf(divergence.first.process ?? '')));
  addUpTo(order.counts);
  return withStates({ report, start: undefined, steps, allowed }, states);
}

type Validation = ModelValidation['validation'];

/** Reconstructs the behaviour from its initial state. Returns undefined if that exceeds a search limit. */
function reconstructBehaviour(
  search: Validation['search'],
  cut: readonly number[],
): ReturnType<typeof search.walk> {
  try {
    return search.walk(cut);
  } catch (error) {
    if (error instanceof InputError && error.code === 'limit') return undefined;
    throw error;
  }
}

/** For each of the last events of a behaviour, lists the hidden (unrecorded) steps that precede it. */
function hiddenStepsByEvent(behaviour: readonly BehaviourStep[]): readonly (readonly string[])[] {
  const before: string[][] = [];
  let hidden: string[] = [];
  for (const { label, event } of behaviour) {
    if (event === undefined) hidden.push(label);
    else {
      before.push(hidden);
      hidden = [];
    }
  }
  return before;
}

/** The events that the report itself lists, for when no validation result is available. */
function listedSteps({ divergence, matched }: TraceReport): Pick<ValidatedTrace, 'steps' | 'allowed'> {
  if (divergence === undefined) return { steps: [], allowed: matched };
  const { first } = divergence;
  const [prefix] = orderedPrefixes(divergence);
  const { before = [], next = [], after = [] } = prefix === undefined ? {} : laneRows(divergence, prefix);
  const earlier = before.flatMap((row) => (row.type === 'event' ? row.event : []));
  const later = [...next, ...after].map(({ event }) => event).filter(({ index }) => index !== first.index);
  return { steps: [...earlier, first, ...later].map(toTraceStep), allowed: earlier.length };
}

function toTraceStep({ text, file, line, process, seq }: EventReport): TraceStep {
  return {
    text,
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    ...(process === undefined ? {} : { process }),
    ...(seq === undefined ? {} : { seq }),
  };
}

function stateText(space: Validation['space'], state: number): StateText {
  const { variables } = space;
  const values = space.values(state);
  return Object.fromEntries(variables.map((name, index) => [name, valueText(values[index] as TlaValue)]));
}
