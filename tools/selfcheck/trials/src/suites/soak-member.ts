// Runs one member of a soak test, in the same way as `synod serve`. The only argument is a `SoakTask` as JSON. The process
// prints each `SoakReport` as a line of JSON, and exits when standard input ends.
import { createInterface } from 'node:readline';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { pinoLog } from '@synod/runtime';
import { type RangeReply, type ServedStore, serveStore } from '@synod/services';
import type { MemberConfiguration } from '@synod/services/internal';
import { type SoakData, soakKey, soakValue, writePasses } from '../workload/soak-data.js';

export interface SoakTask {
  readonly id: string;
  readonly configuration: MemberConfiguration;
  readonly data: SoakData;
}

export interface SoakReport {
  readonly peakRssBytes: number;
  readonly applied: number;
  readonly isLeader: boolean;
  readonly ballot: number;
  /** The slot of the member's latest snapshot. */
  readonly snapshot: number;
  /** Sent in response to a line on standard input: the number of keys that have lost a write. */
  readonly mismatchedKeys?: number;
}

const reportIntervalMs = 200;

// Ctrl-C in a terminal signals the whole process group. The parent decides when this process stops.
process.on('SIGINT', () => {});
try {
  await run(JSON.parse(process.argv[2] ?? '') as SoakTask);
  process.stdin.pause().unref();
} catch (error) {
  console.error(`synod: ${String(error).replace(/\s*\n\s*/g, ' ')}`);
  process.exit(2);
}

async function run({ id, configuration, data }: SoakTask): Promise<void> {
  const member = await serveStore(configuration, await pinoLog(id, 'warn'));
  const report = (extra: Partial<SoakReport> = {}): void => {
    const { applied, role, ballot, snapshot } = member.status();
    const peakRssBytes = 1024 * process.resourceUsage().maxRSS;
    console.log(
      JSON.stringify({ peakRssBytes, applied, isLeader: role === 'leading', ballot, snapshot, ...extra }),
    );
  };
  const stop = (): void => void member.stop().catch(() => {});
  process.on('SIGTERM', stop);
  createInterface(process.stdin)
    .on(
      'line',
      () => void countMismatchedKeys(member, data).then((mismatchedKeys) => report({ mismatchedKeys })),
    )
    .on('close', stop);
  report();
  setInterval(report, reportIntervalMs).unref();
  await member.stopped;
}

/** Compares this member's own copy of every key with what the clients wrote. */
async function countMismatchedKeys(member: ServedStore, data: SoakData): Promise<number> {
  let mismatches = 0;
  for (let index = 0; index < data.keys; index += 1) {
    const [kv] = (member.readStale({ type: 'range', key: Buffer.from(soakKey(index)) }) as RangeReply).kvs;
    // A write whose outcome was unknown is repeated, so a key's version may exceed the number of write passes.
    if (kv === undefined || kv.version < writePasses || !soakValue(data, index, writePasses).equals(kv.value))
      mismatches += 1;
    if (data.valueBytes > 65_536 || index % 256 === 0) await yieldToEventLoop();
  }
  return mismatches;
}
