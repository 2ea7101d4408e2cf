import { type Json, JsonScanner, jsonFault, type Place } from '@synod/tla';
import type { Line } from './lines.js';
import { isArray, parseExactly } from './scan-json.js';

/** A value of JSON that stands in a log, and the line where it begins. */
export interface LogValue {
  readonly json: Json;
  readonly place: Place;
}

/** A line that has none. */
export interface OtherLine {
  readonly json?: undefined;
  readonly place: Place;
  readonly text: string;
  /** Whether it may have been meant as a value: a piece of JSON, not prose. */
  readonly damaged: boolean;
  /** Whether it is the end of the file, and the value would have gone on: its writer was stopped. */
  readonly cut: boolean;
  /** Why it is not JSON, where that has a name. */
  readonly cause: string | undefined;
}

/** Something that stands in the lines of a log. */
export type Found = LogValue | OtherLine;

/** A value that has begun in a line. */
interface Begun {
  readonly scanner: JsonScanner;
  /** The lines it stands in so far, and what of them is its text. */
  readonly lines: Line[];
  readonly parts: string[];
  /** The text before it in its first line, and perhaps in the others. */
  readonly prefix: string;
  length: number;
}

/** No value over several lines is longer, in characters. */
const longest = 16 * 1024 * 1024;

/** So deep in arrays are objects looked for. */
const mostArrays = 10;

/** So often a line is looked at again when a value that it seemed to belong to turns out to be none. */
const mostTries = 3;

/**
 * Finds the values of JSON in the lines of a log, however it was written: one a line, over several lines, one after the other, as
 * elements of an array, behind a prefix. Lines without a value are given too: whoever reads the log says so.
 */
export class LogValues {
  readonly #spread: boolean;
  /** In how many arrays the next value stands. */
  #arrays = 0;
  #begun: Begun | undefined;
  /** Where a value stood that turned out to be none: deeper lines belonged to it, and are not values of their own. */
  #broken: { readonly prefix: string; readonly depth: number } | undefined;
  #last: Line | undefined;

  /** @param spread whether an array in one line stands for its elements, if they are objects */
  constructor({ spread }: { readonly spread: boolean }) {
    this.#spread = spread;
  }

  /** Whether the next line is perhaps no value by itself, though it looks like one. */
  get inside(): boolean {
    return this.#arrays > 0 || this.#begun !== undefined || this.#broken !== undefined;
  }

  /** Takes the next line: gives the values that end in it, and lines that are now known to have none. */
  line(line: Line): readonly Found[] {
    this.#last = line;
    return this.#take(line, 0);
  }

  /** After the last line. */
  end(): readonly Found[] {
    const [begun, last] = [this.#begun, this.#last];
    if (begun !== undefined) return [otherLines(begun, last?.open === true)];
    if (this.#arrays === 0 || last === undefined) return [];
    const cause = 'the array has no end';
    return [{ place: last.place, text: last.text, damaged: true, cut: true, cause }];
  }

  #take(line: Line, tries: number): readonly Found[] {
    if (this.#broken !== undefined) {
      const depth = indentation(line.text, this.#broken.prefix) - this.#broken.depth;
      const isEnd = depth === 0 && /^\s*[}\]]+,?\s*$/.test(line.text);
      if (depth <= 0) this.#broken = undefined;
      if (depth > 0 || isEnd) return [otherLine(line, false)];
    }
    if (!this.inside) {
      const json = parsed(line.text);
      if (json !== undefined) return this.#whole(json, line.place);
    }
    return this.#search(line, tries);
  }

  /** A value, or the objects of an array, which may stand in arrays themselves. */
  #whole(json: Json, place: Place): readonly Found[] {
    const elements = this.#spread && isArray(json) ? (json as readonly unknown[]).flat(mostArrays) : [];
    const isList = elements.length > 0 && (elements as readonly Json[]).every(isObject);
    return isList
      ? (elements as readonly Json[]).map((element) => ({ json: element, place }))
      : [{ json, place }];
  }

  #search(line: Line, tries: number): readonly Found[] {
    const { text } = line;
    const found: Found[] = [];
    for (let at = 0; ; ) {
      if (this.#begun === undefined) {
        at = this.#between(line, at);
        if (at >= text.length) return found;
        const isNext = this.#arrays > 0 || (found.length > 0 && text[at] === '{');
        const start = isNext ? at : behindPrefix(text, at);
        if (start === undefined) return [...found, this.#other(line)];
        const prefix = start === at ? '' : text.slice(0, start);
        this.#begun = { scanner: new JsonScanner(), lines: [], parts: [], prefix, length: 0 };
        at = start;
      }
      const begun = this.#begun;
      if (begun.lines.length > 0 && at === 0 && text.startsWith(begun.prefix)) at = begun.prefix.length;
      const scanned = begun.scanner.scan(text, at);
      const end = scanned.type === 'end' ? scanned.at : text.length;
      begun.lines.push(line);
      begun.parts.push(text.slice(at, end));
      begun.length += end - at;
      if (scanned.type === 'more' && tries < mostTries && begun.length <= longest) return found;
      this.#begun = undefined;
      if (scanned.type === 'cut' && line.open) return [...found, this.#cut(otherLines(begun, true))];
      if (scanned.type !== 'end') return [...found, ...this.#giveUp(begun, tries)];
      const json = parsed(begun.parts.join('\n'));
      const place = (begun.lines[0] as Line).place;
      found.push(...(json === undefined ? [otherLines(begun, false)] : this.#whole(json, place)));
      at = end;
    }
  }

  /** Passes over what stands between values. Returns the end of the text if nothing else does. */
  #between({ text, open }: Line, start: number): number {
    const goesOn = (at: number): boolean => {
      const { type } = new JsonScanner().scan(text, at);
      return type === 'more' || (type === 'cut' && open);
    };
    for (let at = start; ; at += 1) {
      at = skipBlanks(text, at);
      const c = text[at];
      if (c === '[' && (this.#arrays === 0 || this.#spread) && goesOn(at)) this.#arrays += 1;
      else if (c === ']' && this.#arrays > 0) this.#arrays -= 1;
      else if (c !== ',') return at;
    }
  }

  /** The value is none. Its first line is left out, and the others may have values of their own. */
  #giveUp(begun: Begun, tries: number): readonly Found[] {
    const [first, ...others] = begun.lines as [Line, ...Line[]];
    this.#broken = { prefix: begun.prefix, depth: indentation(first.text, begun.prefix) };
    return [otherLines(begun, false), ...others.flatMap((line) => this.#take(line, tries + 1))];
  }

  /** Nothing else is missing at the end of a file that was cut. */
  #cut(other: OtherLine): OtherLine {
    this.#arrays = 0;
    return other;
  }

  #other(line: Line): OtherLine {
    const other = otherLine(line, line.open);
    if (other.cut) return this.#cut(other);
    if (other.damaged) this.#broken = { prefix: '', depth: indentation(line.text, '') };
    return other;
  }
}

function parsed(text: string): Json | undefined {
  try {
    return parseExactly(text);
  } catch {
    return undefined;
  }
}

/** How far a line is indented, behind a prefix if it has that. */
function indentation(text: string, prefix: string): number {
  const own = text.startsWith(prefix) ? text.slice(prefix.length) : text;
  return own.length - own.trimStart().length;
}

/** The first line of a value that is none; where its cause has a name, the line where that stands. */
function otherLines({ lines, parts }: Begun, isEnd: boolean): OtherLine {
  const text = parts.join('\n');
  const fault = jsonFault(text);
  const index = fault?.cause === undefined ? 0 : text.slice(0, fault.at).split('\n').length - 1;
  const line = (lines[index] ?? lines[0]) as Line;
  const cut = isEnd && fault?.cut === true;
  const damaged = isDamaged(text.slice(0, fault?.at));
  return { place: line.place, text: line.text, damaged, cut, cause: fault?.cause };
}

/** A line in which no value begins. */
function otherLine({ text, place }: Line, isEnd: boolean): OtherLine {
  const at = text.indexOf('{');
  const damaged = isDamaged(text);
  const isComment = /^\s*(?:\/[/*]|#)/.test(text);
  const fault = isComment ? jsonFault(text) : at < 0 || !damaged ? undefined : jsonFault(text, at);
  return { place, text, damaged, cut: isEnd && (fault?.cut ?? false), cause: fault?.cause };
}

/** Whether a text that is not JSON has a piece of an object in it. Prose has not: `open "a.txt": no such file`. */
function isDamaged(text: string): boolean {
  return /\{\s*\\?["']|^[^"]*"\s*:|(?:^|,)\s*"[^"]*"\s*:/m.test(text);
}

function isObject(json: Json): boolean {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

/** Only so much of a line is searched for the end of a prefix, in characters, and so many brackets are tried. */
const [longestPrefix, mostBrackets] = [1000, 20];

/**
 * Where the object of a line begins behind what others have put before it: a container's name (`node2  | {…}`,
 * `[pod/web/app] {…}`), a time, a level. Such a prefix may hold brackets and numbers, but no piece of JSON with names in it: then
 * the line is damaged, and what stands at its end is a part of something else.
 *
 * @returns undefined if none does
 */
function behindPrefix(text: string, from: number): number | undefined {
  let at = text.indexOf('{', from);
  for (let tried = 0; at >= 0 && at <= from + longestPrefix && tried < mostBrackets; tried++) {
    const prefix = text.slice(from, at);
    if (/\{\s*"|"\s*:\s*$/.test(prefix)) return undefined;
    const scanned = new JsonScanner().scan(text, at);
    if (scanned.type === 'more' || (scanned.type === 'end' && endsWell(text, at, scanned.at))) return at;
    at = text.indexOf('{', at + 1);
  }
  return undefined;
}

/** Whether nothing stands behind an object but blanks and others. An empty one with something behind it is a prefix. */
function endsWell(text: string, start: number, at: number): boolean {
  if (/^\{\s*\}$/.test(text.slice(start, Math.min(at, start + 100)))) return text.slice(at).trim() === '';
  const next = skipBlanks(text, at);
  return next >= text.length || text[next] === '{' || text[next] === ',';
}

/** The end of what stands between values: blanks, marks that editors leave, and what sets the colours of a terminal back. */
function skipBlanks(text: string, at: number): number {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals are told their colours so.
  // oxlint-disable-next-line no-control-regex
  const blanks = /(?:[\s\ufeff]|\u001b\[[\d;]*m)*/y;
  blanks.lastIndex = at;
  blanks.test(text);
  return blanks.lastIndex;
}
