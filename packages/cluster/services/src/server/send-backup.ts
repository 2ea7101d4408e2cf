import { crc32 } from 'node:zlib';
import { throttleChunks } from '@synod/log/internal';
import type { BackupInfo, BackupMessage } from '../protocol/backup.js';
import { encodeData } from '../protocol/data.js';
import { CommandRejectedError, ServiceError } from '../protocol/errors.js';
import { type Result, toRejection } from '../protocol/results.js';
import type { ServiceStatus } from '../protocol/status.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Service } from './service.js';

/** The parts of a member that a backup needs. */
export interface BackupSource extends Pick<Service, 'verifyState' | 'quarantine'> {
  readonly machine: Pick<SessionStateMachine, 'snapshot' | 'index'>;
  readonly readBarrier: () => Promise<void>;
  readonly status: () => Pick<
    ServiceStatus,
    'cluster' | 'identity' | 'member' | 'configuration' | 'unconfirmed'
  >;
}

/** A backup that is being sent. */
export interface BackupStream {
  /** Acknowledges response bytes that the client has consumed. */
  readonly acknowledge: (bytes: number) => void;
  readonly stop: () => void;
  /** Resolves when the stream has ended. */
  readonly done: Promise<void>;
}

/** The maximum size of a chunk, and the flow-control window. */
const maxChunkBytes = 262_144;
const maxUnackedBytes = 1_048_576;

/** Each backup pins its snapshot in memory. */
const maxConcurrentBackups = 4;
const activeBackups = new WeakMap<object, number>();

/**
 * Streams a snapshot that includes every write acknowledged before the call. The member keeps executing commands: chunks are
 * sent no faster than the client consumes them, and take at most half of the event loop's time.
 *
 * @param respond called with each encoded `Result`, or with undefined if the member cannot provide a snapshot now
 * @param isUnverified sends the state as it is, without a quorum or a comparison, and even from a quarantined member
 */
export function sendBackup(
  source: BackupSource,
  respond: (result: Uint8Array | undefined) => void,
  isUnverified = false,
): BackupStream {
  const { machine } = source;
  const flow = { unackedBytes: 0, isStopped: false, wake: noop };
  const sendResult = (result: Result): void => {
    const encoded = encodeData(result);
    flow.unackedBytes += encoded.length;
    if (!flow.isStopped) respond(encoded);
  };
  const send = async (message: BackupMessage): Promise<void> => {
    sendResult({ answer: message });
    while (flow.unackedBytes > maxUnackedBytes && !flow.isStopped) {
      await new Promise<void>((resolve) => {
        flow.wake = resolve;
      });
    }
  };
  const streamSnapshot = async (): Promise<void> => {
    // The first message only tells the client that this member supports backups.
    await send(null);
    if (!isUnverified) await verify(source, () => sendResult({ answer: null }));
    const { index } = machine;
    if (index === undefined) throw new Error('the state is being replaced by a snapshot');
    const info = describeBackup(source, index);
    // There must be no `await` between reading the index and taking the snapshot.
    const chunks = machine.snapshot();
    await send(info);
    let [bytes, checksum] = [0, 0];
    for await (const chunk of throttleChunks(chunks)) {
      for (const part of splitChunk(chunk)) {
        if (flow.isStopped) return;
        bytes += part.length;
        checksum = crc32(part, checksum);
        await send(part);
      }
    }
    if (!isUnverified) checkNoNewFinding(source, info.member);
    await send({ bytes, checksum });
  };
  const count = activeBackups.get(machine) ?? 0;
  const run = async (): Promise<void> => {
    if (count >= maxConcurrentBackups) {
      const message = `this member is already sending ${count} backups. Try again later.`;
      return sendResult({ refused: { code: 'busy', message } });
    }
    activeBackups.set(machine, count + 1);
    try {
      await streamSnapshot();
    } catch (error) {
      if (isForClient(error)) sendResult(toRejection(error));
      else if (!flow.isStopped) respond(undefined);
    } finally {
      activeBackups.set(machine, (activeBackups.get(machine) ?? 1) - 1);
    }
  };
  return {
    acknowledge(ackedBytes) {
      flow.unackedBytes = Math.max(0, flow.unackedBytes - ackedBytes);
      flow.wake();
    },
    stop() {
      flow.isStopped = true;
      flow.wake();
    },
    done: run(),
  };
}

function describeBackup(source: BackupSource, index: number): BackupInfo {
  const { cluster, identity, member, configuration, unconfirmed } = source.status();
  const info = { cluster, ...(identity !== undefined && { identity }), member, configuration, index };
  return unconfirmed ? { ...info, isUnconfirmed: true } : info;
}

/** The interval between the empty messages that keep the client from timing out while large states are compared. */
const keepAliveMs = 1000;

/**
 * Catches up, and compares the state with that of the other members. The periodic check may not have seen a divergence yet, and this
 * backup may replace the last good one.
 */
async function verify({ readBarrier, verifyState }: BackupSource, keepAlive: () => void): Promise<void> {
  await readBarrier();
  const timer = setInterval(keepAlive, keepAliveMs);
  const problem = await verifyState().finally(() => clearInterval(timer));
  if (problem !== undefined) throw noBackupError(problem);
}

/** A slow member's report may arrive while the snapshot is sent. */
function checkNoNewFinding({ quarantine }: BackupSource, member: string): void {
  if (quarantine.isActive) throw noBackupError(`${member} has just been quarantined`);
  if (quarantine.isDisputed) throw noBackupError('the states of the members differ');
}

function isForClient(error: unknown): boolean {
  return error instanceof ServiceError || error instanceof CommandRejectedError;
}

function noBackupError(reason: string): CommandRejectedError {
  return new CommandRejectedError('no-backup', `no backup was taken: ${reason}. Run "synod status".`);
}

function noop(): void {}

function* splitChunk(chunk: Uint8Array | string): Generator<Uint8Array> {
  const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
  for (let offset = 0; offset < bytes.length; offset += maxChunkBytes)
    yield bytes.subarray(offset, offset + maxChunkBytes);
}
