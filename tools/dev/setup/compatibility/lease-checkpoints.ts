// A data directory whose log has a lease checkpoint, which alone tells how long its leases have been idle.
import { deepStrictEqual } from 'node:assert';
import { mock } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { freeAddresses, importPackage, until, withScratch } from './clone.js';
import { type Files, openMember, pack, unpack } from './stored-data.js';

export interface LeaseSample {
  readonly files: Files;
  /** The idle time of each lease, by id. */
  readonly idleMinutes: Readonly<Record<string, number>>;
}

/** Idle times are multiples of this. No test runs that long, so a member cannot have measured them itself. */
const stepMinutes = 10;
const stepMs = stepMinutes * 60_000;
const rounded = (ms: number): number => Math.round(ms / stepMs) * stepMinutes;

export async function writeLeaseSample(root: string): Promise<LeaseSample> {
  const files = await withScratch(async ({ dir, defer }) => {
    const { connectStore, serveStore } = await importPackage(root, 'services');
    const { http, ...members } = await freeAddresses('a1', 'http');
    // A member measures idle times by counting the ticks of an interval timer.
    mock.timers.enable({ apis: ['setInterval'] });
    defer(() => mock.timers.reset());
    const member = await serveStore({ id: 'a1', cluster: 'shop', members, data: dir, http }, () => {});
    defer(() => member.stop());
    await advance(10_000);
    for (const id of ['1', '2']) {
      const client = await connectStore([members.a1], { wait: 120_000 });
      await client.grant(6 * stepMs, { id });
      await client.close();
      await advance(stepMs);
    }
    // The snapshot discards hundreds of checkpoints, and a few new ones follow it.
    member.takeSnapshot();
    await until('a snapshot', () => member.status().snapshot > 0);
    await advance(10_000);
    await member.stop();
    return pack(dir);
  });
  const idleMinutes = await readIdleMinutes(root, files);
  deepStrictEqual(idleMinutes, { 1: 2 * stepMinutes, 2: stepMinutes });
  return { files, idleMinutes };
}

async function advance(ms: number): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += 500) {
    mock.timers.tick(500);
    await sleep(2);
  }
}

export function readIdleMinutes(root: string, files: Files): Promise<LeaseSample['idleMinutes']> {
  return withScratch(async (scratch) => {
    unpack(files, scratch.dir);
    const member = await openMember(root, scratch.dir, scratch);
    const idleMs = async (id: string): Promise<number> => {
      const reply: unknown = await member.read({ type: 'grant', id } as never);
      const { ttl, left } = reply as { ttl: number; left: number };
      return ttl - left;
    };
    // The first read waits for the log to be replayed, and the next tick adopts its checkpoints.
    const replayedMs = await idleMs('1');
    await until('a tick', async () => (await idleMs('1')) !== replayedMs);
    return { 1: rounded(await idleMs('1')), 2: rounded(await idleMs('2')) };
  });
}
