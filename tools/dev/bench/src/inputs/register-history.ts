import { writeFileSync } from 'node:fs';
import { randomNumbers } from '@synod/spec/internal';

export interface RegisterWorkload {
  readonly operations: number;
  /** The share of updates that time out. Half of those take effect. */
  readonly lost: number;
  /** Whether clients also compare and set, on five values, as in Jepsen's tests. Otherwise, each written value is new. */
  readonly hasCas?: boolean;
  /** Whether a last read returns a value that nobody wrote. */
  readonly hasPhantom?: boolean;
}

interface Event {
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly value: unknown;
}

const clients = 5;

/** Writes the history of five clients of a correct register. */
export function writeRegisterHistory(file: string, workload: RegisterWorkload): void {
  const { operations, lost, hasCas = false, hasPhantom = false } = workload;
  const next = randomNumbers(1);
  const below = (limit: number): number => Math.floor(next() * limit);
  const pending = new Map<number, Event>();
  const events: Event[] = [];
  let started = 0;
  let state: unknown = null;
  const invoke = (process: number): Event => {
    const f = ['read', 'write', 'cas'][below(hasCas ? 3 : 2)] as string;
    const written = hasCas ? 1 + below(5) : started;
    const value = f === 'cas' ? [1 + below(5), written] : written;
    return { process, type: 'invoke', f, value: f === 'read' ? null : value };
  };
  const execute = (call: Event): Event => {
    if (call.f === 'read') return { ...call, type: 'ok', value: state };
    const isLost = next() < lost;
    const [expected, written] = call.f === 'cas' ? (call.value as unknown[]) : [state, call.value];
    const takesEffect = expected === state && !(isLost && below(2) === 0);
    if (takesEffect) state = written;
    if (isLost) return { ...call, type: 'info' };
    return { ...call, type: takesEffect ? 'ok' : 'fail' };
  };
  while (started < operations || pending.size > 0) {
    const process = below(clients);
    const event = pending.get(process);
    if (event?.type === 'invoke') pending.set(process, execute(event));
    else if (event !== undefined) {
      events.push(event);
      pending.delete(process);
    } else if (started < operations) {
      started++;
      const call = invoke(process);
      events.push(call);
      pending.set(process, call);
    }
  }
  const read = { process: 0, f: 'read' };
  if (hasPhantom) events.push({ ...read, type: 'invoke', value: null }, { ...read, type: 'ok', value: -1 });
  writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
}
