import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { TraceReport } from '@synod/conformance';
import { type LogOptions, memoryNetwork, openLog, type ReplicatedLog } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { openProject } from '@synod/models/internal';
import { validateSegments } from '@synod/monitors/internal';
import { settled, slowElections, temporaryDir } from '@synod/testing';
import { onTestFinished } from 'vitest';

export const ids = ['a1', 'a2', 'a3'];

/** Three in-process members of a replicated log that record rotating traces in a shared directory. */
export interface TracedMembers {
  readonly directory: string;
  start(id: string, isTraced?: boolean): Promise<void>;
  stop(...which: readonly string[]): Promise<void>;
  /** Proposes `count` commands, each followed by a read, then waits until all running members have applied them. */
  write(count: number): Promise<void>;
  /** Removes a member that is not the leader, and waits until it has stopped. */
  removeFollower(): Promise<void>;
  files(): readonly string[];
}

export function tracedMembers(maxBytes?: number, common: Partial<LogOptions> = {}): TracedMembers {
  const directory = temporaryDir();
  const network = memoryNetwork(ids);
  const disks = new Map(ids.map((id) => [id, memoryLogDisk()]));
  const logs = new Map<string, ReplicatedLog>();
  onTestFinished(async () => {
    await Promise.allSettled(Array.from(logs.values(), (log) => log.stop()));
  });
  return {
    directory,
    async start(id, isTraced = true) {
      const state = { digest: 0 };
      const log = await openLog({
        id,
        members: ids,
        transport: network.transport(id),
        data: disks.get(id) ?? memoryLogDisk(),
        tick: 10,
        timing: slowElections,
        snapshotEvery: 6000,
        limits: { kept: 5 },
        snapshot: () => [String(state.digest)],
        ...(isTraced && {
          rotatingTrace: { directory, maxBytes, digests: () => ({ results: state.digest }) },
        }),
        ...common,
      });
      logs.set(id, log);
      apply(log, state).catch((error: unknown) => {
        if ((error as { readonly code?: string }).code !== 'removed') throw error;
      });
      if (logs.size === ids.length) await settled([...logs.values()]);
    },
    async stop(...which) {
      if (logs.size > 1) await settled([...logs.values()]);
      await Promise.all(which.map(async (id) => logs.get(id)?.stop()));
      for (const id of which) logs.delete(id);
    },
    async write(count) {
      const running = [...logs.values()];
      for (let i = 0; i < count; i += 1) {
        const log = running[i % running.length] as ReplicatedLog;
        await retry(() => log.propose(`secret ${i}`));
        await retry(() => log.barrier());
      }
      for (const log of running) await retry(async () => log.applied(await log.barrier()));
    },
    async removeFollower() {
      const leader = await settled([...logs.values()]);
      const id = ids.find((other) => other !== leader.status().member) as string;
      const removed = logs.get(id)?.stopped.catch(() => {});
      await leader.changeMembers({ type: 'remove', id });
      await retry(() => leader.propose('secret'));
      await removed;
      logs.delete(id);
    },
    files: () =>
      readdirSync(directory)
        .toSorted()
        .map((name) => join(directory, name)),
  };
}

async function apply(log: ReplicatedLog, state: { digest: number }): Promise<void> {
  for await (const entry of log.entries()) {
    if (entry.type === 'command') state.digest = crc32(entry.command, state.digest);
    else for await (const chunk of entry.chunks) state.digest = Number(Buffer.from(chunk).toString());
  }
}

async function retry(request: () => Promise<unknown>): Promise<unknown> {
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof Error && error.name === 'LogError')) throw error;
    }
  }
}

/** Returns the first report whose verdict is not `conforms`, or else the first report. */
export async function validate(files: readonly string[]): Promise<TraceReport> {
  const reports = await validateSegments(() => openProject(join(import.meta.dirname, '../../../../..')), {
    list: () => files,
  });
  return (reports.find(({ verdict }) => verdict !== 'conforms') ?? reports[0]) as TraceReport;
}
