import { crc32 } from 'node:zlib';
import { paced } from '@synod/log';
import { encodeData } from '../data.js';
import { ServiceError } from '../service-errors.js';
import { type Result, refusalOf } from '../state/application.js';
import type { Machine } from '../state/machine.js';

/** The state that a backup has, and the member that gave it. */
export interface BackupPlace {
  readonly cluster: string;
  readonly member: string;
  /** The number of the configuration of members. */
  readonly configuration: number;
  /** The last command that it has. */
  readonly index: number;
}

/** The end of a backup: the number of its bytes, and their CRC-32. */
export interface BackupEnd {
  readonly bytes: number;
  readonly checksum: number;
}

/**
 * The pieces of a backup, in their order: null at once, which says that the member knows the request; then the place; the
 * bytes of the state; and the end.
 */
export type BackupPiece = null | BackupPlace | Uint8Array | BackupEnd;

/** The parts of a member that a backup needs. */
export interface BackupSource {
  readonly machine: Pick<Machine, 'snapshot' | 'index'>;
  readonly current: () => Promise<void>;
  readonly status: () => Pick<BackupPlace, 'cluster' | 'member' | 'configuration'>;
}

/** A backup that is being sent. */
export interface Sending {
  /** The client has gone through so many bytes of the answers. */
  readonly taken: (bytes: number) => void;
  readonly stop: () => void;
  /** Resolves when nothing more comes. */
  readonly done: Promise<void>;
}

/** The most bytes in a piece, and those that may be on their way to a client that has not gone through them. */
const pieceLength = 262_144;
const mostUntaken = 1_048_576;

/** Each backup keeps the state of its moment in memory, so a member sends only so many at once. */
const mostAtOnce = 4;
const underWay = new WeakMap<object, number>();

/**
 * Sends the state of one moment, which has everything that was acknowledged before the call. Commands go on meanwhile: the
 * pieces come no faster than the client takes them, and leave half of the time to others.
 *
 * @param answer called with each `Result`, encoded; and with undefined if the member can give no state now
 */
export function sendBackup(source: BackupSource, answer: (result: Uint8Array | undefined) => void): Sending {
  const { machine } = source;
  const flow = { untaken: 0, isOver: false, wake: nothing };
  const tell = (result: Result): void => {
    const encoded = encodeData(result);
    flow.untaken += encoded.length;
    if (!flow.isOver) answer(encoded);
  };
  const send = async (piece: BackupPiece): Promise<void> => {
    tell({ answer: piece });
    while (flow.untaken > mostUntaken && !flow.isOver) {
      await new Promise<void>((resolve) => {
        flow.wake = resolve;
      });
    }
  };
  const work = async (): Promise<void> => {
    await send(null);
    await source.current();
    const { index } = machine;
    if (index === undefined) throw new Error('another state takes the place of this one');
    const { cluster, member, configuration } = source.status();
    // Nothing may come between this and the index.
    const chunks = machine.snapshot();
    await send({ cluster, member, configuration, index });
    let [bytes, checksum] = [0, 0];
    for await (const chunk of paced(chunks)) {
      for (const piece of piecesOf(chunk)) {
        if (flow.isOver) return;
        bytes += piece.length;
        checksum = crc32(piece, checksum);
        await send(piece);
      }
    }
    await send({ bytes, checksum });
  };
  const count = underWay.get(machine) ?? 0;
  const begin = async (): Promise<void> => {
    if (count >= mostAtOnce) {
      const message = `this member gives ${count} backups already: try again later.`;
      tell({ refused: { code: 'busy', message } });
      return;
    }
    underWay.set(machine, count + 1);
    try {
      await work();
    } catch (error) {
      if (error instanceof ServiceError) tell(refusalOf(error));
      else if (!flow.isOver) answer(undefined);
    } finally {
      underWay.set(machine, (underWay.get(machine) ?? 1) - 1);
    }
  };
  return {
    taken(taken) {
      flow.untaken = Math.max(0, flow.untaken - taken);
      flow.wake();
    },
    stop() {
      flow.isOver = true;
      flow.wake();
    },
    done: begin(),
  };
}

function nothing(): void {}

function* piecesOf(chunk: Uint8Array | string): Generator<Uint8Array> {
  const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
  for (let from = 0; from < bytes.length; from += pieceLength) yield bytes.subarray(from, from + pieceLength);
}
