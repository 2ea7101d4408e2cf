import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { ServiceError } from '../protocol/errors.js';
import { withTimeout } from '../util/async.js';
import { firstVersion, type StateMachine } from './application.js';
import { ownDigestOf } from './equality.js';
import { type Image, imageOf } from './image.js';
import { hasSameEntries, isFaithfulRoundTrip } from './image-order.js';
import { snapshotChunks } from './snapshot.js';
import { addSerializedValue } from './v8-digest.js';
import { supportedVersion, switchVersion, versionArgument } from './versions.js';

export type RehearsalOutcome =
  | { readonly type: 'passed' }
  | { readonly type: 'failed'; readonly reason: string }
  /** The factory cannot create an independent copy. */
  | { readonly type: 'impossible' };

/** Tries a switch on a copy of the state. No entry may be applied meanwhile. @throws if the live state is damaged */
export type Rehearsal = (from: number, to: number) => Promise<RehearsalOutcome>;

/** What a `restore` does to a snapshot, apart from reordering keys. */
export type Change = 'none' | 'order' | 'any';

type Chunks = readonly Uint8Array[];

/** A `snapshot` or `restore` that never ends must not block the member for good. */
const timeout = { ms: 10_000, bytesPerMs: 1000 };

/** Heartbeats must continue while a large state is copied. */
const bytesPerTurn = 1_048_576;

/**
 * Call it before the live instance changes. An instance that is never used serves as a witness: if its snapshot
 * changes, the factory's instances share their state, and migrating a copy would migrate the live state too.
 *
 * @param acceptedChange what `restore` may do at the version in force
 */
export async function prepareRehearsal(
  create: () => StateMachine,
  live: StateMachine,
  mayBePersistent: () => boolean,
  acceptedChange: () => Change = () => 'any',
): Promise<Rehearsal> {
  let witness = live;
  try {
    if (supportedVersion(live) > firstVersion) witness = create();
  } catch {
    // The live instance may hold a lock or a port.
  }
  if (witness === live) return async () => ({ type: 'impossible' });
  const observe = (version: number): Promise<number | undefined> =>
    withTimeout(timeout.ms, save(witness, version), () => undefined).then(digestOf, () => undefined);
  const initial = await observe(firstVersion);
  return async (from, to) => {
    const current = await observe(firstVersion);
    // A snapshot with a timestamp changes by itself.
    const isStable = current === (await sleep(2).then(() => observe(firstVersion)));
    if (isStable && current !== initial) return { type: 'impossible' };
    const before = await observe(to);
    let chunks: Chunks | undefined;
    let outcome: RehearsalOutcome = { type: 'passed' };
    try {
      chunks = await save(live, from);
      // A state in a file is already there when the witness is created, so the witness has not seen it change.
      if (mayBePersistent() && digestOf(chunks) === (await observe(from))) return { type: 'impossible' };
      const ms = timeout.ms + chunks.reduce((sum, { length }) => sum + length, 0) / timeout.bytesPerMs;
      const accepted = isStable ? acceptedChange() : 'any';
      await withTimeout(
        ms,
        switchCopy(create, chunks, { from, to, accepted }),
        () => '"snapshot" or "restore" timed out',
      );
    } catch (error) {
      outcome = { type: 'failed', reason: error instanceof Error ? error.message : String(error) };
    }
    // Shared state shows only now if no command has changed it yet.
    if (
      chunks !== undefined &&
      isStable &&
      ((await observe(firstVersion)) !== initial || (await observe(to)) !== before)
    )
      await load(live, chunks, from).catch((error: unknown) => {
        throw new ServiceError(
          'not-restored',
          `a rehearsal has changed state that the instances share: ${String(error)}. Create all state inside the factory, and restart the member.`,
        );
      });
    return outcome;
  };
}

interface Switch {
  readonly from: number;
  readonly to: number;
  readonly accepted: Change;
}

async function switchCopy(
  create: () => StateMachine,
  chunks: Chunks,
  { from, to, accepted }: Switch,
): Promise<void> {
  const copy = await load(create(), chunks, from);
  const roundTrip = async (saved: Chunks, version: number): Promise<Chunks> =>
    save(await load(create(), saved, version), version);
  let digestFailure: string | undefined;
  const changeBetween = async (saved: Chunks, again: Chunks, version: number): Promise<Change> => {
    if (digestOf(again) === digestOf(saved)) return 'none';
    const wholeImage = (all: Chunks): Promise<Image> =>
      imageOf(copies(all), ownDigestOf(copy, version), Infinity);
    const stored = await wholeImage(saved);
    const restored = await wholeImage(again);
    if (hasSameEntries(stored, restored)) return 'none';
    digestFailure ??= stored.digestFailure ?? restored.digestFailure;
    const restoreAgain = (): Promise<Image> => roundTrip(again, version).then(wholeImage);
    return (await isFaithfulRoundTrip(stored, restored, restoreAgain)) ? 'order' : 'any';
  };
  try {
    const before = await changeBetween(chunks, await save(copy, from), from);
    switchVersion({ version: from }, copy, to);
    const migrated = await save(copy, to);
    const after = await changeBetween(migrated, await roundTrip(migrated, to), to);
    const cause = digestFailure === undefined ? '' : `${digestFailure}. `;
    const problem = `${cause}"snapshot" gives different bytes after "restore" at version`;
    // Different bytes prove nothing about a state machine whose snapshots were not stable before either.
    if (after === 'any' && before !== 'any') throw new Error(`${problem} ${to}`);
    if (accepted === 'any') return;
    const remedy = 'If that is intended, run "synod member confirm" for this member';
    // The start may have had no snapshot with such data.
    if (before !== 'none' && before !== accepted) throw new Error(`${problem} ${from}. ${remedy}`);
    if (before === 'none' && after !== 'none') throw new Error(`${problem} ${to}. ${remedy}`);
  } finally {
    // `migrate` may have set variables outside the factory, which `restore` derives from the version.
    await load(copy, chunks, from).catch(() => {});
  }
}

/** @returns the application's own chunks */
async function save(instance: StateMachine, version: number): Promise<Chunks> {
  const chunks: Uint8Array[] = [];
  const { signal } = new AbortController();
  for await (const chunk of copies(snapshotChunks(new Uint8Array(), instance, version, signal)))
    chunks.push(chunk);
  // The first two are the length of the session table, and that table.
  return chunks.slice(2).filter(({ length }) => length > 0);
}

async function load(instance: StateMachine, chunks: Chunks, version: number): Promise<StateMachine> {
  try {
    await instance.restore(copies(chunks), ...versionArgument(instance, version));
    return instance;
  } catch (cause) {
    throw new Error(`"restore" failed at version ${version} (${String(cause)})`, { cause });
  }
}

/** Copies each chunk, as a disk would, because an instance may reuse its memory. */
async function* copies(chunks: AsyncIterable<Uint8Array | string> | Chunks): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const chunk of chunks) {
    yield Buffer.from(chunk);
    bytes += chunk.length;
    if (bytes < bytesPerTurn) continue;
    bytes = 0;
    await nextTurn();
  }
}

function digestOf(chunks: Chunks): number {
  return chunks.reduce((digest, chunk) => addSerializedValue(digest, chunk) ?? crc32(chunk, digest), 0);
}
