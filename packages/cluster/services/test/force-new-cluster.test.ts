import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryNetwork } from '@synod/log';
import { forceNewCluster } from '@synod/log/internal';
import {
  type CommandContext,
  replicate,
  type ServiceMember,
  type StateMachine,
  store,
} from '@synod/services';
import { afterEach, beforeEach, expect, test } from 'vitest';

let data: string;
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'synod-alone-'));
});
afterEach(() => rmSync(data, { recursive: true }));

async function start<C, A, Q, R>(create: () => StateMachine<C, A, Q, R>): Promise<ServiceMember<C, A, Q, R>> {
  const transport = memoryNetwork(['a1']).transport('a1');
  return replicate(create, { id: 'a1', members: ['a1'], data, transport, tick: 5, log: () => {} });
}

const force = (): ReturnType<typeof forceNewCluster> =>
  forceNewCluster({ folder: data, node: 'a1', cluster: 'log', address: '' });

const skippedCount = 1_000_000_000;

test('after forceNewCluster, no revision is reused, and older revisions are reported as compacted', async () => {
  const key = Buffer.from('job');
  const put = { type: 'put', key, value: key } as const;
  let member = await start(store);
  const { revision } = await member.execute(put);
  await member.stop();
  let skipped = 0;
  for (const round of [1, 2]) {
    skipped += (await force()).configuration.skipped ?? 0;
    member = await start(store);
    const before = { type: 'range', key, revision } as const;
    await expect(member.read(before)).rejects.toMatchObject({ code: 'compacted' });
    const next = await member.execute(put);
    expect(next.revision).toBe(revision + skipped + round);
    await member.stop();
  }
  // Only the first start after `forceNewCluster` skips revisions.
  member = await start(store);
  expect(await member.execute(put)).toEqual({ type: 'put', revision: revision + skipped + 3 });
  await member.stop();
});

/** Issues numbers from its own counter, and returns the index and session of each command. */
function ticketCounter(): StateMachine<string, readonly number[], void, number> {
  let last = 0;
  return {
    apply: (_, { index, session }: CommandContext) => [(last += 1), index, session],
    query: () => last,
    snapshot: () => [String(last)],
    async restore(chunks) {
      let text = '';
      for await (const chunk of chunks) text += Buffer.from(chunk).toString();
      last = Number(text);
    },
    renumber: (by) => {
      last += by;
    },
  };
}

test('after forceNewCluster, no application counter value, log index or session id is reused', async () => {
  let member = await start(ticketCounter);
  const first = await member.execute('x');
  await member.stop();
  await force();
  member = await start(ticketCounter);
  const next = await member.execute('x');
  for (const [i, number] of next.entries()) expect(number).toBeGreaterThan(skippedCount + (first[i] ?? 0));
  expect(member.status().different).toBeUndefined();
  await member.stop();
});
