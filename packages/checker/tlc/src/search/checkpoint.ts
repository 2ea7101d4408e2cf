// A directory for TLC's checkpoints. TLC resumes from any checkpoint without a question, so a manifest records what each
// one belongs to.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { sha256 } from '../model-sources.js';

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
  /** The hash of the checkpoint's queue, which is the first file that TLC commits. Absent without a usable checkpoint. */
  readonly queue?: string | undefined;
}

/** Owns `checkpoint.json`, `tlc.pid` and `tlc-states` in the directory, and touches nothing else. */
export class CheckpointDirectory {
  /** TLC's `-metadir`. */
  readonly metadir: string;
  readonly #dir: string;
  readonly #manifestFile: string;
  readonly #lockFile: string;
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
    this.#manifestFile = join(dir, 'checkpoint.json');
    this.#lockFile = join(dir, 'tlc.pid');
    if (!recover) mkdirSync(dir, { recursive: true });
    else if (!existsSync(dir)) throw this.#error('there is no checkpoint to recover from');
    this.#lock();
    try {
      this.#manifest = recover ? this.#verified(inputs) : this.#fresh({ inputs, threads });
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
    return join(this.metadir, (existsSync(this.metadir) ? readdirSync(this.metadir)[0] : undefined) ?? '');
  }

  /** Hands the lock to TLC, which keeps writing if this process is killed. */
  setOwner(pid: number): void {
    writeFileSync(this.#lockFile, `${pid}\n`);
  }

  /** Marks the checkpoint that TLC has just completed as usable. */
  commit(): void {
    this.#write({ ...this.#manifest, queue: this.#queueHash() });
  }

  /** After an error TLC writes one more checkpoint, and a recovery from it would skip the state that failed. */
  withdraw(): void {
    if (this.#manifest.queue !== undefined) this.#write({ ...this.#manifest, queue: undefined });
  }

  /** @returns whether a usable checkpoint remains. If not, TLC's files are removed. */
  close(): boolean {
    const isUsable = this.#isUsable(this.#manifest);
    if (!isUsable)
      for (const path of [this.metadir, this.#manifestFile]) rmSync(path, { recursive: true, force: true });
    rmSync(this.#lockFile, { force: true });
    return isUsable;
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
    if (previous === undefined ? existsSync(this.metadir) : previous.queue !== undefined)
      throw this.#error(
        'it holds a checkpoint: continue with --recover, or delete the directory to start again',
      );
    rmSync(this.metadir, { recursive: true, force: true });
    this.#write(manifest);
    return manifest;
  }

  #verified(inputs: Inputs): Manifest {
    const manifest = this.#read();
    if (manifest?.queue === undefined) throw this.#error('there is no checkpoint to recover from');
    const changed = Object.keys({ ...manifest.inputs, ...inputs }).filter(
      (name) => manifest.inputs[name] !== inputs[name],
    );
    if (changed.length > 0)
      throw this.#error(`the checkpoint belongs to another run, which differs in: ${changed.join(', ')}`);
    if (!this.#isUsable(manifest))
      throw this.#error('the checkpoint is incomplete or damaged: delete the directory to start again');
    return manifest;
  }

  #isUsable({ queue }: Manifest): boolean {
    return queue !== undefined && queue === this.#queueHash();
  }

  #queueHash(): string | undefined {
    const file = join(this.runDir, 'queue.chkpt');
    return existsSync(file) ? sha256(readFileSync(file)) : undefined;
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
    this.#manifest = manifest;
    writeFileSync(`${this.#manifestFile}.tmp`, JSON.stringify(manifest, null, 2), { flush: true });
    renameSync(`${this.#manifestFile}.tmp`, this.#manifestFile);
  }

  #error(message: string): InputError {
    return new InputError('checkpoint', message, { file: this.#dir });
  }
}

function isRunning(pid: number): boolean {
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
