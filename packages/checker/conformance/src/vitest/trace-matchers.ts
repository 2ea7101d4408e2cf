import { type RemarkOptions, remarkOptionKinds } from '@synod/checklist/internal';
import { printOnce, printUnchecked } from '@synod/model-testing/internal';
import type { Model, TraceValue, Vocabulary } from '@synod/state-space/internal';
import { type FileReference, pathOf } from '@synod/state-space/node/internal';
import { formatError, InputError } from '@synod/tla';
import { checkOptions, encodeNotedLine, thousands } from '@synod/tla/internal';
import { readBytesSync } from '@synod/tla/node/internal';
import {
  type CheckedTrace,
  checkTrace,
  decideTrace,
  divergenceText,
  searchOptionKinds,
  type Trace,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import { eventsToDivergence, type MatcherResult } from './failure.js';

/** The options of `toConformTo`. */
export interface ConformOptions extends RemarkOptions {
  /** `false` skips the invariants and safety properties of the cfg file. */
  readonly invariants?: boolean | undefined;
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
  checkOptions<object>(
    options,
    { ...searchOptionKinds, invariants: 'boolean', ...remarkOptionKinds },
    'toConformTo',
  );
  assertModel(model, 'toConformTo');
  const checked = withLocation(() => {
    const { name, trace } = readInput(received, model.spec, 'the trace');
    return decideTrace(trace, model, [name], options ?? {});
  });
  const { report } = checked;
  warn(report);
  const { verdict, events, against, files, unchecked = [] } = report;
  if (verdict === 'conforms') printUnchecked(unchecked, against);
  const negatedMessage = `expected ${files.join(', ')} not to conform to ${against}, but a behaviour matches all ${thousands(events)} events`;
  return {
    pass: verdict === 'conforms',
    message: () => divergenceText(report) ?? negatedMessage,
    events: () => eventsToDivergence(checked),
  };
}

/** Rejects an argument that is not a model. A common cause is a missing `await`. */
export function assertModel(model: Model<Vocabulary>, matcher: string): void {
  if (typeof (model as Partial<Model> | undefined)?.graph === 'function') return;
  const message = `${matcher} expects a model from openSpecification. Did you forget to await it?`;
  throw new InputError('no-model', message);
}

/**
 * Reads a trace and validates it against a model.
 *
 * @param fallbackName the trace's name if it has no file
 * @throws InputError with the location in its message if the result is inconclusive, even with `.not`
 */
export function validateInput(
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
export function withLocation<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    // A divergence has its locations in the message already.
    if (!(error instanceof InputError) || 'events' in error) throw error;
    // Do not pass the original error as `cause`: the test runner would print the message twice.
    throw new InputError(error.code, formatError(error), error.place);
  }
}

function warn({ warnings }: TraceReport): void {
  for (const warning of warnings) printOnce([`warning: ${warning}`]);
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
    // These events have no source location.
    const dropped = header.dropped?.map((places) => new Map(Array.from(places.keys(), (path) => [path, {}])));
    return {
      header: { ...header, dropped },
      events: events.map((event) => ({ ...event, place: {} })),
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
    // The reader reports a line that is not an object.
    return JSON.stringify(isRecord(line) ? encodeNotedLine(line) : line);
  } catch (cause) {
    const message = `cannot serialize this value in a trace: ${(cause as Error).message.split('\n', 1)[0]}`;
    throw new InputError('json', message, { file: `${fallbackName}[${index}]` }, { cause });
  }
}

function isRecord(line: unknown): boolean {
  return typeof line === 'object' && line !== null && !Array.isArray(line);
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
