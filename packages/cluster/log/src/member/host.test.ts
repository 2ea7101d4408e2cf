import { memorySink } from '@synod/recorder';
import { batchingRecorder } from '@synod/recorder/internal';
import type { LogEffect, LogInput, LogStep } from '@synod/replica';
import { expect, test } from 'vitest';
import { Host } from './host.js';
import { toMemberTrace } from './trace.js';

const phase1a = (b: number): LogEffect => ({ type: 'action', action: 'Phase1a', params: { b } });
const send = (bal: number): LogEffect => ({ type: 'send', to: 'a2', message: { type: '2b', bal, slot: 1 } });
const step = (parts: Partial<LogStep>): LogStep => ({ atOnce: [], records: [], afterSync: [], ...parts });

/** A host whose replica returns these steps in turn, and whose syncs finish only when the test calls `write`. */
function setup(steps: readonly LogStep[]): {
  readonly host: Host;
  readonly events: string[];
  readonly write: () => Promise<void>;
} {
  const events: string[] = [];
  const writes: (() => void)[] = [];
  const remaining = [...steps];
  const sink = memorySink();
  const host = new Host({
    id: 'a1',
    replica: {
      step: () => remaining.shift() ?? step({}),
      checkpoint: () => [{ type: 'promise', bal: 9 }],
      status: undefined as never,
    },
    store: {
      append: (records) => events.push(`append ${records.length}`),
      checkpoint: (records) => events.push(`checkpoint ${records.length}`),
      async sync() {
        events.push('sync');
        await new Promise<void>((resolve) => writes.push(resolve));
      },
    },
    recorder: toMemberTrace(
      batchingRecorder({ process: 'a1', header: { trace: 1, spec: 'ReplicatedLog' }, sink }),
    ),
    perform: (effect) =>
      events.push(effect.type === 'send' ? `send ${(effect.message as { bal: number }).bal}` : ''),
    beforeSync: () => {},
    fail: (error) => events.push(String(error)),
  });
  const write = async (): Promise<void> => {
    for (const done of writes.splice(0)) done();
    await settled();
  };
  return { host, events, write };
}

/** Resolves two turns of the event loop later. */
const settled = (): Promise<void> =>
  new Promise((resolve) => void setImmediate(() => void setImmediate(resolve)));
const input: LogInput = { type: 'tick', chance: 0 };
const vote = { type: 'promise', bal: 1 } as const;

test('the leader sends proposals while its disk writes, and holds back the effects that depend on the write', async () => {
  const { host, events, write } = setup([
    step({ atOnce: [send(1)], records: [vote], afterSync: [send(2)] }),
    step({ atOnce: [send(3)], records: [vote], afterSync: [send(4)] }),
    step({ records: [vote], afterSync: [send(5)] }),
  ]);
  host.step(input);
  await settled();
  host.step(input);
  await settled();
  host.step(input);
  await settled();
  expect(events).toEqual(['append 1', 'send 1', 'sync', 'append 1', 'send 3', 'append 1']);
  await write();
  // The second sync covers both steps that arrived during the first.
  expect(events.slice(6)).toEqual(['send 2', 'sync']);
  await write();
  expect(events.slice(8)).toEqual(['send 4', 'send 5']);
});

test('a compaction is traced after the votes that it discards, and before later effects', async () => {
  const { host, events, write } = setup([
    step({ records: [vote], afterSync: [send(1)] }),
    step({ atOnce: [send(2)] }),
    step({ atOnce: [send(3)] }),
  ]);
  host.step(input);
  host.stepInOrder({ type: 'snapshot', slot: 1, index: 1 }, () => events.push('then'));
  host.checkpoint();
  host.step(input);
  await settled();
  expect(events).toEqual(['append 1', 'checkpoint 1', 'sync']);
  await write();
  expect(events.slice(3)).toEqual(['send 1', 'send 2', 'then', 'send 3']);
});

test('effects keep their order around a snapshot, even if more records arrive in between', async () => {
  const { host, events, write } = setup([
    step({ records: [vote], afterSync: [send(1)] }),
    step({}),
    step({ atOnce: [send(3)], records: [vote], afterSync: [send(5)] }),
    step({ atOnce: [send(4)] }),
  ]);
  host.step(input);
  await settled();
  host.stepInOrder({ type: 'snapshot', slot: 1, index: 1 }, () => events.push('then'));
  host.step(input);
  await settled();
  await write();
  host.step(input);
  await settled();
  await write();
  const sent = events.filter((event) => /send|then/.test(event));
  expect(sent).toEqual(['send 1', 'then', 'send 3', 'send 4', 'send 5']);
});

test('no effect runs after the host has stopped', async () => {
  const { host, events } = setup([step({ atOnce: [phase1a(1), send(1)] }), step({ atOnce: [send(2)] })]);
  host.step(input);
  host.stop();
  await settled();
  host.step(input);
  await settled();
  expect(events).toEqual([]);
});
