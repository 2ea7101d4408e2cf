import type { LogEvent } from '@synod/multipaxos';
import type { LoggedEvent } from '../../../src/checker/validate/window/read-log.js';
import { generatedRun, type RunOptions } from './run.js';

/** Numbers below a limit, the same for the same seed. */
export function chanceFrom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), state | 1);
    return ((mixed ^ (mixed >>> 13)) >>> 0) % below;
  };
}

/** The events of a generated run, as they are read. */
export function runOf(options: RunOptions): readonly LoggedEvent[] {
  const counts = new Map<string, number>();
  return Array.from(generatedRun(options), (event) => {
    const index = counts.get(event.process) ?? 0;
    counts.set(event.process, index + 1);
    const weight = Object.values(event.clock).reduce((sum, count) => sum + count, 0);
    return { ...event, weight, file: `${event.process}.ndjson`, line: index + 2, index };
  });
}

/** Changes what one event of a run says, in one of six ways. */
export function damaged(
  run: readonly LoggedEvent[],
  chance: (below: number) => number,
): readonly LoggedEvent[] {
  const at = chance(run.length);
  const other = chance(run.length);
  const { event } = run[at] as LoggedEvent;
  const also = (run[other] as LoggedEvent).event;
  const params = event.params as Readonly<Record<string, string | number>>;
  const changed = (field: string, value: string | number): LogEvent =>
    (field in params ? { ...event, params: { ...params, [field]: value } } : also) as LogEvent;
  const says = [
    changed('v', 'noop'),
    changed('s', Number(params['s']) + 1),
    changed('b', Number(params['b']) + 1),
    changed('a', 'a1'),
    // The event is lost, for this one changes nothing.
    { action: 'Phase1a', params: { b: 0 } } as const,
    also,
  ][chance(6)] as LogEvent;
  const isSwap = says === also && chance(2) === 0;
  return run.map((one, index) => {
    if (index === at) return { ...one, event: says };
    return isSwap && index === other ? { ...one, event } : one;
  });
}
