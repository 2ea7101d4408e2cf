import { realpath, stat } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { createBackup, openBackup, type SnapshotWriter } from '@synod/log';
import { type ChannelOptions, RuntimeError } from '@synod/runtime';
import { checkOptions, type Kinds } from '@synod/runtime/internal';
import type { BackupPiece, BackupPlace } from '../server/send-backup.js';
import type { ServiceAnswer } from '../server/service-wire.js';
import { ServiceError } from '../service-errors.js';
import { membersAt } from './client-members.js';
import { answersTo } from './follow-changes.js';
import { type Dial, dialWith, type Follow, linkOver, statusOver } from './member-link.js';
import { checkAddresses, unlessAborted } from './service-client-options.js';

/** Options of a backup. Times are in milliseconds. */
export interface BackUpOptions extends Omit<ChannelOptions, 'limits' | 'admin'> {
  /** A member that gives nothing for so long is given up, and the next one is asked (default 30000). */
  readonly timeout?: number;
  /** Gives the backup up: then it rejects with the reason of the signal. */
  readonly signal?: AbortSignal;
}

const known: Kinds<BackUpOptions> = {
  timeout: 'time',
  signal: 'signal',
  cluster: 'text',
  connectTimeout: 'time',
  tls: 'object',
};

/** A backup that is whole and durable. */
export interface BackedUp extends BackupPlace {
  readonly file: string;
  /** The number of bytes of the state. */
  readonly bytes: number;
}

/**
 * Writes the state of a replicated application to a file: everything that was acknowledged before the call, and nothing of a
 * command that is half done. The members go on meanwhile. The file gets its name when it is whole and durable; an older
 * backup of that name stays until then.
 *
 * @param addresses those of its members, or of some of them
 * @throws RuntimeError or ServiceError if there is no backup: one sentence says why
 */
export async function backUp(
  addresses: readonly string[],
  file: string,
  options: BackUpOptions = {},
): Promise<BackedUp> {
  checkAddresses(addresses);
  checkOptions(options, known, 'backUp');
  const { timeout = 30_000, signal, ...channel } = options;
  const given = { file: await placeOf(file), timeout, ...(signal && { signal }) };
  return { ...(await backUpOver(addresses, dialWith(channel), given)), file };
}

interface Wanted extends Required<Pick<BackUpOptions, 'timeout'>>, Pick<BackUpOptions, 'signal'> {
  readonly file: string;
}

/** Asks one member after the other for a backup, the leader last: it has the most to do. */
export async function backUpOver(
  addresses: readonly string[],
  dial: Dial,
  wanted: Wanted,
): Promise<BackedUp> {
  const { signal } = wanted;
  const members = membersAt(addresses, dial);
  const status = await unlessAborted(signal, Promise.resolve(members.link()).then(statusOver)).finally(() =>
    members.close(),
  );
  const { leader = '', addresses: all = {} } = status ?? {};
  const { [leader]: last, ...others } = all;
  const order = new Set([...Object.values(others), ...(last === undefined ? [] : [last]), ...addresses]);
  let problem: unknown;
  for (const address of order) {
    try {
      return await receive(address, dial, wanted);
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof RuntimeError && error.code.startsWith('disk-')) throw error;
      problem = error;
    }
  }
  throw problem;
}

/** Writes the backup that one member gives. */
async function receive(address: string, dial: Dial, { file, timeout, signal }: Wanted): Promise<BackedUp> {
  const channel = await dial(address, signal);
  const link = linkOver(channel);
  const late = new AbortController();
  const later = (): ReturnType<typeof setTimeout> => setTimeout(() => late.abort(), timeout);
  let timer = later();
  let heard: Heard = 'nothing';
  const ask = (hear: (answer: ServiceAnswer | undefined) => void): Follow => {
    const take = (answer: ServiceAnswer | undefined): void => {
      heard = answer?.type ?? 'lost';
      hear(answer);
    };
    const asked = link.follow(new Uint8Array(), take, 'backup');
    // Answers come in their order: a member that says how it is, and nothing before that, has passed the request over.
    const tellOlder = async (): Promise<void> => {
      const status = await statusOver(link);
      if (status === undefined || heard !== 'nothing') return;
      heard = 'older';
      late.abort();
    };
    void tellOlder();
    return asked;
  };
  const written = backupIn(file);
  try {
    const end = signal === undefined ? late.signal : AbortSignal.any([signal, late.signal]);
    for await (const piece of answersTo(ask, end)) {
      // The time that this disk takes is not the member's.
      clearTimeout(timer);
      const done = await written.take(piece as BackupPiece);
      if (done !== undefined) return done;
      timer = later();
    }
    throw failure(channel.node, heard);
  } finally {
    clearTimeout(timer);
    await written.discard();
    await link.close();
  }
}

/** Takes the pieces of a backup, and writes them to a file. */
function backupIn(file: string): {
  /** Returns the backup with the last piece, when it is durable. @throws RuntimeError if the file can't be written */
  readonly take: (piece: BackupPiece) => Promise<BackedUp | undefined>;
  /** Removes a backup that is not whole. */
  readonly discard: () => Promise<void>;
} {
  let place: BackupPlace | undefined;
  let writer: SnapshotWriter | undefined;
  let [bytes, checksum] = [0, 0];
  return {
    async take(piece) {
      if (piece instanceof Uint8Array) {
        bytes += piece.length;
        checksum = crc32(piece, checksum);
        await writer?.write(piece);
      } else if (piece !== null && 'index' in piece) {
        place = piece;
        const { member: node, ...more } = piece;
        writer = await createBackup(file, { ...more, node, taken: new Date().toISOString() });
      } else if (piece !== null && place !== undefined) {
        if (piece.bytes !== bytes || piece.checksum !== checksum) throw failure(place.member, 'result');
        await writer?.commit();
        writer = undefined;
        return { ...place, file, bytes };
      }
      return undefined;
    },
    discard: async () => writer?.discard(),
  };
}

/** The last thing that a member said. */
type Heard = ServiceAnswer['type'] | 'nothing' | 'lost' | 'older';

function failure(member: string, heard: Heard): ServiceError {
  const reasons: Readonly<Partial<Record<Heard, string>>> = {
    older: `${member} runs an older version, which gives no backups: run this one there, too.`,
    lost: `the connection to ${member} was lost before the backup was whole: try again.`,
    unavailable: `${member} could come to no current state: see whether a majority of the members runs.`,
    result: `the backup that ${member} sent did not come whole: try again.`,
  };
  const message = reasons[heard] ?? `${member} gave no backup in time: try again later.`;
  return new ServiceError('no-backup', message);
}

/**
 * The place of a backup. A link is followed: what it leads to is replaced, and not the link.
 *
 * @throws RuntimeError if something else than a backup has the name
 */
async function placeOf(file: string): Promise<string> {
  const found = await stat(file).catch(() => undefined);
  if (found === undefined) return file;
  const refuse = (what: string): RuntimeError =>
    new RuntimeError('not-a-backup', `${file} is there already, and is ${what}: give another name.`);
  if (!found.isFile()) throw refuse(found.isDirectory() ? 'a folder' : 'no file');
  const path = await realpath(file);
  if (found.size === 0) return path;
  const old = await openBackup(path).catch(() => undefined);
  if (old === undefined) throw refuse('no whole backup');
  await old.close();
  return path;
}
