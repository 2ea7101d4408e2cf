// How far a trace specification gets in its logs, and why it gets no further.
import type { Formula, PathState } from '@synod/compiler';
import {
  contains,
  isTlcGet,
  type StateAtLevel,
  type TraceLog,
  traceLogs,
  type WalkOptions,
} from '@synod/compiler/internal';
import { key } from '@synod/tla';
import { type BestEffort, bestEffort } from './best-effort.js';
import type { Job } from './job.js';
import { type LogMatch, type PhaseResults, violatedPostcondition } from './phases.js';
import { notStarted, recordSources, type Search } from './search.js';
import type { UnmatchedLine } from './trace.js';

type Candidate = StateAtLevel & { readonly path: () => readonly PathState[] };

/** If a log records only part of the state, many states match it. At most this many are searched for the nearest step. */
const maxCandidates = 100;

/** Undefined if the specification consumes no log, or if a limit stopped the search. */
export function matchLogs(job: Job, results: PhaseResults): LogMatch | undefined {
  const { outcome, search } = results;
  // A sequence in the module may be a mere table, so it counts as a log only if a check fails because of its cursor.
  const isInline = recordSources(job).every(({ op }) => op === 'tuple');
  if (outcome.type === 'complete' && isInline && violatedPostcondition(results) === undefined)
    return undefined;
  const furthest = outcome.type === 'complete' || outcome.type === 'walked' ? search.furthest?.() : undefined;
  const path = 'path' in outcome ? outcome.path : (furthest ?? []);
  const states = path.map((state, index) => ({ state, level: index + 1 }));
  const [initial] = states;
  const last = states.at(-1);
  if (initial === undefined || last === undefined) return undefined;
  const attempt = bestEffort(job.deadline);
  const logs = logsOf(job, search, initial, attempt).filter(({ indexAt }) =>
    states.every((at, index) => indexAt(at) >= indexAt(states[index - 1] ?? at)),
  );
  const role = roleOf(job, results, logs);
  if (logs.length === 0 || (isInline && role === 'unrelated')) return undefined;
  const matchedAt = (at: StateAtLevel): number => matchedIn(logs, at);
  const total = logs.reduce((sum, log) => sum + log.records.length, 0);
  // Ranking decodes every state, which an accepted trace can do without.
  const highest =
    matchedAt(last) === total
      ? []
      : attempt(() => search.highest?.((state, level) => matchedAt({ state, level }), maxCandidates));
  const matched = Math.max(matchedAt(last), matchedAt(highest?.[0] ?? last));
  const records = { matched, total };
  if (role === 'all-stuck') {
    // The states that were found first have taken the fewest silent steps.
    return { records, mismatch: highest && findMismatch(logs, highest.toReversed(), attempt) };
  }
  if (role === 'last-stuck') {
    const mismatch = findMismatch(logs, [{ ...last, path: () => path }], attempt);
    if (mismatch !== undefined && (outcome.type === 'deadlock' || mismatch.conjuncts.length > 0))
      return { records, mismatch, isDeadBranch: matchedAt(last) < matched };
  }
  const previous = states.findLast((at) => matchedAt(at) < matchedAt(last));
  const log = previous && logs.find(({ indexAt }) => indexAt(previous) < indexAt(last));
  // A record with a missing field or an unknown value makes the step that reads it fail.
  const pending = outcome.type === 'error' ? logs.filter((other) => hasRecordAt(other, last)) : [];
  return {
    records,
    lastMatched: log && recordAt(log, previous, attempt),
    ...(pending.length > 0 && { nextRecords: pending.map((other) => recordAt(other, last, attempt)) }),
  };
}

function logsOf(job: Job, search: Search, initial: StateAtLevel, attempt: BestEffort): readonly TraceLog[] {
  // The search prints the output of `Print` itself.
  return attempt(() => traceLogs(job.source, { ...search, seconds: 0, print: () => {} }, initial)) ?? [];
}

function matchedIn(logs: readonly TraceLog[], at: StateAtLevel): number {
  return logs.reduce(
    (sum, { indexAt, records }) => sum + Math.min(Math.max(indexAt(at) - 1, 0), records.length),
    0,
  );
}

/** Keeps the walk that consumes the most records. With silent steps, that need not be the longest. */
export function furthestWalk(job: Job): Pick<WalkOptions, 'onWalk'> & Pick<Search, 'furthest'> {
  let logs: readonly TraceLog[] | undefined;
  let best = { matched: -1, path: [] as readonly PathState[] };
  return {
    furthest: () => best.path,
    onWalk(length, stateAt) {
      logs ??= logsOf(job, notStarted, { state: stateAt(0), level: 1 }, bestEffort(job.deadline));
      const matched = matchedIn(logs, { state: stateAt(length - 1), level: length }) || 0;
      if (matched > best.matched) best = { matched, path: Array.from({ length }, (_, at) => stateAt(at)) };
    },
  };
}

/** What the outcome says about the logs: that no state gets further, that the last state of its path does not, or nothing. */
function roleOf(
  { model: { lowered } }: Job,
  { outcome, search }: PhaseResults,
  logs: readonly TraceLog[],
): 'all-stuck' | 'last-stuck' | 'unrelated' {
  // After `TLCSet("exit", TRUE)`, a record may be unmatched merely because the search stopped.
  const isExhausted = search.ending.type === 'complete' && (search.left ?? 0) === 0;
  if (outcome.type === 'complete') return isExhausted ? 'all-stuck' : 'unrelated';
  if (outcome.type === 'deadlock') return 'last-stuck';
  if (!('name' in outcome)) return 'unrelated';
  const formulas = [
    ...lowered.invariants.flatMap(({ name, body }) => (name === outcome.name ? [body] : [])),
    ...lowered.properties.flatMap(({ name, always, temporal }) =>
      name === outcome.name ? [...always, ...temporal] : [],
    ),
  ];
  const has = (test: (part: Formula) => boolean): boolean =>
    formulas.some((formula) => contains(formula, test));
  const isCursor = (index: number): boolean => logs.some(({ variable }) => variable === index);
  if (has((part) => isTlcGet(part, ['queue']))) return search.queued === 0 ? 'all-stuck' : 'unrelated';
  if (!has((part) => part.op === 'variable' && isCursor(part.index))) return 'unrelated';
  if (!has(({ op }) => op === 'enabled') && has((part) => part.op === 'variable' && !isCursor(part.index)))
    return 'unrelated';
  if (outcome.type !== 'liveness') return 'last-stuck';
  return isExhausted ? 'all-stuck' : 'unrelated';
}

/** Undefined if every record is matched. */
function findMismatch(
  logs: readonly TraceLog[],
  candidates: readonly Candidate[],
  attempt: BestEffort,
): LogMatch['mismatch'] {
  const stuck = logs.flatMap((log) => {
    const pending = candidates.filter((at) => hasRecordAt(log, at));
    const failure = pending.length === 0 ? undefined : attempt(() => log.explain(pending));
    const at = pending[failure?.index ?? 0];
    return at === undefined ? [] : [{ at, failure, record: recordAt(log, at, attempt) }];
  });
  // One wrong record also blocks the nodes that wait for it. Their records come later, and fail earlier in their steps.
  const [first] = stuck.toSorted(
    (a, b) =>
      Number(a.failure === undefined) - Number(b.failure === undefined) ||
      (a.record.file?.endsWith('.json') === false && a.record.file === b.record.file
        ? a.record.line - b.record.line
        : 0) ||
      (a.failure?.path.misses ?? 0) - (b.failure?.path.misses ?? 0) ||
      (b.failure?.path.leadingPasses ?? 0) - (a.failure?.path.leadingPasses ?? 0),
  );
  if (first === undefined) return undefined;
  const others = stuck
    .filter((other) => other !== first)
    .map(({ record, failure }) => ({ record, conjuncts: failure?.conjuncts ?? [] }));
  return { record: first.record, conjuncts: first.failure?.conjuncts ?? [], path: first.at.path(), others };
}

function hasRecordAt({ records, indexAt }: TraceLog, at: StateAtLevel): boolean {
  return records[indexAt(at) - 1] !== undefined;
}

function recordAt(
  { name, records, indexAt, placeOf }: TraceLog,
  at: StateAtLevel,
  attempt: BestEffort,
): UnmatchedLine {
  const index = indexAt(at);
  const { file, line = index } = attempt(() => placeOf(index)) ?? {};
  return { log: name, index, file, line, lines: records.length, event: key(records[index - 1] ?? []) };
}
