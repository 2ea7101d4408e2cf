// Traces of ObservedRaft and ObservedLog, which need no model and have an engine of their own.

import { remarkOn } from '@synod/checklist/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import { rejectOptions } from '@synod/tla/internal';
import { openInput } from '@synod/tla/node/internal';
import type { TraceReport, TraceSource } from '@synod/trace-validation/internal';
import type { EngineContext, Findings } from '../context.js';
import { type ClassifiedInput, classify, inputFinder } from '../find/inputs.js';
import { groupRotatedLogs } from '../find/rotated-logs.js';
import { loadMapping, openTraceStream, sourceOf } from './executions.js';
import { givenConstants } from './given-constants.js';

const observedSpecs: readonly string[] = ['ObservedRaft', 'ObservedLog'];

export const kitSpecs: ReadonlySet<string> = new Set([...observedSpecs, 'ObservedPaxos']);

/** Whether a file, or the mapping, names a specification of the Raft or Paxos kit. Pipes are left unread. */
export async function hasObservedTrace(
  files: readonly string[],
  map: string | undefined,
  isKit = ({ spec = '' }: TraceHeader): boolean => kitSpecs.has(spec),
): Promise<boolean> {
  if (map !== undefined) return isKit((await loadMapping(map)).header);
  for (const file of files) {
    const input = openInput(file);
    const header = input.canReopen ? (await classify(input, undefined)).header : undefined;
    if (header !== undefined && isKit(header)) return true;
  }
  return false;
}

export async function validateObservedRuns(
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<Findings> {
  // The monitor reads a complete trace several times, so a pipe is kept in memory.
  const rereadable = inputs.map((input) => (input.canReopen ? input : { ...input, chunks: input.peek }));
  const runs = context.options.together === true ? [rereadable] : rereadable.map((input) => [input]);
  const executions: TraceReport[] = [];
  for (const run of runs) executions.push(await validateRun(run, context));
  return { executions, skippedFiles: [] };
}

export function followObservedRun(input: ClassifiedInput, context: EngineContext): Promise<TraceReport> {
  return validateRun([input], context);
}

async function validateRun(
  run: readonly ClassifiedInput[],
  { options, mapping, search: { expired }, progress, host: { openProject } }: EngineContext,
): Promise<TraceReport> {
  const spec = run
    .map(({ header }) => header?.spec ?? '')
    .find((name) => observedSpecs.includes(name)) as string;
  if (mapping?.header.partition !== undefined)
    rejectOptions(
      `the validator of ${spec} does not support "partitionBy" in a mapping: select one group with "when", and ignore the others`,
    );
  const files = run.map(({ path }) => path);
  const logs =
    mapping === undefined ? files.map((file) => ({ files: [file] })) : groupRotatedLogs(files, mapping);
  const inputAt = inputFinder(run);
  const given = givenConstants(options.constant);
  const sources = logs.map((log) => ({
    file: log.files.at(-1) as string,
    async open() {
      const archives = log.files.map(inputAt).map(sourceOf);
      const source = { ...(archives.pop() as TraceSource), part: options.together };
      const stream = await openTraceStream(mapping, { ...source, ...(archives.length > 0 && { archives }) });
      const constants = new Map([...stream.header.constants, ...given]);
      // A copy of the stream would freeze its count of records.
      return Object.assign(stream, { header: { ...stream.header, constants } });
    },
  }));
  const { validateObserved } = await import('@synod/monitors/internal');
  try {
    const report = await validateObserved(spec, sources, options, { openProject, expired, progress });
    const overridden = [...given.keys()]
      .filter((name) => run.some(({ header }) => header?.constants.has(name)))
      .map((name) =>
        remarkOn(
          { kind: 'cfg', name: `the original value of ${name}` },
          'option',
          'overridden by --constant',
        ),
      );
    return { ...report, files, unchecked: [...(report.unchecked ?? []), ...overridden] };
  } finally {
    // A stream that is abandoned after its header does not close its file.
    for (const input of run) input.close();
  }
}
