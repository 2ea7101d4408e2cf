import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type HistoryEvent, judge, type Model, type NotLinearizable } from '@synod/linearizable';
import { type Findings, isWell } from './trial-report.js';

/** A client as a history knows it. */
export interface Caller {
  readonly name: string;
  /** It gets a new number after a call whose outcome it does not know. */
  life: number;
  /** The last value that it has seen, for conditions. */
  seen?: string;
}

export interface Call<T> {
  readonly f: string;
  /** The object that it is about, if it is one. */
  readonly key?: string | undefined;
  readonly value?: unknown;
  readonly work: () => Promise<T>;
  /** The value of the return (default: what `work` has returned). */
  readonly answer?: (result: T) => unknown;
}

/** The calls of clients to one service, and the object that it must look like from outside. */
export interface History {
  readonly name: string;
  readonly model: Model<never>;
  readonly events: readonly HistoryEvent[];
  /** Makes a call, and notes it with its return. @returns undefined if it failed, or if nobody knows */
  call<T>(caller: Caller, call: Call<T>): Promise<T | undefined>;
}

/** Calls that mean nothing without an answer: a read changes nothing, and only its holder can use a lock. */
const harmless = new Set(['read', 'get', 'acquire']);

/** Begins a history. */
export function newHistory(name: string, model: Model<never>): History {
  const events: HistoryEvent[] = [];
  const note = (event: HistoryEvent): void => {
    events.push({ ...event, time: Math.round(performance.now() * 1e6) });
  };
  return {
    name,
    model,
    events,
    async call(caller, { f, key, value = null, work, answer = (result) => result }) {
      const named = key === undefined ? { f } : { f, key };
      const process = `${caller.name}.${caller.life}`;
      note({ process, type: 'invoke', ...named, value });
      try {
        const result = await work();
        note({ process, type: 'ok', ...named, value: answer(result) ?? null });
        return result;
      } catch (error) {
        const code = error instanceof Error && 'code' in error ? String(error.code) : '';
        const type = harmless.has(f) ? 'fail' : outcomeOf(code, error);
        if (type === 'info') caller.life += 1;
        note({ process, type, ...named, value: code });
        return undefined;
      }
    },
  };
}

/** Whether a call that was refused, or got no answer, may have taken effect. */
function outcomeOf(code: string, error: unknown): 'fail' | 'info' {
  if (code === 'not-executed' || code === 'busy') return 'fail';
  if (code === 'outcome-unknown') return 'info';
  if (code !== 'session-ended') throw error;
  return (error as { readonly executed?: boolean }).executed === false ? 'fail' : 'info';
}

/** The time that judging one history may take, in seconds. */
const seconds = 20;

/**
 * Holds each history to its model, and adds what came of it.
 *
 * @param folder the histories are kept there if something is wrong
 */
export function judgeHistories(histories: readonly History[], folder: string, findings: Findings): void {
  for (const { name, model, events } of histories) {
    const calls = findings.services.get(name) ?? { operations: 0, unknown: 0 };
    const unknown = events.filter(({ type }) => type === 'info').length;
    calls.operations += unknown + events.filter(({ type }) => type === 'ok').length;
    calls.unknown += unknown;
    findings.services.set(name, calls);
    findings.longest = Math.max(findings.longest, longestChange(events));
    const verdict = judge(events, model, { seconds });
    if (verdict.type === 'unknown')
      findings.doubts.push(`${place(name, verdict.key)}: its history was too hard to judge`);
    else if (verdict.type === 'not-linearizable') findings.failures.push(sentence(name, verdict));
  }
  if (isWell(findings)) return;
  mkdirSync(folder, { recursive: true });
  for (const { name, events } of histories)
    writeFileSync(
      join(folder, `${name}.jsonl`),
      events.map((event) => `${JSON.stringify(event)}\n`).join(''),
    );
}

function sentence(name: string, { key, operation, possible }: NotLinearizable): string {
  const { f, answer, process } = operation;
  const instead = (possible ?? []).map((one) => JSON.stringify(one)).join(' or ');
  const but = instead === '' ? 'which no order of the calls explains' : `and only ${instead} was possible`;
  return `${place(name, key)}: "${f}" by ${process} was answered ${JSON.stringify(answer)}, ${but}`;
}

function place(name: string, key: unknown): string {
  return typeof key === 'string' ? `${name} ${key}` : name;
}

function longestChange(events: readonly HistoryEvent[]): number {
  const begun = new Map<HistoryEvent['process'], number>();
  let longest = 0;
  for (const { process, type, f, time = 0 } of events) {
    if (type === 'invoke') begun.set(process, time);
    else if (type === 'ok' && f !== 'read') longest = Math.max(longest, time - (begun.get(process) ?? time));
  }
  return longest / 1e6;
}
