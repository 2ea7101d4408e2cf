import { basename, join, relative } from 'node:path';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Project } from '@synod/models/internal';
import type { WindowLimits } from '@synod/multipaxos';
import { formatError, InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { readModuleText } from '@synod/tla/node/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import { type ConfigurationBoundaries, reconfigurationReports } from '../replicated-log/reconfiguration.js';
import { CopySkew, maxCopySkewMs } from './copy-skew.js';
import { type SegmentHeader, type SegmentName, segmentName } from './format.js';
import { formatPosition } from './member-cursor.js';
import { SegmentReader } from './reader.js';
import { configurationReport } from './report.js';
import { ConfigurationValidator } from './run.js';
import { createClusterCheck } from './same-cluster.js';
import { incompleteTraceReason, type StallContext } from './stall.js';

export interface SegmentOptions {
  /** Lists the current files. Files that are not trace segments are ignored. */
  readonly list: () => readonly string[];
  /** Keeps reading until this signal is aborted or a trace diverges. By default, only the files' current contents are read. */
  readonly follow?: AbortSignal;
  /** Whether the timeout has expired. */
  readonly expired?: () => boolean;
  readonly progress?: (message: string) => void;
  /** Called as soon as a gap is found. */
  readonly onGap?: (message: string) => void;
  /**
   * With `follow`: how long a blocked event waits for the files of other members, which may be copied with a delay. By
   * default, it waits 60 s for events that its clock refers to, and otherwise 5 s.
   */
  readonly graceMs?: number;
  readonly limits?: Partial<WindowLimits>;
}

const [pollMs, defaultGraceMs] = [100, 5000];

/** The length of a time slice. Between slices, the files are listed again and signals are handled. */
const sliceMs = 200;

/**
 * Validates the rotating traces of a cluster's members, which may still be running.
 *
 * @returns a report for each configuration, and for each membership change
 */
export async function validateSegments(
  openProject: () => Promise<Project>,
  options: SegmentOptions,
): Promise<readonly TraceReport[]> {
  const started = performance.now();
  const cluster = new ClusterValidation(options);
  let failure: string | undefined;
  try {
    if (options.follow !== undefined) await follow(cluster, options, options.follow);
    await drain(cluster, options);
    if (!cluster.hasDiverged) cluster.verifyFiles();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    failure = formatError(error);
  } finally {
    cluster.close();
  }
  const seconds = (performance.now() - started) / 1000;
  const reports = await cluster.reports(openProject, failure);
  return reports.map((report) => ({ ...report, seconds }));
}

async function follow(cluster: ClusterValidation, options: SegmentOptions, stop: AbortSignal): Promise<void> {
  const { graceMs, progress } = options;
  while (!stop.aborted && !cluster.hasDiverged) {
    cluster.update();
    let isIdle = true;
    for (const validator of cluster.validators.values()) {
      if (runTimeSlice(validator, () => false)) isIdle = false;
      const stalledMs = stallDuration(validator);
      if (stalledMs >= (graceMs ?? defaultGraceMs))
        cluster.resolveStall(validator, stalledMs < (graceMs ?? maxCopySkewMs) ? 'wait' : 'gap');
    }
    cluster.retire();
    progress?.(`${counted(cluster.events, 'event')} checked; waiting for more`);
    await (isIdle ? sleep(pollMs) : nextTurn());
  }
}

/** How long each member has been blocked, unless it is at the end of its trace. Negative if none is blocked. */
function stallDuration(validator: ConfigurationValidator): number {
  if (validator.step()) return -1;
  const now = performance.now();
  const blocked = validator.cursors.filter(({ head }) => head !== undefined);
  // An entry that was read a moment ago may depend on a file that has not been listed yet.
  return blocked.length === 0
    ? -1
    : now - Math.max(...blocked.map((cursor) => (cursor.blockedSince ??= now)));
}

/** Validates the files' current contents, plus any later events that these contents depend on. */
async function drain(cluster: ClusterValidation, { expired, progress }: SegmentOptions): Promise<void> {
  if (cluster.hasDiverged) return;
  cluster.update(true);
  // Configurations that start after this point are ignored.
  const validators = [...cluster.validators.values()];
  for (const validator of validators) {
    while (!validator.isAtReadLimit && validator.divergedCursor === undefined) {
      cluster.update();
      if (!runTimeSlice(validator, () => validator.isAtReadLimit)) cluster.resolveStall(validator, 'copy');
      progress?.(`${counted(cluster.events, 'event')} checked`);
      if (expired?.() === true)
        throw new InputError(
          'limit',
          `timed out after ${counted(cluster.events, 'event')}: increase --timeout.`,
        );
      await nextTurn();
    }
    cluster.retire(validator);
  }
}

/** Validates entries for one time slice. @returns whether any entry was consumed */
function runTimeSlice(validator: ConfigurationValidator, isDone: () => boolean): boolean {
  const deadline = performance.now() + sliceMs;
  if (!validator.step()) return false;
  while (!isDone() && performance.now() < deadline && validator.step());
  return true;
}

type Report = Omit<TraceReport, 'seconds'>;

interface ConfigurationResult {
  readonly report: Report;
  readonly boundaries: ConfigurationBoundaries;
}

/**
 * Omits the membership changes that precede the range covered by all members' traces. A removed member's files remain
 * even after the other members have deleted their files from that period.
 */
function coveredBoundaries(results: readonly ConfigurationResult[]): readonly ConfigurationBoundaries[] {
  const numbers = results.map(({ report }) => report.covered?.configuration ?? 0);
  const first = results.findIndex(
    ({ report, boundaries }, i) =>
      report.covered?.slots !== undefined ||
      (boundaries.ends.length > 0 && numbers[i + 1] === (numbers[i] ?? 0) + 1),
  );
  return first < 0 ? [] : results.slice(first).map(({ boundaries }) => boundaries);
}

/** Validates a cluster's traces, with one validator per membership configuration. */
class ClusterValidation {
  readonly validators = new Map<number, ConfigurationValidator>();
  readonly #options: SegmentOptions;
  /** The results of the finished validators, by configuration number. */
  readonly #retired = new Map<number, ConfigurationResult>();
  /** The first configuration in which each member has a file. */
  readonly #firstTraced = new Map<string, number>();
  /** Maps each configuration that has no valid header yet to one of its files. */
  readonly #unreadable = new Map<number, string>();
  /** The last configuration in which each member has a file. */
  readonly #lastTraced = new Map<string, number>();
  /** The readers of the finished validators. Their files may still be replaced. */
  readonly #retiredReaders: SegmentReader[] = [];
  readonly #checkCluster = createClusterCheck();
  readonly #copySkew = new CopySkew();

  constructor(options: SegmentOptions) {
    this.#options = options;
  }

  get hasDiverged(): boolean {
    return [...this.validators.values()].some(({ divergedCursor }) => divergedCursor !== undefined);
  }

  get events(): number {
    const all = [...this.validators.values(), ...Array.from(this.#retired.values(), ({ report }) => report)];
    return all.reduce((sum, { events }) => sum + events, 0);
  }

  /** Lists the files. @param isLast whether data appended after this call may be ignored */
  update(isLast = false): void {
    const names = listSegments(this.#options.list());
    for (const { member, configuration } of names) {
      this.#firstTraced.set(member, Math.min(configuration, this.#firstTraced.get(member) ?? Infinity));
      this.#lastTraced.set(member, Math.max(configuration, this.#lastTraced.get(member) ?? 0));
    }
    for (const number of new Set(names.map(({ configuration }) => configuration))) {
      if (this.#retired.has(number)) continue;
      const segments = names.filter(({ configuration }) => configuration === number);
      const validator = this.validators.get(number) ?? this.#createValidator(number, segments);
      validator?.update(segments, isLast);
    }
  }

  resolveStall(validator: ConfigurationValidator, missingEnd: StallContext['missingEnd']): void {
    const { configuration } = validator.header;
    validator.resolveStall({
      missingEnd,
      isExpected: (member) => (this.#firstTraced.get(member) ?? Infinity) < configuration,
      laterConfigurations: (member) => (this.#lastTraced.get(member) ?? 0) - configuration,
    });
  }

  /** @throws InputError if a file no longer contains what was validated */
  verifyFiles(): void {
    for (const reader of this.#retiredReaders) reader.verify();
  }

  /** Closes finished validators and keeps their results: `complete` if given, or else every idle one at least two configurations old. */
  retire(complete?: ConfigurationValidator): void {
    const latest = Math.max(...this.validators.keys());
    for (const [number, validator] of this.validators) {
      const isSuperseded =
        number + 2 <= latest && validator.cursors.every((cursor) => cursor.peek() === undefined);
      if (
        validator.divergedCursor !== undefined ||
        (complete === undefined ? !isSuperseded : validator !== complete)
      )
        continue;
      validator.close();
      this.#retiredReaders.push(...validator.cursors.map(({ reader }) => reader));
      const report = configurationReport(
        validator,
        [
          ...this.#missingTraceReasons(validator),
          ...this.#missingStartReasons(validator),
          ...this.#missingSuccessorReasons(validator),
        ],
        undefined,
      );
      this.#retired.set(number, {
        report,
        boundaries: { files: report.files, starts: validator.starts, ends: validator.ends },
      });
      this.validators.delete(number);
    }
  }

  close(): void {
    for (const validator of this.validators.values()) validator.close();
  }

  async reports(
    openProject: () => Promise<Project>,
    failure: string | undefined,
  ): Promise<readonly Report[]> {
    const retired = [...this.#retired].toSorted(([a], [b]) => a - b).map(([, result]) => result);
    const reports = retired.map(({ report }) => report);
    for (const validator of this.validators.values()) {
      const module = validator.divergedCursor?.violation?.module;
      if (module === undefined) continue;
      const path = join((await openProject()).specs, `${module}.tla`);
      const text = (await readModuleText(path)) ?? '';
      reports.push(configurationReport(validator, [], { file: relative(process.cwd(), path), text }));
    }
    const headerErrors = [...this.#unreadable.values()].map(
      (file) => `${file}:1: expected the header of a trace segment.`,
    );
    const [problem] = failure === undefined ? headerErrors : [failure];
    if (problem !== undefined) return [...reports, inconclusive(this.#options.list(), problem)];
    if (this.hasDiverged) return reports;
    if (reports.length === 0) return [inconclusive([], 'no member has written a trace.')];
    const all = [...reports, ...reconfigurationReports(coveredBoundaries(this.#withinPrefix(retired)))];
    if (reports.some(({ covered }) => covered?.slots !== undefined)) return all;
    const reason = "no slot is covered by every member's trace yet: write to the store, and validate again.";
    return all.map((report) =>
      report.verdict === 'conforms' ? { ...report, verdict: 'could not tell', reason } : report,
    );
  }

  /** Omits the configurations that only new members have reached, because the files of all others were copied before. */
  #withinPrefix(results: readonly ConfigurationResult[]): readonly ConfigurationResult[] {
    const last = results.findIndex(({ report: { covered }, boundaries }, i) => {
      const { configuration = 0, members = [] } = covered ?? {};
      return (
        boundaries.ends.length === 0 &&
        members.every((member) => this.#lastTraced.get(member) === configuration) &&
        results.slice(i + 1).every(({ report }) => report.covered?.slots === undefined)
      );
    });
    return last < 0 ? results : results.slice(0, last + 1);
  }

  #createValidator(number: number, segments: readonly SegmentName[]): ConfigurationValidator | undefined {
    const header = firstHeader(segments);
    if (header === undefined) {
      this.#unreadable.set(number, segments[0]?.file ?? '');
      return undefined;
    }
    this.#unreadable.delete(number);
    const validator = new ConfigurationValidator(
      header,
      this.#checkCluster,
      this.#copySkew,
      this.#options.onGap ?? (() => {}),
      this.#options.limits,
    );
    this.validators.set(number, validator);
    return validator;
  }

  #missingTraceReasons({ cursors, header: { configuration } }: ConfigurationValidator): readonly string[] {
    const isTraced = (member: string): boolean => this.#firstTraced.has(member);
    // A member whose trace starts in a later configuration has no gap. This configuration merely precedes the covered range.
    const startsLater = (member: string): boolean => (this.#firstTraced.get(member) ?? 0) > configuration;
    return cursors.flatMap((cursor) =>
      startsLater(cursor.member) ? [] : (incompleteTraceReason(cursor, isTraced) ?? []),
    );
  }

  /** Members delete their oldest segments first, so a trace that continues an earlier configuration has its start. */
  #missingStartReasons({ cursors, header: { configuration } }: ConfigurationValidator): readonly string[] {
    return cursors.flatMap(({ member, firstHeader: first }) => {
      const continues = (this.#firstTraced.get(member) ?? Infinity) < configuration;
      if (first === undefined || !continues || (first.number === 1 && first.header.cause === 'start'))
        return [];
      return `${formatPosition(first)}: events of ${member} are missing between the previous configuration and this checkpoint.`;
    });
  }

  /** A stop command (the log entry that ends a configuration) proves that the configuration has a successor, even if the successor has no trace files. */
  #missingSuccessorReasons({ ends: [end], prefix }: ConfigurationValidator): readonly string[] {
    if (end === undefined || prefix?.hasEnded === false) return [];
    const { number, members } = end;
    const known = [...this.validators.keys(), ...this.#retired.keys()];
    if (known.includes(number)) return [];
    // Only removed members have files from this period: the others have deleted theirs, oldest first.
    const isDeleted =
      known.some((other) => other > number) &&
      members.every((member) => (this.#firstTraced.get(member) ?? Infinity) > number);
    return isDeleted ? [] : [`the traces of configuration ${number} (${members.join(', ')}) are missing.`];
  }
}

/** @throws InputError if two directories have the same segment */
function listSegments(files: readonly string[]): readonly SegmentName[] {
  // Copying tools write to hidden files, and rename them.
  const names = files.flatMap((file) => (basename(file).startsWith('.') ? [] : (segmentName(file) ?? [])));
  const seen = new Map<string, string>();
  for (const { file, member, configuration, number } of names) {
    const key = `${member} ${configuration} ${number}`;
    if (seen.has(key))
      throw new InputError(
        'together',
        `${seen.get(key)} has the same name: pass the traces of only one cluster, and each file only once.`,
        { file },
      );
    seen.set(key, file);
  }
  return names.toSorted((a, b) => a.configuration - b.configuration || a.number - b.number);
}

function firstHeader(segments: readonly SegmentName[]): SegmentHeader | undefined {
  for (const segment of segments) {
    const reader = new SegmentReader();
    reader.update([segment]);
    try {
      const entry = reader.next();
      if (entry?.type === 'header') return entry.header;
    } finally {
      reader.close();
    }
  }
  return undefined;
}

function inconclusive(files: readonly string[], reason: string): Report {
  return {
    files: files.filter((file) => segmentName(file) !== undefined),
    spec: 'ReplicatedLog',
    against: 'ReplicatedLog',
    engine: 'window',
    order: 'clock',
    verdict: 'could not tell',
    reason,
    events: 0,
    matched: 0,
    warnings: [],
  };
}
