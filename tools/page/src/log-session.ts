import { loadModules } from '@synod/compiler';
import {
  type BehaviourStep,
  type EventReport,
  eventCount,
  eventReport,
  type Judgement,
  joinTraces,
  modulesModel,
  readExecution,
  reportTrace,
  type Trace,
  type TraceEvent,
  type TraceReport,
} from '@synod/conformance/browser';
import { visible } from '@synod/conformance/text';
import { InputError, key, parseConfig, type TlaValue } from '@synod/tla';
import { causesOf } from './log-causes.js';
import type { JudgedLog, LogStep, ModelSource, StateText } from './page-types.js';

/** A file that was dropped: its bytes, since logs may be long. */
export interface GivenBytes {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Whether a line is missing is asked of logs up to this length: it takes a search for each step that may be. */
const mostSuggested = 1000;

/** The states of so many events before the end are sent along, and those around the steps that a fault depends on. */
const nearby = 500;

/** Holds logs of one execution against a specification. @throws InputError if they or the specification cannot be read */
export async function judgeLog(
  files: readonly GivenBytes[],
  { root, files: texts, cfg }: ModelSource,
): Promise<JudgedLog> {
  const modules = await loadModules(root, (name) => {
    const [file, text] = [`${name}.tla`, texts[`${name}.tla`]];
    return Promise.resolve(text === undefined ? undefined : { text, file });
  });
  const config = parseConfig(cfg, `${root}.cfg`);
  const model = modulesModel(modules, root, config);
  const traces = await Promise.all(
    files.map(({ name, bytes }) => readExecution({ file: name, chunks: [bytes], part: files.length > 1 })),
  );
  const trace = traces.length === 1 ? (traces[0] as Trace) : joinTraces(traces);
  const names = files.map(({ name }) => name);
  let judgement: Judgement | undefined;
  const report = reportTrace(trace, model, names, {
    onJudged: (found) => {
      judgement = found;
    },
    suggestHidden: eventCount(trace) <= mostSuggested,
  });
  return visible(judgedLog(report, judgement));
}

/** A report with the events in the order in which a behaviour takes them, then those that none does. */
export function judgedLog(report: TraceReport, judgement: Judgement | undefined): JudgedLog {
  const { divergence, matched } = report;
  if (judgement === undefined || report.verdict === 'could not tell')
    return { report, start: undefined, steps: listedSteps(report), allowed: matched };
  const { order, outcome, search, space } = judgement.validation;
  const cut = outcome.maximal[0]?.cut ?? order.counts;
  const walk = (divergence && wholeWalk(search, cut)) ?? search.walk(cut, nearby);
  const { start, steps: walked = [] } = walk ?? {};
  const causes =
    divergence && walk && causesOf(divergence, space, [walk.start, ...walked.map(({ state }) => state)]);
  const taken = cut.map(() => 0);
  const steps: LogStep[] = [];
  const add = (process: number, more?: Partial<LogStep>): void => {
    const index = taken[process] as number;
    taken[process] = index + 1;
    steps.push({ ...stepOf(eventReport(order.event(process, index) as TraceEvent, index, space)), ...more });
  };
  const ofProcess = (process: number): number => walked.filter((step) => step.process === process).length;
  const addUpTo = (counts: readonly number[]): void => {
    for (const [process, count] of counts.entries()) while ((taken[process] as number) < count) add(process);
  };
  addUpTo(cut.map((count, process) => count - ofProcess(process)));
  const hidden = hiddenBefore(divergence?.prefixes[0]?.behaviour ?? []);
  for (const [index, { process, state }] of walked.entries()) {
    for (const text of hidden.at(index - walked.length) ?? []) steps.push({ text, isHidden: true });
    const isCause = causes?.has(index) === true;
    const isSent = isCause || causes?.has(index + 1) === true || index >= walked.length - nearby;
    add(process, { ...(isSent && { state: stateText(space, state) }), ...(isCause && { isCause }) });
  }
  const allowed = steps.length;
  // The first event that is not allowed comes next, whoever logged it.
  if (divergence !== undefined) add(Math.max(0, order.processes.indexOf(divergence.first.process ?? '')));
  addUpTo(order.counts);
  return { report, start: start === undefined ? undefined : stateText(space, start), steps, allowed };
}

type Validation = Judgement['validation'];

/** A behaviour from its beginning; undefined if a limit of the search does not allow to find it. */
function wholeWalk(search: Validation['search'], cut: readonly number[]): ReturnType<typeof search.walk> {
  try {
    return search.walk(cut);
  } catch (error) {
    if (error instanceof InputError && error.code === 'limit') return undefined;
    throw error;
  }
}

/** For each of the last events of a behaviour, the steps before it that nobody has logged. */
function hiddenBefore(behaviour: readonly BehaviourStep[]): readonly (readonly string[])[] {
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

/** The events that a report lists, where nothing else is known of them. */
function listedSteps({ divergence }: TraceReport): readonly LogStep[] {
  const events = (divergence?.lanes ?? [])
    .flatMap((lane) => lane.events)
    .toSorted((one, other) => one.index - other.index);
  return events.map(stepOf);
}

function stepOf({ text, file, line, process }: EventReport): LogStep {
  return {
    text,
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    ...(process === undefined ? {} : { process }),
  };
}

function stateText(space: Validation['space'], state: number): StateText {
  const { variables } = space;
  const all = space.values(state);
  return Object.fromEntries(variables.map((name, index) => [name, key(all[index] as TlaValue)]));
}
