import { memorySink, recorder } from '@synod/recorder';
import type { LogEffect, LogInput, LogStep } from '@synod/replica';
import { expect, test } from 'vitest';
import { Host } from './member-host.js';

const act = (b: number): LogEffect => ({ type: 'action', action: 'Phase1a', params: { b } });
const say = (bal: number): LogEffect => ({ type: 'send', to: 'a2', message: { type: '2b', bal, slot: 1 } });
const step = (parts: Partial<LogStep>): LogStep => ({ atOnce: [], records: [], afterSync: [], ...parts });

/** A host whose member answers each input with the next of these steps, and whose disk writes when it is told to. */
function hosted(steps: readonly LogStep[]): {
  readonly made: Host;
  readonly happened: string[];
  readonly write: () => Promise<void>;
} {
  const happened: string[] = [];
  const writes: (() => void)[] = [];
  const left = [...steps];
  const sink = memorySink();
  const made = new Host({
    id: 'a1',
    replica: {
      step: () => left.shift() ?? step({}),
      checkpoint: () => [{ type: 'promise', bal: 9 }],
      status: undefined as never,
    },
    store: {
      append: (records) => happened.push(`append ${records.length}`),
      checkpoint: (records) => happened.push(`checkpoint ${records.length}`),
      async sync() {
        happened.push('sync');
        await new Promise<void>((resolve) => writes.push(resolve));
      },
    },
    recorder: recorder({ process: 'a1', header: { trace: 1, spec: 'ReplicatedLog' }, sink }),
    perform: (effect) =>
      happened.push(effect.type === 'send' ? `send ${(effect.message as { bal: number }).bal}` : ''),
    syncing: () => {},
    fail: (error) => happened.push(String(error)),
  });
  const write = async (): Promise<void> => {
    for (const done of writes.splice(0)) done();
    await settled();
  };
  return { made, happened, write };
}

/** Resolves two turns of the event loop later. */
const settled = (): Promise<void> =>
  new Promise((resolve) => void setImmediate(() => void setImmediate(resolve)));
const input: LogInput = { type: 'tick', chance: 0 };
const vote = { type: 'promise', bal: 1 } as const;

test('a leader asks for votes while its disk writes, and says nothing that is not durable', async () => {
  const { made, happened, write } = hosted([
    step({ atOnce: [say(1)], records: [vote], afterSync: [say(2)] }),
    step({ atOnce: [say(3)], records: [vote], afterSync: [say(4)] }),
    step({ records: [vote], afterSync: [say(5)] }),
  ]);
  made.take(input);
  await settled();
  made.take(input);
  await settled();
  made.take(input);
  await settled();
  expect(happened).toEqual(['append 1', 'send 1', 'sync', 'append 1', 'send 3', 'append 1']);
  await write();
  // The second sync serves both steps that came during the first one.
  expect(happened.slice(6)).toEqual(['send 2', 'sync']);
  await write();
  expect(happened.slice(8)).toEqual(['send 4', 'send 5']);
});

test('what forgets votes comes after them in the trace, and later effects come after it', async () => {
  const { made, happened, write } = hosted([
    step({ records: [vote], afterSync: [say(1)] }),
    step({ atOnce: [say(2)] }),
    step({ atOnce: [say(3)] }),
  ]);
  made.take(input);
  made.takeInTurn({ type: 'snapshot', slot: 1, index: 1 }, () => happened.push('then'));
  made.checkpoint();
  made.take(input);
  await settled();
  expect(happened).toEqual(['append 1', 'checkpoint 1', 'sync']);
  await write();
  expect(happened.slice(3)).toEqual(['send 1', 'send 2', 'then', 'send 3']);
});

test('effects keep their order around a snapshot, also when more records come in between', async () => {
  const { made, happened, write } = hosted([
    step({ records: [vote], afterSync: [say(1)] }),
    step({}),
    step({ atOnce: [say(3)], records: [vote], afterSync: [say(5)] }),
    step({ atOnce: [say(4)] }),
  ]);
  made.take(input);
  await settled();
  made.takeInTurn({ type: 'snapshot', slot: 1, index: 1 }, () => happened.push('then'));
  made.take(input);
  await settled();
  await write();
  made.take(input);
  await settled();
  await write();
  const sent = happened.filter((what) => /send|then/.test(what));
  expect(sent).toEqual(['send 1', 'then', 'send 3', 'send 4', 'send 5']);
});

test('after a failure nothing takes place any more', async () => {
  const { made, happened } = hosted([step({ atOnce: [act(1), say(1)] }), step({ atOnce: [say(2)] })]);
  made.take(input);
  made.end();
  await settled();
  made.take(input);
  await settled();
  expect(happened).toEqual([]);
});
