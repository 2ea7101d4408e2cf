import { unknownName } from '@synod/options';
/**
 * An event of a history: a process calls an operation, or its call returns. Each process has one call at a time, and
 * events stand in the order in which they happened.
 */
export interface HistoryEvent {
  readonly process: number | string;
  /**
   * `ok`: it took effect, and the value has the answer. `fail`: it took no effect. `info`: nobody knows whether it did, or
   * will. A call without a return is the same as one that ends with `info`.
   */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** The name of the operation, such as `read`, `write`, `cas` or `txn`. */
  readonly f: string;
  /** The arguments of the call, or the answer. */
  readonly value?: unknown;
  /** The object that the operation is about, where a history has many of one kind. The call has it. */
  readonly key?: unknown;
  /** The time in nanoseconds, for pictures. */
  readonly time?: number;
  /** The line of the file that the event was read from. */
  readonly line?: number;
}

/** A call with its return. */
export interface Operation {
  readonly process: number | string;
  readonly f: string;
  readonly key?: unknown;
  /** The value of the call; null if it has none. */
  readonly arguments: unknown;
  /** The value of the return; undefined if nobody knows whether the operation took effect. */
  readonly answer: unknown;
  /** The places of the call and of the return among the events. Without a known outcome it returns at `Infinity`. */
  readonly called: number;
  readonly returned: number;
  /** The times of both in nanoseconds, where the history has them. */
  readonly times?: readonly [number, number | undefined];
  /** The line of the call in the file that it was read from. */
  readonly line?: number;
}

/** A history, or a use of it, that has no meaning. */
export class HistoryError extends Error {
  override readonly name: string = 'HistoryError';
  readonly code: 'syntax' | 'unbalanced' | 'operation' | 'model' | 'unknown-option';
  /** The line in the file. */
  readonly line: number | undefined;
  /** The place among the events, from 0 on. */
  readonly event: number | undefined;

  constructor(
    code: HistoryError['code'],
    message: string,
    place: { readonly line?: number | undefined; readonly event?: number | undefined } = {},
  ) {
    super(message);
    this.code = code;
    this.line = place.line;
    this.event = place.event;
  }
}

/** @throws HistoryError `unknown-option` if there is an option that nobody reads */
export function refuseUnknown(given: object, known: object, of: string): void {
  const problem = unknownName(given, known, of);
  if (problem !== undefined) throw new HistoryError('unknown-option', problem);
}

/**
 * Joins each call with its return. Operations that failed are left out, for they took no effect. So are notes: events of
 * the process `nemesis`, which injects faults, and `info` events about something that nobody calls.
 *
 * @returns the operations in the order of their calls
 * @throws HistoryError `unbalanced`, if a process returns from nothing, or calls twice at once
 */
export function operationsOf(history: Iterable<HistoryEvent>): Operation[] {
  const events = [...history];
  const names = new Set(events.filter(({ type }) => type === 'invoke').map(({ f }) => f));
  const operations: Operation[] = [];
  const open = new Map<number | string, { readonly at: number; readonly event: HistoryEvent }>();
  const crashed = new Set<number | string>();
  for (const [at, event] of events.entries()) {
    const { process, type, f } = event;
    if (process === 'nemesis') continue;
    const call = open.get(process);
    if (type === 'invoke') {
      if (call !== undefined) throw twice(event, call.event, at);
      open.set(process, { at, event });
      continue;
    }
    if (call === undefined) {
      // Something was noted, such as a crash. It says nothing about an operation.
      if (type === 'info' && (!names.has(f) || crashed.has(process))) continue;
      throw unbalanced(`process ${process} returns from "${f}", which it has not called`, event, at);
    }
    if (type !== 'info' && call.event.f !== f) {
      const message = `process ${process} returns from "${f}", but it has called "${call.event.f}"`;
      throw unbalanced(message, event, at);
    }
    open.delete(process);
    if (type === 'info') crashed.add(process);
    if (type !== 'fail') operations.push(joined(call, type === 'ok' ? { at, event } : undefined));
  }
  for (const call of open.values()) operations.push(joined(call, undefined));
  return operations.sort((one, other) => one.called - other.called);
}

interface Placed {
  readonly at: number;
  readonly event: HistoryEvent;
}

function joined({ at, event }: Placed, end: Placed | undefined): Operation {
  const { process, f, key, value = null, time, line } = event;
  return {
    process,
    f,
    ...(key === undefined ? {} : { key }),
    arguments: value,
    answer: end === undefined ? undefined : (end.event.value ?? null),
    called: at,
    returned: end === undefined ? Infinity : end.at,
    ...(time === undefined ? {} : { times: [time, end?.event.time] as const }),
    ...(line === undefined ? {} : { line }),
  };
}

function twice(event: HistoryEvent, before: HistoryEvent, at: number): HistoryError {
  const where = before.line === undefined ? '' : ` in line ${before.line}`;
  const message = `process ${event.process} calls "${event.f}" before its call of "${before.f}"${where} has returned`;
  return unbalanced(message, event, at);
}

function unbalanced(message: string, { line }: HistoryEvent, event: number): HistoryError {
  return new HistoryError('unbalanced', message, { line, event });
}
