// Reads an execution whole, or streams it if both its files and `planRun` allow that.

import { statSync } from 'node:fs';
import type { TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import {
  maxKeptEvents,
  maxWholeEvents,
  planRun,
  type TraceEvent,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { isAmbiguousModel } from '../choose/renamed-model.js';
import type { EngineContext } from '../context.js';
import { type ClassifiedInput, inputFinder } from '../find/inputs.js';
import { sharedTargetOpener } from '../find/runs.js';
import {
  explainFailure,
  type ReadFailure,
  type ReadOptions,
  type ReadResult,
  readExecutions,
} from './executions.js';
import { asInputError, firstError, openRun, type RunStream } from './run-stream.js';

type Inputs = readonly ClassifiedInput[];

/** @throws InputError only if the batches do */
type ValidateStream = (run: RunStream) => Promise<TraceReport | InputError>;

/**
 * Reads one execution, or passes it to `validate` if it is long. The result comes after the files that are not traces.
 *
 * @throws InputError that `validate` returns
 */
export async function readOrValidate(
  inputs: Inputs,
  context: EngineContext,
  validate: ValidateStream,
  reading: Pick<ReadOptions, 'rawParameters' | 'unordered'> = {},
): Promise<readonly (ReadResult | TraceReport)[]> {
  const { mapping, ambiguousFiles } = context;
  const files = inputs.map(({ path }) => path);
  const options: ReadOptions = {
    ...context.options,
    ...reading,
    mapping,
    ambiguousFiles,
    open: inputFinder(inputs),
  };
  if (!(await shouldStream(inputs, context, options))) return readExecutions(files, options);
  const skipped: ReadFailure[] = [];
  const result = await openRun(inputs, options, skipped)
    .then((run) => validateIfLong(run, inputs, validate, maxReadWhole(run.log.header, context, options)))
    .catch((error: unknown): ReadFailure => ({ files, error: asInputError(error) }));
  for (const input of inputs) input.close();
  if (result instanceof InputError) throw result;
  if (!('error' in result)) return [...skipped, result];
  if (options.together !== true) return [explainFailure(result, ambiguousFiles)];
  const canReread = result.error.code !== 'limit' && inputs.every(({ canReopen }) => canReopen);
  const error = canReread ? await firstError(inputs, options) : result.error;
  return error === undefined
    ? readExecutions(files, options)
    : [...skipped, explainFailure({ files, error })];
}

/** The Paxos kit streams only to save memory. The events decide how a graph is renumbered, and what an old name means. */
function maxReadWhole(header: TraceHeader, { options }: EngineContext, { unordered }: ReadOptions): number {
  const readsAhead = options.engine === 'graph' || isAmbiguousModel(options.model ?? header.model);
  return unordered === true || readsAhead ? maxKeptEvents : maxWholeEvents(header);
}

async function validateIfLong(
  run: RunStream,
  inputs: Inputs,
  validate: ValidateStream,
  maxEvents: number,
): Promise<ReadResult | TraceReport | InputError> {
  const rest = run.batches[Symbol.asyncIterator]();
  const events: TraceEvent[] = [];
  async function* batches(): RunStream['batches'] {
    yield events.splice(0);
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) {
    for (const event of next.value) events.push(event);
    if (events.length > maxEvents) return validate({ ...run, batches: batches() });
  }
  // A trace lists its events file by file.
  const ranks = new Map(run.files.map(inputFinder(inputs)).map(({ name }, index) => [name, index]));
  const rank = ({ place }: TraceEvent): number => ranks.get(place.file ?? '') ?? 0;
  if (ranks.size > 1) events.sort((a, b) => rank(a) - rank(b));
  const { header, warnings, leftOut, records } = run.log;
  return { files: run.files, trace: { header, events, warnings, leftOut, records } };
}

/** Consumes nothing, so that the inputs can still be read whole, which is more compact than a list of their events. */
async function shouldStream(inputs: Inputs, context: EngineContext, reading: ReadOptions): Promise<boolean> {
  const { options, mapping } = context;
  const header = inputs.find((input) => input.header !== undefined)?.header;
  if (header === undefined || inputs.some(({ isDocument }) => isDocument === true)) return false;
  if (options.engine === 'tlc' || header.partition !== undefined || mapping?.timeOrder !== undefined)
    return false;
  const hasPipe = inputs.some(({ canReopen }) => !canReopen);
  // If a process turns out to have two logs, its events are counted in a second reading.
  if (hasPipe && inputs.length > 1 && mapping?.rules.some(({ counted }) => counted) === true) return false;
  // Counting the lines of a pipe would delay its errors, and those of a mapped log say little about its events.
  const skipsCount = options.together !== true && (hasPipe || mapping !== undefined);
  if (
    !skipsCount &&
    !(await mayBeLong(inputs, mapping === undefined, maxReadWhole(header, context, reading)))
  )
    return false;
  if (reading.unordered === true) return header.order === 'total';
  const models = new Set(inputs.flatMap((input) => input.header?.model ?? []));
  const model = models.size === 1 ? [...models][0] : undefined;
  try {
    const { target } = await sharedTargetOpener(context)({
      header: { ...header, model },
      events: [],
      warnings: [],
    });
    if (target === undefined || planRun(header, target, {}).mode === 'whole') return false;
    const isWholeIfShort = planRun(header, target, { events: maxKeptEvents }).mode === 'whole';
    return !isWholeIfShort || skipsCount || (await mayBeLong(inputs, mapping === undefined, maxKeptEvents));
  } catch (error) {
    // The error recurs after reading, and its report needs no events.
    asInputError(error);
    return true;
  }
}

/** The length of `{"action":"A"}`. */
const minEventBytes = 14;

/** A line may have many events, so this many bytes count as long in any case. */
const maxCountedBytes = 16 * 1024 * 1024;

/** @param areClassified whether the inputs have been looked at, so that it is known which are compressed */
async function mayBeLong(inputs: Inputs, areClassified: boolean, maxEvents: number): Promise<boolean> {
  let [lines, bytes] = [0, 0];
  if (areClassified && inputs.every(({ canReopen, isGzipFile }) => canReopen && !isGzipFile())) {
    const sizes = inputs.map(({ path }) => statSync(path, { throwIfNoEntry: false })?.size ?? 0);
    if (sizes.reduce((sum, size) => sum + size, 0) <= maxEvents * minEventBytes) return false;
  }
  for (const input of inputs) {
    try {
      for await (const chunk of input.peek()) {
        bytes += chunk.length;
        for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, end + 1)) lines += 1;
        if (lines > maxEvents + inputs.length || bytes > maxCountedBytes) return true;
      }
    } catch (error) {
      // The reader meets the error again.
      asInputError(error);
    }
  }
  return false;
}
