// One member in a process of its own. Its only argument is the options as JSON. It ends when standard input does: so it never
// outlives whoever started it.
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type {
  RangeReply,
  Replicated,
  ReplicateOptions,
  StoreAnswer,
  StoreCommand,
  StoreQuestion,
  StoreReply,
} from '@synod/services';
import { badDisk, brokenNetwork, makeClocksWrong, noTrouble } from './member-faults.js';
import type { MemberAnswer, MemberMessage, MemberTask } from './trial-members.js';

type Store = Replicated<StoreCommand, StoreAnswer, StoreQuestion, StoreReply>;

/** The longest message between members, and what may wait for one of them, in bytes. */
const room = { frame: 67_108_864, queue: 134_217_728 };

// A terminal interrupts all processes. Whoever started this one says when it is to stop.
process.on('SIGINT', () => {});
try {
  const task = JSON.parse(process.argv[2] ?? '') as MemberTask;
  await (task.program === 'log' ? runLog(task) : runStore(task));
  process.stdin.pause().unref();
} catch (error) {
  const isExpected = error instanceof Error && 'code' in error;
  console.error(isExpected ? `synod: ${error.message.replace(/\s*\n\s*/g, ' ')}` : error);
  process.exit(2);
}

/** Says that a member can be reached, and waits until it was told to stop. @throws what it could not go on after */
async function untilStopped(
  { id, options }: MemberTask,
  member: { readonly stop: () => Promise<void>; readonly stopped: Promise<void> },
): Promise<void> {
  const stop = (): void => void member.stop().catch(() => {});
  process.on('SIGTERM', stop);
  process.stdin.once('end', stop).once('error', stop).resume();
  // Whoever started it may be gone already.
  if (process.stdin.readableEnded) stop();
  console.log(`${id} is ready at ${options.members[id]}`);
  await member.stopped;
}

/** A log whose program keeps all commands, one a line. */
async function runLog(task: MemberTask): Promise<void> {
  const [{ openLog }, { pinoLog }] = await Promise.all([import('@synod/log'), import('@synod/runtime')]);
  const { id, options } = task;
  let lines: string[] = [];
  const log = await openLog({
    ...options,
    id,
    log: await pinoLog(id, 'warn'),
    *snapshot() {
      const piece = 10_000;
      for (let from = 0; from < lines.length; from += piece)
        yield `${lines.slice(from, from + piece).join('\n')}\n`;
    },
  });
  const follow = async (): Promise<void> => {
    for await (const entry of log.entries()) {
      if (entry.type === 'command') {
        lines.push(Buffer.from(entry.command).toString());
        continue;
      }
      const pieces: Uint8Array[] = [];
      for await (const piece of entry.chunks) pieces.push(piece);
      lines = Buffer.concat(pieces).toString().split('\n').slice(0, -1);
    }
  };
  // If the member fails, both say why.
  await Promise.all([untilStopped(task, log), follow()]);
  writeFileSync(task.commands, lines.map((line) => `${line}\n`).join(''));
}

/** A store. A faulty one has the troubles that it is told of, a line of JSON each. */
async function runStore(task: MemberTask): Promise<void> {
  const { id, program, commands, options } = task;
  let trouble = noTrouble;
  let member: Store | undefined;
  const troubles = (): typeof trouble => trouble;
  const isFaulty = program === 'faulty store';
  if (isFaulty) {
    createInterface(process.stdin).on('line', (line) => {
      const told = JSON.parse(line) as MemberMessage;
      if ('trouble' in told) trouble = told.trouble;
      else void answer(member, told);
    });
    makeClocksWrong(troubles);
  }
  // The packages are loaded when the clocks are wrong already.
  const [{ pinoLog }, { replicate, store }] = await Promise.all([
    import('@synod/runtime'),
    import('@synod/services'),
  ]);
  const log = await pinoLog(id, 'warn');
  const started = await replicate(store, {
    ...options,
    id,
    log,
    compareEvery: 1000,
    ...(isFaulty ? await faultyParts(task, log, troubles) : { check: false }),
  });
  member = started;
  let difference: unknown;
  started.events.once('different', (found) => {
    difference = found;
    void started.stop();
  });
  await untilStopped(task, started);
  if (difference !== undefined)
    throw Object.assign(new Error(`members came to different states: ${JSON.stringify(difference)}`), {
      code: 'different',
    });
  writeFileSync(commands, keysIn(started));
}

/** The disk and the network of a store that has troubles. */
async function faultyParts(
  { id, options: { members, data } }: MemberTask,
  log: NonNullable<ReplicateOptions['log']>,
  troubles: () => typeof noTrouble,
): Promise<Pick<ReplicateOptions, 'data' | 'transport'>> {
  const [{ openLogStorage }, { nodeDisk, parseAddress, tcpTransport }, { clusterOf }] = await Promise.all([
    import('@synod/log'),
    import('@synod/runtime'),
    import('@synod/roles'),
  ]);
  const cluster = clusterOf(Object.keys(members).toSorted(), { name: 'log' });
  const addresses = Object.fromEntries(
    Object.entries(members).flatMap(([member, text]) => {
      const address = parseAddress(text);
      return address === undefined ? [] : [[member, address]];
    }),
  );
  const disk = await openLogStorage({ folder: data, node: id, cluster, disk: badDisk(nodeDisk, troubles) });
  const transport = tcpTransport({ id, cluster, addresses, limits: room, logConfiguration: 1, log });
  return {
    data: { open: () => disk, beginning: undefined, later: () => undefined },
    transport: brokenNetwork(transport, troubles),
  };
}

/** Says on standard output what the store has now. */
async function answer(
  member: Store | undefined,
  { question, key }: Exclude<MemberMessage, { readonly trouble: unknown }>,
): Promise<void> {
  let said: MemberAnswer = { question };
  try {
    const reply = (await member?.read({ type: 'range', key: Buffer.from(key) })) as RangeReply | undefined;
    const value = reply?.kvs[0]?.value;
    if (reply !== undefined) said = { question, value: value ? Buffer.from(value).toString() : null };
  } catch {
    // Without a value it could not tell.
  }
  console.log(JSON.stringify(said));
}

/** All keys of the store, one a line, as this member has them. */
function keysIn(member: Store): string {
  const all = Uint8Array.of(0);
  const { kvs } = member.readStale({ type: 'range', key: all, rangeEnd: all }) as RangeReply;
  return kvs
    .map((kv) => `${quoted(kv.key)} ${quoted(kv.value)} ${kv.createRevision} ${kv.modRevision} ${kv.lease}\n`)
    .join('');
}

function quoted(bytes: Uint8Array): string {
  return JSON.stringify(Buffer.from(bytes).toString());
}
