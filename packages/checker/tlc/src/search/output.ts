// Reads the output of one search, local or distributed, and decides whether it covered every state.
import { outcomeReader, type TlcMessage } from '@synod/tla';
import { isComplete, type LineReader } from '@synod/tla/internal';
import { exitMeaning } from '../run.js';

/** The latest statistics that TLC printed. */
export interface SearchProgress {
  readonly depth: number;
  readonly generated: number;
  readonly distinct: number;
  readonly queued: number;
}

/** What TLC reported about a search. */
export interface SearchOutput extends SearchProgress {
  /** Such as `2.18`. A server does not print it. */
  readonly version: string | undefined;
  /** Undefined only if TLC explored every state and found no error. */
  readonly failure: string | undefined;
  /** Whether TLC reported a violation or an error, as opposed to merely ending early. */
  readonly hasError: boolean;
  readonly isOutOfMemory: boolean;
  /** The states of the counterexample, as TLC printed them. They may be out of order. */
  readonly states: readonly string[];
  /** Whether TLC has temporal formulas to check, and whether it began to do so on the complete state graph. */
  readonly liveness: 'none' | 'partial' | 'complete';
  /** The number of worker threads that joined a server. */
  readonly joined: number;
  readonly warnings: readonly string[];
}

export interface SearchListener {
  readonly onProgress: (progress: SearchProgress) => void;
  readonly onStatus: (text: string) => void;
  /** TLC has completed a checkpoint, and has reported no error so far. */
  readonly onCheckpoint: () => void;
  /** A checkpoint that TLC writes from now on may lack a state that failed. */
  readonly onError: () => void;
  /** The server may have lost states, so there is no point in continuing. */
  readonly onUnsound: () => void;
}

/** TLC's message numbers. */
const codes = {
  finished: 2186,
  checkingLiveness: 2192,
  success: 2193,
  checkpoint: 2196,
  recovered: 2198,
  statistics: 2199,
  progress: 2200,
  hasLiveness: 2212,
  serverReady: 7000,
  workerJoined: 7001,
  workerRemoved: 7002,
  workerLost: 7006,
  blockRetried: 7007,
} as const;

const outOfMemoryCodes: readonly (number | undefined)[] = [1001, 1002, 1003];
const maxWarnings = 10;
/** The least probability of a fingerprint collision that is worth a warning. */
const notableCollisionProbability = 0.001;

/** Collects the output of TLC with `-tool`. */
export class SearchReader {
  readonly #listener: SearchListener;
  readonly #reader = outcomeReader(undefined, (message) => this.#read(message));
  readonly #seen = new Set<number | undefined>();
  readonly #lostWorkers = new Set<string>();
  readonly #warnings = new Set<string>();
  #progress: SearchProgress = { depth: 0, generated: 0, distinct: 0, queued: 0 };
  #liveness: SearchOutput['liveness'] = 'none';
  #joined = 0;
  #hasError = false;
  #unsound: string | undefined;
  #lastUnframed = '';

  readonly line: LineReader['line'] = this.#reader.line;

  constructor(listener: SearchListener) {
    this.#listener = listener;
  }

  finish(exitCode: number): SearchOutput {
    this.#reader.end();
    const { version, counts, depth, trace, errors } = this.#reader.outcome();
    const final = counts && { generated: counts.generated, distinct: counts.distinct, queued: counts.left };
    return {
      ...this.#progress,
      ...final,
      depth: depth ?? this.#progress.depth,
      version: version?.number,
      failure: this.#failure(exitCode),
      hasError: this.#hasError,
      isOutOfMemory:
        this.#lastUnframed.startsWith('Terminating due to java.lang.OutOfMemoryError') ||
        outOfMemoryCodes.some((code) => this.#seen.has(code)) ||
        errors.some((text) => text.includes('java.lang.OutOfMemoryError')),
      states: trace.flatMap((text) => /\n(.*)/s.exec(text)?.[1] ?? []),
      liveness: this.#liveness,
      joined: this.#joined,
      warnings: [...this.#warnings],
    };
  }

  #failure(exitCode: number): string | undefined {
    const outcome = this.#reader.outcome();
    if (this.#unsound !== undefined) return this.#unsound;
    if (outcome.errors.length > 0) return `TLC reported:\n${outcome.errors.join('\n')}`;
    if (outcome.trace.length > 0) return 'a worker of TLC failed, and TLC does not report why';
    if (exitCode !== 0 && !this.#seen.has(codes.finished))
      return `TLC ended without a result (${exitMeaning(exitCode)})${this.#seen.size > 1 ? '' : `: ${this.#lastUnframed}`}`;
    if ((outcome.counts?.left ?? 0) > 0) return 'TLC stopped before it had explored all states';
    const isFramed = [codes.success, codes.statistics, codes.finished].every((code) => this.#seen.has(code));
    return isFramed && isComplete(outcome, exitCode) ? undefined : "TLC's output was not recognised";
  }

  #read({ kind, text, code, isWarning }: TlcMessage): void {
    const listener = this.#listener;
    this.#seen.add(code);
    if (code === undefined) this.#lastUnframed = text;
    if (kind !== 'information') {
      this.#hasError = true;
      listener.onError();
    }
    if (isWarning === true && this.#warnings.size < maxWarnings && !/dead worker|cache statistic/.test(text))
      this.#warnings.add(`TLC: ${text.replaceAll(/\s+/g, ' ')}`);
    if (code === codes.progress) this.#readProgress(text);
    else if (code === codes.success) this.#readCollisionEstimate(text);
    else if (code === codes.hasLiveness) this.#liveness = 'partial';
    else if (code === codes.checkingLiveness && text.includes('for the complete state space'))
      this.#liveness = 'complete';
    else if (code === codes.recovered) this.#readRecovery(text);
    else if (code === codes.checkpoint && !this.#hasError && this.#unsound === undefined)
      listener.onCheckpoint();
    else this.#readServerMessage(code, text);
  }

  #readProgress(text: string): void {
    const match =
      /^Progress\((\d+)\).*?: (\d+) states generated.*?, (\d+) distinct states found.*?, (\d+) states left/.exec(
        text.replaceAll(/(?<=\d)[,.](?=\d)/g, ''),
      );
    if (match === null) return;
    const [depth = 0, generated = 0, distinct = 0, queued = 0] = match.slice(1).map(Number);
    this.#progress = { depth, generated, distinct, queued };
    this.#listener.onProgress(this.#progress);
  }

  #readRecovery(text: string): void {
    const [distinct = 0, queued = 0] = text.match(/\d+/g)?.map(Number) ?? [];
    this.#progress = { ...this.#progress, distinct, queued };
    this.#listener.onProgress(this.#progress);
    this.#listener.onStatus(text);
  }

  #readCollisionEstimate(text: string): void {
    const [, estimate = '0'] = /\(optimistic\):\s+val = (\S+)/.exec(text) ?? [];
    if (Number(estimate) >= notableCollisionProbability)
      this.#warnings.add(
        `TLC estimates a probability of ${Number(estimate)} that it missed a state, because two states had the same fingerprint`,
      );
  }

  #readServerMessage(code: number | undefined, text: string): void {
    const { onStatus } = this.#listener;
    const worker = /rmi:\/\/(\S+)/.exec(text)?.[1] ?? 'unknown';
    if (code === codes.serverReady) onStatus('the server is waiting for workers');
    else if (code === codes.workerJoined) {
      this.#joined++;
      onStatus(`worker ${worker} joined`);
    } else if (code === codes.workerLost) this.#lostWorkers.add(worker);
    else if (code === codes.workerRemoved) {
      // If a failed call reveals the loss, its states are queued again. If the keep-alive timer does, the server's thread
      // for that worker lives on, and can end the search early or drop the next states that it takes.
      if (this.#lostWorkers.delete(worker))
        onStatus(`worker ${worker} was lost; the others take over its states`);
      else this.#distrust(`worker ${worker} stopped responding`);
    } else if (code === codes.blockRetried) this.#distrust('a worker could not deliver its results');
  }

  #distrust(cause: string): void {
    this.#unsound ??= `${cause}, after which distributed TLC can miss states`;
    this.#listener.onUnsound();
  }
}
