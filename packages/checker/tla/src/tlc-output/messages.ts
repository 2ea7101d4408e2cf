/**
 * One message from TLC. With `-tool`, the kind comes from TLC's severity code; otherwise it is inferred from the text.
 */
export interface TlcMessage {
  readonly kind: 'information' | 'error' | 'state';
  /** One or more lines, without a prefix such as `Error: ` and without surrounding blank lines. */
  readonly text: string;
  /** With `-tool`: TLC's number for this message, such as 2193 for success. */
  readonly code?: number;
  /** With `-tool`: present if TLC marks the message as a warning. */
  readonly isWarning?: true;
}

/** Consumes TLC's output line by line. */
export interface LineReader {
  readonly line: (text: string) => void;
  /** Call this after the last line. */
  readonly end: () => void;
}

interface Frame {
  readonly code: number;
  readonly severity: number;
  readonly lines: string[];
}

const start = /^(.*)@!@!@STARTMSG (-?\d+):(\d+) @!@!@$/;
const end = /^@!@!@ENDMSG -?\d+ @!@!@$/;
const errorSeverities = new Set([1, 2]);
const warningSeverity = 3;
const stateSeverity = 4;

/**
 * Splits TLC's output into messages, with or without `-tool`. With `-tool`, marker lines frame each message, and a
 * nested message becomes part of the outer message's text.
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
    const { code, severity } = frame;
    if (severity === stateSeverity) emit({ kind: 'state', text, code });
    else if (errorSeverities.has(severity)) emitError(text, (message) => emit({ ...message, code }));
    else emit({ kind: 'information', text, code, ...(severity === warningSeverity && { isWarning: true }) });
  }

  return {
    line(text) {
      const opening = start.exec(text);
      const frame = frames.at(-1);
      if (opening !== null) {
        plain.end();
        // Text before the start marker on the same line ("Exception in thread …: ", ": ") belongs to the framed
        // message.
        const lines = opening[1] === '' ? [] : [opening[1] as string];
        frames.push({ code: Number(opening[2]), severity: Number(opening[3]), lines });
      } else if (frame === undefined) plain.line(text);
      else if (end.test(text)) {
        frames.pop();
        const [first, second, ...rest] = frame.lines;
        const hasPrefix = first?.endsWith(': ') === true && second !== undefined;
        finish(hasPrefix ? { ...frame, lines: [first + second, ...rest] } : frame);
      } else frame.lines.push(text);
    },
    end() {
      plain.end();
    },
  };
}

const parserStart = /^(\*\*\*Parse Error\*\*\*|Semantic errors:|Lexical error |Fatal errors while parsing)/;
const parserEnd = /^(Starting\.\.\.|Parsing file |Semantic processing )/;
const messageStart =
  /^(State \d+: |Back to state |Progress\(|Finished |Starting\.\.\.|[\d,]+ states? generated)/;
const backToState = /^Back to state (\d+): /;

type Block = { readonly kind: 'error' | 'parser' | 'state'; readonly lines: string[] };

/** Without `-tool`, a multi-line message ends at a blank line or at the start of the next message. */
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
    return text.trim() !== '' && !messageStart.test(text);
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

/** TLC marks the heading of an error trace as an error, although it is not one. */
function emitError(text: string, emit: (message: TlcMessage) => void): void {
  emit({ kind: heading.test(text) ? 'information' : 'error', text });
}
