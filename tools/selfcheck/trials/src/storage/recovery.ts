import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { thousands } from '@synod/tla/internal';

/** The result of injecting one kind of fault into a node's storage, at every byte or disk operation. */
export interface StorageTestResult {
  readonly name: string;
  readonly records: number;
  /** The total size of the files. */
  readonly bytes: number;
  /** The number of cases tested. */
  readonly tried: number;
  /** The number of cases in which recovery found all acknowledged records, and none that was never written. */
  readonly kept: number;
  /** The number of cases in which recovery reported corruption and refused to open the storage. */
  readonly refused: number;
  /** The number of cases that failed. */
  readonly wrong: number;
  /** Descriptions of the first few failures. */
  readonly examples: readonly string[];
  readonly seconds: number;
}

export interface StorageOptions {
  readonly records: number;
  /**
   * Whether to replace each byte with all 255 other values. By default, each bit is flipped, and the byte is set to 0
   * and to 255.
   */
  readonly everyValue?: boolean;
  readonly progress?: (activity: string) => void;
}

/** The numbers of appended and acknowledged records. For a replicated log, these are numbers of slots. */
export interface WriteProgress {
  appended: number;
  acknowledged: number;
}

/** A storage implementation under test. `W` tracks what was written and what recovery must find. */
export interface StorageUnderTest<W extends WriteProgress> {
  /** A prefix for the names of its tests. */
  readonly name: string;
  readonly folder: string;
  /** The error codes that report corruption. A crash must never cause them. */
  readonly corruptionCodes: readonly string[];
  readonly initial: W;
  /**
   * Runs the write workload on a disk.
   *
   * @param written kept up to date, even if the disk fails
   * @param afterRecord awaited after each record
   */
  write(disk: MemoryDisk, records: number, written: W, afterRecord: () => Promise<void>): Promise<void>;
  /**
   * Recovers the storage and leaves it open, as a running process would.
   *
   * @returns what was recovered, or a description of the problem
   */
  open(disk: MemoryDisk, written: W): Promise<W | string>;
}

/** The state of a disk after a fault, and what had been written before it. */
interface FaultedDisk<W> {
  readonly disk: MemoryDisk;
  readonly written: W;
  /** Describes the fault, for failure messages. */
  readonly context: string;
}

/** Recovers the storage from many disk states, and counts the outcomes. */
class RecoveryChecker<W extends WriteProgress> {
  private readonly storage: StorageUnderTest<W>;
  private readonly startedAt = performance.now();
  private readonly counts = { kept: 0, refused: 0, wrong: 0 };
  private readonly examples: string[] = [];

  constructor(storage: StorageUnderTest<W>) {
    this.storage = storage;
  }

  /**
   * Checks that all acknowledged records are recovered.
   *
   * @returns what was recovered, if the check passed
   */
  async open(
    { disk, written, context }: FaultedDisk<W>,
    corruptionCodes: readonly string[] = [],
  ): Promise<W | undefined> {
    try {
      const recovered = await this.storage.open(disk, written);
      if (typeof recovered === 'string') return this.fail(`${context}, ${recovered}`);
      this.counts.kept += 1;
      return recovered;
    } catch (error) {
      const { code, message } = error as Error & { readonly code?: string };
      // A node must be able to restart after any crash.
      if (!corruptionCodes.includes(code ?? '')) return this.fail(`${context}, recovery failed: ${message}`);
      this.counts.refused += 1;
      return undefined;
    }
  }

  /**
   * Recovers, crashes and recovers again. The first recovery's result must be durable, because the process may have
   * acted on it.
   */
  async openTwice(faulted: FaultedDisk<W>): Promise<void> {
    const written = await this.open(faulted);
    const context = `${faulted.context}, and a second crash after recovery`;
    if (written !== undefined) await this.open({ disk: faulted.disk.crashed(), written, context });
  }

  private fail(description: string): undefined {
    this.counts.wrong += 1;
    if (this.examples.length < 5) this.examples.push(description);
  }

  /**
   * Returns the totals.
   *
   * @param disk the disk after the whole workload has run
   */
  async result(testName: string, records: number, disk: MemoryDisk): Promise<StorageTestResult> {
    const { counts, examples, storage } = this;
    const cases = counts.kept + counts.refused + counts.wrong;
    const files = await readAllFiles(disk, storage.folder);
    const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
    const seconds = (performance.now() - this.startedAt) / 1000;
    return { name: storage.name + testName, records, bytes, tried: cases, ...counts, examples, seconds };
  }
}

async function readAllFiles(disk: MemoryDisk, dir: string): Promise<ReadonlyMap<string, Uint8Array>> {
  const paths = (await disk.list(dir)).map((name) => `${dir}/${name}`);
  return new Map(paths.map((path) => [path, disk.bytes(path) ?? new Uint8Array()]));
}

/**
 * Simulates a machine crash before every disk operation of the workload, both with and without the pending renames, and
 * recovers from each crash. Before a sync, it also tests a torn write of every length, in some cases padded with zeros.
 * Every tenth recovery is followed by a second crash.
 */
export async function testCrashes<W extends WriteProgress>(
  storage: StorageUnderTest<W>,
  { records, progress }: StorageOptions,
): Promise<StorageTestResult> {
  const checker = new RecoveryChecker(storage);
  const written = { ...storage.initial };
  const crashes: FaultedDisk<W>[] = [];
  let [steps, syncs, crashCount] = [0, 0, 0];
  const disk: MemoryDisk = memoryDisk({
    fault({ type, path }) {
      steps += 1;
      const crash = (options: Parameters<MemoryDisk['crashed']>[0], context: string): void =>
        void crashes.push({ disk: disk.crashed(options), written: { ...written }, context });
      const beforeStep = `before step ${steps} (${type} ${path})`;
      crash({}, beforeStep);
      crash({ renamed: true }, `${beforeStep}, with pending renames applied`);
      if (type !== 'sync') return undefined;
      syncs += 1;
      // A renamed file is still reported under its original name.
      const length = Math.max(disk.unsynced(path), disk.unsynced(path.replace(/\.new$/, '')));
      for (let keptBytes = 1; keptBytes <= length; keptBytes += 1) {
        const context = `${beforeStep}, with ${keptBytes} unsynced bytes`;
        crash({ kept: keptBytes }, context);
        const zeros = syncs % 10 === 0 ? length - keptBytes : keptBytes % 10 === 0 ? 1 + (keptBytes % 30) : 0;
        if (zeros > 0) crash({ kept: keptBytes, zeros }, `${context} and ${zeros} zero bytes`);
      }
      return undefined;
    },
  });
  const checkPendingCrashes = async (): Promise<void> => {
    for (const faulted of crashes.splice(0)) {
      crashCount += 1;
      await (crashCount % 10 === 0 ? checker.openTwice(faulted) : checker.open(faulted));
    }
    progress?.(`${storage.name}${crashCount} crashes, ${written.acknowledged} of ${records} records`);
  };
  await storage.write(disk, records, written, checkPendingCrashes);
  crashes.push({ disk: disk.crashed(), written: { ...written }, context: 'at the end' });
  await checkPendingCrashes();
  return checker.result('crash after every byte', records, disk);
}

/**
 * Injects an I/O error into each disk operation in turn, which ends the process. The process restarts on the same machine, whose page cache
 * still holds the unsynced data, and then the machine crashes.
 */
export async function testIoErrors<W extends WriteProgress>(
  storage: StorageUnderTest<W>,
  { records, progress }: StorageOptions,
): Promise<StorageTestResult> {
  const checker = new RecoveryChecker(storage);
  for (let failingStep = 1; ; failingStep += 1) {
    const written = { ...storage.initial };
    let steps = 0;
    const disk = memoryDisk({
      fault({ type }) {
        steps += 1;
        if (steps === failingStep) throw Object.assign(new Error('EIO'), { code: 'EIO' });
        // Occasionally simulate a short write.
        return type === 'write' && steps % 7 === 0 ? 1 : undefined;
      },
    });
    await storage.write(disk, records, written, async () => {}).catch(() => {});
    const isPastLastStep = steps < failingStep;
    steps = Number.POSITIVE_INFINITY;
    await checker.openTwice({ disk, written, context: `after an I/O error at step ${failingStep}` });
    progress?.(`${storage.name}I/O error at step ${failingStep}`);
    if (isPastLastStep) return checker.result('I/O error, then a crash', records, disk);
  }
}

/** Corrupts every byte of every file, one at a time, after all writes have been acknowledged. */
export async function testCorruption<W extends WriteProgress>(
  storage: StorageUnderTest<W>,
  { records, everyValue = false, progress }: StorageOptions,
): Promise<StorageTestResult> {
  const checker = new RecoveryChecker(storage);
  const written = { ...storage.initial };
  const disk = memoryDisk();
  await storage.write(disk, records, written, async () => {});
  const files = await readAllFiles(disk, storage.folder);
  for (const [path, bytes] of files)
    for (const [offset, original] of bytes.entries()) {
      const values = everyValue
        ? generateBytes(256, (value) => value)
        : [0, 255, ...generateBytes(8, (bit) => original ^ (1 << bit))];
      for (const value of new Set(values)) {
        if (value === original) continue;
        const corrupted = memoryDisk({ files: new Map(files).set(path, bytes.with(offset, value)) });
        const context = `with byte ${offset} of ${path} set to ${value}`;
        await checker.open({ disk: corrupted, written, context }, storage.corruptionCodes);
      }
      progress?.(`corrupting byte ${offset} of ${bytes.length} in ${path}`);
    }
  return checker.result('one corrupt byte', records, disk);
}

const generateBytes = (length: number, value: (i: number) => number): readonly number[] =>
  Array.from({ length }, (_, i) => value(i));

/** Formats the results as a table with one row per test, followed by examples of failures. */
export function storageText(
  results: readonly StorageTestResult[],
  table: (headings: readonly string[], rows: readonly (readonly string[])[]) => string,
  red: (text: string) => string,
): string {
  const headings = ['', 'records', 'bytes', 'cases', 'recovered', 'rejected', 'failed', 'time'];
  const rows = results.map((result) => [
    result.name,
    ...[result.records, result.bytes, result.tried, result.kept, result.refused].map(thousands),
    result.wrong === 0 ? '0' : red(thousands(result.wrong)),
    `${result.seconds.toFixed(1)} s`,
  ]);
  const examples = results.flatMap((result) =>
    result.examples.map((description) => `${result.name}: ${description}`),
  );
  return [table(headings, rows), ...(examples.length > 0 ? ['', ...examples] : [])].join('\n');
}
