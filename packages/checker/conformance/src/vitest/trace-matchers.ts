import { formatError, InputError, thousands } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node';
import type { CoverageCount, CoverageReport, MissingStep } from '../coverage/report.js';
import { coverageSuite } from '../coverage/suite.js';
import { missedThresholds, rateText, type Thresholds } from '../coverage/thresholds.js';
import { type CheckedTrace, checkTrace } from '../model/check-trace.js';
import type { FileReference } from '../model/files.js';
import { pathOf } from '../model/files.js';
import type { Model } from '../model/model.js';
import type { Vocabulary } from '../model/vocabulary.js';
import {
  encodeNative,
  observationWithExactMaps,
  type TraceValue,
  withExactMaps,
} from '../trace/native-values.js';
import { readExecutionSync } from '../trace/read/any-format-sync.js';
import type { TraceReport } from '../trace/report.js';
import { divergenceText } from '../trace/text/divergence.js';
import { shorten } from '../trace/text/layout.js';
import type { Trace } from '../trace/trace.js';

/** The options of `toConformTo`. */
export interface ConformOptions {
  /**
   * `true`: a violated invariant fails the assertion. `false`: invariants are not evaluated. By default, a violation is
   * a warning.
   */
  readonly invariants?: boolean | undefined;
}

export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/**
 * Asserts that a trace is a behaviour of a specification. It is synchronous, because an asynchronous assertion that is
 * not awaited would not fail its test.
 *
 * @throws InputError if the result is inconclusive
 */
export function toConformTo(
  received: TraceInput,
  model: Model<Vocabulary>,
  options?: ConformOptions,
): MatcherResult {
  assertModel(model, 'toConformTo');
  const { report } = validateInput(received, model, 'the trace', options);
  const { verdict, events, against, files } = report;
  const negatedMessage = `expected ${files.join(', ')} not to conform to ${against}, but a behaviour matches all ${thousands(events)} events`;
  return {
    pass: verdict === 'conforms',
    message: () => divergenceText(report) ?? negatedMessage,
  };
}

/**
 * Asserts that conforming traces meet the coverage thresholds. A step counts as covered only if a trace definitely
 * took it.
 *
 * @param thresholds the minimum coverage, in percent
 * @throws InputError if there are no traces or no thresholds, or a trace is unreadable or diverges
 */
export function toCover(
  received: readonly TraceInput[],
  model: Model<Vocabulary>,
  thresholds: Thresholds,
): MatcherResult {
  assertModel(model, 'toCover');
  assertCoverArguments(received, thresholds);
  const report = withLocation(() => measureCoverage(received, model));
  const missed = withLocation(() => missedThresholds(report, thresholds));
  return { pass: missed.length === 0, message: () => coverageMessage(report, missed) };
}

function measureCoverage(traces: readonly TraceInput[], model: Model<Vocabulary>): CoverageReport {
  const suite = coverageSuite({ graph: model.graph(), spec: model.spec, against: model.name });
  for (const [index, input] of traces.entries()) {
    const { report, validation } = validateInput(input, model, `traces[${index}]`);
    const divergence = divergenceText(report);
    // A diverging trace is an error even with `.not`, which asserts only that coverage is below the thresholds.
    if (divergence !== undefined) throw new InputError('diverges', divergence);
    suite.add(report.files, { type: 'judged', validation });
  }
  return suite.report();
}

function assertCoverArguments(traces: readonly TraceInput[], thresholds: Thresholds | undefined): void {
  if (!Array.isArray(traces) || traces.length === 0) {
    const actual = Array.isArray(traces) ? 'an empty array' : typeof traces;
    throw new InputError('no-traces', `toCover expects a non-empty array of traces, got ${actual}.`);
  }
  if (Object.values(thresholds ?? {}).some((threshold) => threshold !== undefined)) return;
  const message = 'toCover needs at least one threshold, in percent, such as { steps: 95 }.';
  throw new InputError('threshold', message);
}

/** Rejects an argument that is not a model. A common cause is a missing `await`. */
function assertModel(model: Model<Vocabulary>, matcher: string): void {
  if (typeof (model as Partial<Model> | undefined)?.graph === 'function') return;
  const message = `${matcher} expects a model from openSpecification. Did you forget to await it?`;
  throw new InputError('no-model', message);
}

/** The maximum number of behaviours in a message, and the maximum length of each in characters. */
const [maxBehaviours, maxBehaviourLength] = [5, 400];

/** Formats a coverage report as an assertion message. */
function coverageMessage(report: CoverageReport, missed: readonly string[]): string {
  const { actions, steps, states, against, byAction, missing, traces } = report;
  const isSingle = traces.length === 1;
  const suite = isSingle ? 'the trace' : `the ${thousands(traces.length)} traces`;
  const passVerb = isSingle ? 'covers' : 'cover';
  const failVerb = isSingle ? 'does not cover enough of' : 'do not cover enough of';
  const title = `${suite} ${missed.length === 0 ? passVerb : failVerb}`;
  const uncovered = byAction.filter(({ taken }) => !taken).map(({ action }) => action);
  const lines = missing.slice(0, maxBehaviours).map((step) => `  ${behaviourText(step)}`);
  const rest = missing.length - lines.length;
  return [
    `${title} ${against}`,
    ...missed.map((message) => `  ${message}`),
    '',
    rateLine('actions', actions),
    rateLine('transitions', steps),
    rateLine('states', states),
    ...(uncovered.length === 0 ? [] : [`actions not definitely covered: ${uncovered.join(', ')}`]),
    ...(lines.length === 0 ? [] : ['', 'shortest behaviour to an uncovered transition of each action:']),
    ...lines,
    ...(rest > 0 ? [`  and ${thousands(rest)} more`] : []),
  ].join('\n');
}

function rateLine(noun: string, count: CoverageCount): string {
  const possiblyText = count.perhaps > 0 ? `, possibly ${thousands(count.perhaps)} more` : '';
  return `${noun}: ${thousands(count.taken)} of ${thousands(count.total)} (${rateText(count)})${possiblyText}`;
}

function behaviourText({ behaviour, perhaps: isPossiblyCovered }: MissingStep): string {
  return `${shorten(behaviour.join(' → '), maxBehaviourLength)}${isPossiblyCovered ? ' (possibly covered)' : ''}`;
}

/**
 * Reads a trace and validates it against a model.
 *
 * @param fallbackName the trace's name if it has no file
 * @throws InputError with the location in its message if the result is inconclusive, even with `.not`
 */
function validateInput(
  input: TraceInput,
  model: Model<Vocabulary>,
  fallbackName: string,
  options?: ConformOptions,
): CheckedTrace {
  return withLocation(() => {
    const { name, trace } = readInput(input, model.spec, fallbackName);
    const result = checkTrace(trace, model, [name], options);
    warn(result.report);
    return result;
  });
}

/** Adds the location to the message of an InputError, because a test runner shows only the message. */
function withLocation<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // Do not pass the original error as `cause`: the test runner would print the message twice.
    throw new InputError(error.code, formatError(error), error.place);
  }
}

const printedWarnings = new Set<string>();

/** Prints each warning once per process. */
function warn({ warnings }: TraceReport): void {
  for (const warning of warnings) {
    if (printedWarnings.has(warning)) continue;
    printedWarnings.add(warning);
    console.warn(`synod: warning: ${warning}`);
  }
}

/** A trace line as an object: an event or, if it comes first and has the field `trace`, the header. */
export type TraceLine = { readonly [field: string]: TraceValue | undefined };

/**
 * A trace: the path or URL of a file, the text itself (which starts with `{` or has several lines), an array of events,
 * or a parsed trace.
 */
export type TraceInput = FileReference | readonly TraceLine[] | Trace;

/** A trace and its name in messages. */
export interface NamedTrace {
  readonly name: string;
  readonly trace: Trace;
}

/**
 * Reads a trace synchronously, so that a test has nothing to await.
 *
 * @param spec the module name for events without a header
 * @param fallbackName the trace's name if it has no file
 * @throws InputError if it cannot be read
 */
function readInput(input: TraceInput, spec: string, fallbackName: string): NamedTrace {
  if (isLines(input)) return { name: fallbackName, trace: readLines(input, spec, fallbackName) };
  if (isTrace(input)) return { name: input.header.place.file ?? fallbackName, trace: input };
  if (typeof input === 'string' && (/^\s*\{/.test(input) || input.includes('\n')))
    return { name: fallbackName, trace: readExecutionSync(input, fallbackName) };
  if (!isReference(input)) {
    const message = `${fallbackName}: expected a path, a URL, the text of a trace, an array of events or a parsed trace, got ${typeof input}.`;
    throw new InputError('no-trace', message);
  }
  const file = pathOf(input);
  if (file === '')
    throw new InputError('no-trace', `${fallbackName}: expected a trace, got an empty string.`);
  return { name: file, trace: readExecutionSync(readBytesSync(file), file) };
}

function readLines(lines: readonly TraceLine[], spec: string, fallbackName: string): Trace {
  const hasHeader = lines[0] !== undefined && 'trace' in Object(lines[0]);
  const all = hasHeader ? lines : [{ trace: 1, spec }, ...lines];
  const text = all.map((line, i) => `${lineText(line, hasHeader ? i : i - 1, fallbackName)}\n`).join('');
  try {
    const { header, events, warnings } = readExecutionSync(text, fallbackName);
    return {
      header: {
        ...header,
        init: observationWithExactMaps(header.init, hasHeader ? lines[0]?.['init'] : undefined),
      },
      // These events have no source location.
      events: events.map((event, i) => ({ ...withExactMaps(event, all[i + 1]), place: {} })),
      warnings,
    };
  } catch (error) {
    if (!(error instanceof InputError) || error.place.line === undefined) throw error;
    const location = `${fallbackName}[${error.place.line - (hasHeader ? 1 : 2)}]`;
    throw new InputError(error.code, error.message, { file: location }, { cause: error });
  }
}

function lineText(line: TraceLine, index: number, fallbackName: string): string {
  try {
    return JSON.stringify(line, (_, value: unknown) => encodeNative(value));
  } catch (cause) {
    const message = `cannot serialize this value in a trace: ${(cause as Error).message.split('\n', 1)[0]}`;
    throw new InputError('json', message, { file: `${fallbackName}[${index}]` }, { cause });
  }
}

function isLines(input: unknown): input is readonly TraceLine[] {
  return Array.isArray(input);
}

function isTrace(input: unknown): input is Trace {
  return typeof input === 'object' && input !== null && 'header' in input && 'events' in input;
}

/** JavaScript callers may pass anything. */
function isReference(input: unknown): input is FileReference {
  return typeof input === 'string' || (typeof input === 'object' && input !== null && 'href' in input);
}
