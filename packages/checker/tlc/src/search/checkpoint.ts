// A directory for TLC's checkpoints. TLC resumes from any checkpoint without a question, so a manifest records what each
// one belongs to.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { InputError } from '@synod/tla';
import {
  type Checksums,
  checkpointId,
  isIntact,
  restoreSnapshot,
  takeSnapshot,
  waitForPoolFile,
} from './snapshot.js';

export interface CheckpointOptions {
  readonly dir: string;
  readonly intervalMs: number;
  /** Whether to continue from the directory's checkpoint. */
  readonly recover: boolean;
}

/** Everything that determines the states and the checks of a run, by a name for error messages. */
type Inputs = Readonly<Record<string, string>>;

interface Manifest {
  readonly inputs: Inputs;
  /** TLC keeps one file of parent links per thread, so a recovery needs as many threads. */
  readonly threads: number;
  /** The hash of the checkpoint's queue, which names its snapshot. Absent without a usable checkpoint. */
  readonly queue?: string | undefined;
  readonly checksums?: Checksums;
}

/** Owns `checkpoint.json`, `tlc.pid`, `tlc-states` and `tlc-snapshots` in the directory, and touches nothing else. */
export class CheckpointDirectory {
  /** TLC's `-metadir`. */
  readonly metadir: string;
  readonly #dir: string;
  readonly #snapshots: string;
  readonly #manifestFile: string;
  readonly #lockFile: string;
  readonly #stopped = new AbortController();
  #lastCommit: Promise<unknown> = Promise.resolve();
  #manifest: Manifest;

  /**
   * Locks the directory until {@link close}.
   *
   * @throws InputError `checkpoint` if it is in use, if a new run would overwrite a checkpoint, or if a recovery finds
   * none for these inputs
   */
  constructor({ dir, recover }: CheckpointOptions, inputs: Inputs, threads: number) {
    this.#dir = dir;
    this.metadir = resolve(dir, 'tlc-states');
    this.#snapshots = join(dir, 'tlc-snapshots');
    this.#manifestFile = join(dir, 'checkpoint.json');
    this.#lockFile = join(dir, 'tlc.pid');
    if (!recover) mkdirSync(dir, { recursive: true });
    else if (!existsSync(dir)) throw this.#error('there is no checkpoint to recover from');
    this.#lock();
    try {
      this.#manifest = recover ? this.#restored(inputs) : this.#fresh({ inputs, threads });
    } catch (error) {
      rmSync(this.#lockFile);
      throw error;
    }
  }

  get threads(): number {
    return this.#manifest.threads;
  }

  /** The directory that TLC created in `metadir`, which is the argument of `-recover`. */
  get runDir(): string {
    return join(this.metadir, subdirectories(this.metadir)[0] ?? 'recovered');
  }

  /** Hands the lock to TLC, which keeps writing if this process is killed. */
  setOwner(pid: number): void {
    writeFileSync(this.#lockFile, `${pid}\n`);
  }

  /**
   * Saves the checkpoint that TLC has just completed. The previous one stays usable until then.
   *
   * @returns false if TLC is already replacing it, or after {@link stopCommits}
   */
  commit(): Promise<boolean> {
    const commit = this.#lastCommit.then(() => this.#save());
    this.#lastCommit = commit.catch(() => {});
    return commit;
  }

  /**
   * Abandons unfinished commits. After an error TLC writes one more checkpoint, which lacks the state that failed, and
   * after its exit a file may stay half-written.
   */
  stopCommits(): void {
    this.#stopped.abort();
  }

  /** Discards the checkpoint, once the run has a verdict. */
  discard(): void {
    if (this.#manifest.queue !== undefined) this.#write({ ...this.#manifest, queue: undefined });
  }

  /** @returns whether a usable checkpoint remains. If not, TLC's files are removed. */
  async close(): Promise<boolean> {
    this.stopCommits();
    await this.#lastCommit;
    const isUsable = this.#manifest.queue !== undefined;
    if (!isUsable)
      for (const path of [this.metadir, this.#snapshots, this.#manifestFile])
        rmSync(path, { recursive: true, force: true });
    rmSync(this.#lockFile, { force: true });
    return isUsable;
  }

  async #save(): Promise<boolean> {
    const { signal } = this.#stopped;
    const queue = checkpointId(this.runDir);
    if (queue === undefined) return false;
    if (queue === this.#manifest.queue) return true;
    try {
      await waitForPoolFile(this.runDir, signal);
      const previous = this.#manifest.checksums ?? {};
      const checksums = takeSnapshot(this.runDir, queue, join(this.#snapshots, queue), previous);
      if (checksums === undefined) return false;
      // These files may be of a later checkpoint than the announced one. If an error preceded it, that message is
      // already in TLC's pipe, which the event loop reads between two immediates.
      await setImmediate();
      await setImmediate();
      signal.throwIfAborted();
      this.#write({ ...this.#manifest, queue, checksums });
      return true;
    } catch (error) {
      if (signal.aborted) return false;
      throw error;
    } finally {
      for (const name of subdirectories(this.#snapshots))
        if (name !== this.#manifest.queue) rmSync(join(this.#snapshots, name), { recursive: true });
    }
  }

  #lock(): void {
    const pid = existsSync(this.#lockFile) ? Number(readFileSync(this.#lockFile, 'utf8')) : undefined;
    if (pid !== undefined && isRunning(pid))
      throw this.#error(
        `process ${pid} is using this directory: stop it or, if it is not TLC, delete tlc.pid`,
      );
    if (pid !== undefined) rmSync(this.#lockFile);
    writeFileSync(this.#lockFile, `${process.pid}\n`, { flag: 'wx' });
  }

  #fresh(manifest: Manifest): Manifest {
    const previous = this.#read();
    if (
      previous === undefined
        ? existsSync(this.metadir) || existsSync(this.#snapshots)
        : previous.queue !== undefined
    )
      throw this.#error(
        'it holds a checkpoint: continue with --recover, or delete the directory to start again',
      );
    for (const path of [this.metadir, this.#snapshots]) rmSync(path, { recursive: true, force: true });
    this.#write(manifest);
    return manifest;
  }

  #restored(inputs: Inputs): Manifest {
    const manifest = this.#read();
    if (manifest?.queue === undefined) throw this.#error('there is no checkpoint to recover from');
    const changed = Object.keys({ ...manifest.inputs, ...inputs }).filter(
      (name) => manifest.inputs[name] !== inputs[name],
    );
    if (changed.length > 0)
      throw this.#error(`the checkpoint belongs to another run, which differs in: ${changed.join(', ')}`);
    const snapshot = join(this.#snapshots, manifest.queue);
    const { checksums = {} } = manifest;
    if (!isIntact(snapshot, checksums))
      throw this.#error('the checkpoint is incomplete or damaged: delete the directory to start again');
    restoreSnapshot(snapshot, checksums, this.runDir);
    return manifest;
  }

  #read(): Manifest | undefined {
    if (!existsSync(this.#manifestFile)) return undefined;
    const text = readFileSync(this.#manifestFile, 'utf8');
    try {
      const manifest = JSON.parse(text) as Manifest;
      if (Object.keys(manifest.inputs).length > 0 && Number.isInteger(manifest.threads)) return manifest;
    } catch {
      // Reported below.
    }
    throw this.#error('checkpoint.json is damaged, or belongs to another program');
  }

  #write(manifest: Manifest): void {
    writeFileSync(`${this.#manifestFile}.tmp`, JSON.stringify(manifest, null, 2), { flush: true });
    renameSync(`${this.#manifestFile}.tmp`, this.#manifestFile);
    this.#manifest = manifest;
  }

  #error(message: string): InputError {
    return new InputError('checkpoint', message, { file: this.#dir });
  }
}

function subdirectories(dir: string): readonly string[] {
  const entries = existsSync(dir) ? readdirSync(dir, { withFileTypes: true }) : [];
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}

function isRunning(pid: number): boolean {
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
