import type { LogEvent } from '@synod/multipaxos';
import type { RecordedEvent } from '../../src/replicated-log/read.js';
import { generatedRun, type RunOptions } from './generate.js';

/** A seeded generator of integers below a limit. */
export function seededRandom(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), state | 1);
    return ((mixed ^ (mixed >>> 13)) >>> 0) % limit;
  };
}

/** The events of a generated run, in the form that the trace reader returns. */
export function runOf(options: RunOptions): readonly RecordedEvent[] {
  const counts = new Map<string, number>();
  return Array.from(generatedRun(options), (event) => {
    const index = counts.get(event.process) ?? 0;
    counts.set(event.process, index + 1);
    const clockSum = Object.values(event.clock).reduce((sum, count) => sum + count, 0);
    return { ...event, clockSum, file: `${event.process}.ndjson`, line: index + 2, index };
  });
}

/** Corrupts one event of a run in one of six ways. */
export function corruptRun(
  run: readonly RecordedEvent[],
  pick: (limit: number) => number,
): readonly RecordedEvent[] {
  const at = pick(run.length);
  const other = pick(run.length);
  const { event } = run[at] as RecordedEvent;
  const otherEvent = (run[other] as RecordedEvent).event;
  const params = event.params as Readonly<Record<string, string | number>>;
  const changed = (field: string, value: string | number): LogEvent =>
    (field in params ? { ...event, params: { ...params, [field]: value } } : otherEvent) as LogEvent;
  const replacement = [
    changed('v', 'noop'),
    changed('s', Number(params['s']) + 1),
    changed('b', Number(params['b']) + 1),
    changed('a', 'a1'),
    // Drops the event, by replacing it with one that changes nothing.
    { action: 'Phase1a', params: { b: 0 } } as const,
    otherEvent,
  ][pick(6)] as LogEvent;
  const isSwap = replacement === otherEvent && pick(2) === 0;
  return run.map((one, index) => {
    if (index === at) return { ...one, event: replacement };
    return isSwap && index === other ? { ...one, event } : one;
  });
}
