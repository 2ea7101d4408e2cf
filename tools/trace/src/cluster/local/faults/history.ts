import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type HistoryEvent, type Model, type NotLinearizable } from '@synod/linearizable';
import { searchHistory } from '@synod/linearizable/internal';
import { type Findings, hasPassed } from './report.js';

/** A client's identity in a history. */
export interface Caller {
  readonly name: string;
  /**
   * Incremented after a call with an unknown outcome, which gives the client a new process id. That call stays pending
   * forever, and a process in a history may have only one pending call.
   */
  incarnation: number;
  /** The last value that the client read, for use in conditional writes. */
  lastRead?: string;
}

export interface Call<T> {
  /** The operation's name, as in Jepsen's histories. */
  readonly f: string;
  /** The key that the call operates on, if there is exactly one. */
  readonly key?: string | undefined;
  readonly value?: unknown;
  readonly invoke: () => Promise<T>;
  /** Maps the result of `invoke` to the value of the response event. Defaults to the identity. */
  readonly toResponse?: (result: T) => unknown;
}

/** The calls to one service, and the sequential model that they must be linearizable against. */
export interface History {
  readonly name: string;
  readonly model: Model<never>;
  readonly events: readonly HistoryEvent[];
  /**
   * Makes a call, and records its invocation and its response.
   *
   * @returns undefined if the call failed or its outcome is unknown
   */
  call<T>(caller: Caller, call: Call<T>): Promise<T | undefined>;
}

/** A write-once register: `propose` returns the decided value, whichever client proposed it. */
export const writeOnceRegister: Model = {
  name: 'decided value',
  init: null,
  reads: (f) => f === 'read',
  step(value, f, proposed, answer) {
    const next = f === 'propose' ? (value ?? proposed) : value;
    return answer === undefined || answer === next ? next : undefined;
  },
  answer: (value, f, proposed) => (f === 'propose' ? (value ?? proposed) : value),
};

/**
 * These calls count as failed if they get no response: a read has no effect, and a client never uses a lock whose
 * acquisition was not acknowledged.
 */
const effectFreeCalls = new Set(['read', 'get', 'acquire']);

export function createHistory(name: string, model: Model<never>): History {
  const events: HistoryEvent[] = [];
  const record = (event: HistoryEvent): void => {
    events.push({ ...event, time: Math.round(performance.now() * 1e6) });
  };
  return {
    name,
    model,
    events,
    async call(caller, { f, key, value = null, invoke, toResponse = (result) => result }) {
      const operation = key === undefined ? { f } : { f, key };
      const process = `${caller.name}.${caller.incarnation}`;
      record({ process, type: 'invoke', ...operation, value });
      try {
        const result = await invoke();
        record({ process, type: 'ok', ...operation, value: toResponse(result) ?? null });
        return result;
      } catch (error) {
        const code = error instanceof Error && 'code' in error ? String(error.code) : '';
        const type = effectFreeCalls.has(f) ? 'fail' : classifyError(code, error);
        if (type === 'info') caller.incarnation += 1;
        record({ process, type, ...operation, value: code });
        return undefined;
      }
    },
  };
}

/** Classifies an error: `fail` if the call had no effect, `info` if it may have had one. */
function classifyError(code: string, error: unknown): 'fail' | 'info' {
  if (code === 'not-executed' || code === 'busy') return 'fail';
  if (code === 'outcome-unknown') return 'info';
  if (code !== 'session-ended') throw error;
  return (error as { readonly executed?: boolean }).executed === false ? 'fail' : 'info';
}

/** The time limit for checking one history. */
const checkTimeoutSeconds = 20;

/**
 * Checks each history for linearizability, and adds the results to `findings`.
 *
 * @param dir where the histories are saved if a check fails or is inconclusive
 */
export function checkHistories(histories: readonly History[], dir: string, findings: Findings): void {
  for (const { name, model, events } of histories) {
    const calls = findings.services.get(name) ?? { operations: 0, unknown: 0 };
    const unknown = events.filter(({ type }) => type === 'info').length;
    calls.operations += unknown + events.filter(({ type }) => type === 'ok').length;
    calls.unknown += unknown;
    findings.services.set(name, calls);
    findings.maxWriteLatencyMs = Math.max(findings.maxWriteLatencyMs, maxWriteLatencyMs(events));
    const verdict = searchHistory(events, model, { seconds: checkTimeoutSeconds });
    if (verdict.type === 'unknown')
      findings.inconclusive.push(
        `${objectName(name, verdict.key)}: the linearizability check was inconclusive`,
      );
    else if (verdict.type === 'not-linearizable') findings.failures.push(describeViolation(name, verdict));
  }
  if (hasPassed(findings)) return;
  mkdirSync(dir, { recursive: true });
  for (const { name, events } of histories)
    writeFileSync(join(dir, `${name}.jsonl`), events.map((event) => `${JSON.stringify(event)}\n`).join(''));
}

function describeViolation(name: string, { key, operation, possible }: NotLinearizable): string {
  const { f, answer, process } = operation;
  const expected = (possible ?? []).map((value) => JSON.stringify(value)).join(' or ');
  const reason = expected === '' ? 'which no linearization allows' : `expected ${expected}`;
  return `${objectName(name, key)}: "${f}" by ${process} returned ${JSON.stringify(answer)}, ${reason}`;
}

function objectName(name: string, key: unknown): string {
  return typeof key === 'string' ? `${name} ${key}` : name;
}

function maxWriteLatencyMs(events: readonly HistoryEvent[]): number {
  const invokedAt = new Map<HistoryEvent['process'], number>();
  let maxNs = 0;
  for (const { process, type, f, time = 0 } of events) {
    if (type === 'invoke') invokedAt.set(process, time);
    else if (type === 'ok' && f !== 'read' && f !== 'get')
      maxNs = Math.max(maxNs, time - (invokedAt.get(process) ?? time));
  }
  return maxNs / 1e6;
}
