// Reads a run as sequences of lines whose order is known.

import { InputError } from '@synod/tla';
import type { TraceEvent } from '@synod/trace-validation/internal';
import type { Lane, Line } from './merge.js';
import type { Run } from './run.js';
import type { Part, Survey } from './survey.js';

/** All lines of the only file. */
export function fileLane({ sources: [source], streams: [stream], survey, readStep }: Run): Lane {
  async function* lines(): AsyncGenerator<Line, void> {
    const { events } = survey === undefined ? stream : await source.open();
    yield* linesOf(events, readStep, { offset: 0, count: survey?.events ?? Number.POSITIVE_INFINITY });
  }
  return { lines: lines(), count: survey?.events };
}

/** One lane per server. Each has its own reader, so that no lines are buffered even if the files were concatenated. */
export function serverLanes({ readStep }: Run, { servers }: Survey): readonly Lane[] {
  async function* lines(server: string, parts: readonly Part[]): AsyncGenerator<Line, void> {
    for (const part of parts) yield* linesOf((await part.source.open()).events, readStep, part, server);
  }
  return [...servers]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([server, parts]) => ({
      server,
      lines: lines(server, parts),
      count: parts.reduce((sum, { count }) => sum + count, 0),
    }));
}

/** Stops after the lines that the survey has counted, because a file may still be growing. */
async function* linesOf(
  events: AsyncIterable<TraceEvent>,
  readStep: Run['readStep'],
  { offset, count }: Pick<Part, 'offset' | 'count'>,
  server?: string,
): AsyncGenerator<Line, void> {
  let [index, left] = [offset, count];
  for await (const event of events) {
    const step = readStep(event);
    if (server === undefined || step.server === server) {
      yield { event, step, index };
      left -= 1;
      if (left === 0) return;
    }
    index += 1;
  }
  // A followed file has no count. Any other was truncated after the survey.
  if (Number.isFinite(left))
    throw new InputError('changed', 'a trace file changed while it was being validated.');
}
