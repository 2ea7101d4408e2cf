// Traces of ObservedRaft and ObservedLog, which need no model and have an engine of their own.

import type { ObservedSource } from '@synod/monitors/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import { standardInput } from '@synod/state-space/node/internal';
import type { TraceReport, TraceStream } from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import type { ValidationContext } from './context.js';
import { bytesUntil, type Execution, openTraceStream } from './executions.js';
import type { Settings } from './options.js';
import { nonTraceReason, peekHeader } from './peek.js';
import type { SkippedFile } from './result.js';

const observedSpecs = ['ObservedRaft', 'ObservedLog'];

/** Whether the trace is of one of these specifications, and the options select no other model or engine for it. */
export function isObserved(header: TraceHeader | undefined, options: Settings): boolean {
  const { engine = 'window', model, graph, spec, ballots } = options;
  const isDefault = engine === 'window' && (model ?? graph ?? spec ?? ballots ?? header?.model) === undefined;
  return isDefault && observedSpecs.includes(header?.spec ?? '');
}

export interface ObservedRuns {
  readonly reports: readonly TraceReport[];
  /** The files of other specifications. */
  readonly files: readonly string[];
  readonly skipped: readonly SkippedFile[];
}

/** Validates those files that are traces of these specifications, streaming them from disk. */
export async function validateObservedFiles(
  files: readonly string[],
  mapping: Mapping | undefined,
  ambiguousFiles: ReadonlySet<string>,
  context: ValidationContext,
): Promise<ObservedRuns> {
  const { options } = context;
  const specs = new Map<string, string>();
  for (const file of files) {
    const header = await peekHeader(file, observedSpecs, mapping?.header);
    if (isObserved(header, options)) specs.set(file, header?.spec as string);
  }
  const [spec] = specs.values();
  if (spec === undefined || options.together !== true) {
    const reports: TraceReport[] = [];
    for (const [file, name] of specs) reports.push(await validateFiles(name, [file], mapping, context));
    return { reports, files: files.filter((file) => !specs.has(file)), skipped: [] };
  }
  const skipped: SkippedFile[] = [];
  const parts: string[] = [];
  for (const file of files) {
    const reason = ambiguousFiles.has(file) && !specs.has(file) ? await nonTraceReason(file) : undefined;
    if (reason === undefined) parts.push(file);
    else skipped.push({ file, reason });
  }
  return { reports: [await validateFiles(spec, parts, mapping, context)], files: [], skipped };
}

async function validateFiles(
  spec: string,
  files: readonly string[],
  mapping: Mapping | undefined,
  context: ValidationContext,
): Promise<TraceReport> {
  const { options, search } = context;
  const readers: AsyncGenerator<Uint8Array>[] = [];
  const open = (file: string): Promise<TraceStream> => {
    const chunks = bytesUntil(search.expired, file);
    readers.push(chunks);
    return openTraceStream(mapping, { chunks, file, part: options.together });
  };
  try {
    return await validate(
      spec,
      files.map((file) => ({ file, open: () => open(file) })),
      context,
    );
  } finally {
    // A stream that is abandoned after its header does not close its file.
    for (const reader of readers) await reader.return(undefined);
  }
}

/** Validates a trace that is in memory because it can be read only once, as from a pipe. */
export function validateObservedTrace(
  { files, trace }: Execution,
  context: ValidationContext,
): Promise<TraceReport> {
  // oxlint-disable-next-line typescript/require-await -- a stream's events are asynchronous
  async function* events(): TraceStream['events'] {
    yield* trace.events;
  }
  const open = (): Promise<TraceStream> =>
    Promise.resolve({ ...trace, leftOut: trace.leftOut ?? [], events: events() });
  return validate(trace.header.spec as string, [{ file: files[0] ?? standardInput, open }], context);
}

/** Validates the lines of a growing trace as they arrive. */
export function followObserved(
  file: string,
  stream: TraceStream,
  context: ValidationContext,
): Promise<TraceReport> {
  return validate(stream.header.spec as string, [{ file, open: () => Promise.resolve(stream) }], context);
}

async function validate(
  spec: string,
  sources: readonly ObservedSource[],
  { options, search: { expired }, progress, host: { openProject } }: ValidationContext,
): Promise<TraceReport> {
  const { validateObserved } = await import('@synod/monitors/internal');
  return validateObserved(spec, sources, options, { openProject, expired, progress });
}
