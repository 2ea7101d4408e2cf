import { unknownName } from '@synod/options';

/**
 * An event of a history: the invocation of an operation by a process, or its completion. Each process has at most one
 * pending operation, and events are listed in real-time order.
 */
export interface HistoryEvent {
  readonly process: number | string;
  /**
   * `ok`: the operation took effect, and `value` is its result. `fail`: it had no effect. `info`: its outcome is
   * unknown, and it may still take effect. An invocation without a completion is treated like `info`.
   */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** The name of the operation, such as `read`, `write`, `cas` or `txn`. */
  readonly f: string;
  /** The arguments of an invocation, or the result of a completion. */
  readonly value?: unknown;
  /**
   * The object that the operation applies to, if the history has several objects of one type. It is set on the
   * invocation.
   */
  readonly key?: unknown;
  /** The time in nanoseconds, for diagrams. */
  readonly time?: number;
  /** The line of the file that the event was read from. */
  readonly line?: number;
}

export const eventTypes: ReadonlySet<unknown> = new Set(['invoke', 'ok', 'fail', 'info']);

/** An invocation paired with its completion. */
export interface Operation {
  readonly process: number | string;
  readonly f: string;
  readonly key?: unknown;
  /** The arguments: the `value` of the invocation, or null if it has none. */
  readonly arguments: unknown;
  /** The result; undefined if the outcome is unknown. */
  readonly answer: unknown;
  /**
   * The indexes of the invocation and the completion among the events. If the outcome is unknown, `returned` is
   * `Infinity`.
   */
  readonly called: number;
  readonly returned: number;
  /** The times of both events in nanoseconds, if the history has them. */
  readonly times?: readonly [number, number | undefined];
  /** The line of the invocation in the file that it was read from. */
  readonly line?: number;
}

/** A malformed history, or an invalid use of one. */
export class HistoryError extends Error {
  override readonly name: string = 'HistoryError';
  readonly code: 'syntax' | 'long-line' | 'unbalanced' | 'operation' | 'model' | 'unknown-option';
  /** The line in the file. */
  readonly line: number | undefined;
  /** The zero-based index of the event. */
  readonly event: number | undefined;

  constructor(
    code: HistoryError['code'],
    message: string,
    location: { readonly line?: number | undefined; readonly event?: number | undefined } = {},
  ) {
    super(message);
    this.code = code;
    this.line = location.line;
    this.event = location.event;
  }
}

/** @throws HistoryError `unknown-option` */
export function checkOptionNames(options: object, known: object, owner: string): void {
  const isNull = (options as unknown) === null;
  const problem = isNull
    ? `${owner} expects an options object, got null.`
    : unknownName(options, known, owner);
  if (problem !== undefined) throw new HistoryError('unknown-option', problem);
}

/**
 * Pairs each invocation with its completion. Failed operations are omitted, because they had no effect. So are
 * annotations: events of the fault-injecting `nemesis` process, and `info` events that belong to no invocation.
 *
 * @returns the operations in invocation order
 * @throws HistoryError `syntax` if an event has an unknown `type`
 * @throws HistoryError `unbalanced` if a completion has no invocation, or a process has two pending invocations
 */
export function operationsOf(history: Iterable<HistoryEvent>): Operation[] {
  const events = [...history];
  events.forEach(checkEventType);
  const operationNames = new Set(events.filter(({ type }) => type === 'invoke').map(({ f }) => f));
  const operations: Operation[] = [];
  const pendingCalls = new Map<number | string, { readonly index: number; readonly event: HistoryEvent }>();
  const crashed = new Set<number | string>();
  for (const [index, event] of events.entries()) {
    const { process, type, f } = event;
    if (process === 'nemesis') continue;
    const call = pendingCalls.get(process);
    if (type === 'invoke') {
      if (call !== undefined) throw overlappingCallError(event, call.event, index);
      pendingCalls.set(process, { index, event });
      continue;
    }
    if (call === undefined) {
      // An annotation, such as a crash, which belongs to no operation.
      if (type === 'info' && (!operationNames.has(f) || crashed.has(process))) continue;
      throw unbalancedError(`process ${process} completes "${f}" without invoking it`, event, index);
    }
    if (type !== 'info' && call.event.f !== f) {
      const message = `process ${process} completes "${f}", but invoked "${call.event.f}"`;
      throw unbalancedError(message, event, index);
    }
    pendingCalls.delete(process);
    if (type === 'info') crashed.add(process);
    if (type !== 'fail') operations.push(toOperation(call, type === 'ok' ? { index, event } : undefined));
  }
  for (const call of pendingCalls.values()) operations.push(toOperation(call, undefined));
  return operations.sort((a, b) => a.called - b.called);
}

/** Treating an unknown type as `info` would drop the result, and with it any violation. */
function checkEventType(event: HistoryEvent | undefined, index: number): void {
  if (eventTypes.has(event?.type) || event?.process === 'nemesis') return;
  // Programs without type checking rely on these synonyms of `info`.
  if (/^:?(?:info|unknown|timeout|error|crash)$/i.test(String(event?.type))) return;
  const message = `history[${index}]: "type" must be invoke, ok, fail or info, got ${String(event?.type)}`;
  throw new HistoryError('syntax', message, { line: event?.line, event: index });
}

interface IndexedEvent {
  readonly index: number;
  readonly event: HistoryEvent;
}

function toOperation({ index, event }: IndexedEvent, completion: IndexedEvent | undefined): Operation {
  const { process, f, key, value = null, time, line } = event;
  return {
    process,
    f,
    ...(key === undefined ? {} : { key }),
    arguments: value,
    answer: completion === undefined ? undefined : (completion.event.value ?? null),
    called: index,
    returned: completion === undefined ? Infinity : completion.index,
    ...(time === undefined ? {} : { times: [time, completion?.event.time] as const }),
    ...(line === undefined ? {} : { line }),
  };
}

function overlappingCallError(event: HistoryEvent, before: HistoryEvent, index: number): HistoryError {
  const where = before.line === undefined ? '' : ` on line ${before.line}`;
  const message = `process ${event.process} invokes "${event.f}" before its "${before.f}"${where} has completed`;
  return unbalancedError(message, event, index);
}

function unbalancedError(message: string, { line }: HistoryEvent, event: number): HistoryError {
  return new HistoryError('unbalanced', message, { line, event });
}
