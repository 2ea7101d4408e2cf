import type { ReplicateOptions, ServiceMember } from '@synod/services';
import { onTestFinished } from 'vitest';

type Member = Pick<ServiceMember<never, unknown, never, unknown>, 'status' | 'stopped'>;

interface Watched {
  readonly id: string;
  readonly calls: Set<{ readonly name: string; readonly since: number }>;
  readonly lines: string[];
  member?: Member;
}

const keptLines = 12;

/** A test that hangs in its clean-up has not failed yet. */
const cleanUpMs = 60_000;

/**
 * Prints what each member was waiting for if the test fails or times out. Clean-up hooks run in reverse order, so
 * register the one that stops the members first.
 */
export function watchMembers() {
  const watched = new Map<string, Watched>();
  const describe = (): string => Array.from(watched.values(), describeMember).join('\n');
  onTestFinished(({ task }) => {
    const print = () => console.error(`The members of "${task.name}":\n${describe()}`);
    if (task.result?.state === 'fail') print();
    const isStopping = () =>
      watched.values().some(({ calls }) => calls.values().some(({ name }) => name === 'stop'));
    setTimeout(() => isStopping() && print(), cleanUpMs).unref();
  });
  return {
    /** @param open starts the member with this logger */
    async start<M extends Member>(
      id: string,
      open: (log: NonNullable<ReplicateOptions['log']>) => Promise<M>,
    ): Promise<M> {
      const entry: Watched = { id, calls: new Set(), lines: watched.get(id)?.lines ?? [] };
      watched.set(id, entry);
      const note = (line: string): void => {
        entry.lines.push(`${Math.round(performance.now())} ms: ${line}`);
        entry.lines.splice(0, entry.lines.length - keptLines);
      };
      const track = <T>(name: string, result: Promise<T>): Promise<T> => {
        const call = { name, since: performance.now() };
        entry.calls.add(call);
        return result.finally(() => entry.calls.delete(call));
      };
      note('starting');
      const member = await track(
        'replicate',
        open(({ event, fields }) => note(`${event} ${JSON.stringify(fields)}`)),
      );
      entry.member = member;
      member.stopped.then(
        () => note('stopped'),
        (error: unknown) => note(`failed: ${String(error)}`),
      );
      const methods = Object.entries<unknown>({ ...member }).flatMap(([name, method]) => {
        if (typeof method !== 'function') return [];
        const call = (...args: unknown[]): unknown => {
          const result: unknown = method(...args);
          return result instanceof Promise ? track(name, result) : result;
        };
        return [[name, call] as const];
      });
      return { ...member, ...Object.fromEntries(methods) };
    },
  };
}

function describeMember({ id, calls, lines, member }: Watched): string {
  const now = performance.now();
  const pending = Array.from(calls, ({ name, since }) => `${name} (${Math.round(now - since)} ms)`);
  return [
    `${id} waits for ${pending.join(', ') || 'no call'}, at ${Math.round(now)} ms`,
    `status: ${JSON.stringify(member?.status())}`,
    ...lines,
  ].join('\n  ');
}
