// Checks each line against what its process had heard. The merge cannot, because it lets a line wait for its cause.

import { clockSum, findUnheard, type Logs, passOf, type TraceEvent } from '@synod/trace-validation/internal';
import { History } from './history.js';
import { isAcceptorLine } from './lines.js';
import { LineMatcher, type MatcherSettings, type Violation } from './matcher.js';
import { indexesOf, type Lane, type Merge } from './merge.js';
import { lineReport } from './report.js';
import type { RunLines } from './run-lines.js';

/** The indexes of each process's lines. */
type Indexes = ReadonlyMap<string, readonly number[]>;
type IndexedEvent = TraceEvent & { readonly index: number; readonly seq: number };

interface Failure {
  readonly observer: string;
  readonly taken: readonly number[];
  readonly event: IndexedEvent;
  readonly violation: Violation;
}

/** Each attempt to find the unheard lines replays the pass. None starts after this many lines. */
const maxReplayed = 100_000;
const maxClientLines = 1000;
const maxAudited = 64;

/**
 * The pass with the earliest line that fails, preferably in its own process's pass.
 *
 * @param work if finite, the busiest processes share this much `LineMatcher.work`, for the starts of their passes
 */
export function failedPass(
  lines: RunLines,
  lanes: readonly Lane[],
  settings: MatcherSettings,
  work: number = Infinity,
): Merge | undefined {
  const all: Indexes = new Map(lanes.map((lane) => [lane.process as string, indexesOf(lane)]));
  const logs = logsOf(lines, all);
  const slice = work === Infinity ? slicer(lines, all) : undefined;
  let first: Failure | undefined;
  const rank = (failure: Failure | undefined): number =>
    failure && failure.event.process === failure.observer ? clockSum(failure.event) : Infinity;
  const busiest = [...all].toSorted(([, a], [, b]) => b.length - a.length);
  const observers = work === Infinity ? busiest : busiest.slice(0, maxAudited);
  // A line takes longer to order among more processes.
  const share = work / all.size;
  for (const [observer, own] of observers) {
    if (clockSum(logs.get(observer)?.at(0) as TraceEvent) >= rank(first)) continue;
    const run = (part: Logs): Failure | undefined =>
      runPass(lines, part, observer, { ...settings, isSliced: part !== logs }, share);
    const sliced = slice?.(own);
    const failure = sliced !== undefined && run(sliced) === undefined ? undefined : run(logs);
    if (first === undefined || rank(failure) < rank(first)) first = failure;
  }
  return first && mergeUpTo(first, { lines, lanes, logs }, settings);
}

function logsOf({ events }: RunLines, indexes: Iterable<readonly [string, readonly number[]]>): Logs {
  return new Map(
    Array.from(indexes, ([process, own]) => {
      const at = (seq: number) => ({ ...events[own[seq] as number], seq, index: own[seq] }) as IndexedEvent;
      return [process, { length: own.length, at }];
    }),
  );
}

/** A run may have thousands of clients. Each is cleared if its pass conforms on the lines that its slots depend on. */
function slicer(lines: RunLines, all: Indexes): (own: readonly number[]) => Logs | undefined {
  const history = new History(lines);
  const shared = [...history.all('PromiseAll'), ...history.all('Configure')].map(({ key }) => key);
  return (own) => {
    if (own.length > maxClientLines) return undefined;
    const steps = own.map((index) => lines.at(index)).filter(({ action }) => action !== 'Request');
    if (steps.some((line) => isAcceptorLine(line) || line.action === 'Configure')) return undefined;
    const kept = new Set(own);
    const keys = new Set(steps.length === 0 ? [] : [...shared, ...steps.map(({ key }) => key)]);
    for (const key of keys)
      for (const { action, index, valueId } of lines.withKey(key)) {
        if (action !== 'Decide') kept.add(index);
        // The key of a request is its value.
        keys.add(valueId);
      }
    const parts = Array.from(all, ([process, log]) => [process, log.filter((i) => kept.has(i))] as const);
    return logsOf(
      lines,
      parts.filter(([, log]) => log.length > 0),
    );
  };
}

function runPass(
  lines: RunLines,
  logs: Logs,
  observer: string,
  settings: MatcherSettings,
  work: number,
): Failure | undefined {
  const matcher = new LineMatcher(lines, settings);
  const limit = matcher.work + work;
  const taken: number[] = [];
  for (const event of passOf(logs, observer) as Iterable<IndexedEvent>) {
    const line = lines.at(event.index);
    if (!matcher.take(line)) return { observer, taken, event, violation: matcher.violationOf(line) };
    if (matcher.work > limit) break;
    taken.push(event.index);
  }
  return undefined;
}

function mergeUpTo(
  { observer, taken, event, violation }: Failure,
  { lines, lanes, logs }: { lines: RunLines; lanes: readonly Lane[]; logs: Logs },
  settings: MatcherSettings,
): Merge {
  const steps = lines.createArray();
  for (const [step, index] of taken.entries()) steps.set(index, step + 1);
  const stepOf = (index: number): number => steps.get(index);
  const cut = lanes.map((lane) => indexesOf(lane).filter(stepOf).length);
  const ownLane = lanes.find(({ process }) => process === event.process);
  const heard = event.process === observer ? cut : ownLane?.needs?.(event.seq);
  const past = Object.fromEntries(lanes.map(({ process = '' }, lane) => [process, heard?.[lane] ?? 0]));
  let replayed = 0;
  // A matcher cannot go back. The replays are bounded, so the deadline need not cost the verdict.
  const step = (state: LineMatcher | 'start', next: TraceEvent): LineMatcher | undefined => {
    if (state !== 'start') return state.take(lines.at((next as IndexedEvent).index)) ? state : undefined;
    if (replayed > maxReplayed) return undefined;
    const matcher = new LineMatcher(lines, { ...settings, search: {} });
    for (const index of taken) matcher.take(lines.at(index));
    replayed += taken.length;
    return step(matcher, next);
  };
  const unheard = findUnheard(logs, event, { cut, start: 'start' }, step)?.map((other) =>
    lineReport(lines.at((other as IndexedEvent).index), other.process),
  );
  const causal = { observer, past, ...(unheard && { unheard }) };
  const takenLines = () => taken.map((index) => lines.at(index));
  return { lanes, cut, matched: taken.length, stepOf, taken: takenLines, violations: [violation], causal };
}
