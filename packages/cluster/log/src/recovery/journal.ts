import { buffer } from 'node:stream/consumers';
import { RuntimeError } from '@synod/runtime';

/** The commands of one slot. */
export interface CommandRun {
  /** The index of the first command. */
  readonly index: number;
  readonly commands: readonly Uint8Array[];
  /** What they count towards the snapshot threshold, in bytes. */
  readonly size: number;
}

/** What the application remembers between starts. It is stored as JSON. */
export interface RecoveryNotes {
  /** The index of the snapshot from which the application has reached its state, if it is not the oldest. */
  readonly anchor?: number | undefined;
  /** Further snapshots to keep. */
  readonly deployments?: readonly { readonly index: number }[] | undefined;
  /** Whether the recovery point should outlast one ordinary snapshot. */
  readonly isHeld?: boolean | undefined;
  /** Set while the state is unconfirmed, even after the recovery point has ended. A recovery would start at `from`. */
  readonly doubt?: { readonly from: number } | undefined;
  /** The index at which the last doubt ended. It overrules the marks of the snapshots up to there. */
  readonly settledAt?: number | undefined;
  /** A choice that stays in force until a later snapshot holds its outcome. Any but `'snapshot'` is a rollback. */
  readonly override?: { readonly startFrom: 'log' | 'snapshot' | number; readonly index: number } | undefined;
}

/** Its property names are part of the stored format. */
export interface Manifest {
  /** The identity of the data directory. */
  readonly disk: string;
  /** The index of the snapshot at which the commands start, or 0 for the initial state. */
  readonly base: number;
  /** The index at which they end. */
  readonly through: number;
  /** The index of the snapshot of the last graceful stop, or 0. */
  readonly stop: number;
  readonly notes: RecoveryNotes;
}

const format = 1;
const runHeaderBytes = 16;

function withLength(bytes: Uint8Array): readonly Uint8Array[] {
  const length = Buffer.allocUnsafe(4);
  length.writeUInt32BE(bytes.length);
  return [length, bytes];
}

export function* encodeJournal(manifest: Manifest, runs: readonly CommandRun[]): Generator<Uint8Array> {
  yield* withLength(Buffer.from(JSON.stringify({ format, ...manifest })));
  for (const { index, commands, size } of runs) {
    if (index > manifest.through) return;
    const header = Buffer.allocUnsafe(runHeaderBytes);
    header.writeBigUInt64BE(BigInt(index));
    header.writeUInt32BE(size, 8);
    header.writeUInt32BE(commands.length, 12);
    yield Buffer.concat([header, ...commands.flatMap(withLength)]);
  }
}

/** @throws RuntimeError `other-version` */
export async function decodeJournal(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly manifest: Manifest; readonly runs: CommandRun[] }> {
  const bytes = await buffer(chunks);
  let offset = 0;
  const take = (length: number): Buffer => bytes.subarray(offset, (offset += length));
  const takeItem = (): Buffer => take(take(4).readUInt32BE());
  const manifest = JSON.parse(takeItem().toString()) as Manifest & { readonly format: number };
  if (manifest.format !== format)
    throw new RuntimeError(
      'other-version',
      `The recovery point has format version ${manifest.format}, but only version ${format} is supported. ` +
        'Start the member with the version of Synod that wrote it.',
    );
  const runs: CommandRun[] = [];
  while (offset < bytes.length) {
    const header = take(runHeaderBytes);
    const commands = Array.from({ length: header.readUInt32BE(12) }, takeItem);
    runs.push({ index: Number(header.readBigUInt64BE()), size: header.readUInt32BE(8), commands });
  }
  return { manifest, runs };
}
