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
import { key, parseConfig, type TlaValue } from '@synod/tla';
import type { JudgedLog, LogStep, ModelSource, StateText } from './page-types.js';

/** A file that was dropped: its bytes, since logs may be long. */
export interface GivenBytes {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Whether a line is missing is asked of logs up to this length: it takes a search for each step that may be. */
const mostSuggested = 1000;

/** The states of so many events before the end are sent along; the others are not looked at from there. */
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
  const { start, steps: near = [] } = search.walk(cut, nearby) ?? {};
  const taken = cut.map(() => 0);
  const steps: LogStep[] = [];
  const add = (process: number, state?: number): void => {
    const index = taken[process] as number;
    taken[process] = index + 1;
    const step = stepOf(eventReport(order.event(process, index) as TraceEvent, index, space));
    steps.push(state === undefined ? step : { ...step, state: stateText(space, state) });
  };
  const ofProcess = (process: number): number => near.filter((step) => step.process === process).length;
  const addUpTo = (counts: readonly number[]): void => {
    for (const [process, count] of counts.entries()) while ((taken[process] as number) < count) add(process);
  };
  addUpTo(cut.map((count, process) => count - ofProcess(process)));
  const hidden = hiddenBefore(divergence?.prefixes[0]?.behaviour ?? [], near.length);
  for (const [index, { process, state }] of near.entries()) {
    for (const text of hidden[index] ?? []) steps.push({ text, isHidden: true });
    add(process, state);
  }
  const allowed = steps.length;
  // The first event that is not allowed comes next, whoever logged it.
  if (divergence !== undefined) add(Math.max(0, order.processes.indexOf(divergence.first.process ?? '')));
  addUpTo(order.counts);
  return { report, start: start === undefined ? undefined : stateText(space, start), steps, allowed };
}

/** For each of the last events of a behaviour, the steps before it that nobody has logged. */
function hiddenBefore(behaviour: readonly BehaviourStep[], events: number): readonly (readonly string[])[] {
  const before: string[][] = [];
  let hidden: string[] = [];
  for (const { label, event } of behaviour) {
    if (event === undefined) hidden.push(label);
    else {
      before.push(hidden);
      hidden = [];
    }
  }
  return before.slice(Math.max(0, before.length - events));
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

function stateText(space: Judgement['validation']['space'], state: number): StateText {
  const { variables } = space;
  const all = space.values(state);
  return Object.fromEntries(variables.map((name, index) => [name, key(all[index] as TlaValue)]));
}
