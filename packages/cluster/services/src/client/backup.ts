import { realpath, stat } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { createBackup, openBackup, type SnapshotWriter } from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import type { ChannelOptions } from '@synod/runtime/internal';
import { checkOptions, type OptionKinds } from '@synod/runtime/internal';
import { type BackupInfo, type BackupMessage, unverifiedFlag } from '../protocol/backup.js';
import { ServiceError } from '../protocol/errors.js';
import type { ServiceResponse } from '../protocol/messages.js';
import type { ServiceStatus } from '../protocol/status.js';
import { unlessAborted, withTimeout } from '../util/async.js';
import { connectToCluster } from './cluster-connection.js';
import {
  createDialer,
  createMemberConnection,
  type Dial,
  type ResponseStream,
  requestStatus,
} from './member-connection.js';
import { checkAddresses } from './options.js';
import { replaceBackup, requireUnused } from './replace-backup.js';
import { streamResponses } from './subscription.js';

/** Options of `backUp`. Durations are in milliseconds. */
export interface BackupOptions extends Omit<ChannelOptions, 'limits' | 'admin'> {
  /** If a member sends nothing for this long, the next member is tried (default 30000). */
  readonly timeout?: number;
  /** Cancels the backup, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /**
   * Takes the state of this member as it is, even during a dispute, in quarantine or without a quorum. It may be wrong or
   * out of date, so the backup is marked as unverified, and never replaces another backup.
   */
  readonly unverifiedFrom?: string;
}

const optionKinds: OptionKinds<BackupOptions> = {
  timeout: 'durationMs',
  signal: 'signal',
  unverifiedFrom: 'string',
  cluster: 'string',
  connectTimeout: 'durationMs',
  tls: 'object',
};

/** A complete, durable backup. */
export interface BackupResult extends BackupInfo {
  readonly file: string;
  /** The size of the state, in bytes. */
  readonly bytes: number;
  /** Set if the state is unconfirmed, or if the backup that the file held was kept. It says why, and under which name. */
  readonly warning?: string;
}

/**
 * Writes a consistent snapshot of a replicated application to a file. It includes every write that was acknowledged
 * before the call, and the cluster stays available meanwhile. The file is replaced atomically once the backup is
 * complete and durable. If it held a backup that the new one does not supersede, that is kept under another name.
 *
 * @param addresses the addresses of some or all members
 * @throws RuntimeError or ServiceError if the backup fails
 */
export async function backUp(
  addresses: readonly string[],
  file: string,
  options: BackupOptions = {},
): Promise<BackupResult> {
  checkAddresses(addresses);
  checkOptions(options, optionKinds, 'backUp');
  const { timeout = 30_000, signal, unverifiedFrom, ...channel } = options;
  const target = { file: await resolveBackupPath(file), timeout, ...(signal && { signal }) };
  const dial = createDialer(channel);
  if (unverifiedFrom === undefined) return { ...(await backUpFromAny(addresses, dial, target)), file };
  await requireUnused(file);
  const address = await findMember(unverifiedFrom, addresses, dial, target);
  return { ...(await download(address, dial, { ...target, isUnverified: true }, [])), file };
}

interface BackupTarget extends Required<Pick<BackupOptions, 'timeout'>>, Pick<BackupOptions, 'signal'> {
  readonly file: string;
  readonly isUnverified?: true;
}

/** Finds the address of a member. It needs no leader, and only that member has to be running if its address is given. */
async function findMember(
  id: string,
  addresses: readonly string[],
  dial: Dial,
  { signal, timeout }: BackupTarget,
): Promise<string> {
  const candidates = new Set(addresses);
  for (const address of candidates) {
    const channel = await dial(address, signal).catch(() => signal?.throwIfAborted());
    if (channel === undefined) continue;
    const connection = createMemberConnection(channel);
    const status = await unlessAborted(
      signal,
      withTimeout(timeout, requestStatus(connection), () => undefined).catch(() => undefined),
    ).finally(() => connection.close());
    // A node that is waiting for its state would send an empty one.
    if (status?.member === id && status.joining === undefined) return address;
    if (status !== undefined && Object.hasOwn(status.addresses, id))
      candidates.add(status.addresses[id] as string);
  }
  throw new ServiceError(
    'no-backup',
    `no backup was taken: ${id} is unreachable, has no state, or is not a member. Run "synod status".`,
  );
}

/** Tries the members in turn. The leader comes last, because it is the busiest. */
export async function backUpFromAny(
  addresses: readonly string[],
  dial: Dial,
  target: BackupTarget,
): Promise<BackupResult> {
  const { signal } = target;
  const members = connectToCluster(addresses, dial);
  const status = await unlessAborted(
    signal,
    Promise.resolve(members.connection()).then(requestStatus),
  ).finally(() => members.close());
  const { leader = '', addresses: addressById = {} } = status ?? {};
  const { [leader]: leaderAddress, ...followers } = addressById;
  const candidates = new Set([
    ...Object.values(followers),
    ...(leaderAddress === undefined ? [] : [leaderAddress]),
    ...addresses,
  ]);
  // A member of an earlier version would send a backup even though it has diverged.
  const diverged = status === undefined ? [] : divergedMembers(status);
  let lastError: unknown;
  for (const address of candidates) {
    try {
      return await download(address, dial, target, diverged);
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof RuntimeError && error.code.startsWith('disk-')) throw error;
      lastError = error;
    }
  }
  throw lastError;
}

/** The members whose state is known or suspected to differ from that of the others. */
function divergedMembers({ quarantined = [], different }: ServiceStatus): readonly string[] {
  const isBetweenMembers = different?.in === 'answers' || different?.in === 'state';
  return [...quarantined, ...(isBetweenMembers ? different.members : [])];
}

/** Downloads a backup from one member. */
async function download(
  address: string,
  dial: Dial,
  { file, timeout, signal, isUnverified }: BackupTarget,
  diverged: readonly string[],
): Promise<BackupResult> {
  const channel = await dial(address, signal);
  if (diverged.includes(channel.node)) {
    await channel.close();
    throw backupError(channel.node, 'diverged');
  }
  const connection = createMemberConnection(channel);
  const timeoutController = new AbortController();
  const startTimer = (): ReturnType<typeof setTimeout> =>
    setTimeout(() => timeoutController.abort(), timeout);
  let timer = startTimer();
  let lastResponse: LastResponse = 'none';
  let status: ServiceStatus | undefined;
  const start = (onResponse: (response: ServiceResponse | undefined) => void): ResponseStream => {
    const onMessage = (response: ServiceResponse | undefined): void => {
      lastResponse = response?.type ?? 'disconnected';
      onResponse(response);
    };
    const stream = connection.stream(
      Uint8Array.from(isUnverified ? [unverifiedFlag] : []),
      onMessage,
      'backup',
    );
    // Responses arrive in order. If the status response comes first, the member runs an older version that
    // ignored the backup request.
    const detectOlderVersion = async (): Promise<void> => {
      status = await requestStatus(connection);
      if (status === undefined || lastResponse !== 'none') return;
      lastResponse = 'unsupported';
      timeoutController.abort();
    };
    void detectOlderVersion();
    return stream;
  };
  const output = createBackupWriter(file, isUnverified, () => status);
  try {
    const stopSignal =
      signal === undefined ? timeoutController.signal : AbortSignal.any([signal, timeoutController.signal]);
    for await (const message of streamResponses(start, stopSignal)) {
      // Time spent on the local disk does not count against the member's timeout.
      clearTimeout(timer);
      const backup = await output.handle(message as BackupMessage);
      if (backup !== undefined) return backup;
      timer = startTimer();
    }
    throw backupError(channel.node, lastResponse);
  } finally {
    clearTimeout(timer);
    await output.discard();
    await connection.close();
  }
}

/** Writes the messages of a backup stream to a file. */
function createBackupWriter(
  file: string,
  isUnverified: true | undefined,
  status: () => ServiceStatus | undefined,
): {
  /**
   * Handles one message. After the last one, returns the result once the file is durable.
   *
   * @throws RuntimeError if the file cannot be written
   */
  readonly handle: (message: BackupMessage) => Promise<BackupResult | undefined>;
  /** Removes an incomplete backup. */
  readonly discard: () => Promise<void>;
} {
  let info: BackupInfo | undefined;
  let writer: SnapshotWriter | undefined;
  let [bytes, checksum] = [0, 0];
  return {
    async handle(message) {
      if (message instanceof Uint8Array) {
        bytes += message.length;
        checksum = crc32(message, checksum);
        await writer?.write(message);
      } else if (message !== null && 'index' in message) {
        // Earlier releases report these only in their status, which arrives while they compare the states.
        const { identity, unconfirmed } = status() ?? {};
        info = {
          ...(identity !== undefined && { identity }),
          ...message,
          ...(isUnverified && { isUnverified }),
          ...(unconfirmed !== undefined && { isUnconfirmed: true }),
        };
        const { member: node, ...rest } = info;
        writer = await createBackup(file, { ...rest, node, taken: new Date().toISOString() });
      } else if (message !== null && info !== undefined) {
        if (message.bytes !== bytes || message.checksum !== checksum)
          throw backupError(info.member, 'result');
        const warning = await replaceBackup(file, info, async () => writer?.commit());
        writer = undefined;
        return { ...info, file, bytes, ...(warning && { warning }) };
      }
      return undefined;
    },
    discard: async () => writer?.discard(),
  };
}

/** The last response received from a member. */
type LastResponse = ServiceResponse['type'] | 'none' | 'disconnected' | 'unsupported' | 'diverged';

function backupError(member: string, lastResponse: LastResponse): ServiceError {
  const reasons: Readonly<Partial<Record<LastResponse, string>>> = {
    unsupported: `${member} runs an older version that does not support backups. Upgrade it to this version.`,
    diverged: `no backup was taken: the state of ${member} differs from that of another member. Run "synod status".`,
    disconnected: `lost the connection to ${member} before the backup was complete. Try again.`,
    unavailable: `${member} could not confirm that its state is up to date. Check that a majority of the members is running.`,
    result: `the backup received from ${member} is incomplete or corrupt. Try again.`,
  };
  const message = reasons[lastResponse] ?? `timed out waiting for a backup from ${member}. Try again later.`;
  return new ServiceError('no-backup', message);
}

/**
 * Resolves the path to write to. A symbolic link is followed, so its target is replaced and the link is kept.
 *
 * @throws RuntimeError if the file exists and is not a backup
 */
async function resolveBackupPath(file: string): Promise<string> {
  const stats = await stat(file).catch(() => undefined);
  if (stats === undefined) return file;
  const notABackup = (description: string): RuntimeError =>
    new RuntimeError(
      'not-a-backup',
      `${file} already exists and is ${description}. Choose another file name.`,
    );
  if (!stats.isFile()) throw notABackup(stats.isDirectory() ? 'a directory' : 'not a regular file');
  const path = await realpath(file);
  if (stats.size === 0) return path;
  const existing = await openBackup(path).catch((error: RuntimeError) => {
    throw error.code === 'disk-failed' ? error : notABackup('not an intact backup');
  });
  await existing.close();
  return path;
}
