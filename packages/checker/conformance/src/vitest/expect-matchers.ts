import { describe, InputError, type Json, thousands } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node';
import type { CoverageCount, CoverageReport, MissingStep } from '../coverage/coverage-report.js';
import { coverageSuite } from '../coverage/suite.js';
import { missedThresholds, rateText, type Thresholds } from '../coverage/thresholds.js';
import { pathOf } from '../engine/open-engine.js';
import { type JudgedTrace, judgeTrace } from '../model/judge-trace.js';
import type { Model } from '../model/model.js';
import type { FileReference } from '../model/model-config.js';
import type { Vocabulary } from '../model/model-vocabulary.js';
import { readExecutionSync } from '../trace/read/read-execution-sync.js';
import { divergenceText } from '../trace/text/divergence-text.js';
import { shorten } from '../trace/text/wrap-text.js';
import type { Trace } from '../trace/trace.js';
import type { TraceReport } from '../trace/trace-report.js';
import { observationWithWholeMaps, replaceCollection, withWholeMaps } from './maps-and-sets.js';

/** The options of `toConformTo`. */
export interface ConformOptions {
  /** `true`: a violated invariant fails the assertion. `false`: invariants are not evaluated. By default, a violation is a warning. */
  readonly invariants?: boolean | undefined;
}

/** The answer of a matcher. */
export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/**
 * Whether an execution is a behaviour of a specification. All is read and compared before it returns: an assertion
 * that somebody forgets to await would not fail its test.
 *
 * @throws InputError if it cannot be told
 */
export function toConformTo(
  received: TraceInput,
  model: Model<Vocabulary>,
  options?: ConformOptions,
): MatcherResult {
  refuseNoModel(model, 'toConformTo');
  const { report } = judgeInput(received, model, 'the trace', options);
  const { verdict, events, against, files } = report;
  const conforms = `${files.join(', ')} conforms to ${against}, and is expected not to: a behaviour takes all of its ${thousands(events)} events`;
  return {
    pass: verdict === 'conforms',
    message: () => divergenceText(report) ?? conforms,
  };
}

/**
 * Whether executions, which must all conform, surely exercise so much of a specification.
 *
 * @param thresholds what share is asked for, in percent
 * @throws InputError if it cannot be told: there are no traces, one cannot be read or diverges, or nothing is asked for
 */
export function toCover(
  received: readonly TraceInput[],
  model: Model<Vocabulary>,
  thresholds: Thresholds,
): MatcherResult {
  refuseNoModel(model, 'toCover');
  refuseNothing(received, thresholds);
  const report = placed(() => cover(received, model));
  const missed = placed(() => missedThresholds(report, thresholds));
  return { pass: missed.length === 0, message: () => coverageMessage(report, missed) };
}

function cover(traces: readonly TraceInput[], model: Model<Vocabulary>): CoverageReport {
  const suite = coverageSuite({ graph: model.graph(), spec: model.spec, against: model.name });
  for (const [index, input] of traces.entries()) {
    const { report, validation } = judgeInput(input, model, `traces[${index}]`);
    const divergence = divergenceText(report);
    // Who expects that little is covered does not mean that nothing conforms: with `not`, too, this is an error.
    if (divergence !== undefined) throw new InputError('diverges', divergence);
    suite.add(report.files, { type: 'judged', validation });
  }
  return suite.report();
}

function refuseNothing(traces: readonly TraceInput[], thresholds: Thresholds | undefined): void {
  if (!Array.isArray(traces) || traces.length === 0) {
    const what = Array.isArray(traces) ? 'there are none' : `this is ${typeof traces}`;
    throw new InputError('no-traces', `toCover takes an array of traces, and ${what}.`);
  }
  if (Object.values(thresholds ?? {}).some((asked) => asked !== undefined)) return;
  const message =
    'toCover is asked for nothing: name what is to be covered, such as { steps: 95 }, in percent.';
  throw new InputError('threshold', message);
}

/** A model that was not awaited is a frequent mistake. */
function refuseNoModel(model: Model<Vocabulary>, matcher: string): void {
  if (typeof (model as Partial<Model> | undefined)?.graph === 'function') return;
  const message = `${matcher} takes a model, of openSpecification, and this is none: openSpecification must be awaited.`;
  throw new InputError('no-model', message);
}

/** So many shortest behaviours are shown, each of so many characters. */
const [shownBehaviours, longest] = [5, 400];

/** Describes the coverage of a suite to somebody who wants to know why a test failed. */
function coverageMessage(report: CoverageReport, missed: readonly string[]): string {
  const { actions, steps, states, against, byAction, missing, traces } = report;
  const one = traces.length === 1;
  const suite = one ? 'the trace' : `the ${thousands(traces.length)} traces`;
  const enough = one ? 'covers' : 'cover';
  const tooLittle = one ? 'does not cover enough of' : 'do not cover enough of';
  const title = `${suite} ${missed.length === 0 ? enough : tooLittle}`;
  const never = byAction.filter(({ taken }) => !taken).map(({ action }) => action);
  const lines = missing.slice(0, shownBehaviours).map((step) => `  ${behaviourText(step)}`);
  const rest = missing.length - lines.length;
  return [
    `${title} ${against}`,
    ...missed.map((sentence) => `  ${sentence}`),
    '',
    rates('actions', actions),
    rates('steps', steps),
    rates('states', states),
    ...(never.length === 0 ? [] : [`actions never surely taken: ${never.join(', ')}`]),
    ...(lines.length === 0 ? [] : ['', 'shortest behaviours to a step of each action that was not taken:']),
    ...lines,
    ...(rest > 0 ? [`  and ${thousands(rest)} more`] : []),
  ].join('\n');
}

function rates(what: string, count: CoverageCount): string {
  const perhaps = count.perhaps > 0 ? `, and perhaps ${thousands(count.perhaps)} more` : '';
  return `${what}: ${thousands(count.taken)} of ${thousands(count.total)} (${rateText(count)})${perhaps}`;
}

function behaviourText({ behaviour, perhaps }: MissingStep): string {
  return `${shorten(behaviour.join(' → '), longest)}${perhaps ? ' (perhaps taken)' : ''}`;
}

/**
 * Reads an execution and holds it against a model.
 *
 * @param called what it is called where it has no file
 * @throws InputError, whose message says where, if it cannot be told: also where the opposite is expected
 */
function judgeInput(
  input: TraceInput,
  model: Model<Vocabulary>,
  called: string,
  options?: ConformOptions,
): JudgedTrace {
  return placed(() => {
    const { name, trace } = readInput(input, model.spec, called);
    const judged = judgeTrace(trace, model, [name], options);
    warn(judged.report);
    return judged;
  });
}

/** Puts where it was into the message of an error: a test runner shows nothing else of it. */
function placed<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, describe(error), error.place, { cause: error });
  }
}

const told = new Set<string>();

/** Says once what could not be compared. */
function warn({ warnings }: TraceReport): void {
  for (const warning of warnings) {
    if (told.has(warning)) continue;
    told.add(warning);
    console.warn(`synod: warning: ${warning}`);
  }
}

/** A line of a trace as an object: an event; or the header, if it is the first and has the field `trace`. */
export type TraceLine = { readonly [field: string]: TraceValue | undefined };

/** JSON that may contain Sets and Maps, which are compared by content. */
export type TraceValue =
  | Json
  | ReadonlySet<TraceValue>
  | ReadonlyMap<TraceValue, TraceValue>
  | readonly TraceValue[]
  | { readonly [field: string]: TraceValue };

/**
 * An execution: the path or the URL of a file with a trace; the text of one, which begins with `{` or has several
 * lines; its events as objects; or a trace that was read.
 */
export type TraceInput = FileReference | readonly TraceLine[] | Trace;

/** A trace, and what it is called in messages. */
export interface NamedTrace {
  readonly name: string;
  readonly trace: Trace;
}

/**
 * Reads an execution without waiting, so that a test need not, and cannot forget to.
 *
 * @param spec the module that events without a header are of
 * @param called what it is called where it has no file
 * @throws InputError if it cannot be read
 */
function readInput(input: TraceInput, spec: string, called: string): NamedTrace {
  if (isLines(input)) return { name: called, trace: readLines(input, spec, called) };
  if (isTrace(input)) return { name: input.header.place.file ?? called, trace: input };
  if (typeof input === 'string' && (/^\s*\{/.test(input) || input.includes('\n')))
    return { name: called, trace: readExecutionSync(input, called) };
  if (!isReference(input)) {
    const message = `${called}: expected is a path, a URL, the text of a trace, an array of events, or a trace, and this is ${typeof input}.`;
    throw new InputError('no-trace', message);
  }
  const file = pathOf(input);
  if (file === '') throw new InputError('no-trace', `${called}: this is an empty text, and no trace.`);
  return { name: file, trace: readExecutionSync(readBytesSync(file), file) };
}

function readLines(lines: readonly TraceLine[], spec: string, called: string): Trace {
  const hasHeader = lines[0] !== undefined && 'trace' in Object(lines[0]);
  const all = hasHeader ? lines : [{ trace: 1, spec }, ...lines];
  const text = all.map((line, i) => `${lineText(line, hasHeader ? i : i - 1, called)}\n`).join('');
  try {
    const { header, events, warnings } = readExecutionSync(text, called);
    return {
      header: {
        ...header,
        init: observationWithWholeMaps(header.init, hasHeader ? lines[0]?.['init'] : undefined),
      },
      // These events stand in no line of a file.
      events: events.map((event, i) => ({ ...withWholeMaps(event, all[i + 1]), place: {} })),
      warnings,
    };
  } catch (error) {
    if (!(error instanceof InputError) || error.place.line === undefined) throw error;
    const where = `${called}[${error.place.line - (hasHeader ? 1 : 2)}]`;
    throw new InputError(error.code, error.message, { file: where }, { cause: error });
  }
}

function lineText(line: TraceLine, index: number, called: string): string {
  try {
    return JSON.stringify(line, replaceCollection);
  } catch (cause) {
    const message = `this is nothing that can stand in a trace: ${(cause as Error).message.split('\n', 1)[0]}`;
    throw new InputError('json', message, { file: `${called}[${index}]` }, { cause });
  }
}

function isLines(input: unknown): input is readonly TraceLine[] {
  return Array.isArray(input);
}

function isTrace(input: unknown): input is Trace {
  return typeof input === 'object' && input !== null && 'header' in input && 'events' in input;
}

/** Whoever writes JavaScript may give anything. */
function isReference(input: unknown): input is FileReference {
  return typeof input === 'string' || (typeof input === 'object' && input !== null && 'href' in input);
}
