/** TLC's own name for itself. */
export interface TlcVersion {
  /** The whole line, `TLC2 Version 2.18 of 20 March 2023`. */
  readonly line: string;
  /** `release`: 2.N with a date. `nightly`: 2.N with question marks for one. `head`: a date for a number. */
  readonly kind: 'release' | 'nightly' | 'head';
  /** `2.18`, or `2026.02.17.123456`. */
  readonly number: string;
}

/** The result of a run of TLC, as far as its output tells. */
export interface TlcOutcome {
  readonly version: TlcVersion | undefined;
  /** How many initial states there are: computed, and of these how many different ones. */
  readonly initial: { readonly generated: number; readonly distinct: number } | undefined;
  readonly counts: TlcCounts | undefined;
  /** The number of states on the longest of the shortest paths from an initial state. */
  readonly depth: number | undefined;
  /** TLC has said that it found no error. */
  readonly success: boolean;
  /** TLC's error messages, in its order and words. */
  readonly errors: readonly string[];
  /** The states of the error trace, each as TLC prints it: a line `1: <Initial predicate>`, then the variables. */
  readonly trace: readonly string[];
}

/** TLC's last line of figures. `left`: states found and not yet looked at. */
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
const initialBoth =
  /^Finished computing initial states: ([\d,]+) states? generated, with ([\d,]+) of them distinct/;

/**
 * A reader of TLC's output, with `-tool` or without: both give the same outcome.
 *
 * @param onProgress hears each of TLC's `Progress` lines, of which there is about one a minute
 */
export function outcomeReader(onProgress?: (text: string) => void): OutcomeReader {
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
    result = { ...result, ...learnt(message, result) };
  });
  return { ...reader, outcome: () => result };
}

function learnt({ kind, text }: TlcMessage, before: TlcOutcome): Partial<TlcOutcome> {
  if (kind === 'error') return { errors: [...before.errors, text] };
  if (kind === 'state') return { trace: [...before.trace, text] };
  const figures = counts.exec(text);
  if (figures !== null) {
    return {
      counts: { generated: figure(figures[1]), distinct: figure(figures[2]), left: figure(figures[3]) },
    };
  }
  const one = initialDistinct.exec(text);
  if (one !== null) return { initial: { generated: figure(one[1]), distinct: figure(one[1]) } };
  const both = initialBoth.exec(text);
  if (both !== null) return { initial: { generated: figure(both[1]), distinct: figure(both[2]) } };
  const deep = depth.exec(text);
  if (deep !== null) return { depth: figure(deep[1]) };
  if (text.startsWith('Model checking completed. No error has been found.')) return { success: true };
  return learntOfVersion(text);
}

function learntOfVersion(text: string): Partial<TlcOutcome> {
  const match = version.exec(text);
  if (match === null) return {};
  const number = match[1] as string;
  const nightly = match[3] !== undefined;
  const kind = Number(match[2]) > 2000 ? 'head' : nightly ? 'nightly' : 'release';
  return { version: { line: text, kind, number } };
}

function figure(text: string | undefined): number {
  return Number((text ?? '').replaceAll(',', ''));
}

/**
 * Whether TLC has seen all there is to see: it ended with exit code 0, says that it found no error, and has no
 * state left to look at. Anything less and its figures, and what it exported, are of a part only.
 */
export function isComplete(outcome: TlcOutcome, exitCode: number): boolean {
  return exitCode === 0 && outcome.success && outcome.errors.length === 0 && outcome.counts?.left === 0;
}

/** One thing that TLC says. With `-tool` it comes with TLC's code for it; without, the kind is told by its words. */
export interface TlcMessage {
  readonly kind: 'information' | 'error' | 'state';
  /** One or more lines, without `Error: ` and the like, and without blank lines around it. */
  readonly text: string;
}

/** Takes TLC's output line by line. */
export interface LineReader {
  readonly line: (text: string) => void;
  /** After the last line. */
  readonly end: () => void;
}

interface Frame {
  readonly severity: number;
  readonly lines: string[];
}

const start = /^(.*)@!@!@STARTMSG -?\d+:(\d+) @!@!@$/;
const end = /^@!@!@ENDMSG -?\d+ @!@!@$/;
const errorSeverities = new Set([1, 2]);
const stateSeverity = 4;

/**
 * Reads what TLC prints, with `-tool` or without, and gives its messages one by one. With `-tool`, messages are
 * framed by lines of their own, and one may stand inside another: it is part of the outer one's text then.
 */
export function messageReader(emit: (message: TlcMessage) => void): LineReader {
  const frames: Frame[] = [];
  const plain = plainReader(emit);

  function finish(frame: Frame): void {
    const text = frame.lines.join('\n').trim();
    const outer = frames.at(-1);
    if (outer !== undefined) {
      outer.lines.push(text);
      return;
    }
    if (frame.severity === stateSeverity) emit({ kind: 'state', text });
    else if (errorSeverities.has(frame.severity)) emitError(text, emit);
    else emit({ kind: 'information', text });
  }

  return {
    line(text) {
      const opening = start.exec(text);
      const frame = frames.at(-1);
      if (opening !== null) {
        plain.end();
        // The text before a frame on its line ("Exception in thread …: ", ": ") belongs to the message in the
        // frame.
        frames.push({ severity: Number(opening[2]), lines: opening[1] === '' ? [] : [opening[1] as string] });
      } else if (frame === undefined) plain.line(text);
      else if (end.test(text)) {
        frames.pop();
        const [first, second, ...rest] = frame.lines;
        const led = first?.endsWith(': ') === true && second !== undefined;
        finish(led ? { ...frame, lines: [first + second, ...rest] } : frame);
      } else frame.lines.push(text);
    },
    end() {
      plain.end();
    },
  };
}

const parserStart = /^(\*\*\*Parse Error\*\*\*|Semantic errors:|Lexical error |Fatal errors while parsing)/;
const parserEnd = /^(Starting\.\.\.|Parsing file |Semantic processing )/;
const ordinary = /^(State \d+: |Back to state |Progress\(|Finished |Starting\.\.\.|[\d,]+ states? generated)/;
const backToState = /^Back to state (\d+): /;

type Block = { readonly kind: 'error' | 'parser' | 'state'; readonly lines: string[] };

/** Without `-tool`, a message that takes several lines ends at a blank line or where another begins. */
function plainReader(emit: (message: TlcMessage) => void): LineReader {
  let block: Block | undefined;

  function close(): void {
    if (block === undefined) return;
    const text = block.lines.join('\n').trim();
    if (block.kind === 'state') emit({ kind: 'state', text });
    else emitError(text, emit);
    block = undefined;
  }

  function continues(text: string): boolean {
    if (block === undefined || text.startsWith('Error: ')) return false;
    if (block.kind === 'parser') return !parserEnd.test(text);
    return text.trim() !== '' && !ordinary.test(text);
  }

  return {
    line(text) {
      if (block !== undefined && continues(text)) {
        if (text.trim() !== '') block.lines.push(text);
        return;
      }
      close();
      if (text.startsWith('Error: ')) block = { kind: 'error', lines: [text.replace(/^(Error: )+/, '')] };
      else if (text.startsWith('Exception in thread ')) block = { kind: 'error', lines: [text] };
      else if (parserStart.test(text)) block = { kind: 'parser', lines: [text] };
      else if (/^State \d+: /.test(text)) block = { kind: 'state', lines: [text.slice('State '.length)] };
      else if (backToState.test(text)) {
        block = { kind: 'state', lines: [text.replace(backToState, '$1: Back to state: ')] };
      } else if (text.trim() !== '') emit({ kind: 'information', text });
    },
    end: close,
  };
}

const heading = /^The (behavior up to this point is|following behavior constitutes a counter-example):$/;

/** A heading of a trace is framed as an error by TLC, and is none. */
function emitError(text: string, emit: (message: TlcMessage) => void): void {
  emit({ kind: heading.test(text) ? 'information' : 'error', text });
}
