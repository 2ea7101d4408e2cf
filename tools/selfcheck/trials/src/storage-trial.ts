import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { thousands } from '@synod/tla';
import type { Progress, TrialHost } from './trial-host.js';

/** The result of something that was tried many times on the storage of a node. */
export interface StorageTrial {
  readonly name: string;
  readonly records: number;
  /** Of the log. */
  readonly bytes: number;
  readonly tried: number;
  /** The storage was opened, with everything in it that was acknowledged, and nothing that was not written. */
  readonly kept: number;
  /** It was not opened, and damage was named. */
  readonly refused: number;
  readonly wrong: number;
  /** The first that were wrong, in words. */
  readonly examples: readonly string[];
  readonly seconds: number;
}

export interface StorageOptions {
  readonly records: number;
  /** Whether a byte is changed to all 255 other values: if not, each of its bits is changed, and it is made 0 and 255. */
  readonly everyValue?: boolean;
  readonly progress?: Progress;
}

/** How much was given to a storage, and how much of it was acknowledged: of a log, in slots. */
export interface Written {
  appended: number;
  acknowledged: number;
}

/** A storage that is tried. `W` says what was written, and what is relied on when it is opened. */
export interface TriedStorage<W extends Written> {
  /** Begins the names of its trials. */
  readonly name: string;
  readonly folder: string;
  /** The codes of errors that name damage: after a crash there must be none. */
  readonly damage: readonly string[];
  readonly nothing: W;
  /**
   * Uses a disk as a running process does.
   *
   * @param written is kept up to date, also if the disk fails
   * @param rest is awaited after each record
   */
  use(disk: MemoryDisk, records: number, written: W, rest: () => Promise<void>): Promise<void>;
  /** Opens it again, and leaves it open as a running process does. @returns what is there, or what is wrong, in words */
  open(disk: MemoryDisk, written: W): Promise<W | string>;
}

/** A disk as something has left it, and what had been written. */
interface Left<W> {
  readonly disk: MemoryDisk;
  readonly written: W;
  readonly when: string;
}

/** Opens a storage again and again, and counts what comes of it. */
class Tries<W extends Written> {
  private readonly storage: TriedStorage<W>;
  private readonly started = performance.now();
  private readonly counts = { kept: 0, refused: 0, wrong: 0 };
  private readonly examples: string[] = [];

  constructor(storage: TriedStorage<W>) {
    this.storage = storage;
  }

  /** All that was acknowledged must be there. @returns what is there, if nothing is wrong */
  async open({ disk, written, when }: Left<W>, damage: readonly string[] = []): Promise<W | undefined> {
    try {
      const found = await this.storage.open(disk, written);
      if (typeof found === 'string') return this.wrong(`${when}, ${found}`);
      this.counts.kept += 1;
      return found;
    } catch (error) {
      const { code, message } = error as Error & { readonly code?: string };
      // A crash is no reason for a node not to start again.
      if (!damage.includes(code ?? '')) return this.wrong(`${when}, it was not opened: ${message}`);
      this.counts.refused += 1;
      return undefined;
    }
  }

  /** Opens it, and once more after another crash: what the process has found, it has relied on. */
  async openTwice(left: Left<W>): Promise<void> {
    const written = await this.open(left);
    const when = `${left.when}, and again when it was open`;
    if (written !== undefined) await this.open({ disk: left.disk.crashed(), written, when });
  }

  private wrong(sentence: string): undefined {
    this.counts.wrong += 1;
    if (this.examples.length < 5) this.examples.push(sentence);
  }

  /** All that was counted. @param disk has everything that was written */
  async trial(what: string, records: number, disk: MemoryDisk): Promise<StorageTrial> {
    const { counts, examples, storage } = this;
    const tried = counts.kept + counts.refused + counts.wrong;
    const files = await filesOn(disk, storage.folder);
    const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
    const seconds = (performance.now() - this.started) / 1000;
    return { name: storage.name + what, records, bytes, tried, ...counts, examples, seconds };
  }
}

async function filesOn(disk: MemoryDisk, folder: string): Promise<ReadonlyMap<string, Uint8Array>> {
  const paths = (await disk.list(folder)).map((name) => `${folder}/${name}`);
  return new Map(paths.map((path) => [path, disk.bytes(path) ?? new Uint8Array()]));
}

/**
 * A storage is used, and the machine crashes: before every sync after each byte of what is not durable yet (in every tenth also with
 * zeros up to where the write ended), and before every other step, with and without the new names of files. Each time the storage is
 * opened on what is left, and after every tenth crash the machine crashes again.
 */
export async function crashTrial<W extends Written>(
  storage: TriedStorage<W>,
  { records, progress }: StorageOptions,
): Promise<StorageTrial> {
  const tries = new Tries(storage);
  const written = { ...storage.nothing };
  const crashes: Left<W>[] = [];
  let [steps, syncs, crashed] = [0, 0, 0];
  const disk: MemoryDisk = memoryDisk({
    fault({ type, path }) {
      steps += 1;
      const crash = (options: Parameters<MemoryDisk['crashed']>[0], when: string): void =>
        void crashes.push({ disk: disk.crashed(options), written: { ...written }, when });
      const before = `before step ${steps} (${type} ${path})`;
      crash({}, before);
      crash({ renamed: true }, `${before}, with new names`);
      if (type !== 'sync') return undefined;
      syncs += 1;
      // A file that was renamed is told of by its first name.
      const length = Math.max(disk.unsynced(path), disk.unsynced(path.replace(/\.new$/, '')));
      for (let kept = 1; kept <= length; kept += 1) {
        const when = `${before}, with ${kept} bytes`;
        crash({ kept }, when);
        const zeros = syncs % 10 === 0 ? length - kept : kept % 10 === 0 ? 1 + (kept % 30) : 0;
        if (zeros > 0) crash({ kept, zeros }, `${when} and ${zeros} zeros`);
      }
      return undefined;
    },
  });
  const look = async (): Promise<void> => {
    for (const left of crashes.splice(0)) {
      crashed += 1;
      await (crashed % 10 === 0 ? tries.openTwice(left) : tries.open(left));
    }
    progress?.(`${storage.name}${crashed} crashes, ${written.acknowledged} of ${records} records`);
  };
  await storage.use(disk, records, written, look);
  crashes.push({ disk: disk.crashed(), written: { ...written }, when: 'at the end' });
  await look();
  return tries.trial('a crash after every byte', records, disk);
}

/**
 * Each step of the disk fails once, and the process ends. It starts again on the same machine, which still shows what was not written,
 * and then the machine crashes.
 */
export async function failureTrial<W extends Written>(
  storage: TriedStorage<W>,
  { records, progress }: StorageOptions,
): Promise<StorageTrial> {
  const tries = new Tries(storage);
  for (let failing = 1; ; failing += 1) {
    const written = { ...storage.nothing };
    let steps = 0;
    const disk = memoryDisk({
      fault({ type }) {
        steps += 1;
        if (steps === failing) throw Object.assign(new Error('EIO'), { code: 'EIO' });
        // Now and then a system writes a part only.
        return type === 'write' && steps % 7 === 0 ? 1 : undefined;
      },
    });
    await storage.use(disk, records, written, async () => {}).catch(() => {});
    const isOver = steps < failing;
    steps = Number.POSITIVE_INFINITY;
    await tries.openTwice({ disk, written, when: `after step ${failing} has failed` });
    progress?.(`${storage.name}step ${failing} fails`);
    if (isOver) return tries.trial('a step that fails, and a crash', records, disk);
  }
}

/** Every byte of every file is changed, one at a time. All of it was acknowledged. */
export async function damageTrial<W extends Written>(
  storage: TriedStorage<W>,
  { records, everyValue = false, progress }: StorageOptions,
): Promise<StorageTrial> {
  const tries = new Tries(storage);
  const written = { ...storage.nothing };
  const disk = memoryDisk();
  await storage.use(disk, records, written, async () => {});
  const files = await filesOn(disk, storage.folder);
  for (const [path, bytes] of files)
    for (const [at, right] of bytes.entries()) {
      const values = everyValue
        ? bytesOf(256, (value) => value)
        : [0, 255, ...bytesOf(8, (bit) => right ^ (1 << bit))];
      for (const value of new Set(values)) {
        if (value === right) continue;
        const damaged = memoryDisk({ files: new Map(files).set(path, bytes.with(at, value)) });
        const when = `byte ${at} of ${path} made ${value}`;
        await tries.open({ disk: damaged, written, when }, storage.damage);
      }
      progress?.(`byte ${at} of ${bytes.length} in ${path} is damaged`);
    }
  return tries.trial('one byte changed', records, disk);
}

const bytesOf = (length: number, value: (at: number) => number): readonly number[] =>
  Array.from({ length }, (_, at) => value(at));

/** A row a trial, and what went wrong. */
export function storageText(
  trials: readonly StorageTrial[],
  table: TrialHost['table'],
  red: (text: string) => string,
): string {
  const heads = ['', 'records', 'bytes', 'tried', 'all there', 'refused', 'wrong', 'time'];
  const rows = trials.map((trial) => [
    trial.name,
    ...[trial.records, trial.bytes, trial.tried, trial.kept, trial.refused].map(thousands),
    trial.wrong === 0 ? '0' : red(thousands(trial.wrong)),
    `${trial.seconds.toFixed(1)} s`,
  ]);
  const examples = trials.flatMap((trial) => trial.examples.map((sentence) => `${trial.name}: ${sentence}`));
  return [table(heads, rows), ...(examples.length > 0 ? ['', ...examples] : [])].join('\n');
}
