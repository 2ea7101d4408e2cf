import { type ClientFlow, RuntimeError } from '@synod/runtime';
import { ending, namesOf, refuseUnknown } from '@synod/runtime/internal';
import {
  type ChangeResult,
  type ClientAnswer,
  decodeRequest,
  encodeAnswer,
  programRequest,
} from './client/client-wire.js';
import type { Beginning, Configuration, MemberChange } from './configuration/configuration.js';
import { joinOthers } from './configuration/join.js';
import { type Succession, succession } from './configuration/succession.js';
import { barrierError, LogError, lengthError, outcomeError } from './log-errors.js';
import { checkLogOptions, type LogOptions, membersOf } from './log-options.js';
import type { LogStanding, LogStatus } from './log-status.js';
import { overTcp, withoutStrangers } from './log-transport.js';
import { memoryLogDisk } from './memory-store.js';
import { type EntriesOptions, type LogEntry, Program } from './program/entries.js';
import { diskIn, diskInMemory, type MemberDisk } from './storage/member-disk.js';

/** One member of a replicated log. */
export interface ReplicatedLog {
  /**
   * Has a command executed by all members.
   *
   * @returns its place among all commands: the first one has the index 1
   * @throws LogError `not-executed` if it never will be, or `outcome-unknown`
   */
  propose(command: Uint8Array | string): Promise<number>;
  /**
   * Asks from which index on a read is current: a program that has applied it knows everything that was acknowledged
   * before the call.
   *
   * @throws LogError if no majority could tell: ask again
   */
  barrier(): Promise<number>;
  /**
   * Goes through the log: its commands in their order, and a snapshot where commands are gone. The program applies an
   * entry before it asks for the next one. There is one reader at a time, and each entry is given once.
   *
   * The loop ends when the log stops. If the member fails, it throws the reason.
   */
  entries(options?: EntriesOptions): AsyncIterableIterator<LogEntry>;
  /** Resolves when the program has applied the command at this index. */
  applied(index: number): Promise<void>;
  /**
   * Has a snapshot taken now, whatever came since the last one. `status().snapshot` tells when it is there: before a copy
   * of the folder is made, for example.
   */
  takeSnapshot(): void;
  status(): LogStatus;
  /** The ballot in which this member takes part; undefined if it takes no part. It costs less than `status`. */
  standing(): LogStanding | undefined;
  /**
   * Changes the members while the log goes on. Only the leader does it.
   *
   * @returns the members that go on
   * @throws RuntimeError `members` if the change is refused: one sentence says why. LogError as `propose`
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /**
   * Has another member lead, if this one does. Resolves when that one leads, or none could soon. This member goes on, and passes
   * commands on: a program may send its clients away before it stops.
   *
   * @param to the member that is to lead (default: the one that is furthest)
   */
  handOver(to?: string): Promise<void>;
  /** Has another member lead, if this one does; finishes what has begun, and closes everything. */
  stop(): Promise<void>;
  /** Resolves when the member has stopped. Rejects with the reason if it had to. */
  readonly stopped: Promise<void>;
}

const entriesNames = namesOf<EntriesOptions>()('after skipped');

/** The bytes of commands that may wait for the program. */
const mostUnread = 67_108_864;

/**
 * Opens a log and joins its other members. The options name the first members: where they have changed, the disk knows them.
 * A node with an empty folder that the others do not know waits until it is added.
 *
 * @throws RuntimeError if the options, the folder or the address cannot be used: one sentence says why
 */
export async function openLog(options: LogOptions): Promise<ReplicatedLog> {
  checkLogOptions(options);
  const { unread = mostUnread } = options;
  // A node that waits to be added has none yet.
  let line: Succession | undefined;
  const log = withoutStrangers(options.log ?? (() => {}), () => line?.status.configuration === 1);
  const disk = diskOf(options);
  const found = await disk.latest();
  const first = membersOf(
    found?.beginning === undefined ? options : { ...options, ...laterMembers(found.beginning, options) },
  );
  const joined = found === undefined ? await joinOthers(options, disk, log) : undefined;
  const transport = joined?.transport ?? options.transport ?? overTcp({ ...options, log }, first);
  options.metrics?.connections(transport.statistics);
  const reader = new Program(unread);
  const end = ending({
    idle: async () => line?.idle(),
    async close(isFailure) {
      const reason = isFailure ? { error: failure } : undefined;
      await line?.stop(reason);
      reader.end(reason);
    },
  });
  let failure: unknown;
  const fail = (error: unknown): void => {
    // Whoever stops hears of it when the store is closed.
    if (end.begun) return;
    failure = error;
    end.fail(error);
  };
  try {
    line = await succession({
      options,
      members: first,
      transport,
      disk,
      beginning: joined?.beginning ?? found?.beginning,
      program: reader,
      log,
      fail,
      answer(request, answer, gone, flow) {
        if (line === undefined) return;
        if (request[0] === programRequest) options.onRequest?.(request, answer, gone, flow);
        else serve(line, request, answer, flow, end.begun);
      },
    });
    await joined?.over();
  } catch (error) {
    fail(error);
    await end.ended;
  }
  return logOf(line as Succession, reader, end, options.maxCommandBytes);
}

/** The members that the disk knows, as options would name them. Where this one listens, only the options know: it may have moved. */
function laterMembers(
  { configuration: { members } }: Beginning,
  { id, members: given, listen }: LogOptions,
): Pick<LogOptions, 'members' | 'listen'> {
  const all = Object.entries(members);
  const isList = all.some(([, { address }]) => address === '');
  const own = listen ?? (Array.isArray(given) ? undefined : (given as Readonly<Record<string, string>>)[id]);
  return {
    members: isList
      ? all.map(([member]) => member)
      : Object.fromEntries(all.map(([member, { address }]) => [member, address])),
    ...(own !== undefined && { listen: own }),
  };
}

function diskOf({ data, id, cluster = 'log', transport }: LogOptions): MemberDisk {
  // Members of one process, as in tests, are reached by a transport of theirs.
  if (data === undefined && transport === undefined) {
    const message = `${id} keeps nothing on a disk: when its process ends, all is gone, and it cannot come back. Give it a folder as "data", or memoryLogDisk() if it may be so.`;
    process.emitWarning(message, { type: 'SynodWarning', code: 'no-data' });
  }
  return typeof data === 'string' ? diskIn(data, id, cluster) : diskInMemory(data ?? memoryLogDisk());
}

function logOf(
  line: Succession,
  reader: Program,
  end: ReturnType<typeof ending>,
  maxCommandBytes: number | undefined,
): ReplicatedLog {
  const ask = (command?: Uint8Array): Promise<number> =>
    new Promise((resolve, reject) => {
      const wrong = command && lengthError(command, maxCommandBytes);
      const errorFor = command === undefined ? barrierError : outcomeError;
      if (end.begun || wrong !== undefined)
        return reject(wrong ?? errorFor(line.status.member, 'not-executed'));
      line.ask(command, (outcome) => {
        if (outcome.type === 'executed') resolve(outcome.index);
        else reject(errorFor(line.status.member, outcome.type));
      });
    });
  let stopping: Promise<void> | undefined;
  return {
    // Members take the bytes at different moments, and the caller may write something else into its own.
    propose: (command) =>
      ask(typeof command === 'string' ? new TextEncoder().encode(command) : new Uint8Array(command)),
    barrier: () => ask(),
    entries(options) {
      refuseUnknown(options, entriesNames, 'entries');
      return reader.entries(options);
    },
    applied: (index) => reader.applied(index),
    takeSnapshot: () => reader.takeSnapshot(),
    status: () => line.status,
    standing: () => line.standing,
    changeMembers: (change) => line.changeMembers(change),
    handOver: (to) => line.handOver(to),
    stop() {
      stopping ??= end.begun ? end.stop() : line.handOver().then(() => end.stop());
      return stopping;
    },
    stopped: end.ended,
  };
}

/** A membership change is a few names and addresses. Parsing megabytes of JSON could take gigabytes. */
const maxChangeLength = 65_536;

/** Answers a client over TCP. A member that is stopping takes nothing new. */
function serve(
  line: Succession,
  bytes: Uint8Array,
  answer: (bytes: Uint8Array) => void,
  flow: ClientFlow | undefined,
  isStopping: boolean,
): void {
  const request = decodeRequest(bytes);
  if (request === undefined) return;
  const { id, type } = request;
  const isRefused = isStopping || (type === 'propose' && lengthError(request.command) !== undefined);
  if (type === 'status') return answer(encodeAnswer({ id, type, status: JSON.stringify(line.status) }));
  const { length } = bytes;
  if (isRefused || flow?.reserve(length) === false) return answer(encodeAnswer({ id, type: 'not-executed' }));
  const finish = (result: ClientAnswer): void => {
    flow?.release(length);
    answer(encodeAnswer(result));
  };
  if (type === 'members')
    void changed(line, request.change).then((result) => finish({ id, type, result: JSON.stringify(result) }));
  else line.ask(type === 'propose' ? request.command : undefined, (outcome) => finish({ id, ...outcome }));
}

/** Changes the members for a client. */
async function changed(line: Succession, change: string): Promise<ChangeResult> {
  if (change.length > maxChangeLength)
    return {
      refused: { code: 'members', message: `the change is longer than ${maxChangeLength} characters.` },
    };
  try {
    return { configuration: await line.changeMembers(JSON.parse(change) as MemberChange) };
  } catch (error) {
    const code = error instanceof RuntimeError || error instanceof LogError ? error.code : 'members';
    return { refused: { code, message: error instanceof Error ? error.message : String(error) } };
  }
}
