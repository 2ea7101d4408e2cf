import { type LogEntry, type LogOptions, memoryNetwork, openLog, type ReplicatedLog } from '@synod/log';
import { settled, slowElections } from '@synod/testing';
import { onTestFinished } from 'vitest';
import { memoryLogDisk } from '../src/memory-store.js';

/** A member whose application keeps all commands in a list. */
export interface TestMember {
  readonly log: ReplicatedLog;
  readonly status: ReplicatedLog['status'];
  readonly commands: readonly string[];
  /** The indexes of the snapshots that it restored. */
  readonly snapshots: readonly number[];
  /** Resolves when iteration over the log entries ends, with the error if there was one. */
  readonly ended: Promise<unknown>;
}

/** Members in one process, whose disks outlive them. */
export interface TestMembers {
  /** Starts a1, a2 and a3, and waits until they have settled. */
  startAll(): Promise<readonly [TestMember, TestMember, TestMember]>;
  /** @param reads whether the application reads the entries */
  start(id: string, options?: Partial<LogOptions>, reads?: boolean): Promise<TestMember>;
  /** Replaces a member's disk with an empty one for its next start. */
  loseDisk(id: string): void;
}

export function testMembers(common: Partial<LogOptions> = {}): TestMembers {
  const ids = ['a1', 'a2', 'a3'];
  const network = memoryNetwork(ids);
  const disks = new Map(ids.map((id) => [id, memoryLogDisk()]));
  return {
    async startAll() {
      const members = await Promise.all([this.start('a1'), this.start('a2'), this.start('a3')]);
      await settled(members);
      return members;
    },
    loseDisk: (id) => void disks.set(id, memoryLogDisk()),
    async start(id, options = {}, reads = true) {
      const commands: string[] = [];
      const snapshots: number[] = [];
      const log = await openLog({
        id,
        members: ids,
        transport: network.transport(id),
        data: disks.get(id) ?? memoryLogDisk(),
        tick: 10,
        // Half a minute, so that a slow machine does not cause timeouts.
        timing: { ...slowElections, requestTimeout: 3000 },
        snapshot: () => commands.map((command) => `${command}\n`),
        ...common,
        ...options,
      });
      onTestFinished(() => log.stop().catch(() => {}));
      const apply = async (entry: LogEntry): Promise<void> => {
        if (entry.type === 'command') {
          commands.push(Buffer.from(entry.command).toString());
          return;
        }
        const chunks: Uint8Array[] = [];
        for await (const chunk of entry.chunks) chunks.push(chunk);
        commands.splice(0, Infinity, ...Buffer.concat(chunks).toString().split('\n').slice(0, -1));
        snapshots.push(entry.index);
      };
      const read = async (): Promise<unknown> => {
        try {
          for await (const entry of log.entries()) await apply(entry);
          return undefined;
        } catch (error) {
          return error;
        }
      };
      return {
        log,
        status: () => log.status(),
        commands,
        snapshots,
        ended: reads ? read() : Promise.resolve(),
      };
    },
  };
}

/** Waits until a member has applied everything that was acknowledged. */
export async function caughtUp({ log }: TestMember): Promise<void> {
  for (;;) {
    try {
      await log.applied(await log.barrier());
      return;
    } catch (error) {
      if (!(error instanceof Error && error.name === 'LogError')) throw error;
    }
  }
}
