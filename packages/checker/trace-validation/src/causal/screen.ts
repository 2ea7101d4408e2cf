// Finds the passes that need a report. They advance in turns and share one matcher, so each keeps only a checkpoint, and
// a failure ends them all near the same event.
import { interruptible } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { type SearchOptions, timeoutError } from '../search/search.js';
import { clockSum } from '../stamps.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import { type Checkpoint, violationOf } from '../stream/checkpoint.js';
import { maxBlockCost, maxGuessedStates } from '../stream/run-search.js';
import { blockEvents } from '../stream/sizes.js';
import { TakenSteps } from '../stream/taken-steps.js';
import type { TraceEvent } from '../trace.js';
import { type Observer, passOf, take } from './passes.js';
import type { ProcessLogs } from './process-logs.js';

export interface PassEnd {
  readonly observer: Observer;
  /** `undecided`: only a validation of its own can tell. */
  readonly status: 'matched' | 'failed' | 'undecided';
  /** The event that was rejected, or that violated a check. */
  readonly event?: TraceEvent | undefined;
  /** The number of events that show the failure. */
  readonly length?: number;
  /** Set if it matched, and there is nothing to report. */
  readonly clean?: Checkpoint;
}

interface Pass {
  readonly observer: Observer;
  events?: Iterator<TraceEvent, undefined>;
  checkpoint: Checkpoint;
}

interface ScreenOptions extends SearchOptions {
  /** Called with the length of each block. If it returns false, the remaining passes are dropped. */
  readonly mayContinue?: (events: number) => boolean;
}

/**
 * Yields each pass that does not match, and then one pass for each combination of failed checks. It pauses after each turn.
 *
 * @throws InputError on a timeout, or if the clocks have a cycle
 */
export function* findFailingPasses(
  logs: ProcessLogs,
  matcher: BlockMatcher,
  options: ScreenOptions,
): Generator<PassEnd | 'paused'> {
  const { start } = matcher;
  if (start === undefined) return yield { observer: logs.processes[0] as string, status: 'failed' };
  const passes = new Set(
    logs.observers.map(
      (observer): Pass => ({
        observer,
        checkpoint: { ...start, taken: new TakenSteps() },
      }),
    ),
  );
  let length = Math.min(16, blockEvents);
  for (let position = 0; position < logs.length && passes.size > 0;) {
    const ends: PassEnd[] = [];
    let cost = 0;
    for (const pass of passes) {
      const block = take((pass.events ??= passOf(logs.open(), pass.observer)), length);
      if (options.mayContinue?.(block.length) === false) return yield* ends.toSorted(byCause);
      const end = advance(pass, block, matcher, options);
      cost = Math.max(cost, matcher.cost);
      if (end === undefined) continue;
      ends.push({ ...end, length: position + block.length });
      passes.delete(pass);
    }
    yield* ends.toSorted(byCause);
    yield 'paused';
    position += length;
    length = Math.min(blockEvents, Math.ceil(length * (cost > maxBlockCost ? 0.5 : 2)));
  }
  yield* distinctOutcomes([...passes]);
}

export function advance(
  pass: Pass,
  block: readonly TraceEvent[],
  matcher: BlockMatcher,
  { expired }: ScreenOptions,
): PassEnd | undefined {
  const { observer, checkpoint } = pass;
  const guess = { lookahead: [], maxStates: checkpoint.isExhaustive ? Infinity : maxGuessedStates };
  try {
    const next = interruptible(expired, () => matcher.advance(checkpoint, block, guess));
    if (next === 'rejected') return { observer, status: 'failed', event: matcher.rejected };
    if (next === 'undecided') return { observer, status: next };
    pass.checkpoint = next;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (expired?.() === true) throw timeoutError(checkpoint.position, block[0]?.place);
    return { observer, status: error.code === 'evaluation' ? 'failed' : 'undecided' };
  }
  const event = violatingEvent(pass.checkpoint);
  return event && { observer, status: 'failed', event };
}

function violatingEvent({ restricted }: Checkpoint): TraceEvent | undefined {
  const end = restricted.get(violationOf().key) ?? [];
  return 'event' in end ? end.event : undefined;
}

function distinctOutcomes(passes: readonly Pass[]): readonly PassEnd[] {
  const ends = new Map<string, PassEnd>();
  for (const { observer, checkpoint } of passes) {
    const { restricted, violations } = checkpoint;
    const certain = [...restricted].flatMap(([key, end]) => ('event' in end ? key : []));
    const possible = [...violations.inStates, ...violations.inSteps].flatMap(
      (found) => found?.failures ?? [],
    );
    const outcome = [...new Set([...certain, ...possible.map(({ name }) => name)])].toSorted().join();
    const end: PassEnd = {
      observer,
      status: 'matched',
      event: violatingEvent(checkpoint),
      ...(outcome === '' && { clean: checkpoint }),
    };
    const known = ends.get(outcome);
    if (known === undefined || byCause(end, known) < 0) ends.set(outcome, end);
  }
  if (ends.size > 1) ends.delete('');
  return [...ends.values()].toSorted(byCause);
}

/** A cause comes before its effects. Its own process explains it best, because that pass has only its past before it. */
function byCause(a: PassEnd, b: PassEnd): number {
  const rank = ({ event, observer }: PassEnd): number =>
    event === undefined ? Number.MAX_VALUE : 2 * clockSum(event) + Number(event.process !== observer);
  return rank(a) - rank(b);
}
