// The orders in which a run's lines can be read.

import type { TraceEvent } from '@synod/conformance/internal';
import type { Lane, Line, Precedes } from './merge.js';
import type { Step } from './steps.js';
import type { Part, Survey } from './survey.js';

/** Converts events to lines. With `server`, it yields only that server's. */
export async function* linesOf(
  events: AsyncIterable<TraceEvent>,
  readStep: (event: TraceEvent) => Step,
  { offset = 0, server }: { readonly offset?: number; readonly server?: string } = {},
): AsyncGenerator<Line, void> {
  let index = offset;
  for await (const event of events) {
    const step = readStep(event);
    if (server === undefined || step.server === server) yield { event, step, index };
    index += 1;
  }
}

/** One lane per server. Each has its own reader, so that no lines are buffered even if the files were concatenated. */
export function serverLanes({ servers }: Survey, readStep: (event: TraceEvent) => Step): readonly Lane[] {
  async function* lines(server: string, parts: readonly Part[]): AsyncGenerator<Line, void> {
    for (const { source, offset, count } of parts) {
      const { events } = await source.open();
      yield* take(linesOf(events, readStep, { offset, server }), count);
    }
  }
  return [...servers]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([server, parts]) => ({ server, lines: lines(server, parts) }));
}

/** Stops after the lines that the survey has seen, because a file may still be growing. */
export async function* take(lines: AsyncIterable<Line>, count: number): AsyncGenerator<Line, void> {
  let left = count;
  for await (const line of lines) {
    yield line;
    left -= 1;
    if (left === 0) return;
  }
}

export const byClock: Precedes = (a, b) => {
  const own = a.process === undefined ? undefined : a.clock?.get(a.process);
  return own !== undefined && own > 0 && (b.clock?.get(a.process as string) ?? 0) >= own;
};

/** Rounding a long timestamp can only make two events concurrent. */
export const byTime: Precedes = (a, b) => {
  const end = a.end ?? a.start;
  return end !== undefined && b.start !== undefined && end < b.start;
};
