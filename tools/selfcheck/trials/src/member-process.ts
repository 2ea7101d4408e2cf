// Runs one member of a store in its own process.
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type {
  RangeReply,
  ReplicateOptions,
  ServiceMember,
  StoreCommand,
  StoreQuery,
  StoreReply,
  StoreResult,
} from '@synod/services';
import { runMember, untilStopped } from '@synod/trace/member/internal';
import type { MemberMessage, ReadResponse, StoreTask } from './cluster.js';
import { isInjected, withCorruption } from './faults/corrupted-value.js';
import { installFailedAllocation } from './faults/failed-allocation.js';
import { faultyDisk, faultyTransport, installClockSkew, noFaults } from './faults/in-process.js';

type Store = ServiceMember<StoreCommand, StoreResult, StoreQuery, StoreReply>;

/** The maximum peer message size and per-peer send queue size, in bytes. */
const transportLimits = { frame: 67_108_864, queue: 134_217_728 };

await runMember(runStore);

/**
 * Runs a key-value store. With fault injection (`faulty store`), it receives fault settings (`trouble`) and read
 * requests on standard input, one JSON object per line.
 */
async function runStore(task: StoreTask): Promise<void> {
  const { id, program, commands: dumpFile, options } = task;
  let faults = noFaults;
  let member: Store | undefined;
  const currentFaults = (): typeof faults => faults;
  const isFaulty = program === 'faulty store';
  if (isFaulty) {
    createInterface(process.stdin).on('line', (line) => {
      const message = JSON.parse(line) as MemberMessage;
      if ('trouble' in message) faults = message.trouble;
      else void respond(member, message);
    });
    installClockSkew(currentFaults);
  }
  // Load the packages only after the clocks have been patched.
  const [{ pinoLog }, { replicate, store }] = await Promise.all([
    import('@synod/runtime'),
    import('@synod/services'),
  ]);
  const log = await pinoLog(id, 'warn');
  const started = await replicate(() => withCorruption(store(), () => member?.status().disk), {
    ...options,
    id,
    log,
    compareEvery: 1000,
    ...(isFaulty ? await faultyIo(task, log, currentFaults) : { check: false }),
  });
  member = started;
  installFailedAllocation(() => started.readStale({ type: 'status' }));
  let divergence: unknown;
  started.events.on('different', (details) => {
    if (isInjected(details, options.data)) return;
    divergence = details;
    void started.stop();
  });
  await untilStopped(task, started);
  if (divergence !== undefined)
    throw Object.assign(new Error(`the members' states have diverged: ${JSON.stringify(divergence)}`), {
      code: 'different',
    });
  writeFileSync(dumpFile, dumpKeys(started));
}

/** Creates the storage and the transport of a store, with fault injection. */
async function faultyIo(
  { id, options: { members, data } }: StoreTask,
  log: NonNullable<ReplicateOptions['log']>,
  currentFaults: () => typeof noFaults,
): Promise<Pick<ReplicateOptions, 'data' | 'transport'>> {
  const [{ openLogStorage }, { nodeDisk, parseAddress }, { tcpTransport }, { clusterOf }] = await Promise.all(
    [
      import('@synod/log/internal'),
      import('@synod/runtime/internal'),
      import('@synod/runtime'),
      import('@synod/roles'),
    ],
  );
  const cluster = clusterOf(Object.keys(members).toSorted(), { name: 'log' });
  const addresses = Object.fromEntries(
    Object.entries(members).flatMap(([member, text]) => {
      const address = parseAddress(text);
      return address === undefined ? [] : [[member, address]];
    }),
  );
  const disk = await openLogStorage({
    folder: data,
    node: id,
    cluster,
    disk: faultyDisk(nodeDisk, currentFaults),
  });
  const transport = tcpTransport({
    id,
    cluster,
    addresses,
    limits: transportLimits,
    logConfiguration: 1,
    log,
  });
  return {
    // Membership never changes, so there is no earlier configuration (`beginning`) and no later one.
    data: { open: () => disk, beginning: undefined, later: () => undefined },
    transport: faultyTransport(transport, currentFaults),
  };
}

/** Reads a key linearizably, and prints the response on standard output. */
async function respond(
  member: Store | undefined,
  { question: requestId, key }: Exclude<MemberMessage, { readonly trouble: unknown }>,
): Promise<void> {
  let response: ReadResponse = { question: requestId };
  try {
    const reply = (await member?.read({ type: 'range', key: Buffer.from(key) })) as RangeReply | undefined;
    const value = reply?.kvs[0]?.value;
    if (reply !== undefined)
      response = { question: requestId, value: value ? Buffer.from(value).toString() : null };
  } catch {
    // A response without a value means that the read failed.
  }
  console.log(JSON.stringify(response));
}

/** Dumps this member's local copy of all keys, one per line. */
function dumpKeys(member: Store): string {
  const allKeys = Uint8Array.of(0);
  const { kvs } = member.readStale({ type: 'range', key: allKeys, rangeEnd: allKeys }) as RangeReply;
  return kvs
    .map((kv) => `${quoted(kv.key)} ${quoted(kv.value)} ${kv.createRevision} ${kv.modRevision} ${kv.lease}\n`)
    .join('');
}

function quoted(bytes: Uint8Array): string {
  return JSON.stringify(Buffer.from(bytes).toString());
}
