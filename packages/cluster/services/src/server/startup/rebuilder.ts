import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { RecoveryPoint } from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import { decodeCheckEntry } from '../../protocol/entry.js';
import { firstVersion, type StateMachine } from '../../state/application.js';
import { isSame, isSameByContentOnly } from '../../state/equality.js';
import { applicationChunks, type Image, imageOf } from '../../state/image.js';
import { createStateMachine, restoreMachine, type SessionStateMachine } from '../../state/machine.js';
import { startInterval } from '../../state/result-digest.js';
import { decodeSessions, splitSnapshot } from '../../state/snapshot.js';
import { versionArgument } from '../../state/versions.js';
import type { EventReporter } from '../event-reporter.js';
import type { ReplicateOptions } from '../options.js';
import type { Renewable } from './renewable.js';

/** A replay yields to the event loop this often, so that health checks are answered. */
const sliceMs = 20;

/** The image of a machine's current state, or undefined if its `snapshot` fails. */
export async function imageOfState(machine: SessionStateMachine): Promise<Image | undefined> {
  try {
    return await imageOf(applicationChunks(machine.snapshot()), machine.ownDigest());
  } catch {
    return undefined;
  }
}

/** Reads a stored snapshot. This code digests it, so the code that wrote it need not have had the same digest. */
export async function readStored(
  chunks: AsyncIterable<Uint8Array>,
  application: StateMachine,
): Promise<{ readonly sessionTable: Uint8Array; readonly image: Image }> {
  const { sessionTable, rest } = await splitSnapshot(chunks);
  const machine = createStateMachine(application);
  decodeSessions(sessionTable, machine);
  return { sessionTable, image: await imageOf(rest, machine.ownDigest()) };
}

export interface RebuilderOptions extends Pick<EventReporter, 'onDigestFailure' | 'onKeyOrder'> {
  readonly options: Pick<ReplicateOptions, 'stopOnError'>;
}

/** Builds states from a recovery point, one at a time, in a machine that has no clients and reports no events. */
export class Rebuilder {
  machine: SessionStateMachine;
  /** The image of the application's initial state. */
  initial: Image | undefined;
  /** Whether `apply` or `snapshot` has thrown an error that an uninitialized variable can cause. */
  hasThrown = false;
  /** Whether a new instance has turned out to have the state of another. */
  isShared = false;
  readonly #instance: Renewable;
  readonly #point: RecoveryPoint;
  readonly #context: RebuilderOptions;
  #isUsed = false;
  /** The index of the snapshot that the machine holds, until a replay changes it. */
  #restoredAt: number | undefined;

  constructor(instance: Renewable, point: RecoveryPoint, context: RebuilderOptions) {
    this.#instance = instance;
    this.#point = point;
    this.#context = context;
    this.machine = this.#createMachine();
  }

  async stored(index: number): ReturnType<typeof readStored> {
    const stored = await readStored(this.#point.read(index), this.#instance.application);
    this.#context.onDigestFailure(stored.image.digestFailure);
    return stored;
  }

  async image(machine: SessionStateMachine = this.machine): Promise<Image | undefined> {
    const image = await imageOfState(machine);
    this.#context.onDigestFailure(image?.digestFailure);
    return image;
  }

  /** This is no warning, because a parser may well reorder keys, and no members are known to differ yet. */
  logKeyOrder(stored: Image, rebuilt: Image | undefined): void {
    if (this.machine.ownDigest() === undefined && isSameByContentOnly(stored, rebuilt))
      this.#context.onKeyOrder('info', 'a snapshot and the state that this member has rebuilt');
  }

  /** Starts over from the snapshot at this index, or from the initial state if it is 0. */
  async restore(index: number): Promise<void> {
    // A `snapshot` that threw before the program was set up gets another chance to show the initial state.
    if (index === this.#restoredAt && this.initial !== undefined) return;
    if (this.#isUsed) await this.#renew(index);
    // A correct digest may reject this state, for example if the first command creates the tables.
    this.initial ??= await imageOfState(this.machine);
    if (index === 0) return;
    this.#isUsed = true;
    const chunks = this.#point.read(index);
    // The application may not read to the end, which would leave the file open.
    await restoreMachine(this.machine, chunks, index).finally(() => chunks.return());
    this.#restoredAt = index;
  }

  async imageAt(index: number): Promise<Image | undefined> {
    await this.restore(index);
    const image = await this.image();
    this.hasThrown ||= image === undefined;
    return image;
  }

  /** Finds out whether a new instance has the state that was just restored, or cannot be created. */
  async detectSharing(restored: Image | undefined): Promise<boolean> {
    if (restored === undefined || isSame(restored, this.initial)) return false;
    const probe = async (): Promise<Image | undefined> =>
      imageOfState(createStateMachine(this.#instance.createCopy()));
    this.isShared = isSame(await probe().catch(() => restored), restored);
    return this.isShared;
  }

  /** Returns the image of a replay. It is undefined if this code does not understand that snapshot or those commands. */
  async tryReplay(from: number, to: number): Promise<Image | undefined> {
    try {
      await this.restore(from);
      await this.replayTo(to);
      return await this.image();
    } catch (error) {
      if (error instanceof RuntimeError && error.code === 'damaged-snapshot') throw error;
      return undefined;
    }
  }

  /** Applies the commands up to this index. */
  async replayTo(last: number): Promise<void> {
    const { machine } = this;
    const skipTo = (index: number): void => {
      const count = index - (machine.index ?? 0);
      if (count > 0) machine.skip(count, 'force');
    };
    [this.#isUsed, this.#restoredAt] = [true, undefined];
    let sliceStart = performance.now();
    for (const { index, commands } of this.#point.runs) {
      if (index <= (machine.index ?? 0) || index > last) continue;
      skipTo(index - 1);
      for (const [offset, command] of commands.entries()) {
        machine.apply(index + offset, command);
        if (decodeCheckEntry(command)?.type === 'compare') startInterval(machine);
      }
      if (performance.now() - sliceStart < sliceMs) continue;
      await nextTurn();
      sliceStart = performance.now();
    }
    skipTo(last);
  }

  async #renew(index: number): Promise<void> {
    [this.#isUsed, this.#restoredAt] = [false, undefined];
    if (index === 0) await this.#reset().catch(() => {});
    this.#instance.renew();
    this.machine = this.#createMachine();
  }

  /** `restore` may have set variables outside the factory, which a new instance does not reset. */
  async #reset(): Promise<void> {
    const { application } = this.#instance;
    const bytes = this.initial?.bytes;
    if (bytes === undefined) return;
    await application.restore(
      Readable.from([Buffer.from(bytes)]),
      ...versionArgument(application, firstVersion),
    );
  }

  #createMachine(): SessionStateMachine {
    return createStateMachine(this.#instance.application, {
      stopOnError: this.#context.options.stopOnError,
      onError: (_, error) => {
        this.hasThrown ||= error instanceof ReferenceError || error instanceof TypeError;
      },
    });
  }
}
