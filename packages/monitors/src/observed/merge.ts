// Interleaves the servers' lines. A line that fails may wait for the lines of other servers. The few conditions that those
// lines can also make false are `repairable`, or are left to a lenient monitor, so no other order needs to be tried.

import { InputError } from '@synod/tla';
import type { TraceEvent } from '@synod/trace-validation/internal';
import type { Explanation, Monitor, Precedes, Violation } from './monitor.js';
import type { Step } from './steps.js';

export interface Line {
  readonly event: TraceEvent;
  readonly step: Step;
  /** The position among the events of all files. */
  readonly index: number;
}

/** Lines that happened in this order: those of one server, or those of a totally ordered file. */
export interface Lane {
  readonly server?: string;
  readonly lines: AsyncIterator<Line, void>;
  /** The number of lines, if it is known. */
  readonly count: number | undefined;
}

/** A lane, and how far the merge has got in it. */
export interface Cursor extends Lane {
  head: Line | undefined;
  priority: number;
  taken: number;
  /** The last lines taken, for the report. */
  readonly recent: Line[];
  /** The number of lines that the merge had taken when the head first failed, and when it is tried again. */
  blockedAt: number | undefined;
  retryAt: number;
}

/** A line that the monitor has rejected, perhaps only for now. */
interface Rejection {
  readonly cursor: Cursor;
  readonly line: Line;
  readonly violation: Violation;
}

export interface Failure extends Explanation {
  /** The server of the line's lane. */
  readonly server: string | undefined;
  readonly line: Line;
  readonly rule: string;
  readonly isFinal: boolean;
}

export interface MergeResult {
  readonly cursors: readonly Cursor[];
  readonly matched: number;
  /** Of the lines that cannot be taken, the likeliest cause. The others mostly wait for it. */
  readonly failure?: Failure;
  /** Those others, likeliest first. */
  readonly waiting?: readonly Failure[];
  /** A line that was taken although it violated a rule at that point, and whose damage later lines repaired. */
  readonly repaired?: Failure;
  /** Whether the merge ever had more than one line to choose from. */
  readonly hadChoice: boolean;
}

const recentLines = 6;

/** @param onLine called after each line that is taken, so that it can throw at a deadline */
export async function merge(
  lanes: readonly Lane[],
  monitor: Monitor,
  precedes: Precedes | undefined,
  onLine: (matched: number) => void,
): Promise<MergeResult> {
  const cursors = lanes.map(
    (lane): Cursor => ({
      ...lane,
      head: undefined,
      priority: 0,
      taken: 0,
      recent: [],
      blockedAt: undefined,
      retryAt: 0,
    }),
  );
  const advance = async (cursor: Cursor): Promise<void> => {
    cursor.head = (await cursor.lines.next()).value ?? undefined;
    cursor.priority =
      cursor.head === undefined ? Number.POSITIVE_INFINITY : monitor.priority(cursor.head.step);
    cursor.blockedAt = undefined;
    cursor.retryAt = 0;
  };
  for (const cursor of cursors) await advance(cursor);
  const queue = [...cursors];
  const forced = new Map<Step, Rejection>();
  let hadChoice = false;
  for (let matched = 0; ; matched += 1) {
    queue.sort((a, b) => (a.priority === b.priority ? 0 : a.priority < b.priority ? -1 : 1));
    const ready = queue.filter((cursor) => isReady(cursor, queue, precedes));
    hadChoice ||= ready.length > 1;
    const due = ready.filter(({ retryAt }) => retryAt <= matched);
    let outcome = takeOne(due, monitor, matched);
    if (Array.isArray(outcome) && due.length < ready.length) outcome = takeOne(ready, monitor, matched);
    if (Array.isArray(outcome)) {
      const chosen = forcible(outcome, cursors, precedes);
      if (chosen === undefined) return { ...resultOf(cursors, matched, outcome, monitor, forced), hadChoice };
      const violation = monitor.step(chosen.line.step, true);
      if (violation !== undefined)
        return { cursors, matched, failure: failureOf({ ...chosen, violation }), hadChoice };
      if (chosen.violation.status === 'repairable') forced.set(chosen.line.step, chosen);
      outcome = chosen.cursor;
    }
    outcome.taken += 1;
    if (outcome.recent.push(outcome.head as Line) > recentLines) outcome.recent.shift();
    onLine(matched + 1);
    await advance(outcome);
  }
}

/** The line to take when all are rejected. */
function forcible(
  rejections: readonly Rejection[],
  cursors: readonly Cursor[],
  precedes: Precedes | undefined,
): Rejection | undefined {
  if (rejections.some(({ violation }) => violation.status === 'final')) return undefined;
  const hasFixedPosition = ({ cursor, line: { event } }: Rejection): boolean =>
    cursors.every((other) => {
      const [last, next] = [other.recent.at(-1), other.head];
      return (
        other === cursor ||
        (precedes !== undefined &&
          (last === undefined || precedes(last.event, event)) &&
          (next === undefined || precedes(event, next.event)))
      );
    });
  return rejections.find((rejection) => {
    const { status } = rejection.violation;
    return status === 'deferred' || (status === 'repairable' && !hasFixedPosition(rejection));
  });
}

function isReady({ head }: Cursor, cursors: readonly Cursor[], precedes: Precedes | undefined): boolean {
  if (head === undefined) return false;
  return (
    precedes === undefined ||
    !cursors.some(
      (other) => other.head !== undefined && other.head !== head && precedes(other.head.event, head.event),
    )
  );
}

/** Takes the first head that the monitor accepts, and returns its cursor. Otherwise returns the rejections. */
function takeOne(cursors: readonly Cursor[], monitor: Monitor, matched: number): Cursor | Rejection[] {
  const rejections: Rejection[] = [];
  for (const cursor of cursors) {
    const line = cursor.head as Line;
    const violation = monitor.step(line.step, false);
    if (violation === undefined) return cursor;
    if (violation.status === 'final') return [{ cursor, line, violation }];
    rejections.push({ cursor, line, violation });
    // A line that waits for long is retried less and less often, because a failure can take a search through all terms.
    cursor.blockedAt ??= matched;
    cursor.retryAt = matched + ((matched - cursor.blockedAt) >>> 4);
  }
  return rejections;
}

function resultOf(
  cursors: readonly Cursor[],
  matched: number,
  blocked: readonly Rejection[],
  monitor: Monitor,
  forced: ReadonlyMap<Step, Rejection>,
): Omit<MergeResult, 'hadChoice'> {
  const waiting = cursors.find(({ head }) => head !== undefined)?.head;
  if (blocked.length === 0 && waiting !== undefined) {
    const message = "the clocks or timestamps contradict the order of a server's lines.";
    throw new InputError('trace-clock', message, waiting.event.place);
  }
  const [cause, ...others] = blocked.toSorted((a, b) => (a.violation.rank ?? 0) - (b.violation.rank ?? 0));
  if (cause !== undefined)
    return { cursors, matched, failure: failureOf(cause), waiting: others.map(failureOf) };
  const unrepaired = monitor.unrepaired?.();
  if (unrepaired !== undefined) {
    const rejection = { ...(forced.get(unrepaired.step) as Rejection), violation: unrepaired.violation };
    return { cursors, matched: matched - 1, failure: failureOf(rejection) };
  }
  const [repaired] = forced.values();
  return repaired === undefined ? { cursors, matched } : { cursors, matched, repaired: failureOf(repaired) };
}

function failureOf({ cursor: { server }, line, violation: { rule, status, explain } }: Rejection): Failure {
  return { server, line, rule, isFinal: status === 'final', ...explain() };
}
