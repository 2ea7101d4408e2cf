// A production trace with every record that links the log to clients and disks. Only `serveStore` writes all of them.
import { deepStrictEqual } from 'node:assert';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freeAddresses, importPackage, until, withScratch } from './clone.js';
import { type SegmentSample, validateSegments } from './samples.js';
import { pack } from './stored-data.js';

const actions = [
  'Read',
  'LocalRead',
  'Sync',
  'Commands',
  'Retry',
  'SessionsRestored',
  'Saved',
  'Restored',
  'LeaseExpired',
  'Watch',
];

export function writeClientRecordSample(root: string): Promise<SegmentSample> {
  return withScratch(async ({ dir }) => {
    const { serveStore } = await importPackage(root, 'services');
    const { a1, a2, a3, ...http } = await freeAddresses('a1', 'a2', 'a3', 'a1-http', 'a2-http', 'a3-http');
    const members = { a1, a2, a3 };
    const trace = join(dir, 'traces');
    // The second start restores the snapshots of the first.
    for (const work of [watchLeaseExpire, retryCommand]) {
      const running = await Promise.all(
        (['a1', 'a2', 'a3'] as const).map((id) =>
          serveStore(
            { id, cluster: 'shop', members, data: join(dir, id), trace, http: http[`${id}-http`] },
            () => {},
          ),
        ),
      );
      try {
        await until('a leader', () => running.every((member) => member.status().leader !== undefined));
        await work(root, Object.values(members));
        for (const member of running) {
          await member.read({ type: 'status' });
          member.takeSnapshot();
          await until('a snapshot', () => member.status().snapshot > 0);
        }
      } finally {
        await Promise.all(running.map((member) => member.stop()));
      }
    }
    const files = pack(trace);
    const text = Object.values(files).map(atob).join('');
    const missing = actions.filter((action) => !text.includes(`"action":"${action}"`));
    deepStrictEqual(missing, []);
    return { files, covered: await validateSegments(root, files) };
  });
}

async function watchLeaseExpire(root: string, addresses: readonly string[]): Promise<void> {
  const { connectStore } = await importPackage(root, 'services');
  const client = await connectStore(addresses, { wait: 120_000 });
  try {
    const leaseId = await client.grant(2000);
    for (const key of ['fruit/pears', 'fruit/plums']) await client.put(key, 'ripe', { leaseId });
    for await (const { events } of client.watch({ prefix: 'fruit/' }, { revision: 1 }))
      if (events.some(({ type }) => type === 'delete')) break;
    // A client confirms the leader itself only while its reads are frequent.
    for (let count = 0; count < 10; count++) {
      await client.get('fruit/pears');
      await sleep(20);
    }
  } finally {
    await client.close();
  }
}

/** Proposes a command twice, like a client that has lost the response. See docs/internals/storage-format.md for the entries. */
async function retryCommand(root: string, addresses: readonly string[]): Promise<void> {
  const { connectLog } = await importPackage(root, 'log');
  const client = await connectLog(addresses[0] as string);
  try {
    const session = await client.propose(entry(1, [60_000]));
    const messagePackNil = Buffer.of(0xc0);
    const command = Buffer.concat([entry(2, [session, 1, 0]), messagePackNil]);
    await client.propose(command);
    await client.propose(command);
  } finally {
    await client.close();
  }
}

function entry(tag: number, integers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(1 + 6 * integers.length, tag);
  for (const [index, integer] of integers.entries()) bytes.writeUIntBE(integer, 1 + 6 * index, 6);
  return bytes;
}
