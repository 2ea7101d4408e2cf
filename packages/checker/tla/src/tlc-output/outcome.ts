import { type LineReader, messageReader, type TlcMessage } from './messages.js';

/** The version that TLC reports. */
export interface TlcVersion {
  /** The whole line, `TLC2 Version 2.18 of 20 March 2023`. */
  readonly line: string;
  /**
   * `release`: version 2.N with a date. `nightly`: version 2.N with a placeholder date. `head`: a development build
   * whose version number is a date.
   */
  readonly kind: 'release' | 'nightly' | 'head';
  /** `2.18`, or `2026.02.17.123456`. */
  readonly number: string;
}

/** The outcome of a TLC run, parsed from its output. */
export interface TlcOutcome {
  readonly version: TlcVersion | undefined;
  /** The numbers of generated and distinct initial states. */
  readonly initial: { readonly generated: number; readonly distinct: number } | undefined;
  readonly counts: TlcCounts | undefined;
  /** The depth of the search: the number of states on the longest shortest path from an initial state. */
  readonly depth: number | undefined;
  /** Whether TLC reported that it found no error. */
  readonly success: boolean;
  /** TLC's error messages, verbatim and in order. */
  readonly errors: readonly string[];
  /** The states of the error trace, each as TLC prints it: a line `1: <Initial predicate>`, then the variables. */
  readonly trace: readonly string[];
}

/** TLC's final statistics. `left` is the number of states left on the queue. */
export interface TlcCounts {
  readonly generated: number;
  readonly distinct: number;
  readonly left: number;
}

/** Collects the outcome of one run from the lines of its output. */
export interface OutcomeReader extends LineReader {
  readonly outcome: () => TlcOutcome;
}

const version = /^TLC2 Version ((\d+)\.\S+)( of Day Month 20\?\?)?/;
const counts =
  /^([\d,]+) states? generated, ([\d,]+) distinct states? found, ([\d,]+) states? left on queue\.$/;
const depth = /^The depth of the complete state graph search is ([\d,]+)\.$/;
const initialDistinct = /^Finished computing initial states: ([\d,]+) distinct states? generated/;
const initialGeneratedAndDistinct =
  /^Finished computing initial states: ([\d,]+) states? generated, with ([\d,]+) of them distinct/;

/**
 * Creates a parser for TLC's output. The outcome is the same with and without `-tool`.
 *
 * @param onProgress receives TLC's `Progress` lines, about one per minute
 * @param onMessage receives every message
 */
export function outcomeReader(
  onProgress?: (text: string) => void,
  onMessage?: (message: TlcMessage) => void,
): OutcomeReader {
  let result: TlcOutcome = {
    version: undefined,
    initial: undefined,
    counts: undefined,
    depth: undefined,
    success: false,
    errors: [],
    trace: [],
  };
  const reader = messageReader((message) => {
    if (message.text.startsWith('Progress(')) onProgress?.(message.text);
    result = { ...result, ...outcomeUpdate(message, result) };
    onMessage?.(message);
  });
  return { ...reader, outcome: () => result };
}

function outcomeUpdate({ kind, text }: TlcMessage, previous: TlcOutcome): Partial<TlcOutcome> {
  if (kind === 'error') return { errors: [...previous.errors, text] };
  if (kind === 'state') return { trace: [...previous.trace, text] };
  const statistics = counts.exec(text);
  if (statistics !== null) {
    return {
      counts: {
        generated: parseCount(statistics[1]),
        distinct: parseCount(statistics[2]),
        left: parseCount(statistics[3]),
      },
    };
  }
  const distinctOnly = initialDistinct.exec(text);
  if (distinctOnly !== null)
    return { initial: { generated: parseCount(distinctOnly[1]), distinct: parseCount(distinctOnly[1]) } };
  const generatedAndDistinct = initialGeneratedAndDistinct.exec(text);
  if (generatedAndDistinct !== null)
    return {
      initial: {
        generated: parseCount(generatedAndDistinct[1]),
        distinct: parseCount(generatedAndDistinct[2]),
      },
    };
  const depthMatch = depth.exec(text);
  if (depthMatch !== null) return { depth: parseCount(depthMatch[1]) };
  if (text.startsWith('Model checking completed. No error has been found.')) return { success: true };
  return versionUpdate(text);
}

function versionUpdate(text: string): Partial<TlcOutcome> {
  const match = version.exec(text);
  if (match === null) return {};
  const number = match[1] as string;
  const isNightly = match[3] !== undefined;
  const kind = Number(match[2]) > 2000 ? 'head' : isNightly ? 'nightly' : 'release';
  return { version: { line: text, kind, number } };
}

function parseCount(text: string | undefined): number {
  return Number((text ?? '').replaceAll(',', ''));
}

/**
 * Whether TLC explored the whole state space: it exited with code 0, reported no error and left no state on the queue.
 * Otherwise its statistics and any exported state graph are incomplete.
 */
export function isComplete(outcome: TlcOutcome, exitCode: number): boolean {
  return exitCode === 0 && outcome.success && outcome.errors.length === 0 && outcome.counts?.left === 0;
}
